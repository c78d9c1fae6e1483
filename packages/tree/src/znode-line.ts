/**
 * The line of a znode in a snapshot.
 *
 * A large tree is written beside the writes of clients, so a line must cost little. Siblings follow
 * each other, and what they share is encoded once: the path of their parent, and the second of
 * their creation.
 */
import {
  type AclItem,
  type ByteWriter,
  isPlain,
  literal,
  literalIn,
  phrase,
  utf8Encode,
} from "@copse/protocol";
import { persistent, room, transient, type Znode } from "./znode.ts";

export type ZnodeLine = [
  path: string,
  czxid: number,
  mzxid: number,
  pzxid: number,
  ctime: number,
  mtime: number,
  version: number,
  cversion: number,
  aversion: number,
  creations: number,
  owner: string | 0,
  ttl: number,
  /** 2 for a transient folder, 3 for a room. */
  isContainer: 0 | 1 | 2 | 3,
  /** 0 for the open one, or its number; the items in the oldest formats. */
  acl: AclItem[] | number,
  text: string | null,
  bytes: number,
  isBase64: 0 | 1,
  creator?: number,
];

/** The index of each field. Destructuring a line would allocate an iterator for each znode. */
export const column = {
  path: 0,
  czxid: 1,
  mzxid: 2,
  pzxid: 3,
  ctime: 4,
  mtime: 5,
  version: 6,
  cversion: 7,
  aversion: 8,
  creations: 9,
  owner: 10,
  ttl: 11,
  isContainer: 12,
  acl: 13,
  text: 14,
  bytes: 15,
  isBase64: 16,
  creator: 17,
} as const;

/** From `version` to `acl` of most znodes. */
const usual = phrase("0,0,0,0,0,0,0,0,");
const [comma, nameEnd, end] = [phrase(","), phrase('",'), phrase("]")];

export class ZnodeLines {
  readonly #writer: ByteWriter;
  #parent: Znode | null = null;
  /** The start of a sibling's line. */
  #above: Uint8Array = new Uint8Array(0);

  constructor(writer: ByteWriter) {
    this.#writer = writer;
  }

  write(path: string, znode: Znode, acl: string | number, creator: number): void {
    const writer = this.#writer;
    const { czxid, mzxid, pzxid, ctime, mtime, value } = znode;
    this.#start(path, znode);
    this.#number(czxid).#number(mzxid).#number(pzxid).#number(ctime).#number(mtime);
    this.#others(znode, acl);
    if (value === null) writer.text(creator > 0 ? "null,0,0" : "null");
    else {
      writer.piece(literalIn(value)).phrase(comma);
      writer.integer(value.bytes).text(value.isBase64 ? ",1" : ",0");
    }
    if (creator > 0) writer.phrase(comma).integer(creator);
    writer.phrase(end);
  }

  #start(path: string, { name, parent }: Znode): void {
    if (parent === null || !isPlain(name)) return void this.#writer.text(`[${literal(path)},`);
    if (parent !== this.#parent) {
      this.#parent = parent;
      this.#above = utf8Encode(`[${literal(path.slice(0, -name.length)).slice(0, -1)}`);
    }
    this.#writer.bytes(this.#above).text(name).phrase(nameEnd);
  }

  #number(number: number): this {
    if (Number.isSafeInteger(number)) this.#writer.integer(number).phrase(comma);
    else this.#writer.text(`${number},`);
    return this;
  }

  #others({ version, cversion, aversion, creations, kind }: Znode, acl: string | number): void {
    const { owner, ttl, isContainer } = kind;
    const isUnchanged = version === 0 && cversion === 0 && aversion === 0 && creations === 0;
    if (isUnchanged && kind === persistent && acl === 0) return void this.#writer.phrase(usual);
    this.#number(version).#number(cversion).#number(aversion).#number(creations);
    this.#writer.text(owner === null ? "0" : literal(owner)).phrase(comma);
    this.#number(ttl).#number(kind === transient ? 2 : kind === room ? 3 : Number(isContainer));
    this.#writer.text(String(acl)).phrase(comma);
  }
}
