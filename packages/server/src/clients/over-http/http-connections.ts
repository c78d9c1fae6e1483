/**
 * `/v1/http`: the protocol over plain HTTP, for networks that block WebSockets (SPEC.md, part H).
 * Only the token in the header names a connection, so no page can use another page's.
 */

import { isUtf8 } from "node:buffer";
import { frameOf } from "@copse/buffers";
import { closeCode } from "@copse/protocol";
import { systemRandom } from "../../system-clock.ts";
import { type ListenerOptions, refusalOf } from "../client-listener.ts";
import type { ClientSocket } from "../client-socket.ts";
import type { ClientSockets } from "../client-sockets.ts";
import { failoverHeader } from "../failover.ts";
import type { HttpAnswer, HttpExchange } from "../http/http-exchange.ts";
import { Query } from "../http/query.ts";
import { HttpSocket } from "./http-socket.ts";

export const httpEndpoint = "/v1/http";

const tokenHeader = "copse-connection";

interface Open {
  readonly socket: HttpSocket;
  readonly client: ClientSocket;
  readonly arriving: Set<HttpExchange>;
  expectedBytes: number;
  arrivedBytes: number;
}

export class HttpConnections {
  readonly #options: ListenerOptions;
  readonly #sockets: ClientSockets;
  readonly #open: Map<string, Open> = new Map();

  constructor(options: ListenerOptions, sockets: ClientSockets) {
    this.#options = options;
    this.#sockets = sockets;
  }

  /** For a request of any path. One of a connection belongs to the member that has it. */
  isForAnotherMember(exchange: HttpExchange): boolean {
    if (exchange.header(failoverHeader) === undefined) return false;
    const token = exchange.header(tokenHeader);
    return token === undefined ? this.#options.isReady?.() === false : !this.#open.has(token);
  }

  async answer(exchange: HttpExchange): Promise<void> {
    const origin = exchange.header("origin");
    if (!this.#options.origins.allows(origin, false, exchange.header("host")))
      return this.#respond(
        exchange,
        this.#options.entrance.refused("origin", 403, exchange.address, origin),
      );
    const query = new URLSearchParams(exchange.query);
    switch (exchange.method) {
      case "OPTIONS":
        return exchange.answer({ status: 204, headers: preflight(origin), body: "" });
      case "POST":
        return query.has("n") ? this.#receive(exchange, query) : this.#begin(exchange);
      case "GET":
        return this.#read(exchange, query);
      case "DELETE":
        this.#of(exchange)?.client.terminate();
        return this.#respond(exchange, 200);
      default:
        return this.#respond(exchange, 405);
    }
  }

  #begin(exchange: HttpExchange): void {
    // Other processes on this port would not know the connection.
    if (this.#options.sharesPort === true) return this.#respond(exchange, 501);
    const { address, query } = exchange;
    const origin = exchange.header("origin");
    const host = exchange.header("host");
    const upgrade = { path: "/v1", query, address, origin, host, offered: undefined };
    const refusal = refusalOf(upgrade, this.#options);
    if (refusal !== null) return this.#respond(exchange, refusal.status);
    const certificate = exchange.certificate();
    if (certificate === "wrong")
      return this.#respond(exchange, this.#options.entrance.refused("certificate", 403, address));
    const token = systemRandom.token();
    const socket = new HttpSocket(
      {
        closed: () => onClose(),
        over: () => this.#open.delete(token),
        sent: () => client.sent(),
      },
      this.#options.stallMs,
    );
    const client = this.#sockets.add(socket, address, certificate, {
      hasOrigin: origin !== undefined,
    });
    const arriving = new Set<HttpExchange>();
    const onClose = (): void => {
      client.closed();
      for (const one of arriving) one.cut();
    };
    this.#open.set(token, { socket, client, arriving, expectedBytes: 0, arrivedBytes: 0 });
    this.#respond(exchange, 200, { connection: token });
  }

  async #receive(exchange: HttpExchange, query: URLSearchParams): Promise<void> {
    const open = this.#of(exchange);
    const number = Number(query.get("n"));
    if (open === null) return;
    if (!Number.isSafeInteger(number) || number < 1) return this.#respond(exchange, 400);
    const { socket, client } = open;
    client.heard();
    // Without a length, the body may be as long as a frame.
    const { frameBytes } = this.#options.limits;
    const declared = Number(exchange.header("content-length"));
    const bytes = declared > 0 && declared < frameBytes ? declared : frameBytes;
    if (open.expectedBytes + bytes > 2 * frameBytes) return this.#respond(exchange, 429);
    open.expectedBytes += bytes;
    open.arriving.add(exchange);
    let arrivedBytes = 0;
    const countArrival = (more: number): void => {
      arrivedBytes += more;
      open.arrivedBytes += more;
      client.arriving(open.arrivedBytes);
    };
    const body = await exchange.body(countArrival);
    countArrival(-arrivedBytes);
    open.expectedBytes -= bytes;
    open.arriving.delete(exchange);
    if (body === "broken off") return;
    if (socket.closing !== null) return this.#respond(exchange, 410, socket.closing);
    const place = socket.arrived(number);
    if (place === "gap") return this.#respond(exchange, 409);
    if (body === "too long") {
      client.close(closeCode.frameTooLarge, "the frame is too large");
      return this.#respond(exchange, 413);
    }
    if (place === "next") {
      if (isUtf8(body)) client.receive(frameOf(body));
      else client.close(closeCode.notUtf8, "the frame is not UTF-8");
    }
    this.#respond(exchange, 200, {});
  }

  #read(exchange: HttpExchange, query: URLSearchParams): void {
    const open = this.#of(exchange);
    if (open === null) return;
    const after = Number(query.get("after") ?? 0);
    const waitMs = query.has("wait") ? Number(query.get("wait")) : undefined;
    if (![after, waitMs ?? 0].every((count) => Number.isSafeInteger(count) && count >= 0))
      return this.#respond(exchange, 400);
    const isStream = new Query(exchange.query).isOn("stream");
    const { socket, client } = open;
    client.heard();
    const headers = {
      ...corsHeaders(exchange.header("origin")),
      "Content-Type": "application/x-ndjson",
      "Cache-Control": "no-store",
      // Disables buffering in nginx.
      "X-Accel-Buffering": "no",
    };
    const stream = exchange.stream(headers, () => socket.left(stream));
    socket.read(after, stream, !isStream, waitMs);
  }

  #of(exchange: HttpExchange): Open | null {
    const token = exchange.header(tokenHeader);
    const open = this.#open.get(token ?? "") ?? null;
    if (open === null && exchange.method !== "DELETE")
      this.#respond(exchange, token === undefined ? 400 : 410);
    return open;
  }

  #respond(exchange: HttpExchange, status: number, body: object | null = null): void {
    const retry: Record<string, string> =
      status === 503 || status === 429 ? { "Retry-After": "1" } : {};
    const answer: HttpAnswer = {
      status,
      headers: {
        ...(status === 403 ? {} : corsHeaders(exchange.header("origin"))),
        ...retry,
        "Content-Type": "application/json",
        "Cache-Control": "no-store",
      },
      body: JSON.stringify(body ?? { status }),
    };
    exchange.answer(answer);
  }
}

function corsHeaders(origin: string | undefined): Readonly<Record<string, string>> {
  return origin === undefined
    ? {}
    : {
        "Access-Control-Allow-Origin": origin,
        // Lets the page see its version of HTTP.
        "Timing-Allow-Origin": origin,
        Vary: "Origin",
      };
}

function preflight(origin: string | undefined): Readonly<Record<string, string>> {
  return {
    ...corsHeaders(origin),
    "Access-Control-Allow-Methods": "GET, POST, DELETE",
    "Access-Control-Allow-Headers": "Copse-Connection, Content-Type",
    "Access-Control-Max-Age": "7200",
  };
}
