/**
 * Tells the authors of refused proposals when to repeat them, so that they need no short timer. The
 * count travels in each status from the leader to its followers, and in each feed to edges.
 *
 * Invariant: a refusal counts only when the entries that were accepted before it are committed.
 * Authors repeat all that they have in flight, and would otherwise add copies to a full log.
 */
export class Refusals {
  #count = 0;
  /** The end of the log at the newest refusal that is not counted yet. */
  #refusedAt: number | null = null;
  /** Each peer's own count; undefined if it reports none. */
  readonly #ofPeers: Map<number, number | undefined> = new Map();

  /** Undefined if this leader reports no refusals. */
  countUnder(leader: number): number | undefined {
    const isSilent = this.#ofPeers.has(leader) && this.#ofPeers.get(leader) === undefined;
    return isSilent ? undefined : this.#count;
  }

  note(lastIndex: number): void {
    this.#refusedAt = lastIndex;
  }

  /** Call it while proposals are accepted. */
  release(committed: number): void {
    if (this.#refusedAt === null || committed < this.#refusedAt) return;
    this.#refusedAt = null;
    this.#count++;
  }

  /** For a new leader, to which authors repeat their proposals anyway. */
  forget(): void {
    this.#refusedAt = null;
  }

  heard(peer: number, count: number | undefined, isLeader: boolean): void {
    if (isLeader && (count ?? 0) !== (this.#ofPeers.get(peer) ?? 0)) this.#count++;
    this.#ofPeers.set(peer, count);
  }
}
