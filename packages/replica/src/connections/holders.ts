/**
 * One identity's budget for all its connections to this member, by its class. An identity is a
 * token's subject or, without one, an address (an IPv6 /64 network).
 *
 * Invariant: an admitted connection has exactly one holder, which counts it with its watches and
 * subscriptions. The holder changes with the connection's identities.
 *
 * The state counts created znodes, so txns contain those limits.
 */
import { type Refusal, refuse } from "@copse/protocol";
import type { CreatorBudget } from "@copse/tree";
import type { Clock } from "../ports.ts";
import { Allowance } from "./budgets.ts";
import { Account } from "./ledger.ts";

/** Clients without a verified identity · with a token or certificate · with admin permission. */
export type IdentityClass = "anonymous" | "authenticated" | "admin";

/** Infinity for no limit. */
export interface ClassBudget {
  /** Limits on this member. */
  readonly connections: number;
  readonly watches: number;
  readonly subscriptions: number;
  readonly receivedBytes: number;
  readonly unsentBytes: number;
  /** Sessions of a token's subject in the whole ensemble. */
  readonly sessions: number;
  /** Limits in the whole ensemble, until the znodes are deleted. */
  readonly znodes: number;
  readonly createdBytes: number;
  readonly ephemerals: number;
  readonly changesPerTxn: number;
  readonly requestsPerSecond: number;
  readonly requestsBurst: number;
  readonly bytesPerSecond: number;
  readonly bytesBurst: number;
}

export type ClassBudgets = Readonly<Record<IdentityClass, ClassBudget>>;

const none = Number.POSITIVE_INFINITY;

export const openClassBudget: ClassBudget = {
  connections: none,
  watches: none,
  subscriptions: none,
  receivedBytes: none,
  unsentBytes: none,
  sessions: none,
  znodes: none,
  createdBytes: none,
  ephemerals: none,
  changesPerTxn: none,
  requestsPerSecond: none,
  requestsBurst: none,
  bytesPerSecond: none,
  bytesBurst: none,
};

export const openClassBudgets: ClassBudgets = {
  anonymous: openClassBudget,
  authenticated: openClassBudget,
  admin: openClassBudget,
};

export interface HolderKey {
  /** `token ISSUER:SUB` or `address ADDRESS`. */
  readonly key: string;
  readonly kind: IdentityClass;
}

type HeldCounts = "connections" | "watches" | "subscriptions";

export interface HeldConnection {
  readonly watches: number;
  readonly subscriptions: number;
  readonly account: Account;
}

export class Holder implements HolderKey {
  readonly key: string;
  readonly kind: IdentityClass;
  readonly limits: ClassBudget;
  /** The creator and its limits for a txn; null without limits. */
  readonly created: CreatorBudget | null;
  watches = 0;
  subscriptions = 0;
  connections = 0;
  readonly #account: Account = new Account();
  readonly #requests: Allowance;
  readonly #bytes: Allowance;

  constructor({ key, kind }: HolderKey, limits: ClassBudget, now: number) {
    this.key = key;
    this.kind = kind;
    this.limits = limits;
    this.created = this.#created;
    this.#requests = new Allowance(limits.requestsPerSecond, limits.requestsBurst, now);
    this.#bytes = new Allowance(limits.bytesPerSecond, limits.bytesBurst, now);
  }

  /** Milliseconds after which its rates are full again. */
  get restMs(): number {
    const { requestsPerSecond, requestsBurst, bytesPerSecond, bytesBurst } = this.limits;
    const requests = requestsPerSecond === none ? 0 : requestsBurst / requestsPerSecond;
    const bytes = bytesPerSecond === none ? 0 : bytesBurst / bytesPerSecond;
    return 1_000 * Math.max(requests, bytes);
  }

  count(connection: HeldConnection, delta: 1 | -1): void {
    this.connections += delta;
    this.watches += delta * connection.watches;
    this.subscriptions += delta * connection.subscriptions;
    connection.account.moveTo(delta === 1 ? this.#account : null);
  }

  get isOverReceived(): boolean {
    return this.#account.receivedBytes > this.limits.receivedBytes;
  }

  get isOverUnsent(): boolean {
    return this.#account.unsentBytes > this.limits.unsentBytes;
  }

  /** Limit that congests one of its connections. */
  get congestedBytes(): number {
    return this.isOverUnsent ? this.limits.unsentBytes / this.connections : none;
  }

  refusal(what: HeldCounts, more: number): Refusal | null {
    const most = this.limits[what];
    return this[what] + more <= most
      ? null
      : refuse("QUOTA_EXCEEDED", `${this.#who} has at most ${most} ${what}`);
  }

  /** Returns the exceeded rate, or null. @param bytes 0 if the frame was already counted */
  overRate(bytes: number, now: number): "requestsPerSecond" | "bytesPerSecond" | null {
    const { requestsPerSecond, bytesPerSecond } = this.limits;
    if (requestsPerSecond !== none && !this.#requests.spend(1, now)) return "requestsPerSecond";
    return bytesPerSecond !== none && bytes > 0 && !this.#bytes.spend(bytes, now)
      ? "bytesPerSecond"
      : null;
  }

  get #created(): CreatorBudget | null {
    const { znodes, createdBytes, ephemerals } = this.limits;
    if (znodes === none && createdBytes === none && ephemerals === none) return null;
    return {
      creator: this.key,
      ...(znodes === none ? {} : { znodes }),
      ...(createdBytes === none ? {} : { bytes: createdBytes }),
      ...(ephemerals === none ? {} : { ephemerals }),
    };
  }

  get #who(): string {
    return this.key.startsWith("token ") ? "an identity" : "an address";
  }
}

export class Holders {
  readonly #budgets: ClassBudgets;
  readonly #clock: Clock;
  readonly #byKey: Map<string, Holder> = new Map();
  /** Times until which those without a connection are kept: a reconnect gives no new burst. */
  readonly #resting: Map<Holder, number> = new Map();

  constructor(budgets: ClassBudgets, clock: Clock) {
    this.#budgets = budgets;
    this.#clock = clock;
  }

  get connectionsByClass(): ReadonlyMap<string, number> {
    const counts = new Map(Object.keys(this.#budgets).map((kind) => [kind, 0]));
    for (const { kind, connections } of this.#byKey.values())
      counts.set(kind, counts.get(kind)! + connections);
    return counts;
  }

  values(): Iterable<Holder> {
    return this.#byKey.values();
  }

  /**
   * The class and limits of a creator of znodes. The state doesn't have its class, so without a
   * connection here, a token counts as authenticated and an address as anonymous.
   */
  classOf(key: string): Pick<Holder, "kind" | "limits"> {
    for (const kind of ["anonymous", "authenticated", "admin"] as const) {
      const holder = this.#byKey.get(placeOf({ key, kind }));
      if (holder?.created) return holder;
    }
    const kind = /^(?:notes of )?token /.test(key) ? "authenticated" : "anonymous";
    return { kind, limits: this.#budgets[kind] };
  }

  of(key: HolderKey): Holder {
    return (
      this.#byKey.get(placeOf(key)) ?? new Holder(key, this.#budgets[key.kind], this.#clock.now())
    );
  }

  /** Counts a connection for this holder alone. */
  hold(connection: HeldConnection & { holder: Holder | null }, holder: Holder): void {
    if (holder === connection.holder) return;
    if (connection.holder !== null) this.leave(connection.holder, connection);
    connection.holder = holder;
    this.enter(holder, connection);
  }

  enter(holder: Holder, connection: HeldConnection): void {
    this.#byKey.set(placeOf(holder), holder);
    this.#resting.delete(holder);
    holder.count(connection, 1);
  }

  leave(holder: Holder, connection: HeldConnection): void {
    holder.count(connection, -1);
    const now = this.#clock.now();
    if (holder.connections === 0) this.#resting.set(holder, now + holder.restMs);
    for (const [resting, until] of this.#resting) {
      if (until > now) break;
      this.#resting.delete(resting);
      this.#byKey.delete(placeOf(resting));
    }
  }
}

/** The key with the class: an admin's connection counts with the admins. */
function placeOf({ key, kind }: HolderKey): string {
  return `${kind} ${key}`;
}
