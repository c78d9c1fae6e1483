/**
 * What a member has in every role: its term, vote, log and electorate (paper, figure 2), and the
 * output that waits for the next Ready. It doesn't know the member's role.
 *
 * Invariants:
 * - The term never falls, and only a new term clears the vote (R1, R5).
 * - Entries and snapshots enter the log through `put` and `install`, so the host stores each one.
 * - A message that promises something about the disk leaves through `sendAfterStore` (R5).
 */
import { HostBacklog } from "./backlog.ts";
import { Electorate } from "./electorate.ts";
import { type Entry, type HardState, type MemberId, nobody, type SnapshotHead } from "./entry.ts";
import { broken } from "./invariant.ts";
import { Log } from "./log.ts";
import { type Message, type MessageKind, message } from "./message.ts";
import type { RaftOptions, RaftStart } from "./options.ts";
import type { ReadState } from "./ready.ts";

export class LocalState {
  readonly id: MemberId;
  readonly options: RaftOptions;
  readonly log: Log;
  readonly backlog: HostBacklog;
  term: number;
  vote: MemberId;
  /** Follows the changes that are applied, not those that are only in the log. */
  electorate: Electorate;
  messages: Message[] = [];
  messagesAfterStore: Message[] = [];
  reads: ReadState[] = [];

  constructor(options: RaftOptions, { hardState, base, configuration, entries }: RaftStart) {
    this.id = options.id;
    this.options = options;
    this.log = new Log(base, entries);
    this.log.commit(hardState.commit);
    this.backlog = new HostBacklog(this.log, options.applyBytesMax);
    this.term = hardState.term;
    this.vote = hardState.vote;
    this.electorate = new Electorate(configuration);
  }

  get hardState(): HardState {
    return { term: this.term, vote: this.vote, commit: this.log.committed };
  }

  get isVoter(): boolean {
    return this.electorate.isVoter(this.id);
  }

  enterTerm(term: number): void {
    if (term < this.term) broken(`the term would fall from ${this.term} to ${term}`);
    if (term > this.term) this.vote = nobody;
    this.term = term;
  }

  put(entry: Entry): void {
    if (this.log.put(entry)) this.backlog.addEntry(entry.index);
  }

  install(snapshot: SnapshotHead): void {
    this.log.restartAfter(snapshot);
    this.backlog.addSnapshot(snapshot);
    this.electorate = new Electorate(snapshot.configuration);
  }

  send(kind: MessageKind, to: MemberId, fields?: Partial<Message>): void {
    this.messages.push(message(kind, fields, this.id, to, this.term));
  }

  sendAfterStore(kind: MessageKind, to: MemberId, fields?: Partial<Message>): void {
    this.messagesAfterStore.push(message(kind, fields, this.id, to, this.term));
  }
}
