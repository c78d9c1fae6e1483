/**
 * What a developer does with an installed copse, on any system. It runs in a project that has the
 * package: under Wine in `test:full`, and on Windows in the workflow.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { get } from "node:http";
import { delimiter, resolve } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "copse/client";
import { fileCache } from "copse/client/file-cache";
import { bindToProcess } from "copse/client/process";
import { startHub } from "copse/hub";
import { withLock } from "copse/recipes/lock";

const command = resolve("node_modules/copse/apps/cli/bin/copse.js");
process.setMaxListeners(20);
process.chdir(fs.mkdtempSync("a project "));
fs.mkdirSync("tmp");
process.env.TEMP = process.env.TMPDIR = resolve("tmp");
process.env.XDG_STATE_HOME = resolve("state");
process.env.PATH += delimiter + resolve(".");
const textOf = (file) => (fs.existsSync(file) ? fs.readFileSync(file, "utf8") : "");

// Under Wine 8, `fetch` can't connect to any server.
const ask = async (url) => (await once(get(url, { agent: false }), "response"))[0];

function start(...args) {
  const child = spawn(process.execPath, args, { timeout: 240_000 });
  const ran = { child, text: "", exited: once(child, "close").then(([code]) => code) };
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (more) => (ran.text += more));
  process.on("exit", () => child.kill());
  return ran;
}

async function run(code, ...args) {
  const ran = start(command, ...args);
  assert.equal(await ran.exited, code, ran.text);
  return ran.text;
}

async function until(isDone) {
  for (const end = Date.now() + 60_000; !(await isDone()); await sleep(50))
    assert.ok(Date.now() < end, `never: ${isDone}`);
}

fs.mkdirSync("config/web", { recursive: true });
fs.writeFileSync("config/web/shop.yaml", "banner: first\r\n");
const dev = start(command, "dev", "--port", "0", "--apply", "config");
await until(() => dev.text.includes("inspector") || dev.child.exitCode !== null);
const [, url, page] = /serves (\S+), .* at (\S+)/.exec(dev.text) ?? assert.fail(dev.text);
process.env.COPSE_URL = url;
const [, script] = /src="(.*?)"/.exec(await text(await ask(page)));
assert.equal((await ask(new URL(script, page))).resume().statusCode, 200);
assert.match(await run(2, "serve", "--data", ".copse/dev", "--listen", "127.0.0.1:0"), /in use/);
console.log("ok: copse dev, the inspector, the lock of the directory");

const path = "/config/web/shop";
const copse = await connect(url);
await bindToProcess(copse);
copse.store(path, { cache: fileCache("cache") }).subscribe(() => {});
const follow = start(command, "follow", path, "--file", "shop", "--reload", "echo done> reloaded");
await until(() => textOf("shop").includes("first"));
fs.writeFileSync("config/web/shop.yaml", "banner: second\r\n");
await until(() => textOf("shop").includes("second") && textOf("reloaded").includes("done"));
await until(() => textOf(`cache/${fs.readdirSync("cache")[0]}`).includes("second"));
follow.child.kill();
await withLock(copse, "/locks/a", {}, ({ guard }) => copse.create("/kept", "safe", { guard }));
await copse.close();
console.log("ok: a save, follow, the file cache, a lock");

// Like `npm` and `vite`, it is a batch file on Windows.
fs.writeFileSync("tool.cjs", "console.log(process.argv.slice(2)); process.exitCode = 9;");
fs.writeFileSync("tool.cmd", `@"${process.execPath}" tool.cjs %*\r\n`);
fs.writeFileSync("tool", `#!/bin/sh\nexec "${process.execPath}" tool.cjs "$@"\n`, { mode: 0o755 });
for (const wrapper of [
  ["dev", "--port", "0", "--data", "other"],
  ["lock", "/locks/a"],
  ["register", "/services/web", page],
])
  assert.match(await run(9, ...wrapper, "--", "tool", "two words"), /\[ 'two words' \]/);
console.log("ok: dev, lock and register run a command");

await run(0, "snapshot", "save", "saved.snap");
await run(0, "snapshot", "restore", "saved.snap", "--data", "restored", "--id", "1");
dev.child.kill("SIGKILL");
await dev.exited;
for (const data of [".copse/dev", "restored"]) {
  const hub = await startHub({ data });
  assert.match(await run(0, "--url", hub.url, "get", "/kept"), /safe/);
  await hub.close();
  assert.equal(await hub.exited, 0);
}
console.log("ok: data survives a kill and a restore");

const code =
  'import("copse/hub").then((m) => m.startHub()).then(console.log); process.stdin.resume()';
const parent = start("-e", code);
await until(() => parent.text.includes("ws://"));
assert.equal(fs.readdirSync("tmp").length, 1);
parent.child.kill("SIGKILL");
await until(() => fs.readdirSync("tmp").length === 0);
console.log("ok: a temporary hub ends with its parent");
