/**
 * The newest flags of recently evaluated znodes, so that each version is parsed once.
 *
 * Invariant: it knows no rights. A table is found only with the znode's present stat, which a
 * caller has only if it may read the znode.
 */
import type { Stat } from "@copse/protocol";
import { validatorOf } from "../over-http/conditions.ts";
import { FlagTable } from "./flag-table.ts";

export interface FlagVersion {
  /** Empty for a missing znode. */
  readonly tag: string;
  readonly table: FlagTable;
}

/** The newest table is kept even if it is larger. */
const keptBytesMax = 67_108_864;
const bytesEach = 1_024;

export class FlagTables {
  readonly #kept: Map<string, FlagVersion> = new Map();
  #bytes = 0;

  /** @param stat null for a missing znode */
  find(path: string, stat: Stat | null): FlagVersion | undefined {
    const found = this.#kept.get(path);
    return found?.tag === tagOf(stat) ? found : undefined;
  }

  findOrMake(path: string, stat: Stat | null, data: string | null): FlagVersion {
    const found = this.find(path, stat);
    if (found !== undefined) return found;
    // As in the client's providers, a missing znode has no flags.
    const made = { tag: tagOf(stat), table: new FlagTable(stat === null ? "{}" : data) };
    this.#drop(path);
    this.#bytes += bytesOf(path, made);
    for (const oldest of this.#kept.keys()) {
      if (this.#bytes <= keptBytesMax) break;
      this.#drop(oldest);
    }
    this.#kept.set(path, made);
    return made;
  }

  #drop(path: string): void {
    const kept = this.#kept.get(path);
    if (kept !== undefined) this.#bytes -= bytesOf(path, kept);
    this.#kept.delete(path);
  }
}

function tagOf(stat: Stat | null): string {
  return stat === null ? "" : validatorOf(stat).tag;
}

function bytesOf(path: string, { table }: FlagVersion): number {
  return bytesEach + 2 * path.length + table.bytes;
}
