/** A TCP relay that can be unplugged, or slowed down. */
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";

const sliceMs = 20;

export class Relay {
  readonly #server: Server;
  readonly #sockets: Set<Socket> = new Set();
  readonly #lost: WeakSet<Socket> = new WeakSet();
  readonly #spared: WeakSet<Socket> = new WeakSet();
  #isCut = false;
  #isHole = false;
  #isHoleForNew = false;
  connections = 0;
  /** From the server, on all connections. */
  downloadedBytes = 0;
  /** Cuts a connection after this number of bytes, like some firewalls. */
  bytesMax = Number.POSITIVE_INFINITY;
  /** Cuts the next connections after these numbers of bytes from the server. */
  downloadBytes: number[] = [];
  /** The speed of each connection's data from the server. */
  downloadBytesPerSecond = Number.POSITIVE_INFINITY;
  /** Added in each direction, while the speed has no limit. */
  delayMs = 0;
  /** The local port that it forwards to. */
  to = 0;

  constructor() {
    this.#server = createServer((near) => {
      this.connections++;
      let bytes = 0;
      near.on("data", (chunk: Buffer) => {
        bytes += chunk.length;
        if (bytes > this.bytesMax) near.destroy();
      });
      if (this.#isCut) {
        near.destroy();
        return;
      }
      const far = connect(this.to, "127.0.0.1");
      const isNew = this.#isHoleForNew;
      this.#join(near, far, isNew);
      this.#join(far, near, isNew, () =>
        this.#spared.has(far) ? Number.POSITIVE_INFINITY : this.downloadBytesPerSecond,
      );
      let left = this.downloadBytes.shift() ?? Number.POSITIVE_INFINITY;
      far.on("data", (chunk: Buffer) => {
        this.downloadedBytes += chunk.length;
        left -= chunk.length;
        if (left < 0) near.destroy();
      });
    });
  }

  listen(): Promise<number> {
    return new Promise((resolve) => {
      this.#server.listen(0, "127.0.0.1", () =>
        resolve((this.#server.address() as AddressInfo).port),
      );
    });
  }

  cut(): void {
    this.#isCut = true;
    for (const socket of this.#sockets) socket.destroy();
  }

  mend(): void {
    this.#isCut = false;
    this.#isHole = false;
    this.#isHoleForNew = false;
  }

  swallow(): void {
    this.#isHole = true;
  }

  /** Breaks existing connections silently, as after a new IP address; new ones work. */
  changeAddress(): void {
    for (const socket of this.#sockets) this.#lost.add(socket);
  }

  /** Connections that are open now are never slowed down. */
  spareOpen(): void {
    for (const socket of this.#sockets) this.#spared.add(socket);
  }

  swallowNew(): void {
    this.#isHoleForNew = true;
  }

  close(): void {
    this.cut();
    this.#server.close();
  }

  #join(from: Socket, into: Socket, isLost: boolean, speed = () => Number.POSITIVE_INFINITY): void {
    this.#sockets.add(from);
    // An error at one end closes the other.
    from.on("error", () => {});
    from.on("close", () => {
      this.#sockets.delete(from);
      into.destroy();
    });
    from.on("data", (chunk: Buffer) => {
      if (this.#isHole || isLost || this.#lost.has(from)) return;
      if (Number.isFinite(speed())) {
        // The rest waits in the sender's buffers, as before a slow link.
        const bytes = Math.ceil((speed() * sliceMs) / 1_000);
        from.pause();
        if (chunk.length > bytes) from.unshift(chunk.subarray(bytes));
        into.write(chunk.subarray(0, bytes));
        setTimeout(() => from.resume(), (Math.min(bytes, chunk.length) * 1_000) / speed());
      } else if (this.delayMs > 0) setTimeout(() => into.write(chunk), this.delayMs);
      else if (!into.write(chunk)) from.pause();
    });
    into.on("drain", () => from.resume());
    from.on("end", () => into.end());
  }
}
