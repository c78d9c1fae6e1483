/** The Node shell of one member: opens its resources, connects them, and stops it in order. */
import { type Input, Member } from "@copse/replica";
import { ClockAlarm } from "./alarms/clock-alarm.ts";
import { Health } from "./alarms/health.ts";
import { HeapWatch } from "./alarms/heap-watch.ts";
import { LoopWatch } from "./alarms/loop-watch.ts";
import { OpenRoot } from "./alarms/open-root.ts";
import { SpaceWatch } from "./alarms/space-watch.ts";
import { type AuditLog, denialLog, openAuditLog } from "./audit-log.ts";
import { forgetLoneCopy, refuseLoneCopy } from "./backup/lone-copy.ts";
import { ScheduledSnapshots } from "./backup/scheduled-snapshots.ts";
import { TrustedProxies } from "./clients/client-address.ts";
import type { ClientListener, ListenerOptions } from "./clients/client-listener.ts";
import { Doors } from "./clients/doors.ts";
import { NoListener } from "./clients/no-listener.ts";
import { OriginList } from "./clients/origin.ts";
import { UwsListener } from "./clients/uws-listener.ts";
import { WsListener } from "./clients/ws-listener.ts";
import { CertificateEnds } from "./credentials/certificate-ends.ts";
import { IdentitySource } from "./credentials/identity-source.ts";
import { PageLogins } from "./credentials/page-login.ts";
import { CredentialProver } from "./credentials/prover.ts";
import { foundingOf, purposeOf } from "./disk/purpose.ts";
import { noStorage, openStorage, type Storage } from "./disk/storage.ts";
import { connectionsWithin, openFilesMax } from "./file-limit.ts";
import { AdminListener } from "./http/admin-listener.ts";
import { createHttp } from "./http/http.ts";
import { createMetrics } from "./http/metrics.ts";
import { spanRequests } from "./http/request-spans.ts";
import {
  addedMetrics,
  type MetricList,
  type ServerMetrics,
  summedMetrics,
} from "./http/summed-metrics.ts";
import { EdgeChannel } from "./peers/edge-channel.ts";
import { PeerMesh } from "./peers/peer-mesh.ts";
import { ownSecret, type PeerSecrets, secretsOf } from "./peers/peer-secret.ts";
import { Reloads } from "./reloads.ts";
import { budgetsOf, classBudgetsOf, shownBudgets } from "./settings/budgets.ts";
import {
  anonymousOf,
  exposureOf,
  isTrusting,
  isWildcard,
  lockedRoot,
  type ServerConfig,
} from "./settings/config.ts";
import { doubtsOf } from "./settings/config-doubts.ts";
import { ConfigError } from "./settings/config-error.ts";
import { memberSettings } from "./settings/member-settings.ts";
import { keepTexts } from "./text-keeper.ts";
import { traceLog } from "./trace-log.ts";
import { bothGateways } from "./zookeeper/both-gateways.ts";
import { ZookeeperListener } from "./zookeeper/zookeeper-listener.ts";

export interface Server {
  readonly url: string;
  readonly page: string;
  /** "" if it listens on all addresses without --advertise. */
  readonly advertised: string;
  readonly port: number;
  readonly cluster: string;
  readonly member: Member;
  readonly diskStalledMs: number;
  /** HOST:PORT for its own edges; null if it serves clients itself. */
  readonly channel: string | null;
  metrics(): Promise<string>;
  addedMetrics(): Promise<MetricList>;
  reload(): void;
  /** Closes connections with 1001 and makes pending txns durable. */
  stop(): Promise<void>;
}

const newEnsemble =
  "no cluster yet: it is founded once all members in `peers` (with `found`, a majority) are linked and have no data";

const noUrls: readonly string[] = [];

/** The parts to stop if a later one can't start. */
type RunningParts = { stop(): unknown }[];

const drainMs = 3_000;
const dismissedAtOnce = 200;
const sliceMs = 100;
const slicesMax = 25;

/**
 * @throws ConfigError for unusable settings or data directories; CorruptLogError for damaged files
 */
export async function startServer(config: ServerConfig): Promise<Server> {
  const { logger } = config;
  keepTexts();
  if (config.shared === null) for (const doubt of doubtsOf(config)) logger.warn(doubt);
  const isEdge = config.of.length > 0;
  const hasNoDisk = isEdge || config.outside !== null;
  const { dataDirectory, member, peers, isFounding } = config;
  if (!hasNoDisk) refuseLoneCopy(dataDirectory, member, peers, isFounding);
  const storage = hasNoDisk
    ? noStorage(isEdge)
    : await openStorage(config.dataDirectory, config.member, () => purposeOf(config));
  let audit: AuditLog | null = null;
  const startedParts: RunningParts = [];
  try {
    audit = config.auditFile === null ? null : openAuditLog(config.auditFile, config);
    const server = await serve(config, storage, audit, startedParts);
    if (!hasNoDisk) forgetLoneCopy(dataDirectory);
    return server;
  } catch (error) {
    if (!(error instanceof ConfigError)) logger.error({ err: error }, "start failed");
    await Promise.allSettled(startedParts.map(async (part) => part.stop()));
    await storage.close();
    await audit?.close();
    await storage.release();
    throw error;
  }
}

async function serve(
  config: ServerConfig,
  storage: Storage,
  audit: AuditLog | null,
  startedParts: RunningParts,
): Promise<Server> {
  const founding = foundingOf(config, storage.identity);
  const isEdge = config.of.length > 0;
  const { logger, tls, limits } = config;
  const scheme = tls === null ? "ws" : "wss";
  const host = config.host.replace(/^\[|\]$/g, "");
  let member: Member | null = null;
  let advertised = "";
  let metrics: ServerMetrics | null = null;
  const clockAlarm = new ClockAlarm(logger);
  const loop = new LoopWatch(config.times.tickMs, performance.now());
  const submit = (input: Input): void => member?.submit(input);
  const origins = new OriginList(
    () => advertised,
    () => member?.urls ?? noUrls,
    config.origins,
  );
  const trusts = isTrusting(config);
  const isUnbounded = trusts && anonymousOf(config) === "session";
  const budgets = budgetsOf(config.budgets, isUnbounded);
  const classes = classBudgetsOf(config.classes, isUnbounded);
  const connections = connectionsWithin(budgets.connections, openFilesMax());
  const doors = new Doors({
    connections,
    connectionsPerAddress: budgets.connectionsPerAddress,
    handshakes: config.handshakes,
  });
  const prover = new CredentialProver(config.superHash, budgets, logger);
  const identity = new IdentitySource(config.identityFile, {
    anonymous: anonymousOf(config),
    isTrusting: trusts,
    prover,
    logger,
    changed: (settings) => submit({ kind: "policy", settings }),
  });
  startedParts.push(identity);
  const heap = new HeapWatch((isPressed, { used, limit }) => {
    const fields = { usedBytes: used, limitBytes: limit };
    if (isPressed)
      logger.error(fields, "the heap is nearly full: requests that need memory are refused");
    else logger.info(fields, "the heap has room again");
    submit({ kind: "pressure", of: "heap", isPressed });
  });
  startedParts.push(heap);
  const diskStalledMs = storage.stalledMs;
  const secrets = (): PeerSecrets | null => {
    if (config.peerSecret !== null) return secretsOf(config.peerSecret);
    return config.peerTls === null ? ownSecret() : null;
  };
  const linking = { member: config.member, logger };
  const mesh = new PeerMesh({ ...linking, secrets, tls: config.peerTls });
  startedParts.push(mesh);
  const unsharedSecret = (): string | null => mesh.unsharedSecret;
  const health = new Health({ heap, clock: clockAlarm, loop, diskStalledMs, unsharedSecret });
  const hasAdminPort = config.adminListen !== null;
  const httpOptions = {
    files: config.files,
    metrics: () => metrics,
    logins: new PageLogins(() => identity.settings, logger),
    checks: () => health.checks,
    pressures: () => health.pressures,
  };
  const listening: ListenerOptions = {
    limits,
    cluster: () => member?.cluster ?? "",
    salt: () => member?.salt ?? "",
    origins,
    submit,
    prover,
    doors,
    proxies: new TrustedProxies(config.trustProxy, config.proxyHeader),
    silenceMs: config.silenceMs,
    stallMs: budgets.stallMs,
    http: createHttp(httpOptions, {
      hasHealth: !hasAdminPort && config.shared?.hasHealth !== false,
      hasPage: config.inspector === "public",
    }),
    sharesPort: config.shared !== null,
    tls,
  };
  const listener = listenerOf(config, listening);
  startedParts.push({ stop: () => listener.stop(0) });
  const hasAdminPage = config.inspector === "admin";
  const admin = new AdminListener(
    createHttp(httpOptions, { hasHealth: true, hasPage: hasAdminPage }),
    hasAdminPage && listener instanceof WsListener
      ? (request, socket, head) => listener.upgrade(request, socket, head, true)
      : null,
  );
  startedParts.push(admin);
  const port = await listener.listen(host, config.port);
  const shown =
    config.advertise ?? `${scheme}://${host.includes(":") ? `[${host}]` : host}:${port}`;
  if (!URL.canParse(shown)) throw new ConfigError(`advertise: ${shown} is not a URL`);
  // Clients would take such an address for their own machine.
  advertised = config.advertise === null && isWildcard(host) ? "" : shown;
  if (advertised === "" && config.origins.length === 0) {
    logger.warn(
      "this member advertises no address, and no page may connect: set `advertise`, or `origin` for pages",
    );
  }

  const isLocalEdge = config.shared !== null;
  if (!isLocalEdge && config.trustProxy.length > 0)
    logger.info(
      { proxyHeader: config.proxyHeader },
      "client addresses come from this header of the trusted proxies: set `proxyHeader` if yours send another",
    );

  const { anonymous } = identity.policy;
  const exposedBy = exposureOf(config);
  if (!isLocalEdge && anonymous !== "session" && identity.settings.anonymous === null)
    logger.warn(
      { because: exposedBy.length === 0 ? ["identity"] : exposedBy },
      'clients without a credential are refused: an `identity` file with {"anonymous":"session"} lets them in',
    );

  const zookeeper =
    config.zookeeper === null ? null : new ZookeeperListener(listening, config, () => member!);
  if (zookeeper !== null) startedParts.push(zookeeper);
  const channel = config.edges === null ? null : new EdgeChannel(linking, config.edges.secret);
  if (channel !== null) startedParts.push(channel);
  const startedAt = performance.now();
  member = new Member({
    ...memberSettings(config, storage),
    founding,
    budgets,
    classes,
    policy: identity.policy,
    ...(zookeeper === null ? {} : { reservedRoot: "/zookeeper" }),
    rootAcl: trusts ? null : lockedRoot,
    audit: audit === null ? null : (record) => audit.write(record),
    denied: denialLog(config, audit),
    trace: traceLog(logger),
    url: advertised,
    ...(config.zookeeper?.advertise == null ? {} : { zookeeper: config.zookeeper.advertise }),
    mesh: config.outside ?? (channel === null ? mesh : channel.beside(mesh)),
    gateway: zookeeper === null ? listener : bothGateways(listener, zookeeper),
  });
  const running = member;
  if (zookeeper !== null && running.tree.find("/zookeeper") !== undefined)
    logger.warn({ path: "/zookeeper" }, "ZooKeeper clients can't see this znode: rename it");
  mesh.start(running);
  channel?.start(running);
  health.member = running;
  config.named(() => {
    const { cluster, term } = running;
    return { member: config.member, ...(cluster === "" ? {} : { cluster }), term };
  });
  if (config.peerListen !== null) await mesh.listen(config.peerListen);
  await channel?.listen();
  if (config.adminListen !== null)
    await admin.listen(config.adminListen.host, config.adminListen.port);
  for (const port of (await zookeeper?.listen()) ?? [])
    logger.info({ port }, "accepting ZooKeeper clients");
  spanRequests(running.tally, config.member);
  running.start();
  if (isEdge) mesh.follow(config.of);
  if (config.outside !== null) startedParts.push(config.outside);
  config.outside?.start({
    submit,
    facts: () => running.facts,
    time: () => running.time.now(),
    readState: () => running.readState(),
  });
  const { waitsFor } = running;
  if (waitsFor !== null && config.peers.length > 1) logger.info({ why: waitsFor }, newEnsemble);
  const ends = new CertificateEnds({ clients: config.tls, peers: config.peerTls });
  const reloads = new Reloads(config, { identity, listener, zookeeper, mesh, ends, prover, audit });
  startedParts.push(reloads);
  const openRoot = new OpenRoot();
  const timer = setInterval(() => {
    running.submit({ kind: "tick" });
    loop.look(performance.now());
    clockAlarm.look(running.time.wallOffsetMs);
    running.tally.warnings = health.warnings;
    const refused = doors.report(performance.now());
    if (refused !== null) logger.warn({ refused }, "refused new connections, by reason");
    openRoot.look(running, trusts, identity.policy.anonymous, logger);
  }, config.times.tickMs);
  startedParts.push({ stop: () => clearInterval(timer) });
  const { snapshots } = config;
  const scheduled = snapshots === null ? null : new ScheduledSnapshots(snapshots, running, config);
  if (scheduled !== null) startedParts.push(scheduled);
  health.scheduled = scheduled;
  const space = new SpaceWatch(storage.use, config.diskReserveBytes, (isPressed, left) => {
    if (isPressed) logger.error(left, "the disk is nearly full: writes that add data are refused");
    else logger.info(left, "the disk has room again");
    submit({ kind: "pressure", of: "disk", isPressed });
  });
  startedParts.push(space);
  health.space = space;
  const transport = config.uws === null ? "ws" : "uws";
  const announced = { ...limits };
  const configured = shownBudgets({ ...budgets, connections }, classes);
  const own = createMetrics(() => ({
    member: running,
    figures: running.figures,
    ...{ doors, prover, heap, space, audit, scheduled, transport },
    disk: storage.use(),
    diskStalledMs: diskStalledMs(),
    certificates: ends.all,
    sockets: { ...listener.carried, zookeeper: zookeeper?.size ?? 0 },
    namesHidden: zookeeper?.all.hidden ?? 0,
    limits: announced,
    budgets: configured,
  }));
  const scraped = config.edges === null ? own : summedMetrics(own, config.edges.metrics);
  metrics = config.shared?.metrics ?? scraped;
  const { damaged } = running.recovered;
  if (damaged.length > 0)
    logger.warn(
      { damaged },
      "a snapshot is damaged: the one before it and the log were used instead. Check the disk",
    );
  logger.info(
    {
      port,
      transport,
      recoveryMs: Math.round(performance.now() - startedAt),
      ...running.recovered,
      znodes: running.figures.znodes,
    },
    "serving",
  );

  const stop = async (): Promise<void> => {
    health.isStopping = true;
    logger.info("stopping");
    running.handOver();
    doors.shut();
    // In slices, so that clients do not reach the other members all at once.
    const slice = Math.max(dismissedAtOnce, Math.ceil(running.figures.connections / slicesMax));
    while (running.dismiss(slice) > 0) await new Promise((resolve) => setTimeout(resolve, sliceMs));
    await Promise.all([listener.stop(drainMs), zookeeper?.stop()]);
    const until = performance.now() + drainMs;
    while (running.pending > 0 && performance.now() < until)
      await new Promise((resolve) => setTimeout(resolve, 5));
    clearInterval(timer);
    scheduled?.stop();
    space.stop();
    heap.stop();
    reloads.stop();
    await admin.stop();
    await config.outside?.stop();
    await mesh.stop();
    await channel?.stop();
    await storage.close();
    await audit?.close();
    await storage.release();
    logger.info("stopped");
  };
  const page = shown.replace(/^ws/, "http");
  return {
    url: `${shown}/v1`,
    page,
    advertised,
    port,
    get cluster() {
      return running.cluster;
    },
    member: running,
    get diskStalledMs() {
      return diskStalledMs();
    },
    channel: channel?.address ?? null,
    metrics: () => scraped.metrics(),
    addedMetrics: () => addedMetrics(own),
    reload: () => reloads.reload(),
    stop: once(stop),
  };
}

function listenerOf(config: ServerConfig, listening: ListenerOptions): ClientListener {
  if (config.edges !== null) return new NoListener();
  return config.uws === null ? new WsListener(listening) : new UwsListener(listening, config.uws);
}

function once(run: () => Promise<void>): () => Promise<void> {
  let running: Promise<void> | null = null;
  return () => (running ??= run());
}
