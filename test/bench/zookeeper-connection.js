/**
 * A ZooKeeper connection with little cost for the load generator and the interface of
 * RawConnection.
 */
import net from "node:net";
import { documents } from "./documents.js";

const sessionMs = 60_000;
const eventXid = -1;

function int(value) {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

/** Bytes after their length, the format of buffers, strings and packets. */
function sized(...parts) {
  return Buffer.concat([int(parts.reduce((sum, { length }) => sum + length, 0)), ...parts]);
}

const text = (value) => sized(Buffer.from(value));
const everybody = Buffer.concat([int(1), int(31), text("world"), text("anyone")]);

/** @param bytes of each value */
export function zookeeperRequests(bytes) {
  const value = documents(bytes, text);
  const read = (id, path) => sized(int(id), int(4), text(path), Buffer.from([0]));
  const change = (id, path) => sized(int(id), int(5), text(path), value(), int(-1));
  return {
    get: (id) => read(id, `/bench/n${id % 100}`),
    set: (id) => change(id, `/bench/n${id % 100}`),
    create: (id) => sized(int(id), int(1), text("/bench/q/n-"), value(), everybody, int(2)),
    make: (id, path) => sized(int(id), int(1), text(path), value(), everybody, int(0)),
    /**
     * A persistent watch, like that of a client that follows a value and reads it again at each
     * event.
     */
    follow: (id, path) => sized(int(id), int(106), text(path), int(0)),
    read,
    change,
  };
}

export class ZooKeeperConnection {
  #socket;
  #rest = Buffer.alloc(0);
  #onUp;
  onFrame = () => {};
  nextId = 1;

  static open(port) {
    return new Promise((resolve, reject) => {
      const connection = new ZooKeeperConnection();
      const socket = net.connect({ host: "127.0.0.1", port, noDelay: true });
      connection.#socket = socket;
      connection.#onUp = () => resolve(connection);
      socket.on("error", reject);
      socket.on("connect", () =>
        socket.write(
          sized(
            int(0),
            Buffer.alloc(8),
            int(sessionMs),
            Buffer.alloc(8),
            sized(Buffer.alloc(16)),
            Buffer.from([0]),
          ),
        ),
      );
      socket.on("data", (chunk) => connection.#take(chunk));
    });
  }

  write(bytes) {
    this.#socket.write(bytes);
  }

  end() {
    this.#socket.destroy();
  }

  #take(chunk) {
    const bytes = this.#rest.length > 0 ? Buffer.concat([this.#rest, chunk]) : chunk;
    let at = 0;
    let replies = 0;
    let events = 0;
    while (bytes.length - at >= 4) {
      const length = bytes.readInt32BE(at);
      if (bytes.length - at < 4 + length) break;
      if (this.#onUp !== null) {
        this.#onUp();
        this.#onUp = null;
      } else if (bytes.readInt32BE(at + 4) === eventXid) events++;
      else replies++;
      at += 4 + length;
    }
    this.#rest = at < bytes.length ? Buffer.from(bytes.subarray(at)) : Buffer.alloc(0);
    if (replies + events > 0) this.onFrame(replies, events);
  }
}
