/** Clients over Node's HTTP server and `ws`, which run everywhere. */

import * as http from "node:http";
import { STATUS_CODES } from "node:http";
import * as https from "node:https";
import type { AddressInfo, Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { TLSSocket } from "node:tls";
import { closeCode, subprotocol } from "@copse/protocol";
import type { Proof } from "@copse/replica";
import { WebSocketServer } from "ws";
import { ConfigError, InUseError } from "../../config-error.ts";
import { certificateProof, certificateRefusal } from "../../credentials/certificate.ts";
import type { Address, ClientTls } from "../../endpoint.ts";
import { OpenSockets, withEmitter } from "../../open-sockets.ts";
import {
  type ClientListener,
  drained,
  type ListenerOptions,
  leavingMax,
  refusalOf,
  type UpgradeRefusal,
} from "../client-listener.ts";
import { ClientSockets } from "../client-sockets.ts";
import type { CompressedValues } from "../compression/compressed-values.ts";
import { Inflations } from "../compression/inflations.ts";
import { acceptance, offersDeflate } from "../compression/offer.ts";
import { spareConnections, spareMsMax } from "../entrance.ts";
import { failoverHeader, passedOn } from "../failover.ts";
import { answerSafely } from "../http/failure.ts";
import type { HttpExchange } from "../http/http-exchange.ts";
import { WebRequest, writeAnswer } from "../http/node-http.ts";
import { partsOfTarget } from "../http/query.ts";
import { FlagRequests } from "../ofrep/flag-requests.ts";
import { HttpConnections } from "../over-http/http-connections.ts";
import { requestsFor } from "../over-http/routes.ts";
import { ZnodeRequests } from "../over-http/znode-requests.ts";
import { WsOutlet } from "./ws-outlet.ts";
import { closeWithin, fragmentsMaxOf, type WsHost, WsSocket } from "./ws-socket.ts";

const noRate = { perSecond: Number.POSITIVE_INFINITY, burst: Number.POSITIVE_INFINITY };
export const headerBytesMax: number = 16_384;
const headersMsMax = 10_000;
/** A slow uplink needs a minute for a large frame. */
const requestMsMax = 120_000;
/**
 * Connections that wait in the kernel. It drops further attempts, which costs the process nothing.
 * The last one must get its turn well within a client's 10 s, or a returning crowd would spend the
 * process on handshakes for clients that have given up. One with TLS takes 2 to 10 ms.
 */
export const backlogMax = { plain: 4_096, tls: 256 } as const;
/**
 * A socket that requests pages and reads nothing this long is cut; headers may not take as long.
 */
const stillMsMax = 15_000;
/** For an idle connection. A proxy must close its own first, or a request could cross our close. */
const keepAliveMs = 15_000;

const settings: http.ServerOptions = {
  IncomingMessage: WebRequest,
  maxHeaderSize: headerBytesMax,
  headersTimeout: headersMsMax,
  keepAliveTimeout: keepAliveMs,
  requestTimeout: requestMsMax,
  connectionsCheckingInterval: 1_000,
};

/** After a pause of the process, timers run before the requests that have arrived in time. */
function cutUnlessHeard(socket: Socket): void {
  const { bytesRead } = socket;
  setImmediate(() => socket.bytesRead === bytesRead && socket.destroy());
}

export class WsListener extends ClientSockets implements ClientListener {
  readonly #options: ListenerOptions;
  readonly #web: http.Server;
  readonly #sockets: OpenSockets;
  readonly #upgrades: WebSocketServer;
  readonly #compressingUpgrades: WebSocketServer;
  readonly #values: CompressedValues | null;
  readonly #host: WsHost;
  /** Sockets without a WebSocket, with the address that they count for. */
  readonly #plain: Map<Duplex, string> = new Map();
  readonly #onPlainClose: () => void = withEmitter((socket: Duplex) => this.#leave(socket));
  /** A listener for `clientError` would replace Node's own answers, such as 408 and 431. */
  readonly #onPlainError: (this: Socket, error: Error & { rawPacket?: Buffer }) => void;
  readonly #http: HttpConnections;
  readonly #znodes: ZnodeRequests;
  readonly #flags: FlagRequests;
  #leaving = 0;

  /** @param values null turns compression off */
  constructor(options: ListenerOptions, values: CompressedValues | null) {
    super(options);
    this.#values = values;
    const inflations = new Inflations(options.limits.frameBytes, options.inflation ?? noRate);
    this.#host = { sockets: this, outlet: new WsOutlet(), inflations };
    this.#options = options;
    this.#onPlainError = function ({ rawPacket }): void {
      if (rawPacket) options.onForeignBytes?.(rawPacket, plainAddress(this.remoteAddress));
    };
    this.#http = new HttpConnections(options, this);
    this.#znodes = new ZnodeRequests(options, this, values);
    this.#flags = new FlagRequests(options, this);
    const { tls } = options;
    this.#web =
      tls === null
        ? http.createServer(settings)
        : https.createServer({ ...settings, ...contextOf(tls) });
    this.#sockets = new OpenSockets(this.#web);
    // Sockets without a WebSocket need descriptors, too.
    this.#web.maxConnections = options.entrance.limits.connections + spareConnections;
    this.#web.on("drop", (from) =>
      options.entrance.refused("connections", 503, from?.remoteAddress),
    );
    this.#web.timeout = stillMsMax;
    this.#web.on("timeout", cutUnlessHeard);
    // Not "secureConnection", because a socket may never begin its handshake.
    this.#web.on("connection", (socket: Socket) => this.#enter(socket));
    this.#upgrades = newUpgrades(options.limits.frameBytes);
    this.#compressingUpgrades = newUpgrades(options.limits.frameBytes);
    this.#compressingUpgrades.on("headers", (headers) => headers.push(acceptance));
    this.#web.on("request", (request, response) => this.#answer(request, response));
    this.#web.on("upgrade", (request, socket, head) => this.upgrade(request, socket, head));
  }

  listen(host: string, port: number): Promise<number> {
    return new Promise((resolve, reject) => {
      // Also for later errors of single connections, which would otherwise end the process.
      this.#web.on("error", (error: NodeJS.ErrnoException) =>
        reject(addressRefused("listen", { host, port }, error.code)),
      );
      const backlog = this.#options.tls === null ? backlogMax.plain : backlogMax.tls;
      this.#web.listen({ port, host, backlog }, () =>
        resolve((this.#web.address() as AddressInfo).port),
      );
    });
  }

  renew(tls: ClientTls): void {
    (this.#web as https.Server).setSecureContext(contextOf(tls));
  }

  async stop(waitMs: number): Promise<void> {
    this.rest();
    const closed = new Promise<void>((resolve) => this.#web.close(() => resolve()));
    await drained(() => this.size, waitMs);
    this.terminate();
    this.#sockets.destroy();
    await closed;
  }

  /** Counts a plain socket against its address, because a slow reader may hold it for long. */
  #enter(socket: Socket): void {
    const { entrance, proxies } = this.#options;
    const address = plainAddress(socket.remoteAddress);
    socket.on("error", this.#onPlainError);
    if (proxies.trusts(address)) return;
    if (!entrance.entered(address)) return void socket.destroy();
    this.#plain.set(socket, address);
    socket.on("close", this.#onPlainClose);
  }

  #leave(socket: Duplex): void {
    socket.off("error", this.#onPlainError);
    const address = this.#plain.get(socket);
    if (address === undefined) return;
    this.#plain.delete(socket);
    socket.off("close", this.#onPlainClose);
    this.#options.entrance.left(address);
  }

  #answer(request: http.IncomingMessage, response: http.ServerResponse): void {
    const { entrance, limits, logFailure } = this.#options;
    const address = this.#addressOf(request);
    if (!entrance.asks(request.socket) || !entrance.asks(address))
      return void request.socket.destroy();
    const certificate = (): Proof | "wrong" | null => this.#certificateOf(request);
    const exchange = exchangeOf(request, response, address, limits.frameBytes, certificate);
    void answerSafely(exchange, logFailure, async () => {
      if (this.#http.isForAnotherMember(exchange)) return exchange.answer(passedOn);
      const plain = requestsFor(exchange.path, this.#http, this.#znodes, this.#flags);
      if (plain !== null) return plain.answer(exchange);
      exchange.answer(await this.#options.http(exchange.method, request.url ?? "/", exchange));
    });
  }

  #addressOf({ headers, socket }: http.IncomingMessage): string {
    const { proxies } = this.#options;
    return proxies.addressOf(plainAddress(socket.remoteAddress), (name) =>
      joinHeader(headers[name]),
    );
  }

  upgrade(
    request: http.IncomingMessage,
    socket: Duplex,
    head: Buffer,
    isOperators: boolean = false,
  ): void {
    const { origin, host, "sec-websocket-protocol": offered } = request.headers;
    const { path, query } = partsOfTarget(request.url ?? "");
    const address = this.#addressOf(request);
    const mayFailOver = failoverHeader in request.headers;
    const isSpare = this.#options.entrance.isSpare(query);
    const upgrade = {
      path,
      query,
      address,
      origin,
      host,
      isOperators,
      offered,
      mayFailOver,
      isSpare,
    };
    const refusal = refusalOf(upgrade, this.#options);
    if (refusal !== null) return this.#refuse(request, socket, head, refusal);
    // The operators' port has no TLS.
    const certificate = isOperators ? null : this.#certificateOf(request);
    if (certificate === "wrong")
      return refuseUpgrade(socket, this.#options.entrance.refused("certificate", 403, address));
    const values = offersDeflate(request.headers) ? this.#values : null;
    const upgrades = values === null ? this.#upgrades : this.#compressingUpgrades;
    // Node has no public way from a TLS socket to the one that carries it.
    this.#leave((socket as Duplex & { _parent?: Duplex | null })._parent ?? socket);
    if (isSpare) {
      const timer = setTimeout(() => socket.destroy(), spareMsMax);
      socket.once("close", () => clearTimeout(timer));
    }
    upgrades.handleUpgrade(request, socket, head, (webSocket) => {
      const from = { address, certificate, isPage: origin !== undefined };
      new WsSocket(this.#host, webSocket, socket, from, values);
    });
  }

  /** Null without a certificate, "wrong" for an unusable one. */
  #certificateOf({ socket }: http.IncomingMessage): Proof | "wrong" | null {
    if (this.#options.tls?.clientCa === undefined) return null;
    const proof = certificateProof(socket as TLSSocket);
    if (proof === "wrong") {
      const why = certificateRefusal(socket as TLSSocket);
      this.#options.prover.logRefusal("a certificate was refused", socket.remoteAddress ?? "", why);
    }
    return proof === null || proof === "wrong" ? proof : this.#options.prover.withAdmin(proof);
  }

  /** Accepts a few pages only to close them with a reason. */
  #refuse(
    request: http.IncomingMessage,
    socket: Duplex,
    head: Buffer,
    { status, retry }: UpgradeRefusal,
  ): void {
    if (retry === null || this.#leaving >= leavingMax) return refuseUpgrade(socket, status);
    this.#leaving++;
    socket.once("close", () => this.#leaving--);
    this.#upgrades.handleUpgrade(request, socket, head, (webSocket) => {
      webSocket.on("error", () => {});
      closeWithin(webSocket, closeCode.tooMuch, retry);
    });
  }
}

function newUpgrades(frameBytes: number): WebSocketServer {
  const upgrades = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    perMessageDeflate: false,
    autoPong: false,
    maxPayload: frameBytes,
    maxFragments: fragmentsMaxOf(frameBytes),
    handleProtocols: (offered) => (offered.has(subprotocol) ? subprotocol : false),
  });
  return upgrades.on("wsClientError", (_error, socket) => refuseUpgrade(socket, 400));
}

const waitingMsMax = 30_000;
/**
 * A too long body is read up to this size beyond the limit, because many clients read the answer
 * only after their upload. A longer body gets its answer at once, and its socket is closed.
 */
const ignoredBytesMax = 67_108_864;

function exchangeOf(
  request: http.IncomingMessage,
  response: http.ServerResponse,
  address: string,
  bytesMax: number,
  certificate: HttpExchange["certificate"],
): HttpExchange {
  const { path, query } = partsOfTarget(request.url ?? "/");
  let chunks: Buffer[] = [];
  const exchange: Omit<HttpExchange, "unsentBytes"> = {
    method: request.method ?? "GET",
    path,
    query,
    address,
    certificate,
    header: (name) => joinHeader(request.headers[name]),
    headerNames: () => Object.keys(request.headers),
    // Events, because an async iterator is slow for short requests.
    body: (onBytes) =>
      new Promise((resolve) => {
        let bytes = 0;
        const giveUp = (): void => {
          response.shouldKeepAlive = false;
          request.off("data", take).pause();
          resolve("too long");
        };
        // Reads a long body to its end, because Node would otherwise close the socket first.
        const take = (chunk: Buffer): void => {
          // What is dropped takes no memory.
          if (bytes <= bytesMax) onBytes(chunk.length);
          bytes += chunk.length;
          if (bytes > bytesMax + ignoredBytesMax) giveUp();
          else if (bytes > bytesMax || response.writableEnded) chunks = [];
          else chunks.push(chunk);
        };
        if (Number(request.headers["content-length"]) > bytesMax + ignoredBytesMax) return giveUp();
        request.on("data", take);
        request.on("end", () => resolve(bytes > bytesMax ? "too long" : Buffer.concat(chunks)));
        request.on("close", () => resolve("broken off"));
      }),
    delay: (ms, onGone) => {
      if (request.socket.destroyed) return onGone();
      response.setTimeout(stillMsMax + ms);
      // As in `answer`.
      (response.socket === null ? request : response).once("close", onGone);
    },
    answer: (answer, left = () => {}) => {
      chunks = [];
      // The peer has gone, and `close` will not come again.
      if (response.destroyed || request.socket.destroyed) return left();
      response.setTimeout(stillMsMax);
      // A response that waits behind another on its socket does not hear of the socket's end.
      (response.socket === null ? request : response).once("close", left);
      writeAnswer(response, answer);
    },
    stream: (headers, onClose, drained = () => {}) => {
      response.setTimeout(waitingMsMax);
      response.writeHead(200, headers);
      response.once("close", onClose).on("drain", drained);
      return {
        write: (text) => void response.write(text),
        end: () => void response.end(),
        cut: () => void (response.writableFinished || response.destroy()),
      };
    },
    cut: () => void request.destroy(),
  };
  return Object.assign(new ResponseBacklog(response), exchange);
}

/** A class, because a getter in an object literal is slow to create for each request. */
class ResponseBacklog {
  readonly #response: http.ServerResponse;

  constructor(response: http.ServerResponse) {
    this.#response = response;
  }

  get unsentBytes(): number {
    return this.#response.writableLength;
  }
}

/** Accepts clients without a certificate, such as browsers. */
export function contextOf({ cert, key, clientCa }: ClientTls): https.ServerOptions {
  return clientCa === undefined
    ? { cert, key }
    : { cert, key, ca: clientCa, requestCert: true, rejectUnauthorized: false };
}

export function addressRefused(
  setting: string,
  { host, port }: Address,
  code = "EADDRINUSE",
): ConfigError {
  if (code === "EADDRINUSE") return new InUseError(setting, `${host}:${port}`);
  return new ConfigError(`${setting}: ${host}:${port} can't be used (${code})`);
}

function joinHeader(header: string | string[] | undefined): string | undefined {
  return Array.isArray(header) ? header.join(",") : header;
}

function plainAddress(address: string | undefined): string {
  return (address ?? "").replace(/^::ffff:/, "").replace(/%.*$/, "");
}

function refuseUpgrade(socket: Duplex, status: number): void {
  const text = STATUS_CODES[status] ?? "";
  socket.once("finish", () => socket.destroy());
  socket.on("error", () => {}); // The peer may have gone.
  socket.end(
    `HTTP/1.1 ${status} ${text}\r\nConnection: close\r\n${status === 503 || status === 429 ? "Retry-After: 1\r\n" : ""}Content-Type: text/plain\r\nContent-Length: ${text.length}\r\n\r\n${text}`,
  );
}
