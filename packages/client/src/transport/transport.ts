/** The ports to a WebSocket and to the host's clock. */
export interface Socket {
  send(text: string): void;
  /** Does not wait for the peer. Later events are ignored. */
  close(): void;
}

export interface SocketEvents {
  opened(): void;
  received(text: string): void;
  /** The last event. `code` is 1006 without a close frame. */
  closed(code: number, reason: string): void;
}

/** It must not call an event synchronously. */
export type Transport = ((url: string, events: SocketEvents) => Socket) & {
  /** True if its messages go straight to a hub, so that requests may follow the connect at once. */
  readonly isDirect?: boolean;
};

export interface Clock {
  /** In milliseconds. It never jumps, but may stop while the machine sleeps. */
  readonly now: () => number;
  /** Includes sleep; users may set it. Undefined if `now` includes sleep too. */
  readonly wallNow?: () => number;
  readonly after: (ms: number, run: () => void) => () => void;
}

export interface ClientPorts extends Clock {
  readonly transport: Transport;
  /** In [0, 1). */
  readonly random: () => number;
  /** Names a znode of a recipe, with this many letters and digits. Default: `nanoid`. */
  readonly id?: (length: number) => string;
  readonly name?: () => string | undefined;
  /** Makes the GET requests of a reader. Default: the host's `fetch`. */
  readonly fetch?: (url: string, init: { readonly signal: AbortSignal }) => Promise<Response>;
  /** True while nobody can see the page. Default: never. */
  readonly isHidden?: () => boolean;
  /**
   * `look`: the host may have slept or its network has changed. `leave`: the page closes or, with
   * `mayReturn`, enters the back-forward cache.
   */
  readonly onWake: (look: () => void, leave: (mayReturn: boolean) => void) => () => void;
}
