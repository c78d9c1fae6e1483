/** If only users of this machine can reach a member, addresses have no budgets. */
import {
  type BudgetLimits,
  type ClassBudget,
  type ClassBudgets,
  type IdentityClass,
  openBudgets,
  openClassBudget,
} from "@copse/replica";
import { heapLimit } from "../heap-limit.ts";

export interface ServerBudgets extends BudgetLimits {
  /** Fewer if the host allows fewer files. */
  readonly connections: number;
  readonly connectionsPerAddress: number;
  readonly derivationsPerAddress: number;
  readonly superFailuresPerMinute: number;
  readonly tokenFailuresPerMinute: number;
}

/** Of the heap's limit, because requests exist in several copies until they are durable. */
const heapShare = 8;
const addressShare = 4;

const heldBytes: number = Math.max(67_108_864, Math.floor(heapLimit / heapShare));

/** If strangers can reach the port. */
export const defaultBudgets: ServerBudgets = {
  receivedBytes: heldBytes,
  receivedBytesPerAddress: Math.floor(heldBytes / addressShare),
  unsentBytes: heldBytes,
  unsentBytesPerAddress: Math.floor(heldBytes / addressShare),
  followedBytes: heldBytes,
  followedBytesPerAddress: Math.floor(heldBytes / addressShare),
  replyBytesPerAddress: Math.floor(heldBytes / addressShare),
  sessionsPerAddress: 5_000,
  subscriptionsAnonymous: 500,
  requestsPerSecond: 5_000,
  requestsBurst: 20_000,
  bytesPerSecond: 16_777_216,
  bytesBurst: 67_108_864,
  stallMs: 30_000,
  connections: 50_000,
  connectionsPerAddress: 5_000,
  derivationsPerAddress: 500,
  superFailuresPerMinute: 30,
  tokenFailuresPerMinute: 300,
};

/**
 * For one identity, if strangers can reach the port. An anonymous address may have many users, a
 * name has one.
 */
export const defaultClassBudgets: ClassBudgets = {
  anonymous: {
    connections: 5_000,
    watches: 500_000,
    subscriptions: 10_000,
    receivedBytes: Math.floor(heldBytes / addressShare),
    unsentBytes: Math.floor(heldBytes / addressShare),
    sessions: Number.POSITIVE_INFINITY,
    znodes: 100_000,
    createdBytes: 268_435_456,
    ephemerals: 10_000,
    changesPerTxn: 1_000,
    requestsPerSecond: 20_000,
    requestsBurst: 80_000,
    bytesPerSecond: 67_108_864,
    bytesBurst: 268_435_456,
  },
  authenticated: {
    connections: 2_000,
    watches: 200_000,
    subscriptions: 50_000,
    receivedBytes: Math.floor(heldBytes / addressShare),
    unsentBytes: Math.floor(heldBytes / addressShare),
    sessions: 1_000,
    znodes: 100_000,
    createdBytes: 268_435_456,
    ephemerals: 10_000,
    changesPerTxn: 5_000,
    requestsPerSecond: 10_000,
    requestsBurst: 40_000,
    bytesPerSecond: 33_554_432,
    bytesBurst: 134_217_728,
  },
  admin: openClassBudget,
};

export function classBudgetsOf(
  given: Partial<Record<IdentityClass, Partial<ClassBudget>>>,
  isTrusting: boolean,
): ClassBudgets {
  const of = (kind: IdentityClass): ClassBudget => ({
    ...(isTrusting ? openClassBudget : defaultClassBudgets[kind]),
    ...given[kind],
  });
  return { anonymous: of("anonymous"), authenticated: of("authenticated"), admin: of("admin") };
}

export function budgetsOf(given: Partial<ServerBudgets>, isTrusting: boolean): ServerBudgets {
  const { receivedBytes, unsentBytes, followedBytes, connections } = defaultBudgets;
  const none = Number.POSITIVE_INFINITY;
  const trusting: ServerBudgets = {
    ...openBudgets,
    receivedBytes,
    unsentBytes,
    followedBytes,
    connections,
    connectionsPerAddress: none,
    derivationsPerAddress: none,
    superFailuresPerMinute: 1_000,
    tokenFailuresPerMinute: none,
  };
  return { ...(isTrusting ? trusting : defaultBudgets), ...given };
}

/** On loopback, a burst has no limit by default, so a rate alone never refuses anything. */
export function* idleRates(budgets: ServerBudgets, classes: ClassBudgets): Generator<string> {
  const byClass = Object.entries(classes).map(([kind, one]) => [`classes.${kind}`, one] as const);
  for (const [name, limits] of [["budgets", budgets] as const, ...byClass])
    for (const unit of ["requests", "bytes"] as const)
      if (Number.isFinite(limits[`${unit}PerSecond`]) && !Number.isFinite(limits[`${unit}Burst`]))
        yield `${name}.${unit}PerSecond has no effect: set ${name}.${unit}Burst too`;
}

export function shownBudgets(
  budgets: ServerBudgets,
  classes: ClassBudgets,
): Readonly<Record<string, number>> {
  const byClass = Object.entries(classes).flatMap(([kind, budget]) =>
    Object.entries(budget).map(([name, value]) => [`${kind}.${name}`, value] as const),
  );
  return { ...budgets, ...Object.fromEntries(byClass) };
}
