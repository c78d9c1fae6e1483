/**
 * Checks the invariants after each turn of each member.
 *
 * The product's state machine applies each committed entry once. The result is the reference for
 * every member's state, reply and event.
 */
import { recover } from "@copse/log";
import { type Configuration, type Entry, payloadText } from "@copse/raft";
import {
  orderedEntry,
  type PeerMessage,
  type PeerRefusal,
  type TraceEvent,
  txnsOf,
} from "@copse/replica";
import type {
  ClientConnection,
  EnsembleWatcher,
  SimulatedEnsemble,
  SimulatedMember,
  World,
} from "@copse/testing/simulation";
import { apply, decodeTxns, digestOf, Tree, type Txn, type TxnResult } from "@copse/tree";
import { StateTimeCheck } from "./state-time.ts";

export class Violation extends Error {
  override readonly name: string = "Violation";
}

export function violate(invariant: string, what: string): never {
  throw new Violation(`${invariant}: ${what}`);
}

export interface Happened {
  readonly index: number;
  readonly zxid: number;
  readonly txn: Txn;
  readonly applied: TxnResult;
  /** When the first member had the entry as committed. */
  readonly at: number;
}

interface Sniffed {
  session: string | null;
  /** Requests that extend the session, with the time of sending. */
  readonly sent: Map<number, { readonly at: number; readonly op: string }>;
  shown: number;
  /** Events up to this zxid may belong to a new subscription or restored watches. */
  floor: number;
}

/**
 * Clocks run at most ten percent fast, so a timeout takes at least this share of simulated time.
 */
const fastClock = 1.1;
/** Share of acknowledgements after which the member's log is read. */
const acknowledgedShare = 0.005;
/** A membership change may be applied up to this number of entries late. */
const appliedLagMax = 30;
/** Share of turns after which whole states are compared. */
const digestShare = 0.03;

export class Invariants implements EnsembleWatcher {
  readonly #world: World;
  ensemble!: SimulatedEnsemble;
  /** Share of commits after which the synced logs are read. */
  syncedShare = 0.02;
  /** At its first turn as leader of its term. */
  onLeader: (node: SimulatedMember) => void = () => {};
  onDelivery: (connection: ClientConnection, text: string) => void = () => {};
  /** After `reference` has applied the txn. */
  onApplied: (txn: Txn, applied: TxnResult) => void = () => {};
  /** Beginning with index 2. */
  readonly committed: Entry[] = [];
  readonly reference: Tree = new Tree();
  readonly happened: Happened[] = [];
  #digest: { readonly index: number; readonly text: string } = { index: 0, text: "" };
  /** The newest change of members, and the last entry that was committed together with it. */
  #change: { readonly index: number; readonly commit: number } = { index: 0, commit: 0 };
  readonly #compared: WeakMap<Tree, number> = new WeakMap();
  readonly #seen: Map<string, { life: number; index: number }> = new Map();
  readonly leaders: Map<number, string> = new Map();
  readonly #ends: Map<number, { readonly index: number; readonly term: number }> = new Map();
  /** By directory, as `#promised` and `#marks` are. */
  readonly #votes: Map<string, number> = new Map();
  readonly #promised: Map<string, number> = new Map();
  /** The highest mark that a stop of each member could have written. */
  readonly #marks: Map<string, number> = new Map();
  /** The number of committed entries when each directory began. */
  readonly #begun: Map<string, number> = new Map();
  /** The same, when consensus last removed each member. */
  readonly #removed: Map<string, number> = new Map();
  readonly #stateTime: StateTimeCheck = new StateTimeCheck();
  readonly #sniffed: Map<number, Sniffed> = new Map();
  /** The last sign of life of each session that its client knows, and the timeout. */
  readonly proven: Map<string, { at: number; timeoutMs: number }> = new Map();

  constructor(world: World) {
    this.#world = world;
    this.reference.index = 1;
  }

  turned(node: SimulatedMember): void {
    if (node.feeders !== null) return this.#compareSometimes(node);
    if (!this.#begun.has(node.directory)) this.#begin(node);
    this.#stateTime.look(this.ensemble, this.#world.now);
    const { raft } = node.member!.order;
    if (raft.role === "leader") {
      const known = this.leaders.get(raft.term);
      if (known === undefined) {
        this.#checkNewLeader(node);
        this.onLeader(node);
      } else if (known !== node.id)
        violate("S1", `members ${known} and ${node.id} both lead in term ${raft.term}`);
      this.leaders.set(raft.term, node.id);
      this.#checkAppendOnly(node);
    }
    if (!node.hasForgotten && raft.term < (this.#promised.get(node.directory) ?? 0))
      violate("S7", `member ${node.id} forgot a term it had promised something in`);
    const { log } = raft;
    if (
      log.lastIndex >= log.firstIndex &&
      log.term(log.firstIndex - 1)! > log.term(log.firstIndex)!
    ) {
      violate("S3", `member ${node.id} holds an entry of an older term after its snapshot`);
    }
    this.#takeCommitted(node);
    this.#checkMark(node);
    this.#compareSometimes(node);
  }

  /** An earlier removal counts for a new directory if no directory has had its id since. */
  #begin({ id, directory }: SimulatedMember): void {
    const row = this.reference.ensemble.members.find((one) => one.id === id);
    const isFree = row === undefined || row.directory === null;
    this.#begun.set(directory, isFree ? 0 : this.committed.length);
  }

  #checkMark({ id, directory, member, hasForgotten }: SimulatedMember): void {
    const { lastIndex, durablyCommitted } = member!.order;
    const mark = Math.max(this.#marks.get(directory) ?? 0, durablyCommitted);
    this.#marks.set(directory, mark);
    if (lastIndex < mark && !hasForgotten)
      violate(
        "S25",
        `the log of member ${id} ends before entry ${mark}, which it could have marked`,
      );
  }

  refused(refusal: PeerRefusal): void {
    const { kind, member } = refusal;
    if (kind !== "own-loss" && kind !== "older-copy" && kind !== "other-history") return;
    const accused = refusal.kind === "own-loss" ? refusal.own : member;
    if (kind === "other-history" || !this.ensemble.node(accused).hasForgotten)
      violate("S25", `member ${accused} is refused without cause: ${kind}`);
  }

  /** The members' own reports must agree with these checks. */
  traced(node: SimulatedMember, event: TraceEvent): void {
    if (event.kind === "members-differ")
      violate("S6", `member ${node.id} says that member ${event.peer} holds another tree`);
    const elected = event.kind === "elected" ? this.leaders.get(event.term) : undefined;
    if (elected !== undefined && elected !== node.id)
      violate("S1", `member ${node.id} says that it leads in a term of member ${elected}`);
  }

  #compareSometimes(node: SimulatedMember): void {
    const { tree } = node.member!;
    if (tree.index !== this.reference.index || !this.#world.random.chance(digestShare)) return;
    // Most turns apply nothing, and comparing the same state again took a tenth of a run.
    if (this.#compared.get(tree) === tree.index) return;
    this.#compared.set(tree, tree.index);
    this.compare(node);
  }

  compare(node: SimulatedMember): void {
    const { tree } = node.member!;
    const { index } = this.reference;
    if (this.#digest.index !== index) this.#digest = { index, text: digestOf(this.reference) };
    // Only its own build can read a tree.
    const build = { digestOf, ...node.build };
    if (build.digestOf(tree) !== this.#digest.text)
      violate("S6", `member ${node.id} has another state than entry ${tree.index} gives`);
  }

  sent(from: SimulatedMember, _to: string, sent: PeerMessage): void {
    if (sent.kind !== "raft") return;
    const { kind, term, to, isRejected, index } = sent.message;
    if (kind === "vote-reply" && !isRejected) {
      const key = `${from.directory} ${term}`;
      const known = this.#votes.get(key);
      if (known !== undefined && known !== to)
        violate("S1", `member ${from.id} voted twice in term ${term}`);
      this.#votes.set(key, to);
      this.#promise(from, term);
    } else if (kind === "append-reply" && !isRejected) {
      this.#promise(from, term);
      if (this.#world.random.chance(acknowledgedShare)) this.#checkAcknowledged(from, term, index);
    }
  }

  toServer(connection: ClientConnection, text: string): void {
    const sniffed = this.#sniff(connection);
    for (const message of messagesOf(text)) {
      const op = String(message["op"]);
      sniffed.sent.set(message["id"] as number, { at: this.#world.now, op });
    }
  }

  toClient(connection: ClientConnection, text: string): void {
    this.onDelivery(connection, text);
    const sniffed = this.#sniff(connection);
    for (const message of messagesOf(text)) {
      const zxid = (message["zxid"] as number | undefined) ?? 0;
      if (typeof message["id"] === "number") this.#replied(sniffed, message["id"], zxid, message);
      else if ("change" in message || (typeof message["path"] === "string" && "event" in message)) {
        if (zxid <= sniffed.shown && zxid > sniffed.floor)
          violate("S14", `an event of zxid ${zxid} after a reply that shows ${sniffed.shown}`);
      } else if ("nodes" in message) sniffed.floor = Math.max(sniffed.floor, sniffed.shown);
    }
  }

  #replied(sniffed: Sniffed, id: number, zxid: number, message: Record<string, unknown>): void {
    const request = sniffed.sent.get(id);
    sniffed.sent.delete(id);
    const { error, session } = message;
    if (request?.op === "connect" && session !== undefined && session !== null) {
      const { id: name, timeout } = session as { id: string; timeout: number };
      sniffed.session = name;
      this.proven.set(name, { at: request.at, timeoutMs: timeout });
    }
    const isFollow =
      request?.op === "subscribe" || request?.op === "restoreWatches" || request?.op === "connect";
    if (isFollow) sniffed.floor = Math.max(sniffed.floor, zxid, sniffed.shown);
    const isAgain = zxid < sniffed.shown;
    sniffed.shown = Math.max(sniffed.shown, zxid);
    if (
      sniffed.session === null ||
      request === undefined ||
      error !== undefined ||
      request.op !== "ping" ||
      isAgain
    )
      return;
    const proven = this.proven.get(sniffed.session);
    if (proven !== undefined) proven.at = Math.max(proven.at, request.at);
  }

  /** A leader only appends to its own log (S2). */
  #checkAppendOnly(node: SimulatedMember): void {
    const { log, term } = node.member!.order.raft;
    const end = this.#ends.get(term);
    // Entries that a snapshot replaced were committed.
    const isGone =
      end !== undefined && end.index >= log.firstIndex - 1 && log.term(end.index) !== end.term;
    if (isGone)
      violate("S2", `the leader of term ${term} lost or changed its own entry ${end.index}`);
    this.#ends.set(term, { index: log.lastIndex, term: log.term(log.lastIndex)! });
  }

  #promise({ id, directory }: SimulatedMember, term: number): void {
    const isFirst = directory === `directory-${id}`;
    if (!isFirst && (this.#removed.get(id) ?? 0) <= this.#begun.get(directory)!)
      violate("S26", `member ${id} takes part with a new directory, and was not removed before`);
    this.#promised.set(directory, Math.max(this.#promised.get(directory) ?? 0, term));
  }

  #checkNewLeader(node: SimulatedMember): void {
    const { log, term } = node.member!.order.raft;
    const last = this.committed[this.committed.length - 1];
    if (last === undefined || last.index < log.firstIndex || last.term >= term) return;
    if (log.term(last.index) !== last.term)
      violate("S5", `the leader of term ${term} lacks entry ${last.index}, which is committed`);
  }

  #takeCommitted(node: SimulatedMember): void {
    const { log } = node.member!.order.raft;
    const seen = this.#seen.get(node.id);
    const from = Math.max(log.firstIndex, seen?.life === node.life ? seen.index + 1 : 0);
    if (from > log.committed) return;
    // A single member may drop entries from its memory in the turn in which it commits them.
    const unseen = this.committed.length + 2;
    if (unseen < from && node.member!.order.raft.members.progress.size === 1)
      for (const entry of this.#durable(node).entries)
        if (entry.index >= unseen && entry.index < from) this.#take(entry, log.committed);
    for (const entry of log.slice(from, log.committed + 1)) {
      const known = this.committed[entry.index - 2];
      if (known === undefined) this.#take(entry, log.committed);
      else if (
        known.term !== entry.term ||
        payloadText(known.payload) !== payloadText(entry.payload)
      ) {
        violate(
          "S3",
          `entry ${entry.index} of term ${entry.term} is committed on member ${node.id}, and of term ${known.term} elsewhere`,
        );
      }
    }
    this.#seen.set(node.id, { life: node.life, index: log.committed });
  }

  #take(entry: Entry, commit: number): void {
    if (entry.index !== this.committed.length + 2)
      violate("S3", `entry ${entry.index} is committed after ${this.committed.length + 1}`);
    this.committed.push(entry);
    if (entry.change !== null) this.#change = { index: entry.index, commit };
    for (const { kind, member } of entry.change?.changes ?? [])
      if (kind === "remove") this.#removed.set(String(member), this.committed.length);
    const { payload, time } = orderedEntry(entry);
    const excess = this.#stateTime.excess({ time, term: entry.term }, this.#world.now);
    if (excess > 0)
      violate(
        "S22",
        `the time of entry ${entry.index} is ${Math.round(excess)} ms later than clocks have run`,
      );
    for (const txn of payload === "" ? [] : decodeTxns(txnsOf(payload))) {
      const applied = apply(this.reference, txn, time, entry.term);
      this.happened.push({
        index: entry.index,
        zxid: applied.zxid,
        txn,
        applied,
        at: this.#world.now,
      });
      this.onApplied(txn, applied);
      if (txn.kind === "expire" && applied.outcome === "done") this.#checkExpiry(txn.session);
    }
    this.reference.index = entry.index;
    if (this.#world.random.chance(this.syncedShare)) this.#checkSynced(entry);
  }

  #checkExpiry(session: string): void {
    const proven = this.proven.get(session);
    if (proven === undefined) return;
    const least = proven.timeoutMs / fastClock;
    const passed = this.#world.now - proven.at;
    if (passed < least)
      violate(
        "S13",
        `session ${session} expired ${Math.round(passed)} ms after a sign of life; its timeout is ${proven.timeoutMs}`,
      );
  }

  /** An acknowledged entry is on the member's disk, synced. */
  #checkAcknowledged(node: SimulatedMember, term: number, index: number): void {
    const { raft } = node.member!.order;
    if (raft.term !== term || index > raft.log.lastIndex || node.isRotten) return;
    const held = this.#durable(node);
    if (
      held.snapshot.index < index &&
      (held.entries[held.entries.length - 1]?.index ?? 0) < index
    ) {
      violate("S4", `member ${node.id} acknowledged entry ${index}, and its disk has not`);
    }
  }

  /** A committed entry is on the synced logs of a quorum. */
  #checkSynced(entry: Entry): void {
    const shown = this.ensemble.nodes.find(
      (node) => node.isUp && node.member!.order.raft.log.committed >= entry.index,
    );
    if (shown === undefined) return;
    const { order } = shown.member!;
    // A membership change may be applied a little late, so one of the newest configurations must
    // fit.
    const faults = new Set<string>();
    // It can't have been applied before the commit that covers it, however long that is.
    const isLagging = entry.index <= this.#change.commit;
    const oldest = Math.min(
      entry.index - appliedLagMax + 1,
      isLagging ? this.#change.index - 1 : entry.index,
    );
    for (let at = entry.index; at >= Math.max(1, oldest); at--) {
      const fault = this.#quorumFault(entry, order.configuration(at));
      if (fault === null) return;
      faults.add(fault);
    }
    violate("S4", [...faults].join("; "));
  }

  #quorumFault(entry: Entry, { voters, outgoing }: Configuration): string | null {
    for (const group of [voters, outgoing]) {
      const holding = group.filter((id) => {
        const node = this.ensemble.node(String(id));
        // The member reports the loss.
        if (node.isRotten) return true;
        const held = this.#durable(node);
        return (
          held.snapshot.index >= entry.index ||
          held.entries.some(({ index, term }) => index === entry.index && term === entry.term)
        );
      });
      if (group.length > 0 && holding.length * 2 <= group.length) {
        return `entry ${entry.index} counts as committed, and only ${holding.length} of ${group.length} have it on disk`;
      }
    }
    return null;
  }

  #durable(node: SimulatedMember): Pick<ReturnType<typeof recover>, "snapshot" | "entries"> {
    return recover(node.disk.durableCopy(), node.directory, () => {});
  }

  #sniff({ number }: ClientConnection): Sniffed {
    const known = this.#sniffed.get(number);
    if (known !== undefined) return known;
    const fresh = {
      session: null,
      sent: new Map<number, { at: number; op: string }>(),
      shown: 0,
      floor: 0,
    };
    this.#sniffed.set(number, fresh);
    return fresh;
  }
}

function messagesOf(text: string): Record<string, unknown>[] {
  const parsed = JSON.parse(text) as Record<string, unknown> | Record<string, unknown>[];
  return Array.isArray(parsed) ? parsed : [parsed];
}
