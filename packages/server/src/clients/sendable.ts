/** Prepares frames for a transport. */

import { BufferText, BufferWriter } from "@copse/buffers";
import { hasBytes, type Piece } from "@copse/protocol";

const writer = new BufferWriter();

/** The bytes are valid only until the next call. */
export function sendable(piece: Piece): string | Buffer {
  if (!hasBytes(piece)) return String(piece);
  return piece instanceof BufferText ? piece.bytes : writer.piece(piece).release();
}
