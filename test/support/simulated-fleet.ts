/**
 * Lock holders and pages on a simulated hub whose members do one handshake at a time. A handshake
 * costs its time even if its client has given up.
 */
import { type ClientPorts, Copse, type Transport } from "@copse/client";
import { type Lock, lock } from "@copse/recipes/lock";
import type { SimulatedMember } from "@copse/testing/simulation";
import type { TimedHub } from "./timed-hub.ts";

export class SimulatedFleet {
  sessionTimeoutMs = 10_000;
  handshakeMs = 0;
  handshakes = 0;
  /** Members that answer nothing, and those that refuse new connections. */
  readonly silent: Set<string> = new Set();
  readonly shut: Set<string> = new Set();
  /** Clients whose dials fail. */
  readonly stranded: Set<Copse> = new Set();
  readonly clients: Copse[] = [];
  readonly #locks: Lock[] = [];
  readonly #hub: TimedHub;
  readonly #busyUntil: Map<string, number> = new Map();

  constructor(hub: TimedHub) {
    this.#hub = hub;
  }

  get lost(): number {
    return this.#locks.filter(({ isHeld }) => !isHeld).length;
  }

  /** @param known the members whose URLs the holders are given; they connect to the first */
  async hold(count: number, known: readonly SimulatedMember[]): Promise<void> {
    const take = (): Promise<Lock> =>
      lock(this.#client(known, false), `/locks/${this.clients.length}`);
    // In ten groups, which spreads their pings over a third of the timeout.
    for (let group = 0; group < 10; group++) {
      const taken = Promise.all(Array.from({ length: count / 10 }, take));
      this.#locks.push(...(await this.#hub.until(taken)));
      await this.#hub.advance(330);
    }
  }

  async visit(count: number, known: readonly SimulatedMember[]): Promise<void> {
    const visit = (): Promise<unknown> => this.#client(known, true).connected();
    await this.#hub.until(Promise.all(Array.from({ length: count }, visit)));
  }

  #client(known: readonly SimulatedMember[], readOnly: boolean): Copse {
    const inner = this.#hub.ensemble.clientPorts(1);
    let draws = 0;
    const random = (): number => (draws++ === 0 ? 0 : inner.random());
    const number = this.clients.length;
    const transport = this.#transport(inner, () => this.stranded.has(this.clients[number]!));
    const ports = { ...inner, random, transport };
    const urls = known.map(({ id }) => `ws://member-${id}`);
    const copse = new Copse(urls, { ports, readOnly, sessionTimeoutMs: this.sessionTimeoutMs });
    this.clients.push(copse);
    return copse;
  }

  #transport(inner: ClientPorts, isStranded: () => boolean): Transport {
    return (url, events) => {
      const id = new URL(url).hostname.replace("member-", "");
      if (this.shut.has(id) || isStranded())
        return { send: () => {}, close: inner.after(1, () => events.closed(1006, "")) };
      const isHeard = (): boolean => !this.silent.has(id);
      let cancel = (): void => {};
      const socket = inner.transport(url, {
        opened: () => {
          this.handshakes++;
          const doneAt = Math.max(inner.now(), this.#busyUntil.get(id) ?? 0) + this.handshakeMs;
          this.#busyUntil.set(id, doneAt);
          if (isHeard()) cancel = inner.after(doneAt - inner.now(), events.opened);
        },
        received: (text) => isHeard() && events.received(text),
        closed: (code, reason) => isHeard() && events.closed(code, reason),
      });
      const close = (): void => {
        cancel();
        socket.close();
      };
      return { send: socket.send, close };
    };
  }
}
