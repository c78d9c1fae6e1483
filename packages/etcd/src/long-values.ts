/**
 * Long texts in several keys below one prefix, because etcd limits the size of a request.
 *
 * Invariant: other keys name them only when they are complete, so the pieces of a writer that
 * failed are never read.
 */
import { type Etcd, endOf } from "./etcd.ts";
import { sortable } from "./keys.ts";

/** etcd accepts requests of 1.5 MiB by default. */
export const valueBytesMax = 1_048_576;

export async function putLong(etcd: Etcd, prefix: string, value: Buffer): Promise<void> {
  for (let at = 0; at * valueBytesMax < value.length; at++) {
    const piece = value.subarray(at * valueBytesMax, (at + 1) * valueBytesMax);
    const request_put = { key: prefix + sortable(at), value: piece };
    await etcd.txn({ compare: [], success: [{ request_put }] });
  }
}

export async function getLong(etcd: Etcd, prefix: string): Promise<string | null> {
  const pieces: Buffer[] = [];
  for (let key = prefix; ;) {
    const { kvs, more } = await etcd.range({ key, range_end: endOf(prefix), limit: 4 });
    pieces.push(...kvs.map(({ value }) => value));
    const last = kvs.at(-1);
    if (!more || last === undefined) break;
    key = `${last.key.toString()}\0`;
  }
  return pieces.length === 0 ? null : Buffer.concat(pieces).toString();
}
