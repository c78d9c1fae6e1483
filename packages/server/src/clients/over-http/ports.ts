/** What `/v1/znodes` needs from its host: a real listener, or the simulated hub of tests. */
import type { Clock, Proof } from "@copse/replica";
import type { ListenerOptions } from "../client-listener.ts";
import type { ClientSocket, FrameSocket } from "../client-socket.ts";
import type { Entrance } from "../entrance.ts";
import type { OriginList } from "../origin.ts";

export interface ZnodeHost
  extends Pick<ListenerOptions, "member" | "sharedCacheMs" | "logFailure"> {
  readonly origins: Pick<OriginList, "allows">;
  readonly entrance: Pick<Entrance, "isShut" | "refusal" | "refused">;
}

export interface InnerConnection
  extends Pick<ClientSocket, "sent" | "arriving" | "heard" | "closed"> {
  receive(text: string): void;
}

/** Connects a client inside the process to the member. */
export interface InnerSockets {
  add(
    socket: FrameSocket,
    address: string,
    certificate: Proof | null,
    more?: { readonly hasOrigin: boolean },
  ): InnerConnection;
}

export interface RequestClock extends Clock {
  /** Returns a function that cancels the timer. */
  after(ms: number, run: () => void): () => void;
  /** Calls `run` once the event loop has read its sockets. */
  afterTurn(run: () => void): void;
}

export const systemRequestClock: RequestClock = {
  now: () => performance.now(),
  wall: () => Date.now(),
  after: (ms, run) => {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
  afterTurn: (run) => void setImmediate(run),
};
