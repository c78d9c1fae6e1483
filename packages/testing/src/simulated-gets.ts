/**
 * The server's own code for `GET /v1/znodes`, in one run of a simulated member: on that member's
 * clock, and paused and ended with it. It knows nothing of the network.
 */
import { type Chunk, encodeFrames } from "@copse/protocol";
import type { Input } from "@copse/replica";
import {
  type InnerSockets,
  type RequestClock,
  type ZnodeHost,
  ZnodeRequests,
} from "@copse/server/znodes";
import type { SimulatedMember } from "./simulated-member.ts";
import type { World } from "./world.ts";

type InnerSocket = Parameters<InnerSockets["add"]>[0];

const address = "127.0.0.1";
/** Above the numbers of the connections that clients dial. */
const firstNumber = 2 ** 29;

const ignore = (): void => {};
const unsupported = (): never => {
  throw new Error("a simulated hub answers only GETs without a stream");
};

export class SimulatedGets {
  readonly #node: SimulatedMember;
  readonly #life: number;
  readonly #requests: ZnodeRequests;
  /** The connections that requests have opened inside the process, by number. */
  readonly #sockets: Map<number, InnerSocket> = new Map();
  #nextNumber = firstNumber;

  constructor(world: World, node: SimulatedMember) {
    this.#node = node;
    this.#life = node.life;
    const clock: RequestClock = {
      now: () => world.now * node.speed,
      wall: () => node.wall,
      after: (ms, run) => world.after(ms / node.speed, () => node.within(this.#life, run)),
      afterTurn: (run) => void clock.after(0, run),
    };
    const host: ZnodeHost = {
      member: () => node.member,
      origins: { allows: () => true },
      entrance: { isShut: false, refusal: () => null, refused: (_reason, status) => status },
      logFailure: (error) => {
        throw error;
      },
    };
    this.#requests = new ZnodeRequests(host, { add: (socket) => this.#open(socket) }, null, clock);
  }

  /** @param gone aborts when the client has left */
  answer(url: URL, gone: AbortSignal, give: (response: Response) => void): void {
    if (gone.aborted) return;
    void this.#requests.answer({
      method: "GET",
      path: url.pathname,
      query: url.search.slice(1),
      address,
      unsentBytes: 0,
      certificate: () => null,
      header: (name) => (name === "host" ? url.host : undefined),
      headerNames: () => ["host"],
      delay: (_ms, onGone) => gone.addEventListener("abort", onGone),
      answer: ({ status, headers, body }, left) => {
        // A real `Response` would deliver its body in real time.
        give({ status, headers: new Headers(headers), text: async () => String(body) } as Response);
        left?.();
      },
      body: unsupported,
      stream: unsupported,
      cut: unsupported,
    });
  }

  /** Ignores the connections of other clients, as `close` does. */
  deliver(connection: number, chunks: readonly Chunk[]): void {
    const socket = this.#sockets.get(connection);
    const [first] = chunks;
    if (socket === undefined || first === undefined) return;
    if (first.piece !== null) socket.sendPiece(String(first.text), first.piece !== "more");
    else for (const frame of encodeFrames(chunks, Number.POSITIVE_INFINITY)) socket.send(frame);
  }

  close(connection: number): void {
    this.#sockets.get(connection)?.terminate();
  }

  #open(socket: InnerSocket): ReturnType<InnerSockets["add"]> {
    const connection = this.#nextNumber++;
    const node = this.#node;
    const submit = (input: Input): void =>
      node.within(this.#life, () => node.member?.submit(input));
    this.#sockets.set(connection, socket);
    submit({ kind: "opened", connection, address });
    return {
      receive: (text) => submit({ kind: "frame", connection, text }),
      closed: () => {
        if (this.#sockets.delete(connection)) submit({ kind: "closed", connection });
      },
      sent: ignore,
      arriving: ignore,
      heard: ignore,
    };
  }
}
