/** The guide's lines for Jest, Turborepo, esbuild and Next's standalone output work. */
// @module-tag full

import { cpSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, beforeAll, expect, it, onTestFinished } from "vitest";
import { blockedHolder } from "../support/blocked-holder.ts";
import { blocksOfPage } from "../support/guide-code.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, Process, root, serve } from "../support/processes.ts";
import { gitUrl, runIn, userEnv } from "../support/user-project.ts";
import { copseOffline } from "../support/written-hub.ts";

const app = temporaryFolder("tools");
const guide = ["install.md", "embedding.md"].flatMap(blocksOfPage);
const lineWith = (word: string): string => guide.find(({ code }) => code.includes(word))!.code;
const shell = (line: string): Promise<string> =>
  runIn(app, "sh", "-c", `export PATH="$PWD/node_modules/.bin:$PATH"; exec 2>&1; ${line}`);

function save(file: string, text: string): void {
  mkdirSync(dirname(join(app, file)), { recursive: true });
  writeFileSync(join(app, file), text);
}

const usingHub = `
  import { connect } from "copse/client";
  import { startHub } from "copse/hub";
  async function useHub() {
    const hub = await startHub();
    const copse = await connect(hub.url);
    const { path } = await copse.create("/works");
    await copse.close();
    await hub.close();
    return path;
  }`;

beforeAll(async () => {
  const scripts = { show: "printenv COPSE_URL VITE_COPSE_URL" };
  save("package.json", JSON.stringify({ name: "app", packageManager: "npm@10.9.0", scripts }));
  const tools =
    "jest@30 jest-environment-jsdom@30 @testing-library/react@16 @testing-library/dom@10 @babel/preset-env@7 vitest@4 turbo@2 esbuild@0.25 next@16 react@19 react-dom@19";
  await shell(
    `npm install --no-audit --no-fund "./$(npm pack --allow-git=all '${gitUrl}' | tail -1)" ${tools}`,
  );
});
afterEach(killAll);

it("Jest runs startHub, and testEnsemble under fake timers, as CommonJS and as modules", async () => {
  const tests = `${usingHub}
    import { jest } from "@jest/globals";
    import { testEnsemble } from "copse/testing";
    test("hub", async () => expect(await useHub()).toBe("/works"), 60_000);
    test("ensemble", async () => {
      jest.useFakeTimers({ doNotFake: ["queueMicrotask"] });
      const copse = await (await testEnsemble({ members: 3 })).connect();
      expect((await copse.create("/works")).path).toBe("/works");
    }, 60_000);`;
  save("module.test.mjs", tests);
  save("common.test.js", tests);
  expect(await shell("NODE_OPTIONS=--experimental-vm-modules jest module.test")).toContain(
    "2 passed",
  );
  cpSync(join(root, "apps/examples/testing/jest.config.cjs"), join(app, "jest.config.cjs"));
  expect(await shell("jest common.test")).toContain("2 passed");
});

it("Jest with jsdom loads the client, the reader and the hooks, and tests a component", async () => {
  const { url } = await serve(temporaryFolder("jsdom"), await freePort());
  save(
    "component.test.js",
    `import { render, screen } from "@testing-library/react";
    import { connect } from "copse/client";
    import { openReader } from "copse/client/reader";
    import "copse/client/sealed";
    import "copse/openfeature/values";
    import { useStore } from "copse/react";
    import { withLock } from "copse/recipes/lock";
    import { createElement } from "react";
    test("component", async () => {
      const [copse, reader] = [await connect("${url}"), openReader("${url}")];
      await copse.create("/title", "first");
      const stores = [copse.store("/title"), reader.store("/title")];
      const Title = () => createElement("p", null, stores.map((one) => useStore(one).value).join());
      const { unmount } = render(createElement(Title));
      await screen.findByText("first,first", {}, { timeout: 20_000 });
      await withLock(copse, "/lock", () => copse.set("/title", "second"));
      await screen.findByText("second,second", {}, { timeout: 20_000 });
      expect((await copse.create("/long", "é".repeat(100_000))).stat.dataLength).toBe(200_000);
      unmount();
      await Promise.all([copse.close(), reader.close()]);
    }, 60_000);`,
  );
  cpSync(join(root, "apps/examples/testing/jest.config.cjs"), join(app, "jest.config.cjs"));
  expect(await shell("jest --env jsdom component.test")).toContain("1 passed");
});

it("Turborepo passes the hub's URL to its tasks", async () => {
  save("turbo.json", `{ ${lineWith("PassThrough")}, "tasks": { "show": { "cache": false } } }`);
  save(".gitignore", "node_modules");
  const quiet = "TURBO_TELEMETRY_DISABLED=1 TURBO_NO_UPDATE_NOTIFIER=1";
  const out = await shell(`${quiet} copse dev --port ${await freePort()} -- turbo run show`);
  expect(out.match(/show: ws:/g)).toHaveLength(2);
});

it.each([
  ["Jest", "jest --detectOpenHandles blocked.test"],
  ["Vitest", "NO_COLOR=1 vitest run --globals blocked.test"],
])("%s keeps a lock in a block, and exits", async (_, line) => {
  const { url } = await serve(temporaryFolder("blocked"), await freePort());
  const test = `test("block", async () => expect(await holdBlocked("${url}")).toBe("held"), 60_000);`;
  save("blocked.test.js", blockedHolder + test);
  cpSync(join(root, "apps/examples/testing/jest.config.cjs"), join(app, "jest.config.cjs"));
  const out = await shell(line);
  expect(out).toContain("1 passed");
  expect(out).not.toMatch(/open handle|did not exit/);
});

it("an ESM bundle of esbuild connects, and starts a hub", async () => {
  save("app.js", `${usingHub} console.log(await useHub());`);
  await shell(lineWith("esbuild"));
  expect(await shell("node out/app.mjs")).toBe("/works");
});

it.each(["turbopack", "webpack"])(
  "Next's standalone output starts a hub and a thread (%s)",
  async (bundler) => {
    const hub = join(temporaryFolder("standalone"), "hub");
    await copseOffline("init", hub, "--listen", `127.0.0.1:${await freePort()}`);
    save("next.config.mjs", `export default { output: "standalone", ${lineWith("Tracing")} };`);
    const { url } = await serve(temporaryFolder("blocked"), await freePort());
    const route = `export const POST = async () => new Response(await holdBlocked("${url}"));`;
    save("app/route.js", blockedHolder + route);
    save(
      "instrumentation.js",
      `export async function register() {
      if (process.env.NEXT_RUNTIME === "nodejs") {
        const { startHub } = await import("copse/hub");
        console.log("inspector", (await startHub({ config: "${hub}/copse.json" })).page);
      }
    }`,
    );
    expect(await shell(`next build --${bundler}`)).not.toMatch(/warning/i);
    // As in a container, which has nothing of the build's folder.
    const cwd = join(hub, "../server");
    renameSync(join(app, ".next/standalone"), cwd);
    renameSync(app, `${app}-away`);
    onTestFinished(() => renameSync(`${app}-away`, app));
    const env = { ...userEnv, HOSTNAME: "127.0.0.1", PORT: String(await freePort()) };
    const [, page] = await new Process("node", ["server.js"], { cwd, env }).printed(
      /inspector (\S+)/,
    );
    expect((await fetch(page!)).status).toBe(200);
    const posted = await fetch(`http://127.0.0.1:${env.PORT}`, { method: "POST" });
    expect(await posted.text()).toBe("held");
  },
);
