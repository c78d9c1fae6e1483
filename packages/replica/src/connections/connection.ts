/**
 * One client's connection. Each request becomes a slot in a queue: it may run at the head, may wait
 * for its outcome, and is answered.
 *
 * Invariants:
 * - Replies have the order of the requests, except for pings, which bypass the queue.
 * - A slot runs only after all earlier ones are answered, so a read sees all earlier writes and no
 *   later ones.
 * - A congested connection runs and answers nothing.
 */
import {
  type Body,
  type Chunk,
  type CloseCode,
  chunk,
  chunksOf,
  closeCode,
  type EventWriter,
  jsonWire,
  LongText,
  type Piece,
  type ReplyWriter,
  type Text,
  type Wire,
} from "@copse/protocol";
import { type ChunkKind, withKind } from "@copse/protocol/internal";
import type { Caller, Identities } from "@copse/tree";
import type { Trace, Who } from "../trace.ts";
import { Backlog } from "./backlog.ts";
import type { Budgets, Rates } from "./budgets.ts";
import type { ConnectionPhase, SessionClaim, Terms } from "./connection-terms.ts";
import { type Deliveries, SendQueue } from "./deliveries.ts";
import type { Holder } from "./holders.ts";
import { Account, type AddressAccount } from "./ledger.ts";
import type { OpenedInput, SessionKey } from "./opened.ts";
import { ProvedIdentities } from "./proved-identities.ts";
import { type Answer, postponed, type Slot, type SlotRun, separately, unfinished } from "./slot.ts";
import type { Turn } from "./turn.ts";
import { UnansweredRequests } from "./unanswered.ts";

export interface ConnectionHost {
  readonly deliveries: Pick<Deliveries, "add" | "close" | "unsent">;
  readonly budgets: Budgets;
  readonly turn: Turn;
  readonly tally: {
    readonly refusedClients: { overLimit(connection: Connection, reason: string): void };
  };
  readonly trace: Trace | null;
  readonly intake: {
    later(connection: Connection): void;
    noteBacklog(connection: Connection): void;
  };
  readonly limits: { readonly requests: number };
}

const answered: Slot = { id: 0, holdsWrites: false, run: null, answer: null };

export class Connection {
  readonly number: number;
  readonly address: string;
  readonly account: Account;
  readonly addressAccount: AddressAccount;
  readonly newSession: SessionKey | null;
  readonly wire: Wire;
  readonly #isNetworkTrusted: boolean;
  readonly #trustsCertificates: boolean;
  readonly hasOrigin: boolean;
  #phase: ConnectionPhase;
  #terms: Terms = {
    isReadOnly: false,
    takesDeltas: false,
    reports: null,
    timeoutMs: 30_000,
    name: "",
  };
  #session: SessionClaim | null = null;
  /** The client reads without a quorum, and knows it. */
  isStale = false;
  /** Its session is known to have had this address and certificate from this zxid on. */
  routeZxid = 0;
  readonly identities: ProvedIdentities;
  /** The session's secret, which identifies a repeated credential. */
  #secret = "";
  #lastWriteId = 0;
  #allowance: Rates | null = null;
  readonly openedAt: number;
  heardAt: number;
  /** When it got the last event `ping` or `alive`. */
  askedAt = 0;
  /** It has sent an op of queues, so it understands their notices. */
  hearsQueues = false;
  /** Its connect has asked for the event `revoked`. */
  hearsRevocations = false;
  watchesUrlsOnly = false;
  watches = 0;
  subscriptions = 0;
  holder: Holder | null = null;
  readonly unanswered: UnansweredRequests;
  /** Counts since it was opened, for operators. */
  requests = 0;
  refusals = 0;
  throttledInARow = 0;
  /** Frames without a request. */
  emptyFrames = 0;
  readonly #host: ConnectionHost;
  #slots: Slot[] = [];
  #head = 0;
  readonly #backlog: Backlog;
  readonly #outbox: SendQueue;
  #isPumping = false;
  /** Messages that wait for an unfinished answer. */
  #aside: Chunk[] | null = null;
  /** Slots that block writes. */
  #holding = 0;
  constructor(
    number: number,
    from: Omit<OpenedInput, "kind" | "connection">,
    phase: ConnectionPhase,
    now: number,
    host: ConnectionHost,
  ) {
    this.number = number;
    this.address = from.address;
    this.newSession = from.newSession ?? null;
    this.wire = from.wire ?? jsonWire;
    this.#isNetworkTrusted = from.isTrusted === true;
    this.#trustsCertificates = from.trustsCertificates === true;
    this.hasOrigin = from.hasOrigin === true;
    this.addressAccount = host.budgets.open(from.address);
    this.account = new Account(this.addressAccount);
    this.#phase = phase;
    this.openedAt = now;
    this.heardAt = now;
    this.unanswered = new UnansweredRequests(this.account, host.limits.requests);
    this.#backlog = new Backlog(this, host.budgets, now);
    this.#outbox = new SendQueue(number, (bytes) => this.#backlogged(bytes));
    this.identities = new ProvedIdentities(from);
    this.#host = host;
  }

  /** Bytes, estimated as UTF-16 units. */
  get unsentBytes(): number {
    return this.#backlog.bytes;
  }

  get isZookeeper(): boolean {
    return this.wire !== jsonWire;
  }

  /** True for a ZooKeeper client with a trusted network or certificate, or a SASL login (Z30). */
  get isTrusted(): boolean {
    return (
      this.#isNetworkTrusted ||
      this.identities.hasSaslLogin ||
      (this.#trustsCertificates && this.identities.certificate !== null)
    );
  }

  get replies(): ReplyWriter {
    return this.wire.replies;
  }

  get isCongested(): boolean {
    return this.#backlog.isCongested;
  }

  hasRoomFor(units: number): boolean {
    return this.#backlog.hasRoomFor(units);
  }

  get phase(): ConnectionPhase {
    return this.#phase;
  }

  /** Null before the connect, and for readOnly. */
  get session(): SessionClaim | null {
    return this.#session;
  }

  get isReadOnly(): boolean {
    return this.#terms.isReadOnly;
  }

  get reports(): boolean | null {
    return this.#terms.reports;
  }

  get takesDeltas(): boolean {
    return this.#terms.takesDeltas;
  }

  /** Milliseconds; a third of them limits every wait. */
  get timeoutMs(): number {
    return this.#terms.timeoutMs;
  }

  /** The newest request's W3C context, or "". */
  traceparent = "";

  /** The client's own name for itself, or "". */
  get name(): string {
    return this.#terms.name;
  }

  get caller(): Caller {
    return this.identities.caller;
  }

  get secret(): string {
    return this.#secret;
  }

  /** The highest id among proposed writes. */
  get lastWriteId(): number {
    return this.#lastWriteId;
  }

  get who(): Who {
    return { session: this.session?.id ?? null, name: this.name, address: this.address };
  }

  /** Connections with the same owner share one turn in the member's queues. */
  get owner(): Holder | AddressAccount {
    return this.holder ?? this.addressAccount;
  }

  get allowance(): Rates | null {
    return this.isTrusted ? null : this.#allowance;
  }

  get isAdmitted(): boolean {
    const phase = this.#phase;
    return (
      phase.kind === "ready" ||
      phase.kind === "closing" ||
      (phase.kind === "holding" && phase.next === "auth")
    );
  }

  /** True until the connect is answered. */
  get isConnecting(): boolean {
    const phase = this.#phase;
    return (
      phase.kind === "awaiting-connect" || (phase.kind === "holding" && phase.next === "connect")
    );
  }

  /** Queues messages until the connect or auth is answered. */
  hold(next: "connect" | "auth"): void {
    this.#phase = { kind: "holding", next };
  }

  agree(terms: Terms): void {
    this.#terms = terms;
  }

  admit(
    held: Identities,
    allowance: Rates | null,
    session: (SessionClaim & { readonly secret: string; readonly lastId: number }) | null,
  ): void {
    this.identities.become(held);
    this.#allowance = allowance;
    if (session === null) return;
    this.#session = { id: session.id, generation: session.generation };
    this.#secret = session.secret;
    this.#lastWriteId = session.lastId;
  }

  release(): void {
    this.#phase = { kind: "ready" };
  }

  finish(): void {
    this.#phase = { kind: "closing" };
  }

  /** Returns the id of the write before it. */
  propose(id: number): number {
    const before = this.#lastWriteId;
    this.#lastWriteId = Math.max(before, id);
    return before;
  }

  get isFree(): boolean {
    return (
      this.#head === this.#slots.length &&
      !this.#isPumping &&
      !this.isCongested &&
      !this.identities.hasLapsed
    );
  }

  get holdsWrites(): boolean {
    return this.#holding > 0;
  }

  enqueue(id: number, run: SlotRun | null = null, holdsWrites = false): Slot {
    const slot: Slot = { id, holdsWrites, run, answer: null };
    this.#slots.push(slot);
    if (holdsWrites) this.#holding++;
    if (run !== null) this.pump();
    return slot;
  }

  resume(slot: Slot, run: SlotRun): void {
    slot.run = run;
    this.pump();
  }

  answer(slot: Slot, answer: Answer): void {
    slot.run = null;
    slot.answer = answer;
    this.pump();
  }

  /** Sends a reply before those in the queue. */
  reply(id: number, body: Body, kind?: ChunkKind): void {
    this.unanswered.answered(id);
    this.sendMessage(this.wire.replies.reply(id, body), kind);
  }

  sendEvent(write: (events: EventWriter) => Chunk | null): void {
    const message = write(this.wire.events);
    if (message !== null) this.send(message);
  }

  sendMessage(message: Text | Piece, kind?: ChunkKind): void {
    if (message instanceof LongText)
      for (const piece of chunksOf(message)) this.send(withKind(piece, kind));
    else this.send(withKind(chunk(message), kind));
  }

  send(message: Chunk): void {
    if (this.isClosed) return;
    if (this.#backlog.add(message.text.length)) this.#tellCongestion();
    if (this.#aside === null) this.#give(message);
    else this.#aside.push(message);
  }

  #tellCongestion(): void {
    this.#host.trace?.tell({ kind: "congested", ...this.who, bytes: this.unsentBytes });
  }

  #giveAside(): void {
    if (this.#aside === null) return;
    for (const message of this.#aside) this.#give(message);
    this.#aside = null;
  }

  #give(message: Chunk): void {
    this.#host.deliveries.add(this.#outbox, message);
  }

  get isClosed(): boolean {
    return this.#phase.kind === "closed";
  }

  /** Cancels its requests and frees its memory. */
  end(): void {
    if (this.isClosed) return;
    this.#phase = { kind: "closed" };
    this.#slots = [];
    this.#head = 0;
    this.unanswered.end();
    this.#backlog.end();
    this.#host.budgets.close(this.addressAccount);
  }

  /** @param isCounted true if the refusal that causes the close is already counted */
  close(code: CloseCode, reason: string, isCounted = false): void {
    if (this.isClosed) return;
    if (code === closeCode.tooMuch && !isCounted)
      this.#host.tally.refusedClients.overLimit(this, reason);
    this.#giveAside();
    this.end();
    this.#host.deliveries.close(this.#outbox, code, reason);
  }

  refuseAll(body: Body, code: CloseCode, reason: string): void {
    this.#slots = [];
    this.#head = 0;
    for (const id of this.unanswered.ids) this.reply(id, body);
    this.close(code, reason);
  }

  drained(): void {
    this.#backlogged(this.#host.deliveries.unsent(this.#outbox) ?? this.unsentBytes);
  }

  #backlogged(bytes: number): void {
    if (this.isClosed) return;
    if (bytes > 0) this.#host.intake.noteBacklog(this);
    if (this.#backlog.become(bytes)) this.#tellCongestion();
    if (!this.isCongested) this.pump();
  }

  isStalled(now: number, stallMs: number): boolean {
    const bytes = this.#host.deliveries.unsent(this.#outbox);
    if (bytes === null) return false;
    const isStalled = this.#backlog.isStalled(bytes, now, stallMs);
    this.#backlogged(bytes);
    return isStalled;
  }

  pump(): void {
    if (this.#isPumping) return;
    this.#isPumping = true;
    while (
      !this.isClosed &&
      (!this.isCongested || this.#aside !== null) &&
      !this.identities.hasLapsed &&
      this.#head < this.#slots.length
    ) {
      const slot = this.#slots[this.#head]!;
      if (slot.run !== null) {
        // A slot that doesn't block writes is short, and must see this state: the next write may
        // follow at once.
        if (slot.holdsWrites && this.#host.turn.isOver) {
          this.#host.intake.later(this);
          break;
        }
        const { run } = slot;
        slot.run = null;
        const answer = run(slot);
        if (answer === unfinished || answer === postponed) {
          slot.run = run;
          if (answer === unfinished) this.#aside ??= [];
          this.#host.intake.later(this);
          break;
        }
        if (answer !== null) slot.answer = answer;
      }
      if (slot.answer === null) {
        // It waits, and will be answered from a newer state.
        this.#giveAside();
        break;
      }
      this.#sendAnswer(slot, slot.answer);
    }
    if (this.#head === this.#slots.length) {
      if (this.#head > 0) this.#slots = [];
      this.#head = 0;
    } else if (this.#head > 64 && this.#head * 2 > this.#slots.length) {
      this.#slots = this.#slots.slice(this.#head);
      this.#head = 0;
    }
    this.#isPumping = false;
  }

  #sendAnswer(slot: Slot, answer: Answer): void {
    const { before, body, close, after } = answer;
    slot.answer = null;
    const aside = this.#aside;
    this.#aside = null;
    // Frees the answer; the place in the queue is freed later.
    this.#slots[this.#head++] = answered;
    if (slot.holdsWrites) this.#holding--;
    if (before !== undefined) for (const message of before) this.send(message);
    if (answer !== separately) this.reply(slot.id, body, answer.kind);
    after?.();
    if (aside !== null) for (const message of aside) this.#give(message);
    if (close !== undefined) this.close(close.code, close.reason);
  }
}
