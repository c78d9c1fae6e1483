/** Reads a ZooKeeper server's tree. Containers and TTLs look persistent to its clients. */
import { createConnection, type Socket } from "node:net";
import { readAcl } from "../acl.ts";
import { errorNumber, opcode, reservedXid } from "../codes.ts";
import { JuteReader, JuteWriter } from "../jute.ts";
import { Packets } from "../packets.ts";
import { passwordBytes } from "../sessions.ts";
import { readStat, type SourceZnode } from "./source-znode.ts";

const timeoutMs = 10_000;
const atOnce = 200;
const recursive = 1;
const packetBytesMax = 67_108_864;

interface SourceReply {
  readonly error: number;
  readonly body: JuteReader;
}

export class ZookeeperSource {
  readonly #socket: Socket;
  readonly #packets: Packets = new Packets(packetBytesMax);
  readonly #waiting: ((answer: SourceReply | Error) => void)[] = [];
  #isConnected = false;
  /** The server may grant a shorter timeout. */
  #sessionMs: number = timeoutMs;
  #changed: (path: string) => void = () => {};
  #pinging: NodeJS.Timeout | undefined;
  readonly #silence: NodeJS.Timeout;
  #failure: Error | null = null;
  #failed: (error: Error) => void = () => {};
  zxid = 0n;
  /** The server has no quorum, so it may lack changes. */
  isReadOnly = false;

  private constructor(socket: Socket) {
    this.#socket = socket;
    this.#silence = setTimeout(() => {
      if (this.#waiting.length > 0) this.#fail(new Error("ZooKeeper does not answer"));
    }, timeoutMs);
    socket.on("data", (chunk: Buffer) => this.#onData(chunk));
    socket.on("error", (error) => this.#fail(error));
    socket.on("close", () => {
      // A web server waits for the rest of a request, and may give up before this client does.
      const what = socket.bytesRead === 0 ? "does not answer, and has closed" : "closed";
      this.#fail(new Error(`the server ${what} the connection`));
    });
  }

  /**
   * @param credential USER:PASSWORD of a digest
   * @throws Error if the server can't be reached, or accepts no session
   */
  static async open(
    host: string,
    port: number,
    credential: string | null,
  ): Promise<ZookeeperSource> {
    const source = new ZookeeperSource(createConnection({ host, port, noDelay: true }));
    const request = new JuteWriter();
    request.int(0);
    request.long(0);
    request.int(timeoutMs);
    request.long(0);
    request.buffer(Buffer.alloc(passwordBytes));
    request.boolean(true);
    const { body } = await source.#send(request);
    body.int();
    source.#sessionMs = Math.min(timeoutMs, body.int());
    body.long();
    body.buffer();
    source.isReadOnly = !body.isAtEnd && body.boolean();
    if (credential !== null) await source.#prove(credential);
    return source;
  }

  close(): void {
    clearInterval(this.#pinging);
    clearTimeout(this.#silence);
    this.#socket.destroy();
  }

  /**
   * @param failed called once if further changes can't be known
   * @throws Error if the server is older than 3.6
   */
  async follow(
    top: string,
    changed: (path: string) => void,
    failed: (error: Error) => void,
  ): Promise<void> {
    const request = new JuteWriter();
    request.int(1);
    request.int(opcode.addWatch);
    request.text(top);
    request.int(recursive);
    const { error } = await this.#send(request);
    if (error !== errorNumber.ok) throw new Error("only ZooKeeper 3.6 and later can be followed");
    this.#changed = changed;
    this.#failed = failed;
    this.#pinging = setInterval(() => void this.sync().catch(() => {}), this.#sessionMs / 3);
  }

  /** Resolves when the changes before this call are known, also if the server is a follower. */
  async sync(): Promise<void> {
    await this.#request(opcode.sync, "/", false);
    // The reply to a read has the zxid of the state.
    await this.#request(opcode.exists, "/zookeeper", true);
  }

  async find(path: string): Promise<SourceZnode | null> {
    return (await this.#one(path))?.znode ?? null;
  }

  /**
   * Parents come before their children.
   * @throws Error if a znode can't be read
   */
  async *read(top: string): AsyncGenerator<SourceZnode> {
    let level = [top];
    while (level.length > 0) {
      const below: string[] = [];
      for (let at = 0; at < level.length; at += atOnce) {
        const found = await Promise.all(
          level.slice(at, at + atOnce).map((path) => this.#one(path)),
        );
        for (const one of found) {
          if (one === null) continue;
          yield one.znode;
          const parent = one.znode.path === "/" ? "" : one.znode.path;
          for (const name of one.children) below.push(`${parent}/${name}`);
        }
      }
      level = below;
    }
  }

  async #prove(credential: string): Promise<void> {
    const request = new JuteWriter();
    request.int(reservedXid.auth);
    request.int(opcode.auth);
    request.int(0);
    request.text("digest");
    request.text(credential);
    const { error } = await this.#send(request);
    if (error !== errorNumber.ok) throw new Error("the credential is refused");
  }

  async #one(
    path: string,
  ): Promise<{ readonly znode: SourceZnode; readonly children: readonly string[] } | null> {
    const [data, acl, children] = await Promise.all([
      this.#request(opcode.getData, path, true),
      this.#request(opcode.getAcl, path, false),
      this.#request(opcode.getChildren, path, true),
    ]);
    if (data === null || acl === null || children === null) return null;
    const value = data.buffer();
    const { owner, ...known } = readStat(data, "reply");
    return {
      znode: { path, data: value, acl: readAcl(acl), isEphemeral: owner !== 0n, ...known },
      children: children.list(() => children.text() ?? ""),
    };
  }

  async #request(operation: number, path: string, hasWatch: boolean): Promise<JuteReader | null> {
    const request = new JuteWriter();
    request.int(1);
    request.int(operation);
    request.text(path);
    if (hasWatch) request.boolean(false);
    const { error, body } = await this.#send(request);
    if (error === errorNumber.noNode) return null;
    if (error === errorNumber.noAuth)
      throw new Error(
        `${path} may not be read: set ZOOKEEPER_AUTH=USER:PASSWORD for a digest, or import the data directory, which needs no login`,
      );
    if (error !== errorNumber.ok) throw new Error(`${path}: ZooKeeper's error ${error}`);
    return body;
  }

  #send(request: JuteWriter): Promise<SourceReply> {
    return new Promise((resolve, reject) => {
      if (this.#failure !== null) return reject(this.#failure);
      if (this.#waiting.length === 0) this.#silence.refresh();
      this.#waiting.push((answer) => (answer instanceof Error ? reject(answer) : resolve(answer)));
      this.#socket.write(request.packet());
    });
  }

  #onData(chunk: Buffer): void {
    this.#silence.refresh();
    this.#packets.add(chunk);
    try {
      for (let packet = this.#packets.next(); packet !== null; packet = this.#packets.next())
        this.#onReply(new JuteReader(packet));
    } catch (error) {
      this.#fail(new Error("the server does not speak ZooKeeper's protocol", { cause: error }));
    }
  }

  #onReply(body: JuteReader): void {
    const xid = this.#isConnected ? body.int() : 0;
    const zxid = this.#isConnected ? body.long() : 0n;
    const error = this.#isConnected ? body.int() : errorNumber.ok;
    if (zxid > this.zxid) this.zxid = zxid;
    if (xid === reservedXid.event) return this.#onEvent(body);
    this.#isConnected = true;
    this.#waiting.shift()?.({ error, body });
  }

  #onEvent(event: JuteReader): void {
    event.int();
    event.int();
    this.#changed(event.text() ?? "/");
  }

  #fail(error: Error): void {
    if (this.#failure !== null) return;
    this.#failure = error;
    this.close();
    for (const answer of this.#waiting.splice(0)) answer(error);
    this.#failed(error);
  }
}
