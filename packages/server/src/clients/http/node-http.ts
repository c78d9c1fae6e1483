/** What both of our servers need from Node's HTTP server. */
import { IncomingMessage, type ServerResponse } from "node:http";
import { type HttpAnswer, hasContent } from "./http-exchange.ts";

/**
 * A request that is an upgrade only if it asks for a WebSocket. Java's `HttpClient` and `curl
 * --http2` offer `h2c` with every request, and RFC 9110 lets a server ignore that. Node has no
 * setting for it before 22.21, but it decides by this field.
 */
export class WebRequest extends IncomingMessage {
  /** Not private: Node sets `upgrade` in the base constructor, before private fields exist. */
  declare isUpgradeOffered: boolean;

  get upgrade(): boolean {
    const isWanted = this.method === "CONNECT" || /\bwebsocket\b/i.test(this.headers.upgrade ?? "");
    return this.isUpgradeOffered && isWanted;
  }

  set upgrade(isOffered: boolean) {
    this.isUpgradeOffered = isOffered;
  }
}

/** Node omits the body of an answer to HEAD, and keeps its length. */
export function writeAnswer(response: ServerResponse, { status, headers, body }: HttpAnswer): void {
  const length = hasContent(status) ? { "Content-Length": Buffer.byteLength(body) } : {};
  // Several times as fast as two spreads.
  response.writeHead(status, Object.assign({}, headers, length));
  response.end(body);
}
