/**
 * A service's addresses as the `server` lines of nginx, or as a `file_sd` list of Prometheus.
 *
 * Invariants:
 * - Any worker can register any text, so only a checked host, a port and a number reach nginx's
 *   file. Prometheus's file is JSON.
 * - The list has fallbacks only while no healthy instance is listed, because a file never learns
 *   that an address is dead. It becomes empty only if its addresses were drained.
 */
import type { LiveZnode } from "@copse/client";
import { nameOf } from "@copse/client/path";
import {
  fallbackKeepMs,
  fallbacksAmong,
  healthyOrAll,
  withFallbacks,
} from "@copse/protocol/layouts";
import { listService, type ServiceEntry } from "@copse/recipes/service";
import { note } from "../terminal/terminal.ts";

export type ServiceFormat = "nginx" | "prometheus";

interface ServerEntry extends ServiceEntry {
  readonly hostAndPort: string;
  readonly vanishedAt?: number;
}

const defaultPorts: Readonly<Record<string, string>> = {
  "http:": "80",
  "https:": "443",
  "ws:": "80",
  "wss:": "443",
};
/** nginx would take the host `unix` for a socket file. */
const safeHost = /^(?!unix$)(?:\w[\w.-]{0,252}|\[[\da-f:]+\])$/i;
const nginxWeightMax = 10_000;

export class ServiceFile {
  readonly #path: string;
  readonly #format: ServiceFormat;
  /** Running and vanished instances, or null while the file is that of an earlier run. */
  #known: readonly ServerEntry[] | null;
  #isKeeping = false;
  #skipped: ReadonlySet<string> = new Set();

  constructor(path: string, format: ServiceFormat, hasFile: boolean) {
    this.#path = path;
    this.#format = format;
    this.#known = hasFile ? null : [];
  }

  /** Call it for every change, and now and then. Returns null if the last text must stay. */
  textOf(znodes: Iterable<LiveZnode>): string | null {
    const { entries, drained, invalid } = listService(this.#path, znodes);
    const skipped = new Set(invalid.map(nameOf));
    const listed = entries.flatMap((entry): ServerEntry[] => {
      const hostAndPort = hostAndPortOf(entry.address);
      if (hostAndPort === null) skipped.add(entry.instance.id);
      return hostAndPort === null ? [] : [{ ...entry, hostAndPort }];
    });
    for (const id of skipped)
      if (!this.#skipped.has(id))
        note(`copse: ${this.#path}/${id} is skipped: it has no URL with a host and a port`);
    this.#skipped = skipped;
    const running = listed.filter(({ state }) => state === "healthy" || state === "unhealthy");
    if (this.#known === null && listed.length === 0) return null;
    const fallbacks = this.#fallbacks(running, entries, drained);
    const all = withFallbacks(
      running,
      new Set(listed.map(({ address }) => address)).size,
      running.some(({ state }) => state === "healthy") ? [] : fallbacks,
    );
    // The metrics of an unhealthy instance are the most wanted.
    const used = this.#format === "nginx" ? healthyOrAll(all) : all;
    const servers = [...new Map(used.map((one) => [one.hostAndPort, one])).values()].sort(
      (one, other) => (one.hostAndPort < other.hostAndPort ? -1 : 1),
    );
    return this.#format === "nginx"
      ? nginxText(servers)
      : prometheusText(servers, nameOf(this.#path));
  }

  #fallbacks(
    running: readonly ServerEntry[],
    entries: readonly ServiceEntry[],
    drained: ReadonlySet<string>,
  ): readonly ServerEntry[] {
    const now = performance.now();
    // An empty list would help nobody, so fallbacks expire only while an instance runs.
    const vanished = fallbacksAmong(this.#known ?? [], entries, drained)
      .map((one) => ({ vanishedAt: now, ...one }))
      .filter(({ vanishedAt }) => running.length === 0 || now - vanishedAt < fallbackKeepMs);
    // No refused connection tells a file to forget unused fallbacks, so the last drain does.
    const hasVanishedNow = vanished.some(({ vanishedAt }) => vanishedAt === now);
    const isDrainedOut = running.length === 0 && !this.#isKeeping && !hasVanishedNow;
    const fallbacks = isDrainedOut && vanished.length <= entries.length ? [] : vanished;
    this.#known = [...running, ...fallbacks];
    const isKeeping = running.length === 0 && fallbacks.length > 0;
    if (isKeeping && !this.#isKeeping)
      note(`copse: all instances of ${this.#path} have vanished, so their list stays as it is`);
    this.#isKeeping = isKeeping;
    return fallbacks;
  }
}

function hostAndPortOf(address: string): string | null {
  // The address is free text, so it may be a host and a port alone.
  const text = address.includes("://") ? address : `tcp://${address}`;
  if (!URL.canParse(text) || /\s/.test(text)) return null;
  const { hostname, port, protocol } = new URL(text);
  const number = Number(port || defaultPorts[protocol]);
  return safeHost.test(hostname) && number > 0 ? `${hostname}:${number}` : null;
}

function nginxText(servers: readonly ServerEntry[]): string {
  // nginx refuses an upstream without a server.
  if (servers.length === 0) return "server 127.0.0.1:1 down;\n";
  const weights = servers.map(({ instance }) => instance.weight);
  const largest = weights.reduce((most, weight) => Math.max(most, weight));
  const fits = largest <= nginxWeightMax && weights.every(Number.isInteger);
  const lines = servers.map(({ hostAndPort, instance: { weight } }) => {
    const whole = fits ? weight : Math.ceil((weight / largest) * 100) || 1;
    return `server ${hostAndPort}${whole === 1 ? "" : ` weight=${whole}`};\n`;
  });
  return lines.join("");
}

function prometheusText(servers: readonly ServerEntry[], service: string): string {
  const groups = servers.map(({ hostAndPort, address, instance: { zone } }) => ({
    targets: [hostAndPort],
    labels: {
      service,
      ...(zone != null && { zone: String(zone) }),
      ...(/^(?:https|wss):/i.test(address) && { __scheme__: "https" }),
    },
  }));
  return `${JSON.stringify(groups, null, 2)}\n`;
}
