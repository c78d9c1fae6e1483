/**
 * The ordering engine with consensus. It hosts the raft core, and turns its Readys into writes,
 * messages and events. A single member is the same with one voter.
 *
 * Invariants:
 * - Messages that promise durability (a vote, an acknowledgement, the leader's own count) are sent
 *   only after the write is synced. All others are sent at once, so that leader and followers sync
 *   in parallel.
 * - Committed entries are delivered in the order of their indexes, each once.
 * - The leader adds the state's time to a proposal when it accepts it.
 */
import type { SnapshotPlace } from "@copse/log";
import {
  type Configuration,
  type Entry,
  type MemberChange,
  type MemberId,
  type MembershipChange,
  MembershipError,
  type Message,
  nobody,
  type Payload,
  Raft,
  type RaftStart,
  type Ready,
} from "@copse/raft";
import type { Engine, OrderHost, Unsynced } from "../engine.ts";
import { Barriers, isOfPings, markedAlive } from "../order/barriers.ts";
import { foundingPlace, type OrderEvent } from "../order/order.ts";
import { orderedEntry, stamped } from "../order/stamp.ts";
import { SyncTimes } from "../order/sync-times.ts";
import { type EnsembleFacts, nothingRelayed } from "../peers/edge-message.ts";
import type { PeerFacts } from "../peers/peer-facts.ts";
import type { PeerMessage } from "../peers/peer-message.ts";
import { SnapshotExchange } from "../snapshots/snapshot-exchange.ts";
import type { Restorer } from "../snapshots/snapshot-receiving.ts";
import { slowSyncMs } from "../trace.ts";
import { Configurations } from "./configurations.ts";
import { EarlyElection } from "./early-election.ts";
import { LeaderCount } from "./leader-count.ts";
import { droppedAfterSnapshot, droppedForRoom } from "./log-tail.ts";
import { QuorumContact } from "./quorum-contact.ts";
import { type RaftOrderOptions, type RaftOrderState, raftOptions } from "./raft-settings.ts";
import { Refusals } from "./refusals.ts";
import { RepeatedAcks } from "./repeated-acks.ts";
import { acknowledgedBy, isCaughtUp, isOnlyVoter, nextLeader } from "./standing.ts";
import { Stores } from "./stores.ts";

const keptAlone = 64;
/** The limit for how many times slower a candidate's timers run. */
const slowdownMax = 32;
/** The election timeout is about this many times as long as the pause between early campaigns. */
const timeoutToEarly = 8;

export class RaftOrder implements Engine {
  readonly #options: RaftOrderOptions;
  readonly #state: RaftOrderState;
  #host: OrderHost | null = null;
  readonly #raft: Raft;
  readonly syncTimes: SyncTimes = new SyncTimes();
  unreadable = 0;
  readonly relayed: EnsembleFacts = nothingRelayed;
  readonly #barriers: Barriers;
  readonly #acks: RepeatedAcks = new RepeatedAcks();
  readonly #stores: Stores;
  readonly #configurations: Configurations;
  readonly committedAtStart: number;
  #given: number;
  #announced: Extract<OrderEvent, { kind: "coordinator" }> | null = null;
  readonly #leaders: LeaderCount;
  readonly #exchange: SnapshotExchange;
  readonly #earlyElection: EarlyElection;
  readonly #contact: QuorumContact;
  /** The linked members whose build knows early commit. */
  readonly #takingOffers: Set<MemberId> = new Set();
  #withheld: readonly MemberId[] = [];
  readonly #refusals: Refusals = new Refusals();
  /** The end of the log when this leader last tried to hand over to each voter. */
  readonly #handOvers: Map<MemberId, number> = new Map();
  #ticks = 0;
  /** The newest term in which this member knew a leader, or in which it started. */
  #ledTerm: number;

  /** @param start an empty log for a member that waits for `found`, or for members that add it */
  constructor(options: RaftOrderOptions, state: RaftOrderState, start: RaftStart) {
    this.#options = options;
    this.#state = state;
    this.#stores = new Stores(state.clock);
    this.#leaders = new LeaderCount(state.tally);
    this.#barriers = new Barriers(
      `${options.id}.${options.boot}`,
      state.clock,
      (options.times.tickMs * options.times.electionTicks) / 2,
    );
    const { id, times, sizes } = options;
    const { random, store } = state;
    const raft = new Raft(
      {
        ...raftOptions(id, times, sizes, random, () => store.newest!),
        offersTo: (voter) => this.#takingOffers.has(voter) && !this.#withheld.includes(voter),
      },
      start,
    );
    this.#raft = raft;
    this.#contact = new QuorumContact(raft);
    this.#exchange = new SnapshotExchange({
      ...state,
      onSent: (to, isTaken) => raft.reportSnapshot(to, isTaken),
      onUnreadable: () => this.#host!.writeSnapshot(),
      onReceived: (place, message, restorer) => this.#received(place, message, restorer),
    });
    this.#earlyElection = new EarlyElection(this.#raft, random);
    if (raft.log.lastIndex === foundingPlace.index) this.#earlyElection.prepare();
    this.#configurations = new Configurations({
      index: start.base.index,
      configuration: start.configuration,
    });
    this.committedAtStart = start.hardState.commit;
    this.#given = start.base.index;
    this.#ledTerm = raft.term;
  }

  connect(host: OrderHost): void {
    this.#host = host;
  }

  found(place: SnapshotPlace): void {
    if (this.isFounded) return;
    this.#raft.found(place);
    this.#configurations.restart(place);
    this.#given = place.index;
    this.#earlyElection.prepare();
  }

  get isFounded(): boolean {
    return this.#raft.log.lastIndex > 0;
  }

  get raft(): Raft {
    return this.#raft;
  }

  get term(): number {
    return this.#raft.term;
  }

  get committed(): number {
    return this.#raft.log.committed;
  }

  /** Valid between turns, when all entries have been handed to the log. */
  get durablyCommitted(): number {
    return this.#stores.durableUpTo(this.committed);
  }

  /**
   * True for a leader that has delivered an entry of its own term, and so knows all committed ones.
   */
  get coordinates(): boolean {
    return this.#raft.role === "leader" && this.#raft.log.term(this.#given) === this.#raft.term;
  }

  get isCutOff(): boolean {
    return this.#contact.silentTicks >= this.#options.times.electionTicks;
  }

  get unsynced(): Unsynced {
    return this.#stores;
  }

  withholdOffers(voters: readonly MemberId[]): void {
    this.#withheld = voters;
  }

  get refusals(): number | undefined {
    return this.#refusals.countUnder(this.#raft.lead);
  }

  propose(payload: Payload): void {
    const sent = this.#raft.role === "leader" ? this.#stamped(payload) : payload;
    if (this.#stores.isFull || this.#raft.propose(sent) === "dropped")
      this.#refusals.note(this.lastIndex);
  }

  barrier(ticket: number, touched: readonly string[], isPing = false): void {
    this.#barriers.add(ticket, touched, isPing);
  }

  trim(index: number): void {
    const { wal, store } = this.#state;
    const { sizes } = this.#options;
    const { log } = this.#raft;
    const bound = Math.min(index, store.oldestRead, log.applied);
    const tailUnits = Math.min(sizes.tailUnits, this.#cacheBytes);
    // An empty member must begin with a snapshot, which contains the members.
    if (bound > 0) log.compact(Math.max(droppedAfterSnapshot(this.#raft, bound, tailUnits), 1));
    wal.truncateBefore(Math.min(index, bound, store.oldestKept));
    this.#configurations.forgetBefore(bound);
  }

  get #cacheBytes(): number {
    return this.#state.room?.cacheBytes ?? Number.POSITIVE_INFINITY;
  }

  /** While the heap is tight, entries leave the memory before a snapshot has them. */
  #makeRoom(): void {
    const bytes = this.#cacheBytes;
    if (bytes === Number.POSITIVE_INFINITY) return;
    const isLinked = (member: MemberId): boolean => this.#contact.isLinked(member);
    this.#raft.log.compact(droppedForRoom(this.#raft, bytes, isLinked));
  }

  endSegment(): void {
    const { wal } = this.#state;
    wal.endSegment();
    wal.append([], this.#raft.hardState, () => {});
  }

  configuration(index: number): Configuration {
    return this.#configurations.at(index);
  }

  get members(): Configuration {
    return this.#configurations.newest;
  }

  isCaughtUp(member: MemberId): boolean {
    return isCaughtUp(this.#raft, member);
  }

  acknowledged(member: MemberId): number {
    return acknowledgedBy(this.#raft, member, this.#options.id);
  }

  get lastIndex(): number {
    return this.#raft.log.lastIndex;
  }

  get needsSnapshot(): boolean {
    return this.#raft.log.firstIndex === 1 || this.#state.store.newest === null;
  }

  change(changes: readonly MemberChange[]): void {
    this.#raft.proposeChange({ transition: "auto", changes });
  }

  /**
   * A leader refuses proposals while it hands over. So after a failure, it tries that voter again
   * only when the voter has stored the entries that it lacked.
   */
  handOver(to: readonly MemberId[] = [...this.#raft.members.voters[0]]): void {
    const { role, transferee, members } = this.#raft;
    if (role !== "leader" || to.includes(transferee)) return;
    const able = to.filter(
      (id) => (members.progress.get(id)?.match ?? 0) >= (this.#handOvers.get(id) ?? 0),
    );
    const costOf = (voter: MemberId): number => this.#host!.costAsLeader?.(voter) ?? 0;
    const successor = nextLeader(this.#raft, costOf, able);
    if (successor === undefined) return;
    this.#handOvers.set(successor, this.lastIndex);
    this.#raft.transferLeadership(successor);
  }

  tick(): void {
    if (this.#host!.isWaiting?.() === true) return;
    const ack = this.#acks.release();
    if (ack !== null) this.#send(ack);
    this.#ticks++;
    this.#contact.tick();
    const slowdown = this.#electionSlowdown;
    if (this.#ticks % Math.ceil(slowdown / timeoutToEarly) === 0) this.#raft.tick();
    if (!this.#stores.isFull && this.#raft.transferee === nobody)
      this.#refusals.release(this.#given);
    // Only so does an observer learn that the quorum is lost.
    if (this.#raft.isLeaderSilent) this.#raft.forgetLeader();
    // A leader without a vote accepts no proposals, and prevents another's election.
    if (this.#raft.role === "leader" && !this.#raft.members.voters[0].has(this.#options.id))
      this.handOver();
    this.#makeRoom();
    this.#barriers.tick();
    this.#exchange.tick(this.#raft.log.committed);
    if (this.#ticks % slowdown === 0) this.#earlyElection.tick();
  }

  /**
   * A vote needs a sync. If that takes longer than a candidate waits, each new term would void the
   * votes of the last. So the timers of elections stand still during this member's own sync. For
   * the disks of the others, a candidate waits twice as long after each failed term.
   */
  get #electionSlowdown(): number {
    const { lead, role, term } = this.#raft;
    if (lead === nobody && this.#stores.stalledMs > 0) return Number.POSITIVE_INFINITY;
    const failed = role === "candidate" ? Math.max(0, term - this.#ledTerm - 1) : 0;
    return Math.min(slowdownMax, 2 ** failed);
  }

  linked({ member, takesOffers = false }: PeerFacts): void {
    // A link may be replaced so quickly that the leader never seems to change.
    if (Number(member) === this.#raft.lead) this.#refusals.note(0);
    if (takesOffers) this.#takingOffers.add(Number(member));
    else this.#takingOffers.delete(Number(member));
  }

  receive(peer: string, received: PeerMessage): void {
    const from = Number(peer);
    this.#contact.heard(from);
    if (received.kind === "status")
      return this.#refusals.heard(from, received.refusals, from === this.#raft.lead);
    if (received.kind !== "raft")
      return this.#exchange.receive(from, received, this.#raft.log.committed);
    const { message, touched } = received;
    // Forwarded messages keep their author; all others must come from theirs.
    const isPassedOn =
      message.kind === "propose" ||
      message.kind === "read-index" ||
      message.kind === "transfer-leader";
    if (message.kind !== "snapshot" && (message.from === from || isPassedOn))
      this.#step(message, touched);
  }

  /** Begins an election if the leader is lost. */
  lost(peer: string): void {
    const member = Number(peer);
    this.#takingOffers.delete(member);
    this.#contact.lost(member);
    this.#exchange.lost(member);
    this.#raft.reportUnreachable(member);
    if (this.#raft.lead !== member || this.#raft.role !== "follower") return;
    this.#raft.forgetLeader();
    this.#earlyElection.loseLeader((voter) => this.#contact.isLinked(voter));
  }

  flush(): void {
    if (this.#raft.isQuiet && this.#barriers.isIdle) return;
    if (this.#isAlone) this.#raft.campaign();
    this.#ask();
    while (this.#raft.hasReady) this.#perform(this.#raft.ready());
    this.#forgetAlone();
    for (const ticket of this.#barriers.confirmed(this.#given))
      this.#state.deliver({ kind: "confirmed", ticket });
    this.#announce();
  }

  get #isAlone(): boolean {
    const raft = this.#raft;
    // A member that is added again may get a snapshot from when it was the only voter.
    if (raft.lead !== nobody) return false;
    return raft.role === "follower" && isOnlyVoter(raft) && this.#host!.isWaiting?.() !== true;
  }

  #step(message: Message, touched: readonly string[]): void {
    if (message.to !== this.#options.id) return;
    this.#leaders.heard(message);
    if (message.kind === "propose") {
      if (!this.#accept(message)) this.#refusals.note(this.lastIndex);
    } else if (message.kind === "read-index" && touched.length > 0) {
      const context = this.#raft.role === "leader" ? this.#touch(message.context, touched) : null;
      if (context !== null) this.#raft.step({ ...message, context });
    }
    // The leader repeats an append.
    else if (message.kind !== "append" || !this.#stores.isFull) this.#raft.step(message);
    this.#earlyElection.heard(message);
  }

  /** Returns false if the peer must repeat these proposals. */
  #accept(message: Message): boolean {
    if (this.#stores.isFull) return false;
    if (this.#raft.role !== "leader") return this.#raft.step(message) !== "dropped";
    const proposals = message.proposals
      .filter(({ kind, payload }) => kind === "change" || this.#host!.isReadable(payload))
      .map((one) => ({ ...one, payload: this.#stamped(one.payload) }));
    this.unreadable += message.proposals.length - proposals.length;
    return proposals.length === 0 || this.#raft.step({ ...message, proposals }) !== "dropped";
  }

  /**
   * Restarts the timers of a barrier's sessions, and returns the context for its answer. Returns
   * null if a session is being expired: the repeated request finds it expired.
   *
   * A ping that is marked alive waits for no entry, and so for no disk. A lock still has one holder
   * (X6 of the recipes), because a pong promises only that the session won't expire within its
   * timeout from when the ping was sent, and no expiry can break that promise:
   * - Of an earlier term. A coordinator has applied all entries before its own first one, so
   *   `areAlive` sees it. The tree refuses an expiry that is appended in a later term than its own.
   * - Of this term. Only this member decides it, and `touch` fails from that decision on, so before
   *   the entry is offered or committed anywhere. A later decision waits for the restarted timer.
   * - Of a later term. The answer still needs a quorum's heartbeats (R9), which take no sync. So
   *   the next leader is elected after the ping was sent, and it restarts all timers.
   * Any other ping waits like a read, so that its member learns first what became of the session.
   */
  #touch(context: string, touched: readonly string[]): string | null {
    if (!this.#host!.touch(touched)) return null;
    const areAlive = isOfPings(context) && this.#host!.areAlive?.(touched, this.term) === true;
    return areAlive ? markedAlive(context) : context;
  }

  #stamped(payload: Payload): Payload {
    return stamped(this.#state.time.now(), payload);
  }

  #ask(): void {
    if (this.#raft.lead === nobody) return;
    this.#barriers.ask(({ context, touched }) => {
      const asked = this.#raft.role === "leader" ? this.#touch(context, touched) : context;
      if (asked !== null) this.#raft.read(asked);
      return asked !== null;
    });
  }

  #perform(ready: Ready): void {
    const { wal, defer, clock } = this.#state;
    for (const message of ready.messages) this.#send(message);
    const { number, isWritten, begunAt } = this.#stores.begin(ready);
    const stored = (): void => {
      const ms = clock.now() - begunAt;
      this.syncTimes.note(ms, clock.now());
      this.#state.tally?.syncs.note(ms);
      if (ms >= slowSyncMs) this.#state.trace?.tell({ kind: "slow-sync", ms: Math.round(ms) });
      defer(() => this.#stored(number));
    };
    if (isWritten) wal.append(ready.entries, this.#raft.hardState, stored, ready.snapshot);
    else if (this.#stores.isFirst) this.#stored(number);
    this.#give(ready.committed);
    this.#raft.applied(ready);
    for (const { context, index } of ready.reads) this.#barriers.answered(context, index);
  }

  /**
   * A cluster of one needs no old entries: a new member begins with a snapshot. Keeping them in
   * memory would cost a tenth of a create's CPU time.
   */
  #forgetAlone(): void {
    const { log, members } = this.#raft;
    if (members.progress.size === 1 && log.applied - log.firstIndex >= 2 * keptAlone)
      log.compact(log.applied - keptAlone);
  }

  /** This write and all before it are durable, and so are later Readys without a write. */
  #stored(number: number): void {
    for (const { number: done, messages } of this.#stores.done(number)) {
      for (const message of messages) if (!this.#acks.delay(message)) this.#send(message);
      this.#raft.persisted(done);
    }
  }

  #give(committed: readonly Entry[]): void {
    if (committed.length === 0) return;
    for (const entry of committed) {
      if (entry.change !== null) this.#applyChange(entry.index, entry.change);
    }
    this.#given = committed[committed.length - 1]!.index;
    // Single events let the loop check the clock.
    const { deliver, deliverEach } = this.#state;
    let at = 0;
    if (committed.length > 1 && deliverEach !== undefined)
      deliverEach(() => (at < committed.length ? orderedEntry(committed[at++]!) : null));
    else
      for (const entry of committed) deliver({ kind: "entries", entries: [orderedEntry(entry)] });
  }

  #applyChange(index: number, change: MembershipChange): void {
    try {
      this.#configurations.add({ index, configuration: this.#raft.applyChange(change) });
    } catch (error) {
      // All members refuse the same change: it has no effect.
      if (!(error instanceof MembershipError)) throw error;
    }
  }

  #send(message: Message): void {
    if (message.kind === "snapshot") return this.#sendSnapshot(message);
    const touched = message.kind === "read-index" ? this.#barriers.touchedBy(message.context) : [];
    this.#state.send(message.to, { kind: "raft", message, touched });
  }

  /**
   * A newer snapshot is written first if this one is from before the receiver was added. It would
   * refuse a configuration that lacks it, and in one from before its removal, it could take itself
   * for a voter, even for the only one.
   */
  #sendSnapshot(message: Message): void {
    const { index } = this.#state.store.newest!;
    const isNewEnough = index + 1 >= this.#raft.log.firstIndex;
    if (isNewEnough && this.#configurations.hasSince(message.to, index))
      return this.#exchange.send(message);
    this.#host!.writeSnapshot();
    this.#raft.reportSnapshot(message.to, false);
  }

  /** The log begins with the received snapshot, unless it has newer entries. */
  #received(place: SnapshotPlace, message: Message, restorer: Restorer): void {
    const { index, term, configuration } = place;
    this.#raft.step({ ...message, to: this.#options.id, snapshot: place });
    if (!this.#raft.log.hasSnapshot || this.#raft.log.lastIndex !== index) return;
    this.#configurations.restart({ index, configuration });
    this.#given = index;
    this.#state.deliver({ kind: "restored", index, term, install: () => restorer.install() });
  }

  #announce(): void {
    const { lead, term } = this.#raft;
    const isHere = this.coordinates;
    const member = lead === nobody || (lead === this.#options.id && !isHere) ? null : String(lead);
    const last = this.#announced;
    if (last?.term === term && last.member === member && last.isHere === isHere) return;
    this.#announced = { kind: "coordinator", member, isHere, term };
    this.#leaders.note(this.#raft, this.#raft.members.voters[0].has(this.#options.id));
    this.#handOvers.clear();
    if (member !== null) {
      this.#earlyElection.cancel();
      this.#refusals.forget();
      this.#ledTerm = term;
    }
    if (this.#raft.role !== "leader") this.#exchange.stopSending();
    this.#barriers.restart();
    this.#state.deliver(this.#announced);
  }
}
