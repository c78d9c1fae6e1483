/**
 * Many connections send random frames to a hub, while one ordinary client measures its delays.
 *
 * The same number of valid requests from as many connections comes first, for comparison.
 */

import { once } from "node:events";
import { Prng } from "@copse/testing/simulation";
import { WebSocket } from "ws";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, Process, type ServedHub, serveBy } from "../support/processes.ts";
import { type Message, RawClient } from "../support/raw-client.ts";
import { httpRubbish } from "./http-rubbish.ts";
import { RubbishMaker } from "./rubbish.ts";
import { type StrangerKind, stranger } from "./stranger.ts";

interface ProbeWaits {
  readonly p90: number;
  readonly p99: number;
}

export interface FuzzReport {
  readonly seed: number;
  readonly frames: number;
  readonly closed: Readonly<Record<string, number>>;
  readonly errors: Readonly<Record<string, number>>;
  /** Answers to random requests to `/v1/znodes` and to OFREP. */
  readonly statuses: Readonly<Record<string, number>>;
  /** Clients that hold resources, by kind. */
  readonly strangers: Readonly<Partial<Record<StrangerKind, number>>>;
  /**
   * 99th percentile of a get by the ordinary client in milliseconds, with valid requests and with
   * random frames.
   */
  readonly waitsMs: { readonly good: ProbeWaits; readonly rubbish: ProbeWaits };
  /** Live memory of the server in bytes, after a tenth of the frames and at the end. */
  readonly heapBytes: { readonly early: number; readonly late: number };
}

const attackers = 8;
const holders = 4;
const burst = 20;
const httpRequestsMin = 300;
const answerMsMax = 30_000;
const probeEveryMs = 2;
/** Reads until its input ends. A refusal or a lost connection ends it with an error. */
const probeScript = `
  import { connect } from "copse/client";
  const client = await connect(process.argv[1]);
  const signal = client.connectionSignal;
  const waits = [];
  process.stdin.resume();
  console.log("probing");
  while (!process.stdin.readableEnded) {
    const from = performance.now();
    await client.get("/", { signal });
    waits.push(performance.now() - from);
    await new Promise((resolve) => setTimeout(resolve, ${probeEveryMs}));
  }
  waits.sort((a, b) => a - b);
  const [p90, p99] = [0.9, 0.99].map((share) => waits[Math.floor(waits.length * share)]);
  console.log(JSON.stringify({ p90, p99 }));
  await client.close();`;
/** Frames before their znodes are deleted. */
const clearEvery = 4_000;
/** Low limits, so that data for clients don't look like a leak. */
const settings = {
  limits: { historyChanges: 500, watches: 500, subscriptions: 100, ephemerals: 200 },
  historyBytes: 1_000_000,
  snapshotLogBytes: 1_000_000,
  timeoutMsMin: 1_000,
  budgets: { receivedBytes: 67_108_864, unsentBytes: 67_108_864, stallMs: 2_000 },
};

export async function fuzz(frames: number, seed: number): Promise<FuzzReport> {
  const flags = ["--log-level", "error", ...EnsembleProcesses.config(settings)];
  const hub = await serveBy(
    ["--inspect=127.0.0.1:0"],
    temporaryFolder("fuzz"),
    await freePort(),
    ...flags,
  );
  const crash = hub.process.exited.then((code) => {
    throw new Error(`the server ended with ${code}: ${hub.process.err.slice(-2_000)}`);
  });
  const run = new Fuzz(hub, frames, seed);
  const report = await Promise.race([run.run(), crash]);
  crash.catch(() => {});
  await hub.process.kill9();
  return report;
}

class Fuzz {
  readonly #hub: ServedHub;
  readonly #frames: number;
  readonly #seed: number;
  readonly #url: string;
  readonly #closed: Record<string, number> = {};
  readonly #errors: Record<string, number> = {};
  readonly #strangers: Partial<Record<StrangerKind, number>> = {};
  readonly #statuses: Record<string, number> = {};
  #sent = 0;
  #early = 0;

  constructor(hub: ServedHub, frames: number, seed: number) {
    this.#hub = hub;
    this.#frames = frames;
    this.#seed = seed;
    this.#url = `${hub.url}/v1`;
  }

  async run(): Promise<FuzzReport> {
    const janitor = await RawClient.connect(this.#url);
    await this.#clear(janitor);
    const good = await this.#measured(() => this.#behave(Math.ceil(this.#frames / 10 / attackers)));
    const rubbish = await this.#measured(async () => {
      const all = Array.from({ length: attackers }, (_, at) =>
        this.#attack(new Prng(this.#seed * attackers + at)),
      );
      let isOver = false;
      const cleared = (async () => {
        for (let next = clearEvery; !isOver;) {
          await new Promise((resolve) => setTimeout(resolve, 50));
          await janitor.ask({ op: "ping" });
          janitor.received.length = 0;
          if (this.#early === 0 && this.#sent > this.#frames / 10)
            this.#early = await this.#heap(janitor);
          if (this.#sent < next) continue;
          next += clearEvery;
          await this.#clear(janitor);
        }
      })();
      const holding = Array.from({ length: holders }, (_, at) =>
        this.#hold(new Prng(this.#seed * holders + at), () => isOver),
      );
      const asking = this.#askOverHttp(new Prng(this.#seed), () => isOver);
      await Promise.all(all);
      isOver = true;
      await Promise.all([cleared, asking, ...holding]);
    });
    const late = await this.#heap(janitor);
    await janitor.cut();
    return {
      seed: this.#seed,
      frames: this.#sent,
      closed: this.#closed,
      errors: this.#errors,
      statuses: this.#statuses,
      strangers: this.#strangers,
      waitsMs: { good, rubbish },
      heapBytes: { early: this.#early, late },
    };
  }

  async #clear(janitor: RawClient): Promise<void> {
    await janitor.ask({ op: "delete", path: "/fuzz", recursive: true });
    await janitor.ask({ op: "create", path: "/fuzz" });
  }

  async #heap(janitor: RawClient): Promise<number> {
    await this.#clear(janitor);
    const [, url] = await this.#hub.process.printed(/Debugger listening on (ws:\S+)/);
    const inspector = new WebSocket(url!);
    await once(inspector, "open");
    const ask = async (id: number, method: string): Promise<Message> => {
      inspector.send(JSON.stringify({ id, method }));
      for (;;) {
        const [bytes] = (await once(inspector, "message")) as [unknown];
        const message = JSON.parse(String(bytes)) as Message;
        if (message["id"] === id) return message;
      }
    };
    await ask(1, "HeapProfiler.collectGarbage");
    const { result } = await ask(2, "Runtime.getHeapUsage");
    inspector.terminate();
    return result.usedSize;
  }

  /** The probe has its own process, because this one is busy making rubbish. */
  async #measured(work: () => Promise<void>): Promise<ProbeWaits> {
    const probe = new Process(
      process.execPath,
      ["--input-type=module", "-e", probeScript, this.#url],
      { cwd: import.meta.dirname },
    );
    await probe.printed(/probing/);
    await work();
    probe.child.stdin!.end();
    return JSON.parse((await probe.printed(/\{"p90".*\}/))[0]);
  }

  async #behave(each: number): Promise<void> {
    await Promise.all(
      Array.from({ length: attackers }, async (_, number) => {
        const client = await RawClient.connect(this.#url);
        await client.ask({ op: "create", path: `/fuzz/good-${number}` });
        for (let sent = 0; sent < each; sent += burst) {
          const ids = client.sendAll(
            Array.from({ length: burst }, (_, at) => ({
              op: at % 2 === 0 ? "get" : "set",
              path: `/fuzz/good-${number}`,
              data: "x",
            })),
          );
          await client.reply(ids.at(-1)!);
          client.received.length = 0;
        }
        await client.ask({ op: "close" });
      }),
    );
  }

  async #hold(random: Prng, isOver: () => boolean): Promise<void> {
    while (!isOver()) {
      const kind = await stranger(this.#hub.port, random);
      this.#strangers[kind] = (this.#strangers[kind] ?? 0) + 1;
    }
  }

  async #askOverHttp(random: Prng, isOver: () => boolean): Promise<void> {
    for (let sent = 0; !isOver() || sent < httpRequestsMin; sent++) {
      const status = await httpRubbish(this.#hub.port, random);
      this.#statuses[status] = (this.#statuses[status] ?? 0) + 1;
    }
  }

  async #attack(random: Prng): Promise<void> {
    const maker = new RubbishMaker(random);
    while (this.#sent < this.#frames) await this.#connection(maker, random);
  }

  async #connection(maker: RubbishMaker, random: Prng): Promise<void> {
    const socket = new WebSocket(this.#url, ["copse.v1"]);
    const closed = new Promise<number>((resolve) => socket.once("close", resolve));
    let answered: (message: Message) => void = () => {};
    socket.on("message", (bytes) => {
      for (const message of [JSON.parse(String(bytes)) as Message | Message[]].flat()) {
        const code = message["error"]?.code as string | undefined;
        if (code !== undefined) this.#errors[code] = (this.#errors[code] ?? 0) + 1;
        answered(message);
      }
    });
    await new Promise<void>((resolve, reject) =>
      socket.once("open", resolve).once("error", reject),
    );
    socket.on("error", () => {});
    if (random.chance(0.95))
      socket.send(
        JSON.stringify({ id: 1, op: "connect", timeout: 1_000, readOnly: random.chance(0.1) }),
      );
    let id = 2;
    while (socket.readyState === WebSocket.OPEN && this.#sent < this.#frames) {
      for (let count = 0; count < burst; count++) {
        this.#sent++;
        const rubbish = maker.next(++id);
        if (rubbish.kind === "text") socket.send(rubbish.text);
        else if (rubbish.kind === "binary") socket.send(rubbish.bytes, { binary: true });
        else
          (socket as unknown as { _socket: { write: (bytes: Buffer) => void } })._socket?.write(
            rubbish.bytes,
          );
        id += 5;
      }
      const pingId = ++id;
      const answer = new Promise<number>((resolve) => {
        answered = (message) => void (message["id"] === pingId && resolve(0));
      });
      socket.send(JSON.stringify({ id: pingId, op: "ping" }));
      let timer: NodeJS.Timeout | undefined;
      const late = new Promise<never>((_, reject) => {
        timer = setTimeout(
          () => reject(new Error("a connection is neither answered nor closed")),
          answerMsMax,
        );
      });
      const code = await Promise.race([answer, closed, late]);
      clearTimeout(timer);
      if (code !== 0) {
        this.#closed[code] = (this.#closed[code] ?? 0) + 1;
        return;
      }
      if (random.chance(0.05)) break;
    }
    socket.terminate();
    await closed;
  }
}
