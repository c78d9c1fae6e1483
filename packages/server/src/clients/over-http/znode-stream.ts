/**
 * One znode as server-sent events (SPEC.md, N3).
 *
 * Invariants: an event is sent only if the data or the existence of the znode differs from the last
 * one; the id of data is its mzxid, so a client that connects again names the value that it has. If
 * that is not the present value and no change since is known, as on a hub that was restored from a
 * backup, it gets the present value.
 */
import {
  type Refusal,
  refuse,
  type ShownData,
  type SubscriptionChange,
  type SubscriptionPiece,
} from "@copse/protocol";
import type { HttpExchange, HttpStream } from "../http/http-exchange.ts";
import type { InnerClient } from "./inner-client.ts";

/** Proxies close a connection on which nothing is sent. */
const beatMs = 15_000;
/**
 * UTF-16 units. The client then connects again, because the server does not know how much it has
 * received.
 */
const streamUnitsMax = 8_388_608;

/** The text of each event. */
export interface StreamForm {
  /** False if `data` ignores the znode's data. */
  readonly hasData: boolean;
  data(mzxid: number, shown: ShownData): string;
  deleted(zxid: number): string;
}

const valueForm: StreamForm = {
  hasData: true,
  data: (mzxid, { data = "", data64 }) => {
    const event = data64 === undefined ? "" : "event: bytes\n";
    const lines = (data64 ?? data).split(/\r\n|\r|\n/).map((line) => `data: ${line}\n`);
    return `id: ${mzxid}\n${event}${lines.join("")}\n`;
  },
  deleted: (zxid) => `id: ${zxid}\nevent: deleted\ndata:\n\n`,
};

export class ZnodeStream {
  readonly #form: StreamForm;
  readonly #exchange: HttpExchange;
  readonly #client: InnerClient;
  #path = "/";
  #stream: HttpStream | null = null;
  #units = 0;
  #beat: NodeJS.Timeout | null = null;
  /** What the client has: the mzxid of data, or null if that is not known. */
  #shown: number | "deleted" | null = null;

  constructor(exchange: HttpExchange, client: InnerClient, form: StreamForm = valueForm) {
    this.#form = form;
    this.#exchange = exchange;
    this.#client = client;
  }

  /** Returns a refusal in place of beginning the stream. */
  async begin(path: string, headers: Readonly<Record<string, string>>): Promise<Refusal | null> {
    const client = this.#client;
    this.#path = path;
    this.#exchange.delay(0, () => client.close());
    const since = await this.#resumedAt();
    const data = this.#form.hasData;
    const reply = await client.ask("subscribe", { path, scope: "node", since, data });
    if (reply.error !== undefined) return reply.error;
    // Its reply follows all missed changes, and it is refused if the client may not read the znode.
    const present = await client.ask(reply.resumed ? "get" : "exists", { path });
    if (present.error !== undefined && present.error.code !== "NO_NODE") return present.error;
    this.#open(headers);
    if (!reply.resumed) this.#showState({ ...reply, nodes: reply.nodes ?? [] });
    client.follow((event) => {
      if (event === null) this.#end();
      else if ("change" in event) this.#showChange(event);
      else if ("nodes" in event) this.#showState(event);
    });
    if (reply.resumed && this.#units === 0) {
      const nodes =
        present.error !== undefined || present.stat === null
          ? []
          : [{ ...present, path, stat: present.stat }];
      this.#showState({ zxid: present.zxid, nodes });
    }
    // A client learns that the stream is open only from its first bytes.
    if (this.#units === 0) this.#write(":\n\n");
    client.used();
    return null;
  }

  /** Returns the client's last id, or null if the ensemble has never reached that zxid. */
  async #resumedAt(): Promise<number | null> {
    const text = this.#exchange.header("last-event-id") ?? "";
    if (!/^\d{1,15}$/.test(text)) return null;
    const last = Number(text);
    this.#shown = last;
    // Only if this member seems to be behind does it have to ask the others.
    const isReached =
      last <= this.#client.zxid || last <= (await this.#client.ask("sync", {})).zxid;
    return isReached ? last : null;
  }

  #open(headers: Readonly<Record<string, string>>): void {
    const own = {
      "Content-Type": "text/event-stream",
      "Cache-Control": "no-store",
      "X-Accel-Buffering": "no",
    };
    const drained = (): void => this.#client.used();
    this.#stream = this.#exchange.stream({ ...headers, ...own }, () => this.#end(), drained);
    this.#beat = setInterval(() => this.#write(":\n\n"), beatMs);
  }

  #showState({ zxid, nodes: [node], more, denied }: Omit<SubscriptionPiece, "sub">): void {
    if (denied === true || node?.denied === true) this.#deny();
    else if (node !== undefined) this.#showData(node.stat.mzxid, node);
    else if (more !== true) this.#showDeleted(zxid);
  }

  #showChange(change: SubscriptionChange): void {
    if (change.denied === true) this.#deny();
    else if (change.change === "deleted") this.#showDeleted(change.zxid);
    else if (change.change === "created" || change.change === "changed") {
      // One multi may change the data twice.
      this.#shown = null;
      this.#showData(change.zxid, change);
    }
  }

  #showData(mzxid: number, shown: ShownData): void {
    if (this.#shown === mzxid) return;
    this.#shown = mzxid;
    this.#write(this.#form.data(mzxid, shown));
  }

  #showDeleted(zxid: number): void {
    if (this.#shown === "deleted") return;
    this.#shown = "deleted";
    this.#write(this.#form.deleted(zxid));
  }

  /** An `EventSource` connects again, gets 403, and gives up. */
  #deny(): void {
    const error = refuse("NO_AUTH", "needs the permission to read", this.#path);
    this.#write(`event: error\ndata: ${JSON.stringify(error)}\n\n`);
    this.#end();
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
