/**
 * Sorts refusals by what an operator has to do about them.
 *
 * Invariant: a refusal has a cause unless it is listed as expected, so a new code counts.
 */
import type { ErrorCode, Refusal } from "@copse/protocol";
import { refusalDetails } from "@copse/protocol/layouts";

export type RefusalCause =
  "rate" | "limit" | "quota" | "rights" | "login" | "origin" | "schema" | "request";

/** The answers that a correct program gets from a healthy hub. */
export const expectedCodes: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  // Programs learn the state of the tree from these.
  "NO_NODE",
  "NODE_EXISTS",
  "BAD_VERSION",
  "NOT_EMPTY",
  "GUARD_FAILED",
  "NO_WATCHER",
  "NO_HISTORY",
  // Clients recover from these, and a lasting cause is the problem of a member.
  "SESSION_EXPIRED",
  "SESSION_MOVED",
  "UNAVAILABLE",
  "OUTCOME_UNKNOWN",
  "RECONFIG_IN_PROGRESS",
  // The client asks for an op of a newer release.
  "UNIMPLEMENTED",
]);

const causeByCode: Partial<Record<ErrorCode, RefusalCause>> = {
  THROTTLED: "rate",
  NO_AUTH: "rights",
  AUTH_FAILED: "login",
  SCHEMA: "schema",
};

/** Null for an answer that programs expect. */
export function causeOf({ code, message }: Refusal): RefusalCause | null {
  if (expectedCodes.has(code)) return null;
  const cause = causeByCode[code];
  if (cause !== undefined) return cause;
  const { kind, quota, unit } = refusalDetails(message);
  // The client asks for pages by itself, and a program sets `jobsMax` to be slowed down.
  if (kind === "needs-pages" || kind === "jobs-max") return null;
  if (code === "QUOTA_EXCEEDED") return (quota ?? unit) === undefined ? "limit" : "quota";
  return code === "TOO_LARGE" || kind === "path-limit" ? "limit" : "request";
}
