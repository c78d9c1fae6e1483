/**
 * The used parts of uWebSockets.js, which users install beside copse. Its JavaScript fallback is
 * slow, so only the native form counts.
 */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { headerBytesMax } from "./listeners/ws-listener.ts";

export interface UwsRequest {
  getMethod(): string;
  getUrl(): string;
  getQuery(): string | undefined;
  getHeader(name: string): string;
  forEach(take: (name: string, value: string) => void): void;
}

export interface UwsResponse {
  writeStatus(status: string): UwsResponse;
  writeHeader(name: string, value: string): UwsResponse;
  end(body?: string | Buffer, closesConnection?: boolean): UwsResponse;
  write(text: string): boolean;
  /** `chunk` is invalid after the handler. */
  onData(handler: (chunk: ArrayBuffer, isLast: boolean) => void): UwsResponse;
  endWithoutBody(): UwsResponse;
  close(): UwsResponse;
  upgrade(
    userData: object,
    key: string,
    protocol: string,
    extensions: string,
    context: unknown,
  ): void;
  onAborted(handler: () => void): UwsResponse;
  cork(run: () => void): UwsResponse;
  getRemoteAddress(): ArrayBuffer;
}

export interface UwsSocket<Data> {
  getUserData(): Data;
  /** 1: sent, 0: waiting, 2: dropped. */
  send(frame: string | Buffer, isBinary?: boolean, compress?: boolean): number;
  sendFirstFragment(text: string | Buffer, isBinary: boolean): number;
  sendFragment(text: string | Buffer): number;
  sendLastFragment(text: string | Buffer): number;
  getBufferedAmount(): number;
  ping(): number;
  end(code?: number, reason?: string): void;
  close(): void;
}

export interface UwsApp {
  ws<Data>(
    pattern: string,
    behavior: {
      readonly compression: number;
      readonly maxPayloadLength: number;
      readonly maxBackpressure: number;
      readonly closeOnBackpressureLimit: boolean;
      readonly idleTimeout: number;
      readonly sendPingsAutomatically: boolean;
      readonly upgrade: (response: UwsResponse, request: UwsRequest, context: unknown) => void;
      readonly open: (socket: UwsSocket<Data>) => void;
      readonly message: (socket: UwsSocket<Data>, message: ArrayBuffer, isBinary: boolean) => void;
      readonly ping: (socket: UwsSocket<Data>) => void;
      readonly pong: (socket: UwsSocket<Data>) => void;
      readonly drain: (socket: UwsSocket<Data>) => void;
      readonly close: (socket: UwsSocket<Data>) => void;
    },
  ): UwsApp;
  any(pattern: string, answer: (response: UwsResponse, request: UwsRequest) => void): UwsApp;
  /** `flag` 1: exclusive. The callback receives the listening socket, or false. */
  listen(
    host: string,
    port: number,
    flag: number,
    onListening: (listening: unknown) => void,
  ): UwsApp;
  close(): UwsApp;
}

export interface UwsModule {
  App(): UwsApp;
  us_listen_socket_close(listening: unknown): void;
  us_socket_local_port(listening: unknown): number;
}

// The type hides the name from the compiler, because no package depends on it.
const name: string = "uWebSockets.js";

/**
 * Returns the reason if there is no native module.
 * @param builds "makers" does not load the build of a third party
 */
export async function findUws(builds: "any" | "makers" = "any"): Promise<UwsModule | string> {
  const published = builds === "any" ? name : publishedName();
  if (published !== name)
    return `the installed uWebSockets.js is ${published}, a third party's build: only --transport uws loads it`;
  let found: { readonly default: UwsModule };
  // The makers' builds read this when they load, and otherwise refuse headers over 4 kB.
  process.env["UWS_HTTP_MAX_HEADERS_SIZE"] ??= String(headerBytesMax);
  try {
    found = (await import(name)) as typeof found;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ERR_MODULE_NOT_FOUND"
      ? "uWebSockets.js is not installed"
      : `uWebSockets.js does not load (${String(error).replace(/\s+/g, " ")})`;
  }
  const isNative = Object.keys(createRequire(import.meta.url).cache).some((file) =>
    /uws_[^/\\]*\.node$/.test(file),
  );
  return isNative
    ? found.default
    : `uWebSockets.js has no native form for Node ${process.versions.node} on this machine`;
}

/**
 * The name in the installed package's manifest. npm refuses capitals in new names, so only the
 * makers' build, which comes from their repository, has the plain one.
 */
function publishedName(): string {
  const manifest = createRequire(import.meta.url)
    .resolve.paths(name)
    ?.map((folder) => join(folder, name, "package.json"))
    .find((file) => existsSync(file));
  if (manifest === undefined) return name;
  try {
    return String((JSON.parse(readFileSync(manifest, "utf8")) as { name?: unknown }).name);
  } catch {
    return "a package without a readable name";
  }
}
