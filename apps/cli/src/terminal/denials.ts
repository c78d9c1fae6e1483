/** The next step after a refusal of access or by a limit, which the hub's own message lacks. */

import type { CopseError } from "@copse/client";
import { claimsOf } from "@copse/client/internal";
import { refusalDetails, settingOfLimit } from "@copse/protocol/layouts";
import { type SharedFlags, shellWord } from "./terminal.ts";

/** Returns null for other errors. @param token returns the one that the command has sent */
export function adviceFor(error: CopseError, token: () => string | undefined): string | null {
  if (error.code === "AUTH_FAILED") return credentialAdvice(error, token());
  if (error.code !== "NO_AUTH") return limitAdvice(error, token);
  const { message, path } = error;
  const { kind, permission } = refusalDetails(message);
  if (path === undefined || (permission === undefined && kind !== "hidden-change"))
    return "to see who you are to the hub: copse whoami";
  return `to see why: copse explain ${permission ?? "write"} ${shellWord(path)}`;
}

export const unsignedNote =
  "COPSE_HUB_SECRET has signed no token, because COPSE_URL may be another hub. If it is the same hub, pass --url, or set COPSE_HUB_ADVERTISE to that URL";

/** Returns null unless the command was refused after it had declined to use the hub's secret. */
export function unsignedAdvice({ code }: CopseError, shared: () => SharedFlags): string | null {
  return ["AUTH_FAILED", "NO_AUTH", "READ_ONLY"].includes(code) && shared().isSecretUnused
    ? unsignedNote
    : null;
}

function limitAdvice({ message }: CopseError, token: () => string | undefined): string | null {
  const { quota } = refusalDetails(message);
  if (quota !== undefined) return "copse quota set raises it";
  if (settingOfLimit(message, "anonymous") === undefined) return null;
  const setting = settingOfLimit(message, token() === undefined ? "anonymous" : "authenticated");
  return `the hub's setting ${setting} raises this limit`;
}

function credentialAdvice(
  { message, reason }: CopseError,
  token: string | undefined,
): string | null {
  if (refusalDetails(message).kind === "needs-credential")
    return "the command takes one of copse token create as COPSE_TOKEN";
  if (token === undefined) return null;
  if (reason === "expired") return "copse token create, or the token's issuer, makes a new one";
  const claims = claimsOf(token);
  if (claims === null) return "the token is no JWT: was it copied whole?";
  const { iss = null, aud = null } = claims;
  return `the token has ${JSON.stringify({ iss, aud })}. Unless it is revoked, the hub's log has the reason`;
}
