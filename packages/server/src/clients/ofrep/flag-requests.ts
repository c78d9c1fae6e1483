/**
 * OpenFeature's remote evaluation protocol (OFREP), for the flags in a znode (SPEC.md, N19 to N23).
 *
 * Invariant: a request has the rights and limits of a GET of that znode. So it is a client of its
 * own, unless it has no credentials and the znode's present version is kept.
 */
import { hash } from "node:crypto";
import { jsonObject, type Refusal, refuse } from "@copse/protocol";
import type { Proof } from "@copse/replica";
import { refusalFor } from "../http/failure.ts";
import type { HttpAnswer, HttpExchange } from "../http/http-exchange.ts";
import { AddressTurns } from "../over-http/address-turns.ts";
import { admit, connectionRefusal } from "../over-http/admission.ts";
import { Conditions } from "../over-http/conditions.ts";
import { InnerClient } from "../over-http/inner-client.ts";
import { type InnerSockets, systemRequestClock, type ZnodeHost } from "../over-http/ports.ts";
import { isAnonymous, statuses, type ZnodeAnswers } from "../over-http/znode-answers.ts";
import { type StreamForm, ZnodeStream } from "../over-http/znode-stream.ts";
import { EvaluationQueue } from "./evaluation-queue.ts";
import {
  contextOf,
  eventsRoute,
  type FlagCall,
  type FlagContext,
  flagCallOf,
  flagRouteOf,
  flagsEndpoint,
} from "./flag-call.ts";
import { FlagTables, type FlagVersion } from "./flag-tables.ts";
import { UnsentAnswers } from "./unsent-answers.ts";

interface FlagHost extends ZnodeHost {
  /** The member's URL for clients. */
  readonly advertised?: () => string;
}

interface FlagRequest {
  readonly call: FlagCall;
  readonly exchange: HttpExchange;
  readonly answers: ZnodeAnswers;
}

const methods = { evaluation: ["POST", "OPTIONS"], events: ["GET", "OPTIONS"] } as const;
const tooMany = refuse(
  "THROTTLED",
  "this address has too many evaluations that wait or are unread",
);

/** It has no id, so each new stream begins with one: a provider may have missed a change. */
const refetchEvent = (zxid: number): string =>
  `event: message\ndata: ${JSON.stringify({ type: "refetchEvaluation", etag: `${zxid}` })}\n\n`;
const refetchForm: StreamForm = { hasData: false, data: refetchEvent, deleted: refetchEvent };

export class FlagRequests {
  readonly #host: FlagHost;
  readonly #sockets: InnerSockets;
  readonly #turns: AddressTurns = new AddressTurns(systemRequestClock);
  readonly #queue: EvaluationQueue = new EvaluationQueue(systemRequestClock);
  readonly #tables: FlagTables = new FlagTables();
  readonly #unsent: UnsentAnswers = new UnsentAnswers();

  constructor(host: FlagHost, sockets: InnerSockets) {
    this.#host = host;
    this.#sockets = sockets;
  }

  /** @param exchange for whose path `flagRouteOf` finds a route */
  async answer(exchange: HttpExchange): Promise<void> {
    const route = flagRouteOf(exchange.path)!;
    const isStream = route.kind === "events";
    const answers = admit(exchange, this.#host, isStream ? methods.events : methods.evaluation);
    if (answers === null) return;
    let request: FlagRequest;
    try {
      request = { call: flagCallOf(route, exchange), exchange, answers };
    } catch (error) {
      const refusal = refusalFor(error, this.#host.logFailure);
      return exchange.answer(refusalTo({ call: route, exchange, answers }, refusal));
    }
    if (isStream) return this.#overConnection(request, (client) => streamTo(request, client));
    const context = await contextOf(exchange);
    if (typeof context === "string")
      return exchange.answer(failure(request, "INVALID_CONTEXT", context));
    if (isAnonymous(exchange)) {
      const turn = this.#turns.enter(exchange.address);
      if (turn !== null) await turn;
      const kept = this.#keptFor(request);
      if (kept !== undefined) return this.#evaluate(request, kept, context);
    }
    return this.#overConnection(request, async (client) => {
      const found = await this.#read(request.call, client);
      if ("code" in found) return refusalTo(request, found);
      client.used();
      await this.#evaluate(request, found, context);
      client.close();
      return null;
    });
  }

  /** For a request without credentials. */
  #keptFor({ call, exchange }: FlagRequest): FlagVersion | undefined {
    if (this.#host.entrance.isShut) return undefined;
    const member = this.#host.member?.();
    const allowed = member?.anonymousRead(call.path, exchange.address);
    if (!allowed || (allowed.stat?.mzxid ?? 0) < call.zxid) return undefined;
    const kept = this.#tables.find(call.path, allowed.stat);
    if (kept !== undefined) member!.tally.answered("get", 0, undefined);
    return kept;
  }

  /** @param serve returns null if it has answered */
  async #overConnection(
    request: FlagRequest,
    serve: (client: InnerClient) => Promise<HttpAnswer | null>,
  ): Promise<void> {
    const { call, exchange, answers } = request;
    const full = connectionRefusal(exchange, this.#host, answers);
    if (full !== null) return exchange.answer(full);
    const client = new InnerClient(this.#sockets, exchange, exchange.certificate() as Proof | null);
    let answer: HttpAnswer | null;
    try {
      const terms = { name: "OFREP", auth: call.auth, readOnly: true };
      const { error } = await client.ask("connect", terms);
      answer = error === undefined ? await serve(client) : refusalTo(request, error);
    } catch (error) {
      answer = refusalTo(request, refusalFor(error, this.#host.logFailure));
    }
    if (answer === null) return;
    exchange.answer(answer);
    client.close();
  }

  /** Reads the data only if its version isn't kept. */
  async #read({ path, zxid }: FlagCall, client: InnerClient): Promise<FlagVersion | Refusal> {
    if (client.zxid < zxid) {
      const synced = await client.ask("sync", {});
      if (synced.error !== undefined) return synced.error;
    }
    const seen = await client.ask("exists", { path });
    if (seen.error !== undefined) return seen.error;
    const kept = this.#tables.find(path, seen.stat);
    if (kept !== undefined) return kept;
    const read = await client.ask("get", { path });
    if (read.error === undefined)
      return this.#tables.findOrMake(path, read.stat, read.data ?? null);
    return read.error.code === "NO_NODE" ? this.#tables.findOrMake(path, null, null) : read.error;
  }

  /** Answers the request. */
  async #evaluate(request: FlagRequest, version: FlagVersion, context: FlagContext): Promise<void> {
    const { exchange } = request;
    const queued = this.#queue.run(exchange.address, this.#stepsOf(request, version, context));
    if (queued === null) return exchange.answer(refusalTo(request, tooMany));
    await queued;
  }

  /** Sending is a step too, because a long answer takes time, and counts for the next one. */
  *#stepsOf(request: FlagRequest, version: FlagVersion, context: FlagContext): Generator<void> {
    const { exchange } = request;
    if (this.#unsent.isOver(exchange.address)) return exchange.answer(refusalTo(request, tooMany));
    const answer = yield* this.#answerTo(request, version, context);
    this.#unsent.count(exchange.address, answer.body.length);
    exchange.answer(answer, () => this.#unsent.count(exchange.address, -answer.body.length));
  }

  *#answerTo(
    request: FlagRequest,
    { table, tag }: FlagVersion,
    { attributes, text }: FlagContext,
  ): Generator<void, HttpAnswer> {
    const { call, exchange, answers } = request;
    if (table.problem !== null) return failure(request, "PARSE_ERROR", table.problem);
    if (call.kind === "single") {
      const { status, json } = table.one(call.key, attributes);
      return answers.of(status, null, ["application/json", json]);
    }
    const eventStreams = this.#streamsFor(request);
    // Providers keep their tag when attributes change, so it also names the context.
    const validator = {
      tag: hash("sha256", JSON.stringify([tag, eventStreams, text]), "base64url"),
    };
    if (new Conditions(exchange, false).isKnown(validator)) return answers.of(304, validator);
    if (table.lastBulk?.tag !== validator.tag) {
      const flags = yield* table.all(attributes);
      const body = Buffer.from(jsonObject({ eventStreams }, { flags }));
      table.lastBulk = { tag: validator.tag, body };
    }
    return answers.of(200, validator, ["application/json", table.lastBulk.body]);
  }

  /** Undefined if the stream would need a token, which `EventSource` can't send. */
  #streamsFor({ call, exchange }: FlagRequest): readonly object[] | undefined {
    if (!this.#host.member?.()?.anonymousRead(call.path, exchange.address)) return undefined;
    const prefix = prefixFor(exchange.header("host"), this.#host.advertised?.() ?? "");
    const path = call.path.split("/").map(encodeURIComponent).join("/");
    const endpoint = { requestUri: `${prefix}${flagsEndpoint}${path}${eventsRoute}` };
    return [{ type: "sse", endpoint }];
  }
}

/** The path that a proxy has removed, if the request came by the advertised address. */
function prefixFor(host: string | undefined, advertised: string): string {
  const url = URL.parse(advertised);
  const given = host?.toLowerCase();
  // nginx passes on the host without its port.
  if (url === null || (given !== url.host && given !== url.hostname)) return "";
  return url.pathname.replace(/(\/v1)?\/?$/, "");
}

async function streamTo(
  { call, exchange, answers }: FlagRequest,
  client: InnerClient,
): Promise<HttpAnswer | null> {
  const stream = new ZnodeStream(exchange, client, refetchForm);
  const refusal = await stream.begin(call.path, answers.headers);
  return refusal && answers.refusal(refusal);
}

type RefusedRequest = Omit<FlagRequest, "call"> & { readonly call: Pick<FlagCall, "kind" | "key"> };

function failure(
  { call, answers }: RefusedRequest,
  errorCode: "INVALID_CONTEXT" | "PARSE_ERROR" | "GENERAL",
  errorDetails: string,
  status = 400,
): HttpAnswer {
  const key = call.kind === "single" ? call.key : undefined;
  const json = JSON.stringify({ key, errorCode, errorDetails });
  return answers.of(status, null, ["application/json", json]);
}

/** OFREP defines the bodies of 400 and 500. The others are those of `/v1/znodes`. */
function refusalTo(request: RefusedRequest, error: Refusal): HttpAnswer {
  const { call, exchange, answers } = request;
  const lacksToken = error.code === "NO_AUTH" && isAnonymous(exchange) && call.kind !== "events";
  const status = lacksToken ? 401 : statuses[error.code];
  if (status === 400 || status === 500) return failure(request, "GENERAL", error.message, status);
  return status === 401 ? answers.refusalToPage(error) : answers.refusal(error);
}
