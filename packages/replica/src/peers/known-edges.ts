/**
 * The edges that this member or edge feeds, those below them, and those that others have reported.
 * An edge reports those below it to its feeder, and all to those that it feeds, so no report goes
 * in a circle.
 *
 * Invariants: each edge is listed once, and a report is removed with the link over which it came.
 */
import type { ShownEdge } from "@copse/protocol";
import type { PeerFacts } from "./peer-facts.ts";

export interface FedEdge {
  readonly facts: PeerFacts;
  readonly feed: { readonly zxid: number };
}

/** Limit in one message, and on this member. */
export const edgesKnownMax = 10_000;
/** Milliseconds between reports that have only new zxids. */
const zxidsMs = 5_000;

/** True for an edge that `--edges` has started, which follows only its own member. */
export function isLocalEdge({ id, of }: Pick<ShownEdge, "id" | "of">): boolean {
  return id.startsWith(`edge-m${of}-`);
}

export class KnownEdges {
  readonly #own: string;
  readonly #fed: Map<string, FedEdge> = new Map();
  /** Edges by reporting peer. */
  readonly #received: Map<string, readonly ShownEdge[]> = new Map();
  /** Reports by receiver. */
  readonly #lastSent: Map<string, { readonly who: string; readonly at: number }> = new Map();
  #all: readonly ShownEdge[] | null = null;
  #urls: readonly string[] = [];
  #urlsOf: readonly ShownEdge[] | null = null;
  /**
   * The last report of this edge's feeder. Its URLs outlast the link, or clients that ask here
   * would forget all edges, and this one too, just when no member is left.
   */
  #fromFeeder: readonly ShownEdge[] = [];
  #turn = 0;

  constructor(own: string) {
    this.#own = own;
  }

  follows(edge: FedEdge): void {
    this.#fed.set(edge.facts.member, edge);
    this.#all = null;
  }

  get following(): Iterable<string> {
    return this.#fed.keys();
  }

  /** True if another server's edge might come here when it loses its feeder. */
  get mayCome(): boolean {
    return this.all.some((edge) => edge.id !== this.#own && !isLocalEdge(edge));
  }

  /** For a local edge: the number of its member's local edges. */
  get siblings(): number {
    const of = this.all.find(({ id }) => id === this.#own)?.of;
    return Math.max(1, this.all.filter((edge) => edge.of === of && isLocalEdge(edge)).length);
  }

  said(by: string, edges: readonly ShownEdge[]): void {
    this.#received.set(by, edges);
    if (edges.some(({ id }) => id === this.#own)) this.#fromFeeder = edges;
    this.#all = null;
  }

  relinked(peer: string): void {
    this.#fed.delete(peer);
    this.#received.delete(peer);
    this.#lastSent.delete(peer);
    this.#all = null;
  }

  look(): void {
    this.#all = null;
  }

  /**
   * Returns all edges for one that is fed here, otherwise those below this one; null if the peer
   * has them.
   */
  news(peer: string, follows: boolean, now: number): readonly ShownEdge[] | null {
    const edges = follows ? this.all : this.below;
    const lastSent = this.#lastSent.get(peer) ?? { who: "", at: now };
    const who = edges.map(({ id, url, of }) => `${id} ${of} ${url}`).join("\n");
    const canWait = who === "" || now - lastSent.at < zxidsMs;
    if (who === lastSent.who && canWait) return null;
    this.#lastSent.set(peer, { who, at: now });
    return edges;
  }

  get below(): readonly ShownEdge[] {
    return [...this.#fed.values()].flatMap(({ facts: { member: id, url }, feed }) => [
      { id, url, of: this.#own, zxid: feed.zxid },
      ...(this.#received.get(id) ?? []),
    ]);
  }

  get all(): readonly ShownEdge[] {
    this.#all ??= this.#collectEdges();
    return this.#all;
  }

  /** Rotates at each call, so that clients spread over all edges. */
  someUrls(most: number): readonly string[] {
    const { urls } = this;
    if (urls.length <= most) return urls;
    this.#turn = (this.#turn + most) % urls.length;
    const chosen = urls.slice(this.#turn, this.#turn + most);
    return [...chosen, ...urls.slice(0, most - chosen.length)];
  }

  /** The same array until they change, so that callers can cache. */
  get urls(): readonly string[] {
    const { all } = this;
    if (all === this.#urlsOf) return this.#urls;
    this.#urlsOf = all;
    const urls = [...new Set([...all, ...this.#fromFeeder].map(({ url }) => url))].filter(
      (url) => url !== "",
    );
    const isSame =
      urls.length === this.#urls.length && urls.every((url, at) => url === this.#urls[at]);
    if (!isSame) this.#urls = urls;
    return this.#urls;
  }

  #collectEdges(): readonly ShownEdge[] {
    const all = new Map<string, ShownEdge>();
    for (const edge of [...this.below, ...[...this.#received.values()].flat()])
      if (!all.has(edge.id)) all.set(edge.id, edge);
    return [...all.values()].slice(0, edgesKnownMax);
  }
}
