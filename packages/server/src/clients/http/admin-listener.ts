/** A second port, for operators. */

import * as http from "node:http";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { ConfigError } from "../../config-error.ts";
import { answerSafely, type FailureLog } from "./failure.ts";
import type { Http } from "./http.ts";
import type { HttpAnswer } from "./http-exchange.ts";
import { WebRequest, writeAnswer } from "./node-http.ts";

const connectionsMax = 64;
const requestMsMax = 10_000;

export class AdminListener {
  readonly #server: http.Server;

  /** @param upgrade accepts the inspector's WebSockets */
  constructor(
    answer: Http,
    upgrade: ((request: http.IncomingMessage, socket: Duplex, head: Buffer) => void) | null,
    logFailure: FailureLog,
  ) {
    const settings = {
      IncomingMessage: WebRequest,
      requestTimeout: requestMsMax,
      headersTimeout: requestMsMax,
      connectionsCheckingInterval: 1_000,
    };
    this.#server = http.createServer(settings, (request, response) => {
      const send = (sent: HttpAnswer): void => writeAnswer(response, sent);
      const address = request.socket.remoteAddress ?? "";
      const header = (name: string): string | undefined => request.headers[name]?.toString();
      void answerSafely({ answer: send, cut: () => request.destroy() }, logFailure, async () =>
        send(await answer(request.method ?? "GET", request.url ?? "/", { address, header })),
      );
    });
    if (upgrade !== null) this.#server.on("upgrade", upgrade);
    this.#server.maxConnections = connectionsMax;
  }

  /**
   * @returns the port
   * @throws ConfigError if the address can't be used
   */
  listen(host: string, port: number): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#server.on("error", (error: NodeJS.ErrnoException) => {
        reject(new ConfigError(`admin-listen: ${host}:${port} can't be used (${error.code})`));
      });
      this.#server.listen({ host, port }, () =>
        resolve((this.#server.address() as AddressInfo).port),
      );
    });
  }

  async stop(): Promise<void> {
    if (!this.#server.listening) return;
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    this.#server.closeAllConnections();
    await closed;
  }
}
