/** A server's signals. During the start, a reload waits, and an end is immediate. */
import type { Logger } from "pino";

export class Signals {
  readonly #reload: LateListener = new LateListener();
  readonly #end: LateListener = new LateListener();
  #isEndCaught = false;

  constructor(logger: Logger) {
    // Process 1 of a container would ignore them.
    if (process.pid === 1) this.catchEnd();
    for (const signal of ["SIGHUP", "SIGUSR1", "SIGUSR2"] as const)
      process.on(signal, () => logger.debug({ signal }, "a signal"));
    process.on("SIGHUP", () => this.#reload.call());
  }

  catchEnd(): void {
    if (this.#isEndCaught) return;
    this.#isEndCaught = true;
    for (const signal of ["SIGINT", "SIGTERM"] as const)
      process.once(signal, () => this.#end.call());
  }

  onReload(listener: () => void): void {
    this.#reload.set(listener);
  }

  onEnd(listener: () => void): void {
    this.#end.set(listener);
  }
}

class LateListener {
  #listener: (() => void) | null = null;
  #isDue = false;

  call(): void {
    this.#isDue = true;
    this.#listener?.();
  }

  set(listener: () => void): void {
    this.#listener = listener;
    if (this.#isDue) listener();
  }
}
