/**
 * Keeps two kinds of lock or election off one path, because each kind would have its own holder
 * (SPEC.md, L24).
 *
 * Invariant: ZooKeeper's clients never refuse each other here. Some of them share a queue under
 * different names, which only they know.
 */
import { nameOf, parentOf, type Refusal, refuse } from "@copse/protocol";
import { folderName } from "@copse/protocol/internal";
import { txnFormat } from "../formats.ts";
import { type ListedLane, laneOfPlace, type Queue } from "../queues.ts";
import type { Tree } from "../tree.ts";
import type { Work } from "./work.ts";

type Kinds = ReadonlyMap<ListedLane, string>;

const lockKinds: Kinds = new Map([
  ["lock", "a lock"],
  ["read", "a read-write lock"],
  ["write", "a read-write lock"],
  ["lease", "a semaphore"],
  ["foreign", "a lock of a ZooKeeper client with other names"],
]);
const allKinds: Kinds = new Map([...lockKinds, ["candidate", "an election"]]);

/** Z1 of ZooKeeper's SPEC.md. The ids of other sessions are longer. */
export function isOfZookeeper(session: string): boolean {
  return /^0x[\da-f]{1,16}$/.test(session);
}

/** Of our semaphore or of Curator's. A lock's own path may end in `leases` too. */
const leaseName = /lease-\d+$/;

const unseenCandidates =
  'the path is in use by an election whose candidates a latch ignores: give them naming: "curator"';

/** @param path of a new ephemeral, with its number */
export function otherKindRefusal(
  { tree, format }: Work,
  path: string,
  session: string,
): Refusal | null {
  const kinds = format >= txnFormat.electionKinds ? allKinds : lockKinds;
  const folder = parentOf(path);
  const lane = laneOfPlace(nameOf(path), nameOf(folder));
  const own = lane === null ? undefined : kinds.get(lane);
  if (own === undefined) return null;
  const isLease = nameOf(folder) === folderName.leases && leaseName.test(path);
  const top = isLease ? parentOf(folder) : folder;
  const isForeign = isOfZookeeper(session);
  if (isForeign && path.includes("latch-", folder.length) && hasOwnNames(tree.queues.at(top)))
    return refuse("BAD_ARGUMENTS", unseenCandidates, top);
  const leases = tree.queues.at(`${top}/${folderName.leases}`);
  const other =
    otherKindIn(kinds, tree.queues.at(top), isLease ? null : own, isForeign) ??
    (leases?.count("lease") || leases?.count("foreign")
      ? otherKindIn(kinds, leases, isLease ? own : null, isForeign)
      : null) ??
    (!isForeign && isReservation(tree, top) ? "a reservation" : null);
  if (other === null) return null;
  const why = `the path is in use by ${other}, which doesn't exclude ${own}: use one kind for a path`;
  return refuse("BAD_ARGUMENTS", why, top);
}

/** Curator's latch sorts `candidate-` behind all its own names, so it would lead at once. */
function hasOwnNames(queue: Queue | undefined): boolean {
  const first = queue?.first("candidate");
  if (first !== undefined)
    for (const { znode } of queue!.from(first)) if (!znode.name.includes("latch-")) return true;
  return false;
}

function otherKindIn(
  kinds: Kinds,
  queue: Queue | undefined,
  own: string | null,
  isForeign: boolean,
): string | null {
  if (queue === undefined) return null;
  for (const [lane, kind] of kinds) {
    if (kind === own || queue.count(lane) === 0) continue;
    if (!isForeign) return kind;
    for (const { znode } of queue.from(queue.first(lane)!))
      if (!isOfZookeeper(znode.kind.owner!)) return kind;
  }
  return null;
}

/** A folder with a TTL has no data. */
function isReservation(tree: Tree, path: string): boolean {
  const znode = tree.find(path);
  return znode !== undefined && znode.kind.ttl > 0 && znode.dataLength > 0;
}
