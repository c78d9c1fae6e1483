/** Replies to writes, encoded on demand: every member keeps them, but only one sends them. */
import { type ByteWriter, type Piece, phrase } from "../text/byte-writer.ts";
import { integerUnits, isPlain, literal, literalUnits } from "../text/literal.ts";
import { flat } from "../text/text.ts";
import type { Refusal } from "./error-code.ts";
import { encodeBody, encodeFields, encodeObject, encodeRefused, encodeReply } from "./reply.ts";
import type { Results } from "./result.ts";
import { encodeStat, type Stat, statUnits, writeStat } from "./stat.ts";

export interface WriteReply {
  readonly text: string;
  /**
   * The exact UTF-16 units of the body: they decide which replies are dropped, equally on every
   * member.
   */
  readonly units: number;
}

export type WriteResult =
  | StatReply
  | { readonly results: readonly WriteResult[] }
  | Results["delete" | "reconfig" | "stepTime" | "check" | "auth" | "acquire" | "takeJob"];

/** The reply to a create, set or setAcl. */
export class StatReply implements WriteReply {
  readonly zxid: number;
  readonly path: string | null;
  readonly stat: Stat;
  /** 0 until it is needed. */
  #units = 0;

  constructor(zxid: number, path: string | null, stat: Stat) {
    this.zxid = zxid;
    this.path = path;
    this.stat = stat;
  }

  /** Without the zxid, for a multi. */
  get fields(): string {
    const path = this.path === null ? "" : `,"path":${literal(this.path)}`;
    return `${path},"stat":${encodeStat(this.stat)}`;
  }

  get text(): string {
    return encodeBody(this.zxid, this.fields);
  }

  get units(): number {
    if (this.#units === 0) this.#units = zxidUnits(this.zxid) + this.fieldsUnits;
    return this.#units;
  }

  get fieldsUnits(): number {
    const path = this.path === null ? 0 : ',"path":'.length + literalUnits(this.path);
    return path + ',"stat":'.length + statUnits(this.stat);
  }
}

const names = {
  id: phrase('{"id":'),
  zxid: phrase(',"zxid":'),
  path: phrase(',"path":'),
  stat: phrase(',"stat":'),
};
const [quote, end] = [phrase('"'), phrase("}")];

export class StatMessage implements Piece {
  readonly id: number;
  readonly reply: StatReply;
  readonly length: number;

  constructor(id: number, reply: StatReply) {
    this.id = id;
    this.reply = reply;
    this.length = names.id.length + integerUnits(id) + reply.units + end.length;
  }

  toString(): string {
    return encodeReply(this.id, this.reply.text);
  }

  writeTo(writer: ByteWriter): void {
    const { zxid, path, stat } = this.reply;
    writer.phrase(names.id).integer(this.id).phrase(names.zxid).integer(zxid);
    if (path !== null) {
      writer.phrase(names.path);
      if (isPlain(path)) writer.phrase(quote).text(path).phrase(quote);
      else writer.text(literal(path));
    }
    writeStat(stat, writer.phrase(names.stat));
    writer.phrase(end);
  }
}

/** Only the member that sends it writes the results, in several turns (`ReplyWriter.results`). */
export class MultiReply implements WriteReply {
  readonly zxid: number;
  readonly results: readonly WriteResult[];
  readonly units: number;

  constructor(zxid: number, results: readonly WriteResult[]) {
    this.zxid = zxid;
    this.results = results;
    let units = zxidUnits(zxid) + ',"results":[]'.length + Math.max(0, results.length - 1);
    for (const result of results) units += objectUnits(result);
    this.units = units;
  }

  get text(): string {
    const objects = this.results.map((result) => encodeObject(encodeResult(result)));
    return flat(encodeBody(this.zxid, `,"results":[${objects.join(",")}]`));
  }
}

function zxidUnits(zxid: number): number {
  return ',"zxid":'.length + integerUnits(zxid);
}

function objectUnits(result: WriteResult): number {
  const units = result instanceof StatReply ? result.fieldsUnits : encodeFields(result).length;
  return Math.max(1, units) + 1;
}

class TextReply implements WriteReply {
  readonly text: string;

  constructor(text: string) {
    this.text = flat(text);
  }

  get units(): number {
    return this.text.length;
  }
}

export function writeDone(zxid: number, result: WriteResult): WriteReply {
  if (result instanceof StatReply) return result;
  if ("results" in result) return batchDone(new MultiReply(zxid, result.results));
  return new TextReply(encodeBody(zxid, encodeFields(result)));
}

/**
 * Keeps text if most results are checks or deletes, which need three times as much memory as
 * objects.
 */
function batchDone(reply: MultiReply): WriteReply {
  const stats = reply.results.filter((result) => result instanceof StatReply).length;
  return stats * 2 >= reply.results.length ? reply : new TextReply(reply.text);
}

export function writeRefused(zxid: number, refusal: Refusal): WriteReply {
  return new TextReply(encodeRefused(zxid, refusal));
}

export function keptReply(text: string): WriteReply {
  return new TextReply(text);
}

export function encodeResult(result: WriteResult): string {
  return result instanceof StatReply ? result.fields : encodeFields(result);
}
