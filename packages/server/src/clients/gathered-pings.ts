/**
 * Lets the pings of a crowd share turns. A turn for one ping costs more than the ping, and the
 * pings of sessions in one turn share one round to the quorum.
 *
 * Invariants: inputs keep their order, only pings wait, and only on a listener with many clients.
 */
import { decodeFrame } from "@copse/protocol";
import type { Input } from "@copse/replica";

/** A client waits a sixth of its timeout for the answer: by default 666 ms at least. */
const gatheredMs = 25;
/** Fewer clients would rarely have two pings in that time. */
const crowdMin = 1_000;
/** Longer frames are not decoded here. */
const pingUnitsMax = 40;

export class GatheredPings {
  readonly #submit: (input: Input) => void;
  readonly #clients: { readonly size: number };
  #pings: Input[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(submit: (input: Input) => void, clients: { readonly size: number }) {
    this.#submit = submit;
    this.#clients = clients;
  }

  submit(input: Input): void {
    if (this.#clients.size >= crowdMin && isPing(input)) {
      if (this.#pings.push(input) === 1) this.#timer = setTimeout(() => this.#flush(), gatheredMs);
      return;
    }
    if (this.#pings.length > 0) this.#flush();
    this.#submit(input);
  }

  #flush(): void {
    const pings = this.#pings;
    this.#pings = [];
    clearTimeout(this.#timer);
    for (const ping of pings) this.#submit(ping);
  }
}

function isPing(input: Input): boolean {
  if (input.kind !== "frame" || typeof input.text !== "string") return false;
  if (input.text.length > pingUnitsMax) return false;
  const { messages } = decodeFrame(input.text);
  return messages.length === 1 && messages[0]!.members["op"] === "ping";
}
