/**
 * Counts received frames, and passes on their messages one by one.
 *
 * Invariants: the messages of a connection are handled in order. One that must wait, for a connect,
 * an auth or the next turn, counts for its connection and delays no other. Identities and addresses
 * take turns, however many connections each has.
 */

import { closeCode, type Frame, type Limits, type RawMessage } from "@copse/protocol";
import { longFrameUnits } from "@copse/protocol/internal";
import { FairQueue } from "../fair-queue.ts";
import type { Clock } from "../ports.ts";
import type { Budgets } from "./budgets.ts";
import type { Connection } from "./connection.ts";
import { ReceivedFrame } from "./received-frame.ts";
import type { Turn } from "./turn.ts";

export interface IntakeState {
  readonly clock: Clock;
  readonly limits: Limits;
  readonly budgets: Budgets;
  readonly turn: Turn;
}

/** Requests in a row over the rate that close the connection. */
const throttledMax = 1_000;

/** Frames that no other budget counts. */
const emptyFramesMax = 1_000;

/** UTF-16 units above which a frame's messages are heavy. */
const lightUnits = 4_096;

const heavyFirstEvery = 4;

/** Waiting connections that one turn sorts. A whole crowd would leave no time to serve any. */
const sortedMax = 1_024;

export interface MessageHandlers {
  readonly admission: { connect(connection: Connection, message: RawMessage): void };
  readonly sidePings: { answer(connection: Connection, message: RawMessage): void };
  readonly requests: {
    answer(connection: Connection, message: RawMessage): void;
    /** Refuses a request because of the rate. */
    throttle(connection: Connection, id: number): void;
    /** True if it can't delay others for long. */
    isLight(members: RawMessage["members"]): boolean;
  };
}

export class Intake {
  readonly #state: IntakeState;
  #handlers: MessageHandlers | null = null;
  readonly #waiting: FairQueue<object, Connection> = new FairQueue();
  /** A look at all connections would cost an idle crowd a tenth of its CPU. */
  readonly #backlogged: Set<Connection> = new Set();
  #works = 0;

  constructor(state: IntakeState) {
    this.#state = state;
  }

  connect(handlers: MessageHandlers): void {
    this.#handlers = handlers;
  }

  get isWaiting(): boolean {
    return this.#waiting.size > 0;
  }

  later(connection: Connection): void {
    this.#waiting.add(connection.owner, connection);
  }

  forget(connection: Connection): void {
    this.#waiting.delete(connection);
  }

  /**
   * Continues light requests first, and those in long frames last. Some turns begin with the heavy
   * ones, so that they end too.
   */
  work(): void {
    const isHeavyFirst = ++this.#works % heavyFirstEvery === 0;
    const [light, heavy, long]: [Connection[], Connection[], Connection[]] = [[], [], []];
    for (const connection of this.#waiting) {
      const frame = connection.unanswered.inbox[0];
      // Decoding a long frame takes as long as starting it.
      const isLong = frame?.isUnread === true && frame.bytes > longFrameUnits;
      if (isLong) (isHeavyFirst ? heavy : long).push(connection);
      else (this.#isLight(frame) ? light : heavy).push(connection);
      if (light.length + heavy.length + long.length === sortedMax) break;
    }
    for (const connection of isHeavyFirst ? [...heavy, ...light] : [...light, ...heavy, ...long]) {
      if (this.#state.turn.isOver) return;
      this.#waiting.take(connection);
      connection.pump();
      this.handle(connection);
    }
  }

  receive(connection: Connection, text: Frame): void {
    if (connection.phase.kind === "closed" || connection.phase.kind === "closing") return;
    const { budgets, turn, limits } = this.#state;
    if (text.length > lightUnits) turn.heavy();
    const now = turn.nextTime();
    connection.heardAt = now;
    const bound = budgets.overReceived(connection, connection.unanswered.bytes + text.length);
    if (bound !== null) budgets.refused(bound);
    const frame = new ReceivedFrame(text, bound !== null);
    connection.unanswered.receive(frame);
    if (connection.unanswered.bytes > limits.receivedBytes) {
      budgets.refused("receivedBytesPerConnection");
      return connection.close(closeCode.tooMuch, "too many bytes of unanswered requests");
    }
    if (connection.phase.kind === "holding") this.#hold(connection, frame);
    else if (connection.unanswered.inbox.length > 1) return;
    // Decoding it may take this turn, so its requests begin in the next, except light ones.
    else if (text.length > longFrameUnits && turn.isOver) this.later(connection);
    else if ((this.#waiting.size > 0 || text.length > longFrameUnits) && !this.#isLight(frame))
      this.later(connection);
    else this.handle(connection, now);
  }

  /**
   * Counts incomplete frames like unanswered requests. Over a budget, the client sends too slowly.
   */
  arriving(connection: Connection, bytes: number): void {
    if (connection.isClosed) return;
    const { budgets, clock } = this.#state;
    connection.heardAt = clock.now();
    connection.unanswered.arriving(bytes);
    const bound = budgets.overReceived(connection, connection.unanswered.bytes);
    if (bound === null || bytes === 0) return;
    budgets.refused(bound);
    connection.close(closeCode.tooMuch, "too many bytes are arriving at once");
  }

  #isLight(frame: ReceivedFrame | undefined): boolean {
    const message = frame?.following ?? null;
    return message !== null && this.#handlers!.requests.isLight(message.members);
  }

  #hold(connection: Connection, frame: ReceivedFrame): void {
    if (frame.isThrottled)
      return connection.close(closeCode.tooMuch, "the memory for requests is full");
    const beyond = connection.unanswered.count(frame, true);
    if (beyond !== null) return connection.close(beyond.code, beyond.reason);
    if (frame.fault !== null) return connection.close(closeCode.malformed, frame.fault);
    frame.park();
  }

  handle(connection: Connection, now: number = this.#state.turn.nextTime()): void {
    const { unanswered } = connection;
    const { inbox } = unanswered;
    let lookedAt = now;
    for (let frame = inbox[0]; frame !== undefined; frame = inbox[0]) {
      if (connection.phase.kind === "closed" || connection.phase.kind === "closing") return;
      if (connection.phase.kind === "holding") {
        for (const held of inbox) this.#hold(connection, held);
        return;
      }
      if (frame.hasNext && this.#state.turn.isOverAt(lookedAt)) {
        const beyond = unanswered.tooManyWith(frame);
        if (beyond !== null) return connection.close(beyond.code, beyond.reason);
        this.later(connection);
        return;
      }
      const message = frame.next();
      if (message === null) {
        inbox.shift();
        const { fault, isEmpty } = frame;
        frame.end();
        unanswered.settle(frame);
        if (fault !== null) return connection.close(closeCode.malformed, fault);
        if (isEmpty && ++connection.emptyFrames > emptyFramesMax)
          return connection.close(closeCode.tooMuch, "too many frames without a request");
      } else {
        const beyond = unanswered.count(frame, false);
        if (beyond !== null) return connection.close(beyond.code, beyond.reason);
        this.#next(connection, message, frame, lookedAt);
        if (frame.hasNext || inbox.length > 1) lookedAt = this.#state.turn.nextTime();
      }
    }
  }

  #next(connection: Connection, message: RawMessage, frame: ReceivedFrame, now: number): void {
    if (connection.phase.kind === "awaiting-connect") {
      if (frame.isThrottled)
        return connection.close(closeCode.tooMuch, "the memory for requests is full");
      if (message.members["op"] === "connect")
        return this.#handlers!.admission.connect(connection, message);
      if (message.members["op"] === "ping")
        return this.#handlers!.sidePings.answer(connection, message);
      return connection.close(closeCode.malformed, "the first message must be connect");
    }
    connection.requests++;
    if (frame.isThrottled || this.#asksTooOften(connection, frame, now))
      return this.#throttle(connection, message);
    connection.throttledInARow = 0;
    this.#handlers!.requests.answer(connection, message);
  }

  #asksTooOften(
    { allowance, holder }: Connection,
    { bytes, isFirst }: ReceivedFrame,
    now: number,
  ): boolean {
    if (allowance === null) return false;
    const rate = holder?.overRate(isFirst ? bytes : 0, now) ?? null;
    if (rate !== null) {
      this.#state.budgets.refused(`${rate}PerIdentity`);
      return true;
    }
    if (!allowance.requests.spend(1, now)) {
      this.#state.budgets.refused("requestsPerSecond");
      return true;
    }
    if (!isFirst || allowance.bytes.spend(bytes, now)) return false;
    this.#state.budgets.refused("bytesPerSecond");
    return true;
  }

  /**
   * Refuses a new request. For a repeated one it closes the connection, because the error would
   * mean that it was never applied.
   */
  #throttle(connection: Connection, message: RawMessage): void {
    const { op } = message.members;
    if (op === "ping") return this.#handlers!.requests.answer(connection, message);
    const isNew = message.id > connection.lastWriteId && op !== "close" && op !== "connect";
    if (!isNew || ++connection.throttledInARow > throttledMax)
      return connection.close(closeCode.tooMuch, "the rate limit is exceeded", isNew);
    // They free what the client has forgotten, so it would never ask again.
    if (op === "unsubscribe" || op === "removeWatch")
      return this.#handlers!.requests.answer(connection, message);
    this.#handlers!.requests.throttle(connection, message.id);
  }

  /** Must be called if the gateway has unsent bytes of the connection. */
  noteBacklog(connection: Connection): void {
    this.#backlogged.add(connection);
  }

  lookForStalled(): void {
    const now = this.#state.clock.now();
    for (const connection of this.#backlogged) {
      if (connection.unsentBytes === 0) this.#backlogged.delete(connection);
      else if (connection.isStalled(now, this.#state.budgets.limits.stallMs)) {
        this.#state.budgets.refused("stallMs");
        connection.close(closeCode.tooMuch, "too slow: the client does not read its messages");
      }
    }
  }
}
