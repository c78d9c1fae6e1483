/** A client that sends exactly the bytes of a test. */
import { once } from "node:events";
import { createConnection, type Socket } from "node:net";
import { JuteReader, JuteWriter, Packets } from "@copse/zookeeper";

export interface RawReply {
  readonly xid: number;
  readonly zxid: number;
  readonly error: number;
  readonly body: JuteReader;
}

export interface Session {
  readonly timeoutMs: number;
  readonly id: bigint;
  readonly password: Buffer;
  /** Null if the reply has no such byte. */
  readonly isReadOnly: boolean | null;
}

export interface Greeting {
  readonly session?: Pick<Session, "id" | "password">;
  readonly lastZxid?: bigint;
  readonly timeoutMs?: number;
  /** Null for clients that do not know the field. */
  readonly acceptsReadOnly?: boolean | null;
}

export type Write = (output: JuteWriter) => void;

export class RawZookeeper {
  readonly socket: Socket;
  readonly #packets: Packets = new Packets(100_000_000);
  readonly #replies: RawReply[] = [];
  #look: () => void = () => {};
  #xid = 0;
  isClosed = false;

  constructor(
    port: number,
    socket: Socket = createConnection({ port, host: "127.0.0.1", noDelay: true }),
  ) {
    this.socket = socket;
    this.socket.on("error", () => {});
    this.socket.on("close", () => {
      this.isClosed = true;
      this.#look();
    });
  }

  async connect({
    session = { id: 0n, password: Buffer.alloc(16) },
    lastZxid = 0n,
    timeoutMs = 10_000,
    acceptsReadOnly = false,
  }: Greeting = {}): Promise<Session | null> {
    const output = new JuteWriter();
    output.int(0);
    output.long(lastZxid);
    output.int(timeoutMs);
    output.long(session.id);
    output.buffer(session.password);
    if (acceptsReadOnly !== null) output.boolean(acceptsReadOnly);
    this.socket.write(output.packet());
    const first = await Promise.race([
      once(this.socket, "data").then(([chunk]) => chunk as Buffer),
      once(this.socket, "close").then(() => null),
    ]);
    if (first === null) return null;
    const body = new JuteReader(first.subarray(4));
    body.int();
    const answered = { timeoutMs: body.int(), id: body.long(), password: body.buffer()! };
    this.socket.on("data", (chunk: Buffer) => this.#received(chunk));
    return { ...answered, isReadOnly: body.isAtEnd ? null : body.boolean() };
  }

  send(operation: number, write: Write = () => {}, xid: number = ++this.#xid): number {
    const output = new JuteWriter();
    output.int(xid);
    output.int(operation);
    write(output);
    this.socket.write(output.packet());
    return xid;
  }

  /** The next message of the server, events too; null if it closes the connection. */
  async next(): Promise<RawReply | null> {
    for (;;) {
      const reply = this.#replies.shift();
      if (reply !== undefined) return reply;
      if (this.isClosed) return null;
      await new Promise<void>((resolve) => {
        this.#look = resolve;
      });
    }
  }

  async ask(operation: number, write?: Write, xid?: number): Promise<RawReply> {
    this.send(operation, write, xid);
    const reply = await this.next();
    if (reply === null) throw new Error("the server closed the connection");
    return reply;
  }

  #received(chunk: Buffer): void {
    this.#packets.add(chunk);
    for (let packet = this.#packets.next(); packet !== null; packet = this.#packets.next()) {
      const body = new JuteReader(packet);
      const [xid, zxid, error] = [body.int(), Number(body.long()), body.int()];
      this.#replies.push({ xid, zxid, error, body });
    }
    this.#look();
  }
}

const everyone: Write = (output) =>
  output.list([31], (perms) => {
    output.int(perms);
    output.text("world");
    output.text("anyone");
  });

export function creating(path: string, data: Buffer | null, flags = 0, acl = everyone): Write {
  return (output) => {
    output.text(path);
    output.buffer(data);
    acl(output);
    output.int(flags);
  };
}

export function reading(path: string, watch = false): Write {
  return (output) => {
    output.text(path);
    output.boolean(watch);
  };
}

export function ownerIn(body: JuteReader): bigint {
  for (let skipped = 0; skipped < 4; skipped++) body.long();
  for (let skipped = 0; skipped < 3; skipped++) body.int();
  return body.long();
}

export function deleting(path: string): Write {
  return (output) => {
    output.text(path);
    output.int(-1);
  };
}

export function setting(path: string, data: string): Write {
  return (output) => {
    output.text(path);
    output.text(data);
    output.int(-1);
  };
}

/** Gives everyone these permission bits. */
export function granting(path: string, bits: number): Write {
  return (output) => {
    output.text(path);
    output.list([bits], () => {
      output.int(bits);
      output.text("world");
      output.text("anyone");
    });
    output.int(-1);
  };
}

/** The answer to a four-letter word; empty if nothing listens. */
export function askWord(port: number, word: string): Promise<string> {
  return new Promise((resolve) => {
    let text = "";
    const socket = createConnection(port, "127.0.0.1", () => socket.write(word));
    socket.on("data", (chunk: Buffer) => (text += String(chunk))).on("close", () => resolve(text));
    socket.on("error", () => {});
  });
}

/** A session that outlasts the start of processes on a busy machine, although it sends no pings. */
export async function patientSession(port: number): Promise<RawZookeeper> {
  const raw = new RawZookeeper(port);
  await raw.connect({ timeoutMs: 120_000 });
  return raw;
}
