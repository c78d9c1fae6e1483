// @module-tag ci

import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { codeWith } from "../../support/guide-code.ts";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  Process,
  root,
  serve,
} from "../../support/processes.ts";
import { helpPageIn } from "../../support/user-project.ts";

afterEach(killAll);

const readme = readFileSync(join(root, "README.md"), "utf8");

function blocksOf(language: string): string {
  const blocks = readme.matchAll(new RegExp(`\`\`\`${language}\n([\\s\\S]*?)\`\`\``, "g"));
  return [...blocks].map(([, code]) => code).join("");
}

it("the commands work, line by line", async () => {
  const hub = await serve(temporaryFolder("tour"), await freePort());
  const [setUp, ...lines] = blocksOf("sh").match(/^(export|copse) .*/gm) ?? [];
  expect(lines).toHaveLength(3);
  const printed: string[] = [];
  for (const line of ["copse history on /config", ...lines]) {
    const typed = new Process(
      "sh",
      ["-c", `PATH=${join(process.execPath, "..")}; ${setUp}; ${line}`],
      {
        cwd: root,
        env: { ...process.env, COPSE_URL: hub.url },
      },
    );
    expect([line, await typed.exited, typed.err.replace(/npm warn.*\n/g, "")]).toEqual([
      line,
      0,
      "",
    ]);
    printed.push(typed.out);
  }
  expect(printed.join("")).toContain("reverted 1 znode\n");
});

it("the guide's lines for one server end with the worker holding its lock, in a user's project", async () => {
  const [cwd, address] = [temporaryFolder("project"), `127.0.0.1:${await freePort()}`];
  mkdirSync(join(cwd, "node_modules/.bin"), { recursive: true });
  symlinkSync(root, join(cwd, "node_modules/copse"));
  symlinkSync(command, join(cwd, "node_modules/.bin/copse"));
  const worker = /import \{ connect \}[^`]*/.exec(readme)![0];
  writeFileSync(join(cwd, "worker.mjs"), worker.replace("127.0.0.1:7181", address));
  const lines = [
    codeWith("start.md", "export PATH"),
    codeWith("operating/deploying.md", "copse init hub"),
    `${codeWith("operating/deploying.md", "serve --config hub").trim()} --listen ${address} --admin-listen 127.0.0.1:0 &`,
    "trap 'kill $!' EXIT",
    codeWith("production.md", "BILLING=$("),
    codeWith("production.md", "node worker.mjs"),
  ].join("\n");
  const env = { PATH: `${join(process.execPath, "..")}:/bin` };
  const typed = new Process("sh", ["-ec", lines], { cwd, env });
  expect(await typed.exited, typed.err).toBe(0);
  expect(typed.out).toMatch(/fencing token \d+\n/);
});

it("npm run ensemble prints commands that work, and its first link survives them", {
  tags: "full",
}, async () => {
  const env = { ...process.env, COPSE_ENSEMBLE_PORT: String(await freePort()) };
  const ensemble = new Process(process.execPath, [join(root, "scripts/ensemble.js")], { env });
  try {
    const [, page, lines] = await ensemble.printed(/(http:\S+)[\s\S]*(export PATH[\s\S]*)Any one/);
    const typed = new Process("sh", ["-ec", `PATH=${join(process.execPath, "..")}; ${lines}`]);
    expect(await typed.exited, typed.err).toBe(0);
    await ensemble.printed(/was ended by SIGKILL/);
    expect((await fetch(page!)).status).toBe(200);
  } finally {
    // A SIGKILL would leave its members running.
    ensemble.child.kill("SIGTERM");
    await ensemble.exited;
  }
});

it("the first `npx copse` in a clone leaves its modules as they are", {
  tags: "full",
}, async () => {
  // With an empty cache, npx links the clone and runs its `prepare`.
  const env = { ...process.env, npm_config_cache: temporaryFolder("npx") };
  expect(await new Process("npx", ["copse", "--version"], { cwd: root, env }).exited).toBe(0);
  const code = `import { Copse } from "copse/client"; import * as own from "copse/client";
    console.log(Copse === own.Copse);`;
  const cwd = join(root, "test");
  const run = new Process(process.execPath, ["--input-type=module", "--eval", code], { cwd });
  expect([await run.exited, run.out]).toEqual([0, "true\n"]);
});

it("the code runs at the top of a clone, shows a live change, and leaves a healthy hub", async () => {
  const hub = await serve(temporaryFolder("code"), await freePort());
  const code = `${blocksOf("js").replaceAll("ws://127.0.0.1:7181", hub.url)}console.log("finished")`;
  const run = new Process(process.execPath, ["--input-type=module", "--eval", code]);
  await run.printed(/fencing token \d+/);
  await copse(hub.url, "create", "/config/site", '{"theme":"live"}', "--parents");
  await run.printed(/theme\W+live/);
  await run.printed(/finished/);
  expect(run.err).toBe("");
  expect((await copse(hub.url, "status")).code).toBe(0);
});

it("the package's own name is the client", async () => {
  const code = `import { connect } from "copse"; import * as client from "copse/client";
    console.log(connect === client.connect);`;
  const run = new Process(process.execPath, ["--input-type=module", "--eval", code]);
  expect([await run.exited, run.out]).toEqual([0, "true\n"]);
});

it("an error links to a page that the clone has", async () => {
  expect(await helpPageIn(root)).toContain("### NO_NODE");
});
