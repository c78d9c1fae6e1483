/**
 * A server that can switch between its data directory and etcd: it stops, hands its state to the
 * other engine, and starts again on the same port.
 *
 * Invariants:
 * - It never founds a cluster that may have moved to etcd.
 * - One start or switch runs at a time.
 * - etcd's cluster ends only after this member has the state in its directory.
 */
import { setTimeout as after } from "node:timers/promises";
import type { SnapshotReading } from "@copse/log";
import type { Migrator } from "@copse/replica";
import { enterDirectory, keepState, leaveDirectory } from "./backup/replaced-state.ts";
import { ConfigError } from "./config-error.ts";
import { engineOf } from "./disk/replacement.ts";
import type { MetricList } from "./metrics/metric-list.ts";
import { type Server, startServer } from "./server.ts";
import type { ServerConfig } from "./settings/config.ts";
import { type OutsideOrder, ownCompaction } from "./settings/outside-order.ts";

/** One cluster in an etcd. It is a port, so that only users of etcd load its client. */
export interface EtcdEngine {
  /** A hub without a past begins in etcd. */
  readonly isFirst: boolean;
  /** The members can order too. */
  readonly hasDirectory: boolean;
  /** `moved`: the cluster has left etcd. */
  standing(): Promise<"there" | "moved" | "none">;
  /** True if the member is set to compact etcd, but its user may not. */
  forbidsCompaction(): Promise<boolean>;
  order(options: {
    readonly member: string;
    readonly snapshotBytes: number;
    readonly warn: (why: string) => void;
    readonly wentBack: (why: string) => void;
  }): OutsideOrder;
  /** Closes the state after its last piece. */
  piecesOf(state: SnapshotReading): AsyncIterable<string>;
  /** Copies the state to etcd. Returns the ticket for `begin`. */
  prepare(state: SnapshotReading): Promise<string>;
  begin(ticket: string): Promise<unknown>;
  end(): Promise<unknown>;
}

const queryMsMax = 2_000;
const retryMs = 200;
/** Between checks whether the others have moved. */
const lookMs = 5_000;

type EngineSettings = Pick<ServerConfig, "outside" | "migrator" | "peers" | "peerListen">;

/**
 * @param etcd null if only the members can order
 * @throws ConfigError if the data directory never moved to this etcd
 */
export async function startOnEngine(
  config: ServerConfig,
  etcd: EtcdEngine | null,
): Promise<Server> {
  if (etcd === null) return startServer(config);
  if (await Promise.race([etcd.forbidsCompaction(), after(queryMsMax, false, { ref: false })]))
    throw new ConfigError(
      `etcd-compact: this etcd lets only the role root compact, so it would grow until all writes stop. ${ownCompaction}`,
    );
  const server = new MovingServer(config, etcd);
  await server.start();
  return server;
}

class MovingServer implements Server {
  readonly #config: ServerConfig;
  readonly #etcd: EtcdEngine;
  #server: Server | null = null;
  #isOnEtcd = true;
  /** The newest start or switch. */
  #moving: Promise<unknown> = Promise.resolve();
  #switchesPending = 0;
  #looking: NodeJS.Timeout | null = null;
  #isOver = false;

  constructor(config: ServerConfig, etcd: EtcdEngine) {
    this.#config = config;
    this.#etcd = etcd;
  }

  async start(): Promise<void> {
    if (this.#etcd.hasDirectory) this.#isOnEtcd = await this.#isInEtcd();
    this.#moving = this.#startServer(this.#config.port);
    await this.#moving;
    if (this.#etcd.hasDirectory)
      this.#looking = setInterval(() => void this.#checkForMove(), lookMs);
  }

  /** The member may find a move in its log before this returns. */
  async #startServer(port: number): Promise<void> {
    this.#server = await startServer({ ...this.#config, port, ...(await this.#engine()) });
  }

  get url(): string {
    return this.#server!.url;
  }

  get page(): string {
    return this.#server!.page;
  }

  get advertised(): string {
    return this.#server!.advertised;
  }

  get port(): number {
    return this.#server!.port;
  }

  get cluster(): string {
    return this.#server!.cluster;
  }

  get member(): Server["member"] {
    return this.#server!.member;
  }

  get diskStalledMs(): number {
    return this.#server!.diskStalledMs;
  }

  get channel(): string | null {
    return this.#server!.channel;
  }

  metrics(): Promise<string> {
    return this.#server!.metrics();
  }

  addedMetrics(): Promise<MetricList> {
    return this.#server!.addedMetrics();
  }

  reload(): void {
    this.#server!.reload();
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    if (this.#looking !== null) clearInterval(this.#looking);
    await this.#moving;
    await this.#server!.stop();
  }

  /** The data directory decides, unless the others have moved since. */
  async #isInEtcd(): Promise<boolean> {
    const { isFirst } = this.#etcd;
    const { dataDirectory, logger } = this.#config;
    const before = engineOf(dataDirectory);
    if (before === "etcd") return true;
    for (let attempt = 0; ; attempt++) {
      const status = await this.#statusInEtcd();
      if (status === "there") return true;
      if (status === "moved") return false;
      if (before === "raft") {
        if (!isFirst || status === "unknown") return false;
        throw new ConfigError(
          `order: ${dataDirectory} belongs to a hub that uses raft; to move it to etcd, start it with \`raft,etcd://…\` first`,
        );
      }
      if (isFirst || status === "none") return isFirst;
      if (attempt === 0)
        logger.warn("etcd does not answer: waiting for it, because the hub may have moved there");
    }
  }

  async #statusInEtcd(): Promise<"there" | "moved" | "none" | "unknown"> {
    const query = this.#etcd.standing().catch(() => after(retryMs, "unknown" as const));
    return Promise.race([query, after(queryMsMax, "unknown" as const, { ref: false })]);
  }

  async #checkForMove(): Promise<void> {
    const server = this.#server!;
    // While this member leaves etcd, the cluster is still there.
    const isLeftBehind = (): boolean =>
      server === this.#server &&
      this.#switchesPending === 0 &&
      !this.#isOnEtcd &&
      !server.member.isServing;
    if (isLeftBehind() && (await this.#statusInEtcd()) === "there" && isLeftBehind())
      this.#move(true, async () => {});
  }

  async #engine(): Promise<EngineSettings> {
    const { member, snapshotLogBytes, logger, peers, peerListen, dataDirectory } = this.#config;
    if (!this.#isOnEtcd) return { outside: null, migrator: this.#toEtcd, peers, peerListen };
    if (this.#etcd.hasDirectory) await leaveDirectory(dataDirectory, member);
    const warn = (why: string): void => logger.warn(why);
    const outside = this.#etcd.order({
      member,
      snapshotBytes: snapshotLogBytes,
      warn,
      wentBack: (why) => void this.#keepState(why),
    });
    const migrator = this.#etcd.hasDirectory ? this.#toDirectory : null;
    return { outside, migrator, peers: [], peerListen: null };
  }

  /** Saves the state that etcd has lost. */
  async #keepState(why: string): Promise<void> {
    const { logger, member, dataDirectory } = this.#config;
    const restart =
      "to continue with etcd's state, stop all members, and run copse recover --order";
    try {
      const pieces = this.#etcd.piecesOf(this.member.readState());
      const file = await keepState(dataDirectory, member, pieces);
      logger.error(
        { file },
        `${why}. It serves no clients: ${restart}. Its state was saved to a file; copse snapshot restore creates a new cluster from that file`,
      );
    } catch (error) {
      logger.error(
        { error: (error as Error).message },
        `${why}. It serves no clients: ${restart}. Its state can't be saved`,
      );
    }
  }

  get #toEtcd(): Migrator {
    return {
      to: "etcd",
      members: null,
      prepare: (state, done) => {
        this.#etcd.prepare(state).then(done, ({ message: why }: Error) => {
          this.#config.logger.warn({ why }, "the state could not be copied to etcd");
          state.close();
          done(null);
        });
      },
      leave: (ticket, state) => {
        state.close();
        this.#move(true, () => this.#untilDone(() => this.#etcd.begin(ticket)));
      },
    };
  }

  get #toDirectory(): Migrator {
    const { member, peers, dataDirectory } = this.#config;
    const members = peers.length === 0 ? [member] : peers.map(({ id }) => id);
    return {
      to: "raft",
      members,
      prepare: (state, done) => {
        state.close();
        done(JSON.stringify(members));
      },
      leave: (ticket, state) => {
        this.#move(false, async () => {
          const voters = JSON.parse(ticket) as string[];
          await enterDirectory(dataDirectory, member, voters, this.#etcd.piecesOf(state));
          // Later starts use the directory, which may hold the only copy.
          await this.#untilDone(() => this.#etcd.end());
        });
      },
    };
  }

  #move(isToEtcd: boolean, enter: () => Promise<void>): void {
    if (this.#isOnEtcd === isToEtcd) return;
    const { logger, onFatal } = this.#config;
    this.#isOnEtcd = isToEtcd;
    this.#switchesPending++;
    const switchEngine = async (): Promise<void> => {
      const { port, stop } = this.#server!;
      await Promise.all([stop(), enter()]);
      if (this.#isOver) return;
      logger.info({ engine: isToEtcd ? "etcd" : "raft" }, "continuing with the other engine");
      await this.#startServer(port);
      this.#switchesPending--;
    };
    this.#moving = this.#moving.then(switchEngine).catch(onFatal);
  }

  async #untilDone(run: () => Promise<unknown>): Promise<void> {
    while (!this.#isOver) {
      try {
        await run();
        return;
      } catch (error) {
        const { message: why } = error as Error;
        this.#config.logger.warn({ why }, "can't continue with the other engine yet");
        await after(retryMs);
      }
    }
  }
}
