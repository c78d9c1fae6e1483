/**
 * The packages work in Bun, Deno, workerd, and Next.js with server rendering. `pnpm test:full` runs
 * this, because the programs have half a gigabyte.
 */
// @module-tag full

import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { connect } from "copse/client";
import { build } from "vite";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { blockedHolder } from "../support/blocked-holder.ts";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { type Hub, startHub, temporaryFolder } from "../support/hub.ts";
import { checksInSuite, installPacks, packInto } from "../support/packs.ts";
import { freePort, killAll, Process, root } from "../support/processes.ts";

const binaries = {
  bun: "@oven/bun-linux-x64/bin/bun",
  deno: "@deno/linux-x64-glibc/deno",
  workerd: "@cloudflare/workerd-linux-64/bin/workerd",
};
const others = ["immer@11", "next@16", "react@19", "react-dom@19"];
const packages = Object.values(binaries).map((path) => path.split("/").slice(0, 2).join("/"));

async function answers(url: string): Promise<void> {
  const isAnswered = (): Promise<boolean> =>
    fetch(url).then(
      ({ ok }) => ok,
      () => false,
    );
  await expect.poll(isAnswered).toBe(true);
}

describe("the packages in", () => {
  const folder = temporaryFolder("runtimes");
  const installed = join(folder, "installed");
  const binary = (name: keyof typeof binaries): string =>
    join(installed, "node_modules", binaries[name]);
  const write = (files: Readonly<Record<string, string>>): void => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(installed, name)), { recursive: true });
      writeFileSync(join(installed, name), text);
    }
  };
  let hub: Hub;

  beforeAll(async () => {
    const packs = join(folder, "packs");
    packInto(packs);
    installPacks(installed, packs, [...others, ...packages]);
    hub = await startHub();
  });
  afterAll(async () => {
    killAll();
    await hub.destroy();
    rmSync(folder, { recursive: true, force: true });
  });

  it.each([
    ["bun", []],
    ["deno", ["run", "--allow-all"]],
  ] as const)("%s pass the suite, and keep a lock in a block", async (name, args) => {
    cpSync(join(root, "test/packaging/suite.js"), join(installed, "suite.js"));
    write({
      "run.js":
        'import { argv } from "node:process"; import { runSuite } from "./suite.js";\nconsole.log((await runSuite(argv[2])).length);\n',
    });
    const run = new Process(binary(name), [...args, "run.js", hub.url], { cwd: installed });
    expect([await run.exited, run.out.trim()]).toEqual([0, String(checksInSuite)]);
    write({
      "block.js": `${blockedHolder} console.log(await holdBlocked("${hub.url}"));`,
    });
    const blocked = new Process(binary(name), [...args, "block.js"], { cwd: installed });
    expect([await blocked.exited, blocked.out.trim()]).toEqual([0, "held"]);
    expect(blocked.err).not.toMatch(/fail|error/i);
  });

  it("workerd connect, read, follow and lock within one request", async () => {
    write({
      "worker/main.js": `
          import { connect } from "copse/client";
          import { withLock } from "copse/recipes/lock";
          export default {
            async fetch(request) {
              const copse = await connect(new URL(request.url).searchParams.get("hub"));
              const path = await copse.create("/worker-", "1", { sequential: true });
              const changes = copse.changes(path.path);
              await copse.sync();
              const read = await withLock(copse, "/worker-lock", {}, async ({ guard }) => {
                await copse.set(path.path, "2", { guard });
                return (await copse.get(path.path)).data;
              });
              const followed = (await changes.next()).value.data;
              await copse.close();
              return Response.json({ read, followed });
            },
          };`,
    });
    await build({
      root: installed,
      configFile: false,
      logLevel: "error",
      // A worker has its own WebSocket, like a page.
      resolve: { conditions: ["workerd", "browser", "import"] },
      build: {
        outDir: "worker/dist",
        target: "es2022",
        lib: { entry: "worker/main.js", formats: ["es"], fileName: () => "worker.js" },
        rollupOptions: { output: { codeSplitting: false } },
      },
    });
    const port = await freePort();
    write({
      "worker/dist/config.capnp": `
          using Workerd = import "/workerd/workerd.capnp";
          const config :Workerd.Config = (
            services = [
              (name = "main", worker = .worker),
              (name = "internet", network = (allow = ["public", "private"])),
            ],
            sockets = [(name = "http", address = "127.0.0.1:${port}", http = (), service = "main")],
          );
          const worker :Workerd.Worker = (
            modules = [(name = "worker", esModule = embed "worker.js")],
            compatibilityDate = "2026-01-01",
          );`,
    });
    const config = join(installed, "worker/dist/config.capnp");
    const worker = new Process(binary("workerd"), ["serve", "--verbose", config]);
    const asked = `http://127.0.0.1:${port}/?hub=${encodeURIComponent(hub.url)}`;
    await answers(asked);
    // One request may not use connections of another.
    for (let request = 0; request < 3; request++)
      expect(await (await fetch(asked)).json()).toEqual({ read: "2", followed: "2" });
    await worker.kill9();
  });

  it("Next.js: a page from the server continues live", async () => {
    const copse = await connect(hub.url);
    await copse.create("/limits", '{"limit":20}');
    write({
      "app/layout.js":
        "export default ({ children }) => <html lang='en'><head><link rel='icon' href='data:,' /></head><body>{children}</body></html>;",
      "app/page.js": `
          import { connect } from "copse/client";
          import { Limits } from "./limits.js";
          export const dynamic = "force-dynamic";
          export default async function Page() {
            const copse = await connect(process.env.HUB);
            const { data, stat } = await copse.get("/limits");
            await copse.close();
            return <Limits url={process.env.HUB} limits={{ data, stat }} />;
          }`,
      "app/limits.js": `
          "use client";
          import { defineNode, open } from "copse/client";
          import { CopseProvider, useNode } from "copse/react";
          import { useState } from "react";
          const node = defineNode("/limits");
          export function Limits({ url, limits }) {
            const [copse] = useState(() => (typeof window === "undefined" ? null : open(url)));
            return <CopseProvider value={copse}><Limit limits={limits} /></CopseProvider>;
          }
          function Limit({ limits }) {
            const { value, status } = useNode(node, { initial: { limit: 0 }, hydrated: limits });
            return <p>{\`\${value.limit} \${status}\`}</p>;
          }`,
    });
    const port = await freePort();
    const env = {
      ...process.env,
      NEXT_TELEMETRY_DISABLED: "1",
      HUB: hub.url,
      NODE_ENV: "production",
    };
    const next = (...args: string[]): Process =>
      new Process(process.execPath, ["node_modules/next/dist/bin/next", ...args], {
        cwd: installed,
        env,
      });
    const built = next("build");
    expect([await built.exited, built.err]).toEqual([0, expect.any(String)]);
    const server = next("start", "--port", String(port), "--hostname", "127.0.0.1");
    const url = `http://127.0.0.1:${port}/`;
    await answers(url);
    expect(await (await fetch(url)).text()).toContain("20 cached");
    const browser = await launch();
    const opened = await openPage(browser, url);
    await opened.page.getByText("20 live", { exact: true }).waitFor();
    await copse.set("/limits", '{"limit":30}');
    await opened.page.getByText("30 live", { exact: true }).waitFor();
    expectNoComplaints(opened);
    await browser.close();
    await server.kill9();
    await copse.close();
  });
});
