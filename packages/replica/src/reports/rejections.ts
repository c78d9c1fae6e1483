/**
 * The values that this member's subscribers have rejected without being asked.
 *
 * Invariant: a rejection counts only while its value is the present one, and its connection still
 * follows the znode. So there are never many more than subscriptions.
 */
import type { RejectedValue } from "@copse/protocol";
import type { ValueReport } from "@copse/protocol/internal";
import type { Connection } from "../connections/connection.ts";
import type { Subscriptions } from "../following/subscriptions.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import type { AccessPolicy } from "../sessions/policy.ts";
import type { ParticipantsState } from "./participants.ts";
import { reporterOf } from "./reasons.ts";

interface ReportedRejection {
  readonly mzxid: number;
  /** With the reason of each. */
  readonly connections: Map<Connection, string>;
}

/** `count` includes one for each of `reporters`, the addresses of anonymous visitors. */
export interface CountedRejection extends RejectedValue {
  readonly reporters?: readonly string[];
}

interface RejectionsState extends Pick<ParticipantsState, "tree"> {
  readonly policy: Pick<AccessPolicy, "isExposed" | "isOutsider">;
  readonly subscriptions: Pick<Subscriptions, "followers">;
  readonly visibility: Pick<VisibilityCheck, "mayRead">;
}

type RejectingShare = NonNullable<RejectedValue["share"]>;

/** Values in one answer. */
const rejectedValuesMax = 100;

export class Rejections {
  readonly #state: RejectionsState;
  readonly #follows: (connection: Connection, path: string) => boolean;
  readonly #byPath: Map<string, ReportedRejection> = new Map();

  constructor(state: RejectionsState, follows: (connection: Connection, path: string) => boolean) {
    this.#state = state;
    this.#follows = follows;
  }

  note(connection: Connection, { path, mzxid, rejected: reason, of }: ValueReport): void {
    const known = this.#byPath.get(path);
    // Another tab of the connection may still reject it.
    if (reason === null && of === 1) known?.connections.delete(connection);
    if (reason === null || mzxid !== this.#state.tree.find(path)?.mzxid) return;
    if (!this.#follows(connection, path)) return;
    if (known?.mzxid === mzxid) known.connections.set(connection, reason);
    else this.#byPath.set(path, { mzxid, connections: new Map([[connection, reason]]) });
  }

  has(connection: Connection, path: string): boolean {
    const known = this.#byPath.get(path);
    return (
      known?.connections.has(connection) === true &&
      known.mzxid === this.#state.tree.find(path)?.mzxid
    );
  }

  /** Once for each value and subscriber. */
  get count(): number {
    this.prune();
    return [...this.#byPath.values()].reduce((sum, { connections }) => sum + connections.size, 0);
  }

  /** Each of `shares` gets a further row without a vote, even if nobody here rejects it. */
  valuesWith(shares: readonly string[]): readonly CountedRejection[] {
    const values = this.#values;
    const counted = [...new Set(shares)].slice(0, rejectedValuesMax).map((path) => {
      const mzxid = this.#state.tree.find(path)?.mzxid ?? 0;
      return { path, mzxid, count: 0, reason: "", share: this.#shareOf(path) };
    });
    return [...values, ...counted];
  }

  #shareOf(path: string): RejectingShare {
    const { subscriptions, policy, tree, visibility } = this.#state;
    const acl = tree.find(path)?.acl;
    const mayRead = ({ caller }: Connection): boolean =>
      acl !== undefined && visibility.mayRead(path, acl, caller);
    const rejecting = [...(this.#byPath.get(path)?.connections.keys() ?? [])];
    const subscribers = new Set(rejecting);
    for (const { connection, withData } of subscriptions.followers.at(path))
      if (withData && connection.reports !== false && mayRead(connection))
        subscribers.add(connection);
    const programs = rejecting.filter(
      ({ hasOrigin, caller }) =>
        !hasOrigin &&
        caller.identities.some(
          ({ scheme, id }) => scheme === "x509" || (scheme === "token" && !policy.isOutsider(id)),
        ),
    );
    return {
      subscribers: subscribers.size,
      rejecting: rejecting.length,
      programs: programs.length,
    };
  }

  get #values(): readonly CountedRejection[] {
    this.prune();
    const values = [...this.#byPath].map(([path, { mzxid, connections }]) => {
      const all = [...connections].map(
        ([one, reason]) => [reporterOf(one, this.#state.policy), reason] as const,
      );
      const others = all.filter(([reporter]) => reporter === "");
      const reporters = [...new Set(all.flatMap(([reporter]) => reporter || []))];
      const [, reason] = others[0] ?? all[0]!;
      return { path, mzxid, count: others.length + reporters.length, reason, reporters };
    });
    return values.sort((a, b) => b.count - a.count).slice(0, rejectedValuesMax);
  }

  prune(): void {
    for (const [path, { mzxid, connections }] of this.#byPath) {
      if (mzxid !== this.#state.tree.find(path)?.mzxid) connections.clear();
      for (const one of connections.keys()) if (!this.#follows(one, path)) connections.delete(one);
      if (connections.size === 0) this.#byPath.delete(path);
    }
  }
}

/** Joins the answers of all members and edges. The values with the most votes come first. */
export function summed(values: readonly CountedRejection[]): readonly RejectedValue[] {
  const byPath = new Map<
    string,
    { value: RejectedValue; others: number; reporters: Set<string> }
  >();
  const shares = new Map<string, { readonly share: RejectingShare }>();
  for (const { reporters = [], share, ...value } of values) {
    if (share !== undefined) {
      shares.set(value.path, { share: sumOf(share, shares.get(value.path)?.share) });
      continue;
    }
    const known = byPath.get(value.path) ?? { value, others: 0, reporters: new Set() };
    byPath.set(value.path, known);
    if (known.others === 0) known.value = value;
    known.others += value.count - reporters.length;
    for (const reporter of reporters) known.reporters.add(reporter);
  }
  return [...byPath.values()]
    .map(({ value, others, reporters: { size } }) => ({
      ...value,
      count: others + size,
      ...shares.get(value.path),
      ...(size === 0 ? {} : { anonymous: size }),
    }))
    .sort((a, b) => b.count - a.count)
    .slice(0, rejectedValuesMax);
}

function sumOf(one: RejectingShare, other: RejectingShare | undefined): RejectingShare {
  if (other === undefined) return one;
  return {
    subscribers: one.subscribers + other.subscribers,
    rejecting: one.rejecting + other.rejecting,
    programs: one.programs + other.programs,
  };
}
