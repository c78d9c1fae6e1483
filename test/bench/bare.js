/**
 * A `ws` server that only moves frames, which is the limit for a hub.
 *
 *   node bare.js PORT
 *
 * It answers every request. It frames each set once, and writes it to the socket of each
 * subscriber. It has no tree, log, disk, limits or compression.
 */
import { WebSocketServer } from "ws";

const stat = {
  czxid: 1,
  mzxid: 2,
  pzxid: 3,
  ctime: 1,
  mtime: 2,
  version: 3,
  cversion: 4,
  aversion: 5,
  ephemeralOwner: null,
  dataLength: 6,
};
const subscribers = new Set();
let zxid = 0;

/** For 126 to 65 535 bytes. */
function framed(text) {
  const payload = Buffer.from(text);
  const head = Buffer.from([0x81, 126, payload.length >> 8, payload.length & 255]);
  return Buffer.concat([head, payload]);
}

const server = new WebSocketServer({ host: "127.0.0.1", port: Number(process.argv[2]) });
server.on("connection", (webSocket, { socket }) => {
  webSocket.on("message", (message) => {
    const { id, op, path, data } = JSON.parse(message);
    if (op === "subscribe") subscribers.add(socket);
    if (op === "set") {
      const change = { sub: 1, zxid: ++zxid, change: "changed", path, data, stat };
      const bytes = framed(JSON.stringify(change));
      for (const one of subscribers) one.write(bytes);
    }
    webSocket.send(`{"id":${id},"zxid":${zxid}}`);
  });
  webSocket.on("close", () => subscribers.delete(socket)).on("error", () => {});
});
