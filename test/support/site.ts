/**
 * A small site in Linux namespaces: a front machine with its own /etc and /run, and machines behind
 * it. Nothing of it is visible outside, and it ends with its processes.
 */
import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { temporaryFolder } from "./hub.ts";
import { run } from "./machine.ts";
import { Process } from "./processes.ts";

export interface Site {
  /** The command prefix that runs a program on the front machine, or on that of an address. */
  enter(folder: string, address?: string): readonly string[];
  /** Returns a program that runs this one on the front machine. */
  wrap(program: string): string;
}

async function machine(...flags: string[]): Promise<string> {
  const holder = new Process("unshare", ["--net", ...flags, "sh", "-c", "echo up; exec cat"]);
  await holder.printed(/up/);
  return String(holder.child.pid);
}

/**
 * @param addresses in 10.0.0.0/24; the front machine is 10.0.0.100
 * @param etc further files below its /etc
 */
export async function startSite(
  addresses: readonly string[],
  etc: Readonly<Record<string, string>>,
): Promise<Site> {
  const folder = temporaryFolder("site");
  const [upper, work] = [join(folder, "upper"), join(folder, "work")];
  mkdirSync(work);
  for (const [name, text] of Object.entries(etc)) {
    mkdirSync(dirname(join(upper, name)), { recursive: true });
    writeFileSync(join(upper, name), text);
  }
  const front = await machine("--mount");
  const on = (pid: string, script: string): string =>
    run("nsenter", "-t", pid, "--net", ...(pid === front ? ["--mount"] : []), "sh", "-ec", script);
  on(
    front,
    `mount -t overlay overlay -o lowerdir=/etc,upperdir=${upper},workdir=${work} /etc
    mount -t tmpfs tmpfs /run; mount -t tmpfs tmpfs /var/log/nginx
    ip link set lo up; ip link add site type bridge
    ip address add 10.0.0.100/24 dev site; ip link set site up`,
  );
  const pids = new Map<string, string>();
  for (const [at, address] of addresses.entries()) {
    const pid = await machine();
    pids.set(address, pid);
    on(front, `ip link add to${at} type veth peer name eth0 netns ${pid}`);
    on(front, `ip link set to${at} master site up`);
    on(pid, `ip link set lo up; ip address add ${address}/24 dev eth0; ip link set eth0 up`);
  }
  const enter: Site["enter"] = (cwd, address) => [
    ...["nsenter", "-t", address === undefined ? front : pids.get(address)!, "--net"],
    ...(address === undefined ? ["--mount"] : []),
    ...["env", "-C", cwd],
  ];
  return {
    enter,
    wrap: (program) => {
      const file = join(folder, "wrapped");
      writeFileSync(file, `#!/bin/sh\nexec ${enter(folder).join(" ")} ${program} "$@"\n`);
      chmodSync(file, 0o755);
      return file;
    },
  };
}
