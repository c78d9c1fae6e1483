/**
 * A server that can switch between its data directory and etcd. It never founds a cluster that may
 * have moved to etcd.
 */
import { setTimeout as after } from "node:timers/promises";
import {
  ConfigError,
  engineOf,
  enterDirectory,
  keepState,
  leaveDirectory,
  type MetricList,
  type Migrator,
  type Server,
  type ServerConfig,
  startServer,
} from "@copse/server";
import type { EtcdSettings } from "../settings/etcd-settings.ts";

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
  etcd: EtcdSettings | null,
): Promise<Server> {
  if (etcd === null) return startServer(config);
  const server = new MovingServer(config, etcd);
  await server.start();
  return server;
}

class MovingServer implements Server {
  readonly #config: ServerConfig;
  readonly #etcd: EtcdSettings;
  #server: Server | null = null;
  #isOnEtcd = true;
  #moving: Promise<void> = Promise.resolve();
  #looking: NodeJS.Timeout | null = null;
  #isOver = false;

  constructor(config: ServerConfig, etcd: EtcdSettings) {
    this.#config = config;
    this.#etcd = etcd;
  }

  async start(): Promise<void> {
    if (this.#etcd.hasDirectory) this.#isOnEtcd = await this.#isInEtcd();
    this.#server = await startServer({ ...this.#config, ...(await this.#engine()) });
    if (this.#etcd.hasDirectory)
      this.#looking = setInterval(() => void this.#checkForMove(), lookMs);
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
    const { access, cluster } = this.#etcd;
    const { standingOf } = await import("@copse/etcd");
    const query = standingOf(access, cluster).catch(() => after(retryMs, "unknown" as const));
    return Promise.race([query, after(queryMsMax, "unknown" as const, { ref: false })]);
  }

  async #checkForMove(): Promise<void> {
    if (this.#isOnEtcd || this.#server === null || this.member.isServing) return;
    if ((await this.#statusInEtcd()) === "there") this.#move(true, async () => {});
  }

  async #engine(): Promise<EngineSettings> {
    const { member, snapshotLogBytes, logger, peers, peerListen, dataDirectory } = this.#config;
    if (!this.#isOnEtcd) return { outside: null, migrator: this.#toEtcd, peers, peerListen };
    if (this.#etcd.hasDirectory) await leaveDirectory(dataDirectory, member);
    const { EtcdOrder } = await import("@copse/etcd");
    const warn = (why: string): void => logger.warn(why);
    const outside = new EtcdOrder({
      ...this.#etcd,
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
    const restart = "restart this member to continue with etcd's state";
    const { piecesOf } = await import("@copse/etcd");
    try {
      const file = await keepState(dataDirectory, member, piecesOf(this.member.readState()));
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
    const { access, cluster } = this.#etcd;
    const prepare = async (state: Parameters<Migrator["prepare"]>[0]): Promise<string> => {
      const { piecesOf, prepareCluster } = await import("@copse/etcd");
      const { index } = state.place;
      return prepareCluster(access, cluster, { index, time: 0, pieces: piecesOf(state) });
    };
    return {
      to: "etcd",
      members: null,
      prepare: (state, done) => {
        prepare(state).then(done, ({ message: why }: Error) => {
          this.#config.logger.warn({ why }, "the state could not be copied to etcd");
          done(null);
        });
      },
      leave: (ticket, state) => {
        state.close();
        this.#move(true, async () => {
          const { beginCluster } = await import("@copse/etcd");
          await this.#untilDone(() => beginCluster(access, cluster, ticket));
        });
      },
    };
  }

  get #toDirectory(): Migrator {
    const { access, cluster } = this.#etcd;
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
          const { endCluster, piecesOf } = await import("@copse/etcd");
          const voters = JSON.parse(ticket) as string[];
          await enterDirectory(dataDirectory, member, voters, piecesOf(state));
          // Later starts use the directory, which may hold the only copy.
          await this.#untilDone(() => endCluster(access, cluster));
        });
      },
    };
  }

  #move(isToEtcd: boolean, enter: () => Promise<void>): void {
    if (this.#isOnEtcd === isToEtcd) return;
    const { logger, onFatal } = this.#config;
    const { port, stop } = this.#server!;
    this.#isOnEtcd = isToEtcd;
    const switchEngine = async (): Promise<void> => {
      await Promise.all([stop(), enter()]);
      if (this.#isOver) return;
      logger.info({ engine: isToEtcd ? "etcd" : "raft" }, "continuing with the other engine");
      this.#server = await startServer({ ...this.#config, port, ...(await this.#engine()) });
    };
    this.#moving = switchEngine().catch(onFatal);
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
