/**
 * The linked members, with the progress, resources and round trip from their last status.
 *
 * Invariant: a member's status is removed with its link.
 */
import type { MemberPace } from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { Pressure } from "../connections/budgets.ts";
import type { Coordinator } from "../order/coordinator.ts";
import type { StateTime } from "../order/state-time.ts";
import { samplesKept } from "../pace/pace.ts";
import type { Peer, PeerFacts } from "../peers/peer-facts.ts";
import type { PeerMessage } from "../peers/peer-message.ts";
import type { Clock } from "../ports.ts";
import type { Consensus } from "./ensemble-options.ts";

type Status = Extract<PeerMessage, { kind: "status" }>;

export interface PeersState {
  readonly member: string;
  readonly tree: Tree;
  readonly time: StateTime;
  readonly clock: Clock;
  readonly coordinator: Coordinator;
  readonly consensus: Pick<Consensus, "relayed" | "refusals">;
  readonly pressures: Set<Pressure>;
  /** Sessions that this member served last, without a connection now. */
  readonly lost: ReadonlySet<string>;
  readonly restored?: { readonly isRepeating: boolean } | undefined;
}

const lostMax = 500;
const none: ReadonlySet<string> = new Set();

export class Peers {
  readonly #state: PeersState;
  readonly #linked: Map<string, Peer> = new Map();
  /** When each member's last link ended, by this member's clock. */
  readonly #lostAt: Map<string, number> = new Map();
  readonly #startedAt: number;
  /** For this member's status; null without a log. */
  ownPace: MemberPace | null = null;
  /** The state's time of the newest hand-over by speed, disk or operator. Statuses spread it. */
  handedOverAt = 0;
  /** For this member's status. */
  isStopping = false;
  /** The linked members that have said that they stop. */
  readonly #stopping: WeakSet<Peer> = new WeakSet();

  constructor(state: PeersState) {
    this.#state = state;
    this.#startedAt = state.clock.now();
  }

  get linked(): ReadonlyMap<string, Peer> {
    return this.#linked;
  }

  up(facts: PeerFacts): void {
    const zxid = this.#linked.get(facts.member)?.zxid ?? 0;
    this.#linked.set(facts.member, {
      facts,
      zxid,
      sent: 0,
      heardAt: 0,
      isPressed: false,
      lost: none,
      recentRttsUs: [],
      pace: null,
    });
    this.#state.time.learn(facts.time);
  }

  down(member: string): void {
    const { clock, tree } = this.#state;
    const directory = this.#linked.get(member)?.facts.directory;
    const known = tree.ensemble.members.find(({ id }) => id === member)?.directory ?? directory;
    // Two empty members link with each other, which says nothing about their former directories.
    if (this.#linked.delete(member) && directory === known) this.#lostAt.set(member, clock.now());
    for (const id of this.#lostAt.keys())
      if (!tree.ensemble.members.some((one) => one.id === id)) this.#lostAt.delete(id);
  }

  hasBegunToStop(member: string): boolean {
    const peer = this.#linked.get(member);
    return peer !== undefined && this.#stopping.has(peer);
  }

  /** Null while it is linked, and if it never was since this member started. */
  downMs(member: string): number | null {
    const lostAt = this.#linked.has(member) ? undefined : this.#lostAt.get(member);
    return lostAt === undefined ? null : Math.round(this.#state.clock.now() - lostAt);
  }

  /** By id: the milliseconds since a member's last link, or since this member's start. */
  get absences(): Readonly<Record<string, number>> {
    const { member, tree, clock } = this.#state;
    const absent = tree.ensemble.members.filter(({ id }) => id !== member && !this.#linked.has(id));
    const runningMs = Math.round(clock.now() - this.#startedAt);
    return Object.fromEntries(absent.map(({ id }) => [id, this.downMs(id) ?? runningMs]));
  }

  receive(member: string, status: Status): void {
    const { zxid, time, sent, echo, heldUs, isPressed, lost, pace = null } = status;
    this.handedOverAt = Math.max(this.handedOverAt, status.handedOverAt ?? 0);
    if (member === this.#state.coordinator.member) this.#state.time.follow(time);
    else this.#state.time.learn(time);
    const peer = this.#linked.get(member);
    if (peer === undefined) return;
    if (status.isStopping === true) this.#stopping.add(peer);
    const now = this.#nowUs;
    const lostSessions = lost === undefined ? none : new Set(lost);
    Object.assign(peer, { zxid, sent, heardAt: now, isPressed, lost: lostSessions, pace });
    peer.absences = status.absences;
    peer.repeatedAt = status.isRepeating ? undefined : (peer.repeatedAt ?? zxid);
    if (echo > 0 && echo <= now - heldUs) peer.recentRttsUs.push(now - echo - heldUs);
    if (peer.recentRttsUs.length > samplesKept) peer.recentRttsUs.shift();
  }

  statusFor(member: string): Status {
    const { tree, time, pressures, lost } = this.#state;
    const peer = this.#linked.get(member);
    const now = this.#nowUs;
    const echo =
      peer === undefined || peer.sent === 0
        ? { echo: 0, heldUs: 0 }
        : { echo: peer.sent, heldUs: now - peer.heardAt };
    const isPressed = pressures.has("disk") || pressures.has("heap");
    const { absences } = this;
    return {
      kind: "status",
      zxid: tree.zxid,
      time: time.told,
      sent: now,
      ...echo,
      isPressed,
      ...(this.isStopping ? { isStopping: true } : {}),
      ...(this.#state.restored?.isRepeating ? { isRepeating: true } : {}),
      refusals: this.#state.consensus.refusals,
      ...(this.ownPace === null ? {} : { pace: this.ownPace, handedOverAt: this.handedOverAt }),
      ...(lost.size === 0 ? {} : { lost: [...lost].slice(0, lostMax) }),
      ...(Object.keys(absences).length === 0 ? {} : { absences }),
    };
  }

  /** True if this tree has the revocations that linked members have repeated after a restore. */
  get haveRepeated(): boolean {
    const { zxid } = this.#state.tree;
    return [...this.#linked.values()].every(({ repeatedAt = Infinity }) => repeatedAt <= zxid);
  }

  /** Milliseconds by member. */
  get roundTripsMs(): ReadonlyMap<string, number> {
    return new Map(
      [...this.#linked].flatMap(([id, { recentRttsUs }]) =>
        recentRttsUs.slice(-1).map((us) => [id, us / 1_000]),
      ),
    );
  }

  /** The leader stores each write before the commit, so its pressure counts here too. */
  look(): void {
    const { coordinator, consensus, pressures } = this.#state;
    if (
      consensus.relayed.isPressed ||
      this.#linked.get(coordinator.member ?? "")?.isPressed === true
    )
      pressures.add("leader");
    else pressures.delete("leader");
  }

  /** At least 1: 0 is unknown. */
  get #nowUs(): number {
    return Math.max(1, Math.round(this.#state.clock.now() * 1_000));
  }
}
