/**
 * Tabs share a connection if the page was built by Vite, webpack or Next.js. `pnpm test:full` runs
 * this.
 */
// @module-tag full

import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Browser } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch } from "../support/chromium.ts";
import { metric } from "../support/ensemble.ts";
import { type Hub, startHub, temporaryFolder } from "../support/hub.ts";
import { type ModulePage, serveFolder } from "../support/module-page.ts";
import { installPacks, packInto } from "../support/packs.ts";
import { freePort, killAll, Process } from "../support/processes.ts";

const folder = temporaryFolder("bundlers");
const app = join(folder, "installed");
const vites = [5, 6, 7, 8];
const others = ["webpack@5", "webpack-cli@6", "next@16", "react@19", "react-dom@19"];
let hub: Hub;
let browser: Browser;

const write = (files: Readonly<Record<string, string>>): void => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(app, name)), { recursive: true });
    writeFileSync(join(app, name), text);
  }
};

beforeAll(async () => {
  const packs = join(folder, "packs");
  packInto(packs);
  installPacks(app, packs, [...vites.map((one) => `vite${one}@npm:vite@${one}`), ...others]);
  hub = await startHub();
  browser = await launch();
  const script = `import { connectShared } from "copse/client/tabs";
    connectShared(${JSON.stringify(hub.url)}, { user: "ann" })
      .then((copse) => copse.exists("/"))
      .then((stat) => { document.title = stat === null ? "missing" : "connected"; });`;
  write({
    "main.js": script,
    "index.html": '<!doctype html><script type="module" src="/main.js"></script>',
    "app/layout.js": "export default ({ children }) => <html><body>{children}</body></html>;",
    "app/page.js": `"use client";
      import { useEffect } from "react";
      export default function Page() {
        useEffect(() => void import("../main.js"), []);
        return <p>Next</p>;
      }`,
  });
});
afterAll(async () => {
  killAll();
  await browser?.close();
  await hub?.destroy();
  rmSync(folder, { recursive: true, force: true });
});

function build(...args: string[]): void {
  const env = { ...process.env, NEXT_TELEMETRY_DISABLED: "1", NODE_ENV: "production" };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: app,
    encoding: "utf8",
    env,
  });
  expect([status, status === 0 ? "" : stdout + stderr]).toEqual([0, ""]);
}

async function expectShared(url: string): Promise<void> {
  const context = await browser.newContext();
  for (let tab = 0; tab < 2; tab++) {
    const page = await context.newPage();
    await page.goto(url);
    await page.waitForFunction("document.title === 'connected'");
  }
  expect(await metric(hub.port, "copse_connections")).toBe(1);
  await context.close();
  await expect.poll(() => metric(hub.port, "copse_connections")).toBe(0);
}

it.each(vites)("Vite %i", async (version) => {
  const dist = `dist${version}`;
  build(`node_modules/vite${version}/bin/vite.js`, "build", "--outDir", dist, "--base", "./");
  const served = await servedPage(join(app, dist));
  await expectShared(served.url);
  await served.close();
});

it("webpack", async () => {
  const options = ["--entry", "./main.js", "--mode", "production", "--output-path", "webpacked"];
  build("node_modules/webpack-cli/bin/cli.js", "build", ...options);
  const page = '<!doctype html><script src="/main.js"></script>';
  const served = await serveFolder(join(app, "webpacked"), page);
  await expectShared(served.url);
  await served.close();
});

it("Next.js", async () => {
  const next = "node_modules/next/dist/bin/next";
  build(next, "build");
  const port = await freePort();
  const server = new Process(process.execPath, [next, "start", "-p", String(port)], { cwd: app });
  await server.printed(/Ready/);
  await expectShared(`http://127.0.0.1:${port}`);
  await server.kill9();
});

function servedPage(dist: string): Promise<ModulePage> {
  return serveFolder(dist, readFileSync(join(dist, "index.html"), "utf8"));
}
