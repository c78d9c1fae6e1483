/** `copse dev` runs a command beside its own hub, and applies the files that are saved. */
// @module-tag ci

import { execFileSync } from "node:child_process";
import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { startHub, temporaryFolder } from "../../support/hub.ts";
import { command, freePort, killAll, Process } from "../../support/processes.ts";

let app = "";
let port = "";
beforeEach(async () => {
  [app, port] = [temporaryFolder("app"), String(await freePort())];
});
afterEach(killAll);

function dev(args: readonly string[], env: object = {}): Process {
  const all = [command, "dev", "--port", port, "--apply", "config", ...args];
  return new Process(process.execPath, all, { cwd: app, env: { ...process.env, ...env } });
}

function save(name: string, text: string): void {
  const file = join(app, "config", name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

it("applies each save, and keeps what the save does not concern, also across a restart", async () => {
  for (const name of ["shop", "flags", "old/gone"]) save(`${name}.yaml`, "n: 1");
  const first = dev([]);
  const [, url] = await first.printed(/serves (\S+), the inspector is at http/);
  const client = await connect(url!);
  const read = async (name: string): Promise<unknown> =>
    JSON.parse((await client.get(`/config/${name}`)).data!).n;
  const becomes = (name: string, n: number) =>
    expect.poll(() => read(name), { timeout: 20_000 }).toBe(n);
  await client.set("/config/flags", '{"n":7}');
  for (const path of ["/config/old/gone", "/config/old"]) await client.delete(path);
  save("shop.yaml", "n: 2");
  await becomes("shop", 2);
  save("shop.yaml", "n: 3\nn: 4");
  await first.printed(/not applied: .*shop\.yaml\D+2/);
  save("new/deep.yaml", "n: 5");
  await becomes("new/deep", 5);
  expect([await read("shop"), await read("flags"), await client.exists("/config/old")]).toEqual([
    2,
    7,
    null,
  ]);
  first.child.kill("SIGINT");
  expect(await first.exited).toBe(0);

  save("shop.yaml", "n: 6");
  const second = dev([]);
  await second.printed(/serves/);
  expect([await read("shop"), await read("flags")]).toEqual([6, 7]);
  save("flags.yaml", "n: 1");
  await becomes("flags", 1);
  save(".shop.schema.json", '{"properties":{"n":{"maximum":9}}}');
  save("shop.yaml", "n: 10");
  await second.printed(/not applied: .*does not fit/);
  rmSync(join(app, "config/shop.yaml"));
  await second.printed(/\/config\/shop stays/);
  expect(await read("shop")).toBe(6);
  await client.close();
});

it("exits with the command's code, and leaves every other hub alone", async () => {
  const other = await startHub();
  save("shop.yaml", "n: 1");
  const code = "console.log(process.env.COPSE_URL, process.env.COPSE_TOKEN); process.exitCode = 42";
  const ran = dev(["--", process.execPath, "-e", code], { COPSE_URL: other.url, COPSE_TOKEN: "x" });
  expect([await ran.exited, ran.err]).toEqual([42, ""]);
  expect(ran.out).toContain(`ws://127.0.0.1:${port} undefined`);
  for (const [args, words] of [
    [["--url", other.url], "takes no --url"],
    [["--port", String(other.port)], "is in use"],
    [["--apply", "none"], "none can't be read"],
    [["--", "no-such-program"], "no such command"],
  ] as const) {
    const refused = dev(args);
    expect([await refused.exited, refused.err]).toEqual([2, expect.stringContaining(words)]);
  }
  expect(other.member.tree.find("/config")).toBeUndefined();
  await other.destroy();
});

it("skips the backups of editors", async () => {
  for (const name of ["shop.yaml", "shop.yaml~", "#shop.yaml#", "motd~", "#motd#", "c#"])
    save(name, "n: 1");
  const [, url] = await dev([]).printed(/serves (\S+),/);
  const client = await connect(url!);
  expect((await client.children("/config")).children).toEqual(["c#", "shop"]);
  await client.close();
});

it("says when a fault holds back the whole folder, and catches up afterwards", async () => {
  save("shop.yaml", "n: 1");
  const running = dev([]);
  await running.printed(/serves/);
  save("shop.json", "{}");
  save("other.yaml", "n: 1");
  const [line] = await running.printed(/.*the same znode/);
  expect(line).toContain("no file is applied");
  rmSync(join(app, "config", "shop.json"));
  await running.printed(/created \/config\/other/);
});

it("is the hub of the commands in its project, unless they name another", async () => {
  const other = await startHub();
  onTestFinished(() => other.destroy());
  save("shop.yaml", "n: 1");
  const running = dev(["--data", temporaryFolder("elsewhere")]);
  await running.printed(/serves/);
  const get = (url?: string): Process =>
    new Process(process.execPath, [command, "get", "/config/shop"], {
      cwd: join(app, "config"),
      env: { ...process.env, COPSE_URL: url },
    });
  await get().printed(/\{"n":1\}/);
  await get(other.url).printed(/NO_NODE/);

  await running.kill9();
  port = String(await freePort());
  save("shop.yaml", "n: 2");
  await dev([]).printed(/serves/);
  await get().printed(/\{"n":2\}/);
});

it("is not the hub of a copy of its project, but follows a move", { tags: "full" }, async () => {
  const valueIn = async (cwd: string): Promise<string> => {
    const env = { ...process.env, COPSE_URL: undefined };
    const get = new Process(process.execPath, [command, "get", "/config/shop"], { cwd, env });
    return (await get.printed(/.+/))[0]!;
  };
  const [first, others] = [app, temporaryFolder("others")];
  save("shop.yaml", "n: 1");
  await dev([]).printed(/serves/);
  [app, port] = [join(others, "copy"), String(await freePort())];
  execFileSync("cp", ["-a", first, app]);
  save("shop.yaml", "n: 2");
  await dev([]).printed(/serves/);
  expect(await valueIn(app)).toBe('{"n":2}');
  expect(await valueIn(first)).toBe('{"n":1}');

  renameSync(app, join(others, "moved"));
  expect(await valueIn(join(others, "moved"))).toBe('{"n":2}');
});

it("ends the session of a dead process soon, but not that of a paused one", {
  tags: "full",
}, async () => {
  save("shop.yaml", "n: 1");
  const [, url] = await dev([]).printed(/serves (\S+),/);
  const hold = async (path: string): Promise<Process> => {
    const holder = new Process(process.execPath, [command, "--url", url!, "lock", path]);
    await holder.printed(/locked/);
    return holder;
  };
  (await hold("/locks/paused")).child.kill("SIGSTOP");
  await (await hold("/locks/dead")).kill9();
  const client = await connect(url!);
  onTestFinished(() => client.close());
  await expect.poll(() => client.exists("/locks/dead"), { timeout: 10_000 }).toBeNull();
  expect((await client.children("/locks/paused")).children).toHaveLength(1);
  expect(await client.calls.read({ op: "whoami" }, {})).toMatchObject({ development: true });
});
