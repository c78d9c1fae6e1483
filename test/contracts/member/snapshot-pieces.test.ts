/** The pieces of a snapshot share their memory on the way to the disk. */
import { type BufferText, bufferKeeper } from "@copse/buffers";
import { decodeValue, type Piece, type Value } from "@copse/protocol";
import { open, Tree } from "@copse/tree";
import { expect, it } from "vitest";
import { ChangeBuffer } from "../../../packages/replica/src/following/change-buffer.ts";
import { piecesOf, pieceUnits } from "../../../packages/replica/src/snapshots/pieces.ts";

it("lent pieces equal those that may be kept, and need no memory of their own", () => {
  const tree = new Tree(bufferKeeper);
  const buffer = new ChangeBuffer(1_000, 10_000_000);
  const change = { kind: "changed", path: "/", stat: null, acl: open, isEphemeral: false } as const;
  for (let zxid = 1; zxid <= 200; zxid++) {
    const value = decodeValue({ data: `é${zxid}`.repeat(2_000) }, 1_000_000) as Value;
    buffer.add(zxid, [{ ...change, value, before: null, parentAcl: null }]);
  }
  const kept: Piece[] = [];
  const keeping = piecesOf(tree, buffer);
  for (let piece = keeping.next(); piece !== null; piece = keeping.next()) kept.push(piece);

  const lending = piecesOf(tree, buffer);
  const memories = new Set<unknown>();
  for (const wanted of kept) {
    const piece = lending.lend(pieceUnits) as BufferText;
    expect([String(piece), piece.length]).toEqual([String(wanted), wanted.length]);
    memories.add(piece.bytes.buffer);
  }
  expect(lending.lend(pieceUnits)).toBeNull();
  expect(kept.length).toBeGreaterThan(10);
  expect(memories.size).toBeLessThanOrEqual(3);
});
