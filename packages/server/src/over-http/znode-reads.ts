/** GET and HEAD of a znode's data or children, at once or after a change (SPEC.md, N1 and N2). */
import { createHash } from "node:crypto";
import { type Refusal, refuse, type ShownData } from "@copse/protocol";
import { keptUnitsMin } from "@copse/protocol/internal";
import type { CompressedValues } from "../compression/compressed-values.ts";
import { acceptsGzip } from "../http/http.ts";
import type { HttpAnswer, HttpExchange } from "../http/http-exchange.ts";
import { type Validator, validatorOf } from "./conditions.ts";
import type { InnerClient } from "./inner-client.ts";
import type { ZnodeAnswers } from "./znode-answers.ts";
import type { ZnodeCall } from "./znode-call.ts";

type Content = readonly [type: string, body: string | Buffer];

interface Representation {
  readonly validator: Validator;
  /** False for a list of children, because names have many authors. */
  readonly isLongValue: boolean;
  /** Lazy, because a 304 needs none. */
  readonly content: () => Content;
}

export async function readZnode(
  call: ZnodeCall,
  client: InnerClient,
  exchange: HttpExchange,
  answers: ZnodeAnswers,
  values: CompressedValues | null,
): Promise<HttpAnswer | Refusal> {
  const { conditions, waitMs } = call;
  if (waitMs > 0) {
    exchange.delay(waitMs, () => client.close());
    await waitForNews(call, client);
  }
  const found = await representationOf(call, client, false);
  if ("code" in found) return found;
  const { validator } = found;
  if (!conditions.allow(validator)) return conditionFailed(call.path);
  const answer = conditions.isKnown(validator)
    ? answers.of(304, validator)
    : answers.of(200, validator, found.content());
  return values !== null && found.isLongValue ? encoded(answer, exchange, values) : answer;
}

/**
 * The tag is weak for a client that accepts gzip, because its bytes may come in either form. A 304
 * has the same tag and `Vary` as the full answer.
 */
async function encoded(
  { status, headers: plain, body }: HttpAnswer,
  exchange: HttpExchange,
  values: CompressedValues,
): Promise<HttpAnswer> {
  const varied = { ...plain, Vary: `${plain["Vary"]}, Accept-Encoding` };
  if (!acceptsGzip.test(exchange.header("accept-encoding") ?? ""))
    return { status, headers: varied, body };
  const headers = { ...varied, ETag: `W/${plain["ETag"]}` };
  const zipped = status === 200 ? await values.gzipOf(Buffer.from(body)) : null;
  return zipped === null
    ? { status, headers, body }
    : { status, headers: { ...headers, "Content-Encoding": "gzip" }, body: zipped };
}

export function conditionFailed(path: string): Refusal {
  return refuse("BAD_VERSION", "a condition of the request does not hold", path);
}

/** Returns when there is something that the client does not know, or when the time is over. */
async function waitForNews(call: ZnodeCall, client: InnerClient): Promise<void> {
  const until = performance.now() + call.waitMs;
  const first = await watchedValidator(call, client);
  for (let seen = first; ; seen = await watchedValidator(call, client)) {
    if (seen === "refused" || first === "refused") return;
    const isOld = call.conditions.hasKnown
      ? call.conditions.isKnown(seen)
      : seen?.tag === first?.tag;
    // The reply would count as unsent while the request waits.
    client.used();
    if (!isOld || !(await client.watchFires(until - performance.now()))) return;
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
  const listed = await representationOf(call, client, true);
  return "code" in listed ? "refused" : listed.validator;
}

async function representationOf(
  { path, isChildren }: ZnodeCall,
  client: InnerClient,
  watch: boolean,
): Promise<Representation | Refusal> {
  if (!isChildren) {
    const reply = await client.ask("get", { path, watch });
    if (reply.error !== undefined) return reply.error;
    const isLongValue = reply.stat.dataLength >= keptUnitsMin;
    return { validator: validatorOf(reply.stat), isLongValue, content: () => contentOf(reply) };
  }
  const reply = await client.ask("children", { path, watch });
  if (reply.error !== undefined) return reply.error;
  const body = JSON.stringify({ children: reply.children });
  // No zxid names the list, because rules hide different names from different callers.
  const tag = createHash("sha256").update(body).digest("hex").slice(0, 32);
  return { validator: { tag }, isLongValue: false, content: () => ["application/json", body] };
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
