/**
 * The orderly stop of a worker process.
 *
 * Invariants:
 * - The client closes after the parts, so they finish their work while they hold their locks.
 * - Only a second signal ends the process by force. The listeners stay installed for it, because
 *   a container's main process ignores a signal that has no listener.
 */
import { constants } from "node:os";
import process from "node:process";
import { isatty } from "node:tty";
import type { Copse } from "../client.ts";

/** Something that `closeOnSignals` closes, such as a queue's worker or a schedule. */
export interface Closable {
  /** Stops it. A promise is awaited. */
  close(): unknown;
}

const unreachableMsMax = 3_000;
const probeMs = 250;
/** npm and shells pass on a Ctrl-C that the terminal has sent to their children too. */
const sameInterruptMs = 100;
/** The parts of every call for a client, which must wait for all of them. */
const partLists: WeakMap<Copse, (readonly Closable[])[]> = new WeakMap();
/** From the first signal on, the parts that are closing. */
const closingsOf: WeakMap<Copse, Promise<void>[]> = new WeakMap();

/**
 * At SIGTERM or SIGINT, closes all parts at once, waits for them, and closes the client, so that
 * the process can end by itself. It stops waiting if the hub is unreachable for 3 s. The error of
 * a part is logged. A second signal ends the process at once. A later call adds its parts.
 * @throws TypeError
 * @example closeOnSignals(copse, [{ close: () => console.log("stopping") }]);
 */
export function closeOnSignals(copse: Copse, parts: readonly Closable[] = []): void {
  if (typeof copse?.whoami !== "function")
    throw new TypeError("the first argument must be a client: closeOnSignals(copse, [worker])");
  if (!Array.isArray(parts) || parts.some((part) => typeof part?.close !== "function"))
    throw new TypeError(
      "the parts must be an array of objects with close(), and no promises: closeOnSignals(copse, [worker])",
    );
  const lists = partLists.get(copse) ?? [];
  partLists.set(copse, lists);
  lists.push(parts);
  // A signal may arrive while the program is still starting.
  closingsOf.get(copse)?.push(...parts.map(closePart));
  if (lists.length > 1) return;
  let firstAt: number | undefined;
  for (const signal of ["SIGTERM", "SIGINT"] as const)
    process.on(signal, () => {
      if (firstAt === undefined) {
        firstAt = performance.now();
        return void closeAll(copse, lists.flat());
      }
      const isCtrlC = signal === "SIGINT" && [0, 1, 2].some(isatty);
      if (isCtrlC && performance.now() - firstAt < sameInterruptMs) return;
      process.exit(128 + constants.signals[signal]);
    });
}

async function closeAll(copse: Copse, parts: readonly Closable[]): Promise<void> {
  const closings = parts.map(closePart);
  closingsOf.set(copse, closings);
  const awaitAll = async (): Promise<void> => {
    // The loop also visits the parts that a later call adds.
    for (const closing of closings) await closing;
  };
  await whileReachable(copse, awaitAll());
  await copse.close();
}

async function closePart(part: Closable): Promise<void> {
  try {
    await part.close();
  } catch (error) {
    console.error("copse: a part has failed to close:", error);
  }
}

/**
 * Waits for `work` as long as the hub answers. It asks the hub, because a client needs much longer
 * to notice a silent one. It counts probes and not time, because a blocked loop hears nothing.
 */
function whileReachable(copse: Copse, work: Promise<unknown>): Promise<void> {
  return new Promise((resolve) => {
    let silentMs = 0;
    let cancel = (): void => {};
    const noteAnswer = (): void => {
      if (copse.state === "connected") silentMs = 0;
    };
    const probe = (): void => {
      if (silentMs >= unreachableMsMax) {
        if (copse.state !== "closed")
          console.warn("copse: the hub is unreachable, so the client closes before its parts");
        return resolve();
      }
      silentMs += probeMs;
      // An error of the hub is an answer too.
      if (copse.state === "connected") copse.whoami().then(noteAnswer, noteAnswer);
      cancel = copse.clock.after(probeMs, probe);
    };
    probe();
    void work.then(() => {
      cancel();
      resolve();
    });
  });
}
