/**
 * The files of the log. A segment `NNNN.wal` is named after the index of its first entry. Its first
 * record is a head. Each further record is one group commit with the lines `H term vote commit`, `E
 * index term payload`, `C index term …` for a change of members, and `R index term` if the log
 * restarts after a received snapshot.
 *
 * Invariant: a group commit is one record and one write, so a torn write is one bad record at the
 * end.
 */
import type { Entry, HardState, Part, Payload } from "@copse/raft";
import type { Disk } from "./disk.ts";
import { recordFormat } from "./record.ts";

export interface SegmentHead {
  readonly format: number;
  readonly directory: string;
  readonly firstIndex: number;
}

const suffix = ".wal";

export function segmentName(firstIndex: number): string {
  return String(firstIndex).padStart(16, "0") + suffix;
}

export function segmentIndex(name: string): number | null {
  return /^\d{16}\.wal$/.test(name) ? Number(name.slice(0, 16)) : null;
}

export function encodeSegmentHead(directory: string, firstIndex: number): string {
  const head: SegmentHead = { format: recordFormat, directory, firstIndex };
  return `S ${JSON.stringify(head)}`;
}

export function decodeSegmentHead(payload: string): SegmentHead {
  if (!payload.startsWith("S ")) throw new Error("a segment does not begin with its header");
  return JSON.parse(payload.slice(2)) as SegmentHead;
}

export interface Addition {
  readonly entries: readonly Entry[];
  readonly hardState: HardState | null;
  /** The log restarts after this entry. */
  readonly restart: EntryPlace | null;
}

export type EntryPlace = Pick<Entry, "index" | "term">;

/** Large payloads are parts of their own, to avoid a copy. */
export function encodeGroup(additions: readonly Addition[]): readonly Part[] {
  const parts: Part[] = [];
  let text = "";
  const add = (part: Part): void => {
    if (part.length < largeUnits) text += String(part);
    else {
      parts.push(text, part);
      text = "";
    }
  };
  const begin = (head: string): void => add(text === "" && parts.length === 0 ? head : `\n${head}`);
  for (const { entries, hardState, restart } of additions) {
    if (hardState !== null) begin(`H ${hardState.term} ${hardState.vote} ${hardState.commit}`);
    if (restart !== null) begin(`R ${restart.index} ${restart.term}`);
    for (const { index, term, kind, payload, change } of entries) {
      if (kind !== "normal") {
        begin(`C ${index} ${term} ${JSON.stringify({ kind, payload, change })}`);
        continue;
      }
      begin(`E ${index} ${term} `);
      if (typeof payload === "string") add(payload);
      else for (const part of payload.parts) add(part);
    }
  }
  if (text !== "") parts.push(text);
  return parts;
}

const largeUnits = 4_096;

const [lineEnd, space, zero] = [0x0a, 0x20, 0x30];

/** Reads the integers after a line's letter from its bytes, because a split would be slow. */
class LineHead {
  readonly #bytes: Uint8Array;
  readonly #end: number;
  /** Of the next field. */
  offset: number;

  constructor(bytes: Uint8Array, start: number, end: number) {
    this.#bytes = bytes;
    this.#end = end;
    this.offset = start + 2;
  }

  integer(): number {
    let value = 0;
    for (; this.offset < this.#end && this.#bytes[this.offset] !== space; this.offset++)
      value = value * 10 + (this.#bytes[this.offset]! - zero);
    this.offset++;
    return value;
  }
}

function decodePayload(disk: Pick<Disk, "decode" | "keep">, bytes: Uint8Array): Payload {
  if (bytes.length < largeUnits) return disk.decode(bytes);
  const parts = disk.keep?.(bytes) ?? [disk.decode(bytes)];
  return { parts, length: parts.reduce((sum, { length }) => sum + length, 0) };
}

/**
 * Makes each line a separate string, so that an entry does not keep the others in memory.
 * @param covered normal entries up to this index get an empty payload
 * @throws Error if a line is of no known kind
 */
export function decodeGroup(
  disk: Pick<Disk, "decode" | "keep">,
  payload: Uint8Array,
  receivers: {
    entry(entry: Entry): void;
    hardState(state: HardState): void;
    restart(place: EntryPlace): void;
  },
  covered = 0,
): void {
  for (let from = 0; from <= payload.length;) {
    const found = payload.indexOf(lineEnd, from);
    const end = found < 0 ? payload.length : found;
    const letter = payload[from + 1] === space ? String.fromCharCode(payload[from]!) : "";
    const head = new LineHead(payload, from, end);
    from = end + 1;
    if (letter === "H") {
      receivers.hardState({ term: head.integer(), vote: head.integer(), commit: head.integer() });
      continue;
    }
    const index = head.integer();
    const term = head.integer();
    if (letter === "E") {
      const text = index <= covered ? "" : decodePayload(disk, payload.subarray(head.offset, end));
      receivers.entry({ index, term, kind: "normal", payload: text, change: null });
    } else if (letter === "C") {
      const json = disk.decode(payload.subarray(head.offset, end));
      const { kind, payload: text, change } = JSON.parse(json) as Entry;
      receivers.entry({ index, term, kind, payload: text, change });
    } else if (letter === "R") receivers.restart({ index, term });
    else throw new Error("a log record has a line of an unknown kind: a newer build wrote it");
  }
}
