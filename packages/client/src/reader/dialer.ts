/**
 * Opens a reader's WebSocket when it is needed, and again after a failure.
 *
 *     idle → dialing → open → pausing → idle
 *
 * Invariant: there is at most one link, and no dial during a pause.
 */
import type { ClientPorts } from "../transport/transport.ts";
import { type LinkMessage, ReaderLink } from "./link.ts";
import { paceMs, pauseMs, StateTimer } from "./timing.ts";

export interface DialerEvents {
  /** A link has opened, or a pause has ended. */
  ready(): void;
  heard(message: LinkMessage, endpoint: string): void;
  /** @param delayMs until HTTP should take over, so that a crowd does not return at once */
  lost(delayMs: number): void;
  /** True if the hub would soon count a missing reader as crashed. */
  isAwaited(): boolean;
}

type DialerState =
  | { readonly kind: "idle" | "pausing"; readonly link?: undefined }
  | { readonly kind: "dialing" | "open"; readonly link: ReaderLink };

export class Dialer {
  readonly #endpoints: readonly string[];
  readonly #ports: ClientPorts;
  readonly #events: DialerEvents;
  readonly #timer: StateTimer;
  #state: DialerState = { kind: "idle" };
  #turn: number;
  /** Since a link last lived long enough to hear `alive`. */
  #failures = 0;
  #dialedAt = 0;

  constructor(endpoints: readonly string[], ports: ClientPorts, events: DialerEvents) {
    this.#endpoints = endpoints;
    this.#ports = ports;
    this.#events = events;
    this.#timer = new StateTimer(ports);
    this.#turn = Math.floor(ports.random() * endpoints.length);
  }

  /** Undefined unless the hub has accepted it. */
  get link(): ReaderLink | undefined {
    return this.#state.kind === "open" ? this.#state.link : undefined;
  }

  dial(): void {
    if (this.#state.kind !== "idle") return;
    const endpoint = this.#endpoints[this.#turn++ % this.#endpoints.length]!;
    const link: ReaderLink = new ReaderLink(endpoint, this.#ports, {
      opened: () => {
        this.#state = { kind: "open", link };
        this.#events.ready();
      },
      heard: (message) => {
        if (message.event === "alive") this.#failures = 0;
        this.#events.heard(message, endpoint);
      },
      lost: (wasProbed) => this.#onLost(wasProbed),
    });
    this.#state = { kind: "dialing", link };
    this.#dialedAt = this.#ports.now();
  }

  /** The network may have changed. */
  hurry(): void {
    this.link?.probe();
    if (this.#state.kind === "pausing") this.#pause(this.#dialedAt + paceMs - this.#ports.now());
  }

  close(): void {
    this.#leaveLink("idle");
  }

  #onLost(wasProbed: boolean): void {
    const delayMs = wasProbed ? 0 : pauseMs(0, this.#ports);
    const isUrgent = ++this.#failures === 1 && (wasProbed || this.#events.isAwaited());
    this.#pause(isUrgent ? delayMs / 4 : pauseMs(this.#failures, this.#ports));
    this.#events.lost(delayMs);
  }

  #pause(ms: number): void {
    this.#leaveLink("pausing");
    this.#timer.set(ms, () => {
      this.#state = { kind: "idle" };
      this.#events.ready();
    });
  }

  #leaveLink(kind: "idle" | "pausing"): void {
    const { link } = this.#state;
    this.#state = { kind };
    this.#timer.clear();
    link?.close();
  }
}
