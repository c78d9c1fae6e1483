/**
 * Decides which member times a session out. If the members are linked, the coordinator receives
 * every sign of life and times all sessions. With an external engine, each member times its own.
 *
 * Invariant: the coordinator takes over the sessions of a lost member with a full timeout, counted
 * from when it noticed the loss.
 */
import type { EngineName } from "@copse/protocol";
import type { Roster } from "../ensemble/roster.ts";
import type { Coordinator } from "../order/coordinator.ts";

export interface TimingState {
  readonly member: string;
  readonly outside?: EngineName;
  readonly coordinator: Coordinator;
  readonly roster: Pick<Roster, "isLinked">;
}

/**
 * Returns a unique name for the state. It ends with the client's, so that all members know that.
 */
export function connectionName(member: string, token: string, client: string): string {
  return client === "" ? `${member}.${token}` : `${member}.${token}.${client}`;
}

/** Returns "" for a connection from an older build. */
export function memberOf(connection: string): string {
  return connection.slice(0, Math.max(0, connection.indexOf(".")));
}

export function clientOf(connection: string): string {
  const end = connection.indexOf(".", connection.indexOf(".") + 1);
  return end < 0 ? "" : connection.slice(end + 1);
}

export class Timing {
  readonly #state: TimingState;

  constructor(state: TimingState) {
    this.#state = state;
  }

  /** True if each member times its own sessions. */
  get isShared(): boolean {
    return this.#state.outside !== undefined;
  }

  get isCounting(): boolean {
    return this.#state.coordinator.isHere || this.isShared;
  }

  counts(connection: string): boolean {
    const { member, outside, coordinator, roster } = this.#state;
    if (outside === undefined) return coordinator.isHere;
    const host = memberOf(connection);
    return host === member || (coordinator.isHere && !roster.isLinked(host));
  }

  /** True if a ping at this member reaches the timer of that connection's session. */
  hearsPingsOf(connection: string): boolean {
    return !this.isShared || memberOf(connection) === this.#state.member;
  }

  /** True if a decision in that term is still valid. */
  isIn(term: number): boolean {
    const { outside, coordinator } = this.#state;
    return outside === undefined ? coordinator.isHereIn(term) : coordinator.term === term;
  }
}
