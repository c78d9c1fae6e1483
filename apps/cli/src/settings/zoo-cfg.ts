/** The settings of a ZooKeeper server as settings of copse, which `check-config` accepts. */
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { defaultLimits } from "@copse/protocol";
import { getProperties } from "properties-file";
import { UsageError } from "../exit-code.ts";
import { textOf } from "../files/text-files.ts";
import { note, printLines } from "../terminal/terminal.ts";
import { accessOf, noteAccess } from "./zoo-access.ts";

type Settings = Record<string, unknown>;

/** Remembers which lines were used. */
class ZooLines {
  readonly unused: Map<string, string>;
  readonly #file: string;

  constructor(file: string) {
    this.#file = file;
    this.unused = propertiesIn(file);
    const dynamic = this.take("dynamicConfigFile");
    if (dynamic === undefined) return;
    // The files may have been copied from another machine.
    const places = [resolve(dirname(file), dynamic), join(dirname(file), basename(dynamic))];
    const found = places.find((place) => existsSync(place));
    if (found === undefined)
      throw this.fault("dynamicConfigFile", `${dynamic} has the servers: copy it beside this file`);
    for (const [name, value] of propertiesIn(found))
      if (name !== "version") this.unused.set(name, value);
  }

  take(name: string): string | undefined {
    const value = this.unused.get(name);
    this.unused.delete(name);
    return value || undefined;
  }

  /** ZooKeeper reads 0 and −1 as "not set". */
  positive(name: string): number | undefined {
    const text = this.take(name) ?? "0";
    if (!/^(-1|\d{1,10})$/.test(text)) throw this.fault(name, `${text} is not a number`);
    return Number(text) > 0 ? Number(text) : undefined;
  }

  fault(name: string, why: string): UsageError {
    return new UsageError(`${this.#file}: ${name}: ${why}`);
  }
}

interface ZooServer {
  readonly id: number;
  readonly host: string;
  readonly port: string;
  readonly isObserver: boolean;
  /** HOST:PORT for clients. */
  readonly client: string | null;
}

const host = /\[[^\]]+\]|[^\s:;|]+/.source;
/** Further addresses follow a bar. */
const serverLine = new RegExp(`^(${host}):(\\d+)[^;]*(?:;\\s*(?:(${host}):)?(\\d+))?$`);
const everywhere = /^(0\.0\.0\.0|\[::\])$/;
/** The default limits of a session's timeout, in ticks. */
const [ticksMin, ticksMax] = [2, 20];
const tickMsDefault = 3_000;

/** @throws UsageError */
export function printSettings(file: string): void {
  const lines = new ZooLines(file);
  const [data, logs] = [lines.take("dataDir"), lines.take("dataLogDir")];
  const servers = serversOf(lines);
  const own = ownServer(servers, data === undefined ? null : resolve(dirname(file), data));
  const ports = portsOf(lines, own ?? withCommonClient(servers));
  const settings = {
    ...ports,
    ...accessOf(lines, ports),
    ...dataLimitOf(lines),
    ...limitsOf(lines),
    ...ensembleOf(servers, own),
  };
  printLines(JSON.stringify(settings, null, 2));
  for (const [name, value] of lines.unused)
    note(`no equivalent: ${name}=${/password|superDigest/i.test(name) ? "…" : value}`);
  noteAccess(lines.unused);
  if (data === undefined) return;
  const logFlag = logs === undefined ? "" : ` --log-dir ${logs}`;
  note(`to copy its data: copse snapshot save FILE --from ${data}${logFlag}`);
}

function propertiesIn(file: string): Map<string, string> {
  const text = textOf(file);
  if (!/^\s*[^#!\s].*[=:]/m.test(text)) throw new UsageError(`${file} has no NAME=VALUE lines`);
  return new Map(Object.entries(getProperties(text)).map(([name, value]) => [name, value.trim()]));
}

function serversOf(lines: ZooLines): readonly ZooServer[] {
  const names = [...lines.unused.keys()].filter((name) => /^server\.\d+$/.test(name));
  return names.map((name) => {
    const line = lines.take(name) ?? "";
    const [, at, port, clientHost = "0.0.0.0", clientPort] = serverLine.exec(line) ?? [];
    if (at === undefined || port === undefined)
      throw lines.fault(name, `${line} is not HOST:PORT:PORT`);
    if (everywhere.test(at)) note(`in peers, replace ${at} with the address of ${name}`);
    return {
      id: Number(name.slice("server.".length)),
      host: at,
      port,
      isObserver: /:observer/i.test(line),
      client: clientPort === undefined ? null : `${clientHost}:${clientPort}`,
    };
  });
}

function ownServer(servers: readonly ZooServer[], data: string | null): ZooServer | undefined {
  if (servers.length < 2) return servers[0];
  const file = join(data ?? "", "myid");
  const id = data !== null && existsSync(file) ? Number(readFileSync(file, "utf8")) : null;
  const own = servers.find((server) => server.id === id);
  if (own === undefined) note("add id, from this server's file myid, and peerListen");
  return own;
}

/** Without `myid`, the port for clients is known only if all servers have the same. */
function withCommonClient(servers: readonly ZooServer[]): Pick<ZooServer, "client"> {
  const ports = new Set(servers.flatMap(({ client }) => client?.split(":").at(-1) ?? []));
  if (ports.size > 1) note(`add zookeeperListen, with one of the ports ${[...ports].join(", ")}`);
  return { client: ports.size === 1 ? `0.0.0.0:${[...ports][0]}` : null };
}

function portsOf(lines: ZooLines, own: Pick<ZooServer, "client"> & Partial<ZooServer>): Settings {
  const addressOf = (name: string): string | undefined => {
    const [port, at = "0.0.0.0"] = [lines.positive(name), lines.take(`${name}Address`)];
    return port === undefined ? undefined : `${/^[^[].*:|^:/.test(at) ? `[${at}]` : at}:${port}`;
  };
  const listen = addressOf("clientPort") ?? own.client ?? undefined;
  const tlsListen = addressOf("secureClientPort");
  if (tlsListen !== undefined) note("add tlsCert and tlsKey: zookeeperTlsListen needs them as PEM");
  // ZooKeeper lists a server for clients if its line has their port.
  const [, at = "", port] = /^(.*):(\d+)$/.exec(own.client ?? "") ?? [];
  const shown = everywhere.test(at) ? own.host : at;
  const isListed = port !== undefined && shown !== undefined && !everywhere.test(shown);
  const words = lines.take("4lw.commands.whitelist")?.replace(/\s/g, "");
  return {
    zookeeperListen: listen,
    zookeeperTlsListen: tlsListen,
    zookeeperAdvertise: isListed ? `${shown}:${port}` : undefined,
    // ZooKeeper always answers srvr.
    zookeeperWords: words === undefined || /\*|srvr/.test(words) ? words : `${words},srvr`,
  };
}

function limitsOf(lines: ZooLines): Settings {
  const tickMs = lines.positive("tickTime");
  const inTicks = (ticks: number): number | undefined => tickMs && tickMs * ticks;
  const least = lines.positive("minSessionTimeout") ?? inTicks(ticksMin);
  const most = lines.positive("maxSessionTimeout") ?? inTicks(ticksMax);
  if (least !== undefined && most !== undefined && least > most)
    throw lines.fault("minSessionTimeout", `${least} exceeds the maximum, ${most}`);
  if (lines.unused.get("maxClientCnxns") === "0")
    note("maxClientCnxns=0 is left out: check that budgets.connectionsPerAddress is high enough");
  const connections = lines.positive("maxClientCnxns");
  // One limit alone could contradict copse's default for the other.
  const isSet = least !== undefined || most !== undefined;
  return {
    timeoutMsMin: isSet ? (least ?? Math.min(most!, ticksMin * tickMsDefault)) : undefined,
    timeoutMsMax: isSet ? (most ?? Math.max(least!, ticksMax * tickMsDefault)) : undefined,
    budgets: connections === undefined ? undefined : { connectionsPerAddress: connections },
  };
}

function dataLimitOf(lines: ZooLines): Settings {
  const text = lines.take("jute.maxbuffer") ?? lines.take("zookeeper.jute.maxbuffer");
  if (text === undefined) return {};
  if (!/^(\d{1,10}|0x[\da-f]{1,8})$/i.test(text) || Number(text) === 0) {
    note(`warning: jute.maxbuffer=${text} is not a number of bytes: set limits.dataBytes yourself`);
    return {};
  }
  note("jute.maxbuffer becomes limits.dataBytes");
  const dataBytes = Number(text);
  // A connection must have room for a frame, which is twice as large.
  const room = { receivedBytes: 2 * dataBytes, unsentBytes: 4 * dataBytes };
  return { limits: { dataBytes, ...(room.receivedBytes > defaultLimits.receivedBytes && room) } };
}

function ensembleOf(servers: readonly ZooServer[], own: ZooServer | undefined): Settings {
  if (servers.length === 0) return {};
  const shift = servers.some(({ id }) => id === 0) ? 1 : 0;
  if (shift > 0) note("ids begin at 1 in copse, so each is 1 higher");
  const peerOf = ({ id, host: at, port }: ZooServer): string => `${id + shift}=${at}:${port}`;
  for (const { id, host: at, port } of servers.filter(({ isObserver }) => isObserver))
    note(`add the observer later: copse member add ${id + shift} --peer ${at}:${port} --observer`);
  const peers = servers.filter((server) => !server.isObserver || server === own);
  return {
    id: own && `${own.id + shift}`,
    peers: peers.map(peerOf).join(","),
    peerListen: own && `${own.host.startsWith("[") ? "[::]" : "0.0.0.0"}:${own.port}`,
    join: own?.isObserver || undefined,
  };
}
