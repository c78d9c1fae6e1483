/**
 * Four-letter words, which operators and monitors send to ZooKeeper's port. Lines and names are
 * ZooKeeper's, because programs parse them.
 */
import { readdirSync } from "node:fs";
import { hostname, release, type, userInfo } from "node:os";
import type { Member } from "@copse/replica";
import { configText, type ListedEnsemble, ownerOf, type Traffic } from "@copse/zookeeper";
import { openFilesMax } from "../file-limit.ts";
import type { ServerConfig } from "../settings/config.ts";
import { builtAt, version } from "../version.ts";
import type { ZookeeperSocket } from "./zookeeper-socket.ts";

export interface WordSources {
  readonly config: ServerConfig;
  readonly member: Member;
  readonly clients: readonly ZookeeperSocket[];
  readonly all: Traffic;
  readonly ensemble: ListedEnsemble;
  readonly connectionsPerAddress: number;
}

type Figure = string | number;
const build = `3.8.0-copse-${version}, built on ${builtAt.toISOString().slice(0, 16).replace("T", " ")} UTC`;
const listedMax = 10_000;

const answers: Readonly<Record<string, (from: WordSources) => string>> = {
  ruok: () => "imok",
  isro: ({ member }) => (member.isServing ? "rw" : "ro"),
  srvr: (from) => `Zookeeper version: ${build}\n${state(from)}`,
  stat: (from) => {
    const clients = lines(from.clients, (client) => `${briefly(client)})`);
    return `Zookeeper version: ${build}\nClients:\n${clients}\n${state(from)}`;
  },
  cons: ({ clients, member }) => `${lines(clients, (client) => fully(client, member))}\n`,
  mntr: (from) => lines(mntrRows(from), ([name, value]) => `zk_${name}\t${value}`),
  conf: (from) => lines(confOutput(from), ([name, value]) => `${name}=${value}`) + members(from),
  envi: () => `Environment:\n${lines(environment, ([name, value]) => `${name}=${value}`)}`,
  wchs: ({ member: { watches } }) =>
    `${watches.connections} connections watching ${watches.paths} paths\nTotal watches:${watches.size}\n`,
  wchc: ({ member }) => `${formatGroups(watchesOf(member))}\n`,
  wchp: ({ member }) =>
    `${formatGroups(watchesOf(member).map(([session, path]) => [path, session]))}\n`,
  dump: ({ member }) => dump(member),
  crst: ({ clients }) => {
    for (const { traffic } of clients) traffic.reset();
    return "Connection stats reset.\n";
  },
  srst: ({ all }) => {
    all.reset();
    return "Server stats reset.\n";
  },
};

/**
 * Returns null if the text is no word.
 * @param allowed the whitelist
 */
export function answerWord(
  word: string,
  allowed: readonly string[],
  sources: () => WordSources,
): string | null {
  const answer = Object.hasOwn(answers, word) ? answers[word] : undefined;
  if (answer === undefined) return null;
  return allowed.includes(word) || allowed.includes("*")
    ? answer(sources())
    : `${word} is not executed because it is not in the whitelist.\n`;
}

function lines<T>(items: readonly T[], text: (item: T) => string): string {
  return items
    .slice(0, listedMax)
    .map((item) => `${text(item)}\n`)
    .join("");
}

function modeOf(member: Member): string {
  if (member.peers.length === 0) return "standalone";
  return member.figures.coordinates ? "leader" : "follower";
}

function state({ member, all, clients }: WordSources): string {
  const { zxid, znodes, pending } = member.figures;
  const { least, average, most } = all.latency;
  return lines(
    [
      `Latency min/avg/max: ${least}/${average}/${most}`,
      `Received: ${all.received}`,
      `Sent: ${all.sent}`,
      `Connections: ${clients.length}`,
      `Outstanding: ${pending}`,
      `Zxid: 0x${zxid.toString(16)}`,
      `Mode: ${modeOf(member)}`,
      `Node count: ${znodes}`,
    ],
    (line) => line,
  );
}

function briefly({ from, session, waiting, traffic }: ZookeeperSocket): string {
  const { received, sent } = traffic;
  return ` ${from}[${session === null ? 0 : 1}](queued=${waiting},recved=${received},sent=${sent}`;
}

function fully(client: ZookeeperSocket, member: Member): string {
  const { session, since, traffic } = client;
  if (session === null) return `${briefly(client)})`;
  const { last, least, average, most } = traffic.latency;
  const figures = {
    ...{ sid: idOf(session.id), est: since, to: session.timeoutMs },
    ...{ lzxid: `0x${member.figures.zxid.toString(16)}` },
    ...{ llat: last, minlat: least, avglat: average, maxlat: most },
  };
  const more = Object.entries(figures).map(([name, value]) => `,${name}=${value}`);
  return `${briefly(client)}${more.join("")})`;
}

function idOf(session: string): string {
  return `0x${BigInt.asUintN(64, ownerOf(session)).toString(16)}`;
}

function mntrRows({ member, all, clients }: WordSources): readonly (readonly [string, Figure])[] {
  const { znodes, watches, dataBytes, pending, sessions, coordinates } = member.figures;
  const { least, average, most } = all.latency;
  const up = member.peers.filter(({ isUp }) => isUp).length;
  let ephemerals = 0;
  for (const session of member.tree.sessions.values()) ephemerals += session.ephemerals.size;
  return Object.entries({
    version: build,
    server_state: modeOf(member),
    ephemerals_count: ephemerals,
    num_alive_connections: clients.length,
    avg_latency: average,
    outstanding_requests: pending,
    znode_count: znodes,
    global_sessions: sessions,
    packets_sent: all.sent,
    packets_received: all.received,
    watch_count: watches,
    min_latency: least,
    max_latency: most,
    approximate_data_size: dataBytes,
    ...openFiles(),
    uptime: Math.round(process.uptime() * 1_000),
    ...(coordinates && member.peers.length > 0 ? { learners: up, synced_followers: up } : {}),
  });
}

function openFiles(): Readonly<Record<string, number>> {
  const most = openFilesMax();
  try {
    const open = readdirSync("/proc/self/fd").length;
    return {
      open_file_descriptor_count: open,
      ...(Number.isFinite(most) ? { max_file_descriptor_count: most } : {}),
    };
  } catch {
    return {}; // Only Linux has this folder.
  }
}

function confOutput({
  config,
  connectionsPerAddress,
}: WordSources): readonly (readonly [string, Figure])[] {
  const { zookeeper, dataDirectory, times, timeoutMsMin, timeoutMsMax, member } = config;
  return Object.entries({
    clientPort: zookeeper?.listen?.port ?? -1,
    secureClientPort: zookeeper?.tlsListen?.port ?? -1,
    dataDir: dataDirectory,
    dataLogDir: dataDirectory,
    tickTime: times.tickMs,
    // As in ZooKeeper, 0 is no limit.
    maxClientCnxns: Number.isFinite(connectionsPerAddress) ? connectionsPerAddress : 0,
    minSessionTimeout: timeoutMsMin,
    maxSessionTimeout: timeoutMsMax,
    serverId: member,
  });
}

function members({ ensemble }: WordSources): string {
  return ensemble.isShown ? `membership: \n${configText(ensemble)}\n` : "";
}

/** Containers run with ids that have no name. */
function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return String(process.getuid?.() ?? "");
  }
}

const environment: readonly (readonly [string, Figure])[] = Object.entries({
  "zookeeper.version": build,
  "host.name": hostname(),
  "os.name": type(),
  "os.arch": process.arch,
  "os.version": release(),
  "user.name": userName(),
  "user.dir": process.cwd(),
  "node.version": process.version,
});

function watchesOf({ watches }: Member): readonly (readonly [session: string, path: string])[] {
  const found: (readonly [string, string])[] = [];
  for (const [{ session }, paths] of watches.entries())
    for (const path of paths) {
      if (found.length >= listedMax) return found;
      found.push([idOf(session?.id ?? "0x0"), path]);
    }
  return found;
}

function formatGroups(pairs: readonly (readonly [string, string])[]): string {
  const groups = new Map<string, string[]>();
  for (const [key, value] of pairs) {
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [value]);
    else group.push(value);
  }
  return lines([...groups], ([key, values]) => [key, ...values].join("\n\t"));
}

function dump({ tree }: Member): string {
  const sessions = [...tree.sessions.values()];
  const holding = sessions.filter(({ ephemerals }) => ephemerals.size > 0);
  return [
    `Global Sessions(${sessions.length}):\n`,
    lines(sessions, ({ id, timeoutMs }) => `${idOf(id)}\t${timeoutMs}ms`),
    `ephemeral nodes dump:\nSessions with Ephemerals (${holding.length}):\n`,
    lines(holding, ({ id, ephemerals }) =>
      [`${idOf(id)}:`, ...ephemerals.after(null)].join("\n\t"),
    ),
  ].join("");
}
