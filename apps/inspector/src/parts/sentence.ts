/** A sentence for an error. */
import { isCopseError } from "@copse/client";

export function sentence(error: unknown): string {
  if (!isCopseError(error)) return error instanceof Error ? error.message : String(error);
  switch (error.code) {
    case "NODE_EXISTS":
      return "A znode of this name exists already.";
    case "NO_NODE":
      return "The znode was deleted.";
    case "NOT_EMPTY":
      return "The znode now has children.";
    case "NO_AUTH":
      return "Your identity may not do this.";
    case "READ_ONLY":
      return "This server allows no changes.";
    case "SESSION_EXPIRED":
    case "UNAVAILABLE":
    case "CLOSED":
      // The failed request may be a read, or follow other writes, so nothing is said about those.
      return error.outcome === "unknown"
        ? "The connection was lost before the reply: the change may or may not have been made. Check before you try again."
        : "There is no connection.";
    case "NO_HISTORY":
      return "The history does not reach back that far.";
    case "NO_CHILDREN_FOR_EPHEMERALS":
      return "An ephemeral znode can't have children.";
    default:
      return asSentence(error.message.replace(`${error.code}: `, ""));
  }
}

/** For the messages of the hub and of libraries, which are written for a terminal. */
export function asSentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1) + (/[.!?]$/.test(text) ? "" : ".");
}
