/** A hub that lets visitors only follow, as that of `copse init` does, and a client that writes. */
import { hashPassword } from "@copse/server";

const password = "a super password";

export const forVisitors = {
  anonymous: "follow",
  superHash: await hashPassword(password),
} as const;
export const asSuper = { auth: () => [{ scheme: "super", credential: password }] };
