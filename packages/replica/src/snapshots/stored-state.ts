/**
 * A state without a running member: read from a file, and turned into the start of another cluster.
 *
 * In the new cluster, fencing tokens are greater than all old ones, passwords prove the same
 * identities, sequence numbers continue, and there are no sessions or ephemerals.
 */
import {
  type Disk,
  type EntryPlace,
  loadSnapshot,
  type RecoveredLog,
  readOnly,
  type SnapshotPlace,
  type SnapshotRecord,
  SnapshotStore,
} from "@copse/log";
import { emptyConfiguration, type MemberId } from "@copse/raft";
import { apply, decodeTxns, type MemberRow, SnapshotWriter, Tree } from "@copse/tree";
import { ChangeBuffer } from "../following/change-buffer.ts";
import { foundingPlace, type OrderedEntry } from "../order/order.ts";
import { txnsOf } from "../order/proposals.ts";
import { orderedEntry } from "../order/stamp.ts";
import type { PeerAddress } from "../ports.ts";
import { pieceUnits } from "./pieces.ts";
import { recoverState } from "./recovered-state.ts";
import { SnapshotRestorer } from "./restorer.ts";

/** The least distance to the old zxid if the clock can't be followed. */
export const zxidStep = 1_000_000_000;

/** More than any cluster writes. From 2025 on, zxids stay safe integers for 285 years. */
const zxidsPerMs = 1_000;
const clockStartMs = 1_735_689_600_000;

/**
 * Returns how far a restore raises the zxid. It can't know the clusters that were restored before,
 * from this snapshot or another, so it follows the clock, which outruns them all. Any step beyond
 * the clock would put this cluster ahead of the next one.
 * @param now ms since the epoch
 */
export function zxidStepAt({ tree: { zxid, time } }: StoredState, now: number): number {
  const toClock = (now - clockStartMs) * zxidsPerMs - zxid;
  if (toClock > 0 && now >= time) return toClock;
  // The state is ahead of the clock, so this clock is wrong, or an earlier one was.
  const ageMs = Math.max(0, Math.floor(now - Math.max(time, clockStartMs)));
  return Math.max(zxidStep + ageMs * zxidsPerMs, toClock);
}

export interface StoredState {
  readonly tree: Tree;
  readonly place: EntryPlace;
}

/** @throws Error if the file is damaged, incomplete, or has another format */
export function readSnapshot(
  disk: Disk,
  name: string,
): StoredState & { readonly head: SnapshotRecord } {
  const restorer = new SnapshotRestorer(new ChangeBuffer(0, 0));
  const head = loadSnapshot(disk, name, null, (piece) => restorer.add(piece));
  const tree = restorer.finish();
  if (tree === null) throw new Error(`${name} holds no state`);
  return { tree, place: { index: head.index, term: head.term }, head };
}

export function applyEntry(tree: Tree, { index, payload, time, term }: OrderedEntry): void {
  if (payload !== "") for (const txn of decodeTxns(txnsOf(payload))) apply(tree, txn, time, term);
  tree.index = index;
}

/** The state of a snapshot's pieces, or the empty state. @throws Error if they are incomplete */
export function treeOfPieces(pieces: readonly string[]): Tree {
  const restorer = new SnapshotRestorer(new ChangeBuffer(0, 0));
  for (const piece of pieces) restorer.add(piece);
  return restorer.finish() ?? new Tree();
}

export interface DirectoryState extends StoredState {
  readonly recovered: RecoveredLog;
  /** Last entries that may not be on a majority. */
  readonly uncommitted: number;
}

/**
 * Applies all log entries, because only a majority could show which are uncommitted. Changes
 * nothing on disk.
 * @throws CorruptLogError
 */
export function readDirectory(disk: Disk, directory: string): DirectoryState {
  const { tree, recovered } = recoverState(readOnly(disk), directory, () => new ChangeBuffer(0, 0));
  const { snapshot, entries, hardState } = recovered;
  for (const entry of entries) applyEntry(tree, orderedEntry(entry));
  const index = snapshot.index + entries.length;
  const term = Math.max(hardState.term, entries[entries.length - 1]?.term ?? snapshot.term);
  return {
    tree,
    place: { index, term },
    recovered,
    uncommitted: Math.max(0, index - Math.max(hardState.commit, snapshot.index)),
  };
}

/**
 * @param members of the new cluster; empty for a single member, which adds itself
 * @returns the number of sessions that it ended
 */
export function beginAnew(
  { tree, place }: StoredState,
  cluster: string,
  members: readonly PeerAddress[] = [],
  step: number = zxidStep,
): number {
  const sessions = [...tree.sessions.values()].map(({ id, generation }) => ({
    session: id,
    generation,
  }));
  const { salt, cluster: old, version } = tree.ensemble;
  // The table comes first, because a migration in the old one would hold back all txns.
  tree.ensemble = {
    cluster,
    salt: salt ?? old,
    // A state from before the first table must still get the root's ACL, which comes with it.
    version: tree.zxid === 0 && old === "" ? 0 : version + 1,
    leader: "",
    isSettled: true,
    members: members.map(rowOf).sort((a, b) => Number(a.id) - Number(b.id)),
  };
  for (const session of sessions) apply(tree, { kind: "close", ...session }, tree.time, place.term);
  tree.zxid += step;
  return sessions.length;
}

function rowOf({ id, address }: PeerAddress): MemberRow {
  const unseen = { isVoting: true, url: "", directory: null, isUp: false } as const;
  return { id, role: "voter", peer: address, ...unseen };
}

/** The log's start for voters with the same state. */
export function firstPlace(voters: readonly string[]): SnapshotPlace {
  return { ...foundingPlace, configuration: { ...emptyConfiguration, voters: voters.map(Number) } };
}

export function* statePieces({ tree }: Pick<StoredState, "tree">): Generator<string, undefined> {
  const writer = new SnapshotWriter(tree);
  for (let piece = writer.piece(pieceUnits); piece !== null; piece = writer.piece(pieceUnits))
    yield `T${piece}`;
}

/** @param done receives an error, or null when the snapshot is durable */
export function writeState(
  disk: Disk,
  directory: string,
  state: StoredState,
  voters: readonly MemberId[],
  done: (error: Error | null) => void,
): void {
  const store = new SnapshotStore(disk, [], null, directory, done);
  const { term } = state.place;
  // At index 0, a member would count as empty, and found its hub a second time.
  const index = Math.max(state.place.index, foundingPlace.index);
  const configuration = { ...emptyConfiguration, voters };
  const pieces = statePieces(state);
  const nextPiece = (): string | null => pieces.next().value ?? null;
  store.write({ index, term: term + 1, configuration }, nextPiece, () => done(null));
}
