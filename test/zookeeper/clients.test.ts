/** Programs for ZooKeeper work on a hub of copse. */
// @module-tag ci

import { readFileSync } from "node:fs";
import { type Copse, connect } from "@copse/client";
import { lock, tryLock, withLock } from "@copse/recipes/lock";
import { afterEach, describe, expect, it } from "vitest";
import { startZooKeeper } from "../conformance/zookeeper-server.ts";
import { launch } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { leading } from "../support/leading.ts";
import { mayInstall } from "../support/machine.ts";
import { serveModulePage } from "../support/module-page.ts";
import {
  freePort,
  killAll,
  Process,
  root,
  type ServedHub,
  serve,
  until,
} from "../support/processes.ts";
import { isFull } from "../support/sizes.ts";
import { hasCurator, runJava } from "./java.ts";

afterEach(killAll);

interface ZookeeperHub extends ServedHub {
  readonly zookeeper: string;
}

async function serveZookeeper(...flags: string[]): Promise<ZookeeperHub> {
  const zookeeper = `127.0.0.1:${await freePort()}`;
  const [data, port] = [temporaryFolder("zookeeper"), await freePort()];
  const hub = await serve(data, port, "--zookeeper-listen", zookeeper, ...flags);
  return { ...hub, zookeeper };
}

const python = ["/usr/lib/python3/dist-packages/kazoo/client.py"];

const hasKazoo = mayInstall("kazoo", python, "python3-kazoo");
/** Only `test:full` starts Java. */
const withJava = it.runIf(isFull && hasKazoo && hasCurator());

const runPython = (script: string, ...args: string[]): Process =>
  new Process("/usr/bin/python3", [`${import.meta.dirname}/${script}`, ...args]);

declare const turnsTaken: [token: number, turn: number][];

const turnsOfPage = (hub: string, path: string, count: number): string => `
  import { connect } from "copse/client";
  import { withLock } from "copse/recipes/lock";
  const copse = await connect(${JSON.stringify(hub)});
  const taken = [];
  while (taken.length < ${count})
    await withLock(copse, ${JSON.stringify(path)}, { naming: "curator" }, async ({ token, guard }) => {
      const turn = Number((await copse.get("/turn")).data) + 1;
      taken.push([token, turn]);
      await copse.set("/turn", String(turn), { guard });
    });
  globalThis.turnsTaken = taken;
`;

describe("on a hub", () => {
  it.runIf(hasKazoo)("[Z5] kazoo works with all its recipes", async () => {
    const hub = await serveZookeeper();
    const run = runPython("recipes.py", hub.zookeeper);
    expect([await run.exited, run.err]).toEqual([0, ""]);
    expect(run.out.match(/^works: /gm)).toHaveLength(14);
    const copse = await connect(hub.url);
    expect((await copse.get("/watched")).data).toBe("1");
    await copse.close();
  });

  it.runIf(hasKazoo)("[Z31] kazoo takes a lock whose folder has gone since it looked", async () => {
    const hub = await serveZookeeper();
    const copse = await connect(hub.url);
    const run = await withLock(copse, "/locks/key", {}, async () => {
      const started = runPython("late_lock.py", hub.zookeeper);
      await started.printed(/looked/);
      return started;
    });
    // The hub then forgets the folder, as it does after many other locks.
    await copse.delete("/locks/key");
    run.child.stdin!.end("\n");
    expect([await run.exited, run.err]).toEqual([0, ""]);
    await copse.close();
  });

  it.runIf(hasKazoo)(
    "the guide's class for kazoo and copse's default names exclude each other",
    async () => {
      const guide = readFileSync(`${root}/apps/docs/operating/zookeeper.md`, "utf8");
      const hub = await serveZookeeper();
      const copse = await connect(hub.url);
      const held = await lock(copse, "/locks/key");
      const run = runPython("held_lock.py", hub.zookeeper, /class SharedLock[^`]*/.exec(guide)![0]);
      expect((await run.printed(/tried (\w+)\n/))[1]).toBe("False");
      await held.close();
      await run.printed(/holds/);
      expect(await tryLock(copse, "/locks/key")).toBeNull();
      run.child.stdin!.end("\n");
      expect([await run.exited, run.err]).toEqual([0, ""]);
      await copse.close();
    },
  );

  /** Each of the two comes first once. Returns what the second has got. */
  async function besideCopse(
    start: (zookeeper: string) => Process,
    take: (
      copse: Copse,
      path: string,
      options: { waitMs?: number },
    ) => Promise<{ close(): Promise<void> }> = lock,
  ): Promise<unknown[]> {
    const hub = await serveZookeeper();
    const copse = await connect(hub.url);
    const got = async (run: Process) => (await run.printed(/got (\w+)\n/, 60_000))[1];
    const held = await take(copse, "/locks/key", {});
    const second = start(hub.zookeeper);
    const theirs = await got(second);
    second.child.stdin!.end("\n");
    await second.exited;
    await held.close();
    expect(await got(start(hub.zookeeper))).toBe("True");
    const ours = await take(copse, "/locks/key", { waitMs: 0 }).catch(({ code }) => code);
    await copse.close();
    return [theirs, ours];
  }

  it.runIf(hasKazoo).each(["Lock", "ReadLock"])(
    "[L24] kazoo's %s never holds beside copse's",
    async (kind) => {
      expect(await besideCopse((at) => runPython("other_names.py", at, kind))).toEqual([
        "refused",
        "BAD_ARGUMENTS",
      ]);
    },
  );

  it.runIf(hasKazoo)("[L24] kazoo's Election never leads beside copse's", async () => {
    const start = (at: string) => runPython("other_names.py", at, "Election");
    expect(await besideCopse(start, leading)).toEqual(["refused", "BAD_ARGUMENTS"]);
  });

  withJava(
    "[L24] Curator's latch never leads beside copse's election",
    { tags: "full" },
    async () => {
      const start = (at: string) => runJava(`${import.meta.dirname}/OtherNames.java`, at, "latch");
      for (const naming of ["copse", "curator"] as const)
        expect(
          await besideCopse(start, (copse, at, options) =>
            leading(copse, at, { ...options, naming }),
          ),
        ).toEqual(["False", "TIMEOUT"]);
    },
  );

  it.runIf(hasKazoo)("[L24] ZooKeeper's clients don't refuse each other", async () => {
    const hub = await serveZookeeper();
    await runPython("other_names.py", hub.zookeeper, "Lock").printed(/got True/);
    const guide = readFileSync(`${root}/apps/docs/operating/zookeeper.md`, "utf8");
    const run = runPython("held_lock.py", hub.zookeeper, /class SharedLock[^`]*/.exec(guide)![0]);
    expect((await run.printed(/tried (\w+)\n/))[1]).toBe("True");
  });

  withJava("[L24] Curator's locks never hold beside copse's", { tags: "full" }, async () => {
    const beside = (kind: string) =>
      besideCopse((at) => runJava(`${import.meta.dirname}/OtherNames.java`, at, kind));
    expect(await beside("mutex")).toEqual(["False", "TIMEOUT"]);
    expect(await beside("write")).toEqual(["refused", "BAD_ARGUMENTS"]);
    expect(await beside("semaphore")).toEqual(["refused", "BAD_ARGUMENTS"]);
  });

  withJava("Curator works with its recipes", { tags: "full" }, async () => {
    const hub = await serveZookeeper();
    const run = runJava(`${import.meta.dirname}/Recipes.java`, hub.zookeeper);
    expect([await run.exited, run.err]).toEqual([0, ""]);
    expect(run.out.match(/^works: /gm)).toHaveLength(10);
  });

  withJava(
    "[Z13] a cache of Curator continues beside names with an emoji",
    { tags: "full" },
    async () => {
      const hub = await serveZookeeper();
      const copse = await connect(hub.url);
      await copse.create("/app/😀/below", null, { parents: true });
      await copse.create("/app/a");
      const run = runJava(`${import.meta.dirname}/Cached.java`, hub.zookeeper, "/app");
      await run.printed(/complete\n/);
      await copse.create("/app/b😀");
      await copse.set("/app/b😀", "1");
      await copse.create("/app/b");
      await run.printed(/\/app\/b\n/);
      run.child.stdin?.end();
      expect([await run.exited, run.err]).toEqual([0, ""]);
      expect(run.out).toBe("/app\n/app/a\ncomplete\n/app/b\n");
      await copse.close();
    },
  );

  withJava(
    "[Z11] a multi with each kind of znode has ZooKeeper's results",
    { tags: "full" },
    async () => {
      const [hub, real] = await Promise.all([serveZookeeper(), startZooKeeper(3_600_000)]);
      const [own, wanted] = [hub.zookeeper, `127.0.0.1:${real.port}`].map((server) =>
        runJava(`${import.meta.dirname}/Kinds.java`, server),
      );
      expect([await own!.exited, await wanted!.exited, own!.err]).toEqual([0, 0, ""]);
      expect(own!.out).toContain("15 /container true\n");
      expect(own!.out).toBe(wanted!.out);
    },
  );

  withJava("[Z20] zkCli works with its commands", { tags: "full" }, async () => {
    const hub = await serveZookeeper();
    const main = "org.apache.zookeeper.ZooKeeperMain";
    const run = runJava(main, "-waitforconnection", "-server", hub.zookeeper);
    const commands = [
      ...["ls /", "create /z one", "get /z", "set /z two", "create -e -s /z/e-", "ls -s /z"],
      ...["create -c /c", "create -t 5000 /ttl x", "setAcl /z world:anyone:cdrwa", "getAcl /z"],
      ...["setquota -n 5 /z", "setquota -N 9 /z", "listquota /z", "delquota -n /z"],
      ...[
        "listquota /z",
        "delquota /z",
        "listquota /z",
        "sync /z",
        "getEphemerals",
        "deleteall /z",
        "get /z",
        "config",
        "quit",
      ],
    ];
    run.child.stdin?.end(`${commands.join("\n")}\n`);
    expect(await run.exited).toBe(0);
    for (const line of [
      ...["[copse, zookeeper]", "Created /z", "one", "Created /z/e-0000000000"],
      ...["dataVersion = 1", "numChildren = 1", "Created /c", "Created /ttl", "Sync is OK"],
      "Output quota for /z count=5,bytes=-1=;byteHardLimit=-1;countHardLimit=9",
      "Output quota for /z count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=9",
      "Output stat for /z count=2,bytes=3",
      "quota for /z does not exist.",
      "[/z/e-0000000000]",
    ])
      expect(`${run.out}\n${run.err}`.split("\n")).toContain(line);
    expect(run.err).toContain("Node does not exist: /z");
  });

  withJava(
    "one lock queue has clients of kazoo, Curator and Chromium, with rising tokens",
    { tags: "full" },
    async () => {
      const hub = await serveZookeeper();
      const copse = await connect(hub.url);
      await copse.create("/turn", "0");
      const each = 100;
      const [path, turns] = ["/shared/lock", `${each}`];
      const served = await serveModulePage(turnsOfPage(hub.url, path, each));
      const page = await (await launch()).newPage();
      const others = await withLock(copse, path, { naming: "curator" }, async () => {
        const started = [
          runPython("turns.py", hub.zookeeper, path, turns),
          runJava(`${import.meta.dirname}/Turns.java`, hub.zookeeper, path, turns),
        ];
        await page.goto(served.url);
        await until(async () => (await copse.children(path)).children.length === 4);
        return started;
      });
      await page.waitForFunction(() => typeof turnsTaken === "object", null, { timeout: 120_000 });
      const seen = await page.evaluate(() => turnsTaken);
      for (const other of others) {
        expect([await other.exited, other.err]).toEqual([0, ""]);
        for (const [, token, turn] of other.out.matchAll(/(\d+) (\d+)/g))
          seen.push([Number(token), Number(turn)]);
      }
      seen.sort(([, one], [, two]) => one - two);
      // No turn was lost or taken twice, and each token is greater than the one before.
      expect(seen.map(([, turn]) => turn)).toEqual(seen.map((_, at) => at + 1));
      expect(seen).toHaveLength(3 * each);
      for (const [at, [token]] of seen.entries())
        if (at > 0) expect(token).toBeGreaterThan(seen[at - 1]![0]);
      await page.close();
      await served.close();
      await copse.close();
    },
  );
});
