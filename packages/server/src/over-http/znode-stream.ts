/**
 * One znode as server-sent events. Each has the zxid as its id, so an `EventSource` that connects
 * again misses nothing.
 */
import type { HttpExchange, HttpStream } from "../http/http-exchange.ts";
import type { InnerClient, InnerMessage } from "./inner-client.ts";

/** Proxies close a connection on which nothing is sent. */
const beatMs = 15_000;
/**
 * UTF-16 units. The client then connects again, because the server does not know how much it has
 * received.
 */
const streamUnitsMax = 8_388_608;

export class ZnodeStream {
  readonly #exchange: HttpExchange;
  readonly #client: InnerClient;
  #stream: HttpStream | null = null;
  #units = 0;
  #beat: NodeJS.Timeout | null = null;

  constructor(exchange: HttpExchange, client: InnerClient) {
    this.#exchange = exchange;
    this.#client = client;
  }

  async run(path: string, headers: Readonly<Record<string, string>>): Promise<void> {
    const last = Number(this.#exchange.header("last-event-id"));
    const since = Number.isSafeInteger(last) && last > 0 ? { since: last } : {};
    const types = { "Content-Type": "text/event-stream", "Cache-Control": "no-store" };
    const more = { ...types, "X-Accel-Buffering": "no" };
    const [gone, drained] = [() => this.#end(), () => this.#client.used()];
    this.#stream = this.#exchange.stream({ ...headers, ...more }, gone, drained);
    this.#beat = setInterval(() => this.#write(":\n\n"), beatMs);
    const reply = await this.#client.ask({ op: "subscribe", path, scope: "node", ...since });
    if (reply["error"] !== undefined) {
      this.#write(`event: error\ndata: ${JSON.stringify(reply["error"])}\n\n`);
      return this.#end();
    }
    this.#show(reply);
    this.#client.used();
    this.#client.follow((event) => {
      if (event === null) this.#end();
      else if (event["sub"] !== undefined) this.#show(event);
    });
  }

  #show({ nodes, change, zxid, resumed, ...rest }: InnerMessage): void {
    if (change === "deleted" || (nodes?.length === 0 && resumed !== true))
      return this.#write(`id: ${zxid}\nevent: deleted\ndata:\n\n`);
    for (const { data, data64 } of nodes ?? (change === undefined ? [] : [rest])) {
      const event = data64 === undefined ? "" : "event: bytes\n";
      const lines = String(data64 ?? data ?? "").split(/\r\n|\r|\n/);
      this.#write(`id: ${zxid}\n${event}${lines.map((line) => `data: ${line}\n`).join("")}\n`);
    }
  }

  #write(text: string): void {
    this.#stream?.write(text);
    this.#units += text.length;
    if (this.#units > streamUnitsMax) this.#end();
  }

  #end(): void {
    if (this.#beat !== null) clearInterval(this.#beat);
    const stream = this.#stream;
    this.#stream = null;
    if (stream === null) return;
    stream.end();
    this.#client.close();
  }
}
