/**
 * Replaces the state of a cluster in etcd by one that is made from it, as after a restore of etcd.
 *
 * Invariant: one txn switches to the new state, and only if nothing was appended since the old one
 * was read. So an interrupted recovery has changed nothing.
 */
import { setTimeout as after } from "node:timers/promises";
import { applyEntry, type StoredState, treeOfPieces } from "@copse/replica/internal";
import { type FirstState, storeState } from "./beginning.ts";
import { Etcd, type EtcdAccess, endOf } from "./etcd.ts";
import { Keys } from "./keys.ts";
import { LogReader } from "./log-reader.ts";
import { SharedSnapshots } from "./shared-snapshots.ts";

/** A restored etcd begins the leases of its backup again, and they last five seconds. */
const leaseMsMax = 10_000;
const lookMs = 200;

/**
 * @param renew makes the new state
 * @throws Error if etcd does not answer, has no such cluster, or a member runs
 */
export async function recoverCluster<Renewed extends FirstState>(
  access: EtcdAccess,
  cluster: string,
  renew: (state: StoredState) => Renewed,
): Promise<Renewed> {
  const keys = new Keys(cluster);
  const { head, sealed, snapshot, origin, trimmed } = keys;
  const etcd = await Etcd.answering(access, head);
  try {
    await untilNoMember(etcd, keys);
    const { header, kvs } = await etcd.range({ key: head });
    const state = await readState(etcd, keys);
    if (state.tree.zxid === 0) throw new Error(`etcd has no cluster ${cluster}`);
    const renewed = renew(state);
    const stored = await storeState(etcd, keys, renewed, header.revision);
    await untilNoMember(etcd, keys);
    const { succeeded } = await etcd.txn({
      compare: [
        { key: sealed, create_revision: 0 },
        { key: head, mod_revision: kvs[0]?.mod_revision ?? 0 },
      ],
      success: [
        { request_put: { key: snapshot, value: JSON.stringify(stored) } },
        { request_put: { key: origin, value: stored.folder! } },
        { request_put: { key: trimmed, value: String(header.revision) } },
      ],
    });
    if (!succeeded)
      throw new Error(`nothing was changed, because ${cluster} has moved, or a member has started`);
    return renewed;
  } finally {
    etcd.close();
  }
}

async function untilNoMember(etcd: Etcd, { members }: Keys): Promise<void> {
  for (const until = performance.now() + leaseMsMax; ; await after(lookMs)) {
    const { kvs } = await etcd.range({ key: members, range_end: endOf(members) });
    if (kvs.length === 0) return;
    const ids = kvs.map(({ key }) => key.toString().slice(members.length)).join(" and ");
    if (performance.now() > until) throw new Error(`member ${ids} still runs: stop all members`);
  }
}

function readState(etcd: Etcd, keys: Keys): Promise<StoredState> {
  const snapshots = new SharedSnapshots(etcd, keys);
  const { promise, resolve, reject } = Promise.withResolvers<StoredState>();
  const ignore = (): void => {};
  let tree = treeOfPieces([]);
  const reader = new LogReader(etcd, keys, {
    ...{ live: ignore, heard: ignore, reached: ignore, follows: ignore, wentBack: ignore },
    restore: async () => {
      const newest = (await snapshots.newest())!;
      const pieces: string[] = [];
      while (pieces.length < newest.pieces)
        pieces.push(await snapshots.piece(newest, pieces.length));
      tree = treeOfPieces(pieces);
      return newest.place;
    },
    accept: async (entries) => {
      for (const entry of entries) applyEntry(tree, entry);
    },
    accepts: async (index) => {
      // With a higher index, no member can mistake the new state for one that it has.
      resolve({ tree, place: { index: index + 1, term: 0 } });
      return false;
    },
    failed: reject,
  });
  void reader.run();
  return promise.finally(() => reader.end());
}
