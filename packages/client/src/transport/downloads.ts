/** Knows whether a connection of this process has received only a part of a message. */
import type { EventEmitter } from "node:events";

const downloading = new Set<object>();

export function isDownloading(): boolean {
  return downloading.size > 0;
}

/** The end of a connection must be noted too, or it counts for ever. */
export function noteDownload(socket: object, isPartial: boolean): void {
  if (isPartial) downloading.add(socket);
  else downloading.delete(socket);
}

/** Call it when a socket of `ws` has opened. Other runtimes may hide its connection. */
export function watchDownloads(socket: EventEmitter): void {
  const { _socket: connection } = socket as { _socket?: EventEmitter };
  const end = (): void => noteDownload(socket, false);
  const begin = (): void => noteDownload(socket, true);
  // It must run before `ws` reads the bytes, which may complete a message.
  connection?.prependListener("data", begin);
  for (const event of ["message", "ping", "pong"]) socket.prependListener(event, end);
  socket.on("close", () => {
    connection?.off("data", begin);
    end();
  });
}
