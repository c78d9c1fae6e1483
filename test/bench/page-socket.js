/**
 * A WebSocket with the habits of a browser, and little cost for the load generator. It sends an
 * Origin, offers permessage-deflate and, like Chromium, then compresses every message.
 */
import { randomBytes } from "node:crypto";
import { connect as connectPlain } from "node:net";
import { connect as connectTls, createSecureContext } from "node:tls";
import { constants, deflateRawSync, inflateRawSync } from "node:zlib";
import { frame } from "./raw-connection.js";

export const origin = "https://localhost";
const flushed = { finishFlush: constants.Z_SYNC_FLUSH };
const small = { ...flushed, memLevel: 1, windowBits: 9, chunkSize: 1_024 };
const flushEnd = Buffer.from([0, 0, 255, 255]);
const [isFinal, isCompressed, close, ping, pong] = [0x80, 0x40, 8, 9, 10];
/** A machine's settings of OpenSSL may prefer P-384, which costs four times as much. */
const secureContext = createSecureContext({ ecdhCurve: "X25519" });
const frames = new Map();
const framesMax = 256;

/**
 * A `Transport` of the client package.
 * @param from the local address, if the system is not to choose it
 * @param isPage false for a worker, which sends no Origin and compresses nothing
 */
export function pageSocket(url, events, from, isPage = true) {
  const { protocol, hostname: host, port, pathname, search } = new URL(url);
  const place = { host, port: Number(port), localAddress: from, noDelay: true };
  const socket =
    protocol === "wss:"
      ? connectTls({ ...place, secureContext, rejectUnauthorized: false })
      : connectPlain(place);
  const request = [
    `GET ${pathname}${search} HTTP/1.1`,
    `Host: ${host}:${port}`,
    "Connection: Upgrade",
    "Upgrade: websocket",
    ...(isPage ? [`Origin: ${origin}`] : []),
    "Sec-WebSocket-Version: 13",
    `Sec-WebSocket-Key: ${randomBytes(16).toString("base64")}`,
    ...(isPage ? ["Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits"] : []),
    "Sec-WebSocket-Protocol: copse.v1",
  ];
  socket.write(`${request.join("\r\n")}\r\n\r\n`);
  let compresses = null;
  let ending = [1006, ""];
  let message = null;
  const receive = (first, payload) => {
    const opcode = first & 15;
    if (opcode === ping) return socket.write(frame(payload, isFinal | pong));
    if (opcode === close) {
      if (payload.length > 0) ending = [payload.readUInt16BE(), String(payload.subarray(2))];
      return socket.destroy();
    }
    message ??= { first, parts: [] };
    message.parts.push(payload);
    if ((first & isFinal) === 0) return;
    const { parts, first: flags } = message;
    message = null;
    const isPlain = (flags & isCompressed) === 0;
    const bytes = Buffer.concat(isPlain ? parts : [...parts, flushEnd]);
    events.received(String(isPlain ? bytes : inflateRawSync(bytes, flushed)));
  };
  let rest = Buffer.alloc(0);
  socket.on("data", (chunk) => {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    if (compresses === null) {
      const end = rest.indexOf("\r\n\r\n");
      if (end < 0) return;
      const answer = String(rest.subarray(0, end));
      if (!answer.startsWith("HTTP/1.1 101")) return socket.destroy();
      compresses = answer.includes("permessage-deflate");
      rest = rest.subarray(end + 4);
      events.opened();
    }
    for (let next = frameIn(rest); next !== null && !socket.destroyed; next = frameIn(rest)) {
      const whole = rest;
      rest = whole.subarray(next.end);
      receive(whole[0], whole.subarray(next.start, next.end));
    }
  });
  // The close follows.
  socket.on("error", () => {});
  socket.on("close", () => events.closed(...ending));
  return {
    send: (text) => {
      if (!compresses) return void socket.write(frame(text));
      socket.write(compressedFrame(text));
    },
    close: () => socket.destroy(),
    receivedBytes: () => socket.bytesRead,
  };
}

/** Most pages send the same texts, and zlib would take a third of their process. */
function compressedFrame(text) {
  if (!frames.has(text)) {
    if (frames.size === framesMax) frames.clear();
    const payload = deflateRawSync(text, small).subarray(0, -flushEnd.length);
    frames.set(text, frame(payload, isFinal | isCompressed | 1));
  }
  return frames.get(text);
}

/** The place of the first frame's payload; null until it is complete. */
function frameIn(bytes) {
  const short = bytes[1] & 127;
  const start = short < 126 ? 2 : short === 126 ? 4 : 10;
  if (bytes.length < start) return null;
  const length = short < 126 ? short : bytes.readUIntBE(start === 4 ? 2 : 4, start === 4 ? 2 : 6);
  return bytes.length < start + length ? null : { start, end: start + length };
}
