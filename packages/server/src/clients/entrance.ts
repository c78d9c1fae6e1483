/** Limits for new connections: in all, for each address, and for each address and second. */
import { spareParameter } from "@copse/protocol/layouts";
import { accountKey } from "@copse/replica";
import type { MemberFault } from "../fault.ts";
import { type Rate, TokenBucket, turnOfLoop } from "../rates.ts";

export interface EntranceLimits {
  readonly connections: number;
  readonly connectionsPerAddress: number;
  /** From one address. */
  readonly handshakes: Rate;
}

export const upgradeRefusals = [
  "path",
  "origin",
  "subprotocol",
  "cluster",
  "certificate",
  "handshakes",
  "connections",
  "connectionsPerAddress",
  "stopping",
] as const;

export type UpgradeReason = (typeof upgradeRefusals)[number];

/** Delay until a page may retry; multiplied if the server is full. */
const retryMsMin = 1_000;
const laterFactor = 5;
/** HTTP requests in a turn of the loop; an address may have many clients. */
const requestsPerSocketMax = 20;
const requestsPerAddressMax = 1_000;
const reportMs = 60_000;
const addressesMax = 65_536;
/** Connections beyond the limit, with which `copse status` can examine a full member. */
export const spareConnections = 4;
export const spareMsMax = 15_000;

export class Entrance {
  readonly limits: EntranceLimits;
  readonly #open: Map<string, number> = new Map();
  readonly #buckets: Map<string, TokenBucket> = new Map();
  readonly #plain: Map<string, number> = new Map();
  readonly #requestCounts: Map<object | string, number> = new Map();
  #turn = 0;
  #size = 0;
  #isShut = false;
  onRefused: ((reason: UpgradeReason, address: string, origin?: string) => void) | null = null;
  readonly refusals: Map<string, number> = new Map();
  readonly #unreported: Map<string, number> = new Map();
  #reportedAt = Number.NEGATIVE_INFINITY;

  constructor(limits: EntranceLimits) {
    this.limits = limits;
  }

  /** Null accepts. Call `opened` to count the connection. */
  refusal(
    address: string,
    isSpare = false,
  ): { readonly status: 429 | 503; readonly retryMs: number | null } | null {
    if (this.#isShut) return { status: this.refused("stopping", 503), retryMs: null };
    const key = accountKey(address);
    const { connections, connectionsPerAddress } = this.limits;
    const [soon, later] = [retryMsMin, retryMsMin * laterFactor].map((ms) =>
      Math.round(ms * (1 + Math.random())),
    );
    if (!this.#bucket(key).acquire())
      return { status: this.refused("handshakes", 503, address), retryMs: soon! };
    if (this.#size >= connections + (isSpare ? spareConnections : 0))
      return { status: this.refused("connections", 503, address), retryMs: later! };
    if ((this.#open.get(key) ?? 0) >= connectionsPerAddress)
      return { status: this.refused("connectionsPerAddress", 429, address), retryMs: later! };
    return null;
  }

  get isFull(): boolean {
    return this.#size >= this.limits.connections;
  }

  /** True if an upgrade asks for a spare connection, and needs one. */
  isSpare(query: string): boolean {
    return this.isFull && new URLSearchParams(query).has(spareParameter);
  }

  get faults(): readonly MemberFault[] {
    if (!this.isFull) return [];
    return [
      {
        subject: "No free connections",
        severity: "error",
        text: `All ${this.limits.connections} connections are in use, so new clients are refused`,
        remedy:
          "Stop the client that leaks connections, or raise budgets.connections and the limit of open files.",
      },
    ];
  }

  get isShut(): boolean {
    return this.#isShut;
  }

  shut(): void {
    this.#isShut = true;
  }

  refused<Status extends number>(
    reason: UpgradeReason,
    status: Status,
    address = "",
    origin?: string,
  ): Status {
    this.onRefused?.(reason, address, origin);
    countUp(this.refusals, reason);
    countUp(this.#unreported, reason);
    return status;
  }

  /** Refusals by reason, at most once a minute. */
  report(now: number): Readonly<Record<string, number>> | null {
    if (this.#unreported.size === 0 || now - this.#reportedAt < reportMs) return null;
    this.#reportedAt = now;
    const counted = Object.fromEntries(this.#unreported);
    this.#unreported.clear();
    return counted;
  }

  entered(address: string): boolean {
    const key = accountKey(address);
    if ((this.#plain.get(key) ?? 0) >= this.limits.connectionsPerAddress) {
      this.refused("connectionsPerAddress", 429, address);
      return false;
    }
    countUp(this.#plain, key);
    return true;
  }

  /**
   * Returns false if the requester sent too many requests in this turn: the caller closes
   * the socket.
   * @param requester a socket, or an address if the transport does not name the socket
   */
  asks(requester: object | string): boolean {
    const turn = turnOfLoop();
    if (turn !== this.#turn) this.#requestCounts.clear();
    this.#turn = turn;
    countUp(this.#requestCounts, requester);
    if (typeof requester !== "string")
      return this.#requestCounts.get(requester)! <= requestsPerSocketMax;
    // Without strangers, an address has no limit.
    const isTrusting = this.limits.connectionsPerAddress === Number.POSITIVE_INFINITY;
    return isTrusting || this.#requestCounts.get(requester)! <= requestsPerAddressMax;
  }

  left(address: string): void {
    countDown(this.#plain, accountKey(address));
  }

  opened(address: string): void {
    const key = accountKey(address);
    this.#size++;
    countUp(this.#open, key);
  }

  closed(address: string): void {
    const key = accountKey(address);
    this.#size--;
    countDown(this.#open, key);
  }

  #bucket(key: string): TokenBucket {
    let bucket = this.#buckets.get(key);
    if (bucket !== undefined) return bucket;
    if (this.#buckets.size >= addressesMax) {
      const [oldest] = this.#buckets.keys();
      if (oldest !== undefined) this.#buckets.delete(oldest);
    }
    bucket = new TokenBucket(this.limits.handshakes);
    this.#buckets.set(key, bucket);
    return bucket;
  }
}

function countUp<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

function countDown(counts: Map<string, number>, key: string): void {
  const left = (counts.get(key) ?? 1) - 1;
  if (left > 0) counts.set(key, left);
  else counts.delete(key);
}
