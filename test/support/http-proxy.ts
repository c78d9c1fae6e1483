/** A proxy like those of some offices, which refuse or drop WebSockets or delay answers. */
import {
  createServer,
  type IncomingMessage,
  request as requestOf,
  type Server,
  type ServerResponse,
} from "node:http";
import { type AddressInfo, connect } from "node:net";
import type { Duplex } from "node:stream";

export class HttpProxy {
  readonly #server: Server;
  readonly #to: number;
  readonly #sockets: Set<Duplex> = new Set();
  #isPaused = false;
  /** swallow: never answers. mute: passes the upgrade, but no frame. */
  upgrades: "pass" | "refuse" | "swallow" | "mute" = "pass";
  /** Requests to answer with 502, and those answered so. */
  failures = 0;
  failed = 0;
  /** Frames that reach a member without their connection. */
  strays = 0;
  /** Of all plain requests. */
  readonly urls: string[] = [];
  /** Requests that open a connection over HTTP. */
  opened = 0;
  /** Larger bodies get 413; 0 means no limit. */
  bodyBytesMax = 0;
  /** Sends an answer only when it is complete. */
  isBuffering = false;
  /** Closes a WebSocket after this time without data; 0 means never. */
  idleMs = 0;
  /** Replaces these headers of each answer, as a CDN may. */
  headers: Record<string, string> = {};
  passed = 0;
  /** Data chunks from the server on WebSockets. */
  pieces = 0;

  constructor(to: number) {
    this.#to = to;
    this.#server = createServer((request, response) => this.#pass(request, response));
    this.#server.on("connection", (socket) => {
      if (this.#isPaused) return void socket.destroy();
      this.#sockets.add(socket);
      socket.on("close", () => this.#sockets.delete(socket));
    });
    this.#server.on("upgrade", (request, socket, head) => this.#upgrade(request, socket, head));
  }

  listen(): Promise<number> {
    return new Promise((resolve) => {
      this.#server.listen(0, "127.0.0.1", () =>
        resolve((this.#server.address() as AddressInfo).port),
      );
    });
  }

  pause(): void {
    this.#isPaused = true;
    this.#server.closeAllConnections();
    for (const socket of this.#sockets) socket.destroy();
  }

  resume(): void {
    this.#isPaused = false;
  }

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  #pass(request: IncomingMessage, response: ServerResponse): void {
    const { method, headers, url: path } = request;
    this.urls.push(path!);
    if (method === "POST" && !path!.includes("n=")) this.opened++;
    else if (method === "POST" && this.strays > 0) {
      this.strays--;
      headers["copse-connection"] = "of-another-member";
    }
    if (this.failures > 0) {
      this.failures--;
      this.failed++;
      request.resume();
      return void response.writeHead(502).end("Bad Gateway");
    }
    if (this.bodyBytesMax > 0 && Number(headers["content-length"]) > this.bodyBytesMax) {
      request.resume();
      return void response.writeHead(413, { "content-type": "text/html" }).end("Too Large");
    }
    const beyond = requestOf({ port: this.#to, host: "127.0.0.1", method, headers, path });
    response.on("close", () => beyond.destroy());
    beyond.on("error", () => response.destroy());
    beyond.on("response", async (answer) => {
      response.writeHead(answer.statusCode!, { ...answer.headers, ...this.headers });
      const held: Buffer[] = [];
      answer.on("error", () => response.destroy());
      answer.on("data", (chunk: Buffer) =>
        this.isBuffering ? held.push(chunk) : response.write(chunk),
      );
      answer.on("end", () => response.end(Buffer.concat(held)));
      if (!this.isBuffering) response.flushHeaders();
    });
    request.pipe(beyond);
  }

  #upgrade(request: IncomingMessage, near: Duplex, head: Buffer): void {
    near.on("error", () => near.destroy());
    if (this.upgrades === "swallow") return;
    if (this.upgrades === "refuse")
      return void near.end("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
    this.passed++;
    const far = connect(this.#to, "127.0.0.1");
    far.on("error", () => near.destroy());
    const lines = request.rawHeaders.flatMap((name, at, all) =>
      at % 2 === 0 ? [`${name}: ${all[at + 1]}`] : [],
    );
    far.write(`GET ${request.url} HTTP/1.1\r\n${lines.join("\r\n")}\r\n\r\n`);
    far.write(head);
    if (this.upgrades === "mute") far.once("data", (answer) => near.resume().write(answer));
    else near.pipe(far).pipe(near);
    far.on("data", () => this.pieces++);
    far.setTimeout(this.idleMs, () => near.destroy());
    near.on("close", () => far.destroy());
  }
}
