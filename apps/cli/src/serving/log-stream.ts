/**
 * Writes the log without blocking the event loop. Lines that do not fit into the queue are dropped
 * and counted.
 */
import { constants, fstatSync, openSync, write, writeSync } from "node:fs";

const waitingMax = 1_048_576;
/** Time until the reader counts as stalled. */
const stalledMs = 500;

export class LogStream {
  readonly #fd: number;
  readonly #format: (json: string) => string;
  #waiting: string[] = [];
  #units = 0;
  #dropped = 0;
  #writingSince: number | null = null;
  #isHeld = false;

  /** @param format converts a line of JSON to the text that is written */
  constructor(fd: number, format: (json: string) => string) {
    this.#format = format;
    this.#fd = neverBlocking(fd);
  }

  write(json: string): void {
    const line = this.#format(json);
    if (this.#units + line.length > waitingMax) {
      this.#dropped++;
      return;
    }
    this.#waiting.push(line);
    this.#units += line.length;
    if (this.#writingSince === null) this.#next();
  }

  /** A process that kills itself would lose the write in progress. */
  hold(): void {
    this.#isHeld = true;
  }

  end(): void {
    const isStalled =
      this.#writingSince !== null && performance.now() - this.#writingSince >= stalledMs;
    const text = this.#drain();
    if (isStalled || text === "") return;
    try {
      writeSync(this.#fd, text);
    } catch {
      // No reader is left.
    }
  }

  #next(): void {
    if (this.#isHeld) return;
    const bytes = Buffer.from(this.#drain());
    if (bytes.length === 0) return;
    this.#writingSince = performance.now();
    this.#write(bytes);
  }

  #write(bytes: Buffer): void {
    write(this.#fd, bytes, (error, written) => {
      if (error !== null && error.code === "EAGAIN")
        return void setTimeout(() => this.#write(bytes), 10).unref();
      if (error === null && written < bytes.length) return this.#write(bytes.subarray(written));
      this.#writingSince = null;
      this.#next();
    });
  }

  #drain(): string {
    const dropped =
      this.#dropped === 0
        ? ""
        : this.#format(
            `${JSON.stringify({ level: 40, time: Date.now(), dropped: this.#dropped, msg: "lines of the log were dropped: no program read them" })}\n`,
          );
    const text = this.#waiting.join("") + dropped;
    this.#waiting = [];
    this.#units = 0;
    this.#dropped = 0;
    return text;
  }
}

/** A blocking write would delay the end of the process. */
function neverBlocking(fd: number): number {
  try {
    return fstatSync(fd).isFIFO()
      ? openSync(`/dev/fd/${fd}`, constants.O_WRONLY | constants.O_NONBLOCK)
      : fd;
  } catch {
    return fd;
  }
}
