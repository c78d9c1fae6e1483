/** Shared tabs without a browser. */
import { Relay, type Seat } from "../../packages/client/src/tabs/relay.ts";
import { hostPorts } from "../../packages/client/src/transport/host-ports.ts";
import type { Transport } from "../../packages/client/src/transport/transport.ts";

/** The connection of clients to a relay, like between tabs, but in this process. */
export class Sharing {
  toHub: Transport = hostPorts.transport;
  #relay = this.#serve();
  readonly #seats: Map<string, Seat & { readonly receive: (text: string) => void }> = new Map();

  #serve(): Relay {
    const transport: Transport = (url, events) => this.toHub(url, events);
    return new Relay(transport, (ids, text) => {
      for (const id of ids) this.#seats.get(id)?.receive(text);
    });
  }

  readonly transport: Transport = (url, events) => {
    const relay = this.#relay;
    const id = crypto.randomUUID();
    const seat = {
      id,
      receive: (text: string) => queueMicrotask(() => events.received(text)),
      close: (code: number, reason: string) => {
        this.#seats.delete(id);
        events.closed(code, reason);
      },
    };
    this.#seats.set(id, seat);
    relay.join(seat, url);
    queueMicrotask(() => events.opened());
    return { send: (text) => relay.receive(seat, text), close: () => relay.leave(seat) };
  };

  /** Another relay takes over. */
  replace(): void {
    const before = this.#relay;
    this.#relay = this.#serve();
    for (const seat of [...this.#seats.values()]) {
      before.leave(seat);
      seat.close(1001, "another serves now");
    }
  }
}
