/**
 * Programs can move from ZooKeeper to copse: the tree is imported, and clients continue at the same
 * port.
 */
// @module-tag full

import { once } from "node:events";
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, describe, expect, it, vi } from "vitest";
import { hasZooKeeper, startZooKeeper } from "../conformance/zookeeper-server.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayInstall } from "../support/machine.ts";
import { command, copse, freePort, killAll, Process, serve, until } from "../support/processes.ts";
import { creating, deleting, granting, patientSession, type RawZookeeper, reading } from "./raw.ts";

afterEach(() => {
  vi.unstubAllEnvs();
  killAll();
});

const isHere =
  hasZooKeeper() &&
  mayInstall("kazoo", ["/usr/lib/python3/dist-packages/kazoo/client.py"], "python3-kazoo");

describe.runIf(isHere)("a program that used ZooKeeper", () => {
  it("continues when a hub with its data takes over the port", async () => {
    const zookeeper = await startZooKeeper(3_600_000);
    const at = `127.0.0.1:${zookeeper.port}`;
    const program = new Process("/usr/bin/python3", [`${import.meta.dirname}/moving.py`, at]);
    await program.printed(/count 3\n/);

    const hub = await serve(temporaryFolder("moved"), await freePort());
    const missing = await copse(hub.url, "import", "/", "--from", `zookeeper://${at}/`);
    expect(missing).toMatchObject({ code: 2, err: expect.stringContaining("ZOOKEEPER_AUTH") });
    vi.stubEnv("ZOOKEEPER_AUTH", "ann:secret");
    const from = `zookeeper://${at}/`;
    const counted = await copse(hub.url, "import", "/", "--from", from, "--dry-run");
    expect(counted).toMatchObject({
      code: 0,
      err: expect.stringMatching(/would import 8 znodes and leave out 1 ephemerals/),
    });
    const imported = await copse(
      hub.url,
      ...["import", "/", "--from", from, "--conflict", "overwrite"],
    );
    expect(imported).toMatchObject({ code: 0 });
    const client = await connect(hub.url, {
      auth: () => [{ scheme: "digest", credential: "ann:secret" }],
    });
    const { acl, stat } = await client.getAcl("/private");
    expect([acl[0]!.scheme, stat.version]).toEqual(["digest", 0]);
    expect((await client.get("/app/bytes")).bytes).toEqual(new Uint8Array([255, 0]));
    // The next number after those of ZooKeeper.
    const { path } = await client.create("/app/jobs/job-", "", { sequential: true });
    expect(path).toBe("/app/jobs/job-0000000002");
    // A second copy also has the newer sequence numbers.
    const raw = await patientSession(zookeeper.port);
    for (let at = 2; at < 1_500; at++) {
      await raw.ask(1, creating("/app/jobs/job-", null, 2));
      await raw.ask(2, (output) => {
        output.text(`/app/jobs/job-${String(at).padStart(10, "0")}`);
        output.int(-1);
      });
    }
    raw.socket.destroy();
    const second = await copse(
      hub.url,
      ...["import", "/app", "--from", `${from}app`, "--conflict", "overwrite"],
    );
    expect(second).toMatchObject({ code: 0 });
    const next = await client.create("/app/jobs/job-", "", { sequential: true });
    expect(next.path).toBe("/app/jobs/job-0000001500");
    await client.close();

    // The hub takes over the port. The program notices only that its session has expired.
    await zookeeper.stop();
    await hub.process.kill9();
    const again = await serve(
      temporaryFolder("moved"),
      await freePort(),
      ...["--zookeeper-listen", at],
    );
    const writer = await connect(again.url);
    await writer.create("/app/count", "7", { parents: true });
    await program.printed(/count 8\n/);
    await writer.close();
  });

  it("has its changes copied until the copy is stopped", async () => {
    const zookeeper = await startZooKeeper(3_600_000);
    const raw = await patientSession(zookeeper.port);
    await raw.ask(1, creating("/app", Buffer.from("0")));
    const hub = await serve(temporaryFolder("moved"), await freePort());
    const from = `zookeeper://127.0.0.1:${zookeeper.port}/app`;
    const follow = ["import", "/new/app", "--from", from, "--follow", "--url", hub.url];
    const copying = new Process("node", [command, ...follow]);
    await copying.printed(/following the changes/);
    const client = await connect(hub.url);
    for (let at = 0; at < 300; at++) {
      await raw.ask(1, creating("/app/n-", Buffer.from(`${at}`), 2));
      if (at % 2 === 0)
        await raw.ask(2, (output) => {
          output.text(`/app/n-${String(at).padStart(10, "0")}`);
          output.int(-1);
        });
    }
    copying.child.kill("SIGINT");
    expect(await copying.exited).toBe(0);
    expect(copying.out).toMatch(/^copied everything up to zxid 0x[\da-f]+\n$/);
    const { children } = await client.children("/new/app");
    expect(children).toHaveLength(150);
    expect((await client.get("/new/app/n-0000000299")).data).toBe("299");
    const next = await client.create("/new/app/n-", null, { sequential: true });
    expect(next.path).toBe("/new/app/n-0000000300");
    await client.close();
    raw.socket.destroy();
  });

  it("learns at once that no further changes can be copied", async () => {
    const zookeeper = await startZooKeeper(3_600_000);
    const hub = await serve(temporaryFolder("moved"), await freePort());
    const from = `zookeeper://127.0.0.1:${zookeeper.port}/`;
    const follow = ["import", "/new", "--from", from, "--follow", "--url", hub.url];
    const copying = new Process("node", [command, ...follow]);
    await copying.printed(/following the changes/);
    await zookeeper.stop();
    expect(await copying.exited).toBe(2);
    expect(copying.err).toContain("ZooKeeper can't be followed: the server closed the connection");
  });

  it("gets its data from the files of a server that can't start", async () => {
    const zookeeper = await startZooKeeper(3_600_000);
    const raw = await patientSession(zookeeper.port);
    const ask = async (...request: Parameters<RawZookeeper["ask"]>): Promise<void> =>
      expect((await raw.ask(...request)).error).toBe(0);
    for (const [flags, path] of ["/jobs", "/container", "/ephemeral"].entries())
      await ask(flags === 1 ? 19 : 1, creating(path, Buffer.from("x"), [0, 4, 1][flags]));
    await ask(21, (output) => {
      creating("/ttl", null, 5)(output);
      output.long(600_000);
    });
    for (let at = 0; at < 1_500; at++) {
      await ask(1, creating("/jobs/job-", Buffer.from(`${at}`), 2));
      if (at % 3 === 0)
        await ask(2, (output) => {
          output.text(`/jobs/job-${String(at).padStart(10, "0")}`);
          output.int(-1);
        });
    }
    const hubs = [0, 1].map(async () => serve(temporaryFolder("moved"), await freePort()));
    const [running, stopped] = await Promise.all(hubs);
    const from = `zookeeper://127.0.0.1:${zookeeper.port}/`;
    const take = (hub: string, source: string): ReturnType<typeof copse> =>
      copse(hub, "import", "/", "--from", source, "--conflict", "overwrite");
    expect(await take(running!.url, from)).toMatchObject({ code: 0 });
    raw.socket.destroy();
    await zookeeper.stop();
    const stoppedAt = Date.now();
    expect(await take(stopped!.url, zookeeper.data)).toMatchObject({
      code: 0,
      err: expect.stringContaining("imported 1003 znodes"),
    });
    const contents = await Promise.all(
      [running!, stopped!].map(async ({ url }) =>
        (await copse(url, "export", "/")).out.split("\n").slice(1, -2),
      ),
    );
    // Containers and TTLs are only in the files.
    const isLasting = (line: string): boolean => !/"path":"(ttl|container)"/.test(line);
    expect(contents[1]!.filter(isLasting)).toEqual(contents[0]!.filter(isLasting));
    expect(contents[1]!.filter((line) => !isLasting(line))).toEqual([
      expect.stringContaining('"container":true'),
      expect.stringContaining('"ttl":600000'),
    ]);
    expect(Number(/"mtime":(\d+)/.exec(contents[1]!.join())![1])).toBeLessThan(stoppedAt);

    const damages: Record<string, (bytes: Buffer, at: number) => Buffer> = {
      "/jobs/job-0000001499": (bytes, at) => bytes.fill(0, at, at + 1),
      // Another log follows this one.
      "/jobs/job-0000000100": (bytes, at) => bytes.subarray(0, at),
    };
    for (const [path, damage] of Object.entries(damages)) {
      const folder = temporaryFolder("damaged");
      cpSync(join(zookeeper.data, "version-2"), folder, { recursive: true });
      for (const name of readdirSync(folder)) {
        const file = join(folder, name);
        const bytes = readFileSync(file);
        // ZooKeeper takes snapshots at random. A late one would replace the damaged log.
        if (name.startsWith("snapshot.") && name !== "snapshot.0") rmSync(file);
        else if (bytes.includes(path)) writeFileSync(file, damage(bytes, bytes.indexOf(path)));
      }
      const to = path.replace("/jobs", "");
      const importing = ["import", to, "--from", folder];
      const missing = expect.stringMatching(
        /log\.\S+ is .*damaged: changes after zxid 0x\w+ are missing/,
      );
      expect(await copse(stopped!.url, ...importing)).toMatchObject({ code: 2, err: missing });
      expect(await copse(stopped!.url, ...importing, "--allow-incomplete")).toMatchObject({
        code: 0,
        err: missing,
      });
    }
  });

  it("gets logs without a snapshot, and the way to digests that ZooKeeper hides", async () => {
    const zookeeper = await startZooKeeper(3_600_000);
    const raw = await patientSession(zookeeper.port);
    const id = `ann:${"A".repeat(27)}=`;
    await raw.ask(1, (output) => {
      output.text("/shared");
      output.text("read by all");
      output.int(2);
      for (const [perms, ...identity] of [
        [1, "world", "anyone"],
        [31, "digest", id],
      ] as const) {
        output.int(perms);
        for (const part of identity) output.text(part);
      }
      output.int(0);
    });
    raw.socket.destroy();
    const hub = await serve(temporaryFolder("moved"), await freePort());
    const from = ["--from", `zookeeper://127.0.0.1:${zookeeper.port}/`];
    const masked = { code: 1, err: expect.stringContaining("ZOOKEEPER_AUTH=ann:PASSWORD") };
    expect(await copse(hub.url, "import", "/a", ...from)).toMatchObject(masked);
    expect(await copse(hub.url, "import", "--data", temporaryFolder("new"), ...from)).toMatchObject(
      masked,
    );

    const folder = temporaryFolder("only-logs");
    const isLog = (path: string): boolean => !path.includes("snapshot.");
    cpSync(join(zookeeper.data, "version-2"), folder, { recursive: true, filter: isLog });
    expect((await copse(hub.url, "import", "/a", "--from", folder)).code).toBe(0);
    expect((await copse(hub.url, "get", "/a/shared")).out).toContain("read by all");
  });

  it("gets the logs of dataLogDir without expired znodes, and no state with a gap", async () => {
    const logs = temporaryFolder("logs");
    const zookeeper = await startZooKeeper(50, { dataLogDir: logs });
    const raw = await patientSession(zookeeper.port);
    // Several logs and snapshots.
    for (let at = 0; at < 2_100; at++) raw.send(1, creating("/n-", null, 2));
    for (let at = 0; at < 2_100; at++) await raw.next();
    await raw.ask(19, creating("/container", null, 4));
    await raw.ask(1, creating("/container/child", null));
    await raw.ask(2, deleting("/container/child"));
    await raw.ask(21, (output) => {
      creating("/ttl", Buffer.from("old"), 5)(output);
      output.long(1);
    });
    for (const path of ["/container", "/ttl"])
      await until(async () => (await raw.ask(3, reading(path))).error !== 0);
    await raw.ask(1, creating("/ttl", Buffer.from("new")));
    await zookeeper.stop();
    const hub = await serve(temporaryFolder("moved"), await freePort());
    const importing = (...flags: string[]): ReturnType<typeof copse> =>
      copse(hub.url, "import", "/a", "--from", zookeeper.data, ...flags);
    expect(await importing()).toMatchObject({
      code: 2,
      err: expect.stringMatching(/has no log\.\* file.*--log-dir/),
    });
    expect(await importing("--log-dir", logs)).toMatchObject({ code: 0 });
    const client = await connect(hub.url);
    expect(await client.exists("/a/container")).toBeNull();
    const { data, stat } = await client.get("/a/ttl");
    expect([data, stat.ttl]).toEqual(["new", undefined]);
    await client.close();

    const filesOf = (folder: string): string[] =>
      readdirSync(join(folder, "version-2"))
        .sort((a, b) => Number(`0x${a.split(".")[1]}`) - Number(`0x${b.split(".")[1]}`))
        .map((name) => join(folder, "version-2", name));
    for (const file of [...filesOf(zookeeper.data).slice(1), filesOf(logs)[1]!]) rmSync(file);
    expect(await importing("--log-dir", logs, "--dry-run")).toMatchObject({
      code: 2,
      err: expect.stringMatching(/a log before log\.\w+ is missing/),
    });
  });

  it("has new ACLs copied, and deletions between two copies", async () => {
    const zookeeper = await startZooKeeper(3_600_000);
    const raw = await patientSession(zookeeper.port);
    for (const path of ["/app", "/app/closed", "/app/gone", "/app/gone/child", "/gone"])
      await raw.ask(1, creating(path, null));
    const hub = await serve(temporaryFolder("moved"), await freePort());
    const client = await connect(hub.url);
    await client.create("/own");
    const follow = async (meanwhile: () => Promise<unknown>): Promise<Process> => {
      const from = `zookeeper://127.0.0.1:${await freePort()},127.0.0.1:${zookeeper.port}/`;
      const flags = ["--from", from, "--follow", "--conflict", "overwrite", "--url", hub.url];
      const copying = new Process("node", [command, "import", "/", ...flags]);
      await copying.printed(/following the changes/);
      await meanwhile();
      copying.child.kill("SIGINT");
      expect([await copying.exited, copying.out]).toEqual([
        0,
        expect.stringContaining("everything"),
      ]);
      return copying;
    };
    await follow(() => raw.ask(7, granting("/app/closed", 17)));
    expect((await client.getAcl("/app/closed")).acl[0]!.perms).toEqual(["read", "admin"]);
    for (const path of ["/app/gone/child", "/app/gone", "/gone"]) await raw.ask(2, deleting(path));
    await raw.ask(7, granting("/app/closed", 31));
    await copse(hub.url, "setacl", "/app/closed", "world:anyone:rwcda");
    const { err } = await follow(async () => {});
    expect(err).toContain("deleted /app/gone: ZooKeeper no longer has it");
    expect(err).toContain("kept /own, which ZooKeeper does not have");
    expect((await client.children("/app")).children).toEqual(["closed"]);
    expect([await client.exists("/gone"), await client.exists("/own")]).toEqual([
      null,
      expect.anything(),
    ]);
    await client.close();
    raw.socket.destroy();
  });

  it("gets the reason if a source can't be read", async () => {
    const hub = await serve(temporaryFolder("moved"), await freePort());
    const mute = createServer((socket) => socket.resume().end());
    await once(mute.listen(0, "127.0.0.1"), "listening");
    const nobody = `zookeeper://127.0.0.1:${await freePort()}`;
    for (const [from, why] of [
      [nobody, "ECONNREFUSED"],
      [`zookeeper://127.0.0.1:${(mute.address() as AddressInfo).port}`, "does not answer"],
      [hub.url.replace("ws:", "zookeeper:"), "does not speak ZooKeeper's"],
      ["127.0.0.1:2181", "--from must be zookeeper://HOST:PORT/PATH"],
      [temporaryFolder("empty"), "there is no intact snapshot"],
    ] as const)
      expect(await copse(hub.url, "import", "/a", "--from", from)).toMatchObject({
        code: 2,
        err: expect.stringContaining(why),
      });
    mute.close();
  });
});
