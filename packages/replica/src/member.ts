/**
 * Connects a member's parts with each other and with the ports, in production as in simulation. It
 * decides nothing.
 */
import { type SnapshotReading, snapshotName, type Wal } from "@copse/log";
import type { ShownEdge } from "@copse/protocol";
import { emptyConfiguration, type MemberId } from "@copse/raft";
import { isRootOpen, type Tree } from "@copse/tree";
import { Agenda } from "./agenda.ts";
import { Completions } from "./completions.ts";
import { Deliveries } from "./connections/deliveries.ts";
import { RaftOrder } from "./consensus/order-raft.ts";
import { Feeder } from "./edges/feeder.ts";
import { KnownEdges } from "./edges/known-edges.ts";
import type { PeerFacts, PeerRefusal } from "./ensemble/peer-facts.ts";
import type { PeerMessage } from "./ensemble/peer-message.ts";
import { PeerOutbox } from "./ensemble/peer-outbox.ts";
import type { Figures, OrderFigures } from "./figures/figures.ts";
import type { Check } from "./figures/readiness.ts";
import type { WatchTable } from "./following/watch-table.ts";
import type { Input } from "./input.ts";
import { Loop, type TurnSteps } from "./loop.ts";
import type { MemberOptions } from "./member-options.ts";
import { type MemberState, openState } from "./member-state.ts";
import type { Engine } from "./order/engine.ts";
import type { OrderEvent } from "./order/order.ts";
import { foundingPlace } from "./order/order.ts";
import type { StateTime } from "./order/state-time.ts";
import { Replica } from "./replica.ts";
import { Downloads } from "./snapshots/downloads.ts";
import { Tally } from "./tally.ts";

/**
 * Milliseconds between checks of connections, sessions and the table, and between status messages.
 */
const lookMs = 250;

export class Member {
  readonly #options: MemberOptions;
  readonly #loop: Loop;
  readonly #state: MemberState;
  readonly #replica: Replica;
  readonly #tally: Tally = new Tally();
  readonly #agenda: Agenda = new Agenda();
  readonly #edges: KnownEdges;
  readonly #feeder: Feeder;
  readonly #completions: Completions = new Completions();
  readonly #outbox: PeerOutbox;
  #lookedAt = Number.NEGATIVE_INFINITY;

  /** @throws CorruptLogError if the files are damaged */
  constructor(options: MemberOptions) {
    this.#options = options;
    const { clock, deliveriesMax, gateway, mesh, trace, member } = options;
    const loop = new Loop(options, this.#tally.turns);
    this.#loop = loop;
    const agenda = this.#agenda;
    const outbox = new PeerOutbox(mesh, trace, agenda);
    this.#outbox = outbox;
    const tally = this.#tally;
    const defer = (next: () => void): void => this.#defer(next);
    this.#state = openState(options, {
      deliver: (event) => loop.submit({ kind: "ordered", event: this.#withCallbackNumber(event) }),
      send: (to, message) => outbox.addOrder(to, message),
      defer,
      measure: (work) => loop.measure(work),
      tally,
    });
    const { order, snapshots } = this.#state;
    this.#edges = new KnownEdges(member);
    const deliveries = new Deliveries(gateway, deliveriesMax, agenda);
    this.#replica = new Replica(options, this.#state, {
      agenda,
      edges: this.#edges,
      tally,
      downloads: new Downloads({ snapshots, clock, defer }),
      completions: this.#completions,
      defer,
      found: (voters) => this.#found(voters),
      tell: (peer, message) => outbox.add(peer, message),
      deliveries,
      authenticate: (...args) => gateway.authenticate(...args),
    });
    this.#feeder = new Feeder({
      ...this.#state,
      agenda,
      edges: this.#edges,
      replica: this.#replica,
      clock,
      defer,
      send: (edge, message) => this.#outbox.add(edge, message),
    });
    outbox.connect(this.#replica);
    order.connect(this.#replica);
    loop.connect(this.#turnSteps());
  }

  #turnSteps(): TurnSteps {
    const replica = this.#replica;
    const agenda = this.#agenda;
    return {
      begin: (ms) => replica.beginTurn(ms),
      receive: (input) => this.#receive(input),
      flush: () => {
        agenda.finish();
        this.#order.flush();
      },
      isWaiting: () => replica.isWaiting,
      work: () => replica.work(),
      send: () => {
        this.#outbox.linkTo(this.tree.ensemble);
        agenda.send();
      },
      hasWork: () => replica.isWaiting || agenda.needsTurn,
    };
  }

  start(): void {
    this.submit({ kind: "tick" });
  }

  get facts(): PeerFacts {
    return this.#replica.roster.facts;
  }

  factsOf(member: string): PeerFacts | undefined {
    return this.#replica.roster.factsOf(member);
  }

  /** Returns why a link with this peer is refused, or null. */
  refusal(facts: PeerFacts): PeerRefusal | null {
    const { member, isEdge = false } = facts;
    if (isEdge && !this.#feeder.hasRoom && !this.#feeder.has(member))
      return { kind: "too-many-edges", member };
    if (isEdge && this.#feeder.hasNamesake(facts)) return { kind: "same-edge-id", member };
    return this.#replica.roster.refusal(facts);
  }

  get isServing(): boolean {
    return this.#replica.isServing;
  }

  get checks(): readonly Check[] {
    return this.#replica.checks;
  }

  /** The reason why there is no cluster yet. */
  get waitsFor(): string | null {
    return this.#replica.ensemble.waitsFor;
  }

  get cluster(): string {
    return this.#replica.cluster;
  }

  /** The salt of passwords. */
  get salt(): string {
    return this.tree.ensemble.salt ?? this.cluster;
  }

  get urls(): readonly string[] {
    return this.#replica.ensemble.urls;
  }

  /** True if everyone may change znodes below the root. */
  get isRootOpen(): boolean {
    return isRootOpen(this.tree);
  }

  /** True for a member that reads no txns after format 2. */
  isOlder(member: string): boolean {
    return this.#replica.roster.isOlder(member);
  }

  get time(): StateTime {
    return this.#state.time;
  }

  get order(): RaftOrder {
    const { order } = this.#state;
    if (!(order instanceof RaftOrder)) throw new TypeError("an edge takes no part in consensus");
    return order;
  }

  get recovered(): MemberState["recovered"] {
    return this.#state.recovered;
  }

  get term(): number {
    return this.#order.term;
  }

  feeds(edge: string): boolean {
    return this.#feeder.has(edge);
  }

  get edges(): readonly ShownEdge[] {
    return this.#edges.all;
  }

  #found(voters: readonly MemberId[]): void {
    const configuration = { ...emptyConfiguration, voters };
    this.#options.trace?.tell({ kind: "founded", voters: voters.map(String) });
    this.tree.index = foundingPlace.index;
    this.#state.applier.term = foundingPlace.term;
    this.#state.compaction?.save(configuration, () => {
      this.#defer(() => this.#order.found({ ...foundingPlace, configuration }));
    });
  }

  /** Spares the other members an election. */
  handOver(): void {
    this.submit({ kind: "hand-over" });
  }

  /** Runs a callback as an input, so that inputs can be logged. */
  #defer(next: () => void): void {
    this.submit({ kind: "performed", number: this.#completions.note(next) });
  }

  /** Replaces a callback with its number, so that the event is data. */
  #withCallbackNumber(event: OrderEvent): OrderEvent<number> {
    return event.kind === "restored"
      ? { ...event, install: this.#completions.note(event.install) }
      : event;
  }

  submit(input: Input): void {
    this.#loop.submit(input);
  }

  /**
   * Opens a snapshot of the current state.
   * @param open receives the file's name, the least zxid of its state, and a function that releases
   * it
   */
  openSnapshot(open: (file: string, zxid: number, close: () => void) => void): void {
    const { zxid } = this.tree;
    this.#state.snapshots.fresh((reading) =>
      this.#defer(() => open(snapshotName(reading.place.index), zxid, () => reading.close())),
    );
  }

  /** The caller must close it. */
  readState(): SnapshotReading {
    return this.#state.live.open();
  }

  /**
   * Closes up to `most` connections and returns how many remain. Proposed writes still become
   * durable.
   */
  dismiss(most: number): number {
    const left = this.#replica.dismiss(most);
    this.#agenda.finish();
    return left;
  }

  /** Requests with an unknown outcome. */
  get pending(): number {
    return this.#replica.pending;
  }

  get figures(): Figures & OrderFigures & { readonly wal: Readonly<Wal["counts"]> } {
    const { coordinates, unreadable, term, committed } = this.#order;
    return {
      ...this.#replica.figures,
      coordinates,
      unreadable,
      term,
      committed,
      wal: this.#state.walCounts,
    };
  }

  get tally(): Tally {
    return this.#tally;
  }

  /** The table's members or, before it exists, the founders. */
  get peers(): readonly { readonly id: string; readonly isUp: boolean; readonly zxid: number }[] {
    const { members } = this.#replica.ensemble.shown(true);
    const { founders, member } = this.#options;
    const known =
      members.length > 0
        ? members
        : founders.map(({ id }) => ({ id, state: "down", zxid: 0 }) as const);
    return known
      .filter(({ id }) => id !== member)
      .map(({ id, state, zxid }) => ({ id, isUp: state === "up", zxid }));
  }

  get roundTripsMs(): ReadonlyMap<string, number> {
    return this.#replica.peers.roundTripsMs;
  }

  resetLongestTurnMs(): number {
    return this.#loop.resetLongestTurnMs();
  }

  get watches(): Pick<WatchTable, "size" | "connections" | "paths" | "entries"> {
    return this.#replica.watches;
  }

  get tree(): Tree {
    return this.#state.tree;
  }

  get #order(): Engine {
    return this.#state.order;
  }

  #receive(input: Input): void {
    switch (input.kind) {
      case "peer":
        return this.#receiveFromPeer(input.member, input.messages);
      case "edge-up":
        this.#options.trace?.tell({ kind: "peer-up", peer: input.facts.member });
        return this.#feeder.up(input.facts);
      case "peer-up":
        this.#options.trace?.tell({ kind: "peer-up", peer: input.facts.member });
        this.#feeder.relinked(input.facts.member);
        this.#order.linked(input.facts);
        this.#sendStatus(input.facts.member);
        break;
      case "peer-down":
        this.#options.trace?.tell({ kind: "peer-down", peer: input.member, why: input.why });
        this.#feeder.relinked(input.member);
        if (this.#feeder.has(input.member)) return this.#feeder.down(input.member);
        this.#order.lost(input.member);
        break;
      case "ordered":
        // Tickets below 0 are the feeder's.
        if (input.event.kind === "confirmed" && input.event.ticket < 0)
          return this.#feeder.confirmed(input.event.ticket);
        this.#replica.receive(input);
        return this.#feeder.ordered(input.event);
      case "pressure":
        if (input.isPressed && input.of === "heap") this.#feeder.relieve();
        break;
      case "performed":
        return this.#completions.run(input.number);
      case "hand-over":
        return this.#order.handOver();
      case "tick":
        return this.#tick();
    }
    this.#replica.receive(input);
  }

  #receiveFromPeer(peer: string, messages: readonly PeerMessage[]): void {
    this.#feeder.heard(peer, messages);
    if (this.#feeder.has(peer)) {
      for (const message of messages) this.#feeder.receive(peer, message);
      return;
    }
    // The status has the time, which a new leader needs before it gets the vote.
    this.#replica.receive({ kind: "peer", member: peer, messages });
    for (const message of messages) this.#order.receive(peer, message);
  }

  #tick(): void {
    this.#order.tick();
    const now = this.#options.clock.now();
    if (now - this.#lookedAt < lookMs) return;
    this.#lookedAt = now;
    this.#replica.receive({ kind: "tick" });
    this.#feeder.tick();
    for (const { id } of this.#replica.roster.places) this.#sendStatus(id);
    this.#feeder.tellEdges(this.#replica.roster.hearsOfEdges);
  }

  #sendStatus(member: string): void {
    this.#outbox.add(member, this.#replica.peers.statusFor(member));
  }
}
