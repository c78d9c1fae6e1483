/**
 * One member of a Raft cluster, without clock, disk or network. The host gives it messages, ticks
 * and requests, and takes the resulting work as Readys. SPEC.md has the rules R1 to R14.
 *
 * This file has the rules of terms (paper, 5.1) and every change of role:
 *
 *   follower ─timeout→ pre-candidate ─majority→ candidate ─majority→ leader
 *
 * A higher term, a lost election or a lost majority leads back to follower.
 *
 * Invariant: a role never outlasts its term, and gets no message of an older term.
 */
import type { Electorate } from "./electorate.ts";
import {
  type Configuration,
  type HardState,
  type MemberId,
  type MembershipChange,
  nobody,
  type Payload,
  type SnapshotHead,
  sizeOfAll,
} from "./entry.ts";
import { broken } from "./invariant.ts";
import { LocalState } from "./local-state.ts";
import { type Members, Progress, viewOf } from "./members.ts";
import {
  isFromLeader,
  isLocal,
  isReply,
  type Message,
  type MessageKind,
  message,
  type StepResult,
  transferContext,
} from "./message.ts";
import type { RaftOptions, RaftStart } from "./options.ts";
import { RaftLog } from "./raft-log.ts";
import type { Ready, RoleName } from "./ready.ts";
import { Readys } from "./readys.ts";
import { CandidateRole } from "./roles/candidate.ts";
import { answerCandidate, mayStand, refuseCandidate } from "./roles/election.ts";
import { FollowerRole } from "./roles/follower.ts";
import { LeaderRole } from "./roles/leader.ts";
import type { CurrentRole } from "./roles/role.ts";

export class Raft {
  readonly #local: LocalState;
  readonly #log: RaftLog;
  readonly #readys: Readys;
  #role: CurrentRole;
  #view: { role: CurrentRole; electorate: Electorate; members: Members } | null = null;
  #toAdvance: Ready | null = null;
  #isQuiet = false;

  constructor(options: RaftOptions, start: RaftStart) {
    this.#local = new LocalState(options, start);
    this.#log = new RaftLog(this.#local);
    this.#role = new FollowerRole(this.#local);
    this.#readys = new Readys(this.#local, this.#role);
  }

  get id(): MemberId {
    return this.#local.id;
  }

  get role(): RoleName {
    return this.#role.name;
  }

  get term(): number {
    return this.#local.term;
  }

  get lead(): MemberId {
    return this.#role.lead;
  }

  /** A voter campaigns at this point. A learner can't, and would remember its leader for ever. */
  get isLeaderSilent(): boolean {
    return this.lead !== nobody && this.#role.timer?.hasExpired === true;
  }

  /** The voter to which this leader is handing over, or nobody. */
  get transferee(): MemberId {
    return this.#leader?.successor ?? nobody;
  }

  get log(): RaftLog {
    return this.#log;
  }

  get hardState(): HardState {
    return this.#local.hardState;
  }

  /** The same object until the role or the configuration changes. */
  get members(): Members {
    const { id, log, electorate } = this.#local;
    if (this.#view?.role !== this.#role || this.#view.electorate !== electorate) {
      const members = viewOf(
        electorate,
        (member, isLearner) =>
          this.#leader?.progressOf(member) ??
          new Progress({
            match: member === id ? log.lastIndex : 0,
            next: log.lastIndex + 1,
            isLearner,
          }),
      );
      this.#view = { role: this.#role, electorate, members };
    }
    return this.#view.members;
  }

  get #leader(): LeaderRole | null {
    return this.#role.name === "leader" ? this.#role : null;
  }

  /**
   * Starts from the founders' common state. Votes and terms stay valid. Has no effect if there is a
   * log.
   */
  found(snapshot: SnapshotHead): void {
    if (this.#local.log.lastIndex > 0) return;
    this.#isQuiet = false;
    if (snapshot.term > this.term) this.#follow(snapshot.term);
    this.#local.install(snapshot);
  }

  tick(): void {
    const role = this.#role;
    this.#isQuiet = false;
    if (role.name !== "leader") {
      role.timer.elapsedTicks++;
      if (role.timer.hasExpired) this.campaign();
    } else if (!role.tick()) this.#follow(this.term);
  }

  campaign(): void {
    this.#isQuiet = false;
    this.#stand(this.#local.options.preVotes ? "pre-candidate" : "candidate");
  }

  /** Sets the timeout of the next election, for deterministic tests. */
  setElectionTimeout(ticks: number): void {
    if (this.#role.timer !== null) this.#role.timer.timeoutTicks = ticks;
  }

  propose(payload: Payload): StepResult {
    return this.#request("propose", { proposals: [{ kind: "normal", payload, change: null }] });
  }

  /** @param asSimple uses the older kind of entry, with a single change */
  proposeChange(change: MembershipChange, asSimple = false): StepResult {
    const kind = asSimple ? "simple-change" : "change";
    return this.#request("propose", { proposals: [{ kind, payload: "", change }] });
  }

  /** Requests a read; a later Ready has its index. */
  read(context: string): void {
    this.#request("read-index", { context });
  }

  transferLeadership(to: MemberId): void {
    this.#request("transfer-leader", { from: to });
  }

  /** For a host that knows that the leader is gone. A follower then answers candidates at once. */
  forgetLeader(): void {
    this.#request("forget-leader");
  }

  /** A role treats the requests of its own host like those that a peer has forwarded. */
  #request(kind: MessageKind, fields?: Partial<Message>): StepResult {
    this.#isQuiet = false;
    return this.#role.receive(message(kind, fields, this.id));
  }

  reportUnreachable(member: MemberId): void {
    this.#isQuiet = false;
    this.#leader?.peer(member)?.disconnected();
  }

  reportSnapshot(member: MemberId, isTaken: boolean): void {
    this.#leader?.peer(member)?.snapshotEnded(isTaken);
  }

  /** Takes a peer's message. Returns "unknown" for a reply of a non-member, which it ignores. */
  step(received: Message): StepResult | "unknown" {
    const { kind, from, term } = received;
    if (isLocal(kind)) broken(`a ${kind} must come from the host, as a call`);
    if (isReply(kind) && from !== this.id && !this.#local.electorate.has(from)) return "unknown";
    this.#isQuiet = false;
    if (term !== 0 && term < this.term) {
      this.#answerOutdated(received);
      return "done";
    }
    if (term > this.term) {
      if (this.#isDisruptive(received)) return "done";
      // A pre-vote and its grant name a term that nobody has begun.
      const isTrial = kind === "pre-vote" || (kind === "pre-vote-reply" && !received.isRejected);
      if (!isTrial) this.#follow(term);
    }
    return this.#receive(received);
  }

  #receive(received: Message): StepResult {
    const { kind, term } = received;
    if (kind === "vote" || kind === "pre-vote") {
      if (answerCandidate(this.#local, this.lead, received)) this.#role.timer!.restart();
    } else if (kind === "timeout-now") {
      // The leader has asked for this election, so a pre-vote would protect nobody.
      if (this.role === "follower") this.#stand("candidate", transferContext);
    } else {
      if (this.#role instanceof CandidateRole && isFromLeader(kind)) this.#follow(term);
      const result = this.#role.receive(received);
      this.#concludeElection();
      return result;
    }
    return "done";
  }

  /**
   * Under R6, this member's campaigns don't spread its term. So it tells an older leader directly,
   * or it could never follow again, and an older pre-candidate, which could never get its vote.
   * Nor does a former voter reach this term, but its news of a commit holds in any term (R7).
   */
  #answerOutdated(received: Message): void {
    const { checksQuorum, preVotes } = this.#local.options;
    const { kind, from, commit, logTerm } = received;
    if (kind === "pre-vote") refuseCandidate(this.#local, received);
    else if (kind === "pre-vote-reply")
      this.#local.log.commitIfPresent({ index: commit, term: logTerm });
    else if ((kind === "append" || kind === "heartbeat") && (checksQuorum || preVotes))
      this.#local.sendAfterStore("append-reply", from);
  }

  /** A member that is removed or cut off must not depose a working leader (dissertation, 4.2.3). */
  #isDisruptive({ kind, context }: Message): boolean {
    const { checksQuorum, electionTicks } = this.#local.options;
    if ((kind !== "vote" && kind !== "pre-vote") || context === transferContext) return false;
    const silentTicks = this.#role.timer?.elapsedTicks ?? 0;
    return checksQuorum && this.lead !== nobody && silentTicks < electionTicks;
  }

  #follow(term: number): void {
    this.#local.enterTerm(term);
    this.#role = new FollowerRole(this.#local);
  }

  #stand(name: CandidateRole["name"], context?: string): void {
    if (this.role !== "leader" && mayStand(this.#local))
      this.#role = new CandidateRole(this.#local, name, context);
  }

  #concludeElection(): void {
    if (!(this.#role instanceof CandidateRole)) return;
    const { name, result } = this.#role;
    if (result === "pending") return;
    if (result === "lost") this.#follow(this.term);
    else if (name === "pre-candidate") this.#stand("candidate");
    else this.#role = new LeaderRole(this.#local);
  }

  /**
   * Applies a committed membership change and returns the configuration.
   * @throws MembershipError
   */
  applyChange(change: MembershipChange): Configuration {
    const local = this.#local;
    this.#isQuiet = false;
    local.electorate = local.electorate.after(change);
    if (this.#role.name === "leader") {
      if (!local.isVoter && local.options.stepsDownOnRemoval) this.#follow(this.term);
      else this.#role.electorateChanged();
    }
    return local.electorate.configuration;
  }

  /** True if there can't be a Ready, because nothing has happened since `hasReady` was false. */
  get isQuiet(): boolean {
    return this.#isQuiet;
  }

  get hasReady(): boolean {
    this.#leader?.sendOwed();
    this.#isQuiet = !this.#readys.hasWork(this.#role);
    return !this.#isQuiet;
  }

  /**
   * Returns all outstanding work. The next Ready may be taken before this one is done: `persisted`
   * and `applied` report that separately, `advance` together.
   */
  ready(): Ready {
    this.#leader?.sendOwed();
    this.#toAdvance = this.#readys.take(this.#role);
    return this.#toAdvance;
  }

  /** The last Ready is durable and applied. */
  advance(): void {
    const ready = this.#toAdvance ?? broken("no Ready is under way");
    this.persisted(ready.number);
    this.applied(ready);
    this.#toAdvance = null;
  }

  /** The Ready with this number is durable, and so are all before it. */
  persisted(number: number): void {
    this.#isQuiet = false;
    this.#readys.persisted(number, this.#role);
    this.#concludeElection();
  }

  /** Must be called in order. */
  applied({ committed }: Ready): void {
    if (committed.length === 0) return;
    this.#isQuiet = false;
    this.#local.backlog.finishEntries(committed.at(-1)!.index, sizeOfAll(committed));
    this.#leader?.applied(committed);
    this.#concludeElection();
  }
}
