/**
 * The pieces of a snapshot: first those of the tree, then those of the buffer of changes.
 *
 * Invariants: they show one moment, even if both change meanwhile. A piece is made only when it is
 * requested.
 */
import type { ByteWriter, Piece } from "@copse/protocol";
import { SnapshotWriter, snapshotFormatOf, type Tree } from "@copse/tree";
import type { ChangeBuffer } from "../following/change-buffer.ts";

/** Half a ms of work. Strings over 128 KiB are slow to create. */
export const pieceUnits = 114_688;

export interface Pieces {
  readonly next: (units?: number) => Piece | null;
  /**
   * Like `next`, but the piece is valid only until the next call. With new memory for each piece,
   * large writes beside a large tree take a third more CPU time.
   */
  readonly lend: (units: number) => Piece | null;
  readonly close: () => void;
}

export function piecesOf(tree: Tree, buffer: ChangeBuffer): Pieces {
  const writer = new SnapshotWriter(tree);
  const lines = buffer.lines(snapshotFormatOf(tree));
  const bytes = tree.texts.writer();
  const write = (units: number): ByteWriter | null =>
    writer.writePiece(units, "T") ?? writeBufferPiece(lines, bytes);
  const next = (units: number = pieceUnits): Piece | null => write(units)?.end() ?? null;
  const lend = (units: number): Piece | null => write(units)?.lend() ?? null;
  const close = (): void => {
    writer.close();
    lines.close();
  };
  return { next, lend, close };
}

function writeBufferPiece(
  lines: Iterator<Piece, undefined>,
  writer: ByteWriter,
): ByteWriter | null {
  while (writer.length < pieceUnits) {
    const next = lines.next();
    if (next.done) break;
    writer.text(writer.length === 0 ? "H" : "\n").piece(next.value);
  }
  return writer.length === 0 ? null : writer;
}
