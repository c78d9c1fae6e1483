/**
 * Writes, failed authentications and changes of the ensemble, as lines of JSON. A slow file delays
 * no request; lost lines are counted.
 */
import { close, openSync, write } from "node:fs";
import type { AuditRecord, Denial } from "@copse/replica";
import { ConfigError } from "./config-error.ts";
import type { ServerConfig } from "./settings/config.ts";

const waitingBytesMax = 16_777_216;
const gatherMs = 200;
const closeMsMax = 2_000;
const fileMode = 0o600;

export class AuditLog {
  #fd: number;
  readonly #file: string;
  readonly #member: string;
  readonly #onError: (error: Error) => void;
  #waiting: string[] = [];
  #waitingBytes = 0;
  #isWriting = false;
  #isFailing = false;
  #isClosed = false;
  /** Replaced files that a pending write may still use. */
  #left: number[] = [];
  #timer: NodeJS.Timeout | null = null;
  #onIdle: () => void = () => {};
  dropped = 0;

  constructor(file: string, member: string, onError: (error: Error) => void) {
    this.#member = member;
    this.#onError = onError;
    this.#file = file;
    this.#fd = openSync(file, "a", fileMode);
  }

  /**
   * Call this after another program has moved the file.
   * @throws Error if that fails; the old file stays in use
   */
  reopen(): void {
    // By now, its descriptor may belong to another file.
    if (this.#isClosed) return;
    const before = this.#fd;
    this.#fd = openSync(this.#file, "a", fileMode);
    if (this.#isWriting) this.#left.push(before);
    else close(before, () => {});
  }

  write(record: AuditRecord): void {
    const line = `${JSON.stringify({ time: new Date().toISOString(), member: this.#member, ...record })}\n`;
    if (this.#waitingBytes + line.length > waitingBytesMax)
      return this.#lose(1, new Error("the audit log takes too long to write"));
    this.#waiting.push(line);
    this.#waitingBytes += line.length;
    this.#timer ??= setTimeout(() => this.#flush(), gatherMs);
  }

  async close(): Promise<void> {
    const idle = new Promise<void>((resolve) => {
      this.#onIdle = resolve;
    });
    this.#flush();
    await Promise.race([
      idle,
      new Promise<void>((resolve) => setTimeout(resolve, closeMsMax).unref()),
    ]);
    this.#isClosed = true;
    close(this.#fd, () => {});
  }

  #flush(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    if (this.#isWriting || this.#isClosed) return;
    if (this.#waiting.length === 0) return this.#onIdle();
    const lines = this.#waiting;
    this.#waiting = [];
    this.#waitingBytes = 0;
    this.#isWriting = true;
    this.#put(this.#fd, Buffer.from(lines.join("")), lines.length);
  }

  #put(fd: number, bytes: Buffer, lines: number): void {
    write(fd, bytes, (error, written) => {
      if (error === null && written < bytes.length)
        return this.#put(fd, bytes.subarray(written), lines);
      this.#isWriting = false;
      for (const left of this.#left.splice(0)) close(left, () => {});
      if (error !== null) this.#lose(lines, error);
      else this.#isFailing = false;
      this.#flush();
    });
  }

  #lose(lines: number, error: Error): void {
    this.dropped += lines;
    if (this.#isFailing) return;
    this.#isFailing = true;
    this.#onError(error);
  }
}

/** Logs refusals at level debug, and audits those of reads if configured. */
export function denialLog(
  { logger, auditsDenials }: ServerConfig,
  audit: AuditLog | null,
): (denial: () => Denial) => void {
  const isAudited = auditsDenials && audit !== null;
  return (denial) => {
    const isLogged = logger.isLevelEnabled("debug");
    if (!isLogged && !isAudited) return;
    const { isWrite, rules, ...record } = denial();
    if (isLogged) logger.debug({ ...record, rules }, "refused");
    if (isAudited && !isWrite) audit.write(record);
  };
}

/** @throws ConfigError if the file can't be written */
export function openAuditLog(
  file: string,
  { member, auditOnError, logger, onFatal }: ServerConfig,
): AuditLog {
  const onError = (error: Error): void => {
    if (auditOnError === "stop")
      onFatal(new Error(`the audit log can't be written, so the hub stops: ${error.message}`));
    else
      logger.error({ why: error.message }, "lines of the audit log are lost: it can't be written");
  };
  try {
    return new AuditLog(file, member, onError);
  } catch (error) {
    throw new ConfigError(
      `audit-file: ${file} can't be written (${(error as NodeJS.ErrnoException).code})`,
    );
  }
}
