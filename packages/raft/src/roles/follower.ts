/**
 * A follower copies the log of its term's leader (paper, 5.3), and passes requests on to it.
 *
 * Invariants:
 * - It commits only entries that it knows to equal the leader's. Its log may go on beyond them with
 *   entries of a deposed leader.
 * - It lasts no longer than one term, so no offer and no sync counts in a later term (R13).
 */
import { Electorate } from "../electorate.ts";
import { type MemberId, nobody, type SnapshotHead } from "../entry.ts";
import type { LocalState } from "../local-state.ts";
import { isFromLeader, type Message, type StepResult } from "../message.ts";
import { ElectionTimer } from "./election.ts";

export class FollowerRole {
  readonly name = "follower" as const;
  lead: MemberId = nobody;
  readonly timer: ElectionTimer;
  /** Up to this index, appends have shown that the log equals the leader's. */
  written = 0;
  /** The part of `written` that is durable. */
  #synced = 0;
  #offer = 0;
  readonly #local: LocalState;

  constructor(local: LocalState) {
    this.#local = local;
    this.timer = new ElectionTimer(local.options);
  }

  receive(received: Message): StepResult {
    const local = this.#local;
    const { kind, from, index, context } = received;
    if (isFromLeader(kind)) {
      this.lead = from;
      this.timer.restart();
    }
    switch (kind) {
      case "append":
        local.sendAfterStore("append-reply", from, this.#append(received));
        break;
      case "snapshot":
        if (received.snapshot !== null) this.#catchUp(received.snapshot);
        local.sendAfterStore("append-reply", from, { index: local.log.committed });
        break;
      case "heartbeat":
        local.log.commit(received.commit);
        local.send("heartbeat-reply", from, { context });
        break;
      case "commit-offer":
        this.#offer = Math.max(this.#offer, index);
        this.#commitOffered();
        break;
      case "read-index-reply":
        local.reads.push({ index, context });
        break;
      case "forget-leader":
        // A lease rests on the promise to ignore candidates for a whole timeout.
        if (local.options.reads !== "lease") this.lead = nobody;
        break;
      case "propose":
      case "read-index":
      case "transfer-leader":
        return this.#forward(received);
    }
    return "done";
  }

  synced(index: number): void {
    this.#synced = index;
    this.#commitOffered();
  }

  /** Takes entries only after an entry that both logs have (R2), and returns the reply. */
  #append({ index, logTerm, entries, commit }: Message): Partial<Message> {
    const { log } = this.#local;
    // That entry may be compacted, but the leader has all that is committed (R3).
    if (index < log.committed) return { index: log.committed };
    const before = { index, term: logTerm };
    if (!log.has(before)) {
      const hint = log.lastWithin(before);
      return { isRejected: true, index, hint: hint.index, logTerm: hint.term };
    }
    const end = index + entries.length;
    for (const entry of entries) this.#local.put(entry);
    log.commit(Math.min(commit, end));
    this.written = Math.max(this.written, end);
    return { index: end };
  }

  /**
   * A log that has the snapshot's last entry stays, because the leader may have counted the entries
   * after it (R8).
   */
  #catchUp(snapshot: SnapshotHead): void {
    const { id, log } = this.#local;
    if (!new Electorate(snapshot.configuration).has(id)) return;
    log.commitIfPresent(snapshot);
    if (snapshot.index > log.committed) this.#local.install(snapshot);
  }

  /** This disk completes the majority that the offer has counted (R13). */
  #commitOffered(): void {
    const { log, term } = this.#local;
    log.commitIfPresent({ index: Math.min(this.#offer, this.#synced), term });
  }

  /** Any leader may serve a proposal or a read, but a hand-over is meant for this term's leader. */
  #forward({ kind, from, proposals, context }: Message): StepResult {
    if (this.lead === nobody) return kind === "propose" ? "dropped" : "done";
    const term = kind === "transfer-leader" ? this.#local.term : 0;
    this.#local.send(kind, this.lead, { from, term, proposals, context });
    return "done";
  }
}
