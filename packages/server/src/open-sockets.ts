/**
 * All sockets of a server, because its own `close` waits for each, also for one that never finishes
 * its TLS handshake.
 */

import type { Server, Socket } from "node:net";
import { noteAccepted } from "./turn-schedule.ts";

export class OpenSockets {
  readonly #sockets: Set<Socket> = new Set();

  constructor(server: Server) {
    const onClose = withEmitter((socket: Socket) => this.#sockets.delete(socket));
    server.on("connection", (socket: Socket) => {
      noteAccepted();
      this.#sockets.add(socket.on("close", onClose));
    });
  }

  destroy(): void {
    for (const socket of this.#sockets) socket.destroy();
  }
}

/** Returns one listener for many emitters, which saves a closure for each. */
export function withEmitter<Emitter>(listen: (emitter: Emitter) => void): () => void {
  return function (this: Emitter): void {
    listen(this);
  };
}
