/**
 * The resources that clients use, and their limits for the process and for each address. An address
 * has one account for all its connections.
 *
 * Invariants: a resource is counted from its allocation until its release. Only a client over its
 * budget is refused or waits.
 */
import { type Refusal, refuse } from "@copse/protocol";
import type { Trace } from "../trace.ts";
import { Account, AddressAccount } from "./ledger.ts";

/** `leader`: the leader lacks one, and stores each write before the commit. */
export type Pressure = "heap" | "disk" | "leader";

/** Infinity for no limit. */
export interface BudgetLimits {
  readonly receivedBytes: number;
  readonly receivedBytesPerAddress: number;
  readonly unsentBytes: number;
  readonly unsentBytesPerAddress: number;
  readonly followedBytes: number;
  readonly followedBytesPerAddress: number;
  /** Unacknowledged replies. */
  readonly replyBytesPerAddress: number;
  readonly sessionsPerAddress: number;
  /** The host enforces these two. The member only warns of them. */
  readonly connections?: number;
  readonly connectionsPerAddress?: number;
  /** Subscriptions without a credential other than a password. */
  readonly subscriptionsAnonymous: number;
  /** Limits of one connection. */
  readonly requestsPerSecond: number;
  readonly requestsBurst: number;
  readonly bytesPerSecond: number;
  readonly bytesBurst: number;
  /** Milliseconds after which a client that reads nothing is disconnected. */
  readonly stallMs: number;
}

const none = Number.POSITIVE_INFINITY;

/** The limits on loopback: all its clients are trusted. */
export const openBudgets: BudgetLimits = {
  receivedBytes: 536_870_912,
  receivedBytesPerAddress: none,
  unsentBytes: 536_870_912,
  unsentBytesPerAddress: none,
  followedBytes: 1_073_741_824,
  followedBytesPerAddress: none,
  replyBytesPerAddress: none,
  sessionsPerAddress: none,
  subscriptionsAnonymous: none,
  requestsPerSecond: none,
  requestsBurst: none,
  bytesPerSecond: none,
  bytesBurst: none,
  stallMs: 30_000,
};

interface ReplySizes {
  get(session: string): { readonly replyUnits: number } | undefined;
}

interface RequestSource {
  readonly addressAccount: AddressAccount;
  readonly holder: { readonly isOverReceived: boolean } | null;
}

export class Budgets {
  readonly limits: BudgetLimits;
  readonly #accounts: Map<string, AddressAccount> = new Map();
  readonly #bySession: Map<string, { readonly account: AddressAccount; replyBytes: number }> =
    new Map();
  /** Rates by session, so that a client that reconnects gains nothing. */
  readonly #rates: Map<string, Rates> = new Map();
  readonly total: Account = new Account();
  #connections = 0;
  readonly pressures: Set<Pressure> = new Set();
  /** Refusals by limit, for metrics. */
  readonly refusals: Map<string, number> = new Map();

  readonly #trace: Trace | null;

  constructor(limits: BudgetLimits, trace: Trace | null = null) {
    this.limits = limits;
    this.#trace = trace;
  }

  get addresses(): Iterable<AddressAccount> {
    return this.#accounts.values();
  }

  open(address: string): AddressAccount {
    const key = accountKey(address);
    let account = this.#accounts.get(key);
    if (account === undefined) {
      account = new AddressAccount(key, this.total);
      this.#accounts.set(key, account);
    }
    account.connections++;
    this.#connections++;
    return account;
  }

  close(account: AddressAccount): void {
    account.connections--;
    this.#connections--;
    this.#drop(account);
  }

  /** @param account null if only the limit of the member applies */
  refusalToFollow(account: AddressAccount | null, bytes: number): Refusal | null {
    const { followedBytes, followedBytesPerAddress } = this.limits;
    const isAddress = account !== null && account.followedBytes + bytes > followedBytesPerAddress;
    if (!isAddress && this.total.followedBytes + bytes <= followedBytes) return null;
    this.refused(isAddress ? "followedBytesPerAddress" : "followedBytes");
    const [who, most] = isAddress
      ? ["an address", followedBytesPerAddress]
      : ["this member", followedBytes];
    return refuse(
      "QUOTA_EXCEEDED",
      `${who} may hold at most ${most} bytes of watches and subscriptions`,
    );
  }

  /**
   * Returns the exceeded limit, or null. Few unanswered bytes are never refused because of others.
   * @param held unanswered bytes of the connection
   */
  overReceived({ addressAccount: account, holder }: RequestSource, held: number): string | null {
    const { receivedBytes, receivedBytesPerAddress } = this.limits;
    if (held <= heldBytesMin) return null;
    if (this.total.receivedBytes > receivedBytes) return "receivedBytes";
    if (account.receivedBytes > receivedBytesPerAddress) return "receivedBytesPerAddress";
    return holder?.isOverReceived === true ? "receivedBytesPerIdentity" : null;
  }

  overUnsent(account: AddressAccount): "unsentBytes" | "unsentBytesPerAddress" | null {
    if (this.total.unsentBytes > this.limits.unsentBytes) return "unsentBytes";
    return account.unsentBytes > this.limits.unsentBytesPerAddress ? "unsentBytesPerAddress" : null;
  }

  congestedBytes(account: AddressAccount, most: number): number {
    const bound = this.overUnsent(account);
    if (bound === null) return most;
    const connections = bound === "unsentBytes" ? this.#connections : account.connections;
    return Math.min(most, Math.max(congestedBytesMin, this.limits[bound] / connections));
  }

  hasRoomForSession(account: AddressAccount): boolean {
    return account.sessions < this.limits.sessionsPerAddress;
  }

  opening(account: AddressAccount, delta: 1 | -1): void {
    account.sessions += delta;
    this.#drop(account);
  }

  releaseUnknown(isKnown: (session: string) => boolean): void {
    for (const session of [...this.#bySession.keys(), ...this.#rates.keys()])
      if (!isKnown(session)) this.releaseSession(session);
  }

  /** @param of the account of the session's connection, even if that is closed */
  holdSession(session: string, of: AddressAccount): void {
    const account = this.#present(of);
    const before = this.#bySession.get(session);
    if (before?.account === account) return;
    const replyBytes = before?.replyBytes ?? 0;
    this.#bySession.set(session, { account, replyBytes });
    account.sessions++;
    account.replyBytes += replyBytes;
    if (before !== undefined) this.#endSession(before);
  }

  countReplies(session: string, sessions: ReplySizes): void {
    if (this.limits.replyBytesPerAddress === none) return;
    const held = this.#bySession.get(session);
    if (held === undefined) return;
    const bytes = sessions.get(session)?.replyUnits ?? 0;
    held.account.replyBytes += bytes - held.replyBytes;
    held.replyBytes = bytes;
  }

  keepsTooMuch(account: AddressAccount): boolean {
    return account.replyBytes > this.limits.replyBytesPerAddress;
  }

  /**
   * For an address that keeps too much. Few bytes are never refused because of others.
   * @param kept bytes of the session with this reply
   */
  refusalToKeep(kept: number): Refusal | null {
    const most = this.limits.replyBytesPerAddress;
    if (kept <= heldBytesMin) return null;
    this.refused("replyBytesPerAddress");
    return refuse(
      "QUOTA_EXCEEDED",
      `the sessions of an address may keep at most ${most} bytes of replies that are not acknowledged`,
    );
  }

  ratesOf(session: string | null, now: number): Rates | null {
    const { requestsPerSecond, requestsBurst, bytesPerSecond, bytesBurst } = this.limits;
    if (requestsPerSecond === none && bytesPerSecond === none) return null;
    const known = session === null ? undefined : this.#rates.get(session);
    if (known !== undefined) return known;
    const rates = {
      requests: new Allowance(requestsPerSecond, requestsBurst, now),
      bytes: new Allowance(bytesPerSecond, bytesBurst, now),
    };
    if (session !== null) this.#rates.set(session, rates);
    return rates;
  }

  /** @param isOver false if the session moves to another member and keeps its rates */
  releaseSession(session: string, isOver = true): void {
    if (isOver) this.#rates.delete(session);
    const held = this.#bySession.get(session);
    if (held === undefined) return;
    this.#bySession.delete(session);
    this.#endSession(held);
  }

  refused(bound: string): void {
    this.refusals.set(bound, (this.refusals.get(bound) ?? 0) + 1);
    this.#trace?.tell({ kind: "over-budget", budget: bound });
  }

  #endSession({ account, replyBytes }: { account: AddressAccount; replyBytes: number }): void {
    account.sessions--;
    account.replyBytes -= replyBytes;
    this.#drop(account);
  }

  /** Returns the address's account, which replaces a dropped one. */
  #present(account: AddressAccount): AddressAccount {
    const present = this.#accounts.get(account.address) ?? account;
    this.#accounts.set(account.address, present);
    return present;
  }

  #drop(account: AddressAccount): void {
    if (account.connections > 0 || account.sessions > 0) return;
    if (this.#accounts.get(account.address) === account) this.#accounts.delete(account.address);
  }
}

/** Bytes that each connection may always have. */
const heldBytesMin = 65_536;
export const congestedBytesMin = 16_384;

/** Returns the /64 network of an IPv6 address: a host usually has all of it. */
export function accountKey(address: string): string {
  if (!address.includes(":")) return address;
  const [head = "", tail] = address.split("::");
  const groups = head === "" ? [] : head.split(":");
  if (tail !== undefined) {
    const rest = tail === "" ? [] : tail.split(":");
    while (groups.length + rest.length < 8) groups.push("0");
    groups.push(...rest);
  }
  return `${groups.slice(0, 4).join(":")}::/64`;
}

export interface Rates {
  readonly requests: Allowance;
  readonly bytes: Allowance;
}

/** A rate limit with a burst. */
export class Allowance {
  readonly #perSecond: number;
  readonly #burst: number;
  #tokens: number;
  #filledAt: number;

  constructor(perSecond: number, burst: number, now: number) {
    this.#perSecond = perSecond;
    this.#burst = burst;
    this.#tokens = burst;
    this.#filledAt = now;
  }

  spend(count: number, now: number): boolean {
    this.#tokens = Math.min(
      this.#burst,
      this.#tokens + ((now - this.#filledAt) / 1_000) * this.#perSecond,
    );
    this.#filledAt = now;
    // A request above the burst passes if the bucket is full.
    if (this.#tokens < Math.min(count, this.#burst)) return false;
    this.#tokens -= count;
    return true;
  }
}
