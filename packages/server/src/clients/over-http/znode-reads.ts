/**
 * GET and HEAD of a znode's data or children, at once or after a change (SPEC.md, N1, N2 and N9 to
 * N11).
 */
import { createHash } from "node:crypto";
import { type Refusal, refuse, type ShownData, type Stat } from "@copse/protocol";
import { keptUnitsMin } from "@copse/protocol/internal";
import type { Clock } from "@copse/replica";
import type { CompressedValues } from "../compression/compressed-values.ts";
import { acceptsGzip, type HttpAnswer, type HttpExchange } from "../http/http-exchange.ts";
import { type Validator, validatorOf } from "./conditions.ts";
import type { ZnodeCursor } from "./cursor.ts";
import { type FinishedRead, FinishedReads } from "./finished-reads.ts";
import type { InnerClient } from "./inner-client.ts";
import type { ZnodeHost } from "./ports.ts";
import { isAnonymous, validatorHeaders, type ZnodeAnswers } from "./znode-answers.ts";
import type { ZnodeCall } from "./znode-call.ts";

type Content = readonly [type: string, body: string | Buffer];

export interface ZnodeRead {
  readonly call: ZnodeCall;
  readonly exchange: HttpExchange;
  readonly answers: ZnodeAnswers;
}

/** Of kept answers that have not left. Further requests count for the budgets of connections. */
const sendingBytesMax = 67_108_864;
/** How long a cache may serve a first answer while the hub is down. */
const outageSecondsMax = 86_400;

export class ZnodeReads {
  readonly #options: ZnodeHost;
  readonly #values: CompressedValues | null;
  readonly #finished: FinishedReads;
  #sendingBytes = 0;

  constructor(options: ZnodeHost, values: CompressedValues | null, clock: Clock) {
    this.#finished = new FinishedReads(clock);
    this.#options = options;
    this.#values = values;
  }

  /** Answers an anonymous request with a kept body. Returns false if it needs a connection. */
  answerKept(read: ZnodeRead): boolean {
    const { call, exchange } = read;
    const member = this.#options.member?.();
    const allowed = member?.anonymousRead(call.path, exchange.address);
    const finished = allowed && this.#finished.find(call, allowed.stat);
    if (!finished || this.#sendingBytes > sendingBytesMax) return false;
    const isUnzipped = finished.zipped === undefined || finished.zipped instanceof Promise;
    if (isUnzipped && this.#wantsGzip(exchange, finished)) return false;
    const answer = this.#answerOf(read, allowed.stat, finished, allowed.isPublic);
    if ("code" in answer) return false;
    const bytes = answer.body.length;
    this.#sendingBytes += bytes;
    member!.tally.answered("get", 0, undefined);
    exchange.answer(answer, () => (this.#sendingBytes -= bytes));
    return true;
  }

  async answer(read: ZnodeRead, client: InnerClient): Promise<HttpAnswer | Refusal> {
    const { call, exchange, answers } = read;
    const { path, after, conditions } = call;
    const waitMs = after?.waitMs ?? call.waitMs;
    if (waitMs > 0) exchange.delay(waitMs, () => client.close());
    // Either this member lags, or the tag is from another cluster.
    if (call.waitMs > 0 && !call.isChildren && conditions.knowsNewerThan(client.zxid)) {
      const synced = await client.ask("sync", {});
      if (synced.error !== undefined) return synced.error;
    }
    if (call.waitMs > 0) await waitForNews(call, client);
    if (call.isChildren) {
      const list = await listOf(path, client, false);
      if ("code" in list) return list;
      if (!conditions.allow(list)) return conditionFailed(path);
      return answers.of(conditions.isKnown(list) ? 304 : 200, list, [
        "application/json",
        list.body,
      ]);
    }
    const found =
      after === null ? await client.ask("get", { path }) : await stateAfter(after, path, client);
    if (found.error !== undefined) return found.error;
    const { stat } = found;
    const finished = this.#finished.findOrMake(call, stat, () =>
      after === null ? plainRead(found) : cursorRead(after, found),
    );
    const isPublic = this.#isPublic(read, stat);
    if (this.#wantsGzip(exchange, finished)) {
      if (finished.zipped === undefined) finished.zipped = this.#values!.gzipOf(finished.body);
      finished.zipped = await finished.zipped;
    }
    return this.#answerOf(read, stat, finished, isPublic);
  }

  #isPublic({ call, exchange }: ZnodeRead, stat: Stat | null): boolean {
    const now = this.#options.member?.()?.anonymousRead(call.path, exchange.address);
    if (!now?.isPublic || !isAnonymous(exchange)) return false;
    // The ACL may have changed since the read.
    return stat === null || (now.stat?.czxid === stat.czxid && now.stat.aversion === stat.aversion);
  }

  #isLong({ body }: FinishedRead): boolean {
    return this.#values !== null && body.length >= keptUnitsMin;
  }

  #wantsGzip(exchange: HttpExchange, finished: FinishedRead): boolean {
    return this.#isLong(finished) && acceptsGzip.test(exchange.header("accept-encoding") ?? "");
  }

  /**
   * The tag is weak for a client that accepts gzip, because its bytes may come in either form.
   * A 304 has the same tag and `Vary` as the full answer, and no type.
   */
  #answerOf(
    { call: { after, conditions, path }, exchange, answers }: ZnodeRead,
    stat: Stat | null,
    finished: FinishedRead,
    isPublic: boolean,
  ): HttpAnswer | Refusal {
    const headers: Record<string, string> = Object.assign({}, answers.headers, finished.headers);
    const wantsGzip = this.#wantsGzip(exchange, finished);
    const { sharedCacheMs } = this.#options;
    if (this.#isLong(finished)) headers["Vary"] += ", Accept-Encoding";
    if (after === null) {
      if (wantsGzip) headers["ETag"] = `W/${headers["ETag"]}`;
      const validator = conditions.isEmpty ? null : validatorOf(stat!);
      if (!conditions.allow(validator)) return conditionFailed(path);
      if (conditions.isKnown(validator)) {
        delete headers["Content-Type"];
        return { status: 304, headers, body: "" };
      }
    } else if (isPublic && sharedCacheMs) {
      // Not `s-maxage`, which forbids stale answers. Not `Vary: Origin`, which some CDNs ignore.
      const stale = after.text === "" ? `, stale-if-error=${outageSecondsMax}` : "";
      headers["Cache-Control"] = `public, max-age=${Math.ceil(sharedCacheMs / 1_000)}${stale}`;
      headers["Access-Control-Allow-Origin"] = "*";
      if (this.#isLong(finished)) headers["Vary"] = "Accept-Encoding";
      else delete headers["Vary"];
    }
    if (!wantsGzip || !Buffer.isBuffer(finished.zipped))
      return { status: 200, headers, body: finished.body };
    headers["Content-Encoding"] = "gzip";
    return { status: 200, headers, body: finished.zipped };
  }
}

type FoundZnode = ShownData & {
  readonly stat: Stat | null;
  readonly zxid: number;
  readonly error?: undefined;
};

function plainRead(found: FoundZnode): FinishedRead {
  const [type, body] = contentOf(found);
  const headers = { "Content-Type": type, ...validatorHeaders(validatorOf(found.stat!)) };
  return { headers, body: Buffer.from(body) };
}

/** It has no validator, because a cache would renew its old cursor with a 304. */
function cursorRead(after: ZnodeCursor, { stat, zxid, data, data64 }: FoundZnode): FinishedRead {
  const cursor = after.next(stat, zxid);
  const content = after.names(stat) ? { unchanged: true } : { data, data64 };
  const headers = {
    "Content-Type": "application/json",
    "Copse-Cursor": cursor,
    "Access-Control-Expose-Headers": "Copse-Cursor",
    // A page may have more requests open if it can see that they share a connection.
    "Timing-Allow-Origin": "*",
  };
  const body = JSON.stringify({ after: after.text, cursor, zxid, stat, ...content });
  return { headers, body: Buffer.from(body) };
}

/** Waits for news or for the end of the slot. Its state is never older than the cursor's. */
async function stateAfter(
  after: ZnodeCursor,
  path: string,
  client: InnerClient,
): Promise<FoundZnode | { readonly error: Refusal }> {
  const until = client.clock.now() + after.waitMs;
  // Either this member lags, or the cursor is from before a restore.
  if (client.zxid < after.zxid) {
    const synced = await client.ask("sync", {});
    if (synced.error !== undefined) return synced;
  }
  for (let watch = after.waitMs > 0; after.text !== "";) {
    const seen = await client.ask("exists", { path, watch });
    if (seen.error !== undefined) return seen;
    if (!after.names(seen.stat)) break;
    if (!watch) return seen;
    client.used();
    watch = await client.watchFires(until - client.clock.now());
  }
  const reply = await client.ask("get", { path });
  return reply.error?.code === "NO_NODE" ? { stat: null, zxid: reply.zxid } : reply;
}

export function conditionFailed(path: string): Refusal {
  return refuse("BAD_VERSION", "a condition of the request does not hold", path);
}

/** Returns when there is something that the client does not know, or when the time is over. */
async function waitForNews(call: ZnodeCall, client: InnerClient): Promise<void> {
  const until = client.clock.now() + call.waitMs;
  const first = await watchedValidator(call, client);
  for (let seen = first; ; seen = await watchedValidator(call, client)) {
    if (seen === "refused" || first === "refused") return;
    const isOld = call.conditions.hasKnown
      ? call.conditions.isKnown(seen)
      : seen?.tag === first?.tag;
    // The reply would count as unsent while the request waits.
    client.used();
    if (!isOld || !(await client.watchFires(until - client.clock.now()))) return;
  }
}

/** Sets a watch. Returns null if the znode is missing. */
async function watchedValidator(
  call: ZnodeCall,
  client: InnerClient,
): Promise<Validator | null | "refused"> {
  const reply = await client.ask("exists", { path: call.path, watch: true });
  if (reply.error !== undefined) return "refused";
  if (reply.stat === null) return null;
  if (!call.isChildren) return validatorOf(reply.stat);
  const listed = await listOf(call.path, client, true);
  return "code" in listed ? "refused" : listed;
}

/** A list is never compressed, because names have many authors. */
async function listOf(
  path: string,
  client: InnerClient,
  watch: boolean,
): Promise<(Validator & { readonly body: string }) | Refusal> {
  const reply = await client.ask("children", { path, watch });
  if (reply.error !== undefined) return reply.error;
  const body = JSON.stringify({ children: reply.children });
  // No zxid names the list, because rules hide different names from different callers.
  const tag = createHash("sha256").update(body).digest("hex").slice(0, 32);
  return { tag, body };
}

function contentOf({ data = "", data64 }: ShownData): Content {
  if (data64 !== undefined) return ["application/octet-stream", Buffer.from(data64, "base64")];
  try {
    JSON.parse(data);
    return ["application/json", data];
  } catch {
    // Any other text is plain.
    return ["text/plain; charset=utf-8", data];
  }
}
