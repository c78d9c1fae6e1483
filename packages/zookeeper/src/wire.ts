/**
 * The hub's replies and events as data. The conversation writes them as jute, because their form
 * depends on the request.
 */
import {
  type Body,
  type ChildrenWriter,
  type Chunk,
  chunk,
  encodeResult,
  type Fields,
  LongText,
  literalIn,
  MultiReply,
  type PageWriter,
  type ReadWriter,
  type Refusal,
  type Stat,
  StatReply,
  type Wire,
  type WriteReply,
  type WriteResult,
  type WrittenStat,
} from "@copse/protocol";
import type { Result } from "./messages.ts";

export type HubMessage =
  | { readonly id: number; readonly zxid: number; readonly result: Result }
  | { readonly event: string; readonly path: string; readonly zxid: number };

/** Estimates, which the hub's budgets count. */
const resultBytes = 256;
const eventBytes = 128;

class MessageText {
  readonly message: HubMessage;
  readonly length: number;

  constructor(message: HubMessage, length: number) {
    this.message = message;
    this.length = length;
  }

  toString(): string {
    return JSON.stringify(this.message);
  }
}

export function messagesOf(chunks: readonly Chunk[]): readonly HubMessage[] {
  return chunks.map(({ text }) => (text as MessageText).message);
}

const noPieces: readonly [] = [];

class DataFields extends LongText {
  readonly result: Result;
  zxid = 0;

  constructor(result: Result, bytes = resultBytes) {
    super(noPieces, bytes);
    this.result = result;
  }
}

const resultOf = (fields: Fields): Result => (fields as DataFields).result;

class Items {
  protected readonly items: unknown[] = [];
  units = resultBytes;

  get count(): number {
    return this.items.length;
  }
}

class Names extends Items implements ChildrenWriter {
  add(name: string): void {
    this.items.push(name);
    this.units += name.length + 3;
  }

  end(stat: WrittenStat): Fields {
    return new DataFields({ children: this.items as string[], stat: stat as Stat }, this.units);
  }
}

class DataResults extends Items implements ReadWriter {
  add(fields: Fields): void {
    this.items.push(resultOf(fields));
    this.units += fields.length;
  }

  addRefusal(error: Refusal): void {
    this.items.push({ error });
    this.units += resultBytes;
  }

  end(): Fields {
    return new DataFields({ results: this.items as Result[] }, this.units);
  }
}

class DataPage extends Items implements PageWriter {
  readonly #name: string;

  constructor(name: string) {
    super();
    this.#name = name;
  }

  add(item: unknown): void {
    this.items.push(item);
    this.units += typeof item === "string" ? item.length + 3 : resultBytes;
  }

  end(): Fields {
    return new DataFields({ [this.#name]: this.items }, this.units);
  }
}

function body(zxid: number, fields: Fields): Body {
  const data = fields === "" ? new DataFields({}) : (fields as DataFields);
  data.zxid = zxid;
  return data;
}

function writtenResult(result: WriteResult): Result {
  if (result instanceof StatReply) {
    const { path, stat } = result;
    return path === null ? { stat } : { path, stat };
  }
  return JSON.parse(`{${encodeResult(result).slice(1)}}`) as Result;
}

function writeReplyBody(reply: WriteReply): Body {
  if (reply instanceof StatReply) return body(reply.zxid, new DataFields(writtenResult(reply)));
  if (reply instanceof MultiReply) {
    const results = reply.results.map(writtenResult);
    return body(reply.zxid, new DataFields({ results }, reply.units));
  }
  // A kept reply, or one without a stat.
  const { zxid, ...result } = JSON.parse(`{${reply.text.slice(1)}}`) as Result & { zxid: number };
  return body(zxid, new DataFields(result, reply.units));
}

export const zookeeperWire: Wire = {
  replies: {
    stat: (stat) => stat,
    result: (_op, result) => new DataFields(result as Result),
    get: (value, stat) =>
      new DataFields(
        { value, stat: stat as Stat },
        resultBytes + (value === null ? 0 : literalIn(value).length),
      ),
    exists: (stat) => new DataFields({ stat: stat as Stat | null }),
    children: () => new Names(),
    read: () => new DataResults(),
    page: (name) => new DataPage(name),
    subscribed: () => {
      throw new Error("ZooKeeper clients have no subscriptions");
    },
    body,
    refused: (zxid, error) => body(zxid, new DataFields({ error })),
    written: writeReplyBody,
    results: (reply) => ({ write: () => writeReplyBody(reply) }),
    reply: (id, answer) => {
      const { zxid, result, length } = answer as DataFields;
      return new MessageText({ id, zxid, result }, length);
    },
  },
  events: {
    watch: (event, path, zxid) =>
      chunk(new MessageText({ event, path, zxid }, eventBytes + path.length)),
    ping: () => null,
    fresh: () => chunk(new MessageText({ event: "fresh", path: "/", zxid: 0 }, eventBytes)),
    stalled: () => null,
    expired: () => null,
    identityEnds: () => null,
  },
};
