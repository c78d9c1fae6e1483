/**
 * Starts a cluster in etcd from an existing state.
 *
 * Invariant: nothing refers to a state before it is complete, so one that was prepared and never
 * used is ignored.
 */
import { randomUUID } from "node:crypto";
import { Etcd, type EtcdAccess, endOf } from "./etcd.ts";
import { Keys, sortable } from "./keys.ts";
import { putLong } from "./long-values.ts";
import type { SharedSnapshot } from "./shared-snapshots.ts";

export interface FirstState {
  readonly index: number;
  /** Milliseconds since the epoch; 0 leaves it to the first entry. */
  readonly time: number;
  readonly pieces: Iterable<string> | AsyncIterable<string>;
}

/**
 * Also deletes a cluster of that name that has moved away.
 * @returns a ticket for `beginCluster`
 * @throws Error if etcd does not answer, or has such a cluster
 */
export async function prepareCluster(
  access: EtcdAccess,
  cluster: string,
  state: FirstState,
): Promise<string> {
  const etcd = await etcdFor(access, cluster);
  const keys = new Keys(cluster);
  const { all, sealed, snapshot, head } = keys;
  try {
    await etcd.txn({
      compare: [{ key: sealed, value: movedAway }],
      success: [{ request_delete_range: { key: all, range_end: endOf(all) } }],
    });
    const isNew = [head, snapshot].map((key) => ({ key, create_revision: 0 }));
    const { succeeded, header } = await etcd.txn({ compare: isNew, success: [] });
    if (!succeeded) throw new Error(`etcd has a cluster ${cluster} already`);
    return JSON.stringify(await storeState(etcd, keys, state, header.revision));
  } finally {
    etcd.close();
  }
}

/** @param revision entries up to it don't count after this state */
export async function storeState(
  etcd: Etcd,
  { snapshots }: Keys,
  { index, time, pieces }: FirstState,
  revision: number,
): Promise<SharedSnapshot> {
  const folder = `${sortable(index)}-${randomUUID()}`;
  let count = 0;
  for await (const text of pieces)
    await putLong(etcd, `${snapshots}${folder}/${sortable(count++)}/`, Buffer.from(text));
  return { place: { index, revision, term: 0, time, toldTime: time }, pieces: count, folder };
}

/**
 * Lets members start from a ticket's state; may be repeated.
 * @throws Error if etcd does not answer, or the cluster has another state
 */
export async function beginCluster(
  access: EtcdAccess,
  cluster: string,
  ticket: string,
): Promise<void> {
  const etcd = await etcdFor(access, cluster);
  const { snapshot, head, trimmed, origin } = new Keys(cluster);
  const { folder, place } = JSON.parse(ticket) as SharedSnapshot;
  try {
    const { succeeded, responses } = await etcd.txn({
      compare: [head, snapshot].map((key) => ({ key, create_revision: 0 })),
      success: [
        { request_put: { key: snapshot, value: ticket } },
        { request_put: { key: origin, value: folder! } },
        // Members with no state or an older one take the snapshot first.
        { request_put: { key: trimmed, value: String(place.revision) } },
      ],
      failure: [{ request_range: { key: origin } }],
    });
    const originFolder = succeeded
      ? folder
      : responses[0]?.response_range?.kvs[0]?.value.toString();
    if (originFolder !== folder)
      throw new Error(`${cluster} already exists in etcd with a different state`);
  } finally {
    etcd.close();
  }
}

function etcdFor(access: EtcdAccess, cluster: string): Promise<Etcd> {
  return Etcd.answering(access, new Keys(cluster).head);
}

const movedAway = "moved";

export async function endCluster(access: EtcdAccess, cluster: string): Promise<void> {
  const etcd = await etcdFor(access, cluster);
  try {
    const request_put = { key: new Keys(cluster).sealed, value: movedAway };
    await etcd.txn({ compare: [], success: [{ request_put }] });
  } finally {
    etcd.close();
  }
}

export async function standingOf(
  access: EtcdAccess,
  cluster: string,
): Promise<"there" | "moved" | "none"> {
  const etcd = await etcdFor(access, cluster);
  const { head, snapshot, sealed } = new Keys(cluster);
  try {
    // In one txn, because `prepareCluster` deletes all three keys at once.
    const { responses } = await etcd.txn({
      compare: [],
      success: [sealed, head, snapshot].map((key) => ({ request_range: { key, keys_only: true } })),
    });
    const [isSealed, ...begun] = responses.map((one) => one.response_range!.kvs.length > 0);
    if (isSealed) return "moved";
    return begun.includes(true) ? "there" : "none";
  } finally {
    etcd.close();
  }
}
