/**
 * Gathers a member's work into Readys, and remembers what each of them makes durable.
 *
 * Invariant: a sync counts only for the role that wrote it. When a slow write ends, a later leader
 * may have replaced those entries with others that have the same indexes.
 */
import type { HardState, MemberId, SnapshotHead } from "./entry.ts";
import type { LocalState } from "./local-state.ts";
import type { Ready } from "./ready.ts";
import type { CurrentRole } from "./roles/role.ts";

interface AwaitedSync {
  readonly number: number;
  readonly role: CurrentRole;
  readonly written: number;
  readonly snapshot: SnapshotHead | null;
}

export class Readys {
  readonly #local: LocalState;
  /** Oldest first. Heartbeats add nothing, so the host's limit of unsynced writes bounds it. */
  readonly #awaited: AwaitedSync[] = [];
  // These describe the last Ready.
  #number = 0;
  #role: CurrentRole;
  #lead: MemberId;
  #written = 0;
  #hardState: HardState;

  constructor(local: LocalState, role: CurrentRole) {
    this.#local = local;
    this.#role = role;
    this.#lead = role.lead;
    this.#hardState = local.hardState;
  }

  /** A new term comes with a new role, and a vote or a follower's entries come with a reply. */
  hasWork(role: CurrentRole): boolean {
    const { log, backlog, messages, messagesAfterStore, reads } = this.#local;
    return (
      messages.length > 0 ||
      messagesAfterStore.length > 0 ||
      reads.length > 0 ||
      backlog.hasEntriesToStore ||
      backlog.hasEntriesToApply ||
      // A snapshot raises the commit too.
      log.committed !== this.#hardState.commit ||
      role !== this.#role ||
      role.lead !== this.#lead
    );
  }

  take(role: CurrentRole): Ready {
    const local = this.#local;
    const { backlog, hardState, messages, messagesAfterStore, reads } = local;
    const {
      entriesToStore: entries,
      snapshotToStore: snapshot,
      entriesToApply: committed,
    } = backlog;
    const { name, lead, written } = role;
    const before = this.#hardState;
    const number = ++this.#number;
    const hasPromised = hardState.term !== before.term || hardState.vote !== before.vote;
    const ready: Ready = {
      number,
      soft: name !== this.#role.name || lead !== this.#lead ? { lead, role: name } : null,
      hardState: hasPromised || hardState.commit !== before.commit ? hardState : null,
      reads,
      entries,
      snapshot,
      committed,
      messages,
      messagesAfterStore,
      mustStore: hasPromised || entries.length > 0 || snapshot !== null,
    };
    if (role !== this.#role || written !== this.#written || snapshot !== null)
      this.#awaited.push({ number, role, written, snapshot });
    this.#role = role;
    this.#lead = lead;
    this.#written = written;
    this.#hardState = hardState;
    backlog.handOut(committed);
    local.messages = [];
    local.messagesAfterStore = [];
    local.reads = [];
    return ready;
  }

  persisted(number: number, current: CurrentRole): void {
    while (this.#awaited.length > 0 && this.#awaited[0]!.number <= number) {
      const { role, written, snapshot } = this.#awaited.shift()!;
      if (snapshot !== null) this.#local.backlog.finishSnapshot(snapshot.index);
      if (role === current) current.synced(written);
    }
  }
}
