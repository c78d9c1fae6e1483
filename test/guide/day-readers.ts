/**
 * The readers of the ordinary day: behind the nginx of `init` on both transports, and behind the
 * guide's two caches. They follow a price that changes all day, and are judged only by their log.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect } from "vitest";
import type { Process } from "../support/processes.ts";
import { blockWith } from "../support/shared-cache.js";

/** The operator's terminal on the front machine. */
export interface ReadersTerminal {
  readonly project: string;
  start(script: string): Process;
  type(script: string): Promise<string>;
}

interface ReaderLogLine {
  readonly way: string;
  readonly status: string;
  readonly version: number | null;
  readonly value: string;
}

const sharedCacheMs = 2_000;
const hubUrl = "https://copse.example.com";
/** `keptMs`: how long the guide says that new visitors may get a withdrawn value. */
const ways = [
  { way: "WebSocket", url: hubUrl, transport: "auto", keptMs: 1_000 },
  { way: "HTTP", url: hubUrl, transport: "http", keptMs: 1_000 },
  { way: "nginx", url: "http://127.0.0.1:8181", transport: "http", keptMs: sharedCacheMs + 1_000 },
  {
    way: "Varnish",
    url: "http://127.0.0.1:8183",
    transport: "http",
    keptMs: sharedCacheMs + 10_000,
  },
];
/** The guide's time for open pages. */
const noticeMs = 60_000;

const readersProgram = `import { openReader } from "copse/client/reader";
  for (const { way, url, transport } of ${JSON.stringify(ways)}) {
    const store = openReader(url, { transport }).store("/price", { whenDenied: "drop" });
    store.subscribe((value) => console.log(JSON.stringify({ way, status: store.status, version: store.version, value })));
  }`;

const asAdmin = "copse --token $(copse token create prices --role admin --config $HUB)";

/** The day replaces this token, and some of its steps make a write fail. */
const putPrice = (price: string): string =>
  `curl -sSf -m 20 -X PUT -H "Authorization: Bearer $(cat reports.token)" -d ${price} ${hubUrl}/v1/znodes/price`;

/** Call it before the hub starts. */
export function allowSharedCaches(config: string): void {
  writeFileSync(
    config,
    readFileSync(config, "utf8").replace("{", `{\n  "sharedCacheMs": ${sharedCacheMs},`),
  );
}

export class DayReaders {
  readonly #terminal: ReadersTerminal;
  readonly #readers: Process;
  readonly #writer: Process;

  private constructor(terminal: ReadersTerminal) {
    this.#terminal = terminal;
    this.#readers = terminal.start("exec node readers.mjs");
    this.#writer = terminal.start(
      `until test -e last-price; do ${putPrice("$((++n))")} || true; sleep 0.3; done`,
    );
  }

  /** It needs a worker's token in `reports.token`. */
  static async start(terminal: ReadersTerminal): Promise<DayReaders> {
    await setRule(terminal, true);
    await terminal.type(`${asAdmin} create /price; ${putPrice("0")}`);
    await configureCaches(terminal);
    startVarnish(terminal);
    writeFileSync(join(terminal.project, "readers.mjs"), readersProgram);
    const readers = new DayReaders(terminal);
    await readers.#allReach({ status: "live" }, noticeMs);
    return readers;
  }

  /** Each reader gets a version that none has had so far. */
  async expectNews(): Promise<void> {
    const versionOf = (way: string): number => this.#linesOf(way).at(-1)?.version ?? -1;
    const newest = Math.max(...ways.map(({ way }) => versionOf(way)));
    await expect
      .poll(() => ways.filter(({ way }) => versionOf(way) <= newest), { timeout: noticeMs })
      .toEqual([]);
  }

  /** Ends the changes. No reader has gone back, and all have the hub's value. */
  async expectCurrent(): Promise<void> {
    writeFileSync(join(this.#terminal.project, "last-price"), "");
    await this.#writer.exited;
    await this.#terminal.type(putPrice("last"));
    await this.#allReach({ status: "live", value: "last" }, noticeMs);
    for (const { way } of ways) {
      const versions = this.#linesOf(way).map(({ version }) => version ?? -1);
      console.log(
        `the reader over ${way} saw ${versions.length} states, up to version ${versions.at(-1)}`,
      );
      expect(versions, way).toEqual(versions.toSorted((a, b) => a - b));
      expect(versions.length, way).toBeGreaterThan(10);
    }
    expect(this.#readers.err).toBe("");
  }

  /** Withdraws the right to read. New visitors and open pages lose it in the guide's times. */
  async expectWithdrawal(): Promise<void> {
    for (const { way, url } of ways) expect(await this.#visit(url), way).toEqual(["200"]);
    await setRule(this.#terminal, false);
    const visits = ways.map(async ({ way, url, keptMs }) => {
      await pause(keptMs);
      expect(await this.#visit(url), way).toEqual(["401"]);
    });
    await Promise.all([...visits, this.#allReach({ status: "denied", value: "" }, noticeMs)]);
  }

  /** Returns the statuses that ten new visitors get at one time. */
  async #visit(url: string): Promise<string[]> {
    const one = `-o /dev/null '${url}/v1/znodes/price?after=' `;
    const visitors = this.#terminal.start(
      `curl -s --parallel --parallel-immediate -w '%{http_code} ' ${one.repeat(10)}`,
    );
    await visitors.exited;
    return [...new Set(visitors.out.trim().split(" "))];
  }

  #linesOf(way: string): ReaderLogLine[] {
    const lines = this.#readers.out.split("\n").slice(0, -1);
    return lines.map((line): ReaderLogLine => JSON.parse(line)).filter((line) => line.way === way);
  }

  #allReach(wanted: Partial<ReaderLogLine>, timeout: number): Promise<void> {
    return expect
      .poll(() => ways.map(({ way }) => this.#linesOf(way).at(-1)), { timeout })
      .toMatchObject(ways.map(({ way }) => ({ way, ...wanted })));
  }
}

/** The price is outside of `/config`, whose changes the day counts. */
async function setRule({ project, type }: ReadersTerminal, isPublic: boolean): Promise<void> {
  const workers = { perms: ["read", "write"], scheme: "claim", id: "hub:role=worker" };
  const visitors = { perms: ["read"], scheme: "world", id: "anyone" };
  const document = JSON.parse(readFileSync(join(project, "hub/rules.json"), "utf8"));
  document.rules.push({ path: "/price", allow: isPublic ? [workers, visitors] : [workers] });
  await type(`${asAdmin} set /copse/rules '${JSON.stringify(document)}'`);
}

/**
 * Both caches have copies of the locations of `init`. Call it again when members were added,
 * because only then do those locations avoid a member that is not ready.
 */
export async function configureCaches({ project, type }: ReadersTerminal): Promise<void> {
  const locations = readFileSync(join(project, "hub/nginx.conf"), "utf8")
    .match(/location (\/|@any_member) \{[^}]+\}/g)!
    .join("\n");
  const [above, inside] = blockWith("proxy_cache_path")
    .replace("/var/lib/nginx", "/run")
    .split("# in the server block");
  const servers = `${above}
    server { listen 127.0.0.1:8181; ${inside} ${locations} }
    server { listen 127.0.0.1:8182; ${locations} }`;
  writeFileSync(join(project, "caches.conf"), servers);
  await type("cp caches.conf /etc/nginx/conf.d/readers.conf; nginx -s reload");
}

function startVarnish({ project, start }: ReadersTerminal): void {
  const backend = 'backend hub { .host = "127.0.0.1"; .port = "8182"; }';
  writeFileSync(join(project, "hub.vcl"), `vcl 4.1;\n${backend}\n${blockWith("vcl_recv")}`);
  start("exec varnishd -F -j none -T none -a 127.0.0.1:8183 -n $PWD/varnish -f $PWD/hub.vcl");
}
