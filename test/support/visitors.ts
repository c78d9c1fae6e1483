/** A hub that lets visitors only follow, like that of `copse init`, and a client that writes. */
import { hashPassword } from "@copse/server";

const password = "a super password";

export const forVisitors = {
  anonymous: "follow",
  superHash: await hashPassword(password),
} as const;
export const asSuper = { auth: () => [{ scheme: "super", credential: password }] };
