/**
 * Runs a function after all the program's handlers of `exit`, also those that are added later.
 *
 * Node has no hook for that, so `process.emit` is wrapped. A library or another runtime may bypass
 * the wrapper, so a listener also moves behind each new handler.
 *
 * Invariant: the function never runs before a handler. In doubt, it doesn't run at all.
 */
import process from "node:process";

/** It can't be undone, because a library may have wrapped `process.emit` in turn. */
export function afterExitHandlers(run: () => void): void {
  const { emit } = process;
  let isWrapped = false;
  process.emit = function (this: unknown, ...event: unknown[]): boolean {
    if (event[0] !== "exit") return Reflect.apply(emit, this, event);
    isWrapped = true;
    try {
      return Reflect.apply(emit, this, event);
    } finally {
      run();
    }
  } as typeof emit;

  const listener = (): void => {
    if (!isWrapped && process.listeners("exit").at(-1) === listener) run();
  };
  const moveBack = (): unknown => process.off("exit", listener).on("exit", listener);
  process.on("exit", listener).on("newListener", (name: unknown, added: unknown) => {
    if (name === "exit" && added !== listener) queueMicrotask(moveBack);
  });
}
