/** An ensemble of real processes. `COPSE_ORDER=etcd` adds an etcd of three members. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { EtcdProcesses } from "./etcd.ts";
import { temporaryFolder } from "./hub.ts";
import {
  command as builtCommand,
  edgeFlags,
  freePort,
  Process,
  rulesFlags,
  until,
} from "./processes.ts";

export interface MemberProcess {
  readonly id: string;
  readonly port: number;
  readonly url: string;
  readonly data: string;
  process: Process;
}

export interface ShownMember {
  readonly id: string;
  readonly role: string;
  readonly state: string;
  readonly zxid: number;
  readonly url: string;
}

export interface EnsembleOptions {
  /** For all members. */
  readonly flags?: readonly string[];
  /** For each member, instead of `flags`. */
  readonly flagsOf?: (id: string) => readonly string[];
  readonly command?: string;
  /** Its members use this etcd. */
  readonly etcd?: EtcdProcesses;
  /** Flags of Node itself. */
  readonly node?: readonly string[];
  /** Further founders that never start. */
  readonly away?: number;
}

export class EnsembleProcesses {
  readonly members: MemberProcess[] = [];
  readonly folder: string = temporaryFolder("ensemble");
  /** Used at the next start. */
  flagsOf: (id: string) => readonly string[];
  /** Used at the next start. */
  command: string;
  #peers = "";
  #founds = false;
  /** Null if the members use their own consensus. */
  etcd: EtcdProcesses | null = null;
  readonly #node: readonly string[];

  private constructor({
    flags = [],
    flagsOf = () => flags,
    command = builtCommand,
    node = [],
  }: EnsembleOptions) {
    this.flagsOf = flagsOf;
    this.command = command;
    this.#node = node;
  }

  static async start(count: number, options: EnsembleOptions = {}): Promise<EnsembleProcesses> {
    const ensemble = new EnsembleProcesses(options);
    ensemble.etcd = options.etcd ?? null;
    if (process.env["COPSE_ORDER"] === "etcd") ensemble.etcd ??= await EtcdProcesses.start(3);
    const ports = await Promise.all(
      Array.from(
        { length: count + (options.away ?? 0) },
        async () => [await freePort(), await freePort()] as const,
      ),
    );
    ensemble.#founds = options.away !== undefined;
    ensemble.#peers = ports.map(([, peer], at) => `${at + 1}=127.0.0.1:${peer}`).join(",");
    for (const [at, [port, peer]] of ports.slice(0, count).entries()) {
      const id = String(at + 1);
      const data = join(ensemble.folder, id);
      const member = { id, port, url: `ws://127.0.0.1:${port}`, data };
      ensemble.members.push({ ...member, process: ensemble.#launch(member, `127.0.0.1:${peer}`) });
    }
    await Promise.all(ensemble.members.map(({ process }) => process.printed(/copse serves ws:/)));
    const leader = await ensemble.leader();
    // With etcd, members appear in the table only after their start.
    await until(async () => (await peersOf(leader.port)) === count - 1 + (options.away ?? 0));
    // A test's first write would keep the members from writing their first rules and histories.
    for (const { port } of ensemble.members)
      await until(
        async () => !(await isSettingUp(port, rulesFlags(ensemble.flagsOf("1")).length > 0)),
      );
    return ensemble;
  }

  get urls(): string[] {
    return this.members.map(({ url }) => url);
  }

  peerAddress(id: string): string {
    return this.#peers
      .split(",")
      .find((peer) => peer.startsWith(`${id}=`))!
      .slice(id.length + 1);
  }

  async restart(member: MemberProcess): Promise<void> {
    member.process = this.#launch(member, this.peerAddress(member.id));
    await member.process.printed(/copse serves ws:/);
  }

  /** Gives each member a new address for its peers, for its next start. */
  async movePeers(): Promise<void> {
    this.#peers = (
      await Promise.all(this.members.map(async ({ id }) => `${id}=127.0.0.1:${await freePort()}`))
    ).join(",");
  }

  async leader(): Promise<MemberProcess> {
    return until(async () => {
      for (const { port } of this.members) {
        const text = await metric(port, "copse_coordinates").catch(() => 0);
        if (text === 1) return this.members.find((member) => member.port === port);
      }
      return undefined;
    });
  }

  async follower(): Promise<MemberProcess> {
    const leader = await this.leader();
    return this.members.find((member) => member !== leader)!;
  }

  static config(settings: object): string[] {
    const file = join(temporaryFolder("config"), "copse.json");
    writeFileSync(file, JSON.stringify(settings));
    return ["--config", file];
  }

  #launch({ id, port, data }: Omit<MemberProcess, "process">, peer: string): Process {
    const order =
      this.etcd === null
        ? [
            ...["--peer-listen", peer, "--peers", this.#peers, "--data", data],
            ...(this.#founds ? ["--found"] : []),
          ]
        : ["--order", `etcd://${this.etcd.endpoints}`, "--cluster", "tested"];
    return new Process(process.execPath, [
      ...this.#node,
      this.command,
      "serve",
      "--id",
      id,
      "--listen",
      `127.0.0.1:${port}`,
      ...order,
      "--log-level",
      "warn",
      ...(this.command === builtCommand ? edgeFlags([...order, ...this.flagsOf(id)]) : []),
      ...rulesFlags(this.flagsOf(id)),
      ...this.flagsOf(id),
    ]);
  }
}

export async function metric(port: number, name: string, host?: string): Promise<number> {
  return figureIn(await scrape(port, host), name);
}

export async function scrape(port: number, host = "127.0.0.1"): Promise<string> {
  return (await fetch(`http://${host}:${port}/metrics`)).text();
}

/** NaN if it is missing. */
export function figureIn(text: string, name: string): number {
  return Number(new RegExp(`^${name} (\\S+)$`, "m").exec(text)?.[1] ?? Number.NaN);
}

async function peersOf(port: number): Promise<number> {
  const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
  return text.match(/^copse_peer_up\{/gm)?.length ?? 0;
}

async function isSettingUp(port: number, needsRules: boolean): Promise<boolean> {
  const answer = await fetch(`http://127.0.0.1:${port}/readyz`);
  return (await answer.text()).includes("starting") || (needsRules && answer.status === 503);
}
