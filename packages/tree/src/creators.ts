/**
 * The usage of each creator, which is a token's subject or an address: znodes, bytes of their data,
 * and ephemerals.
 *
 * Invariant: a znode counts for its creator until it is deleted. The txn contains the creator and
 * its budget; a znode from a txn without a budget has no creator.
 */

export interface CreatorBudget {
  readonly creator: string;
  readonly znodes?: number;
  readonly bytes?: number;
  readonly ephemerals?: number;
}

const notesPrefix = "notes of ";

/**
 * The delays and errors of a creator's jobs count for this key, with the same bounds. They can't be
 * refused like a put, so they would otherwise use up the room that the creator's locks need.
 */
export function notesKeyOf(creator: string): string {
  return notesPrefix + creator;
}

export class Creator {
  readonly key: string;
  znodes = 0;
  bytes = 0;
  ephemerals = 0;

  constructor(key: string) {
    this.key = key;
  }
}

export class Creators {
  readonly #byKey: Map<string, Creator> = new Map();

  get size(): number {
    return this.#byKey.size;
  }

  values(): Iterable<Creator> {
    return this.#byKey.values();
  }

  get(key: string): Creator | undefined {
    return this.#byKey.get(key);
  }

  /** The table keeps only creators with znodes. */
  of(key: string): Creator {
    return this.#byKey.get(key) ?? new Creator(key);
  }

  count(creator: Creator, delta: 1 | -1, bytes: number, isEphemeral: boolean): void {
    creator.znodes += delta;
    creator.bytes += delta * bytes;
    if (isEphemeral) creator.ephemerals += delta;
    if (creator.znodes === 0) this.#byKey.delete(creator.key);
    else if (creator.znodes === 1 && delta === 1) this.#byKey.set(creator.key, creator);
  }

  /** Returns the limit that would be exceeded, or null. */
  exceeded(
    budget: CreatorBudget,
    more: { readonly znodes: number; readonly bytes: number; readonly ephemerals: number },
  ): string | null {
    const { znodes = 0, bytes = 0, ephemerals = 0 } = this.#byKey.get(budget.creator) ?? {};
    const most = Number.POSITIVE_INFINITY;
    if (more.znodes > 0 && znodes + more.znodes > (budget.znodes ?? most))
      return `at most ${budget.znodes} znodes`;
    if (more.bytes > 0 && bytes + more.bytes > (budget.bytes ?? most))
      return `at most ${budget.bytes} bytes of data`;
    if (more.ephemerals > 0 && ephemerals + more.ephemerals > (budget.ephemerals ?? most))
      return `at most ${budget.ephemerals} ephemerals`;
    return null;
  }
}
