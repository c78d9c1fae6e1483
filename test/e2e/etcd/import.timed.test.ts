// @module-tag full

import { execFileSync } from "node:child_process";
import { afterEach, describe, expect, it } from "vitest";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, serve } from "../../support/processes.ts";

const isHere = hasEtcd("an import from etcd");
afterEach(killAll);

describe.runIf(isHere)("an import from etcd", () => {
  it("has its keys as znodes, with their parents, and without keys with a lease", async () => {
    const etcd = await EtcdProcesses.start(1);
    const put = (key: string, value: string, ...flags: string[]): string =>
      execFileSync("etcdctl", ["--endpoints", etcd.endpoints, "put", ...flags, "--", key, value], {
        env: { ...process.env, ETCDCTL_API: "3" },
        encoding: "utf8",
      });
    for (let at = 0; at < 50; at++) put(`/app/many/${at}`, "x".repeat(at));
    put("/app/web", '{"theme":"dark"}');
    put("app/plain", "without a slash");
    put("/apple", "elsewhere");
    put("/app//odd", "no path");
    const granted = execFileSync(
      "etcdctl",
      ["--endpoints", etcd.endpoints, "lease", "grant", "600"],
      { env: { ...process.env, ETCDCTL_API: "3" }, encoding: "utf8" },
    );
    put("/app/here", "1", "--lease", /lease (\w+)/.exec(granted)![1]!);

    // Keys that are no text must not hide those after them.
    for (const name of [...Array.from({ length: 20 }, (_, at) => Buffer.of(0x80 + at)), "é"]) {
      const key = Buffer.concat([Buffer.from("/app/name-"), Buffer.from(name)]).toString("base64");
      const body = JSON.stringify({ key, value: "" });
      const [endpoint] = etcd.endpoints.split(",");
      const { status } = await fetch(`http://${endpoint}/v3/kv/put`, { method: "POST", body });
      expect(status).toBe(200);
    }

    const hub = await serve(temporaryFolder("from-etcd"), await freePort());
    const from = `etcd://${etcd.endpoints}/app`;
    const imported = await copse(hub.url, "import", "/copied/app", "--from", from);
    expect(imported).toMatchObject({
      code: 0,
      err: expect.stringMatching(/left out 21 keys .*"\/app\/\/odd".*imported 55 znodes/s),
    });
    const listed = async (path: string): Promise<string[]> =>
      (await copse(hub.url, "ls", path)).out.trimEnd().split("\n");
    expect(await listed("/copied/app")).toEqual(["many", "name-é", "plain", "web"]);
    expect(await listed("/copied/app/many")).toHaveLength(50);
    expect((await copse(hub.url, "get", "/copied/app/web")).out).toBe('{"theme":"dark"}\n');
    expect(await copse(hub.url, "import", "/a", "--from", "etcd://127.0.0.1:1/")).toMatchObject({
      code: 2,
    });
  });

  it("reads ten times the keys in about ten times the time", { tags: "full" }, async () => {
    const { endpoints } = await EtcdProcesses.start(1);
    const msOf = async (top: string, count: number): Promise<number> => {
      for (let from = 0; from < count; from += 100) {
        const success = Array.from({ length: 100 }, (_, at) => ({
          requestPut: { key: btoa(`/${top}/${from + at}`), value: btoa("x") },
        }));
        const body = JSON.stringify({ success });
        await (await fetch(`http://${endpoints}/v3/kv/txn`, { method: "POST", body })).text();
      }
      const began = performance.now();
      const from = `etcd://${endpoints}/${top}`;
      const { err } = await copse("ws://127.0.0.1:1", "import", "/a", "--from", from, "--dry-run");
      expect(err).toContain(`would import ${count + 1} znodes`);
      return Math.round(performance.now() - began);
    };
    const [few, many] = [await msOf("few", 10_000), await msOf("many", 100_000)];
    console.log(`10 000 keys: ${few} ms, 100 000 keys: ${many} ms`);
    expect(many / few).toBeLessThan(20);
  });
});
