/** Draws an element again each second, so that its ages go on while no answer arrives. */
import type { ReactiveController, ReactiveControllerHost } from "lit";

const tickMs = 1_000;

export class Ticker implements ReactiveController {
  readonly #host: ReactiveControllerHost;
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
  }

  hostConnected(): void {
    this.hostDisconnected();
    this.#timer = setInterval(() => document.hidden || this.#host.requestUpdate(), tickMs);
  }

  hostDisconnected(): void {
    clearInterval(this.#timer);
  }
}
