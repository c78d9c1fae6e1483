/**
 * A WebSocket connection with little cost for the load generator: raw frames, prepared bytes,
 * replies counted.
 *
 * Replies come in the order of requests, so the oldest send time is theirs.
 */
import { randomInt } from "node:crypto";
import net from "node:net";
import { documents } from "./documents.js";

const marks = { reply: Buffer.from('{"id":'), change: Buffer.from('{"sub":') };

/** `ws` skips the unmasking for a mask of zeros, which no real client sends. */
const newKey = () => randomInt(1, 2 ** 32) | 0;

/** Masks the bytes from `start` on with the key's bytes, the highest first. */
function mask(bytes, key, start, from = start, end = bytes.length) {
  for (let at = from; at < end; at++) bytes[at] ^= key >>> (24 - 8 * ((at - start) & 3));
  return bytes;
}

/** Returns a frame with its head, and room for the payload at its end. */
function emptyFrame(firstByte, length, key) {
  const keyAt = length < 126 ? 2 : length < 65_536 ? 4 : 10;
  const bytes = Buffer.allocUnsafe(keyAt + 4 + length);
  bytes[0] = firstByte;
  bytes[1] = 0x80 | (keyAt === 2 ? length : keyAt === 4 ? 126 : 127);
  if (keyAt === 4) bytes.writeUInt16BE(length, 2);
  if (keyAt === 10) bytes.writeBigUInt64BE(BigInt(length), 2);
  bytes.writeInt32BE(key, keyAt);
  return bytes;
}

/** One masked frame, by default of text. */
export function frame(text, firstByte = 0x81) {
  const [payload, key] = [Buffer.from(text), newKey()];
  const bytes = emptyFrame(firstByte, payload.length, key);
  const start = bytes.length - payload.length;
  bytes.set(payload, start);
  return mask(bytes, key, start);
}

/** A value for `RawConnection.writeOf`, masked in advance so that sending it costs only a copy. */
function maskedValue(data) {
  const key = newKey();
  return { key, literal: mask(Buffer.from(JSON.stringify(data)), key, 0) };
}

/** The key is turned, so that it reaches the value with its first byte. The texts are ASCII. */
function frameAround(before, { key, literal }, after) {
  const bits = 8 * (before.length & 3);
  const turned = (key >>> bits) | (key << (32 - bits));
  const length = before.length + literal.length + after.length;
  const bytes = emptyFrame(0x81, length, turned);
  const start = bytes.length - length;
  const end = bytes.length - after.length;
  bytes.latin1Write(before, start);
  bytes.set(literal, start + before.length);
  bytes.latin1Write(after, end);
  mask(bytes, turned, start, start, start + before.length);
  return mask(bytes, turned, start, end);
}

function count(payload, mark) {
  let found = 0;
  for (let at = payload.indexOf(mark); at >= 0; at = payload.indexOf(mark, at + mark.length))
    found++;
  return found;
}

export class RawConnection {
  #socket;
  #rest = Buffer.alloc(0);
  #isUp = false;
  #onUp;
  /** Called with the number of replies and of changes, and the frame's payload. */
  onFrame = () => {};
  nextId = 1;
  #answered = 0;

  static open(port, connect = {}) {
    return new Promise((resolve, reject) => {
      const connection = new RawConnection();
      const socket = net.connect({ host: "127.0.0.1", port, noDelay: true });
      connection.#socket = socket;
      socket.on("error", reject);
      socket.on("connect", () => {
        socket.write(
          "GET /v1 HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Protocol: copse.v1\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n",
        );
      });
      socket.on("data", (chunk) => connection.#take(chunk));
      connection.#onUp = () => {
        connection.onFrame = () => {
          connection.onFrame = () => {};
          connection.#answered = 1;
          resolve(connection);
        };
        connection.send(
          `{"id":${connection.nextId++},"op":"connect","timeout":120000${Object.entries(connect)
            .map(([name, value]) => `,"${name}":${JSON.stringify(value)}`)
            .join("")}}`,
        );
      };
    });
  }

  /**
   * Returns the frame of a write. Like a real client, it acknowledges only the replies that have
   * arrived, so the hub must keep the others.
   */
  writeOf(id, fields, value) {
    return frameAround(`{"id":${id},${fields},"data":`, value, `,"ack":${this.#answered}}`);
  }

  send(text) {
    this.#socket.write(frame(text));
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
    if (!this.#isUp) {
      const end = bytes.indexOf("\r\n\r\n");
      if (end < 0) {
        this.#rest = bytes;
        return;
      }
      this.#isUp = true;
      at = end + 4;
      this.#onUp();
    }
    while (bytes.length - at >= 2) {
      let length = bytes[at + 1] & 127;
      let head = 2;
      if (length === 126) {
        if (bytes.length - at < 4) break;
        length = bytes.readUInt16BE(at + 2);
        head = 4;
      } else if (length === 127) {
        if (bytes.length - at < 10) break;
        length = Number(bytes.readBigUInt64BE(at + 2));
        head = 10;
      }
      if (bytes.length - at < head + length) break;
      const payload = bytes.subarray(at + head, at + head + length);
      at += head + length;
      const replies = count(payload, marks.reply);
      this.#answered += replies;
      this.onFrame(replies, count(payload, marks.change), payload);
    }
    this.#rest = at < bytes.length ? Buffer.from(bytes.subarray(at)) : Buffer.alloc(0);
  }
}

/** Like `zookeeperRequests`. A write also needs its connection. */
export function copseRequests(bytes) {
  const value = documents(bytes, maskedValue);
  const write = (op, id, path, connection, more = "") =>
    connection.writeOf(id, `"op":"${op}","path":"${path}"${more}`, value());
  return {
    get: (id) => frame(`{"id":${id},"op":"get","path":"/bench/n${id % 100}"}`),
    set: (id, connection) => write("set", id, `/bench/n${id % 100}`, connection),
    create: (id, connection) =>
      write("create", id, "/bench/q/n-", connection, ',"sequential":true'),
    make: (id, path, connection) => write("create", id, path, connection),
    follow: (id, path) => frame(`{"id":${id},"op":"subscribe","path":"${path}","scope":"node"}`),
    change: (id, path, connection) => write("set", id, path, connection),
  };
}
