/** An operator's changes of the rules, which leave sessions and connections alone. */
import type { Copse } from "@copse/client";

/** Lets only the token of this subject use `/app`. */
export function grantOnly(admin: Copse, subject: string): Promise<unknown> {
  const perms = ["read", "write", "create", "delete"];
  const rules = [{ path: "/app/**", allow: [{ scheme: "token", id: `sim:${subject}`, perms }] }];
  return admin.update("/copse/rules", () =>
    JSON.stringify({ version: 1, otherwise: "deny", rules }),
  );
}
