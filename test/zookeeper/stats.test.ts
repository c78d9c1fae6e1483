/** A hub that begins with a snapshot of ZooKeeper has its stats, and continues its zxids. */
// @module-tag full

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { history } from "@copse/client/history";
import { afterEach, describe, expect, it } from "vitest";
import { hasZooKeeper, startZooKeeper } from "../conformance/zookeeper-server.ts";
import { temporaryFolder } from "../support/hub.ts";
import { copse, freePort, killAll, type ServedHub, serve } from "../support/processes.ts";
import {
  creating,
  deleting,
  granting,
  patientSession,
  type RawZookeeper,
  reading,
  setting,
  type Write,
} from "./raw.ts";

afterEach(killAll);

const op = { create: 1, delete: 2, getData: 4, setData: 5, setAcl: 7, children: 8, close: -11 };
const noHub = "ws://127.0.0.1:1";

/** Data and stat of each znode, as ZooKeeper's clients get them. */
async function contentsOf(raw: RawZookeeper, path: string): Promise<unknown[]> {
  const { body } = await raw.ask(op.getData, reading(path));
  const found: unknown[] = [path, body.buffer()];
  for (const size of "lllliiiliil") found.push(size === "l" ? body.long() : body.int());
  const names = (await raw.ask(op.children, reading(path))).body;
  for (const name of names.list(() => names.text()).sort())
    found.push(await contentsOf(raw, `${path}/${name}`));
  return found;
}

async function hubFrom(...source: string[]): Promise<[ServedHub, RawZookeeper]> {
  const data = join(temporaryFolder("stats"), "data");
  const imported = await copse(noHub, "import", "--data", data, "--from", ...source);
  expect(imported).toMatchObject({ code: 0, err: expect.stringContaining(`--data ${data}`) });
  const port = await freePort();
  const hub = await serve(data, await freePort(), "--zookeeper-listen", `127.0.0.1:${port}`);
  return [hub, await patientSession(port)];
}

it.each([
  [["--data", "new"], "--data needs --from"],
  [["/app", "--data", "new", "--from", "old"], "leave the path out"],
  [["--data", "new", "--from", "old", "--no-acls"], "cannot be used with"],
  [["--from", "old"], "missing required argument 'path'"],
])("import %j is refused", async (words, said) => {
  expect(await copse(noHub, "import", ...words)).toMatchObject({
    code: 2,
    err: expect.stringContaining(said),
  });
});

const acl =
  (scheme: string, id: string): Write =>
  (output) =>
    output.list([31], (perms) => {
      output.int(perms);
      output.text(scheme);
      output.text(id);
    });

describe.runIf(hasZooKeeper())("a snapshot of ZooKeeper", () => {
  it.each(["gz", "snappy"])(
    "has each stat and quota, from the server and from .%s files",
    async (method) => {
      // Only an ensemble has epochs, which make zxids larger than 32 bits.
      const zookeeper = await startZooKeeper(3_600_000, {
        ...{ standaloneEnabled: false, initLimit: 100, syncLimit: 100 },
        "server.1": `127.0.0.1:${await freePort()}:${await freePort()}`,
        "snapshot.compression.method": method,
      });
      const [raw, other] = [
        await patientSession(zookeeper.port),
        await patientSession(zookeeper.port),
      ];
      for (const path of ["/app", "/app/a", "/app/a-b", "/app/a/b", "/zookeeper/quota/app"])
        await raw.ask(op.create, creating(path, path === "/app" ? null : Buffer.of(255)));
      await raw.ask(
        op.create,
        creating("/zookeeper/quota/app/zookeeper_limits", Buffer.from("count=7,bytes=-1")),
      );
      await raw.ask(19, creating("/container", null, 4));
      await raw.ask(21, (output) => {
        creating("/ttl", null, 5)(output);
        output.long(600_000);
      });
      await other.ask(op.create, creating("/app/a/e", null, 1));
      // Snapshots are written meanwhile.
      const writes = Array.from({ length: 500 }, (_, at) => [
        raw.send(op.setData, setting("/app/a", `é${at}`)),
        raw.send(op.create, creating("/app/n-", null, 2)),
        raw.send(op.delete, deleting(`/app/n-${String(at).padStart(10, "0")}`)),
      ]);
      for (const _ of writes.flat()) await raw.next();
      await raw.ask(op.setAcl, granting("/app/a-b", 17));
      await other.ask(op.close);
      const wanted = await contentsOf(raw, "/app");
      const { zxid } = await raw.ask(op.getData, reading("/app"));
      expect(zxid).toBeGreaterThan(2 ** 32);

      const running =
        method === "gz" ? [await hubFrom(`zookeeper://127.0.0.1:${zookeeper.port}/`)] : [];
      await zookeeper.stop();
      const files = join(zookeeper.data, "version-2");
      expect(readdirSync(files).join()).toContain(`.${method}`);
      for (const [hub, moved] of [...running, await hubFrom(zookeeper.data)]) {
        expect(await contentsOf(moved, "/app")).toEqual(wanted);
        const client = await connect(hub.url);
        if (hub !== running[0]?.[0])
          expect([await client.exists("/container"), await client.exists("/ttl")]).toMatchObject([
            { container: true },
            { ttl: 600_000 },
          ]);
        expect(await client.quotas()).toMatchObject([{ path: "/app", softCount: 7 }]);
        if ((await client.exists("/copse/history/app")) === null)
          await client.create("/copse/history/app", "{}", { parents: true });
        const { path, stat } = await client.create("/app/n-", null, { sequential: true });
        expect([path, stat.czxid > zxid]).toEqual(["/app/n-0000000502", true]);
        expect((await history(client, path)).changes).toMatchObject([{ zxid: stat.czxid }]);
        await client.close();
      }
    },
  );

  it("keeps protected znodes closed, and an import names what it lacks", async () => {
    const zookeeper = await startZooKeeper(3_600_000, {
      skipACL: "yes",
      "authProvider.1": "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
    });
    const raw = await patientSession(zookeeper.port);
    await raw.ask(op.create, creating("/kafka", null, 0, acl("sasl", "kafka")));
    for (const path of ["/kafka/brokers", "/zookeeper/quota/kafka"])
      await raw.ask(op.create, creating(path, null));
    await raw.ask(
      op.create,
      creating("/zookeeper/quota/kafka/zookeeper_limits", Buffer.from("count=7,bytes=-1")),
    );
    await raw.ask(op.setAcl, granting("/", 17));
    const from = `zookeeper://127.0.0.1:${zookeeper.port}/`;
    const hub = await serve(temporaryFolder("stats"), await freePort());
    const { code, err } = await copse(hub.url, "import", "/old", "--from", from);
    expect(code).toBe(6);
    for (const words of [
      "copse setacl /old world:anyone:read,admin",
      "copse quota set /old/kafka --soft-count 7",
      "grants to sasl users need --zookeeper-jaas-file",
      "copse import --from SOURCE --data DIR",
      "pass --super",
    ])
      expect(err).toContain(words);
    const file = join(temporaryFolder("saved"), "zookeeper.snap");
    expect(await copse(noHub, "snapshot", "save", file, "--from", from)).toMatchObject({ code: 0 });
    const [, moved] = await hubFrom(from);
    expect((await moved.ask(op.getData, reading("/kafka"))).error).toBe(-102);
    expect((await moved.ask(op.getData, reading("/kafka/brokers"))).error).toBe(0);
  });

  it("is read in linear time from a log with many closed sessions", { tags: "full" }, async () => {
    const zookeeper = await startZooKeeper(3_600_000, { snapCount: 1_000_000 });
    const raw = await patientSession(zookeeper.port);
    for (let at = 0; at < 50_000; at++) raw.send(op.create, creating("/n-", null, 2));
    for (let at = 0; at < 50_000; at++) await raw.next();
    const clients = Array.from({ length: 20 }, async () => {
      for (let at = 0; at < 1_000; at++) await (await patientSession(zookeeper.port)).ask(op.close);
    });
    await Promise.all(clients);
    await zookeeper.stop();
    const began = performance.now();
    const { err } = await copse(noHub, "import", "/", "--from", zookeeper.data, "--dry-run");
    const ms = performance.now() - began;
    console.log(`20 000 closed sessions and 50 000 znodes: ${Math.round(ms)} ms`);
    expect([err, ms < 20_000]).toEqual([expect.stringContaining("would import 50001"), true]);
  });
});
