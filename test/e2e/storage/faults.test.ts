/** Members survive failing and full disks, and power cuts. */
// @module-tag ci

import { spawn } from "node:child_process";
import { mkdirSync } from "node:fs";
import { type Copse, connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { CertificateAuthority } from "../../support/certificates.ts";
import { EnsembleProcesses, type MemberProcess } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUseAsRoot, run } from "../../support/machine.ts";
import { command, killAll, Process, until } from "../../support/processes.ts";
import { sized } from "../../support/sizes.ts";

const cleanUps: (() => void)[] = [];

afterEach(() => {
  killAll();
  for (const cleanUp of cleanUps.splice(0).reverse()) cleanUp();
});

async function write(client: Copse, path: string, count: number): Promise<number> {
  let version = 0;
  for (let at = 0; at < count; at++)
    version = (await client.set(path, `${at}`.padEnd(200, "."))).version;
  return version;
}

describe("a member with a failing disk", () => {
  it("stops at its first failed write, and the others lose nothing", async () => {
    if (!mayUseAsRoot("a failing disk", ["strace", "strace"])) return;
    const ensemble = await EnsembleProcesses.start(3);
    const client = await connect(ensemble.urls);
    await client.create("/n", null);
    await write(client, "/n", 20);
    const leader = await ensemble.leader();
    const log = `${ensemble.folder}/strace`;
    const pid = String(leader.process.child.pid);
    const tracer = spawn("strace", [
      "-f",
      "-qq",
      "-o",
      log,
      "-e",
      "trace=fdatasync,fsync,pwrite64",
      "-e",
      "inject=fdatasync,fsync,pwrite64:error=EIO",
      "-p",
      pid,
    ]);
    cleanUps.push(() => tracer.kill("SIGKILL"));
    const [version] = await Promise.all([write(client, "/n", 200), leader.process.exited]);
    expect(version).toBe(220);
    expect(run("cat", log)).toContain("INJECTED");
    expect(leader.process.err).toContain("EIO");
    expect((await client.get("/n", { linearizable: true })).stat.version).toBe(220);
    await client.close();
  });

  it("stops when its disk is full, and works again when there is space", async () => {
    if (!mayUseAsRoot("a full disk", ["mount", "mount"])) return;
    const ensemble = await EnsembleProcesses.start(3);
    const client = await connect(ensemble.urls);
    await client.create("/n", null);
    const full = await ensemble.follower();
    full.process.child.kill("SIGTERM");
    await full.process.exited;
    const room = `${ensemble.folder}/room`;
    mkdirSync(room);
    run("mount", "-t", "tmpfs", "-o", "size=256k", "tmpfs", room);
    cleanUps.push(() => run("umount", "-l", room));
    run("cp", "-a", `${full.data}/.`, room);
    const small: MemberProcess = { ...full, data: room };
    await ensemble.restart(small);
    const big = "x".repeat(20_000);
    for (let at = 0; at < 40; at++) await client.set("/n", big);
    expect(await small.process.exited).toBe(1);
    expect(small.process.err).toContain("ENOSPC");
    run("mount", "-o", "remount,size=64m", room);
    await ensemble.restart(small);
    await write(client, "/n", 5);
    await until(async () => (await connectedZxid(small.url)) >= client.zxid);
    await client.close();
  });
});

async function connectedZxid(url: string): Promise<number> {
  const reader = await connect(url, { readOnly: true });
  await reader.get("/");
  const { zxid } = reader;
  await reader.close();
  return zxid;
}

describe("a power cut", () => {
  it("at any moment loses no acknowledged write", async () => {
    if (!mayUseAsRoot("a power cut", ["mkfs.ext4", "e2fsprogs"], ["mount", "mount"])) return;
    const folder = temporaryFolder("power");
    const image = `${folder}/image`;
    const mounted = `${folder}/mounted`;
    mkdirSync(mounted);
    run("truncate", "-s", "64M", image);
    run("mkfs.ext4", "-q", "-F", image);
    const cuts = sized(3, 20);
    let version = -1;
    for (let cut = 0; cut <= cuts; cut++) {
      run("mount", "-o", "loop", image, mounted);
      cleanUps.push(() => run("sh", "-c", `umount -l ${mounted} 2>/dev/null || true`));
      const hub = new Process(process.execPath, [
        command,
        "serve",
        "--data",
        `${mounted}/data`,
        "--listen",
        "127.0.0.1:0",
        "--log-level",
        "error",
      ]);
      const [, url = ""] = await hub.printed(/copse serves (ws:\S+)\/v1/);
      const client = await connect(url);
      if (cut === 0) await client.create("/n", null);
      else
        expect(
          (await client.get("/n", { linearizable: true })).stat.version,
        ).toBeGreaterThanOrEqual(version);
      version = (await client.get("/n")).stat.version;
      let isOver = false;
      const writing = (async () => {
        while (!isOver) version = (await client.set("/n", `${version}`)).version;
      })().catch(() => {});
      const from = version;
      await until(async () => version > from + 30);
      // The next start finds only what is on the device now, without the page cache.
      const acknowledged = version;
      run("cp", "--sparse=always", image, `${image}.cut`);
      isOver = true;
      await hub.kill9();
      void client.close();
      await writing;
      version = acknowledged;
      run("umount", "-l", mounted);
      run("mv", `${image}.cut`, image);
    }
  });
});

describe("certificates", () => {
  it("prove a member's name: one with another name is refused", async () => {
    const authority = new CertificateAuthority();
    const flagsOf = (name: string): string[] => {
      const { key, cert, ca } = authority.sign(name);
      return ["--peer-tls-cert", cert, "--peer-tls-key", key, "--peer-tls-ca", ca];
    };
    const ensemble = await EnsembleProcesses.start(3, {
      flagsOf: (id) => flagsOf(`copse-member-${id}`),
    });
    const client = await connect(ensemble.urls);
    await client.create("/n", "1");
    const masked = await ensemble.follower();
    await masked.process.kill9();
    ensemble.flagsOf = () => flagsOf("copse-member-9");
    await ensemble.restart(masked);
    await until(async () =>
      ensemble.members.some(({ process }) =>
        process.err.includes("its certificate is that of member 9"),
      ),
    );
    expect((await fetch(`http://127.0.0.1:${masked.port}/readyz`)).status).toBe(503);
    await client.set("/n", "2");
    await client.close();
  });
});
