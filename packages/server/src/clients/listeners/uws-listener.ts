/**
 * Clients over uWebSockets.js, without compression. Unlike `ws`, it ends the connection without
 * a close frame (1006) after broken frames, bad UTF-8 and messages far over the limit. A socket
 * must not be used after its close event.
 */

import { STATUS_CODES } from "node:http";
import { frameOf } from "@copse/buffers";
import { closeCode, subprotocol } from "@copse/protocol";
import {
  type ClientListener,
  drained,
  type ListenerOptions,
  leavingMax,
  refusalOf,
} from "../client-listener.ts";
import type { ClientSocket, FrameSocket } from "../client-socket.ts";
import { ClientSockets } from "../client-sockets.ts";
import type { CompressedValues } from "../compression/compressed-values.ts";
import { spareMsMax } from "../entrance.ts";
import { failoverHeader, passedOn } from "../failover.ts";
import { answerSafely } from "../http/failure.ts";
import { upgradePaths } from "../http/http.ts";
import { type HttpAnswer, type HttpExchange, hasContent } from "../http/http-exchange.ts";
import { FlagRequests } from "../ofrep/flag-requests.ts";
import { HttpConnections } from "../over-http/http-connections.ts";
import { requestsFor } from "../over-http/routes.ts";
import { ZnodeRequests } from "../over-http/znode-requests.ts";
import type { UwsApp, UwsModule, UwsRequest, UwsResponse, UwsSocket } from "../uws.ts";
import { freePort } from "./no-listener.ts";
import { addressRefused, headerBytesMax } from "./ws-listener.ts";
import { closeMsMax } from "./ws-socket.ts";

interface SocketData {
  readonly address: string;
  readonly hasOrigin: boolean;
  readonly isSpare: boolean;
  /** The reason for a page that is accepted only to be closed; else null. */
  readonly retry: string | null;
  client: ClientSocket | null;
  closed: () => void;
}

/** The system balances shared ports. */
const [shared, exclusive] = [0, 1];
/**
 * Up to this multiple of our limit, we close the connection with a reason; above, the transport
 * cuts it.
 */
const payloadFactor = 2;
/** One frame above our own limit always fits. */
const backpressureBytesSpare = 33_554_432;

export class UwsListener extends ClientSockets implements ClientListener {
  readonly #options: ListenerOptions;
  readonly #uws: UwsModule;
  readonly #app: UwsApp;
  #listening: unknown = null;
  readonly #http: HttpConnections;
  readonly #znodes: ZnodeRequests;
  readonly #flags: FlagRequests;
  #leaving = 0;

  /** @param values only for answers over HTTP */
  constructor(options: ListenerOptions, uws: UwsModule, values: CompressedValues | null) {
    super(options);
    this.#options = options;
    this.#uws = uws;
    this.#http = new HttpConnections(options, this);
    this.#znodes = new ZnodeRequests(options, this, values);
    this.#flags = new FlagRequests(options, this);
    const { frameBytes } = options.limits;
    this.#app = uws.App();
    for (const path of upgradePaths)
      this.#app.ws<SocketData>(path, {
        compression: 0,
        maxPayloadLength: frameBytes * payloadFactor,
        maxBackpressure: options.limits.unsentBytes + backpressureBytesSpare,
        closeOnBackpressureLimit: true,
        idleTimeout: 0,
        sendPingsAutomatically: false,
        upgrade: (response, request, context) => this.#upgrade(response, request, context),
        open: (socket) => this.#open(socket),
        message: (socket, message, isBinary) => {
          const { client } = socket.getUserData();
          if (message.byteLength > frameBytes)
            client?.close(closeCode.frameTooLarge, "the frame is too large");
          else client?.receive(isBinary ? null : frameOf(Buffer.from(message)));
        },
        ping: (socket) => void socket.getUserData().client?.controlled(),
        pong: (socket) => void socket.getUserData().client?.controlled(),
        drain: (socket) => socket.getUserData().client?.sent(),
        close: (socket) => socket.getUserData().closed(),
      });
    this.#app.any("/*", (response, request) => this.#answer(response, request));
  }

  async listen(host: string, port: number): Promise<number> {
    const { sharesPort = false } = this.#options;
    // uWebSockets.js does not give the reason of a failure.
    if (port !== 0 && !sharesPort) await freePort(host, port);
    const listening = await new Promise<unknown>((resolve) =>
      this.#app.listen(host, port, sharesPort ? shared : exclusive, resolve),
    );
    if (listening === false || listening === null || listening === undefined)
      throw addressRefused("listen", { host, port });
    this.#listening = listening;
    return this.#uws.us_socket_local_port(listening);
  }

  renew(): void {}

  async stop(waitMs: number): Promise<void> {
    this.rest();
    if (this.#listening !== null) this.#uws.us_listen_socket_close(this.#listening);
    this.#listening = null;
    await drained(() => this.size, waitMs);
    this.#app.close();
  }

  #addressOf(response: UwsResponse, request: UwsRequest): string {
    const headers = headersOf(request);
    return this.#options.proxies.addressOf(addressOf(response.getRemoteAddress()), (name) =>
      headers.get(name),
    );
  }

  #upgrade(response: UwsResponse, request: UwsRequest, context: unknown): void {
    const header = (name: string): string | undefined => request.getHeader(name) || undefined;
    const offered = header("sec-websocket-protocol");
    const key = header("sec-websocket-key") ?? "";
    const isWellFormed =
      header("sec-websocket-version") === "13" && /^[A-Za-z0-9+/]{22}==$/.test(key);
    const address = this.#addressOf(response, request);
    const query = request.getQuery() ?? "";
    const isSpare = this.#options.entrance.isSpare(query);
    const upgrade = {
      path: request.getUrl(),
      query,
      isSpare,
      address,
      origin: header("origin"),
      host: header("host"),
      offered,
      mayFailOver: header(failoverHeader) !== undefined,
    };
    const isLong = headerBytes(request) > headerBytesMax;
    if (isLong) return refuse(response, 431);
    const refusal = refusalOf(upgrade, this.#options);
    const retry =
      refusal !== null && isWellFormed && this.#leaving < leavingMax ? refusal.retry : null;
    if (refusal !== null && retry === null) return refuse(response, refusal.status);
    if (!isWellFormed) return refuse(response, 400);
    const hasOrigin = upgrade.origin !== undefined;
    const upgraded: SocketData = {
      address,
      hasOrigin,
      isSpare,
      retry,
      client: null,
      closed: () => {},
    };
    response.upgrade(upgraded, key, offered === undefined ? "" : subprotocol, "", context);
  }

  #open(socket: UwsSocket<SocketData>): void {
    const upgraded = socket.getUserData();
    if (upgraded.retry !== null) {
      this.#leaving++;
      const timer = setTimeout(() => socket.close(), closeMsMax);
      upgraded.closed = () => {
        clearTimeout(timer);
        this.#leaving--;
      };
      return socket.end(closeCode.tooMuch, upgraded.retry);
    }
    const { address, hasOrigin } = upgraded;
    const client = this.add(new OpenUwsSocket(socket), address, null, { hasOrigin });
    upgraded.client = client;
    const timer = upgraded.isSpare ? setTimeout(() => socket.close(), spareMsMax) : undefined;
    upgraded.closed = () => {
      clearTimeout(timer);
      client.closed();
    };
  }

  #answer(response: UwsResponse, request: UwsRequest): void {
    const { entrance, limits, logFailure } = this.#options;
    const address = this.#addressOf(response, request);
    if (!entrance.asks(address)) return void response.close();
    // A failed upgrade ends its connection, because a proxy may pass all further bytes unread.
    if (request.getHeader("upgrade").toLowerCase() === "websocket") {
      if (!upgradePaths.includes(request.getUrl()))
        return refuse(response, entrance.refused("path", 404));
      if (/upgrade/i.test(request.getHeader("connection"))) return refuse(response, 426);
    }
    const exchange = exchangeOf(response, request, address, limits.frameBytes);
    void answerSafely(exchange, logFailure, async () => {
      if (this.#http.isForAnotherMember(exchange)) return exchange.answer(passedOn);
      const { method, path, query } = exchange;
      const plain = requestsFor(path, this.#http, this.#znodes, this.#flags);
      if (plain !== null) return plain.answer(exchange);
      exchange.answer(await this.#options.http(method, `${path}?${query}`, exchange));
    });
  }
}

/**
 * Copies the request, which is invalid after its handler.
 * @param bytesMax longer bodies are dropped
 */
function exchangeOf(
  response: UwsResponse,
  request: UwsRequest,
  address: string,
  bytesMax: number,
): HttpExchange {
  const headers = headersOf(request);
  let isGone = false;
  let onGone = (): void => {};
  response.onAborted(() => {
    isGone = true;
    onGone();
  });
  const method = request.getMethod().toUpperCase();
  let chunks: Buffer[] = [];
  const body: HttpExchange["body"] = (came) =>
    new Promise((resolve) => {
      let bytes = 0;
      onGone = () => resolve("broken off");
      response.onData((chunk, isLast) => {
        // What is dropped takes no memory.
        if (bytes <= bytesMax) came(chunk.byteLength);
        bytes += chunk.byteLength;
        if (bytes > bytesMax || isGone) chunks = [];
        else chunks.push(Buffer.from(new Uint8Array(chunk)));
        if (isLast) resolve(bytes > bytesMax ? "too long" : Buffer.concat(chunks));
      });
    });
  const say = (run: () => void): void => {
    if (!isGone) response.cork(run);
  };
  const cut = (): void => {
    if (!isGone) response.close();
  };
  return {
    method,
    path: request.getUrl(),
    query: request.getQuery() ?? "",
    address,
    unsentBytes: 0,
    certificate: () => null,
    header: (name) => headers.get(name),
    headerNames: () => [...headers.keys()],
    body,
    // The transport waits for answers without a limit.
    delay: (_ms, gone) => {
      if (isGone) gone();
      else onGone = gone;
    },
    answer: (answer, left = () => {}) => {
      chunks = [];
      say(() => {
        isGone = true;
        write(response, method, answer);
      });
      left();
    },
    stream: (answerHeaders, gone) => {
      onGone = gone;
      say(() => {
        response.writeStatus("200 OK");
        for (const [name, value] of Object.entries(answerHeaders))
          response.writeHeader(name, value);
      });
      return {
        write: (text) => say(() => void response.write(text)),
        end: () =>
          say(() => {
            isGone = true;
            response.end();
          }),
        // The transport closes ended sockets after ten seconds.
        cut,
      };
    },
    cut,
  };
}

class OpenUwsSocket implements FrameSocket {
  readonly carrier = "websocket";
  readonly #socket: UwsSocket<SocketData>;
  #isInFrame = false;

  constructor(socket: UwsSocket<SocketData>) {
    this.#socket = socket;
  }

  get unsentBytes(): number {
    return this.#socket.getBufferedAmount();
  }

  send(frame: string | Buffer): number {
    return this.#sent(this.#socket.send(frame, false));
  }

  sendPiece(text: string | Buffer, isLast: boolean): number {
    const socket = this.#socket;
    const isFirst = !this.#isInFrame;
    this.#isInFrame = !isLast;
    if (isFirst) return this.#sent(socket.sendFirstFragment(text, false));
    return this.#sent(isLast ? socket.sendLastFragment(text) : socket.sendFragment(text));
  }

  #sent(outcome: number): number {
    if (outcome === 1) return 0;
    if (outcome !== 2) return this.#socket.getBufferedAmount();
    // A piece was dropped, so the rest would not fit.
    this.#socket.close();
    return 0;
  }

  ping(): void {
    this.#socket.ping();
  }

  close(code: number, reason: string): void {
    this.#socket.end(code, reason);
  }

  terminate(): void {
    this.#socket.close();
  }
}

/** `getHeader` returns only the first of several. */
function headersOf(request: UwsRequest): ReadonlyMap<string, string> {
  const headers = new Map<string, string>();
  request.forEach((name, value) => {
    const before = headers.get(name);
    headers.set(name, before === undefined ? value : `${before}, ${value}`);
  });
  return headers;
}

function headerBytes(request: UwsRequest): number {
  let bytes = 0;
  request.forEach((name, value) => {
    bytes += name.length + value.length;
  });
  return bytes;
}

function write(response: UwsResponse, method: string, { status, headers, body }: HttpAnswer): void {
  response.writeStatus(`${status} ${STATUS_CODES[status] ?? ""}`);
  for (const [name, value] of Object.entries(headers)) response.writeHeader(name, value);
  if (!hasContent(status)) response.endWithoutBody();
  // With a length it does not end the response, and would end the process.
  else if (method === "HEAD")
    response.writeHeader("Content-Length", String(Buffer.byteLength(body))).endWithoutBody();
  else response.end(body);
}

function refuse(response: UwsResponse, status: number): void {
  response.writeStatus(`${status} ${STATUS_CODES[status] ?? ""}`);
  if (status === 503 || status === 429) response.writeHeader("Retry-After", "1");
  response.writeHeader("Content-Type", "text/plain").end(STATUS_CODES[status] ?? "", true);
}

function addressOf(raw: ArrayBuffer): string {
  const bytes = Buffer.from(raw);
  if (bytes.length === 4) return bytes.join(".");
  if (bytes.length !== 16) return "";
  const isMapped =
    bytes.subarray(0, 10).every((byte) => byte === 0) && bytes.readUInt16BE(10) === 0xffff;
  if (isMapped) return bytes.subarray(12).join(".");
  const groups = Array.from({ length: 8 }, (_, at) => bytes.readUInt16BE(at * 2).toString(16));
  return new URL(`http://[${groups.join(":")}]`).hostname.slice(1, -1);
}
