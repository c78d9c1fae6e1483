/** `startHub` starts a real server that is shared across reloads, and leaves nothing behind. */
// @module-tag ci

import { existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "copse/client";
import { startHub } from "copse/hub";
import { afterEach, expect, it, vi } from "vitest";
import { processesBelow } from "../../../apps/cli/src/supervising/process-tree.ts";
import { startHub as startInProcess, temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { copseOffline } from "../../support/written-hub.ts";

afterEach(() => {
  killAll();
  vi.unstubAllEnvs();
});

function startApp(code: string): { app: Process; temporary: string } {
  const temporary = temporaryFolder("tmp");
  const args = ["--input-type=module", "-e", `import { startHub } from "copse/hub";\n${code}`];
  const env = { ...process.env, TMPDIR: temporary };
  return { app: new Process(process.execPath, args, { env }), temporary };
}

function folderWith(yaml: string): string {
  const folder = temporaryFolder("config");
  writeFileSync(join(folder, "shop.yaml"), yaml);
  return folder;
}

/** Zombies don't count, because a container may have no process that reaps them. */
const isRunning = (pid: number): boolean => processesBelow(0).some((one) => one.pid === pid);

it("starts twenty hubs in parallel, which leave nothing after close or kill -9", {
  tags: "full",
  timeout: 120_000,
}, async () => {
  const { app, temporary } = startApp(`
    const hubs = await Promise.all(Array.from({ length: 20 }, () => startHub()));
    console.log(hubs.map(({ page }) => page).join(" "));
    process.stdin.once("data", async () => {
      await Promise.all(hubs.slice(10).map((hub) => hub.close()));
      process.stdout.write("closed", () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0));
    });`);
  await until(async () => app.out.endsWith("\n") || app.child.exitCode !== null);
  const pages = app.out.trim().split(" ");
  const pids = processesBelow(app.child.pid!).map(({ pid }) => pid);
  const left = (): number[] => [pids.filter(isRunning).length, readdirSync(temporary).length];
  expect([new Set(pages).size, left(), app.err]).toEqual([20, [20, 20], ""]);
  app.child.stdin!.write("\n");
  await app.printed(/closed/);
  expect(left()).toEqual([10, 10]);
  // The app is blocked.
  expect((await fetch(`${pages[0]}/readyz`)).status).toBe(200);
  await app.kill9();
  await expect.poll(left, { timeout: 20_000 }).toEqual([0, 0]);
});

it("reports a hub that was killed, and keeps no app alive", async () => {
  const { app, temporary } = startApp(`
    const hub = await startHub();
    const alive = setInterval(() => {}, 1000);
    console.log("started");
    console.log(await hub.exited);
    await startHub();
    clearInterval(alive);`);
  await app.printed(/started/);
  process.kill(processesBelow(app.child.pid!)[0]!.pid, "SIGKILL");
  expect([await app.exited, app.out, app.err]).toEqual([
    0,
    "started\nnull\n",
    "copse: the hub has ended with SIGKILL\n",
  ]);
  await until(async () => readdirSync(temporary).length === 0);
});

it("gives one hub for one directory, and keeps its values across a restart", async () => {
  const [data, apply] = [join(temporaryFolder("app"), "data"), folderWith("limit: 1")];
  const [hub, again] = await Promise.all([
    startHub({ data, apply }),
    startHub({ data: `${data}/.` }),
  ]);
  expect(again).toBe(hub);
  await expect(startHub({ data, config: "copse.json" })).rejects.toThrow("another config");
  const client = await connect(hub.url);
  expect(JSON.parse((await client.get("/config/shop")).data!)).toEqual({ limit: 1 });
  await client.set("/config/shop", "by hand");
  await client.close();
  void hub[Symbol.asyncDispose]();
  const next = await startHub({ data, apply });
  expect((await copse(next.url, "get", "/config/shop")).out).toContain("by hand");
  await expect(startHub({ port: Number(new URL(next.url).port) })).rejects.toThrow(
    /^listen: .* is in use by another process/,
  );
  await next.close();
  expect([await hub.exited, existsSync(data)]).toEqual([0, true]);
});

it("rejects invalid options and files", async () => {
  for (const options of [{ port: -1 }, { port: "80" }, { data: "" }, { dir: "x" }, null])
    await expect(startHub(options as never)).rejects.toThrow(/^startHub: /);
  await expect(startHub({ apply: folderWith("a: 1\na: 2") })).rejects.toThrow(/shop\.yaml\D+2/);
});

it("needs a config in production, and applies with its key", async () => {
  vi.stubEnv("NODE_ENV", "production");
  vi.stubEnv("COPSE_TOKEN", "of another hub");
  await expect(startHub()).rejects.toThrow("two holders for each lock");
  const top = temporaryFolder("init");
  await copseOffline("init", top, "--listen", `127.0.0.1:${await freePort()}`);
  const hub = await startHub({
    config: join(top, "copse.json"),
    port: 0,
    apply: folderWith("a: 1"),
  });
  expect(hub.page).toBe(hub.url.replace("ws", "http"));
  const visitor = await connect(hub.url, { readOnly: true });
  expect(JSON.parse((await visitor.get("/config/shop")).data!)).toEqual({ a: 1 });
  await expect(connect(hub.url)).rejects.toMatchObject({ code: "AUTH_FAILED" });
  await visitor.close();
  await hub.close();
  expect(existsSync(join(top, "data/identity.json"))).toBe(true);
});

it("names the file to pass when config is a folder", async () => {
  const config = temporaryFolder("hub");
  await expect(startHub({ config })).rejects.toThrow(join(config, "copse.json"));
});

it("says so when data is a file, or lies below one", async () => {
  const file = join(folderWith("a: 1"), "shop.yaml");
  for (const data of [file, join(file, "data")])
    await expect(startHub({ data })).rejects.toThrow(`data: ${data} must be a directory`);
});

it("keeps the system's code for programs that start a server on a file", async () => {
  const data = join(folderWith("a: 1"), "shop.yaml");
  await expect(startInProcess({}, data)).rejects.toMatchObject({ code: "EEXIST", path: data });
});

it("hides its data from git, but not a folder that has the app's files", async () => {
  const app = folderWith("a: 1");
  for (const data of [join(app, ".copse/dev"), join(app, "data")]) {
    await (await startHub({ data })).close();
    expect(readFileSync(join(data, ".gitignore"), "utf8")).toBe("*\n");
  }
  await (await startHub({ data: app })).close();
  expect(existsSync(join(app, ".gitignore"))).toBe(false);
});

async function configOnLocalhost(): Promise<string> {
  const config = join(temporaryFolder("hub"), "copse.json");
  const port = await freePort();
  const place = { listen: `127.0.0.1:${port}`, advertise: `ws://localhost:${port}` };
  writeFileSync(config, JSON.stringify({ ...place, logLevel: "error" }));
  return config;
}

it("moves an advertised name to the given port", async () => {
  const [config, port] = [await configOnLocalhost(), await freePort()];
  const hub = await startHub({ config, port, data: temporaryFolder("data") });
  await hub.close();
  expect(hub.page).toBe(`http://localhost:${port}`);
});

it("shares a hub whose config is named through a link", async () => {
  const [config, data] = [await configOnLocalhost(), temporaryFolder("data")];
  const link = join(temporaryFolder("link"), "current");
  symlinkSync(join(config, ".."), link);
  const hub = await startHub({ config, data });
  expect(await startHub({ config: join(link, "copse.json"), data }).finally(hub.close)).toBe(hub);
});

it.runIf(process.platform === "linux")("passes on a heap size in both spellings", async () => {
  const sizes = "--max_old_space_size=777 --max-semi-space-size=8";
  vi.stubEnv("NODE_OPTIONS", `--no-warnings ${sizes}`);
  const before = processesBelow(process.pid).map(({ pid }) => pid);
  const hub = await startHub();
  const { pid } = processesBelow(process.pid).find((one) => !before.includes(one.pid))!;
  const variables = readFileSync(`/proc/${pid}/environ`, "utf8");
  await hub.close();
  expect(/NODE_OPTIONS=([^\0]*)/.exec(variables)?.[1]).toBe(sizes);
});
