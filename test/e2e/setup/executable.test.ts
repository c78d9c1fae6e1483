/** The single executable runs without Node. The test prints its size, and the time of its start. */
// @module-tag full

import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { expectNoComplaints, launch, openPage } from "../../support/chromium.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { Missing } from "../../support/missing.ts";
import { expectNotices } from "../../support/notices.ts";
import { freePort, killAll, Process, root } from "../../support/processes.ts";

const folder = temporaryFolder("executable");
const program = join(folder, "copse");
const options = { cwd: temporaryFolder("empty"), env: { PATH: "/nowhere" } };

beforeAll(() => {
  const variables: Readonly<Record<string, unknown>> = { ...process.config.variables };
  // Such a Node needs a library beside it, and so would the executable.
  if (String(variables["node_shared"]) === "true") throw new Missing("a statically linked Node");
  execFileSync(process.execPath, [join(root, "scripts/executable.js"), folder]);
});
afterAll(() => {
  killAll();
  for (const made of [folder, options.cwd]) rmSync(made, { recursive: true, force: true });
});

async function copse(...args: readonly string[]): Promise<string> {
  const ran = new Process(program, args, options);
  expect([await ran.exited, ran.err]).toEqual([0, ""]);
  return ran.out;
}

async function serve(...flags: readonly string[]): Promise<{ port: number; readyMs: number }> {
  const port = await freePort();
  const from = performance.now();
  const hub = new Process(program, ["serve", "--listen", `127.0.0.1:${port}`, ...flags], options);
  await hub.printed(/copse serves/);
  return { port, readyMs: performance.now() - from };
}

it("prints its version", async () => {
  const manifest = readFileSync(join(root, "package.json"), "utf8");
  const { version } = JSON.parse(manifest) as { version: string };
  expect(await copse("--version")).toBe(`${version}\n`);
});

it("has our licence and all notices, inside it and beside it", () => {
  const text = readFileSync(`${program}-licenses.md`, "utf8");
  expectNotices(() => text, "dist");
  expect(text).toMatch(/^# Node\.js\n\n(Node\.js is licensed|https:)/m);
  expect(readFileSync(program).includes(text)).toBe(true);
});

it("serves values and the page", async () => {
  const { port, readyMs } = await serve();
  const megabytes = Math.round(statSync(program).size / 1e6);
  console.log(`the executable: ${megabytes} MB, serves after ${Math.round(readyMs)} ms`);
  const url = ["--url", `ws://127.0.0.1:${port}`];
  await copse(...url, "set", "/greeting", "hello", "--create");
  expect(await copse(...url, "get", "/greeting")).toBe("hello\n");
  const browser = await launch();
  const opened = await openPage(browser, `http://127.0.0.1:${port}/`);
  await opened.page.getByText("greeting").first().waitFor();
  expectNoComplaints(opened);
  await browser.close();
});

it("starts edges from the same file", async () => {
  const { port } = await serve("--data", "edges", "--edges", "1");
  expect(await copse("--url", `ws://127.0.0.1:${port}`, "ls", "/")).toContain("copse");
});
