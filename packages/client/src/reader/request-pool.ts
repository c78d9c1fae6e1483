/**
 * The requests that all polls of a reader share.
 *
 * Invariant: over HTTP/1.1 at most four requests are open, so the app keeps two of the browser's
 * six connections. One of the four never waits for news, so every poll gets its turn.
 */
import { timingOf } from "./browser-cache.ts";

const requestsMax = 4;

export class RequestPool {
  readonly #queue: Set<() => void> = new Set();
  #open = 0;
  #waiting = 0;
  #openMax = requestsMax;
  /** Selects the endpoint. A failure moves all polls on to the next. */
  turn = 0;

  get mayWait(): boolean {
    return this.#waiting < this.#openMax - 1;
  }

  /** @param start is called when there is room, and must call `occupy` */
  add(start: () => void): void {
    this.#queue.add(start);
    this.#advance();
  }

  delete(start: () => void): void {
    this.#queue.delete(start);
  }

  /** Counts a request until the returned function is called. */
  occupy(url: string, isWaiting: boolean): () => void {
    this.#open++;
    if (isWaiting) this.#waiting++;
    return () => {
      this.#open--;
      if (isWaiting) this.#waiting--;
      // HTTP/2 and HTTP/3 carry all requests on one connection.
      if (/^h\d/.test(timingOf(url)?.nextHopProtocol ?? "")) this.#openMax = Infinity;
      this.#advance();
    };
  }

  #advance(): void {
    for (const start of this.#queue)
      if (this.#open < this.#openMax && this.#queue.delete(start)) start();
  }
}
