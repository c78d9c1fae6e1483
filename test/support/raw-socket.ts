/** Upgrades and frames, byte by byte, also wrong ones that no library sends. */
import { request } from "node:http";
import { connect, type Socket } from "node:net";

const handshake = {
  Connection: "Upgrade",
  Upgrade: "websocket",
  "Sec-WebSocket-Version": "13",
  "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ==",
} as const;

function upgradeText(headers: Record<string, string>): string {
  const lines = Object.entries({ ...handshake, ...headers }).map((pair) => pair.join(": "));
  return ["GET /v1 HTTP/1.1", "Host: localhost", ...lines, "", ""].join("\r\n");
}

/** Returns the HTTP status, 101 if the upgrade succeeds. */
export function upgrade(
  port: number,
  path: string,
  headers: Record<string, string> = {},
): Promise<number> {
  return new Promise((resolve, reject) => {
    const asked = request({ host: "127.0.0.1", port, path, headers: { ...handshake, ...headers } });
    asked.on("upgrade", (response, socket) => {
      socket.destroy();
      resolve(response.statusCode ?? 0);
    });
    asked.on("response", (response) => {
      response.resume();
      resolve(response.statusCode ?? 0);
    });
    asked.on("error", reject);
    asked.end();
  });
}

/** Returns all data until the server ends the connection. */
export function answerTo(port: number, text: string): Promise<string> {
  return new Promise((resolve, reject) => {
    let received = "";
    const socket = connect(port, "127.0.0.1", () => socket.write(text));
    socket.on("data", (chunk: Buffer) => {
      received += String(chunk);
    });
    socket.on("error", reject).on("close", () => resolve(received));
  });
}

export function upgraded(port: number, headers: Record<string, string> = {}): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, "127.0.0.1", () => socket.write(upgradeText(headers)));
    socket.once("error", reject);
    socket.once("data", () => resolve(socket));
  });
}

/** Returns the code of the server's close frame, or 1006 without one. */
export async function closeCodeFor(
  port: number,
  bytes: Buffer,
  headers: Record<string, string> = {},
): Promise<number> {
  const socket = await upgraded(port, headers);
  let received = Buffer.alloc(0);
  return new Promise((resolve) => {
    socket.on("error", () => {}).on("close", () => resolve(1006));
    socket.on("data", (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      if (received[0] !== 0x88 || received.length < 4) return;
      socket.destroy();
      resolve(received.readUInt16BE(2));
    });
    socket.write(bytes);
  });
}

export function frame(
  opcode: number,
  payload: Buffer,
  { fin = true, isMasked = true, rsv = 0 } = {},
): Buffer {
  const length = lengthOf(payload.length);
  length[0]! |= isMasked ? 0x80 : 0;
  return Buffer.concat([
    Buffer.from([(fin ? 0x80 : 0) | rsv | opcode]),
    length,
    Buffer.alloc(isMasked ? 4 : 0),
    payload,
  ]);
}

function lengthOf(bytes: number): Buffer {
  if (bytes < 126) return Buffer.from([bytes]);
  const length = Buffer.alloc(bytes < 65_536 ? 3 : 9);
  length[0] = bytes < 65_536 ? 126 : 127;
  length.writeUIntBE(bytes, length.length === 3 ? 1 : 3, length.length === 3 ? 2 : 6);
  return length;
}

export async function breakOff(port: number, text: string, waitMs: number): Promise<void> {
  const socket = connect(port, "127.0.0.1");
  socket.on("error", () => {});
  await new Promise<void>((resolve) => {
    socket.once("close", () => resolve());
    socket.write(text, () => setTimeout(() => socket.destroy(), waitMs));
  });
}
