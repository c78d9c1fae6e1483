/**
 * One request of OpenFeature's remote evaluation protocol, after it was read and found valid.
 *
 * Invariant: no message repeats anything from a context, which may hold personal data.
 */
import { isReserved } from "@copse/protocol";
import { isFields, type JsonFields, jsonIn, withQuotedIntegers } from "@copse/protocol/layouts";
import type { HttpExchange } from "../http/http-exchange.ts";
import { Query, RequestFault } from "../http/query.ts";
import { credentialsOf, type ZnodeCall } from "../over-http/znode-call.ts";

export const flagsEndpoint = "/v1/flags";
export const eventsRoute = "/ofrep/v1/events";

const defaultPath = "/config/flags";
const protocolRoot = "/ofrep/v1/";
const bodyBytesMax = 16_384;
/** A bulk evaluation hashes the id once for each share. */
const targetingKeyUnitsMax = 1_024;

/** Its parts are still encoded as in a URL. */
export interface FlagRoute {
  readonly path: string;
  readonly kind: "single" | "bulk" | "events";
  /** Empty unless the kind is `single`. */
  readonly key: string;
}

export interface FlagCall extends FlagRoute {
  readonly auth: ZnodeCall["auth"];
  /** The caller has heard of this txn from the event stream, perhaps of another member. */
  readonly zxid: number;
}

export interface FlagContext {
  readonly attributes: JsonFields;
  /** The request's body. */
  readonly text: string;
}

/** Null for a URL of another part of the server. */
export function flagRouteOf(url: string): FlagRoute | null {
  const at = url.indexOf(protocolRoot);
  if (at < 0) return null;
  // Providers append their route also to a base that ends with a slash.
  const base = /^(?:\/v1(?:\/flags(\/.*?))?)?\/?$/.exec(url.slice(0, at));
  const route = /^(?:(events)|evaluate\/flags(?:\/(.*))?)$/.exec(
    url.slice(at + protocolRoot.length),
  );
  if (base === null || route === null) return null;
  const kind = route[1] !== undefined ? "events" : route[2] === undefined ? "bulk" : "single";
  return { path: base[1] ?? defaultPath, kind, key: route[2] ?? "" };
}

/** @throws RequestFault */
export function flagCallOf(route: FlagRoute, exchange: HttpExchange): FlagCall {
  const path = decoded(route.path);
  // Their data may depend on the caller, so it can't be kept.
  if (isReserved(path)) throw new RequestFault("a reserved znode has no flags");
  const heard = exchange.query === "" ? "" : new Query(exchange.query).text("flagConfigEtag");
  return {
    path,
    kind: route.kind,
    key: decoded(route.key),
    auth: credentialsOf(exchange.header("authorization")),
    zxid: /^\d{1,15}$/.test(heard ?? "") ? Number(heard) : 0,
  };
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new RequestFault("the path must be UTF-8, encoded as in a URL");
  }
}

/**
 * Call it before the first `await`. No budget counts the body, so a long one isn't waited for.
 * @returns a string with the problem, unless the body has a valid context
 */
export function contextOf(exchange: HttpExchange): Promise<FlagContext | string> {
  return new Promise((resolve, reject) => {
    const tooLong = `the body may have at most ${bodyBytesMax} bytes`;
    let arrived = 0;
    const count = (bytes: number): void => {
      arrived += bytes;
      if (arrived > bodyBytesMax) resolve(tooLong);
    };
    const end = (body: Buffer | "too long" | "broken off"): void => {
      if (body === "broken off") resolve("the body is incomplete");
      else resolve(body === "too long" || arrived > bodyBytesMax ? tooLong : contextIn(`${body}`));
    };
    exchange.body(count).then(end).catch(reject);
  });
}

function contextIn(text: string): FlagContext | string {
  const body = text === "" ? {} : jsonIn(text);
  const form = 'the body must be JSON such as {"context":{"targetingKey":"ann"}}';
  // Attributes beside `context` would be ignored without a word.
  if (!isFields(body) || (!("context" in body) && Object.keys(body).length > 0)) return form;
  // Other languages send ids of 64 bits as numbers. JavaScript's own have been rounded before.
  const exact = /\d{16}/.test(text)
    ? withQuotedIntegers(text, (digits) => `${+digits}` !== digits)
    : text;
  const attributes = (exact === text ? body : JSON.parse(exact))["context"] ?? {};
  if (!isFields(attributes)) return form;
  const { targetingKey } = attributes;
  if (typeof targetingKey === "string" && targetingKey.length > targetingKeyUnitsMax)
    return `targetingKey may have at most ${targetingKeyUnitsMax} characters`;
  return { attributes, text };
}
