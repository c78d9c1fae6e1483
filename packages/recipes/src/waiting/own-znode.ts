/**
 * Waits for the end of a znode, and ends this client's own ones.
 *
 * Invariant: a znode is recognized by its czxid, because another one may get its path.
 */
import { type Copse, CopseError, type Guard, isCopseError, type Stat } from "@copse/client";
import { pause, withRetries } from "./retries.ts";

const goneCodes = ["NO_NODE", "GUARD_FAILED", "SESSION_EXPIRED", "CLOSED"] as const;
const removeRetryMs = 100;

/**
 * @param isAwaited if it returns false for the znode at `path`, the wait ends at once
 * @throws the signal's reason; CopseError CLOSED
 */
export function vanished(
  copse: Copse,
  path: string,
  signal: AbortSignal,
  isAwaited: (stat: Stat) => boolean = () => true,
): Promise<void> {
  return withRetries(copse, signal, async () => {
    const events = copse.watch(path, { signal });
    try {
      const stat = await copse.exists(path, { signal });
      if (stat === null || !isAwaited(stat)) return;
      for await (const { event, zxid } of events) {
        // A repeated event may belong to an earlier znode.
        if (event === "deleted" && zxid > stat.czxid) return;
        if (event === "resync" && (await copse.exists(path, { signal }))?.czxid !== stat.czxid)
          return;
      }
    } finally {
      await events.return?.();
    }
    signal.throwIfAborted();
    throw new CopseError("CLOSED", "the client is closed", { path });
  });
}

export async function removeOwn(copse: Copse, guard: Guard, session: AbortSignal): Promise<void> {
  const { path } = guard;
  let condition: Guard | undefined = guard;
  while (!session.aborted) {
    try {
      if (condition === undefined && !(await copse.ephemerals(path)).includes(path)) return;
      await copse.delete(path, { guard: condition });
      return;
    } catch (error) {
      if (goneCodes.some((code) => isCopseError(error, code))) return;
      // A guard needs the permission to read. Without it, the znode must not block others either.
      if (condition && isCopseError(error, "NO_AUTH")) condition = undefined;
      else if (!isCopseError(error) || !error.retryable) throw error;
      await pause(copse, removeRetryMs);
    }
  }
}

/** The znode is then deleted with its session. */
export function ignoreFailure(): void {}
