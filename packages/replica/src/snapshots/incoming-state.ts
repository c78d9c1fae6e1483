/**
 * Replaces a member's state with a received snapshot. Beside a small state, the pieces are loaded
 * as they arrive. A large state is dropped first, when all pieces are stored, because two would not
 * fit in the heap. That blocks the process for as long as a start takes.
 *
 * Invariant: no other code sees the tree between its two states, because `install` is synchronous.
 */
import { type Disk, loadSnapshot, snapshotName } from "@copse/log";
import type { Tree } from "@copse/tree";
import type { ChangeBuffer } from "../following/change-buffer.ts";
import type { HeapRoom } from "../heap-room.ts";
import { SnapshotRestorer } from "./restorer.ts";
import type { Restorer } from "./snapshot-receiving.ts";

export interface ReplacedState {
  readonly tree: Tree;
  readonly buffer: ChangeBuffer;
  readonly newBuffer: () => ChangeBuffer;
  readonly room: Pick<HeapRoom, "fitsSecondState">;
}

/** Where the pieces wait outside of the heap. */
export interface PieceStore {
  keep(piece: string): void;
  /** May be called once. */
  read(receive: (piece: string) => void): void;
}

/** The transfer itself writes this file. */
export function piecesInFile(disk: Disk, directory: string, index: number): PieceStore {
  return {
    keep: () => {},
    read: (receive) => void loadSnapshot(disk, snapshotName(index), directory, receive),
  };
}

export function piecesAsBytes(codec: Pick<Disk, "encode" | "decode">): PieceStore {
  const pieces: Uint8Array[] = [];
  return {
    keep: (piece) => void pieces.push(codec.encode([piece])),
    read: (receive) => {
      pieces.reverse();
      while (pieces.length > 0) receive(codec.decode(pieces.pop()!));
    },
  };
}

export function restorerOf(state: ReplacedState, store: PieceStore): Restorer {
  return state.room.fitsSecondState ? loadingBeside(state) : loadingInPlace(state, store);
}

function loadingBeside({ tree, buffer, newBuffer }: ReplacedState): Restorer {
  const fresh = newBuffer();
  const pieces = new SnapshotRestorer(fresh, tree.texts);
  return {
    add: (piece) => pieces.add(piece),
    install: () => {
      tree.adopt(pieces.finish()!);
      buffer.adopt(fresh);
    },
  };
}

function loadingInPlace(state: ReplacedState, store: PieceStore): Restorer {
  const { tree, buffer } = state;
  let isFirst = true;
  return {
    dropsStateFirst: true,
    add: (piece) => {
      // The first piece names the format, so a snapshot of a newer build is refused in time.
      if (isFirst) loadingBeside(state).add(piece);
      isFirst = false;
      store.keep(piece);
    },
    install: () => {
      tree.clear();
      buffer.clear(0);
      const loading = loadingBeside(state);
      store.read(loading.add);
      loading.install();
    },
  };
}
