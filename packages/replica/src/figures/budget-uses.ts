/**
 * Lists every count that a budget, limit or quota bounds. Rates and buffers are left out, because
 * they fill within moments, so a warning could not come first.
 *
 * Invariant: the walk may pause after each user of a budget, and the state may change meanwhile.
 */
import type { Limits } from "@copse/protocol";
import type { Tree, Znode } from "@copse/tree";
import type { Budgets } from "../connections/budgets.ts";
import type { Connection } from "../connections/connection.ts";
import type { Holders, IdentityClass } from "../connections/holders.ts";
import { watchesMaxOf } from "../following/watch-table.ts";
import type { Steps } from "../steps.ts";
import type { CountedZnodes } from "./fullest-folder.ts";

export interface BudgetSources {
  readonly tree: Tree;
  readonly limits: Limits;
  readonly budgets: Budgets;
  readonly holders: Pick<Holders, "values" | "classOf">;
  readonly connections: Iterable<Connection> & { readonly size: number };
}

/** Receives one count. `limit` is null, undefined or infinite if there is none. */
export type UseListener = (
  budget: string,
  of: string,
  used: number,
  limit: number | null | undefined,
  counted?: CountedZnodes,
) => void;

export function* visitBudgets(sources: BudgetSources, note: UseListener): Steps<void> {
  yield* visitQuotas(sources.tree, note);
  yield* visitIdentities(sources, note);
  yield* visitAddresses(sources, note);
  yield* visitConnections(sources, note);
}

function* visitQuotas(tree: Tree, note: UseListener): Steps<void> {
  const next = (path: string | null) => tree.quotas.after(path).next().value;
  for (let one = next(null); one !== undefined; one = next(one.path)) {
    const { path, used, quota } = one;
    for (const unit of ["count", "bytes"] as const)
      note(`quota.${unit}`, path, used[unit], quota[unit], {
        top: path,
        unit,
        isCounted: () => true,
      });
    yield;
  }
}

function* visitIdentities({ tree, holders }: BudgetSources, note: UseListener): Steps<void> {
  const settingOf = (kind: IdentityClass, name: string): string => `classes.${kind}.${name}`;
  for (const creator of tree.creators.values()) {
    const { key } = creator;
    const { kind, limits } = holders.classOf(key);
    const isCounted = (znode: Znode): boolean => znode.creator?.key === key;
    for (const unit of ["znodes", "bytes", "ephemerals"] as const) {
      const name = unit === "bytes" ? "createdBytes" : unit;
      note(settingOf(kind, name), key, creator[unit], limits[name], { top: "/", unit, isCounted });
    }
    yield;
  }
  for (const holder of holders.values()) {
    const { key, kind, limits } = holder;
    for (const name of ["connections", "watches", "subscriptions"] as const)
      note(settingOf(kind, name), key, holder[name], limits[name]);
    note(
      settingOf(kind, "sessions"),
      key,
      tree.sessionsOf(key.replace(/^token /, "")),
      limits.sessions,
    );
    yield;
  }
}

function* visitAddresses({ budgets, connections }: BudgetSources, note: UseListener): Steps<void> {
  const { limits, total } = budgets;
  note("budgets.connections", "member", connections.size, limits.connections);
  note("budgets.followedBytes", "member", total.followedBytes, limits.followedBytes);
  for (const account of budgets.addresses) {
    for (const name of ["connections", "sessions", "followedBytes"] as const)
      note(
        `budgets.${name}PerAddress`,
        `address ${account.address}`,
        account[name],
        limits[`${name}PerAddress`],
      );
    yield;
  }
}

function* visitConnections(
  { tree, limits, budgets, connections }: BudgetSources,
  note: UseListener,
): Steps<void> {
  for (const connection of connections) {
    const { holder, session, watches, subscriptions } = connection;
    yield;
    if (holder === null) continue;
    const { key, kind } = holder;
    note("limits.watches", key, watches, watchesMaxOf(connection, limits.watches));
    note("limits.subscriptions", key, subscriptions, limits.subscriptions);
    if (kind === "anonymous")
      note(
        "budgets.subscriptionsAnonymous",
        key,
        subscriptions,
        budgets.limits.subscriptionsAnonymous,
      );
    const ephemerals = (session && tree.sessions.get(session.id)?.ephemerals.size) ?? 0;
    note("limits.ephemerals", key, ephemerals, tree.limits.ephemerals, {
      top: "/",
      unit: "ephemerals",
      isCounted: (znode) => znode.kind.owner === session?.id,
    });
  }
}
