/**
 * Translates ACLs. Items that ZooKeeper can't express get the scheme `copse`, with their JSON as
 * id.
 */
import type { AclItem } from "@copse/protocol";
import { withoutPassword } from "./digests.ts";
import type { JuteReader, JuteWriter } from "./jute.ts";

const permissions = ["read", "write", "create", "delete", "admin"] as const;
const common: ReadonlySet<string | undefined> = new Set([
  "world",
  "auth",
  "digest",
  "ip",
  "x509",
  "sasl",
]);
const own = "copse";

export function readAcl(input: JuteReader): AclItem[] {
  return input.list(() => {
    const bits = input.int();
    const perms = permissions.filter((_, at) => (bits & (1 << at)) !== 0);
    const [scheme, id] = [input.text() ?? "", input.text() ?? ""];
    if (scheme === "digest") return { perms, scheme, id: withoutPassword(id) };
    return { perms, ...(scheme === own ? identityOf(id) : { scheme, id }) };
  });
}

export function writeAcl(items: readonly AclItem[], output: JuteWriter): void {
  output.list(items, ({ perms, ...identity }) => {
    let bits = 0;
    for (const [at, name] of permissions.entries()) if (perms.includes(name)) bits |= 1 << at;
    output.int(bits);
    const isCommon = common.has(identity.scheme);
    output.text(isCommon ? identity.scheme! : own);
    output.text(isCommon ? identity.id! : JSON.stringify(identity));
  });
}

type ZookeeperId = { readonly scheme: string; readonly id: string };

function identityOf(text: string): ZookeeperId {
  try {
    const identity: unknown = JSON.parse(text);
    if (typeof identity === "object" && identity !== null) return identity as ZookeeperId;
  } catch {
    // The server refuses the unknown scheme.
  }
  return { scheme: own, id: text };
}
