/**
 * The table of members in the replicated state, and the znode that shows it. `reconfig` sets the
 * intended members. The coordinator then changes the consensus group, and records its progress with
 * `configure`.
 *
 * Invariants:
 * - The table never loses its last voter.
 * - Only a reconfig, or a step of a replacement, increases `version`.
 * - A member is bound to its first data directory until it is removed.
 */
import type { EngineName } from "@copse/protocol";

export interface MemberRow {
  readonly id: string;
  /** `leaving` lasts until the consensus group has removed the member. */
  readonly role: "voter" | "observer" | "leaving";
  readonly isVoting: boolean;
  /** "" until the member has reported it. */
  readonly url: string;
  readonly peer: string;
  /** For ZooKeeper's clients, if a reconfig gave it. */
  readonly zookeeper?: string;
  /** The address with which it was last started. */
  readonly startPeer?: string;
  /** The newest entry stored durably. A data directory that ends before it is an older copy. */
  readonly acknowledged?: number;
  /** Null until it has connected. The member is bound to this directory until it is removed. */
  readonly directory: string | null;
  readonly isUp: boolean;
  /** Accepts no clients and does not lead. */
  readonly isDrained?: true;
  /** The newest format of entries that it reads. Absent for 2 or less. */
  readonly reads?: number;
  /** While it is leaving: the empty directory and the role with which it will be added again. */
  readonly successor?: { readonly directory: string; readonly role: "voter" | "observer" };
  /** From then on, until it has its data and its role. */
  readonly isCatchingUp?: true;
  /** How often the coordinator has replaced it, and the state's time of the newest replacement. */
  readonly replaced?: { readonly count: number; readonly time: number };
}

/**
 * A move to another ordering engine. Until it ends, no txn changes the state, so that both engines
 * have the same one.
 */
export interface Migration {
  readonly to: EngineName;
  /** Tells the other engine where the state is. This one is then left permanently. */
  readonly ticket?: string;
}

export interface EnsembleTable {
  /** "" before there is a cluster. */
  readonly cluster: string;
  /**
   * For passwords. Absent if it is the cluster's id; a restored cluster keeps the original salt.
   */
  readonly salt?: string;
  readonly version: number;
  readonly leader: string;
  /** True if the consensus group matches the table, except for voters that are catching up. */
  readonly isSettled: boolean;
  readonly nextLeader?: string;
  readonly migration?: Migration;
  /** Sorted by id. */
  readonly members: readonly MemberRow[];
}

export const noEnsemble: EnsembleTable = {
  cluster: "",
  version: 0,
  leader: "",
  isSettled: true,
  members: [],
};

export const configPath = "/copse/config";

export function isStaying({ role }: MemberRow): boolean {
  return role !== "leaving";
}

export type ShownRole = "leader" | "follower" | "observer";

export function shownRole({ id, isVoting }: MemberRow, leader: string): ShownRole {
  return id === leader ? "leader" : isVoting ? "follower" : "observer";
}

export interface ConfiguredMember {
  readonly id: string;
  readonly role: ShownRole;
  readonly url: string;
  readonly peer: string;
  readonly state: "up" | "down";
  readonly drained?: true;
}

export interface ShownConfig {
  readonly members: readonly ConfiguredMember[];
  readonly leader: string;
  readonly version: number;
}

export function configOf({ members, leader, version }: EnsembleTable): ShownConfig {
  const shown = members.filter(isStaying).map(
    (row): ConfiguredMember => ({
      id: row.id,
      role: shownRole(row, leader),
      url: row.url,
      peer: row.peer,
      state: row.isUp ? "up" : "down",
      ...(row.isDrained === true ? { drained: true } : {}),
    }),
  );
  return { members: shown, leader, version };
}

export function encodeConfig(table: EnsembleTable): string {
  return JSON.stringify(configOf(table));
}

export function decodeConfig(text: string): ShownConfig {
  return JSON.parse(text) as ShownConfig;
}
