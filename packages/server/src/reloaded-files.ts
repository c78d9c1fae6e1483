/**
 * Files that are reloaded on SIGHUP and when they change. If one can't be used, the values before
 * stay.
 */
import { unwatchFile, watchFile } from "node:fs";
import type { Logger } from "pino";
import type { MemberFault } from "./fault.ts";

const lookMs = 1_000;

export class ReloadedFiles {
  readonly #what: string;
  #files: readonly string[] = [];
  readonly #read: () => void | Promise<void>;
  /** A read that waits for a check. The next one follows it, so that the newest files win. */
  #pending: Promise<unknown> | null = null;
  readonly #logger: Logger;
  faults: readonly MemberFault[] = [];
  readonly #onFileChange = (): void => this.reload();

  /**
   * @param what a name for the log
   * @param read throws without a change if the files can't be used
   */
  constructor(
    what: string,
    files: readonly string[],
    read: () => void | Promise<void>,
    logger: Logger,
  ) {
    this.#what = what;
    this.#read = read;
    this.#logger = logger;
    this.watch(files);
  }

  /** Replaces the list of files. Those that stay in it miss no change. */
  watch(files: readonly string[]): void {
    for (const file of this.#files)
      if (!files.includes(file)) unwatchFile(file, this.#onFileChange);
    for (const file of new Set(files))
      if (!this.#files.includes(file))
        watchFile(file, { interval: lookMs, persistent: false }, this.#onFileChange);
    this.#files = files;
  }

  reload(): void {
    if (this.#files.length === 0) return;
    const reading = this.#pending?.then(() => this.refresh()) ?? this.refresh();
    const pending = reading.then((isRead) => {
      if (this.#pending === pending) this.#pending = null;
      if (isRead) this.#logger.info(`read the ${this.#what}`);
    });
    this.#pending = pending;
  }

  /** Returns false if they can't be used. */
  async refresh(): Promise<boolean> {
    if (this.#files.length === 0) return true;
    try {
      await this.#read();
      this.faults = [];
      return true;
    } catch (error) {
      const why = (error as Error).message;
      const words = `the ${this.#what} can't be used; what was read before still holds`;
      this.#logger.error({ why }, words);
      const remedy = "Repair the file before the next restart, which would fail.";
      this.faults = [{ subject: `Unusable ${this.#what}`, text: `${words}: ${why}`, remedy }];
      return false;
    }
  }

  stop(): void {
    for (const file of this.#files) unwatchFile(file, this.#onFileChange);
  }
}
