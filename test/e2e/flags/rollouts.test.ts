/** Subscribers and rollouts with real members, edges, workers and the command. */
// @module-tag ci

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { openReader } from "@copse/client/reader";
import { subscribers } from "@copse/client/subscribers";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { startEdge } from "../../support/edge.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  Process,
  root,
  type ServedHub,
  serve,
  until,
} from "../../support/processes.ts";
import type { Message } from "../../support/raw-client.ts";
import { sampled } from "../../support/sizes.ts";

const clients: Copse[] = [];

async function page(url: string, path: string, name = "page"): Promise<ReturnType<Copse["store"]>> {
  const client = await connect(url, { name, readOnly: true });
  clients.push(client);
  // An edge may not have the znode yet.
  await client.sync();
  const store = client.store(path, { rollout: canaries({ errors: false }) });
  store.subscribe(() => {});
  await store.ready();
  return store as never;
}

const json = async (url: string, ...args: string[]): Promise<Message> =>
  JSON.parse((await copse(url, "-o", "json", ...args)).out);

afterEach(() => Promise.all(clients.splice(0).map((client) => client.close())));

describe("all members and edges", () => {
  afterEach(killAll);

  it("[Y1] [Y7] [I2] [I4] [I8] answer through any of them, and one that hangs is named", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const upper = await startEdge([ensemble.peerAddress("2")], "--id", "upper");
    const lower = await startEdge([upper.peer], "--id", "lower");
    const urls = [...ensemble.urls, upper.url, lower.url];
    const [first] = urls as [string];
    await copse(first, "create", "/shop", "old");
    const stores = await Promise.all(urls.map((url, at) => page(url, "/shop", `page ${at}`)));
    stores[4]!.reject(new Error("blank\u001b[2J"));
    void clients[4]!
      .watch("/shop")
      .next()
      .catch(() => {});
    await clients[4]!.sync();
    for (const url of [first, lower.url])
      expect(await json(url, "subscribers", "/shop")).toMatchObject({
        total: 5,
        current: 4,
        rejected: 1,
        missing: [],
      });
    expect((await copse(first, "subscribers", "/shop")).out).toMatch(
      /^\/shop has version 0 and 5 subscribers\n {2}4 current .*\n {2}1 rejected .*\nreasons:\n {2}1 × Error: blank\\u001b\[2J\n +page 4 \(127\.0\.0\.1\)\n$/,
    );
    const waiting = (share: string): ReturnType<typeof copse> =>
      copse(first, "subscribers", "/shop", "--until", share, "--wait", "10ms");
    expect([(await waiting("80%")).code, await waiting("95%")]).toMatchObject([
      0,
      { code: 7, err: "copse: 95 % was not reached: 4 of 5 have this version\n" },
    ]);

    const sessions = (await json(first, "session", "list")) as Message[];
    const readers = sessions.filter(({ name }) => /^page/.test(name));
    expect(readers).toHaveLength(5);
    const operator = await connect(upper.url);
    clients.push(operator);
    expect(await operator.watchers("/shop")).toHaveLength(1);
    await until(async () => (await json(first, "member", "list"))["edges"]?.length === 2);
    expect(await copse(first, "hash")).toMatchObject({
      code: 0,
      out: expect.stringMatching(/edge-lower +\w{8}/),
    });
    const far = clients.find((_, at) => at === 2)!;
    const ended = new Promise((resolve) => far.onState(resolve));
    const { readers: listed } = await operator.sessions();
    for (const { id, name } of listed) if (name?.startsWith("page")) await operator.endSession(id);
    await ended;

    lower.process.child.kill("SIGSTOP");
    // At once, and not by a command: an edge is missing only until its link times out.
    expect((await subscribers(operator, "/shop")).missing).toEqual(["edge-lower"]);
    lower.process.child.kill("SIGCONT");
    await ensemble.members[2]!.process.kill9();
    expect(await waiting("1%")).toMatchObject({
      code: 7,
      err: expect.stringMatching(/no answer from 3/),
    });
  });

  it("[Y1] [Y15] answer through etcd", { tags: "full" }, async () => {
    if (!hasEtcd("rollouts on etcd")) return;
    vi.stubEnv("COPSE_ORDER", "etcd");
    const ensemble = await EnsembleProcesses.start(3).finally(() => vi.unstubAllEnvs());
    const [first] = ensemble.urls as [string];
    await copse(first, "create", "/shop", "old");
    await Promise.all(ensemble.urls.map((url) => page(url, "/shop")));
    expect(await json(first, "subscribers", "/shop")).toMatchObject({ current: 3, missing: [] });
    const rollout = await copse(
      first,
      "set",
      "/shop",
      "new",
      "--rollout",
      "--hold",
      "1s",
      "--steps",
      "1",
    );
    expect(rollout).toMatchObject({ code: 0, out: expect.stringContaining("1 of 3 subscribers") });
  });
});

describe("the command", () => {
  const folder = temporaryFolder("rollouts");
  const audit = join(folder, "audit.log");
  let hub: ServedHub;

  beforeAll(async () => {
    hub = await serve(join(folder, "data"), await freePort(), "--audit-file", audit);
  });
  afterAll(killAll);

  const driving = (path: string): Process =>
    new Process(process.execPath, [
      command,
      "--url",
      hub.url,
      "set",
      path,
      "new",
      "--rollout",
      "--why",
      "a try",
    ]);

  /** @param effect code that runs when the worker gets the value "new" */
  async function workers(path: string, count: number, effect: string): Promise<Process[]> {
    const script = `
      import { connect } from "copse/client";
      import { canaries } from "copse/client/canary";
      const store = (await connect("${hub.url}")).store("${path}", { rollout: canaries() });
      store.subscribe((value) => { console.log(value); if (value === "new") { ${effect} } });`;
    await copse(hub.url, "create", path, "old");
    const options = { cwd: join(root, "test") };
    const all = Array.from(
      { length: count },
      () => new Process(process.execPath, ["--input-type=module", "-e", script], options),
    );
    await Promise.all(all.map((worker) => worker.printed(/old/)));
    return all;
  }

  it("[Y15] [Y21] [Y12] applies a folder in steps, and creates and deletes at the promotion", async () => {
    const files = join(folder, "config");
    mkdirSync(files);
    writeFileSync(join(files, "shop.json"), '{"locale":"en-GB"}');
    writeFileSync(join(files, "gone.json"), "1");
    await copse(hub.url, "history", "on", "/config");
    await copse(hub.url, "apply", files, "--to", "/config");
    const next = join(folder, "next");
    mkdirSync(next);
    writeFileSync(join(next, "shop.json"), '{"locale":"de-DE"}');
    writeFileSync(join(next, "added.json"), "2");
    const stores = await Promise.all([1, 2, 3].map(() => page(hub.url, "/config/shop")));
    const apply = [
      "apply",
      next,
      "--to",
      "/config",
      "--prune",
      "--hold",
      "600ms",
      "--why",
      "German prices",
    ];
    expect(await copse(hub.url, ...apply)).toMatchObject({
      code: 2,
      err: "copse: --hold needs --rollout\n",
    });
    const { code, out, err } = await copse(hub.url, ...apply, "--rollout", "--steps", "1,100");
    expect(out).toMatch(
      /^1 %: 1 of 3 subscribers have it\n(.*\n)*100 %: 2 of 3 .*\n(.*\n)*promoted after \d+ s\ndeleted \/config\/gone\n/,
    );
    expect([code, err]).toEqual([
      0,
      expect.stringContaining("/config/added has no canary: it is created at the promotion"),
    ]);
    await until(async () => stores.every((store) => String(store.get()).includes("de-DE")));
    const lines = await until(async () => {
      const all = readFileSync(audit, "utf8")
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line));
      const own = all.filter(({ why, op }) => why === "German prices" && op !== "rolloutStep");
      return own.length === 2 && own;
    });
    expect(lines.map(({ op }) => op)).toEqual(["rollout", "multi"]);
  });

  it.each(
    sampled([
      ["an exception", "/thrown", 'setTimeout(() => { throw new TypeError("no pool"); });', 1],
      ["a rejection", "/rejected", 'Promise.reject(new TypeError("no pool"));', 1],
      [
        "a rejection that the worker handles",
        "/handled",
        'process.on("unhandledRejection", () => {}); setTimeout(() => Promise.reject(new TypeError("no pool")));',
        null,
      ],
    ]),
  )(
    "[Y17] [Y21] withdraws a value that causes %s, which reaches one of three workers",
    async (_, path, effect, exit) => {
      const all = await workers(path, 3, effect);
      const { code, out } = await copse(
        hub.url,
        "set",
        path,
        "new",
        "--rollout",
        "--hold",
        "3s",
        "--steps",
        "1",
      );
      expect(out).toMatch(
        /\n {4}1 with it, 0 without: uncaught TypeError: no pool\n(.*\n)?withdrawn after \d+ s: 1 worker .* while it had the value, and none of the 2 others.*\n {2}1 × TypeError: no pool\n$/,
      );
      const reached = all.filter((worker) => worker.out.includes("new"));
      expect(code).toBe(7);
      await expect.poll(() => reached.map(({ child }) => child.exitCode)).toEqual([exit]);
      expect(readFileSync(audit, "utf8")).not.toContain("no pool");
      await Promise.all(all.map((worker) => worker.kill9()));
    },
  );

  it("[Y21] ends with 130 after Ctrl-C, 7 after copse withdraw, and 4 after a direct write", {
    tags: "full",
  }, async () => {
    await copse(hub.url, "create", "/title", "old");
    expect(await copse(hub.url, "set", "/title", "new", "--rollout")).toMatchObject({
      code: 7,
      out: expect.stringContaining("/title has no participants"),
    });
    const store = await page(hub.url, "/title");
    const ends = [
      [130, "old", async (driver: Process) => void driver.child.kill("SIGINT")],
      [7, "old", () => copse(hub.url, "withdraw", "/title", "--why", "not today")],
      [
        4,
        "mine",
        async () =>
          expect((await copse(hub.url, "set", "/title", "mine")).err).toBe(
            "this has ended the rollout of /title\n",
          ),
      ],
    ] as const;
    for (const [code, value, end] of ends) {
      const driver = driving("/title");
      await driver.printed(/1 %: 1 of 1/);
      if (code === 7) {
        expect((await copse(hub.url, "rollouts")).out).toMatch(
          /\n\/title +[\d.]+ % +1 +no trouble .* \d+ s in step 1 of 3 +copse.* +a try\n/,
        );
        expect((await copse(hub.url, "set", "/title", "other", "--rollout")).code).toBe(4);
      }
      await end(driver);
      expect(await driver.exited).toBe(code);
      if (code === 7) expect(driver.out).toMatch(/has withdrawn it \(copse.*: not today\)\n/);
      await until(async () => store.get() === value);
    }
  });

  it("[Y24] ends the rollout of an earlier apply if the folder is reverted, and names any other", async () => {
    const files = join(folder, "reverted");
    const write = (text: string): void => writeFileSync(join(files, "a.txt"), text);
    mkdirSync(files);
    write("old");
    const apply = ["apply", files, "--to", "/reverted", "--on-drift", "overwrite"];
    await copse(hub.url, ...apply);
    const store = await page(hub.url, "/reverted/a");
    write("new");
    const applying = new Process(process.execPath, [
      command,
      "--url",
      hub.url,
      ...apply,
      "--rollout",
      "--hold",
      "1m",
    ]);
    await applying.printed(/1 of 1/);
    write("old");
    expect((await copse(hub.url, ...apply, "--why", "revert")).err).toContain(
      "this ends the rollout of /reverted/a",
    );
    expect(await applying.exited).toBe(7);
    const driver = driving("/reverted/a");
    await driver.printed(/1 of 1/);
    expect((await copse(hub.url, ...apply)).err).toMatch(
      /warning: the rollout of \/reverted\/a by .*\(a try\) goes on/,
    );
    await until(async () => store.isCanary);
    driver.child.kill("SIGINT");
  });

  it("[Y13] that is killed leaves its canary for 10 s", { tags: "full" }, async () => {
    await copse(hub.url, "create", "/orphan", "old");
    const store = await page(hub.url, "/orphan");
    const driver = driving("/orphan");
    await until(async () => store.isCanary);
    await driver.kill9();
    const killedAt = performance.now();
    await until(async () => store.get() === "old");
    expect(performance.now() - killedAt).toBeLessThan(13_000);
  });
});

it("a step counts the subscribers that can't take part", { tags: "full" }, async () => {
  const hub = await serve(temporaryFolder("outside"), await freePort());
  await copse(hub.url, "create", "/shop", "1");
  await page(hub.url, "/shop");
  for (let count = 0; count < 20; count++) {
    clients.push(await connect(hub.url, { readOnly: true }));
    const store = clients.at(-1)!.store("/shop");
    store.subscribe(() => {});
    await store.ready();
  }
  const { out, err } = await copse(
    hub.url,
    "set",
    "/shop",
    "2",
    "--rollout",
    "--steps",
    "50",
    "--hold",
    "600ms",
  );
  expect(err).toContain("20 of 21 subscribers of /shop can't take part");
  expect(out).toContain("50 %: 1 of 21 subscribers have it\n");
  await hub.process.kill9();
});

it("[Y25] a bad value reaches 2 of 20 readers, and a good value reaches all", async () => {
  const hub = await serve(temporaryFolder("readers"), await freePort());
  await copse(hub.url, "create", "/shop", "old");
  const readers = Array.from({ length: 20 }, () => openReader(hub.url));
  const stores = readers.map((reader) =>
    reader.store("/shop", { rollout: canaries({ errors: false }) }),
  );
  let harmed = 0;
  for (const store of stores)
    store.subscribe((text) => {
      if (text === "bad") throw new Error(`page ${++harmed} is blank`);
    });
  await expect.poll(() => json(hub.url, "subscribers", "/shop")).toMatchObject({ current: 20 });
  const tryOut = (text: string, hold: string) =>
    copse(hub.url, "set", "/shop", text, "--rollout", "--steps", "0.001", "--hold", hold);
  expect(await tryOut("bad", "1m")).toMatchObject({ code: 7, err: "" });
  expect(harmed).toBe(2);
  const good = tryOut("good", "2s");
  // A reader that closes is no crash.
  await until(async () => stores.some(({ isCanary }) => isCanary));
  await readers[stores.findIndex(({ isCanary }) => isCanary)]!.close();
  expect(await good).toMatchObject({ code: 0, out: expect.not.stringContaining("lost") });
  await expect.poll(() => stores.filter((store) => store.get() === "good").length).toBe(19);
  await Promise.all(readers.map((reader) => reader.close()));
  await hub.process.kill9();
});
