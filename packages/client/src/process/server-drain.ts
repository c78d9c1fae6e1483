/**
 * Waits for the running requests of a Node server, whose `close()` returns before they have ended.
 * A framework's `close()` does wait, but also for every connection that a caller keeps alive.
 *
 * Invariant: it closes only idle connections. A stream or a long download stays open when the wait
 * reaches its limit, because nothing tells the two apart.
 */
import type { Server as HttpServer } from "node:http";
import type { Http2Session } from "node:http2";
import { Server, type Socket } from "node:net";
import { setTimeout as pause } from "node:timers/promises";

/** It leaves time for the rest of a stop within the 30 s that Kubernetes allows by default. */
export const drainMsMax = 20_000;
/** A new connection's first request may still be on its way. */
const firstByteMs = 250;
/** Node has no event for the moment at which a server stops listening. */
const listeningLookMs = 50;

const socketsOf: WeakMap<Server, ReadonlySet<Socket>> = new WeakMap();
const sessionsOf: WeakMap<Server, ReadonlySet<Http2Session>> = new WeakMap();

/** The servers of a part: the part itself, or its `server`, as in Fastify. */
export function serversOf(part: object): Server[] {
  if (part instanceof Server) return [part];
  // Fastify has a server for each further address of `localhost`. It neither shows nor awaits them.
  const further = Object.getOwnPropertySymbols(part)
    .filter((key) => key.description === "fastify.serverBindings")
    .flatMap((key) => Reflect.get(part, key));
  return [Reflect.get(part, "server"), ...further].filter((one) => one instanceof Server);
}

/**
 * Browsers open connections in advance. Node doesn't count such a connection as idle until it has
 * had a request, and doesn't list a server's connections.
 */
export function trackConnections(server: Server): void {
  if (socketsOf.has(server)) return;
  const sessions = new Set<Http2Session>();
  sessionsOf.set(server, sessions);
  server.on("session", (session: Http2Session) => {
    sessions.add(session.once("close", () => sessions.delete(session)));
  });
  const sockets = new Set<Socket>();
  socketsOf.set(server, sockets);
  const track = (socket: Socket): void => {
    sockets.add(socket.once("close", () => sockets.delete(socket)));
  };
  server.on("connection", track).on("secureConnection", track);
}

/** Resolves when a closed server has no connections left, or with false after `drainMsMax`. */
export function drain(server: Server): Promise<boolean> {
  endKeepAlive(server);
  return connectionsEnded(server);
}

/**
 * Drains the servers that a part closes in its own time. A server that is still listening when
 * `closing` resolves isn't the part's to close, so it isn't awaited.
 */
export async function drainOwned(servers: Server[], closing: Promise<void>): Promise<boolean> {
  for (const server of servers) endKeepAlive(server);
  let isClosed = false;
  const closed = closing.then(() => (isClosed = true));
  for (const server of servers) {
    while (server.listening && !isClosed)
      await Promise.race([closed, pause(listeningLookMs, null, { ref: false })]);
    if (!server.listening && !(await connectionsEnded(server))) return false;
  }
  return true;
}

function connectionsEnded(server: Server): Promise<boolean> {
  if (isHttp(server)) setTimeout(() => closeUnused(server), firstByteMs).unref();
  // Such a session takes no new streams, and ends with its last.
  for (const session of sessionsOf.get(server) ?? []) session.close();
  return new Promise((resolve) => {
    const limit = setTimeout(() => {
      console.warn(
        `copse: a server still has connections after ${drainMsMax} ms, so the client closes before it`,
      );
      resolve(false);
    }, drainMsMax).unref();
    const end = (): void => {
      clearTimeout(limit);
      resolve(true);
    };
    server.once("close", end);
    // The event may be over.
    if (!server.listening) server.getConnections((_error, count) => count === 0 && end());
  });
}

/** `close()` ends only the connections that are between two requests at that moment. */
function endKeepAlive(server: Server): void {
  if (!isHttp(server)) return;
  // `closeIdleConnections` would also cut a response that a slow client is still downloading.
  server.keepAliveTimeout = 1;
  server.prependListener("request", (_request, response) => (response.shouldKeepAlive = false));
}

function closeUnused(server: Server): void {
  for (const socket of socketsOf.get(server) ?? []) if (socket.bytesRead === 0) socket.destroy();
}

function isHttp(server: Server): server is HttpServer {
  return "keepAliveTimeout" in server;
}
