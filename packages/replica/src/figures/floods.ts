/**
 * The clients that exceed their rates. The member disconnects such a client again and again, so the
 * count belongs to its name, identity and address, and not to its connection.
 */
import type { ShownFlood } from "@copse/protocol";
import type { Connection } from "../connections/connection.ts";
import type { Trace } from "../trace.ts";

/** As in the alert CopseOverBudget. */
const refusalsMin = 100;
const rememberedMs = 60_000;
const clientsMax = 32;

interface ThrottledClient extends ShownFlood {
  session: string | null;
  refusals: number;
  /** When the count began, or last reached a full hundred. So rare refusals never add up. */
  lastAt: number;
}

export class Floods {
  #clients: ThrottledClient[] = [];

  get shown(): readonly ShownFlood[] {
    return this.#clients
      .filter(({ refusals }) => refusals >= refusalsMin)
      .map(({ lastAt: _, ...flood }) => flood);
  }

  throttled(connection: Connection, trace: Trace | null): void {
    const client = this.#clientOf(connection);
    client.session = connection.session?.id ?? null;
    if (++client.refusals % refusalsMin !== 0) return;
    client.lastAt = connection.heardAt;
    trace?.tell({ kind: "flooding", ...connection.who, identity: client.identity });
  }

  tick(now: number): void {
    this.#clients = this.#clients.filter(({ lastAt }) => now - lastAt < rememberedMs);
  }

  #clientOf({ name, address, caller, heardAt }: Connection): ThrottledClient {
    const proved = caller.identities.find(({ scheme }) => scheme === "token" || scheme === "x509");
    const identity = proved === undefined ? "" : `${proved.scheme} ${proved.id}`;
    const known = this.#clients.find(
      (one) => one.address === address && one.name === name && one.identity === identity,
    );
    if (known !== undefined) return known;
    if (this.#clients.length === clientsMax)
      this.#clients.sort((one, other) => other.refusals - one.refusals).pop();
    const client = { session: null, name, address, identity, refusals: 0, lastAt: heardAt };
    this.#clients.push(client);
    return client;
  }
}
