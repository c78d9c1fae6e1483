/**
 * Four-letter words, which operators and monitors send to ZooKeeper's port. Lines and names are
 * ZooKeeper's, because programs parse them.
 */
import { readdirSync, statSync } from "node:fs";
import { hostname, release, type, userInfo } from "node:os";
import { join } from "node:path";
import { version } from "@copse/protocol/version";
import type { Member } from "@copse/replica";
import {
  configText,
  type ListedEnsemble,
  ownerOf,
  portsOf,
  shortNameOf,
  type Traffic,
} from "@copse/zookeeper";
import { openFilesMax } from "../../file-limit.ts";
import type { ServerConfig } from "../../settings/config.ts";
import type { ZookeeperSocket } from "./zookeeper-socket.ts";

export interface WordSources {
  readonly config: ServerConfig;
  readonly member: Member;
  readonly clients: readonly ZookeeperSocket[];
  readonly all: Traffic;
  readonly ensemble: ListedEnsemble;
  readonly connectionsPerAddress: number;
  readonly unacceptedMax: number;
  readonly termMs: number;
}

type Figure = string | number;
const builtAt = statSync(import.meta.filename).mtime;
const build = `3.8.0-copse-${version}, built on ${builtAt.toISOString().slice(0, 16).replace("T", " ")} UTC`;
const listedMax = 10_000;

/** The other words need a member that serves. */
const alwaysAnswered: ReadonlySet<string> = new Set(["ruok", "isro", "envi"]);
const notServing = "This ZooKeeper instance is not currently serving requests\n";
const peerStates = { leader: "leading", follower: "following", observer: "observing" } as const;

const answers: Readonly<Record<string, (from: WordSources) => string>> = {
  ruok: () => "imok",
  isro: (from) => (from.member.isServing ? "rw" : "ro"),
  srvr: (from) => `Zookeeper version: ${build}\n${state(from)}`,
  stat: (from) => {
    const clients = lines(from.clients, (client) => `${briefly(client)})`);
    return `Zookeeper version: ${build}\nClients:\n${clients}\n${state(from)}`;
  },
  cons: ({ clients }) => `${lines(clients, fully)}\n`,
  mntr: (from) => lines(mntrRows(from), ([name, value]) => `zk_${name}\t${value}`),
  conf: (from) => lines(confOutput(from), ([name, value]) => `${name}=${value}`) + members(from),
  envi: () => `Environment:\n${lines(environment, ([name, value]) => `${name}=${value}`)}`,
  wchs: ({ member: { watches } }) =>
    `${watches.connections} connections watching ${watches.paths} paths\nTotal watches:${watches.size}\n`,
  wchc: ({ member }) => `${formatGroups(watchesOf(member))}\n`,
  wchp: ({ member }) =>
    `${formatGroups(watchesOf(member).map(([session, path]) => [path, session]))}\n`,
  dump,
  dirs: ({ config }) => {
    const bytes = bytesIn(config.dataDirectory);
    return `datadir_size: ${bytes}\nlogdir_size: ${bytes}\n`;
  },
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
  // Read-only clients ask `isro` to find a member with a quorum.
  if (word !== "isro" && !allowed.includes(word) && !allowed.includes("*"))
    return `${word} is not executed because it is not in the whitelist.\n`;
  const from = sources();
  return alwaysAnswered.has(word) || isServing(from) ? answer(from) : notServing;
}

/** A drained member has a quorum, but refuses clients. */
function isServing(from: WordSources): boolean {
  const isDrained = from.member.checks.some(({ name, why }) => name === "draining" && why !== null);
  return from.member.isServing && !isDrained;
}

function lines<T>(items: readonly T[], text: (item: T) => string): string {
  return items
    .slice(0, listedMax)
    .map((item) => `${text(item)}\n`)
    .join("");
}

/** An edge is an observer. */
function modeOf({ member, config, ensemble }: WordSources): "standalone" | keyof typeof peerStates {
  if (member.peers.length === 0) return "standalone";
  if (member.figures.coordinates) return "leader";
  const own = ensemble.members.find(({ id }) => id === config.member);
  return own?.isVoting === true ? "follower" : "observer";
}

function state(from: WordSources): string {
  const { member, all, clients } = from;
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
      `Mode: ${modeOf(from)}`,
      `Node count: ${znodes}`,
      // As in ZooKeeper, −1 is not measured.
      ...(modeOf(from) === "leader" ? ["Proposal sizes last/min/max: -1/-1/-1"] : []),
    ],
    (line) => line,
  );
}

function briefly({ from, session, waiting, traffic }: ZookeeperSocket): string {
  const { received, sent } = traffic;
  return ` ${from}[${session === null ? 0 : 1}](queued=${waiting},recved=${received},sent=${sent}`;
}

function fully(client: ZookeeperSocket): string {
  const { session, since, traffic } = client;
  if (session === null) return `${briefly(client)})`;
  const { last, least, average, most } = traffic.latency;
  const { operation, xid, zxid } = client.last;
  // Monitors match these fields in this order, and integers only.
  const figures = {
    sid: idOf(session.id),
    lop: shortNameOf(operation),
    est: since,
    to: session.timeoutMs,
    lcxid: `0x${xid.toString(16)}`,
    lzxid: `0x${zxid.toString(16)}`,
    lresp: Math.round(client.answeredAt),
    llat: last,
    minlat: least,
    avglat: Math.floor(Number(average)),
    maxlat: most,
  };
  const more = Object.entries(figures).map(([name, value]) => `,${name}=${value}`);
  return `${briefly(client)}${more.join("")})`;
}

function idOf(session: string): string {
  return `0x${BigInt.asUintN(64, ownerOf(session)).toString(16)}`;
}

function mntrRows(from: WordSources): readonly (readonly [string, Figure])[] {
  const { member, all, clients } = from;
  const { znodes, watches, dataBytes, pending, sessions } = member.figures;
  const { least, average, most } = all.latency;
  let ephemerals = 0;
  for (const session of member.tree.sessions.values()) ephemerals += session.ephemerals.size;
  return Object.entries({
    version: build,
    server_state: modeOf(from),
    ...peerRows(from),
    ephemerals_count: ephemerals,
    num_alive_connections: clients.length,
    avg_latency: average,
    outstanding_requests: pending,
    znode_count: znodes,
    global_sessions: sessions,
    local_sessions: 0,
    last_client_response_size: all.bytes.last,
    min_client_response_size: all.bytes.least,
    max_client_response_size: all.bytes.most,
    packets_sent: all.sent,
    packets_received: all.received,
    watch_count: watches,
    min_latency: least,
    max_latency: most,
    approximate_data_size: dataBytes,
    ...openFiles(),
    uptime: Math.round(process.uptime() * 1_000),
  });
}

function peerRows(from: WordSources): Readonly<Record<string, Figure>> {
  const { member, ensemble, termMs } = from;
  const mode = modeOf(from);
  if (mode === "standalone") return {};
  const voters = ensemble.members.filter(({ isVoting }) => isVoting).map(({ id }) => id);
  const rows = { peer_state: `${peerStates[mode]} - broadcast`, quorum_size: voters.length };
  if (mode === "follower") return rows;
  if (mode === "observer")
    return { ...rows, observer_master_id: member.tree.ensemble.leader || -1 };
  const up = member.peers.filter(({ isUp }) => isUp);
  const followers = up.filter(({ id }) => voters.includes(id)).length;
  const roles = new Map(member.tree.ensemble.members.map(({ id, role }) => [id, role]));
  const observers = up.filter(({ id }) => roles.get(id) === "observer").length;
  return {
    ...rows,
    leader_uptime: termMs,
    learners: up.length,
    synced_followers: followers,
    synced_non_voting_followers: up.length - followers - observers,
    synced_observers: observers,
    // A sync never waits at the leader.
    pending_syncs: 0,
    last_proposal_size: -1,
    min_proposal_size: -1,
    max_proposal_size: -1,
  };
}

/** 0 for an edge, which has no directory. */
function bytesIn(directory: string): number {
  try {
    return readdirSync(directory, { recursive: true, encoding: "utf8" })
      .map((name) => statSync(join(directory, name), { throwIfNoEntry: false }))
      .reduce((sum, file) => sum + (file?.isFile() === true ? file.size : 0), 0);
  } catch {
    return 0;
  }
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

function confOutput(from: WordSources): readonly (readonly [string, Figure])[] {
  const { config, connectionsPerAddress, unacceptedMax, ensemble } = from;
  const { zookeeper, dataDirectory, times, timeoutMsMin, timeoutMsMax, member } = config;
  const bytes = bytesIn(dataDirectory);
  const own = ensemble.members.find(({ id }) => id === member);
  const peerType = modeOf(from) === "observer" ? 1 : 0;
  return Object.entries({
    clientPort: zookeeper?.listen?.port ?? -1,
    secureClientPort: zookeeper?.tlsListen?.port ?? -1,
    dataDir: dataDirectory,
    dataDirSize: bytes,
    dataLogDir: dataDirectory,
    dataLogSize: bytes,
    tickTime: times.tickMs,
    // As in ZooKeeper, 0 is no limit.
    maxClientCnxns: Number.isFinite(connectionsPerAddress) ? connectionsPerAddress : 0,
    minSessionTimeout: timeoutMsMin,
    maxSessionTimeout: timeoutMsMax,
    clientPortListenBacklog: unacceptedMax,
    serverId: member,
    ...(own === undefined || modeOf(from) === "standalone" ? {} : { ...portsOf(own), peerType }),
  });
}

function members({ ensemble }: WordSources): string {
  return ensemble.isShown ? `membership: \n${configText(ensemble)}` : "";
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

function dump({ member: { tree }, clients }: WordSources): string {
  const sessions = [...tree.sessions.values()];
  const holding = sessions.filter(({ ephemerals }) => ephemerals.size > 0);
  return [
    `SessionTracker dump:\nGlobal Sessions(${sessions.length}):\n`,
    lines(sessions, ({ id, timeoutMs }) => `${idOf(id)}\t${timeoutMs}ms`),
    `ephemeral nodes dump:\nSessions with Ephemerals (${holding.length}):\n`,
    lines(holding, ({ id, ephemerals }) =>
      [`${idOf(id)}:`, ...ephemerals.after(null)].join("\n\t"),
    ),
    "Connections dump:\n",
    lines(clients, ({ from, session }) => `\tip: ${from} sessionId: ${idOf(session?.id ?? "0x0")}`),
  ].join("");
}
