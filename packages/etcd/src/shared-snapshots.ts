/**
 * The snapshots that members share in etcd, and the deletion of their entries.
 *
 * Invariants: nothing refers to a snapshot before it is complete. An entry is deleted once two
 * snapshots contain it, or some time after the newest, so that a slow member can still read on.
 */
import type { SnapshotReading } from "@copse/log";
import type { LogPosition } from "./entry.ts";
import { entryKeys, rangesOf } from "./entry-keys.ts";
import { type Etcd, endOf } from "./etcd.ts";
import type { RequestOp } from "./etcd-messages.ts";
import { type Keys, sortable } from "./keys.ts";
import { getLong, putLong } from "./long-values.ts";
import { piecesOf } from "./pieces.ts";

export interface SharedSnapshot {
  readonly place: LogPosition;
  readonly pieces: number;
  readonly folder?: string;
}

/** Each author needs two of the 128 operations that etcd allows. */
const authorsMax = 50;

export class SharedSnapshots {
  readonly #etcd: Etcd;
  readonly #keys: Keys;

  constructor(etcd: Etcd, keys: Keys) {
    this.#etcd = etcd;
    this.#keys = keys;
  }

  async newest(): Promise<SharedSnapshot | null> {
    const { kvs } = await this.#etcd.range({ key: this.#keys.snapshot });
    const stored = kvs[0]?.value.toString();
    return stored === undefined ? null : (JSON.parse(stored) as SharedSnapshot);
  }

  async piece({ place, folder }: SharedSnapshot, number: number): Promise<string> {
    const text = await getLong(this.#etcd, this.#pieceOf(folder ?? sortable(place.index), number));
    if (text === null) throw new Error("the snapshot was replaced by a newer one");
    return text;
  }

  /** @returns the revision up to which entries are deleted */
  async save(reading: SnapshotReading, place: LogPosition): Promise<number> {
    const before = await this.newest();
    // A member that lags may not know yet that it has a successor.
    if (before !== null && before.place.index >= place.index) return 0;
    let pieces = 0;
    const folder = sortable(place.index);
    for await (const text of piecesOf(reading))
      await putLong(this.#etcd, this.#pieceOf(folder, pieces++), Buffer.from(text));
    const { snapshot, trimmed, snapshots } = this.#keys;
    const named: SharedSnapshot = { place, pieces };
    const until = before?.place.revision ?? 0;
    const { succeeded } = await this.#etcd.txn({
      // Another coordinator may have saved a newer one.
      compare: [
        before === null
          ? { key: snapshot, create_revision: 0 }
          : { key: snapshot, value: JSON.stringify(before) },
      ],
      success: [
        { request_put: { key: snapshot, value: JSON.stringify(named) } },
        { request_put: { key: trimmed, value: String(until) } },
        // A snapshot that a member may be reading stays until the next.
        {
          request_delete_range: {
            key: snapshots,
            range_end: snapshots + sortable(before?.place.index ?? 0),
          },
        },
      ],
    });
    if (!succeeded) return 0;
    await this.#trim(until);
    return until;
  }

  /** @returns the revision up to which entries are deleted */
  async trimCovered({ revision }: LogPosition): Promise<number> {
    const newest = await this.newest();
    if (newest?.place.revision !== revision) return 0;
    const { snapshot, trimmed } = this.#keys;
    const { succeeded } = await this.#etcd.txn({
      compare: [{ key: snapshot, value: JSON.stringify(newest) }],
      success: [{ request_put: { key: trimmed, value: String(revision) } }],
    });
    if (!succeeded) return 0;
    await this.#trim(revision);
    return revision;
  }

  async #trim(until: number): Promise<void> {
    const { entries, parts } = this.#keys;
    if (until === 0) return;
    for await (const page of entryKeys(this.#etcd, this.#keys)) {
      const ranges = rangesOf(page.filter(({ revision }) => revision <= until));
      for (let at = 0; at < ranges.length; at += authorsMax) {
        const success = ranges
          .slice(at, at + authorsMax)
          .flatMap(({ first, last }): RequestOp[] => [
            { request_delete_range: { key: entries + first, range_end: `${entries}${last}\0` } },
            {
              request_delete_range: {
                key: `${parts}${first}/`,
                range_end: endOf(`${parts}${last}/`),
              },
            },
          ]);
        await this.#etcd.txn({ compare: [], success });
      }
    }
  }

  #pieceOf(folder: string, number: number): string {
    return `${this.#keys.snapshots}${folder}/${sortable(number)}/`;
  }
}
