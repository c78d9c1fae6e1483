/**
 * Runs a function after all the program's handlers of `exit`, also those that are added later.
 *
 * Node has no hook for that, so `process.emit` is wrapped. A library or another runtime may bypass
 * the wrapper, so a listener also moves behind each new handler.
 *
 * Invariant: the function never runs before a listener of the program. In doubt, it doesn't run.
 */
import process from "node:process";
import { hookEmit } from "./emit-hooks.ts";

/** The last step of `process.exit`. Not every runtime has it. */
const exiting = process as { reallyExit?: (code: number) => void };

/** Marks the listeners of all copies of this package, which need not wait for each other. */
const lastMark = Symbol.for("copse.lastExit");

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
    const all = process.listeners("exit");
    if (!isWrapped && all.slice(all.indexOf(listener)).every((one) => lastMark in one)) run();
  };
  Object.assign(listener, { [lastMark]: true });
  // It passes each listener only once, because another one may want to be last, too.
  const passed = new WeakSet<object>([listener]);
  const moveBack = (): unknown => process.off("exit", listener).on("exit", listener);
  process.on("exit", listener).on("newListener", (name: unknown, added: object) => {
    if (name !== "exit" || passed.has(added)) return;
    passed.add(added);
    queueMicrotask(moveBack);
  });
}
