/**
 * One connection of a ZooKeeper client. Replies keep the order of the requests; only pings
 * overtake. Until a client that must prove an identity has done so, its session exists only here.
 */

import type { ReadFrame } from "@copse/protocol";
import { errorNumber, errorOf, eventType, opcode, type ReplyError, reservedXid } from "./codes.ts";
import { ConfigWatch } from "./config-watch.ts";
import { type ConnectRequest, connectReply, readConnect } from "./handshake.ts";
import { JuteReader, JuteWriter } from "./jute.ts";
import type { HubRequest, Result, TranslatedMessage } from "./messages.ts";
import { isPossible } from "./paths.ts";
import { RefusedError } from "./records.ts";
import type { ListedEnsemble } from "./requests/ensemble.ts";
import { configPath, copseConfigPath } from "./requests/own-znodes.ts";
import { translate } from "./requests/requests.ts";
import { newSession, type SessionKey } from "./sessions.ts";
import type { HubMessage } from "./wire.ts";

/** After `verified`, the host knows the outcome of the credential `sasl`, right or wrong. */
export type SaslStep =
  | { readonly kind: "unsupported" }
  | { readonly kind: "challenge"; readonly token: Buffer }
  | { readonly kind: "verified"; readonly token: Buffer | null };

export interface LoginHost {
  sasl(token: Buffer): SaslStep;
  /** The hub can't accept a right password now. */
  postponed(why: string): void;
  /** A request was refused because the client has not logged in. */
  missed(): void;
}

export interface ConversationHost {
  readonly login: LoginHost;
  /** The timeout that the hub will give a session. */
  timeoutOf(wantedMs: number): number;
  /** The hub's earlier connection is forgotten. */
  open(session: SessionKey): void;
  submit(frame: ReadFrame): void;
  write(packet: Buffer): void;
  /** Closes the client's connection after everything was sent. */
  end(): void;
  now(): number;
  zxid(): number;
  readonly ensemble: () => ListedEnsemble;
  answered(ms: number): void;
  /** Counts the names that a reply omits. */
  hid(names: number): void;
}

const noReply = Buffer.alloc(0);

interface AuthPacket {
  readonly scheme: string;
  readonly credential: string;
}

type Phase =
  | { readonly kind: "new" | "ready" | "closed" }
  | {
      readonly kind: "connecting";
      readonly request: ConnectRequest;
      readonly isReadOnly: boolean;
      /** Set if the client was refused without credentials. */
      readonly provisional: Provisional | null;
    }
  | { readonly kind: "provisional"; readonly provisional: Provisional };

interface Provisional {
  readonly request: ConnectRequest;
  readonly session: SessionKey;
  readonly isReadOnly: boolean;
  readonly credentials: readonly AuthPacket[];
}

/** Its reply waits for those before it. */
interface ReplySlot {
  /** Of the message to the hub; 0 if this side answers. */
  readonly id: number;
  /** Null for a message without a reply. */
  readonly xid: number | null;
  readonly translated: TranslatedMessage | null;
  packet: Buffer | null;
  readonly at: number;
}

/** Reading pauses at this many unanswered requests, below the hub's limit. */
const slotsMax = 500;
/** Requests count as a sign of life once in this interval. */
const touchMs = 1_000;
/** ZooKeeper's zxids begin at 2^32: such a client comes from another ensemble. */
const foreignZxids = 2 ** 31;
const credentialsMax = 16;
/** SyncConnected. */
const connected = 3;

const writes: ReadonlySet<string> = new Set(["create", "set", "delete", "setAcl", "multi", "auth"]);

export class Conversation {
  readonly #host: ConversationHost;
  #phase: Phase = { kind: "new" };
  #slots: ReplySlot[] = [];
  /** The client's own pings. */
  readonly #pings: Set<number> = new Set();
  #id = 1;
  #zxid = 0;
  #touchedAt = Number.NEGATIVE_INFINITY;
  #session: { readonly id: string; readonly timeoutMs: number } | null = null;
  readonly #configWatch: ConfigWatch;
  /** The id of the request that renews the hub's side of that watch. */
  #renewal = 0;
  /** The SASL login that waits for the hub. Its token is null if the password is wrong. */
  #login: { readonly token: Buffer | null } | null = null;
  /** Unanswered setWatches. */
  #restoring = 0;
  /** For each message of the current packet. */
  #packetBytes = 0;
  /** Null before the first request. */
  #operation: number | null = null;
  #xid = 0;

  constructor(host: ConversationHost) {
    this.#host = host;
    this.#configWatch = new ConfigWatch(host.ensemble);
  }

  get isBusy(): boolean {
    return (
      this.#phase.kind === "connecting" || this.#login !== null || this.#slots.length >= slotsMax
    );
  }

  get waiting(): number {
    return this.#slots.length;
  }

  get session(): { readonly id: string; readonly timeoutMs: number } | null {
    return this.#session;
  }

  /** The newest request, and the zxid of the newest reply. */
  get last(): { readonly operation: number | null; readonly xid: number; readonly zxid: number } {
    return { operation: this.#operation, xid: this.#xid, zxid: this.#zxid };
  }

  /** A hub may give sessions only to proved identities. */
  get isStranger(): boolean {
    return this.#phase.kind !== "ready";
  }

  receive(packet: Buffer): void {
    if (this.#phase.kind === "closed") return;
    this.#packetBytes = 0;
    if (this.#phase.kind === "new") return this.#greet(readConnect(packet));
    const input = new JuteReader(packet);
    const [xid, operation] = [input.int(), input.int()];
    this.#operation = operation;
    if (xid >= 0) this.#xid = xid;
    if (operation === opcode.ping) return this.#ping(xid);
    this.#touch();
    this.#packetBytes = packet.length;
    if (operation === opcode.auth) return this.#authenticate(xid, input);
    if (operation === opcode.sasl) return this.#sasl(xid, input.buffer() ?? Buffer.of());
    if (this.#phase.kind === "provisional") {
      if (operation === opcode.closeSession) return this.#leave(xid);
      this.#host.login.missed();
      return this.#refuse(xid, errorNumber.noAuth);
    }
    try {
      this.#sendToHub(
        xid,
        this.#configWatch.note(translate(operation, input, this.#host.ensemble)),
      );
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error;
      this.#refuse(xid, error.number);
    }
  }

  hear(message: HubMessage): void {
    if (this.#phase.kind === "closed") return;
    if ("event" in message) this.#event(message);
    else this.#onReply(message);
  }

  closed(): void {
    if (this.#phase.kind !== "provisional") this.#end();
  }

  #end(): void {
    if (this.#phase.kind === "closed") return;
    this.#phase = { kind: "closed" };
    this.#login = null;
    this.#host.end();
  }

  #greet(request: ConnectRequest): void {
    const { session, lastZxid } = request;
    if (session !== null && lastZxid > this.#host.zxid() + foreignZxids)
      return this.#replyExpired(request);
    this.#connect(request, false, null);
  }

  #connect(request: ConnectRequest, isReadOnly: boolean, provisional: Provisional | null): void {
    this.#phase = { kind: "connecting", request, isReadOnly, provisional };
    const { lastZxid, timeoutMs, session } = request;
    this.#host.open(provisional?.session ?? newSession());
    this.#id = 1;
    this.#submit({
      op: "connect",
      name: "ZooKeeper client",
      ...(lastZxid > 0n ? { lastZxid: Number(lastZxid) } : {}),
      ...(timeoutMs > 0 ? { timeout: timeoutMs } : {}),
      ...(session === null ? {} : { session }),
      ...(isReadOnly ? { readOnly: true } : {}),
      ...(provisional === null ? {} : { auth: provisional.credentials }),
    });
  }

  #onConnectReply(reply: HubReply, phase: Extract<Phase, { kind: "connecting" }>): void {
    const { request, isReadOnly, provisional } = phase;
    const { error } = reply.result;
    if (error !== undefined) return this.#onConnectRefusal(error, phase);
    const { session, lastId, stale, readOnly } = reply.result as unknown as ConnectReply;
    // The quorum is back already, so no event `fresh` would end this connection.
    if (isReadOnly && stale !== true && readOnly !== true) return this.#end();
    this.#phase = { kind: "ready" };
    this.#id = Math.max(this.#id, lastId + 1);
    this.#touchedAt = this.#host.now();
    const key = session ?? newSession();
    const timeoutMs = session?.timeout ?? request.timeoutMs;
    this.#session = { id: key.id, timeoutMs };
    if (provisional !== null) return this.#acknowledgeAuth();
    this.#host.write(connectReply(request, key, timeoutMs, isReadOnly));
  }

  #onConnectRefusal(error: ReplyError, phase: Extract<Phase, { kind: "connecting" }>): void {
    const { request, isReadOnly, provisional } = phase;
    const { code } = error;
    if (this.#login !== null) return this.#answerLogin(this.#slots[0]!, error);
    if (code === "SESSION_EXPIRED") return this.#replyExpired(request);
    if (code === "AUTH_FAILED" && request.session === null) {
      const waiting = provisional ?? {
        request,
        session: newSession(),
        isReadOnly,
        credentials: [],
      };
      this.#phase = { kind: "provisional", provisional: waiting };
      if (provisional !== null) return this.#acknowledgeAuth();
      const timeoutMs = this.#host.timeoutOf(request.timeoutMs);
      return this.#host.write(connectReply(request, waiting.session, timeoutMs, isReadOnly));
    }
    if (code === "UNAVAILABLE" && request.acceptsReadOnly === true && request.session === null)
      if (!isReadOnly && provisional === null) return this.#connect(request, true, null);
    this.#end();
  }

  #replyExpired(request: ConnectRequest): void {
    this.#host.write(connectReply(request, null, 0, false));
    this.#end();
  }

  /** Answers the auth for which a provisional client connected again. */
  #acknowledgeAuth(): void {
    const slot = this.#slots[0]!;
    if (this.#login !== null) return this.#answerLogin(slot, undefined);
    slot.packet = this.#packet(reservedXid.auth, errorNumber.ok);
    this.#flush();
  }

  #authenticate(xid: number, input: JuteReader): void {
    input.int(); // The type has always been 0.
    const [scheme, credential] = [input.text() ?? "", input.text() ?? ""];
    // SASL has its own operation, so here it is an unknown scheme.
    this.#prove(xid, { scheme: scheme === "sasl" ? "" : scheme, credential });
  }

  #sasl(xid: number, token: Buffer): void {
    const step = this.#host.login.sasl(token);
    if (step.kind === "verified") {
      this.#login = step;
      return this.#prove(xid, { scheme: "sasl", credential: "" });
    }
    this.#push(xid, this.#saslReply(xid, step.kind === "challenge" ? step.token : null));
    this.#flush();
  }

  /** Clients never retry a failed login, so a temporary fault only closes the connection. */
  #answerLogin(slot: ReplySlot, error: ReplyError | undefined): void {
    const { token } = this.#login!;
    this.#login = null;
    if (error === undefined || error.code === "AUTH_FAILED") {
      slot.packet = this.#saslReply(slot.xid!, error === undefined ? token : null);
      this.#flush();
    } else if (token !== null) this.#host.login.postponed(error.message);
    if (error !== undefined) this.#end();
  }

  /** @param token null for a refusal */
  #saslReply(xid: number, token: Buffer | null): Buffer {
    const error = token === null ? errorNumber.authFailed : errorNumber.ok;
    return this.#packet(xid, error, (output) => output.buffer(token));
  }

  #prove(xid: number, { scheme, credential }: AuthPacket): void {
    const phase = this.#phase;
    if (phase.kind !== "provisional")
      return this.#sendToHub(xid, {
        message: { op: "auth", scheme, credential },
        write: () => undefined,
      });
    const { provisional } = phase;
    const credentials = [...provisional.credentials, { scheme, credential }].slice(-credentialsMax);
    this.#slots.push({ id: 0, xid, translated: null, packet: null, at: this.#host.now() });
    this.#connect(provisional.request, provisional.isReadOnly, { ...provisional, credentials });
  }

  #leave(xid: number): void {
    this.#refuse(xid, errorNumber.ok);
    this.#end();
  }

  #ping(xid: number): void {
    if (this.#phase.kind === "provisional")
      return this.#host.write(this.#packet(xid, errorNumber.ok));
    this.#pings.add(this.#id);
    this.#submit({ op: "ping" });
  }

  /** The hub counts neither reads nor this wire's own answers as signs of life. */
  #touch(): void {
    const now = this.#host.now();
    if (this.#phase.kind !== "ready" || now - this.#touchedAt < touchMs) return;
    this.#touchedAt = now;
    this.#submit({ op: "ping" });
  }

  #sendToHub(xid: number, translated: TranslatedMessage): void {
    if (translated.known !== undefined) return this.#answer(xid, translated, translated.known);
    const at = this.#host.now();
    // The hub counts the bytes of the packet once.
    this.#packetBytes /= 1 + (translated.before?.length ?? 0);
    for (const message of translated.before ?? [])
      this.#await(null, { ...translated, message }, at);
    this.#await(xid, translated, at);
  }

  #await(xid: number | null, translated: TranslatedMessage, at: number): void {
    const { message } = translated;
    this.#slots.push({ id: this.#id, xid, translated, packet: null, at });
    if (message.op !== "restoreWatches") return this.#submit(message);
    this.#restoring++;
    this.#submit({ since: this.#host.zxid(), ...message });
  }

  #answer(xid: number, { write }: TranslatedMessage, known: Result | number): void {
    if (typeof known === "number") return this.#refuse(xid, known);
    const output = this.#head(xid, errorNumber.ok, this.#zxid);
    const error = write(known, output);
    if (error !== undefined) return this.#refuse(xid, error);
    this.#push(xid, output.packet());
    this.#flush();
  }

  #submit(message: HubRequest): void {
    const id = this.#id++;
    // In place: a copy with a spread is a slow object in V8, and makes a set a third slower.
    if (writes.has(message.op)) message.ack = id - 1;
    this.#host.submit({
      messages: [{ id, members: message }],
      fault: null,
      length: Math.ceil(this.#packetBytes),
    });
  }

  #push(xid: number, packet: Buffer): void {
    this.#slots.push({ id: 0, xid, translated: null, packet, at: this.#host.now() });
  }

  #refuse(xid: number, error: number): void {
    this.#push(xid, this.#packet(xid, error));
    this.#flush();
  }

  #onReply(reply: HubReply): void {
    const phase = this.#phase;
    this.#zxid = Math.max(this.#zxid, reply.zxid);
    if (phase.kind === "connecting") return this.#onConnectReply(reply, phase);
    if (this.#pings.delete(reply.id))
      return this.#host.write(this.#packet(reservedXid.ping, errorNumber.ok));
    // The list may have changed while the hub had no watch.
    if (reply.id === this.#renewal) return void this.#fireConfig(reply.zxid);
    const slot = this.#slots.find(({ id }) => id === reply.id);
    if (slot === undefined) return;
    const { message } = slot.translated!;
    if (this.#login !== null && message["scheme"] === "sasl")
      return this.#answerLogin(slot, reply.result.error);
    if (message.op === "restoreWatches") this.#restoring--;
    slot.packet = this.#replyOf(slot, reply);
    if (slot.packet === null) return this.#end();
    this.#flush();
  }

  /** Null if the client must connect again. */
  #replyOf({ xid, translated }: ReplySlot, reply: HubReply): Buffer | null {
    const { write, writeError, isVital = false } = translated!;
    const { error } = reply.result;
    if (error !== undefined && isVital) return null;
    if (xid === null) {
      translated!.heardBefore?.(reply.result);
      return noReply;
    }
    if (error !== undefined) {
      const number = errorOf(error);
      if (number === null || writeError === undefined)
        return number === null ? null : this.#packet(xid, number);
    }
    const output = this.#head(xid, errorNumber.ok, error === undefined ? reply.zxid : this.#zxid);
    const number = error === undefined ? write(reply.result, output) : writeError!(error, output);
    if (output.hidden > 0) this.#host.hid(output.hidden);
    return number === undefined ? output.packet() : this.#packet(xid, number);
  }

  #packet(xid: number, error: number, write?: (output: JuteWriter) => void): Buffer {
    const output = this.#head(xid, error, this.#zxid);
    write?.(output);
    return output.packet();
  }

  #head(xid: number, error: number, zxid: number): JuteWriter {
    const output = new JuteWriter();
    output.int(xid);
    output.long(zxid);
    output.int(error);
    return output;
  }

  #flush(): void {
    for (let slot = this.#slots[0]; slot !== undefined; slot = this.#slots[0]) {
      const { packet, at } = slot;
      if (packet === null) return;
      this.#slots.shift();
      if (packet === noReply) continue;
      this.#host.write(packet);
      this.#host.answered(this.#host.now() - at);
    }
  }

  #event({ event, path, zxid }: Extract<HubMessage, { readonly event: string }>): void {
    // Some events are missing: the client must read again.
    if (event === "resync") return this.#end();
    // The quorum is back, so a read-only client gets a session if it connects again.
    if (event === "fresh") return this.#end();
    const type = eventType[event];
    if (type === undefined || !isPossible(path)) return;
    if (path === copseConfigPath && !this.#fireConfig(zxid)) {
      if (this.#configWatch.isSet) {
        this.#renewal = this.#id;
        this.#submit({ op: "exists", path, watch: true });
      }
      if (!this.#configWatch.isShared) return;
    }
    this.#sendEvent(type, path, zxid);
  }

  #fireConfig(zxid: number): boolean {
    const isDue = this.#configWatch.fire();
    if (isDue) this.#sendEvent(eventType["changed"]!, configPath, zxid);
    return isDue;
  }

  #sendEvent(type: number, path: string, zxid: number): void {
    const output = this.#head(reservedXid.event, errorNumber.ok, this.#restoring > 0 ? -1 : zxid);
    output.int(type);
    output.int(connected);
    output.text(path);
    this.#host.write(output.packet());
  }
}

type HubReply = Extract<HubMessage, { readonly id: number }>;

interface ConnectReply {
  readonly session: {
    readonly id: string;
    readonly secret: string;
    readonly timeout: number;
  } | null;
  readonly lastId: number;
  readonly stale?: true;
  readonly readOnly?: true;
}
