/**
 * One client's connection over HTTP. Its frames are requests; frames to it are lines of a streamed
 * answer or of a long poll, and are kept until a later request confirms them.
 */
import { jsonObject } from "@copse/protocol";
import type { FrameSocket } from "../client-socket.ts";
import type { HttpStream } from "../http/http-exchange.ts";

const silentMsMax = 40_000;
/**
 * Frames count as unsent until the next request confirms them, so answers end well before
 * `stallMs`. Each `beatMs` something is written, so that proxies keep the answer open.
 */
const streamMsMax = 30_000;
const streamUnitsMax = 262_144;
const beatMs = 10_000;
const pollMsMax = 20_000;
const closingMsMax = 5_000;

export interface HttpClose {
  readonly close: number;
  readonly reason: string;
}

export interface HttpSocketEvents {
  closed(): void;
  over(): void;
  sent(): void;
}

interface OpenResponse {
  readonly stream: HttpStream;
  readonly isPoll: boolean;
  readonly timers: readonly NodeJS.Timeout[];
  units: number;
}

interface FrameLine {
  readonly pieces: readonly string[];
  readonly units: number;
}

export class HttpSocket implements FrameSocket {
  readonly carrier = "http";
  readonly #streamMs: number;
  readonly #events: HttpSocketEvents;
  /** Unconfirmed lines, oldest first, and the number of the first. */
  #lines: FrameLine[] = [];
  #first = 1;
  #given = 0;
  #bytes = 0;
  #begun: string[] = [];
  #next = 1;
  #reader: OpenResponse | null = null;
  #ended: HttpStream | null = null;
  #closing: HttpClose | null = null;
  #silence: NodeJS.Timeout | null = null;
  #isOver = false;

  constructor(events: HttpSocketEvents, stallMs: number = streamMsMax) {
    this.#streamMs = Math.min(streamMsMax, stallMs / 3);
    this.#events = events;
    this.#await();
  }

  get unsentBytes(): number {
    return this.#bytes;
  }

  send(frame: string | Buffer): number {
    const text = typeof frame === "string" ? frame : frame.toString("utf8");
    this.#add([`${jsonObject({ n: this.#number }, { frame: text })}\n`]);
    return this.#bytes;
  }

  sendPiece(text: string | Buffer, isLast: boolean): number {
    this.#begun.push(String(text));
    if (!isLast) return this.#bytes;
    const around = jsonObject({ n: this.#number }, { frame: "\n" }).split("\n");
    this.#add([around[0]!, ...this.#begun, `${around[1]!}\n`]);
    this.#begun = [];
    return this.#bytes;
  }

  get #number(): number {
    return this.#first + this.#lines.length;
  }

  ping(): void {
    this.#endReader();
  }

  close(code: number, reason: string): void {
    if (this.#closing !== null) return;
    this.#closing = { close: code, reason };
    this.#write();
    setTimeout(() => this.terminate(), closingMsMax).unref();
    this.#events.closed();
  }

  terminate(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    if (this.#silence !== null) clearTimeout(this.#silence);
    this.#endReader();
    this.#ended?.cut();
    this.#lines = [];
    this.#bytes = 0;
    this.#events.closed();
    this.#events.over();
  }

  get closing(): HttpClose | null {
    return this.#closing;
  }

  /** @returns "again" for a repeated frame, "gap" if one is missing */
  arrived(number: number): "next" | "again" | "gap" {
    this.#await();
    if (number > this.#next) return "gap";
    if (number < this.#next) return "again";
    this.#next++;
    return "next";
  }

  /**
   * Answers with the lines after `after`, and drops those up to it. A newer request ends the answer
   * before.
   */
  read(after: number, stream: HttpStream, isPoll: boolean, waitMs: number = pollMsMax): void {
    this.#await();
    this.#endReader();
    this.#ended?.cut();
    this.#confirm(after);
    const end = (): void => this.#endReader();
    const timers = [
      setTimeout(end, isPoll ? Math.min(waitMs, pollMsMax) : this.#streamMs),
      ...(isPoll ? [] : [setInterval(() => stream.write("\n"), beatMs)]),
    ];
    // The first byte shows that no proxy delays the answer.
    if (!isPoll) stream.write("\n");
    this.#reader = { stream, isPoll, timers, units: 0 };
    this.#given = Math.max(after, this.#first - 1);
    this.#write();
  }

  left(stream: HttpStream): void {
    if (this.#reader?.stream === stream) this.#endReader();
  }

  #add(pieces: readonly string[]): void {
    const units = pieces.reduce((sum, { length }) => sum + length, 0);
    this.#lines.push({ pieces, units });
    this.#bytes += units;
    this.#write();
  }

  #confirm(after: number): void {
    const count = Math.min(this.#lines.length, after - this.#first + 1);
    if (count <= 0) return;
    for (const line of this.#lines.splice(0, count)) this.#bytes -= line.units;
    this.#first += count;
    this.#events.sent();
  }

  #write(): void {
    const reader = this.#reader;
    if (reader === null) return;
    while (this.#given < this.#first + this.#lines.length - 1 && reader.units < streamUnitsMax) {
      const line = this.#lines[this.#given + 1 - this.#first]!;
      for (const piece of line.pieces) reader.stream.write(piece);
      reader.units += line.units;
      this.#given++;
    }
    const isAll = this.#given === this.#first + this.#lines.length - 1;
    if (isAll && this.#closing !== null) reader.stream.write(`${JSON.stringify(this.#closing)}\n`);
    const unitsMax = reader.isPoll ? 1 : streamUnitsMax;
    if (this.#closing !== null || reader.units >= unitsMax) this.#endReader();
  }

  #endReader(): void {
    const reader = this.#reader;
    this.#reader = null;
    for (const timer of reader?.timers ?? []) clearTimeout(timer);
    reader?.stream.end();
    this.#ended = reader?.stream ?? this.#ended;
    if (!this.#isOver) this.#await();
  }

  #await(): void {
    if (this.#silence !== null) clearTimeout(this.#silence);
    this.#silence = setTimeout(() => this.#reader === null && this.terminate(), silentMsMax);
    this.#silence.unref();
  }
}
