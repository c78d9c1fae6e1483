/**
 * Runs a function after all the program's handlers of `exit`, also those that are added later.
 *
 * Node has no hook for that, so `process.emit` is wrapped. A library or another runtime may bypass
 * the wrapper, so a listener also moves behind each new handler.
 *
 * Invariant: the function never runs before a listener. In doubt, it doesn't run at all.
 */
import process from "node:process";
import { hookEmit } from "./emit-hooks.ts";

/** The last step of `process.exit`. Not every runtime has it. */
const exiting = process as { reallyExit?: (code: number) => void };

/** It can't be undone. `run` may be called twice. */
export function afterExitHandlers(run: () => void): void {
  let isWrapped = false;
  hookEmit("exit", (emit) => {
    if (isWrapped) return emit();
    isWrapped = true;
    // A handler that calls `process.exit` never returns.
    const { reallyExit } = exiting;
    if (reallyExit !== undefined)
      exiting.reallyExit = (code) => {
        run();
        reallyExit.call(process, code);
      };
    try {
      return emit();
    } finally {
      isWrapped = false;
      run();
    }
  });

  const listener = (): void => {
    if (!isWrapped && process.listeners("exit").at(-1) === listener) run();
  };
  const moveBack = (): unknown => process.off("exit", listener).on("exit", listener);
  process.on("exit", listener).on("newListener", (name: unknown, added: unknown) => {
    if (name === "exit" && added !== listener) queueMicrotask(moveBack);
  });
}
