/** Requests data without a subscription repeatedly, while it is visible. */
import {
  html,
  nothing,
  type ReactiveController,
  type ReactiveControllerHost,
  type TemplateResult,
} from "lit";
import { sentence } from "../parts/sentence.ts";

const pauseMs = 1_000;

export class Poll<T> implements ReactiveController {
  readonly #host: ReactiveControllerHost;
  readonly #load: () => Promise<T>;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #waitMs: number;
  #isOn = false;
  value: T | null = null;
  problem: string | null = null;

  constructor(host: ReactiveControllerHost, load: () => Promise<T>, waitMs: number = pauseMs) {
    this.#host = host;
    this.#load = load;
    this.#waitMs = waitMs;
    host.addController(this);
  }

  hostConnected(): void {
    this.#isOn = true;
    this.#timer = setTimeout(() => void this.#run(), 0);
  }

  hostDisconnected(): void {
    this.#isOn = false;
    clearTimeout(this.#timer);
  }

  /** @param failureText the text without an answer */
  frame(title: string, failureText: string, show: (value: T) => TemplateResult): TemplateResult {
    const { value, problem } = this;
    const empty = problem === null ? "Waiting for the server …" : failureText;
    return html`<div class="view">
      <h2>${title}</h2>
      ${problem === null ? nothing : html`<p class="notice bad" role="alert">${problem}</p>`}
      ${value === null ? html`<p class="empty">${empty}</p>` : show(value)}
    </div>`;
  }

  async #run(): Promise<void> {
    if (document.visibilityState === "visible") {
      try {
        this.value = await this.#load();
        this.problem = null;
      } catch (error) {
        this.problem = sentence(error);
      }
      this.#host.requestUpdate();
    }
    if (this.#isOn) this.#timer = setTimeout(() => void this.#run(), this.#waitMs);
  }
}
