/**
 * One socket of a ZooKeeper client.
 *
 * Invariant: an exception from translating its requests or replies ends only this connection. The
 * translation changes no state of the member, which takes requests from a queue.
 */
import type { Socket } from "node:net";
import type { Chunk } from "@copse/protocol";
import {
  Conversation,
  type ConversationHost,
  JuteError,
  type ListedEnsemble,
  LongPacketError,
  messagesOf,
  Packets,
  type SessionKey,
  Traffic,
} from "@copse/zookeeper";
import type { ClientSocket, MessageSocket } from "../client-socket.ts";

export interface ZookeeperSocketHost extends Pick<ConversationHost, "login" | "timeoutOf"> {
  readonly packetBytesMax: number;
  readonly zxid: () => number;
  readonly ensemble: () => ListedEnsemble;
  readonly all: Traffic;
  /** Returns null if the text is no four-letter word. */
  readonly word: (word: string) => string | null;
  readonly add: (socket: MessageSocket, newSession: SessionKey) => ClientSocket;
  /** A fault of ours, not of the client's bytes, has ended the connection. */
  readonly failed: (error: unknown) => void;
}

/** Until the client has a session. */
const strangerMsMax = 30_000;
const strangerPacketBytesMax = 65_536;
/** A client without a session is not read while more replies are unread. */
const strangerUnsentBytesMax = 65_536;
/** For a client to read the last replies and close its end. */
const closingMsMax = 5_000;
const wordBytes = 4;
const lengthBytes = 4;

export class ZookeeperSocket {
  readonly traffic: Traffic = new Traffic();
  readonly since: number = Date.now();
  /** When packets were last written, on the monotonic clock. */
  answeredAt = 0;
  readonly #socket: Socket;
  readonly #host: ZookeeperSocketHost;
  readonly #packets: Packets;
  readonly #conversation: Conversation;
  #isFirst = true;
  readonly #packetsOut: Buffer[] = [];
  #isEnding = false;
  #hasFailed = false;
  #member: ClientSocket | null = null;
  #isReceiving = false;
  #deadline: NodeJS.Timeout;

  constructor(socket: Socket, host: ZookeeperSocketHost) {
    this.#socket = socket;
    this.#host = host;
    this.#packets = new Packets(host.packetBytesMax);
    this.#conversation = new Conversation({
      open: (session) => this.#open(session),
      submit: (frame) => this.#member?.receive(frame),
      write: (packet) => this.#write(packet),
      end: () => this.#end(),
      now: () => performance.now(),
      login: host.login,
      timeoutOf: host.timeoutOf,
      zxid: host.zxid,
      ensemble: host.ensemble,
      hid: (names) => {
        host.all.hidden += names;
      },
      answered: (ms) => {
        this.traffic.answered(ms);
        host.all.answered(ms);
      },
    });
    this.#deadline = setTimeout(
      () => this.#conversation.isStranger && socket.destroy(),
      strangerMsMax,
    );
    socket.on("data", (chunk: Buffer) => {
      this.#packets.add(chunk);
      this.#receive();
    });
    socket.on("drain", () => {
      this.#member?.sent();
      this.#receive();
    });
    socket.once("close", () => {
      clearTimeout(this.#deadline);
      this.#member?.closed();
    });
  }

  get from(): string {
    const address = (this.#socket.remoteAddress ?? "").replace(/^::ffff:/, "");
    return `/${address.includes(":") ? `[${address}]` : address}:${this.#socket.remotePort}`;
  }

  get last(): Conversation["last"] {
    return this.#conversation.last;
  }

  get session(): Conversation["session"] {
    return this.#conversation.session;
  }

  get waiting(): number {
    return this.#conversation.waiting;
  }

  /** Packets of one turn are written together, because each write costs as much as a request. */
  #write(packet: Buffer): void {
    this.traffic.sent++;
    this.#host.all.wrote(packet.length - lengthBytes);
    if (this.#packetsOut.push(packet) > 1) return;
    this.answeredAt = performance.now();
    process.nextTick(() => {
      const [first, ...others] = this.#packetsOut.splice(0) as [Buffer, ...Buffer[]];
      this.#socket.write(others.length === 0 ? first : Buffer.concat([first, ...others]));
      if (this.#isEnding) this.#finish();
    });
  }

  #end(): void {
    if (this.#packetsOut.length === 0) this.#finish();
    else this.#isEnding = true;
  }

  #finish(last = ""): void {
    this.#socket.end(last);
    clearTimeout(this.#deadline);
    this.#deadline = setTimeout(() => this.#socket.destroy(), closingMsMax);
  }

  /** The member itself limits the replies that a client with a session does not read. */
  get #isBusy(): boolean {
    const { isBusy, isStranger } = this.#conversation;
    return isBusy || (isStranger && this.#socket.writableLength > strangerUnsentBytesMax);
  }

  #open(session: SessionKey): void {
    const before = this.#member;
    const isCurrent = (): boolean => this.#member === member;
    const messages = new MemberMessages(this.#socket, {
      heard: (chunks) => {
        this.#guarded(() => {
          for (const message of messagesOf(chunks))
            if (isCurrent()) this.#conversation.hear(message);
        });
        this.#receive();
      },
      asked: () => member.heard(),
      ended: () => {
        member.closed();
        if (isCurrent()) this.#guarded(() => this.#conversation.closed());
      },
    });
    const member = this.#host.add(messages, session);
    this.#member = member;
    before?.closed();
  }

  #receive(): void {
    if (this.#isReceiving) return;
    this.#isReceiving = true;
    this.#guarded(() => this.#readPackets());
    this.#isReceiving = false;
    const { bytes } = this.#packets;
    if (this.#isBusy) this.#socket.pause();
    else {
      this.#member?.arriving(bytes);
      if (this.#socket.isPaused()) this.#socket.resume();
    }
  }

  #readPackets(): void {
    if (this.#isFirst && !this.#isConversation()) return;
    while (!this.#isBusy) {
      const { isStranger } = this.#conversation;
      const packet = this.#packets.next(isStranger ? strangerPacketBytesMax : undefined);
      if (packet === null) return;
      this.traffic.received++;
      this.#host.all.received++;
      this.#conversation.receive(packet);
    }
  }

  /** After an exception the conversation may be in any state, so it gets no more work. */
  #guarded(work: () => void): void {
    if (this.#hasFailed) return;
    try {
      work();
    } catch (error) {
      this.#hasFailed = true;
      if (error instanceof LongPacketError && !this.#conversation.isStranger)
        this.#member!.overLimit = `the request is over ${this.#host.packetBytesMax} bytes`;
      if (!(error instanceof JuteError)) this.#host.failed(error);
      this.#socket.destroy();
    }
  }

  /** False until the first bytes show that this is no four-letter word. */
  #isConversation(): boolean {
    const start = this.#packets.start(wordBytes);
    if (start === null) return false;
    this.#isFirst = false;
    const answer = this.#host.word(start.toString("latin1"));
    if (answer === null) return true;
    this.#finish(answer);
    return false;
  }
}

interface MemberEvents {
  heard(chunks: readonly Chunk[]): void;
  /** The member wants a sign of life. */
  asked(): void;
  ended(): void;
}

class MemberMessages implements MessageSocket {
  readonly carrier = "zookeeper";
  readonly #socket: Socket;
  readonly #events: MemberEvents;

  constructor(socket: Socket, events: MemberEvents) {
    this.#socket = socket;
    this.#events = events;
  }

  get unsentBytes(): number {
    return this.#socket.writableLength;
  }

  deliver(chunks: readonly Chunk[]): number {
    this.#events.heard(chunks);
    return this.unsentBytes;
  }

  /** ZooKeeper's servers never ask: the session's timeout decides. */
  ping(): void {
    this.#events.asked();
  }

  close(): void {
    this.#events.ended();
  }

  terminate(): void {
    this.#events.ended();
  }
}
