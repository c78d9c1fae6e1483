/**
 * Holds back the appends of a member whose idea of the state's time may be old.
 *
 * An idle coordinator writes nothing. So another member asks first: it publishes its status, which
 * the coordinator answers with an empty entry that has the time. If no answer comes, the member
 * tells the time itself, because an entry that is dated back would shorten its TTLs.
 *
 * Invariants:
 * - It tells only a coordinator's time, continued on the monotonic clock. So a wrong wall clock
 *   here expires nothing early.
 * - Once it has heard a time, appends wait for `timeMsMax` at most.
 */
import type { Appender } from "./appender.ts";

/** The coordinator's time counts as new for this long. */
const freshMs = 1_000;
const timeMsMax = 500;

export interface TimeHost {
  readonly ask: () => void;
  /** Of the log's newest entry. */
  readonly term: () => number;
}

export class TimeRequest {
  readonly #appender: Pick<Appender, "hold" | "release">;
  readonly #host: TimeHost;
  #heard: { readonly time: number; readonly at: number } | null = null;
  /** Null unless appends are held. */
  #patience: NodeJS.Timeout | null = null;

  constructor(appender: Pick<Appender, "hold" | "release">, host: TimeHost) {
    this.#appender = appender;
    this.#host = host;
  }

  /** The state's time; 0 if it is unknown. */
  get now(): number {
    const heard = this.#heard;
    return heard === null ? 0 : Math.floor(heard.time + performance.now() - heard.at);
  }

  askIfOld(): void {
    const isFresh = this.#heard !== null && performance.now() - this.#heard.at <= freshMs;
    if (this.#patience !== null || isFresh) return;
    this.#appender.hold();
    this.#patience = setInterval(() => {
      if (this.#heard === null) this.#host.ask();
      else this.received(this.now, this.#host.term());
    }, timeMsMax);
    this.#host.ask();
  }

  /** @param term if the log lacks this time, the waiting entries tell it in this term */
  received(time: number, term = 0): void {
    this.#heard = { time, at: performance.now() };
    if (this.#patience === null) return;
    this.end();
    this.#appender.release({ time, term });
  }

  end(): void {
    if (this.#patience !== null) clearInterval(this.#patience);
    this.#patience = null;
  }
}
