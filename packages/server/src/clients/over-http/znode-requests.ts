/**
 * `/v1/znodes`: single znodes over plain HTTP (SPEC.md, part N). Each request is a client of its
 * own, with the rights and limits of every other, unless a kept body answers it.
 */
import { type Refusal, refuse } from "@copse/protocol";
import type { Proof } from "@copse/replica";
import type { CompressedValues } from "../compression/compressed-values.ts";
import { refusalFor } from "../http/failure.ts";
import type { HttpAnswer, HttpExchange } from "../http/http-exchange.ts";
import { AddressTurns } from "./address-turns.ts";
import { admit, connectionRefusal } from "./admission.ts";
import { InnerClient } from "./inner-client.ts";
import {
  type InnerSockets,
  type RequestClock,
  systemRequestClock,
  type ZnodeHost,
} from "./ports.ts";
import { isAnonymous, statuses, type ZnodeAnswers } from "./znode-answers.ts";
import { callOf, type ZnodeCall } from "./znode-call.ts";
import { type ZnodeRead, ZnodeReads } from "./znode-reads.ts";
import { ZnodeStream } from "./znode-stream.ts";
import { deleteZnode, putZnode } from "./znode-writes.ts";

/** A write's session lives as long as its request, and this long after the end of its member. */
const sessionMs = 10_000;

const methods = ["GET", "HEAD", "PUT", "DELETE", "OPTIONS"];

export class ZnodeRequests {
  readonly #options: ZnodeHost;
  readonly #sockets: InnerSockets;
  readonly #clock: RequestClock;
  readonly #turns: AddressTurns;
  readonly #reads: ZnodeReads;

  constructor(
    options: ZnodeHost,
    sockets: InnerSockets,
    values: CompressedValues | null,
    clock: RequestClock = systemRequestClock,
  ) {
    this.#reads = new ZnodeReads(options, values, clock);
    this.#turns = new AddressTurns(clock);
    this.#clock = clock;
    this.#options = options;
    this.#sockets = sockets;
  }

  async answer(exchange: HttpExchange): Promise<void> {
    const { method } = exchange;
    const answers = admit(exchange, this.#options, methods);
    if (answers === null) return;
    const isWrite = method === "PUT" || method === "DELETE";
    let call: ZnodeCall;
    try {
      call = callOf(exchange, isWrite, this.#clock);
    } catch (error) {
      return exchange.answer(answers.refusal(refusalFor(error, this.#options.logFailure)));
    }
    const { entrance } = this.#options;
    if (!isWrite && isAnonymous(exchange) && mayBeKept(call)) {
      const turn = this.#turns.enter(exchange.address);
      if (turn !== null) await turn;
      if (!entrance.isShut && this.#reads.answerKept({ call, exchange, answers })) return;
    }
    const full = connectionRefusal(exchange, this.#options, answers);
    if (full !== null) return exchange.answer(full);
    const certificate = exchange.certificate() as Proof | null;
    const client = new InnerClient(this.#sockets, exchange, certificate, this.#clock);
    let outcome: HttpAnswer | Refusal | "streaming";
    try {
      outcome = await this.#serve(call, exchange, client, answers);
    } catch (error) {
      outcome = refusalFor(error, this.#options.logFailure);
    }
    if (outcome === "streaming") return;
    const answer = "code" in outcome ? refusalTo({ call, exchange, answers }, outcome) : outcome;
    // A reader has no session, and its connection counts what has not left.
    exchange.answer(answer, () => (isWrite ? undefined : client.close()));
    client.used();
    if (isWrite) void client.ask("close", {}).then(() => client.close());
  }

  async #serve(
    call: ZnodeCall,
    exchange: HttpExchange,
    client: InnerClient,
    answers: ZnodeAnswers,
  ): Promise<HttpAnswer | Refusal | "streaming"> {
    const { method } = exchange;
    const arriving = method === "PUT" ? client.body(exchange) : null;
    const terms =
      method === "GET" || method === "HEAD" ? { readOnly: true } : { timeout: sessionMs };
    const connected = await client.ask("connect", { name: "HTTP", auth: call.auth, ...terms });
    if (connected.error !== undefined) return connected.error;
    // A reader would wait here for news that only the other members have.
    if (connected.stale && call.after?.text)
      return refuse("UNAVAILABLE", "this member has no quorum, or is behind the others");
    if (connected.session !== null) client.keepSession(connected.session.timeout);
    if (method === "DELETE") return deleteZnode(call, client, answers);
    if (arriving !== null) {
      // No budget counts the upload of a closed connection, and only an answer drops it.
      const body = await Promise.race([arriving, client.ended()]);
      if (body === "too long") return refuse("TOO_LARGE", "the body is too long", call.path);
      if (body === "broken off")
        return refuse("BAD_ARGUMENTS", "the body is incomplete", call.path);
      return Buffer.isBuffer(body) ? putZnode(call, body, client, answers) : body;
    }
    if (!call.isStream || method === "HEAD")
      return this.#reads.answer({ call, exchange, answers }, client);
    const refusal = await new ZnodeStream(exchange, client).begin(call.path, answers.headers);
    // Never 401: an `EventSource` can't send a token, and the browser would ask for a password.
    return refusal === null ? "streaming" : answers.refusal(refusal);
  }
}

function mayBeKept({ isChildren, isStream, waitMs }: ZnodeCall): boolean {
  return !isChildren && !isStream && waitMs === 0;
}

function refusalTo({ call, exchange, answers }: ZnodeRead, error: Refusal): HttpAnswer {
  const status = error.code === "NO_AUTH" && isAnonymous(exchange) ? 401 : statuses[error.code];
  return status === 401 && call.after !== null
    ? answers.refusalToPage(error)
    : answers.refusal(error, status);
}
