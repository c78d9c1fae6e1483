import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "./hub.ts";
import { mayInstall } from "./machine.ts";
import { freePort, Process, until } from "./processes.ts";

const program = "/usr/bin/etcd";
const control = "/usr/bin/etcdctl";

/** Installs etcd if possible. If not, it skips like `missing`. */
export function hasEtcd(what: string): boolean {
  return mayInstall(what, [program], "etcd-server") && mayInstall(what, [control], "etcd-client");
}

export interface EtcdMember {
  /** HOST:PORT for clients. */
  readonly endpoint: string;
  /** The address of etcd's metrics, without TLS. */
  readonly metrics: string;
  readonly flags: readonly string[];
  process: Process;
}

export class EtcdProcesses {
  readonly members: EtcdMember[] = [];

  /** @param scheme of the clients' port; `flags` name the certificates for https */
  static async start(
    count: number,
    scheme: "http" | "https" = "http",
    ...flags: readonly string[]
  ): Promise<EtcdProcesses> {
    const etcd = new EtcdProcesses();
    const folder = temporaryFolder("etcd");
    const places = await Promise.all(
      Array.from({ length: count }, async (_, at) => ({
        name: `e${at + 1}`,
        client: await freePort(),
        metrics: `http://127.0.0.1:${await freePort()}`,
        peer: `http://127.0.0.1:${await freePort()}`,
      })),
    );
    const cluster = places.map(({ name, peer }) => `${name}=${peer}`).join(",");
    for (const { name, client, metrics, peer } of places) {
      const own = [
        ...["--name", name, "--data-dir", join(folder, name)],
        ...["--listen-client-urls", `${scheme}://127.0.0.1:${client}`],
        ...["--advertise-client-urls", `${scheme}://localhost:${client}`],
        ...["--listen-metrics-urls", metrics],
        ...["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer],
        ...["--initial-cluster", cluster, ...flags],
      ];
      const endpoint = `localhost:${client}`;
      etcd.members.push({ endpoint, metrics, flags: own, process: new Process(program, own) });
    }
    await until(async () => (await etcd.leader()) !== undefined);
    return etcd;
  }

  get endpoints(): string {
    return this.members.map(({ endpoint }) => endpoint).join(",");
  }

  async restart(member: EtcdMember): Promise<void> {
    member.process = new Process(program, member.flags);
    await until(async () => (await this.leader()) !== undefined);
  }

  /** Saves a backup of a single etcd. The result kills that etcd, and starts it from the backup. */
  backUp(): () => Promise<void> {
    const [member] = this.members as [EtcdMember];
    const folder = temporaryFolder("backup");
    const run = (...words: string[]): unknown =>
      execFileSync(control, words, { env: { ...process.env, ETCDCTL_API: "3" }, stdio: "ignore" });
    run("--endpoints", member.endpoint, "snapshot", "save", `${folder}/backup`);
    const flag = (name: string): string => member.flags[member.flags.indexOf(name) + 1]!;
    const same = ["--data-dir", "--name", "--initial-cluster", "--initial-advertise-peer-urls"];
    return async () => {
      await member.process.kill9();
      rmSync(flag("--data-dir"), { recursive: true });
      run("snapshot", "restore", `${folder}/backup`, ...same.flatMap((name) => [name, flag(name)]));
      await this.restart(member);
    };
  }

  async leader(): Promise<EtcdMember | undefined> {
    for (const member of this.members) {
      const text = await fetch(`${member.metrics}/metrics`)
        .then((response) => response.text())
        .catch(() => "");
      if (/^etcd_server_is_leader 1$/m.test(text)) return member;
    }
    return undefined;
  }
}
