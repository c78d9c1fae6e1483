/**
 * A container of the shipped Containerfile, without an engine: its files, variables, user and
 * command, with its own root, network, host name and process 1. Only /data is writable.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Process, root } from "../../../support/processes.ts";
import { newNetwork, sh } from "./network.ts";

export type Variables = Readonly<Record<string, string>>;

const file = readFileSync(join(root, "apps/operations/container/Containerfile"), "utf8");
const all = (name: string): string[] =>
  [...file.matchAll(new RegExp(`^${name} (.*)$`, "gm"))].map(([, rest]) => rest!);
const words = (name: string): string[] => JSON.parse(all(name)[0]!);
const [user] = all("USER");
export const healthCheck: readonly string[] = words(" +CMD");

/** Copies a build into the folder `name`. */
export function buildImage(name: string, source: string): void {
  sh(`mkdir -p ${name}/opt/copse/bin ${name}/opt/bin secrets; cp ${process.execPath} ${name}/opt/bin
    ln -s /opt/copse/bin/copse.js ${name}/opt/bin/copse`);
  for (const [from, to] of all("COPY --from=build").map((line) => line.split(" ")))
    sh(`cp -r ${from!.replace("/src", source)} ${name}${to}`);
}

export class Container {
  readonly #network = newNetwork();
  readonly address: string = this.#network.address;
  readonly #name: string;
  readonly #env: Variables;
  readonly process: Process;

  /** @param name the host name, which also selects the volume */
  constructor(
    name: string,
    env: Variables,
    args: readonly string[] = words("CMD"),
    image = "image",
  ) {
    const { id, script } = this.#network;
    const own = Object.fromEntries(all("ENV").map((line) => line.split("=")));
    this.#name = name;
    this.#env = { PATH: "/opt/bin:/usr/sbin:/usr/bin:/sbin:/bin", ...own, ...env };
    const setUp = `${script}
      mkdir -p volumes/${name} ${id}; chown ${user} volumes/${name}; cd ${id}
      mkdir data proc opt etc; cp ../resolv.conf etc; cp -r ../secrets etc/copse
      for dir in usr bin lib lib64 dev; do
        if [ -e /$dir ]; then mkdir $dir; mount --bind -o ro /$dir $dir; fi
      done
      mount --bind -o ro ../${image}/opt opt; mount --bind ../volumes/${name} data
      mount --bind /dev/null dev/null; cd ..`;
    this.process = this.#start([...words("ENTRYPOINT"), ...args], setUp);
  }

  /** Like `docker exec`. Returns the output. */
  async exec(...command: readonly string[]): Promise<string> {
    const run = this.#start(command);
    assert.equal(await run.exited, 0, `${command.join(" ")}: ${run.out}${run.err}`);
    return run.out.trim();
  }

  /** Like `exec`, for a line of the shell. */
  run(line: string): Promise<string> {
    return this.exec("sh", "-c", line);
  }

  signal(signal: NodeJS.Signals): Promise<number | null> {
    const { pid } = this.process.child;
    process.kill(Number(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8") || pid), signal);
    return this.process.exited;
  }

  unplug(): void {
    sh(`ip link del ${this.#network.id}`);
  }

  #start(command: readonly string[], setUp = ""): Process {
    const { id } = this.#network;
    const script = `hostname ${this.#name}; exec chroot --userspec=${user} ${id} "$@"`;
    const own = ["unshare", "--uts", "--pid", "--fork", `--mount-proc=${id}/proc`];
    const args = ["netns", "exec", id, ...own, "sh", "-ec", script, "-", ...command];
    return new Process("sh", ["-ec", `${setUp}\nexec ip "$@"`, "-", ...args], {
      cwd: process.cwd(),
      env: this.#env,
    });
  }
}
