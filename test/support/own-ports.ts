/**
 * The network and the timers of one simulated process, so that it can fail by itself.
 *
 * Invariant: each direction keeps its order, also across a cut and a freeze.
 */
import type { ClientPorts, Socket } from "@copse/client";

export type OwnPorts = ReturnType<typeof ownPorts>;

/** Passes events on, or keeps them while it is shut. */
class Gate {
  #kept: (() => void)[] | null = null;

  get isShut(): boolean {
    return this.#kept !== null;
  }

  pass(run: () => void): void {
    if (this.#kept === null) run();
    else this.#kept.push(run);
  }

  shut(): void {
    this.#kept ??= [];
  }

  open(): void {
    for (const run of this.#kept ?? []) run();
    this.#kept = null;
  }
}

/** @param delayMs of each message, in each direction */
export function ownPorts(shared: ClientPorts, delayMs = 0) {
  const [network, loop] = [new Gate(), new Gate()];
  const resets = new Set<() => void>();
  let isUnplugged = false;
  const travel = (run: () => void): void =>
    delayMs === 0 ? network.pass(run) : void shared.after(delayMs, () => network.pass(run));
  const transport: ClientPorts["transport"] = (url, events) => {
    let isOver = false;
    const arrive = (run: () => void) => travel(() => loop.pass(() => isOver || run()));
    const closed = (code: number, why: string) => {
      if (resets.delete(reset)) arrive(() => events.closed(code, why));
    };
    const reset = () => {
      travel(() => socket?.close());
      closed(1006, "connection reset");
    };
    resets.add(reset);
    const socket: Socket | null = isUnplugged
      ? null
      : shared.transport(own.route(url), {
          opened: () => arrive(events.opened),
          received: (text) => {
            own.bytes += text.length;
            arrive(() => events.received(text));
          },
          closed,
        });
    if (socket === null) shared.after(1, reset);
    return {
      send: (text) => {
        own.bytes += text.length;
        travel(() => socket?.send(text));
      },
      close: () => {
        isOver = true;
        reset();
      },
    };
  };
  const after: ClientPorts["after"] = (ms, run) => {
    let isCancelled = false;
    const cancel = shared.after(ms, () => loop.pass(() => isCancelled || run()));
    return () => {
      isCancelled = true;
      cancel();
    };
  };
  const own = {
    ports: { ...shared, transport, after } as ClientPorts,
    /** Sent and received. */
    bytes: 0,
    /** A load balancer. */
    route: (url: string) => url,
    get isFrozen() {
      return loop.isShut;
    },
    /** Nothing arrives, and neither end is told. */
    cutOff: () => network.shut(),
    /** Like SIGSTOP: its clock runs, but no timer and no listener. */
    freeze: () => loop.shut(),
    /** Both ends see their connections close, and new connections are refused. */
    unplug: () => {
      isUnplugged = true;
      for (const reset of resets) reset();
    },
    heal: () => {
      isUnplugged = false;
      loop.open();
      network.open();
    },
  };
  return own;
}
