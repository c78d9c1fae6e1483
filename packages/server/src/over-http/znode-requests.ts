/**
 * `/v1/znodes`: single znodes over plain HTTP (SPEC.md, part N). Each request is a client of its
 * own. Without credentials, only names of this hub are accepted as host: any page could otherwise
 * read a hub on loopback.
 */
import { isIP } from "node:net";
import { type ListenerOptions, refusalOf } from "../clients/client-listener.ts";
import type { ClientSockets } from "../clients/client-sockets.ts";
import type { HttpAnswer } from "../http/http.ts";
import type { HttpExchange } from "../http/http-exchange.ts";
import { type HttpConnections, httpEndpoint } from "./http-connections.ts";
import { InnerClient, type InnerMessage } from "./inner-client.ts";
import { ZnodeStream } from "./znode-stream.ts";

export const znodesEndpoint = "/v1/znodes";

/** Null for pages, health and metrics. */
export function requestsFor(
  path: string,
  connections: HttpConnections,
  znodes: ZnodeRequests,
): HttpConnections | ZnodeRequests | null {
  if (path === httpEndpoint) return connections;
  return `${path}/`.startsWith(`${znodesEndpoint}/`) ? znodes : null;
}

/** A write's session lives as long as its request. */
const sessionMs = 10_000;
const waitMsMax = 60_000;
const anyTag = "*";
const attemptsMax = 100;

const statuses: Readonly<Record<string, number>> = {
  ...{ NO_NODE: 404, NO_AUTH: 403, AUTH_FAILED: 401, BAD_VERSION: 412, GUARD_FAILED: 412 },
  ...{ NODE_EXISTS: 412, NOT_EMPTY: 409, NO_CHILDREN_FOR_EPHEMERALS: 409, BAD_ARGUMENTS: 400 },
  ...{ TOO_LARGE: 413, READ_ONLY: 403, QUOTA_EXCEEDED: 507, THROTTLED: 429, SCHEMA: 422 },
  ...{ UNAVAILABLE: 503, OUTCOME_UNKNOWN: 503, SESSION_EXPIRED: 503, SESSION_MOVED: 503 },
};

interface ZnodeCall {
  readonly exchange: HttpExchange;
  readonly client: InnerClient;
  readonly path: string;
  readonly query: URLSearchParams;
}

export class ZnodeRequests {
  readonly #options: ListenerOptions;
  readonly #sockets: ClientSockets;

  constructor(options: ListenerOptions, sockets: ClientSockets) {
    this.#options = options;
    this.#sockets = sockets;
  }

  async answer(exchange: HttpExchange): Promise<void> {
    const { method } = exchange;
    const body = method === "PUT" ? exchange.body(() => {}) : null;
    const status = this.#refusal(exchange);
    if (status !== null) return exchange.answer(plain(exchange, status));
    if (method === "OPTIONS") return exchange.answer(preflight(exchange));
    const path = pathOf(exchange.path);
    const auth = credentialsOf(exchange);
    if (path === null || auth === null) return exchange.answer(plain(exchange, 400));
    const certificate = exchange.certificate();
    if (certificate === "wrong") return exchange.answer(plain(exchange, 403));
    const isRead = method === "GET" || method === "HEAD";
    if (!isRead && method !== "PUT" && method !== "DELETE")
      return exchange.answer(plain(exchange, 405, { Allow: "GET, HEAD, PUT, DELETE" }));
    const client = new InnerClient(this.#sockets, exchange, certificate);
    const call = { exchange, client, path, query: new URLSearchParams(exchange.query) };
    const greeting = isRead ? { readOnly: true } : { timeout: sessionMs };
    const connected = await client.ask({ op: "connect", name: "HTTP", auth, ...greeting });
    if (connected["error"] !== undefined) this.#fail(call, connected);
    else if (isRead) await this.#read(call);
    else if (body === null) await this.#delete(call);
    else await this.#put(call, await body);
  }

  #refusal(exchange: HttpExchange): number | null {
    const { origins, doors } = this.#options;
    const origin = exchange.header("origin");
    if (!origins.allows(origin)) return doors.refused("origin", 403);
    const host = (exchange.header("host") ?? "").replace(/:\d+$/, "");
    const isOurs =
      exchange.header("authorization") !== undefined ||
      isIP(host.replace(/^\[|\]$/g, "")) !== 0 ||
      host === "localhost" ||
      origins.allows(`https://${host}`);
    if (!isOurs) return doors.refused("origin", 421);
    const { address } = exchange;
    const upgrade = { path: "/v1", query: "", address, origin, offered: undefined };
    return refusalOf(upgrade, this.#options)?.status ?? null;
  }

  async #read(call: ZnodeCall): Promise<void> {
    const { exchange, client, path, query } = call;
    if (query.has("stream") && exchange.method === "GET")
      return new ZnodeStream(exchange, client).run(path, corsHeaders(exchange));
    if (query.has("children")) {
      const reply = await client.ask({ op: "children", path });
      if (reply["error"] !== undefined) return this.#fail(call, reply);
      return this.#reply(call, 200, {}, JSON.stringify({ children: reply["children"] }));
    }
    const known = tagOf(exchange, "if-none-match");
    const waitMs = query.has("wait") ? durationOf(query.get("wait")!) : 0;
    if (waitMs === null) return this.#end(call, plain(exchange, 400));
    exchange.delay(waitMs);
    let reply = await client.ask({ op: "get", path, watch: waitMs > 0 });
    const isKnown = (): boolean =>
      reply["error"] === undefined && (known === null || known === String(reply["stat"].mzxid));
    if (waitMs > 0 && isKnown()) {
      // Kept data would count as unsent, and stall the connection.
      reply = { stat: reply["stat"] };
      client.used();
      if ((await waitForChange(client, waitMs)) || known === null)
        reply = await client.ask({ op: "get", path });
    }
    if (reply["error"] !== undefined) return this.#fail(call, reply);
    const headers = cacheHeaders(reply);
    if (known !== null && isKnown()) return this.#reply(call, 304, headers, "");
    const [type, body] = contentOf(reply);
    this.#reply(call, 200, { ...headers, "Content-Type": type }, body);
  }

  async #put(call: ZnodeCall, body: Buffer | "too long" | "broken off"): Promise<void> {
    const { exchange, client, path } = call;
    if (body === "broken off") return client.close();
    if (body === "too long") return this.#end(call, plain(exchange, 413));
    const write = { path, ...dataOf(body), ...whyOf(call) };
    const create = (): Promise<InnerMessage> =>
      client.ask({ op: "create", parents: true, ...write });
    if (tagOf(exchange, "if-none-match") === anyTag)
      return this.#replyToWrite(call, await create(), 201);
    const condition = await this.#condition(call);
    if (condition === "differs") return this.#end(call, plain(exchange, 412));
    const set = (): Promise<InnerMessage> => client.ask({ op: "set", ...write, ...condition });
    if (condition !== null) return this.#replyToWrite(call, await set(), 200);
    // Another client may create or delete the znode between the two.
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const reply = await set();
      if (reply["error"]?.code !== "NO_NODE") return this.#replyToWrite(call, reply, 200);
      const created = await create();
      if (created["error"]?.code !== "NODE_EXISTS") return this.#replyToWrite(call, created, 201);
    }
    this.#end(call, plain(exchange, 503));
  }

  async #delete(call: ZnodeCall): Promise<void> {
    const { exchange, client, path, query } = call;
    const condition = await this.#condition(call);
    if (condition === "differs") return this.#end(call, plain(exchange, 412));
    const recursive = query.has("recursive") && condition === null;
    const more = { recursive, ...condition, ...whyOf(call) };
    this.#replyToWrite(call, await client.ask({ op: "delete", path, ...more }), 204);
  }

  async #condition({
    exchange,
    client,
    path,
  }: ZnodeCall): Promise<InnerMessage | "differs" | null> {
    const wanted = tagOf(exchange, "if-match");
    if (wanted === null) return null;
    const { stat } = await client.ask({ op: "exists", path });
    if (stat == null || (wanted !== anyTag && wanted !== String(stat.mzxid))) return "differs";
    return {
      guard: { path, czxid: stat.czxid },
      ...(wanted === anyTag ? {} : { version: stat.version }),
    };
  }

  #replyToWrite(call: ZnodeCall, reply: InnerMessage, status: number): void {
    if (reply["error"] !== undefined) return this.#fail(call, reply);
    this.#reply(call, status, reply["stat"] === undefined ? {} : cacheHeaders(reply), "");
  }

  #fail(call: ZnodeCall, { error }: InnerMessage): void {
    const status = statuses[error.code] ?? 500;
    const challenge = status === 401 ? { "WWW-Authenticate": 'Bearer, Basic realm="copse"' } : {};
    this.#reply(call, status, challenge, JSON.stringify({ error }));
  }

  #reply(
    call: ZnodeCall,
    status: number,
    headers: HttpAnswer["headers"],
    body: string | Buffer,
  ): void {
    const type = { "Content-Type": "application/json" };
    const common = { ...corsHeaders(call.exchange), ...type, "Cache-Control": "private, no-cache" };
    this.#end(call, { status, headers: { ...common, ...headers }, body });
  }

  #end({ exchange, client }: ZnodeCall, answer: HttpAnswer): void {
    const isRead = exchange.method === "GET" || exchange.method === "HEAD";
    // A reader has no session, and its connection counts what has not left.
    const left = (): void => (isRead ? client.close() : undefined);
    exchange.answer(exchange.method === "HEAD" ? { ...answer, body: "" } : answer, left);
    client.used();
    if (!isRead) void client.ask({ op: "close" }).then(() => client.close());
  }
}

/** @returns null for text that is not encoded as in a URL */
function pathOf(url: string): string | null {
  try {
    return decodeURIComponent(url.slice(znodesEndpoint.length)).replace(/\/$/, "") || "/";
  } catch {
    return null;
  }
}

/** @returns null for a header that is neither a token nor a name and password */
function credentialsOf(exchange: HttpExchange): readonly InnerMessage[] | null {
  const header = exchange.header("authorization");
  if (header === undefined) return [];
  const [, kind = "", credential = ""] = /^(bearer|basic) +(\S+)$/i.exec(header) ?? [];
  if (kind === "") return null;
  return kind.toLowerCase() === "bearer"
    ? [{ scheme: "token", credential }]
    : [{ scheme: "digest", credential: Buffer.from(credential, "base64").toString("utf8") }];
}

/** The mzxid in an entity tag, or `*`. */
function tagOf(exchange: HttpExchange, name: "if-match" | "if-none-match"): string | null {
  return exchange.header(name)?.replace(/^W\/|"/g, "") ?? null;
}

function cacheHeaders({ stat }: InnerMessage): HttpAnswer["headers"] {
  return { ETag: `"${stat.mzxid}"`, "Last-Modified": new Date(stat.mtime).toUTCString() };
}

/** Ms of `30s`, `500ms` or `1m`. */
function durationOf(text: string): number | null {
  const [, count, unit = "ms"] = /^(\d{1,7})(ms|s|m)?$/.exec(text) ?? [];
  if (count === undefined) return null;
  return Math.min(waitMsMax, Number(count) * { ms: 1, s: 1_000, m: 60_000 }[unit as "s"]);
}

/** True when the watch of a `get` fires, false after the time. */
function waitForChange(client: InnerClient, waitMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, waitMs, false);
    client.follow((event) => {
      if (event !== null && event["path"] === undefined) return;
      clearTimeout(timer);
      resolve(event !== null);
    });
  });
}

function dataOf(body: Buffer): InnerMessage {
  const text = body.toString("utf8");
  return Buffer.from(text).equals(body) ? { data: text } : { data64: body.toString("base64") };
}

function whyOf({ query }: ZnodeCall): InnerMessage {
  const why = query.get("why");
  return why === null ? {} : { why };
}

function contentOf({ data, data64 }: InnerMessage): readonly [type: string, body: string | Buffer] {
  if (data64 !== undefined) return ["application/octet-stream", Buffer.from(data64, "base64")];
  const text: string = data ?? "";
  try {
    JSON.parse(text);
    return ["application/json", text];
  } catch {
    return ["text/plain; charset=utf-8", text];
  }
}

function corsHeaders(exchange: HttpExchange): Readonly<Record<string, string>> {
  const origin = exchange.header("origin");
  const common = { "X-Content-Type-Options": "nosniff", Vary: "Origin, Authorization" };
  return origin === undefined
    ? common
    : {
        ...common,
        "Access-Control-Allow-Origin": origin,
        "Access-Control-Expose-Headers": "ETag",
      };
}

function preflight(exchange: HttpExchange): HttpAnswer {
  const headers = {
    ...corsHeaders(exchange),
    "Access-Control-Allow-Methods": "GET, PUT, DELETE",
    "Access-Control-Allow-Headers": "Authorization, Content-Type, If-Match, If-None-Match",
    "Access-Control-Max-Age": "7200",
  };
  return { status: 204, headers, body: "" };
}

function plain(
  exchange: HttpExchange,
  status: number,
  more: Readonly<Record<string, string>> = {},
): HttpAnswer {
  const headers = status === 403 || status === 421 ? {} : corsHeaders(exchange);
  return {
    status,
    headers: { ...headers, ...more, "Content-Type": "application/json" },
    body: JSON.stringify({ status }),
  };
}
