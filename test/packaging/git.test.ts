/**
 * `copse` can be installed from git: its command, all its modules, and a React page work.
 * Each package manager prepares a git dependency in its own way.
 */
// @module-tag full

import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { publicModules } from "../../scripts/public-modules.js";
import { blockedHolder } from "../support/blocked-holder.ts";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { serveFolder } from "../support/module-page.ts";
import { expectNotices } from "../support/notices.ts";
import { checksInSuite, documentedLine, useNpm12 } from "../support/packs.ts";
import { freePort, killAll, Process, root } from "../support/processes.ts";
import { isFull } from "../support/sizes.ts";
import { userEnv as env, helpPageIn, runIn, gitUrl as url } from "../support/user-project.ts";

const modules = [...publicModules.keys()];
const others = [
  ...["react@19", "react-dom@19", "@types/react@19", "vite@8", "immer@11", "@opentelemetry/api@1"],
  ...["@openfeature/core@1", "@openfeature/server-sdk@1", "@openfeature/web-sdk@1"],
];

const wanted = [url, ...others].join(" ");
const typed = (page: string, pattern: RegExp) =>
  documentedLine(page, pattern).replace("git+URL", wanted);
const readme = typed("README.md", /(?<=```text\n)[^`]*git\+URL/);
const bun = typed("apps/docs/install.md", /bun add .*?git\+URL/);
/** `npm ci` builds a second time. */
const installMsMax = 1_200_000;
const installers = Object.entries({
  npm: `${useNpm12()}\n${readme}${isFull ? "\nnpm ci" : ""}`,
  // Otherwise it fetches the pinned pnpm, and refuses that from a registry without signatures.
  pnpm: `npx -y pnpm@12 add --pm-on-fail=ignore --allow-build=copse@${url} ${wanted}`,
  // Yarn keeps its clone between runs, and can't update it if the repository's branch has changed.
  yarn: `npx -y yarn@1 add --cache-folder ${temporaryFolder("yarn-cache")} ${wanted}`,
  bun: `npx -y --allow-scripts=bun --package bun@1 ${bun}`,
});

for (const [name, script] of installers)
  describe(`installed from git by ${name}`, () => testInstalled(name, script));

function testInstalled(name: string, script: string): void {
  const app = temporaryFolder(`git-${name}`);
  let hub: Process;
  let hubUrl: string;

  const run = (command: string, ...given: readonly string[]) => runIn(app, command, ...given);

  beforeAll(async () => {
    writeFileSync(join(app, "package.json"), '{ "private": true, "type": "module" }\n');
    await run("sh", "-ec", script);
    const flags = ["--listen", `127.0.0.1:${await freePort()}`, "--data", "data"];
    // A process group, because npx leaves the server running when it is killed alone.
    hub = new Process("npx", ["copse", "serve", ...flags], { cwd: app, env, detached: true });
    [hubUrl] = await hub.printed(/ws:\/\/[\d.:]+/);
  }, installMsMax);
  afterAll(() => {
    if (hub !== undefined) process.kill(-hub.child.pid!, "SIGKILL");
    killAll();
    rmSync(app, { recursive: true, force: true });
  });

  it("all modules work in Node, including locks", async () => {
    const suite = readFileSync(join(root, "test/packaging/suite.js"), "utf8");
    writeFileSync(join(app, "suite.js"), suite);
    const lines = [
      'import { runSuite } from "./suite.js";',
      `for (const name of ${JSON.stringify(modules)}) await import(name);`,
      "console.log((await runSuite(process.argv[2])).length);",
    ];
    writeFileSync(join(app, "run.js"), lines.join("\n"));
    expect(await run(process.execPath, "run.js", hubUrl)).toBe(String(checksInSuite));
  });

  it("keeps a lock through a blocked event loop", async () => {
    const code = `${blockedHolder} console.log(await holdBlocked("${hubUrl}"));`;
    expect(await run(process.execPath, "--input-type=module", "--eval", code)).toBe("held");
  });

  it("has our licence and all notices", () => {
    expectNotices(
      (file) => readFileSync(join(app, "node_modules/copse", file), "utf8"),
      "apps/cli/dist",
    );
  });

  it("has the page that errors refer to", async () => {
    expect(await helpPageIn(app)).toContain("### NO_NODE");
  });

  it("all modules have types", async () => {
    // The types of OpenFeature's SDK for servers need those of Node.
    const typed = modules.filter((path) => path !== "copse/openfeature/server");
    const lines = typed.map((path, at) => `export type * as m${at} from "${path}";\n`);
    writeFileSync(join(app, "all.mts"), lines.join(""));
    const flags = "--noEmit --strict --module nodenext --target es2022 --lib es2023,dom --types";
    await run(join(root, "test/node_modules/.bin/tsc"), ...flags.split(" "), "", "all.mts");
  });

  it("a page built by Vite has one copy of React", async () => {
    writeFileSync(
      join(app, "index.html"),
      '<!doctype html><link rel="icon" href="data:,"><script type="module" src="page.js"></script>',
    );
    writeFileSync(
      join(app, "page.js"),
      `import { CopseProvider, useStatus } from "copse/react";
      import { createElement } from "react";
      import { createRoot } from "react-dom/client";
      const Page = () => "status: " + useStatus().state;
      const page = createElement(CopseProvider, { url: "${hubUrl}" }, createElement(Page));
      createRoot(document.body.appendChild(document.createElement("main"))).render(page);`,
    );
    await run("npx", "vite", "build", "--base", "./");
    const dist = join(app, "dist");
    const scripts = readdirSync(join(dist, "assets"));
    const code = scripts.map((file) => readFileSync(join(dist, "assets", file), "utf8")).join("");
    expect(code.match(/\.useSyncExternalStore=function/g)).toHaveLength(1);
    const served = await serveFolder(dist, readFileSync(join(dist, "index.html"), "utf8"));
    const browser = await launch();
    const opened = await openPage(browser, served.url);
    await opened.page.getByText("status: connected").waitFor();
    expectNoComplaints(opened);
    await browser.close();
    await served.close();
  });
}
