/** Lets a recipe record that `copse.close()` has stopped it, which is no crash. */
import { type Copse, isCopseError } from "@copse/client";
import { onAbort } from "./joined.ts";

/**
 * Calls `record` if the client is closed in its present session. The writes that it starts at once
 * reach the hub before the session ends. Returns a function that cancels it.
 */
export function beforeClose(copse: Copse, record: () => Promise<unknown>): () => void {
  const session = copse.sessionSignal;
  return onAbort(session, () => {
    // Without a connection nothing is recorded, and the stop looks like a crash.
    if (isCopseError(session.reason, "CLOSED")) record().catch(() => {});
  });
}
