/** Only checks that the port is free, for members with their own edges. */
import type { AddressInfo } from "node:net";
import { createServer } from "node:net";
import type { ClientListener } from "../client-listener.ts";
import { ClientSockets } from "../client-sockets.ts";
import { addressRefused } from "./ws-listener.ts";

export class NoListener extends ClientSockets implements ClientListener {
  listen(host: string, port: number): Promise<number> {
    return freePort(host, port);
  }

  renew(): void {}

  async stop(): Promise<void> {
    this.rest();
    this.terminate();
  }
}

export function freePort(host: string, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once("error", (error: NodeJS.ErrnoException) =>
      reject(addressRefused("listen", { host, port }, error.code)),
    );
    server.listen({ host, port, exclusive: true }, () => {
      const { port: found } = server.address() as AddressInfo;
      server.close(() => resolve(found));
    });
  });
}
