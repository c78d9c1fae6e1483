/** Compares JSON values by content: the order of keys does not count, and 1 equals 1.0. */

import { unitsPerStep } from "./assertions.ts";
import { isComposite, type JsonRecord } from "./part.ts";
import type { SchemaEffort, SchemaTask } from "./task.ts";

/** Listing more keys than this is slow enough to keep the list. */
const keptKeysMin = 128;
const keysPerStep = 4;

export class Comparer {
  readonly #effort: SchemaEffort;
  readonly #keys: Map<object, readonly string[]> = new Map();

  constructor(effort: SchemaEffort) {
    this.#effort = effort;
  }

  keysOf(object: object): readonly string[] {
    const kept = this.#keys.get(object);
    if (kept !== undefined) return kept;
    const keys = Object.keys(object);
    this.#effort.steps += keys.length / keysPerStep;
    if (keys.length >= keptKeysMin) this.#keys.set(object, keys);
    return keys;
  }

  isEqual(one: unknown, other: unknown): boolean | SchemaTask<boolean> {
    if (typeof one === "string") this.#effort.steps += one.length / unitsPerStep;
    if (!isComposite(one) || !isComposite(other)) return one === other;
    if (Array.isArray(one) && Array.isArray(other))
      return one.length === other.length && this.#areEqualAt(one.keys(), one, other);
    if (Array.isArray(one) || Array.isArray(other)) return false;
    const keys = this.keysOf(one);
    return keys.length === this.keysOf(other).length && this.#areEqualAt(keys, one, other);
  }

  *#areEqualAt(keys: Iterable<string | number>, one: object, other: object): SchemaTask<boolean> {
    for (const key of keys) {
      if (!Object.hasOwn(other, key)) return false;
      if (!(yield this.isEqual((one as JsonRecord)[key], (other as JsonRecord)[key]))) return false;
    }
    return true;
  }

  /**
   * Returns the indexes of the first two equal items, or null. Only items with the same hash are
   * compared. A client that makes hashes collide reaches the limit of steps, and nothing else.
   */
  *duplicateIn(items: readonly unknown[]): SchemaTask<readonly [number, number] | null> {
    // The host hashes strings with a secret seed, but not numbers.
    const byHash = new Map<string, number[]>();
    for (let at = 0; at < items.length; at++) {
      const hash = `#${yield this.#hashOf(items[at])}`;
      const alike = byHash.get(hash) ?? [];
      for (const before of alike)
        if (yield this.isEqual(items[before], items[at])) return [before, at];
      alike.push(at);
      byHash.set(hash, alike);
      this.#effort.steps += 4;
    }
    return null;
  }

  #hashOf(value: unknown): number | SchemaTask<number> {
    return isComposite(value) ? this.#hashOfEntries(value) : this.#hashOfText(String(value), 0);
  }

  /** A sum does not depend on the order of the keys. */
  *#hashOfEntries(value: object): SchemaTask<number> {
    let sum = 1;
    for (const key of Array.isArray(value) ? value.keys() : this.keysOf(value)) {
      const hash: number = yield this.#hashOf((value as JsonRecord)[key]);
      sum = (sum + this.#hashOfText(String(key), hash)) | 0;
    }
    return sum;
  }

  /** FNV-1a, with a shift that carries the high bits into the low ones. */
  #hashOfText(text: string, seed: number): number {
    this.#effort.steps += text.length / unitsPerStep;
    let hash = seed ^ 0x811c9dc5;
    for (let at = 0; at < text.length; at++) {
      hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
      hash ^= hash >>> 15;
    }
    return hash;
  }
}
