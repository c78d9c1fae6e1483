/**
 * The clients that `liveValues` has open to one hub. It closes those that were read longest ago,
 * because a hub limits the connections of an address, and it warns of the usual causes.
 *
 * Invariant: a client never closes during a read, nor after the program has taken it.
 */
import { acrossCopies } from "../across-copies.ts";
import { hostPorts } from "../transport/host-ports.ts";
import type { ClientPorts } from "../transport/transport.ts";

export interface PooledClient {
  /** `regular`: it had to reopen, and was read lately, so closing it would only cost a connect. */
  readonly usage: () => "busy" | "regular" | "idle";
  /** Closes the connection, and keeps the last values. */
  readonly rest: () => void;
}

/** With more open clients than this, a client with that usage closes. */
const clientsMax = { idle: 100, regular: 300, busy: Number.POSITIVE_INFINITY };
const quietSubjectsMax = 20;
/** For one subject. Each bundle and each hot reload has an `auth` function of its own. */
const quietFunctionsMax = 9;

const warnings = {
  manySubjects:
    "reads for many subjects. It keeps values through outages and refusals, so don't give it your users' tokens: read a user's data with one GET for each request",
  manyFunctions:
    "keeps getting new auth functions. Each opens a connection, and has no last values in an outage: call liveValues once, outside the handler",
  otherSubject:
    "got another subject from auth, and has dropped its values. All callers of one auth function read as one subject, so it must not depend on the request",
};

/** By transport and URLs. */
const pools: WeakMap<object, Map<string, ClientPool>> = acrossCopies("client pools", new WeakMap());

export function poolOf(
  urls: string | readonly string[],
  { transport }: ClientPorts = hostPorts,
): ClientPool {
  const byUrls = pools.get(transport) ?? new Map<string, ClientPool>();
  const pool = byUrls.get(`${urls}`) ?? new ClientPool();
  pools.set(transport, byUrls.set(`${urls}`, pool));
  return pool;
}

export class ClientPool {
  /** In the order of their last reads. */
  readonly #open: Set<PooledClient> = new Set();
  /** The number of `auth` functions of each subject. */
  readonly #subjects: Map<string, number> = new Map();
  readonly #warned: Set<string> = new Set();

  use(client: PooledClient): void {
    this.#open.delete(client);
    this.#open.add(client);
  }

  remove(client: PooledClient): void {
    this.#open.delete(client);
  }

  trim(): void {
    for (const client of this.#open) {
      if (this.#open.size <= clientsMax.idle) return;
      if (this.#open.size > clientsMax[client.usage()]) client.rest();
    }
  }

  /** Counts a caller that needs a client of its own. */
  count(subject: string, hasAuthFunction: boolean): void {
    const known = this.#subjects.get(subject);
    if (known === undefined && this.#subjects.size >= quietSubjectsMax)
      return this.warn("manySubjects");
    const functions = (known ?? 0) + (hasAuthFunction ? 1 : 0);
    this.#subjects.set(subject, functions);
    if (functions > quietFunctionsMax) this.warn("manyFunctions");
  }

  warn(cause: keyof typeof warnings): void {
    if (!this.#warned.has(cause)) console.warn(`copse: liveValues ${warnings[cause]}`);
    this.#warned.add(cause);
  }
}
