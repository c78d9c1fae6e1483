/** Prepares frames for a transport. */
import { hasBytes, type Piece } from "@copse/protocol";
import { BufferText, BufferWriter } from "../kept-text.ts";

const writer = new BufferWriter();

export function sendable(piece: Piece): string | Buffer {
  if (piece instanceof BufferText) return piece.bytes;
  return hasBytes(piece) ? writer.piece(piece).endAsBuffer() : String(piece);
}

export function bytesOf(piece: Piece): Buffer {
  const frame = sendable(piece);
  return typeof frame === "string" ? Buffer.from(frame) : frame;
}
