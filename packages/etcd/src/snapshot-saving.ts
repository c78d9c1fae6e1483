/**
 * The coordinator saves a snapshot to etcd after enough entries, and then trims the log there.
 * There is one save at a time.
 */
import { setTimeout as after } from "node:timers/promises";
import type { FedMember } from "@copse/replica";
import { compact } from "./compaction.ts";
import type { Etcd } from "./etcd.ts";
import type { FedEntries } from "./fed-entries.ts";
import type { SharedSnapshots } from "./shared-snapshots.ts";

export interface SavingOptions {
  readonly snapshotBytes: number;
  /** True to compact etcd's revisions, too. */
  readonly compacts: boolean;
  readonly warn: (message: string) => void;
}

/** What an entry costs etcd beside its payload. */
const entryBytes = 1_024;
const trimAfterMs = 10_000;

export class SnapshotSaving {
  readonly #options: SavingOptions;
  readonly #etcd: Pick<Etcd, "compact">;
  readonly #snapshots: SharedSnapshots;
  /** Of the entries since the last save. */
  #bytes = 0;
  #isSaving = false;
  /** Why the newest compaction has failed. */
  compactionFailure: string | null = null;

  constructor(options: SavingOptions, etcd: Pick<Etcd, "compact">, snapshots: SharedSnapshots) {
    this.#options = options;
    this.#etcd = etcd;
    this.#snapshots = snapshots;
  }

  count(entries: number, units: number): void {
    this.#bytes += units + entries * entryBytes;
  }

  async #compact(revision: number): Promise<void> {
    if (this.#options.compacts && revision > 0)
      this.compactionFailure = await compact(this.#etcd, revision);
  }

  saveIfDue(member: FedMember, fed: Pick<FedEntries, "placeOf">, isUp: () => boolean): void {
    const { snapshotBytes, warn } = this.#options;
    if (this.#isSaving || this.#bytes < snapshotBytes) return;
    const reading = member.readState();
    const place = fed.placeOf(reading.place.index);
    if (place === undefined) return reading.close();
    this.#isSaving = true;
    this.#bytes = 0;
    const saveAndTrim = async (): Promise<void> => {
      const until = await this.#snapshots.save(reading, place).finally(() => {
        reading.close();
        this.#isSaving = false;
      });
      await this.#compact(until);
      // An idle log may never get the next snapshot.
      await after(trimAfterMs, null, { ref: false });
      const covered = isUp() ? await this.#snapshots.trimCovered(place) : 0;
      await this.#compact(covered);
    };
    saveAndTrim().catch((error: Error) =>
      warn(`a snapshot could not be saved to etcd: ${error.message}`),
    );
  }
}
