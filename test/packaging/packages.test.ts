/** The packed files work in an empty folder, in Node and in a page without a bundler. */
// @module-tag ci

import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { checkPackage, createPackageFromTarballData } from "@arethetypeswrong/core";
import { publint } from "publint";
import { formatMessage } from "publint/utils";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { publicModules } from "../../scripts/public-modules.js";
import { blockedHolder } from "../support/blocked-holder.ts";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { metric } from "../support/ensemble.ts";
import { identityFile, pastedFrom } from "../support/guide-code.ts";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { serveFolder, serveModulePage } from "../support/module-page.ts";
import { expectNotices } from "../support/notices.ts";
import { checksInSuite, installPacks, packInto } from "../support/packs.ts";
import { freePort, killAll, Process, root, type ServedHub } from "../support/processes.ts";
import { helpPageIn, runIn } from "../support/user-project.ts";

const { version, dependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));

const folder = temporaryFolder("packaging");
const packs = join(folder, "packs");
const tarball = join(packs, `copse-${version}.tgz`);
const installed = join(folder, "installed");
// Packing builds the package, which can take minutes on a busy machine.
beforeAll(() => void packInto(packs), 600_000);
afterAll(() => {
  killAll();
  rmSync(folder, { recursive: true, force: true });
});

describe("the packed files", () => {
  const bytes = () => new Uint8Array(readFileSync(tarball));

  it("are copse and its dependencies", () => {
    const wanted = Object.entries({ copse: version, ...dependencies });
    expect(readdirSync(packs).sort()).toEqual(wanted.map((one) => `${one.join("-")}.tgz`).sort());
  });

  it("have our licence and all notices", () => {
    expectNotices(
      (file) => String(execFileSync("tar", ["-xzOf", tarball, `package/${file}`])),
      "apps/cli/dist",
    );
  });

  it("pass publint", async () => {
    const { messages, pkg } = await publint({
      pack: { tarball: bytes().buffer },
      level: "warning",
    });
    expect(messages.map((message) => formatMessage(message, pkg))).toEqual([]);
  });

  it("have types that are found like the code", { tags: "full" }, async () => {
    const result = await checkPackage(createPackageFromTarballData(bytes()));
    // Only ECMAScript modules are published, and `require` needs a Node that supports them.
    const problems = result.types === false ? ["no types"] : result.problems;
    const ours = problems.filter(
      (problem) =>
        typeof problem === "string" ||
        (problem.kind !== "CJSResolvesToESM" &&
          !("resolutionKind" in problem && problem.resolutionKind === "node16-cjs")),
    );
    expect(ours).toEqual([]);
  });
});

describe("installed in an empty folder", () => {
  let hub: ServedHub;

  beforeAll(async () => {
    installPacks(installed, packs, [
      "immer@11",
      "@verrou/core@0.5",
      "@opentelemetry/api@1",
      "@openfeature/server-sdk@1",
      "@openfeature/web-sdk@1",
      "@types/react@19",
      ...["tsx@4", "zod@4", "jose@6", "node-cron@4", "@openfeature/core@1"],
    ]);
    cpSync(join(import.meta.dirname, "suite.js"), join(installed, "suite.js"));
    writeFileSync(
      join(installed, "run.js"),
      'import { runSuite } from "./suite.js";\nconsole.log((await runSuite(process.argv[2])).length, process.version);\n',
    );
    const port = await freePort();
    // A process group, because npx leaves the server running when it is killed alone.
    const ownGroup = { cwd: installed, detached: true };
    const served = new Process(
      "npx",
      ["copse", "serve", "--listen", `127.0.0.1:${port}`, "--data", "data"],
      ownGroup,
    );
    await served.printed(/ws:\/\/\S+/);
    hub = {
      process: served,
      url: `ws://127.0.0.1:${port}`,
      page: `http://127.0.0.1:${port}`,
    } as ServedHub;
  });

  afterAll(() => void process.kill(-hub.process.child.pid!, "SIGKILL"));

  it("the command serves clients and the inspector", async () => {
    expect((await fetch(hub.page)).headers.get("content-type")).toMatch("text/html");
    const got = new Process("npx", ["copse", "--url", hub.url, "create", "/here", "1"], {
      cwd: installed,
    });
    expect([await got.exited, got.out.trim()]).toEqual([0, "/here"]);
  });

  it("uses ws if uWebSockets.js is not installed, and reports it if uWebSockets.js was requested", async () => {
    expect(await (await fetch(`${hub.page}/metrics`)).text()).toContain(
      'copse_transport{transport="ws"} 1',
    );
    const asked = new Process(
      "npx",
      ["copse", "serve", "--transport", "uws", "--listen", "127.0.0.1:0", "--data", "other"],
      {
        cwd: installed,
      },
    );
    expect(await asked.exited).toBe(2);
    expect(asked.err).toContain("uWebSockets.js is not installed; auto and ws use ws");
  });

  it("compiles with checks of all declarations and the library of ES2023", () => {
    const options = {
      target: "es2022",
      lib: ["ES2023", "DOM"],
      module: "nodenext",
      strict: true,
      skipLibCheck: false,
      noEmit: true,
      types: [],
    };
    writeFileSync(
      join(installed, "tsconfig.json"),
      JSON.stringify({ compilerOptions: options, files: ["all.mts"] }),
    );
    // The types of OpenFeature's SDK for servers need those of Node.
    const paths = [...publicModules.keys()].filter((path) => path !== "copse/openfeature/server");
    writeFileSync(
      join(installed, "all.mts"),
      paths.map((path, at) => `export type * as m${at} from "${path}";\n`).join(""),
    );
    const { status, stdout } = spawnSync(join(root, "test/node_modules/.bin/tsc"), ["-p", "."], {
      cwd: installed,
      encoding: "utf8",
    });
    expect([status, stdout]).toEqual([0, ""]);
  });

  it("contains only what was built, and no import of a private package", () => {
    const top = join(installed, "node_modules/copse");
    const files = readdirSync(top, { recursive: true, encoding: "utf8" });
    expect(files.filter((file) => /(?<!\.d)\.ts$|\.tsbuildinfo$|\.map$/.test(file))).toEqual([]);
    const code = files.filter((file) => /\.(js|ts)$/.test(file));
    expect(code.length).toBeGreaterThan(100);
    const imports = /(from |import\()"@copse\//;
    expect(code.filter((file) => imports.test(readFileSync(join(top, file), "utf8")))).toEqual([]);
  });

  it("keeps a lock through a blocked event loop", async () => {
    const code = `${blockedHolder} console.log(await holdBlocked("${hub.url}"));`;
    expect(await runIn(installed, process.execPath, "--input-type=module", "-e", code)).toBe(
      "held",
    );
  });

  it("contains the page that errors refer to", async () => {
    expect(await helpPageIn(installed)).toContain("### NO_NODE");
  });

  it("the command knows its heap limit", async () => {
    const port = await freePort();
    const command = ["node_modules/.bin/copse", "serve", "--listen", `127.0.0.1:${port}`];
    const served = new Process(
      process.execPath,
      ["--max-old-space-size=200", ...command, "--data", "limited"],
      { cwd: installed },
    );
    await served.printed(/ws:\/\/\S+/);
    expect(await metric(port, "copse_heap_limit_bytes")).toBe(200 * 1_048_576);
    served.child.kill("SIGTERM");
    expect(await served.exited).toBe(0);
  });

  it("client and recipes pass the suite in Node", async () => {
    const run = new Process(process.execPath, ["run.js", hub.url], { cwd: installed });
    expect([await run.exited, run.out.trim(), run.err]).toEqual([
      0,
      `${checksInSuite} ${process.version}`,
      "",
    ]);
  });

  it("and in a page, unbundled, through an import map", async () => {
    const script =
      'import { runSuite } from "/suite/suite.js"; window.suite = () => runSuite(new URL(location).searchParams.get("hub"));';
    const page = await serveModulePage(script, installed);
    const browser = await launch();
    const opened = await openPage(browser, `${page.url}/page?hub=${encodeURIComponent(hub.url)}`);
    await opened.page.waitForFunction("window.suite !== undefined");
    const done = await opened.page.evaluate("window.suite()");
    expect(done).toHaveLength(checksInSuite);
    expectNoComplaints(opened);
    await browser.close();
    await page.close();
  });

  it("and in a page with the import map of the guide", async () => {
    const guide = readFileSync(join(root, "apps/docs/install.md"), "utf8");
    const map = /```html\n([\s\S]*?)```/.exec(guide)?.[1] ?? "";
    const script = `import { connect } from "copse/client"; import { withLock } from "copse/recipes/lock.js"; import { group } from "copse/recipes/group.js";
      import { defineFlags, flagValue } from "copse/openfeature/values";
      const copse = await connect(new URL(location).searchParams.get("hub"));
      const member = await group(copse, "/guide").join();
      await copse.create("/guide-flags", '{"word":"locked"}');
      const { value } = await copse.get(defineFlags("/guide-flags"));
      document.body.textContent = await withLock(copse, "/guide-lock", {}, async () => flagValue(value, "word", ""));
      await member.close(); await copse.close();`;
    const page = await serveFolder(
      installed,
      `<!doctype html><link rel="icon" href="data:,">${map}<body><script type="module">${script}</script>`,
    );
    const browser = await launch();
    const opened = await openPage(browser, `${page.url}/?hub=${encodeURIComponent(hub.url)}`);
    await opened.page.getByText("locked", { exact: true }).waitFor();
    expectNoComplaints(opened);
    await browser.close();
    await page.close();
  });

  it("the code of the README and the guide runs as pasted", { tags: "full" }, async () => {
    // Their programs need a browser or never end, so test/guide runs them in their own way.
    const elsewhere = /^(start|pages|examples|operating\/access)\.md/;
    const pages = readdirSync(join(root, "apps/docs"), { recursive: true, encoding: "utf8" })
      .filter(
        (name) =>
          name.endsWith(".md") && !/node_modules|^reference/.test(name) && !elsewhere.test(name),
      )
      .map((name) => `apps/docs/${name}`);
    let count = 0;
    // Each start of tsx takes a second, and test/guide runs the same blocks.
    for (const page of ["README.md", ...pages]) {
      const text = readFileSync(join(root, page), "utf8");
      const language = pastedFrom(text, "ts", "") === null ? "js" : "ts";
      if (pastedFrom(text, language, "") === null) continue;
      const fresh = await startHub({ identityFile: identityFile() });
      const file = `page.m${language}`;
      // The README's program follows its value until Ctrl-C.
      const end = page === "README.md" ? "\nreader.close();" : "";
      writeFileSync(join(installed, file), pastedFrom(text, language, fresh.url) + end);
      const [program = "", ...args] = language === "js" ? ["node", file] : ["npx", "tsx", file];
      const run = new Process(program, args, { cwd: installed });
      expect([page, await run.exited, run.err]).toEqual([page, 0, ""]);
      await fresh.destroy();
      count++;
    }
    expect(count).toBeGreaterThanOrEqual(25);
  });

  it("CommonJS can require the modules, and gets the same classes by both names", async () => {
    const same = 'require("copse").CopseError === require("copse/client").CopseError';
    const script = `console.log(${same}, typeof require("copse/recipes/lock").withLock)`;
    const run = new Process(process.execPath, ["--eval", script], { cwd: installed });
    expect([await run.exited, run.out]).toEqual([0, "true function\n"]);
  });

  it("a user's test runs on copse/testing, without waiting for a session's timeout", async () => {
    const script = `
      import { lock } from "copse/recipes/lock";
      import { testEnsemble } from "copse/testing";
      const ensemble = await testEnsemble({ members: 3 });
      const [a, b] = [await ensemble.connect(), await ensemble.connect()];
      const from = performance.now();
      const held = await lock(a, "/lock");
      const next = lock(b, "/lock");
      await ensemble.expireSession(a);
      console.log(held.signal.aborted, (await next).token > held.token, performance.now() - from < 30_000);
      await ensemble.close();
    `;
    writeFileSync(join(installed, "own.js"), script);
    const run = new Process(process.execPath, ["own.js"], { cwd: installed });
    expect([await run.exited, run.out, run.err]).toEqual([0, "true true true\n", ""]);
  });
});
