/**
 * What a participant needs from its client, and how the full client and a reader provide it. Both
 * implementations are here, so that a page without rollouts loads neither.
 */
import type { Stat } from "@copse/protocol";
import type { Copse } from "../client.ts";
import type { Observer } from "../following/subscriptions.ts";
import type { ReaderSources, SourceEvent } from "../reader/sources.ts";
import { pauseMs } from "../reader/timing.ts";
import type { ClientPorts } from "../transport/transport.ts";

/**
 * `report PATH`: the hub asks its subscribers. `leaving`: the last moment for a goodbye. `asleep`:
 * the client has disconnected on purpose, and will not hear of a withdrawal. `closing`: the full
 * client is about to send its `close`, which is a goodbye. A reader says `leaving` instead.
 */
export type RolloutEvent = `report ${string}` | "leaving" | "asleep" | "closing";

interface RolloutReply {
  readonly stat?: Stat | null | undefined;
  readonly data?: string | null | undefined;
}

/** Each method with a listener returns a function that removes it. */
export interface RolloutClient {
  readonly clock: ClientPorts;
  observe(path: string, observer: Observer): () => void;
  /** Rejects if the hub refuses. A reader also rejects while it has no WebSocket. */
  read(request: {
    readonly op: "get" | "exists" | "participate";
    readonly path: string;
  }): Promise<RolloutReply>;
  on(event: RolloutEvent, listener: () => void): () => void;
  /** Reports at once, and after each change, whether the client would hear of a withdrawal. */
  onContact(listener: (contact: "current" | "none" | "closed") => void): () => void;
}

/** @param owner what `Rollout.wrap` gets from a store */
export function rolloutClientOf(owner: object): RolloutClient {
  return "dialer" in owner ? ofReader(owner as ReaderSources) : ofClient(owner as Copse);
}

function ofClient(copse: Copse): RolloutClient {
  return {
    clock: copse.clock as ClientPorts,
    observe: (path, observer) => observeDespiteBudgets(copse, path, observer),
    read: (request) => copse.calls.read(request, {}) as Promise<RolloutReply>,
    on: (event, listener) => {
      copse.addEventListener(event, listener);
      return () => copse.removeEventListener(event, listener);
    },
    onContact: (listener) =>
      copse.status.subscribe(({ state, isStale }) => {
        if (state === "closed") listener("closed");
        else listener(state === "connected" && !isStale ? "current" : "none");
      }),
  };
}

/** The store may have got the last subscription that a budget or a limit allows. */
function observeDespiteBudgets(copse: Copse, path: string, observer: Observer): () => void {
  let refusals = 0;
  const observe = (): (() => void) =>
    copse.observe(
      path,
      {},
      {
        ...observer,
        failed: (error) => {
          if (error.code === "QUOTA_EXCEEDED" && copse.state !== "closed")
            stop = copse.clock.after(pauseMs(refusals++, copse.clock as ClientPorts), () => {
              stop = observe();
            });
          observer.failed(error);
        },
        state: (...given) => {
          refusals = 0;
          observer.state(...given);
        },
      },
    );
  let stop = observe();
  // A timer would keep the process alive.
  const off = copse.onState((state) => state === "closed" && refusals > 0 && stop());
  return () => {
    off();
    stop();
  };
}

/** It uses only the WebSocket, so no canary can reach an HTTP cache. */
function ofReader(reader: ReaderSources): RolloutClient {
  const { dialer, listeners, status } = reader;
  const on = (wanted: SourceEvent | RolloutEvent, listener: () => void): (() => void) => {
    const own = (event: SourceEvent): unknown => event === wanted && listener();
    listeners.add(own);
    return () => listeners.delete(own);
  };
  return {
    clock: reader.ports,
    observe: (path, observer) => reader.observable(path, "socket")(observer),
    read: (request) =>
      new Promise((resolve, reject) => {
        if (dialer.link === undefined) reject(new Error("no WebSocket"));
        else
          dialer.link.send(request, (reply) =>
            reply.error ? reject(reply.error) : resolve(reply),
          );
      }),
    on,
    onContact: (listener) => {
      const tell = (): void => {
        if (status.get().state === "closed") listener("closed");
        else listener(dialer.link === undefined ? "none" : "current");
      };
      const stops = [on("link", tell), status.subscribe(tell)];
      return () => {
        for (const stop of stops) stop();
      };
    },
  };
}
