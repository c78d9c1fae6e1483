/**
 * Snapshots for operators, one chunk for each request. The client sets the pace, so the member only
 * keeps the file open.
 *
 * Invariants: a connection reads one snapshot at a time, and the number of downloads is limited.
 * After `silenceMs` without a request, a download has to begin again.
 */
import type { SnapshotReading } from "@copse/log";
import { type Refusal, type Results, refuse } from "@copse/protocol";
import type { Connection } from "../connections/connection.ts";
import type { Clock } from "../ports.ts";
import type { Snapshots } from "./snapshots.ts";

export interface DownloadsOptions {
  readonly snapshots: Pick<Snapshots, "fresh">;
  readonly clock: Clock;
  readonly defer: (run: () => void) => void;
}

const chunkBytes = 262_144;
const downloadsMax = 4;
const silenceMs = 60_000;

interface Download {
  /** Null while it is being written. */
  reading: SnapshotReading | null;
  /** The last answer; infinite until the next request is answered. */
  answeredAt: number;
}

export class Downloads {
  readonly #options: DownloadsOptions;
  readonly #downloads: Map<Connection, Download> = new Map();

  constructor(options: DownloadsOptions) {
    this.#options = options;
  }

  /**
   * Reads a chunk; offset 0 begins with a snapshot of the current state.
   * @param done called once, possibly synchronously
   */
  read(
    connection: Connection,
    offset: number,
    done: (result: Results["snapshot"] | Refusal) => void,
  ): void {
    const { snapshots, defer } = this.#options;
    if (offset > 0) {
      const download = this.#downloads.get(connection);
      if (download === undefined || download.reading === null) {
        return done(
          refuse(
            "BAD_ARGUMENTS",
            "no snapshot download is open on this connection: start at offset 0",
          ),
        );
      }
      return this.#chunk(connection, download, download.reading, offset, done);
    }
    this.forget(connection);
    if (this.#downloads.size >= downloadsMax)
      return done(refuse("THROTTLED", "too many snapshots are being read from this member"));
    const download: Download = { reading: null, answeredAt: Number.POSITIVE_INFINITY };
    this.#downloads.set(connection, download);
    snapshots.fresh((reading) =>
      defer(() => {
        if (this.#downloads.get(connection) !== download) {
          reading.close();
          return done(refuse("UNAVAILABLE", "the download was cancelled"));
        }
        download.reading = reading;
        this.#chunk(connection, download, reading, 0, done);
      }),
    );
  }

  /** Ends silent downloads: the log since an open snapshot stays in memory. */
  tick(): void {
    const now = this.#options.clock.now();
    for (const [connection, { answeredAt }] of this.#downloads)
      if (now - answeredAt >= silenceMs) this.forget(connection);
  }

  forget(connection: Connection): void {
    this.#downloads.get(connection)?.reading?.close();
    this.#downloads.delete(connection);
  }

  #chunk(
    connection: Connection,
    download: Download,
    reading: SnapshotReading,
    offset: number,
    done: (result: Results["snapshot"] | Refusal) => void,
  ): void {
    const { clock, defer } = this.#options;
    download.answeredAt = Number.POSITIVE_INFINITY;
    reading.bytes(offset, chunkBytes, (error, data64, count) =>
      defer(() => {
        download.answeredAt = clock.now();
        if (error !== null) return done(refuse("UNAVAILABLE", "the snapshot can't be read"));
        const hasMore = count === chunkBytes;
        if (!hasMore) this.forget(connection);
        const { index } = reading.place;
        done(hasMore ? { index, offset, data64, more: true } : { index, offset, data64 });
      }),
    );
  }
}
