/** The bytes of messages between members. Long values are never strings. */
import { decodePeerLines, encodePeerLines, type PeerMessage } from "@copse/replica";
import { BufferText, longBytes } from "../kept-text.ts";
import { keptPieces } from "../long-literals.ts";

type PeerLine = ReturnType<typeof encodePeerLines>[number];

const lineEnd = 0x0a;

export function encodePeerBody(messages: readonly PeerMessage[]): string | Buffer[] {
  const buffers: Buffer[] = [];
  let [text, separator] = ["", ""];
  for (const line of encodePeerLines(messages)) {
    text += separator;
    separator = "\n";
    for (const part of typeof line === "string" ? [line] : line.parts) {
      if (part instanceof BufferText) {
        buffers.push(Buffer.from(text), part.bytes);
        text = "";
      } else text += part;
    }
  }
  return buffers.length === 0 ? text : [...buffers, Buffer.from(text)];
}

export function decodePeerBody(body: Buffer): PeerMessage[] {
  if (body.length < longBytes) return decodePeerLines(body.toString().split("\n"));
  const lines: PeerLine[] = [];
  for (let from = 0; from <= body.length; ) {
    const found = body.indexOf(lineEnd, from);
    const end = found < 0 ? body.length : found;
    const isLong = end - from >= longBytes;
    lines.push(isLong ? longLine(body.subarray(from, end)) : body.toString("utf8", from, end));
    from = end + 1;
  }
  return decodePeerLines(lines);
}

function longLine(bytes: Buffer): PeerLine {
  const parts = keptPieces(bytes);
  return { parts, length: parts.reduce((sum, { length }) => sum + length, 0) };
}
