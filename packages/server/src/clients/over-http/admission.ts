/**
 * The checks of a plain HTTP request before its path is read (SPEC.md, N5 and N6).
 *
 * A page can point its own host name at a hub on loopback, and its GET then has no `Origin`. So the
 * host must be a name of this hub, unless the request has a credential that the hub verifies. A
 * password is none: any password makes an identity.
 */
import { isIP } from "node:net";
import { refuse } from "@copse/protocol";
import type { HttpAnswer, HttpExchange } from "../http/http-exchange.ts";
import type { ZnodeHost } from "./ports.ts";
import { ZnodeAnswers } from "./znode-answers.ts";

/** By their status. */
const refusals = {
  403: refuse("NO_AUTH", "this origin or certificate is not accepted"),
  415: refuse("BAD_ARGUMENTS", "Content-Encoding is not supported: send the value as it is"),
  421: refuse("NO_AUTH", "Host is no name of this hub: add it with --origin, or send a token"),
  429: refuse("THROTTLED", "this address has too many connections"),
  503: refuse("UNAVAILABLE", "this member accepts no more connections now"),
} as const;

/** Returns null if it has answered the request, with a refusal or as a preflight. */
export function admit(
  exchange: HttpExchange,
  host: ZnodeHost,
  methods: readonly string[],
): ZnodeAnswers | null {
  const origin = exchange.header("origin");
  const isAllowed = host.origins.allows(origin, false, exchange.header("host"));
  const answers = new ZnodeAnswers(exchange, isAllowed);
  const status = isAllowed
    ? refusedStatus(exchange, host, methods)
    : host.entrance.refused("origin", 403, exchange.address, origin);
  if (status === 405) exchange.answer(answers.wrongMethod(methods));
  else if (status !== null) exchange.answer(answers.refusal(refusals[status], status));
  else if (exchange.method === "OPTIONS") exchange.answer(answers.preflight(methods));
  else return answers;
  return null;
}

/** Null if the request may open a connection inside the process. */
export function connectionRefusal(
  { address }: HttpExchange,
  { entrance }: ZnodeHost,
  answers: ZnodeAnswers,
): HttpAnswer | null {
  const status = entrance.refusal(address)?.status;
  return status === undefined ? null : answers.refusal(refusals[status], status);
}

function refusedStatus(
  exchange: HttpExchange,
  { origins, entrance }: ZnodeHost,
  methods: readonly string[],
): 403 | 405 | 415 | 421 | null {
  const { method } = exchange;
  const certificate = exchange.certificate();
  if (certificate === "wrong") return entrance.refused("certificate", 403, exchange.address);
  const host = (exchange.header("host") ?? "").replace(/:\d+$/, "").toLowerCase();
  // The connect refuses a token that the hub can't verify. A preflight has none, and reads nothing.
  const isVerified =
    certificate !== null || /^bearer /i.test(exchange.header("authorization") ?? "");
  const isOurs =
    isIP(host.replace(/^\[|\]$/g, "")) !== 0 ||
    /(^|\.)localhost$/.test(host) ||
    origins.allows(`https://${host}`) ||
    origins.allows(`https://${exchange.header("host")}`) ||
    origins.allows(`http://${exchange.header("host")}`);
  if (!isOurs && !isVerified && method !== "OPTIONS")
    return entrance.refused("origin", 421, exchange.address, host);
  if (!methods.includes(method)) return 405;
  const hasBody = method === "PUT" || method === "POST";
  return hasBody && !/^(identity)?$/i.test(exchange.header("content-encoding") ?? "") ? 415 : null;
}
