/**
 * The ordering engine of an edge, which has neither a vote nor a disk. A member or another edge
 * feeds it.
 *
 * Invariants:
 * - Entries are delivered in order, each once.
 * - Without a link there is no coordinator, so an edge never seems healthy without its feeder.
 * - Proposals and requests on a lost link count as lost.
 */
import { type Configuration, emptyConfiguration, type Payload } from "@copse/raft";
import type { Engine, OrderHost } from "../engine.ts";
import { Barriers } from "../order/barriers.ts";
import type { OrderEvent, OrderedEntry } from "../order/order.ts";
import type { StateTime } from "../order/state-time.ts";
import { SyncTimes } from "../order/sync-times.ts";
import { type EnsembleFacts, nothingRelayed } from "../peers/edge-message.ts";
import type { PeerFacts } from "../peers/peer-facts.ts";
import type { PeerMessage } from "../peers/peer-message.ts";
import type { Clock } from "../ports.ts";
import { type Restorer, SnapshotReceiving } from "../snapshots/snapshot-receiving.ts";

export interface EdgeOrderOptions {
  readonly id: string;
  /** A new value at each start. */
  readonly boot: string;
  readonly clock: Clock;
  readonly time: StateTime;
  /** Is never called within a call into this object. */
  readonly deliver: (event: OrderEvent) => void;
  readonly send: (to: string, message: PeerMessage) => void;
  /** Runs a function in a turn of the loop. */
  readonly defer: (run: () => void) => void;
  readonly restorer: () => Restorer;
  readonly zxid: () => number;
  /** The external engine that feeds this member. Null for an edge. */
  readonly outside: string | null;
  readonly leaveFeeder: () => void;
}

/** Milliseconds before an unanswered request is repeated, because links lose messages. */
const patienceMs = 500;
const patienceMsOutside = 5_000;
/** Milliseconds between reports of the position without entries. */
const followMs = 250;
/**
 * Milliseconds after which a feeder without a coordinator is left. They double, because perhaps
 * none has one.
 */
const orphanMsMin = 3_000;
const orphanMsMax = 60_000;
/** Messages that wait for an earlier one. A feeder waits long before it repeats many bytes. */
const earlyMessagesMax = 32;

export class EdgeOrder implements Engine {
  readonly #options: EdgeOrderOptions;
  readonly #barriers: Barriers;
  readonly syncTimes: SyncTimes = new SyncTimes();
  readonly unsynced = null;
  readonly unreadable = 0;
  readonly needsSnapshot = false;
  /** Infinite until the feeder has told the end of its log. */
  committedAtStart: number = Number.POSITIVE_INFINITY;
  relayed: EnsembleFacts = nothingRelayed;
  #feeder: string | null = null;
  #host: OrderHost | null = null;
  #given = 0;
  #early: (readonly OrderedEntry[])[] = [];
  #newest = 0;
  #reported: { readonly coordinator: string | null; readonly term: number } = {
    coordinator: null,
    term: 0,
  };
  /** The newest term on this link. The feeder before may have been alone in a later one. */
  #linkTerm = 0;
  #announced = "";
  #members: Configuration = emptyConfiguration;
  #receiving: SnapshotReceiving<string> | null = null;
  #owesAnswer = false;
  #isStopping = false;
  #followedAt = Number.NEGATIVE_INFINITY;
  #orphanedAt: number | null = null;
  #orphanMs = orphanMsMin;

  constructor(options: EdgeOrderOptions) {
    this.#options = options;
    this.#barriers = new Barriers(
      `${options.id}.${options.boot}`,
      options.clock,
      options.outside === null ? patienceMs : patienceMsOutside,
    );
  }

  connect(host: OrderHost): void {
    this.#host = host;
  }

  get coordinates(): boolean {
    return this.#coordinator === this.#options.id;
  }

  get isFounded(): boolean {
    return this.#given > 0;
  }

  get members(): Configuration {
    return this.#members;
  }

  get lastIndex(): number {
    return this.#given;
  }

  get term(): number {
    return this.#reported.term;
  }

  get committed(): number {
    return Math.max(this.#given, this.#newest);
  }

  get refusals(): number | undefined {
    return this.relayed.refusals;
  }

  propose(payload: Payload): void {
    this.#sendToFeeder({ kind: "proposed", payload });
  }

  barrier(ticket: number, touched: readonly string[], isPing = false): void {
    this.#barriers.add(ticket, touched, isPing);
  }

  linked({ member }: PeerFacts): void {
    if (member !== (this.#options.outside ?? member)) return;
    this.#feeder = member;
    if (this.#options.outside === null) this.#linkTerm = 0;
    this.#follow();
  }

  lost(peer: string): void {
    if (peer !== this.#feeder) return;
    this.#feeder = null;
    this.#early = [];
    this.#receiving?.abandon();
    this.#receiving = null;
    this.#reported = { coordinator: null, term: this.#reported.term };
    this.relayed = nothingRelayed;
  }

  receive(peer: string, message: PeerMessage): void {
    if (peer !== this.#feeder) return;
    switch (message.kind) {
      case "feed":
        return this.#onFeed(message);
      case "answer":
        return this.#barriers.answered(message.context, message.index);
      case "offer":
        return this.#onOffer(peer, message);
      case "piece":
        return this.#receivingOf(message.index)?.add(message.number, message.text);
      case "end":
        return this.#onSnapshotEnd(message.index, message.number);
    }
  }

  tick(): void {
    this.#barriers.tick();
    if (this.#options.clock.now() - this.#followedAt >= followMs) this.#owesAnswer = true;
    this.#lookForBetter();
  }

  /** Leaves a feeder without a quorum: its state may be old. */
  #lookForBetter(): void {
    const { clock, outside, leaveFeeder } = this.#options;
    if (this.#feeder === null || outside !== null) return;
    if (this.#reported.coordinator !== null) {
      this.#orphanedAt = null;
      this.#orphanMs = orphanMsMin;
      return;
    }
    const now = clock.now();
    this.#orphanedAt ??= now;
    if (now - this.#orphanedAt < this.#orphanMs) return;
    this.#orphanedAt = null;
    this.#orphanMs = Math.min(orphanMsMax, 2 * this.#orphanMs);
    leaveFeeder();
  }

  flush(): void {
    this.#sendBarrier();
    if (this.#owesAnswer) this.#follow();
    for (const ticket of this.#barriers.confirmed(this.#given))
      this.#options.deliver({ kind: "confirmed", ticket });
    this.#announce();
  }

  sayStop(): void {
    this.#isStopping = true;
    this.#follow();
  }

  configuration(): Configuration {
    return this.#members;
  }

  /** Empty methods: an edge has no vote and no log. */
  trim(): void {}

  found(): void {}

  change(): void {}

  handOver(): void {}

  withholdOffers(): void {}

  isCaughtUp(): boolean {
    return false;
  }

  acknowledged(): number {
    return 0;
  }

  #sendToFeeder(message: PeerMessage): void {
    if (this.#feeder !== null) this.#options.send(this.#feeder, message);
  }

  #follow(): void {
    this.#owesAnswer = false;
    this.#followedAt = this.#options.clock.now();
    const sentAt = Math.floor(this.#followedAt);
    this.#sendToFeeder({
      kind: "follow",
      index: this.#given,
      zxid: this.#options.zxid(),
      sentAt,
      isStopping: this.#isStopping,
    });
  }

  #onFeed({
    entries,
    newest,
    coordinator,
    term,
    time,
    members,
    relayed,
    isReplaying = false,
  }: Extract<PeerMessage, { kind: "feed" }>): void {
    this.#options.time.follow(time);
    this.#newest = Math.max(this.#newest, newest);
    if (!isReplaying) this.committedAtStart = Math.min(this.committedAtStart, this.#newest);
    if (members !== null) this.#members = members;
    if (relayed !== null) this.relayed = { ...relayed, stats: relayed.stats ?? this.relayed.stats };
    // A late message may name an old coordinator.
    if (term >= this.#linkTerm) {
      this.#linkTerm = term;
      this.#reported = { coordinator, term };
    }
    if (entries.length === 0) return;
    const arrived = [...this.#early, entries];
    const isEarly = (batch: readonly OrderedEntry[]): boolean => batch[0]!.index > this.#given + 1;
    for (const batch of [...arrived].sort((one, other) => one[0]!.index - other[0]!.index))
      if (!isEarly(batch)) this.#give(batch);
    // After a loss the feeder repeats everything, so the latest arrivals are the ones to keep.
    this.#early = arrived.filter(isEarly).slice(-earlyMessagesMax);
  }

  #give(entries: readonly OrderedEntry[]): void {
    for (const entry of entries) {
      if (entry.index !== this.#given + 1) continue;
      this.#given = entry.index;
      this.#owesAnswer = true;
      this.#options.deliver({ kind: "entries", entries: [entry] });
    }
  }

  #sendBarrier(): void {
    if (this.#feeder === null) return;
    this.#barriers.ask(({ context, touched }) => {
      // The coordinator times an edge's sessions. A member with an external engine times its own.
      if (this.#options.outside !== null && !this.#host!.touch(touched)) return false;
      this.#sendToFeeder({ kind: "question", context, touched });
      return true;
    });
  }

  #onOffer(
    from: string,
    { index, term, configuration }: Extract<PeerMessage, { kind: "offer" }>,
  ): void {
    const { restorer, send, defer } = this.#options;
    if (index <= this.#given) return send(from, { kind: "wanted", index, number: -1 });
    if (this.#receiving?.outdates(from, index)) return;
    const present = this.#receivingOf(index);
    if (present !== null && !present.isOver) return present.ask();
    this.#receiving?.abandon();
    const ports = {
      store: nowhere,
      restorer: restorer(),
      send: (message: PeerMessage) => send(from, message),
      defer,
    };
    this.#receiving = new SnapshotReceiving(from, { index, term, configuration }, ports);
    this.#receiving.ask();
  }

  #receivingOf(index: number): SnapshotReceiving<string> | null {
    return this.#receiving?.place.index === index ? this.#receiving : null;
  }

  #onSnapshotEnd(index: number, number: number): void {
    const receiving = this.#receivingOf(index);
    receiving?.end(number, () => {
      if (this.#receiving !== receiving) return;
      this.#receiving = null;
      this.#options.send(receiving.from, { kind: "wanted", index, number: -1 });
      if (index <= this.#given) return;
      const { term, configuration } = receiving.place;
      this.#given = index;
      this.#members = configuration;
      this.#owesAnswer = true;
      this.#options.deliver({
        kind: "restored",
        index,
        term,
        install: () => receiving.restorer.install(),
      });
    });
  }

  /** Null without a state or a link. */
  get #coordinator(): string | null {
    return this.#feeder === null || this.#given === 0 ? null : this.#reported.coordinator;
  }

  #announce(): void {
    const { term } = this.#reported;
    const member = this.#coordinator;
    const leaderKey = `${member} ${term}`;
    if (leaderKey === this.#announced) return;
    this.#announced = leaderKey;
    this.#barriers.restart();
    this.#options.deliver({ kind: "coordinator", member, isHere: this.coordinates, term });
  }
}

const nowhere = {
  create: () => ({
    add: (_piece: string, done: () => void): void => done(),
    finish: (done: (bytes: number) => void): void => done(0),
    abandon: (): void => {},
  }),
};
