/**
 * The part of etcd's gRPC API that copse uses.
 *
 * Invariants: a call ends within `callMsMax`, and after one without an answer, the next uses
 * another endpoint. A stream ends with its endpoint, and its user restarts it.
 */
import {
  type ChannelCredentials,
  type ClientDuplexStream,
  credentials,
  loadPackageDefinition,
  Metadata,
  type ServiceClientConstructor,
  type ServiceError,
  status,
} from "@grpc/grpc-js";
import { fromJSON } from "@grpc/proto-loader";
import {
  type Compare,
  descriptors,
  type RangeRequest,
  type RangeResponse,
  type RequestOp,
  type TxnRequest,
  type TxnResponse,
  type WatchResponse,
} from "./etcd-messages.ts";
import { EtcdLogin } from "./login.ts";

export interface EtcdAccess {
  readonly endpoints: readonly string[];
  /** PEM texts. */
  readonly tls: { readonly ca?: Buffer; readonly cert?: Buffer; readonly key?: Buffer } | null;
  readonly user: { readonly name: string; readonly password: string } | null;
}

const callMsMax = 2_000;
/** For a login that no call waits for. */
const renewalMsMax = 10_000;
/** An endpoint that needs longer for a read is not worth a move. */
const probeMsMax = 500;
const answerBytesMax = 33_554_432;
const warnEveryMs = 60_000;
const ordinary: ReadonlySet<status> = new Set([
  status.CANCELLED,
  status.OUT_OF_RANGE,
  status.NOT_FOUND,
]);
/** Errors that a new token may solve. Codes differ between releases, so texts are compared. */
const staleToken = /revision of auth store is old|invalid auth token|user name is empty/;
const authDisabled = /authentication is not enabled/;

const services = loadPackageDefinition(
  fromJSON(descriptors as Parameters<typeof fromJSON>[0], {
    keepCase: true,
    longs: Number,
    defaults: true,
  }),
)["etcdserverpb"] as unknown as Readonly<Record<ServiceName, ServiceClientConstructor>>;

type ServiceName = "KV" | "Watch" | "Lease" | "Auth";
type Service = InstanceType<ServiceClientConstructor>;
type Unary = (
  request: object,
  metadata: Metadata,
  options: { deadline: number },
  done: (error: ServiceError | null, response: unknown) => void,
) => OpenCall;

interface OpenCall {
  cancel(): void;
}

export class Etcd {
  readonly #access: EtcdAccess;
  readonly #warn: (message: string) => void;
  readonly #warnedAt: Map<status, number> = new Map();
  readonly #credentials: ChannelCredentials;
  #at = 0;
  #clients: Partial<Record<ServiceName, Service>> = {};
  readonly #open: Set<OpenCall> = new Set();
  readonly #login: EtcdLogin = new EtcdLogin((isAhead) => this.#logIn(isAhead));

  /** @param warn receives faults that an operator must fix */
  constructor(access: EtcdAccess, warn: (message: string) => void = () => {}) {
    this.#access = access;
    this.#warn = warn;
    const { tls } = access;
    this.#credentials =
      tls === null
        ? credentials.createInsecure()
        : credentials.createSsl(tls.ca ?? null, tls.key ?? null, tls.cert ?? null);
  }

  /**
   * Begins with an endpoint that answers, for a short task that doesn't repeat its calls.
   * @param key one that the user may read
   */
  static async answering(access: EtcdAccess, key: string): Promise<Etcd> {
    const etcd = new Etcd(access);
    if (access.endpoints.length === 1) return etcd;
    const probes = access.endpoints.map((one) => new Etcd({ ...access, endpoints: [one] }));
    const answers = probes.map(async (probe, at) => {
      await probe.range({ key, keys_only: true }).finally(() => probe.close());
      return at;
    });
    // If none answers, the task's first call reports why.
    etcd.#at = await Promise.any(answers).catch(() => 0);
    return etcd;
  }

  range(request: RangeRequest): Promise<RangeResponse> {
    return this.#call("KV", "Range", rangeOf(request));
  }

  txn({ compare, success, failure = [] }: TxnRequest): Promise<TxnResponse> {
    return this.#call("KV", "Txn", {
      compare: compare.map(compareOf),
      success: success.map(opOf),
      failure: failure.map(opOf),
    });
  }

  async compact(revision: number): Promise<void> {
    await this.#call("KV", "Compact", { revision });
  }

  async grant(id: number, seconds: number): Promise<void> {
    await this.#call("Lease", "LeaseGrant", { ID: id, TTL: seconds });
  }

  async revoke(id: number): Promise<void> {
    await this.#call("Lease", "LeaseRevoke", { ID: id });
  }

  /**
   * @param onRenewal receives the lease's remaining seconds, or 0 if it has ended
   * @param ended may be called twice; receives true if only the token has expired
   */
  async keepAlive(
    id: number,
    onRenewal: (seconds: number) => void,
    ended: (isTokenStale: boolean) => void,
  ): Promise<{ readonly say: () => void; readonly end: () => void }> {
    const stream = await this.#stream("Lease", "LeaseKeepAlive");
    stream.on("data", ({ TTL }: { TTL: number }) => onRenewal(TTL));
    stream.on("error", (error: ServiceError) => ended(isStale(error)));
    stream.on("end", () => ended(false));
    return { say: () => void stream.write({ ID: id }), end: () => stream.cancel() };
  }

  /** Yields all changes of a range from a revision on. Throws if the stream breaks. */
  async watch(range: {
    readonly key: string;
    readonly range_end: string;
    readonly start_revision: number;
  }): Promise<{ readonly responses: AsyncIterable<WatchResponse>; readonly end: () => void }> {
    const stream = await this.#stream("Watch", "Watch");
    const create_request = {
      key: Buffer.from(range.key),
      range_end: Buffer.from(range.range_end),
      start_revision: range.start_revision,
      fragment: true,
    };
    stream.write({ create_request });
    return { responses: stream, end: () => stream.cancel() };
  }

  close(): void {
    for (const client of Object.values(this.#clients)) client.close();
    this.#clients = {};
  }

  /** The position of the endpoint in use. */
  get at(): number {
    return this.#at;
  }

  turn(): void {
    this.close();
    this.#at = (this.#at + 1) % this.#access.endpoints.length;
  }

  /** Fails all open calls and streams, whose users repeat them at that endpoint. */
  moveTo(at: number): void {
    for (const call of this.#open) call.cancel();
    this.close();
    this.#at = at;
  }

  /**
   * Returns another endpoint that answers a linearizable read quickly, and so has a leader, or
   * null. If all of etcd is slow, there is none.
   */
  async findQuick(key: string): Promise<number | null> {
    const probe = async (endpoint: string, at: number): Promise<number> => {
      const token = await this.#login.token();
      const client = new services.KV(endpoint, this.#credentials);
      const request = rangeOf({ key, keys_only: true });
      await this.#send(client, "Range", request, token, probeMsMax).finally(() => client.close());
      return at;
    };
    const { endpoints } = this.#access;
    const probes = endpoints.flatMap((one, at) => (at === this.#at ? [] : probe(one, at)));
    return Promise.any(probes).catch(() => null);
  }

  #send<T>(
    client: Service,
    method: string,
    request: object,
    token: string | null,
    ms: number,
  ): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      const options = { deadline: Date.now() + ms };
      const call = (client[method] as Unary).call(
        client,
        request,
        metadataOf(token),
        options,
        (error, response) => {
          this.#open.delete(call);
          if (error === null) resolve(response as T);
          else reject(error);
        },
      );
      this.#open.add(call);
    });
  }

  async #call<T>(name: ServiceName, method: string, request: object, isAgain = false): Promise<T> {
    const token = name === "Auth" ? null : await this.#login.token();
    const endpoint = this.#access.endpoints[this.#at]!;
    const client = this.#client(name);
    try {
      return await this.#send<T>(client, method, request, token, callMsMax);
    } catch (thrown) {
      const error = thrown as ServiceError;
      const isMute = error.code === status.UNAVAILABLE || error.code === status.DEADLINE_EXCEEDED;
      if (isMute && this.#clients[name] === client) this.turn();
      if (isMute) this.#login.unanswered(token);
      if (!isStale(error) || name === "Auth" || this.#access.user === null || isAgain) {
        if (name !== "Auth" || !authDisabled.test(error.message))
          this.#reportFailure(error, endpoint);
        throw error;
      }
      this.#login.refused(token);
      return this.#call(name, method, request, true);
    }
  }

  #reportFailure({ code, message }: ServiceError, endpoint: string): void {
    const now = performance.now();
    const isOrdinary = ordinary.has(code) || isTooLarge({ message });
    if (isOrdinary || now - (this.#warnedAt.get(code) ?? -warnEveryMs) < warnEveryMs) return;
    this.#warnedAt.set(code, now);
    this.#warn(`a request to etcd at ${endpoint} failed: ${message}`);
  }

  async #stream(name: ServiceName, method: string): Promise<ClientDuplexStream<object, never>> {
    const token = await this.#login.token();
    const metadata = metadataOf(token);
    // Makes a member without a leader end the stream instead of being silent.
    metadata.set("hasleader", "true");
    const client = this.#client(name);
    const open = client[method] as (metadata: Metadata) => ClientDuplexStream<object, never>;
    const stream = open.call(client, metadata);
    this.#open.add(stream);
    stream.once("status", () => this.#open.delete(stream));
    // Without a listener, the process would get the error.
    stream.on("error", (error: ServiceError) => isStale(error) && this.#login.refused(token));
    return stream;
  }

  async #logIn(isAhead: boolean): Promise<string | null> {
    const { user } = this.#access;
    if (user === null) return null;
    const answer: Promise<{ token: string }> = isAhead
      ? this.#send(this.#client("Auth"), "Authenticate", user, null, renewalMsMax)
      : this.#call("Auth", "Authenticate", user);
    try {
      return (await answer).token;
    } catch (error) {
      if (authDisabled.test((error as Error).message)) return null;
      throw error;
    }
  }

  #client(name: ServiceName): Service {
    const endpoint = this.#access.endpoints[this.#at]!;
    const present = this.#clients[name];
    if (present !== undefined) return present;
    const client = new services[name](endpoint, this.#credentials, {
      "grpc.max_receive_message_length": answerBytesMax,
      "grpc.max_send_message_length": -1,
    });
    this.#clients[name] = client;
    return client;
  }
}

function metadataOf(token: string | null): Metadata {
  const metadata = new Metadata();
  if (token !== null) metadata.set("token", token);
  return metadata;
}

function isStale({ code, message }: ServiceError): boolean {
  return code === status.UNAUTHENTICATED || staleToken.test(message);
}

export function isTooLarge({ message }: { readonly message: string }): boolean {
  return /message larger than max/i.test(message);
}

export function endOf(prefix: string): string {
  return prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
}

function rangeOf({ key, range_end, ...rest }: RangeRequest): object {
  return {
    ...rest,
    key: Buffer.from(key),
    ...(range_end === undefined ? {} : { range_end: Buffer.from(range_end) }),
  };
}

const [creation, change, value] = [1, 2, 3];
const greater = 1;

function compareOf(compare: Compare): object {
  const key = Buffer.from(compare.key);
  if ("changed_since" in compare)
    return { key, target: change, result: greater, mod_revision: compare.changed_since - 1 };
  if ("mod_revision" in compare) return { key, target: change, mod_revision: compare.mod_revision };
  return "value" in compare
    ? { key, target: value, value: Buffer.from(compare.value) }
    : { key, target: creation, create_revision: compare.create_revision };
}

function opOf(op: RequestOp): object {
  if ("request_range" in op) return { request_range: rangeOf(op.request_range) };
  if ("request_delete_range" in op)
    return { request_delete_range: rangeOf(op.request_delete_range) };
  const { key, value: text, lease = 0 } = op.request_put;
  return {
    request_put: {
      key: Buffer.from(key),
      value: typeof text === "string" ? Buffer.from(text) : text,
      lease,
    },
  };
}
