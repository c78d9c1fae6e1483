/** Reads the keys of another program in etcd, to copy them. */
import { Etcd, type EtcdAccess, endOf } from "./etcd.ts";

export interface StoredKey {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly isLeased: boolean;
}

/** Keys in one request: etcd's values have up to 1.5 MB. */
const valuesAtOnce = 20;
/** etcd counts all keys of a range, whatever the limit is. So names are read in few large pages. */
const namesAtOnce = 5_000;

/**
 * Yields the keys as of one moment.
 * @throws Error if etcd can't be read
 */
export async function* keyValues(access: EtcdAccess, prefix: string): AsyncGenerator<StoredKey> {
  const etcd = await Etcd.answering(access, prefix || "\0");
  try {
    let revision: number | undefined;
    for (let key: string | Buffer = prefix; ;) {
      const page = await etcd.range({
        key: key === "" ? "\0" : key,
        range_end: prefix === "" ? "\0" : endOf(prefix),
        limit: namesAtOnce,
        keys_only: true,
        ...(revision === undefined ? {} : { revision }),
      });
      revision ??= page.header.revision;
      for (let at = 0; at < page.kvs.length; at += valuesAtOnce) {
        const names = page.kvs.slice(at, at + valuesAtOnce);
        const range = { key: names[0]!.key, range_end: keyAfter(names.at(-1)!.key), revision };
        for (const { key: found, value, lease } of (await etcd.range(range)).kvs)
          yield { key: found, value, isLeased: lease !== 0 };
      }
      const last = page.kvs.at(-1);
      if (!page.more || last === undefined) return;
      key = keyAfter(last.key);
    }
  } finally {
    etcd.close();
  }
}

/** As bytes: keys may be no text. */
function keyAfter(key: Buffer): Buffer {
  return Buffer.concat([key, Buffer.of(0)]);
}
