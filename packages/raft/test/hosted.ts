/**
 * One member whose peers are played by the test. Its log begins after entry 1 of term 1, it is
 * member 1, and it has the voters 1, 2 and 3 unless the test says otherwise.
 */

import {
  type Configuration,
  type Entry,
  emptyConfiguration,
  type HardState,
  type MemberChange,
  type MembershipChange,
  type Message,
  type MessageKind,
  message,
  Raft,
  type RaftOptions,
} from "../src/index.ts";
import type { ReadState } from "../src/ready.ts";
import { options } from "./options.ts";

export interface HostedSetup extends Partial<Configuration>, Partial<HardState> {
  /** The terms of the entries from index 2 on. */
  readonly terms?: readonly number[];
  readonly options?: Partial<RaftOptions>;
}

export function entryAt(index: number, term: number, payload = ""): Entry {
  return { index, term, kind: "normal", payload, change: null };
}

export function changeOf(kind: MemberChange["kind"], ...members: number[]): MembershipChange {
  return { transition: "auto", changes: members.map((member) => ({ kind, member })) };
}

export function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, at) => at + 1);
}

/** Such as "append 2 after 3: 4,5" or "heartbeat 3". */
export function brief(messages: readonly Message[]): string[] {
  return messages.map(({ kind, to, index, entries }) =>
    kind === "append"
      ? `append ${to} after ${index}: ${entries.map((entry) => entry.index)}`.trim()
      : `${kind} ${to}`,
  );
}

export class Hosted {
  readonly raft: Raft;
  readonly reads: ReadState[] = [];
  /** The context of the newest heartbeat that it has sent. */
  round = "";

  constructor({
    terms = [],
    options: own,
    term,
    vote = 0,
    commit = 1,
    ...members
  }: HostedSetup = {}) {
    const configuration = { ...emptyConfiguration, voters: [1, 2, 3], ...members };
    const snapshot: RaftOptions["snapshot"] = () => {
      const { applied } = this.raft.log;
      return { index: applied, term: this.raft.log.term(applied)!, configuration };
    };
    this.raft = new Raft(
      { ...options, id: 1, checksQuorum: false, preVotes: false, snapshot, ...own },
      {
        hardState: { term: term ?? terms.at(-1) ?? 1, vote, commit },
        base: { index: 1, term: 1 },
        configuration,
        entries: terms.map((term, at) => entryAt(at + 2, term)),
      },
    );
    this.settle();
  }

  /** Stores and applies all that is ready, and returns the messages. */
  settle(): Message[] {
    const sent: Message[] = [];
    for (; this.raft.hasReady; this.raft.advance()) {
      const ready = this.raft.ready();
      sent.push(...ready.messages, ...ready.messagesAfterStore);
      this.reads.push(...ready.reads);
      for (const { change } of ready.committed) if (change !== null) this.raft.applyChange(change);
    }
    this.round = sent.findLast(({ kind }) => kind === "heartbeat")?.context ?? this.round;
    return sent;
  }

  /** The message is of the member's own term, unless `fields` has another. */
  hear(kind: MessageKind, from: number, fields: Partial<Message> = {}): Message[] {
    this.raft.step(message(kind, fields, from, 1, this.raft.term));
    return this.settle();
  }

  tick(count = 1): Message[] {
    return upTo(count).flatMap(() => {
      this.raft.tick();
      return this.settle();
    });
  }

  propose(payload = "x"): Message[] {
    this.raft.propose(payload);
    return this.settle();
  }

  read(context: string): Message[] {
    this.raft.read(context);
    return this.settle();
  }

  /** That member answers a heartbeat, by default the newest. */
  echo(from: number, context: string = this.round): Message[] {
    return this.hear("heartbeat-reply", from, { context });
  }

  /** Each of these members acknowledges the whole log. */
  acknowledge(...members: number[]): Message[] {
    const index = this.raft.log.lastIndex;
    return members.flatMap((from) => this.hear("append-reply", from, { index }));
  }

  get peers(): number[] {
    return [...this.raft.members.progress.keys()].filter((member) => member !== 1);
  }
}

/** It has won an election, and no peer has answered its first append. */
export function newLeader(setup: HostedSetup = {}): Hosted {
  const hosted = new Hosted(setup);
  const term = hosted.raft.term + 1;
  hosted.raft.campaign();
  hosted.settle();
  for (const kind of ["pre-vote-reply", "vote-reply"] as const)
    for (const from of hosted.peers) hosted.hear(kind, from, { term });
  return hosted;
}

/** All peers have its whole log. */
export function settledLeader(setup: HostedSetup = {}): Hosted {
  const hosted = newLeader(setup);
  hosted.acknowledge(...hosted.peers);
  return hosted;
}

/** It has just heard from its leader, member 2. */
export function follower(setup: HostedSetup = {}): Hosted {
  const hosted = new Hosted(setup);
  hosted.hear("heartbeat", 2);
  return hosted;
}
