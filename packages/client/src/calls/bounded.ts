/** Promises with a time limit. */
import { expectListeners } from "#web-socket";
import type { ClientPorts } from "../transport/transport.ts";
import type { CallOptions } from "./call.ts";

/**
 * @param begin returns a function that cancels the operation; must not settle synchronously
 * @param mayAbort is asked when the signal aborts; after false, the operation goes on
 */
export function bounded<T>(
  ports: Pick<ClientPorts, "after">,
  { signal, timeoutMs = Number.POSITIVE_INFINITY }: CallOptions,
  late: () => Error,
  begin: (resolve: (value: T) => void, reject: (error: unknown) => void) => () => void,
  mayAbort?: () => boolean,
): Promise<T> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted === true) return reject(signal.reason);
    const finish = <V>(settle: (outcome: V) => void, outcome: V): void => {
      cancel();
      signal?.removeEventListener("abort", abort);
      settle(outcome);
    };
    const stop = begin(
      (value) => finish(resolve, value),
      (error) => finish(reject, error),
    );
    const giveUp = (why: unknown): void => {
      stop();
      finish(reject, why);
    };
    const abort = (): void => {
      if (mayAbort?.() !== false) giveUp(signal?.reason);
    };
    // An environment variable is a string.
    const limitMs = typeof timeoutMs === "string" ? Number(timeoutMs) || Number.NaN : timeoutMs;
    const cancel = Number.isFinite(limitMs)
      ? ports.after(limitMs, () => giveUp(late()))
      : (): void => {};
    expectListeners(signal);
    signal?.addEventListener("abort", abort, { once: true });
  });
}
