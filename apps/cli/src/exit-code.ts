/** The command's exit codes, for scripts. */
import { isCopseError } from "@copse/client";
import { refusalDetails } from "@copse/protocol/layouts";

export const exitCode = {
  done: 0,
  failed: 1,
  usage: 2,
  noNode: 3,
  conflict: 4,
  unavailable: 5,
  denied: 6,
  notAccepted: 7,
  interrupted: 130,
} as const;

export const exitCodeHelp = `
Exit codes:
  0  done
  1  failed (the message has the reason)
  2  wrong usage
  3  the znode does not exist, or its history is not kept
  4  conflict: it exists, has another version, has children, is held by another,
     or a guard failed
  5  no server answered in time, or the session was lost
  6  not allowed
  7  a rollout was withdrawn, or too few subscribers have the value`;

export class UsageError extends Error {
  override readonly name: string = "UsageError";
}

export class HeldError extends Error {
  override readonly name: string = "HeldError";
}

export function explain(error: unknown): { readonly code: number; readonly message: string } {
  const message = error instanceof Error ? error.message : String(error);
  if (error instanceof UsageError) return { code: exitCode.usage, message };
  if (error instanceof HeldError) return { code: exitCode.conflict, message };
  if (!isCopseError(error)) return { code: exitCode.failed, message };
  switch (error.code) {
    case "NO_NODE":
    case "NO_HISTORY":
      return { code: exitCode.noNode, message };
    case "NODE_EXISTS":
    case "BAD_VERSION":
    case "NOT_EMPTY":
    case "GUARD_FAILED":
    case "RECONFIG_IN_PROGRESS":
    case "NO_QUORUM_IN_NEW_CONFIG":
    case "NO_CHILDREN_FOR_EPHEMERALS":
      return {
        code: exitCode.conflict,
        message:
          error.stat === undefined ? message : `${message}; it has version ${error.stat.version}`,
      };
    case "UNAVAILABLE":
    case "TIMEOUT":
    case "SESSION_EXPIRED":
      return { code: exitCode.unavailable, message };
    case "BAD_ARGUMENTS":
      return {
        code: exitCode.usage,
        message:
          refusalDetails(message).unit === "segments"
            ? `${message}; the hub's setting limits.pathDepth raises the limit`
            : message,
      };
    case "NO_AUTH":
    case "AUTH_FAILED":
    case "READ_ONLY":
      return { code: exitCode.denied, message };
    default:
      return { code: exitCode.failed, message };
  }
}
