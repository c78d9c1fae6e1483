/** Encodes writes for the log. Fingerprints depend on this text, so it must not change. */
import type { ByteWriter, Piece } from "../text/byte-writer.ts";
import { literal } from "../text/literal.ts";
import { literalIn, type Value } from "../text/value.ts";
import {
  type Create,
  type Multi,
  type SingleWrite,
  type Write,
  type WriteCodec,
  writeCodecs,
} from "./write.ts";

type PieceSink = Pick<ByteWriter, "text" | "piece"> | TextList;

class TextList {
  readonly pieces: Piece[] = [];

  text(text: string): void {
    this.pieces.push(text);
  }

  piece(piece: Piece): void {
    this.pieces.push(piece);
  }
}

const starts: Readonly<Record<SingleWrite["op"], string>> = {
  create: '{"op":"create","path":',
  set: '{"op":"set","path":',
  delete: '{"op":"delete","path":',
  setAcl: '{"op":"setAcl","path":',
  check: '{"op":"check","path":',
};

export function encodeWrite(write: Write | SingleWrite): string {
  return encodeWriteWith(write, null);
}

/** @param standIn replaces the value */
export function encodeWriteWith(write: Write | SingleWrite, standIn: Value | null): string {
  const list = new TextList();
  writeOperation(write, list, standIn);
  return list.pieces.join("");
}

export function writeOperation(
  write: Write | SingleWrite,
  to: PieceSink,
  standIn: Value | null = null,
): void {
  const encode = write.op === "check" ? null : (writeCodecs[write.op] as WriteCodec).encode;
  if (encode !== null) to.text(encode(write as Write));
  else if (write.op === "multi") writeMulti(write, to);
  else writeSingle(write as SingleWrite, to, standIn);
}

function writeMulti({ ops }: Multi, to: PieceSink): void {
  to.text('{"op":"multi","ops":[');
  for (let at = 0; at < ops.length; at++) {
    if (at > 0) to.text(",");
    writeSingle(ops[at]!, to, null);
  }
  to.text("]}");
}

function writeSingle(write: SingleWrite, to: PieceSink, standIn: Value | null): void {
  to.text(starts[write.op]);
  to.text(literal(write.path));
  if (write.op === "create" || write.op === "set") writeData(standIn ?? write.value, to);
  if (write.op === "create") return writeEndOfCreate(write, to);
  if (write.op === "setAcl") {
    if (write.acl !== null) to.text(`,"acl":${JSON.stringify(write.acl)}`);
    if (write.defaultAcl != null) to.text(`,"default":${JSON.stringify(write.defaultAcl)}`);
  }
  if (write.op === "delete" && write.isRecursive) to.text(',"recursive":true');
  to.text(write.version === -1 ? "}" : `,"version":${write.version}}`);
}

function writeData(value: Value | null, to: PieceSink): void {
  if (value === null) return;
  to.text(value.isBase64 ? ',"data64":' : ',"data":');
  to.piece(literalIn(value));
}

function writeEndOfCreate(create: Create, to: PieceSink): void {
  if (create.isEphemeral) to.text(',"ephemeral":true');
  if (create.isSequential) to.text(',"sequential":true');
  if (create.isContainer) to.text(',"container":true');
  if (create.isRoom) to.text(',"room":true');
  if (create.ttl !== null) to.text(`,"ttl":${create.ttl}`);
  if (create.mtime !== undefined) to.text(`,"mtime":${create.mtime}`);
  if (create.acl !== null) to.text(`,"acl":${JSON.stringify(create.acl)}`);
  if (create.parents) to.text(',"parents":true');
  if (create.counter !== undefined) to.text(`,"counter":${create.counter}`);
  to.text("}");
}
