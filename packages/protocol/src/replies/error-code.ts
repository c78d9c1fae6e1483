/** The core returns refusals and never throws them. */
import type { Stat } from "./stat.ts";

export const errorCodes = [
  "NO_NODE",
  "NODE_EXISTS",
  "BAD_VERSION",
  "NOT_EMPTY",
  "NO_CHILDREN_FOR_EPHEMERALS",
  "BAD_ARGUMENTS",
  "TOO_LARGE",
  "NO_AUTH",
  "AUTH_FAILED",
  "INVALID_ACL",
  "SESSION_EXPIRED",
  "SESSION_MOVED",
  "NO_WATCHER",
  "GUARD_FAILED",
  "NO_HISTORY",
  "SCHEMA",
  "QUOTA_EXCEEDED",
  "THROTTLED",
  "READ_ONLY",
  "UNAVAILABLE",
  "OUTCOME_UNKNOWN",
  "RECONFIG_IN_PROGRESS",
  "NO_QUORUM_IN_NEW_CONFIG",
  "UNIMPLEMENTED",
  "INTERNAL",
] as const;

/** The code with which the hub refuses a request. */
export type ErrorCode = (typeof errorCodes)[number];

export interface Refusal {
  readonly code: ErrorCode;
  readonly message: string;
  readonly path?: string | undefined;
  readonly stat?: Stat | undefined;
  readonly index?: number | undefined;
  /** With AUTH_FAILED. The server's log has the details. */
  readonly reason?: "expired" | "refused" | undefined;
}

/** Data is never echoed. */
export function refuse(code: ErrorCode, message: string, path?: string): Refusal {
  return path === undefined ? { code, message } : { code, message, path };
}

export function isRefusal(value: object | string): value is Refusal {
  return typeof value === "object" && (value as Partial<Refusal>).code !== undefined;
}

/** WebSocket close codes (SPEC.md, "Fields of messages"). */
export const closeCode = {
  sessionClosed: 1000,
  stopping: 1001,
  protocolError: 1002,
  binary: 1003,
  notUtf8: 1007,
  frameTooLarge: 1009,
  malformed: 4400,
  authenticationFailed: 4401,
  noConnect: 4408,
  sessionMoved: 4409,
  sessionExpired: 4410,
  tooMuch: 4429,
  unavailable: 4503,
} as const;

export type CloseCode = (typeof closeCode)[keyof typeof closeCode];
