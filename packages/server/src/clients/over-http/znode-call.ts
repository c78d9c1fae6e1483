/** One request to `/v1/znodes`, after everything in it was read and found valid. */
import type { Clock } from "@copse/replica";
import { durationMs } from "../../duration.ts";
import type { HttpExchange } from "../http/http-exchange.ts";
import { Query, RequestFault } from "../http/query.ts";
import { Conditions } from "./conditions.ts";
import { isCursor, ZnodeCursor } from "./cursor.ts";

export const znodesEndpoint = "/v1/znodes";

/** Proxies such as nginx end a silent request after 60 s. */
export const waitMsMax = 55_000;
const waitMsDefault = 30_000;
/** From here on, a number without a unit means milliseconds: as seconds it would be cut anyway. */
const bareMsMin = 500;

const ofPut = ["version", "ttl", "why", "force"];
const ofDelete = ["version", "recursive", "why"];
/** Switches that have refusals of their own if they are on. */
const onlyOff = ["children", "ephemeral", "sequential", "container"];

export interface ZnodeCall {
  readonly path: string;
  readonly auth: readonly { readonly scheme: "token" | "digest"; readonly credential: string }[];
  readonly conditions: Conditions;
  readonly isStream: boolean;
  readonly isChildren: boolean;
  readonly isRecursive: boolean;
  /** A PUT stores its body even if that is probably a mistake. */
  readonly isForced: boolean;
  readonly waitMs: number;
  /** Only for a GET of data, without `wait` or `stream`. */
  readonly after: ZnodeCursor | null;
  /** Only for PUT. */
  readonly ttlMs: number | null;
  /** A condition of a write; null for any version. */
  readonly version: number | null;
  readonly why: string | null;
}

/** @throws RequestFault */
export function callOf(exchange: HttpExchange, isWrite: boolean, clock: Clock): ZnodeCall {
  const query = new Query(exchange.query);
  const call: ZnodeCall = {
    after: isWrite ? null : cursorOf(query, clock),
    path: pathOf(exchange.path, isWrite),
    auth: credentialsOf(exchange.header("authorization")),
    conditions: new Conditions(exchange, isWrite),
    isStream: query.isOn("stream"),
    isChildren: query.isOn("children"),
    isRecursive: query.isOn("recursive"),
    isForced: exchange.method === "PUT" && query.isOn("force"),
    waitMs: waitMsOf(query.text("wait")),
    ttlMs: exchange.method === "PUT" ? ttlMsOf(query) : null,
    version: isWrite ? versionOf(query.text("version")) : null,
    why: query.text("why"),
  };
  if (call.isChildren && call.isStream) throw new RequestFault("children excludes stream");
  // The write would change the znode itself, which is not what its sender meant.
  if (isWrite && call.isChildren) throw new RequestFault("children is only for GET");
  if (isWrite && exchange.header("content-range") !== undefined)
    throw new RequestFault("Content-Range is not supported: send the whole value");
  // A misspelt condition would make the write unconditional.
  if (exchange.method === "PUT")
    query.allowOnly([...ofPut, ...onlyOff], `PUT, which takes ${ofPut.join(", ")}`);
  else if (isWrite)
    query.allowOnly([...ofDelete, "children"], `DELETE, which takes ${ofDelete.join(", ")}`);
  return call;
}

/** Ignores other values, because released programs may send any under this name. */
function cursorOf(query: Query, clock: Clock): ZnodeCursor | null {
  const text = query.hasDifferentValues("after") ? null : query.text("after");
  if (text === null || query.isOn("children") || query.isOn("stream")) return null;
  return query.text("wait") === null && isCursor(text) ? new ZnodeCursor(text, clock) : null;
}

/** Refuses the other kinds of znodes, because their sender would get a permanent one. */
function ttlMsOf(query: Query): number | null {
  if (query.isOn("ephemeral"))
    throw new RequestFault("ephemeral needs a session, which a request does not have: use ttl=30s");
  for (const kind of ["sequential", "container"])
    if (query.isOn(kind)) throw new RequestFault(`${kind} is not supported over plain HTTP`);
  const text = query.text("ttl");
  if (text === null) return null;
  const ms = durationMs(text, null) ?? 0;
  if (ms < 1) throw new RequestFault("ttl must be a time with its unit, such as 30s or 500ms");
  return ms;
}

function versionOf(text: string | null): number | null {
  if (text === null || text === "-1") return null;
  if (!/^\d{1,15}$/.test(text)) throw new RequestFault("version must be an integer, such as 3");
  return Number(text);
}

function pathOf(url: string, isWrite: boolean): string {
  // An empty id at the end of a URL would name the parent.
  if (isWrite && /(\/|%2f)$/i.test(url))
    throw new RequestFault("the path of a write must not end with a slash: is a name missing?");
  try {
    return decodeURIComponent(url.slice(znodesEndpoint.length)).replace(/\/$/, "") || "/";
  } catch {
    throw new RequestFault("the path must be UTF-8, encoded as in a URL");
  }
}

/** @throws RequestFault */
export function credentialsOf(header: string | undefined): ZnodeCall["auth"] {
  if (header === undefined) return [];
  const [, kind, credential = ""] = /^(bearer|basic) +(\S+)$/i.exec(header) ?? [];
  if (kind === undefined) throw new RequestFault("Authorization must be Bearer or Basic");
  return kind.toLowerCase() === "bearer"
    ? [{ scheme: "token", credential }]
    : [{ scheme: "digest", credential: Buffer.from(credential, "base64").toString("utf8") }];
}

function waitMsOf(text: string | null): number {
  if (text === null) return 0;
  const ms = text === "" ? waitMsDefault : durationMs(text, Number(text) >= bareMsMin ? "ms" : "s");
  if (ms === null) throw new RequestFault("wait must be a time such as 30s or 500ms");
  return Math.min(ms, waitMsMax);
}
