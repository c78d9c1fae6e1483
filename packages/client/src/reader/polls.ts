/**
 * Follows znodes by `GET ?after` (SPEC.md, N9), with one loop for each.
 *
 * Invariants:
 * - Without news, a loop makes at most one request a second.
 * - Over HTTP/1.1 at most four requests are open, and one of them never waits for news.
 */
import type { ClientPorts } from "../transport/transport.ts";
import { httpUrl, withQuery } from "../transport/urls.ts";
import {
  type FollowedZnode,
  isAtLeast,
  pauseMs,
  show,
  tagOf,
  type ZnodeVersion,
} from "./followed.ts";

const requestsMax = 4;
const paceMs = 1_000;
/** Until the headers of an answer that doesn't wait, and for all else. */
const promptMsMax = 10_000;
const answerMsMax = 40_000;
/** A hub of 0.7 has no cursors. An earlier version counts if it outlasts a member's lag. */
const oldHubMs = 4_000;
const doubtsMax = 2;

interface CursorAnswer extends ZnodeVersion {
  readonly after?: string;
  readonly cursor?: string;
  readonly unchanged?: true;
}

/** Undefined if the znode may not be read. Throws for anything that a hub would not answer. */
async function answerOf(response: Response): Promise<CursorAnswer | undefined> {
  const { status, headers } = response;
  const text = await response.text();
  const cursor = headers.get("copse-cursor");
  if (cursor && text.includes(cursor)) return JSON.parse(text);
  const tag = /"(\d+)-(\w{8})\b/.exec(`${headers.get("etag")}`);
  const type = `${headers.get("content-type")}`;
  if (status === 200 && tag && !type.includes("html")) {
    const stat = { mzxid: +tag[1]!, mtime: parseInt(tag[2]!, 36) };
    return { stat, data: type.includes("octet") ? null : text } as CursorAnswer;
  }
  if (status === 404 && text.includes('"NO_NODE"')) return { stat: null, zxid: 0 };
  if (status === 401 && text.includes('"code"')) return undefined;
  throw new Error(`unexpected answer (${status})`);
}

/**
 * Returns a function that starts a loop, which runs until `followed.stop`.
 * @param ended is called after each request, with the reason and the pause if it has failed
 */
export function polls(
  urls: readonly string[],
  ports: ClientPorts,
  ended: (endpoint: string, reason?: string, nextTryMs?: number) => void,
): (followed: FollowedZnode, delayMs: number) => void {
  const queue = new Set<() => void>();
  let open = 0;
  let waiting = 0;
  let most = requestsMax;
  let turn = 0;
  const advance = (): void => {
    for (const ask of queue) if (open < most && queue.delete(ask)) ask();
  };
  return (followed, delayMs) => {
    let cursor: string | undefined;
    let controller: AbortController | undefined;
    let cancel: (() => void) | undefined;
    let failures = 0;
    let doubts = 0;
    const timer = (ms: number, run: () => void): void => {
      cancel?.();
      if (followed.stop === stop) cancel = ports.after(ms, run);
    };
    const enqueue = (): void => {
      queue.add(ask);
      advance();
    };
    const abort = (): void => controller?.abort();
    const stop = (): void => {
      followed.stop = undefined;
      queue.delete(ask);
      cancel?.();
      abort();
    };
    const ask = async (): Promise<void> => {
      const { held, isNew, path, restores } = followed;
      const waits = cursor && waiting < most - 1 ? 1 : 0;
      // The slot 0 is over, so its answer comes at once.
      let after = waits ? cursor : held && (!isNew || restores) ? `${tagOf(held)}.0` : "";
      if (after && restores) after += `.${restores}`;
      const ownTurn = turn;
      const endpoint = urls[turn % urls.length]!;
      let dueAt = ports.now() + paceMs;
      let reason: string | undefined;
      cursor = undefined;
      open++;
      waiting += waits;
      try {
        const encoded = encodeURI(path).replace(/[?#]/g, encodeURIComponent);
        const url = withQuery(httpUrl(endpoint, `/znodes${encoded}`), `after=${after}`);
        controller = new AbortController();
        timer(waits ? answerMsMax : promptMsMax, abort);
        const response = await (ports.fetch ?? fetch)(url, { signal: controller.signal });
        timer(answerMsMax, abort);
        const answer = await answerOf(response);
        if (followed.stop !== stop) return;
        const timing = performance.getEntriesByName?.(url)[0] as PerformanceResourceTiming;
        if (/^h\d/.test(timing?.nextHopProtocol)) most = Infinity;
        if (!answer) {
          failures++;
          show(followed);
        } else {
          // A cache that ignores the query returns the answer to another question.
          if (answer.cursor && answer.after !== after) throw new Error("a cache ignores the query");
          const isConfirmed = answer.cursor ? after : doubts++ >= doubtsMax;
          const isNews = !held || (!answer.unchanged && tagOf(answer) !== tagOf(held));
          failures = 0;
          if (!answer.cursor) dueAt += oldHubMs - paceMs;
          if (isConfirmed || isAtLeast(answer, held)) {
            doubts = 0;
            cursor = answer.cursor;
            if (isNews && isConfirmed && isAtLeast(answer, held)) dueAt = 0;
            if (isNews || followed.isDenied !== false)
              show(followed, answer.unchanged ? held : answer);
          }
        }
      } catch (error) {
        if (followed.stop !== stop) return;
        reason = `${error}`;
        failures++;
        turn = ownTurn + 1;
      } finally {
        open--;
        waiting -= waits;
        advance();
      }
      const ms = failures ? pauseMs(failures, ports.random()) : Math.max(0, dueAt - ports.now());
      timer(ms, enqueue);
      followed.isNew = false;
      ended(endpoint, reason, ms);
    };
    followed.stop = stop;
    if (delayMs) timer(delayMs, enqueue);
    else enqueue();
  };
}
