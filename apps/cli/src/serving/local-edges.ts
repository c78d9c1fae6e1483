/**
 * Edges that a member starts on its own machine, so that clients use every core. An edge that ends
 * is restarted, and none outlives the member.
 */

import cluster, { type Worker } from "node:cluster";
import { randomBytes } from "node:crypto";
import { availableParallelism } from "node:os";
import {
  ConfigError,
  type MetricList,
  RecurringFault,
  type Server,
  type ServerConfig,
} from "@copse/server";
import type { Logger } from "pino";
import type { ServeFlags } from "../settings/environment.ts";
import { settings } from "../settings/settings.ts";

interface EdgeSettings {
  readonly flags: Readonly<Record<string, unknown>>;
  readonly secret: string;
  readonly hasHealth: boolean;
}

/** Exit code of a failed edge. */
export const givenUp = 70;
const variable = "COPSE_LOCAL_EDGE";
const edgesMax = 64;
const answerMs = 1_000;
const againMs = 1_000;
/** Interval of checks that an edge is linked. */
const watchMs = 500;
const missedMax = 10;
const stopMsMax = 8_000;

/** 0 if the member serves clients itself. @throws ConfigError */
export function edgeCount(setting: string | undefined): number {
  if (setting === undefined) return 0;
  if (setting === "auto") return Math.max(1, availableParallelism() - 1);
  const count = Number(setting);
  if (!(Number.isInteger(count) && count >= 0 && count <= edgesMax))
    throw new ConfigError(`edges: must be auto, or 0 to ${edgesMax}`);
  return count;
}

export class LocalEdges {
  readonly secret: string = randomBytes(32).toString("base64");
  readonly failure: RecurringFault = new RecurringFault();
  readonly #logger: Logger;
  readonly #onGivenUp: (error: Error) => void;
  readonly #workers: Map<number, Worker> = new Map();
  readonly #serving: Set<Worker> = new Set();
  /** For an edge that is late. If a counter fell, Prometheus would count all of it again. */
  readonly #lastMetrics: WeakMap<Worker, MetricList> = new WeakMap();
  /** Null before the first reload. */
  #level: string | null = null;
  #reloads = 0;
  #isStopping = false;

  /** @param onGivenUp a new edge could not continue either */
  constructor(logger: Logger, onGivenUp: (error: Error) => void) {
    this.#logger = logger;
    this.#onGivenUp = onGivenUp;
  }

  async start(
    count: number,
    server: Server,
    flags: ServeFlags & Readonly<Record<string, unknown>>,
    host: string,
  ): Promise<void> {
    const kept = settings.filter(
      ({ name, isOf, isNotInherited }) =>
        isOf !== "member" && isNotInherited !== true && flags[name] !== undefined,
    );
    const common = Object.fromEntries(kept.map(({ name }) => [name, flags[name]]));
    const environment = {
      variables: {},
      warnings: [],
      fileless: flags.environment?.fileless ?? {},
    };
    const listen = `${host.includes(":") ? `[${host}]` : host}:${server.port}`;
    cluster.setupPrimary({ exec: process.argv[1]!, args: ["edge"] });
    const starting = Array.from({ length: count }, (_, at) => {
      const id = `m${String(flags["id"])}-${at + 1}`;
      const own = { ...common, id, listen, of: server.channel, environment };
      const given: EdgeSettings = {
        flags: own,
        secret: this.secret,
        hasHealth: flags["adminListen"] === undefined,
      };
      return this.#run(at, server, given);
    });
    await Promise.all(starting);
  }

  async metrics(): Promise<readonly MetricList[]> {
    const requests = [...this.#workers.values()].map((worker) => {
      return new Promise<MetricList>((resolve) => {
        const done = (list: MetricList): void => {
          worker.off("message", receive);
          clearTimeout(timer);
          this.#lastMetrics.set(worker, list);
          resolve(list);
        };
        const receive = (message: { readonly added?: MetricList }): void => {
          if (message.added !== undefined) done(message.added);
        };
        const timer = setTimeout(() => done(this.#lastMetrics.get(worker) ?? []), answerMs);
        worker.on("message", receive);
        if (worker.isConnected()) worker.send("added");
      });
    });
    return Promise.all(requests);
  }

  reload(level: string): void {
    this.#level = level;
    this.#reloads++;
    for (const worker of this.#serving) this.#reload(worker, level);
  }

  /** The signal could kill an edge that is still starting. */
  #reload(worker: Worker, level: string): void {
    if (worker.isConnected()) worker.send({ level });
    worker.process.kill("SIGHUP");
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    const ending = [...this.#workers.values()].map(({ process: edge }) => {
      const ended = new Promise<void>((resolve) => edge.once("exit", () => resolve()));
      edge.kill("SIGTERM");
      setTimeout(() => edge.kill("SIGKILL"), stopMsMax).unref();
      return ended;
    });
    await Promise.all(ending);
  }

  #run(at: number, server: Server, given: EdgeSettings): Promise<void> {
    const reloads = this.#reloads;
    const flags = this.#level === null ? given.flags : { ...given.flags, logLevel: this.#level };
    const worker = cluster.fork({ [variable]: JSON.stringify({ ...given, flags }) });
    this.#workers.set(at, worker);
    worker.on("message", (message) => {
      if (message !== "metrics") return;
      void server.metrics().then((text) => worker.isConnected() && worker.send({ metrics: text }));
    });
    return new Promise((resolve, reject) => {
      let serves = false;
      let looking: NodeJS.Timeout | undefined;
      // A message to a dying edge fails, and `exit` follows. No `exit` follows a failed fork.
      worker.on("error", (error) => {
        if (worker.process.pid !== undefined) return;
        this.#workers.delete(at);
        reject(error);
      });
      worker.on("message", (message) => {
        if (message !== "serving") return;
        serves = true;
        this.#serving.add(worker);
        if (this.#level !== null && this.#reloads > reloads) this.#reload(worker, this.#level);
        looking = this.#watch(worker, server, given);
        this.#logger.info(
          { edge: given.flags["id"], pid: worker.process.pid },
          "an edge is serving",
        );
        resolve();
      });
      worker.on("exit", (code, signal) => {
        this.#workers.delete(at);
        this.#serving.delete(worker);
        clearInterval(looking);
        if (this.#isStopping) return resolve();
        if (code === givenUp)
          return this.#onGivenUp(
            new Error(`edge ${String(given.flags["id"])} has ended; its log has the reason`),
          );
        if (!serves) return reject(new Error(`edge ${String(given.flags["id"])} did not start`));
        this.#logger.error(
          { edge: given.flags["id"], code, signal },
          "an edge ended; it is started again",
        );
        setTimeout(() => this.#again(at, server, given), againMs);
      });
    });
  }

  #watch(worker: Worker, server: Server, given: EdgeSettings): NodeJS.Timeout {
    let missed = 0;
    const id = String(given.flags["id"]);
    return setInterval(() => {
      missed = server.member.feeds(`edge-${id}`) ? 0 : missed + 1;
      if (missed < missedMax || this.#isStopping) return;
      this.#logger.error(
        { edge: id, pid: worker.process.pid },
        "an edge lost the link to its member; killing it",
      );
      worker.process.kill("SIGKILL");
    }, watchMs).unref();
  }

  #again(at: number, server: Server, given: EdgeSettings): void {
    if (this.#isStopping) return;
    this.#run(at, server, given).catch((error: Error) => {
      this.#logger.error(error.message);
      const remedy = "Read the member's log, which has the edge's own lines too.";
      this.failure.note({ subject: "An edge is down", text: error.message, remedy });
      setTimeout(() => this.#again(at, server, given), againMs);
    });
  }
}

/** Null in other processes. */
export function localEdge(): {
  flags: EdgeSettings["flags"];
  config: Pick<ServerConfig, "peerSecret" | "shared">;
} | null {
  const text = process.env[variable];
  delete process.env[variable];
  if (text === undefined || !cluster.isWorker) return null;
  const { flags, secret, hasHealth } = JSON.parse(text) as EdgeSettings;
  return {
    flags,
    config: {
      peerSecret: secret,
      shared: { metrics: { metrics: metricsOfMember, contentType }, hasHealth },
    },
  };
}

/** Bounds the wait: the member may have no quorum. */
const checkMs = 10;
const checksMax = 100;

export function reportServing(server: Server, logger: Logger): void {
  // Both systemd and the member send it, and the second must not cut the shutdown short.
  process.on("SIGTERM", () => {});
  process.on("message", (message) => {
    if (typeof message === "object" && message !== null && "level" in message)
      logger.level = String(message.level);
    if (message === "added")
      void server.addedMetrics().then((list) => process.send?.({ added: list }));
  });
  let checks = 0;
  const timer = setInterval(() => {
    if (!server.member.isServing && ++checks < checksMax) return;
    clearInterval(timer);
    process.send?.("serving");
  }, checkMs);
}

const contentType = "text/plain; version=0.0.4; charset=utf-8";

/** Every edge shows the same metrics. */
function metricsOfMember(): Promise<string> {
  return new Promise((resolve) => {
    const receive = (message: unknown): void => {
      if (typeof message !== "object" || message === null || !("metrics" in message)) return;
      process.off("message", receive);
      resolve(String(message.metrics));
    };
    process.on("message", receive);
    process.send?.("metrics");
  });
}
