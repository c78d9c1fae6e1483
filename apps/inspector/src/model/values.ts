/**
 * The short values of the znodes in view. A value is read again only after its znode has changed.
 */

import { looksLikeJson } from "@copse/analysis/kinds";
import type { Copse, Stat } from "@copse/client";
import { binaryOf } from "../parts/data-forms.ts";

const valueBytesMax = 256;
const readMax = 200;
const keptMax = 5_000;

interface CachedText {
  readonly revision: string;
  readonly text: string;
}

interface WantedValue {
  readonly path: string;
  readonly stat: Stat;
}

export class Values {
  readonly #copse: Copse;
  readonly #changed: () => void;
  readonly #kept: Map<string, CachedText> = new Map();
  #isReading = false;

  constructor(copse: Copse, changed: () => void) {
    this.#copse = copse;
    this.#changed = changed;
  }

  /** "" if the value is long, binary, unknown, or a JSON object or array. */
  of({ path, stat }: WantedValue): string {
    return isShort(stat) ? (this.#kept.get(path)?.text ?? "") : "";
  }

  look(znodes: readonly WantedValue[]): void {
    if (this.#isReading || this.#copse.state !== "connected") return;
    const wanted = znodes
      .filter(
        ({ path, stat }) => isShort(stat) && revisionOf(stat) !== this.#kept.get(path)?.revision,
      )
      .slice(0, readMax);
    if (wanted.length === 0) return;
    this.#isReading = true;
    void this.#read(wanted).finally(() => {
      this.#isReading = false;
    });
  }

  async #read(wanted: readonly WantedValue[]): Promise<void> {
    const ops = wanted.map(({ path }) => ({ op: "get", path }) as const);
    // After an error, the next update of the page asks again.
    const found = await this.#copse.read(ops).catch(() => null);
    if (found === null) return;
    if (this.#kept.size > keptMax) this.#kept.clear();
    for (const [at, { path, stat }] of wanted.entries()) {
      const znode = found[at]!;
      const isThere = !(znode instanceof Error);
      this.#kept.set(path, {
        revision: revisionOf(stat),
        // JSON on one line is unreadable in a row.
        text: isThere && !looksLikeJson(znode.data ?? "") ? lineOf(znode.data) : "",
      });
    }
    setTimeout(this.#changed, 0);
  }
}

/** Changes with the data, and with the ACL, which may hide or reveal the data. */
export function revisionOf({ mzxid, aversion }: Stat): string {
  return `${mzxid}.${aversion}`;
}

export function lineOf(data: string | null): string {
  if (binaryOf({ data, bytes: null }) !== null) return "binary data";
  return (data ?? "").replace(/\s+/g, " ").trim();
}

function isShort({ dataLength }: Stat): boolean {
  return dataLength > 0 && dataLength <= valueBytesMax;
}
