import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, Process, root, serve } from "../support/processes.ts";
import { long } from "../support/sizes.ts";

afterEach(killAll);

const readme = readFileSync(join(root, "README.md"), "utf8");

function block(heading: string, language: string): string {
  const section = readme.slice(readme.indexOf(`# ${heading}\n`));
  const found = new RegExp(`\`\`\`${language}\n((?:npx|import)[\\s\\S]*?)\`\`\``).exec(section);
  expect(found).not.toBeNull();
  return found![1]!;
}

it("the commands work, line by line", async () => {
  const hub = await serve(temporaryFolder("tour"), await freePort());
  const lines = ["copse", "More to try"].flatMap((heading) =>
    block(heading, "sh")
      .trim()
      .split("\n")
      .filter((line) => line.startsWith("npx copse")),
  );
  expect(lines.length).toBeGreaterThan(7);
  const printed: string[] = [];
  const own = join(root, "node_modules/.bin/copse");
  for (const [at, line] of ["npx copse history on /config", ...lines].entries()) {
    // Each start of npx takes seconds of a core.
    const typed = new Process("sh", ["-c", at === 0 ? line : line.replaceAll("npx copse", own)], {
      cwd: root,
      env: { ...process.env, COPSE_URL: hub.url },
    });
    expect([line, await typed.exited, typed.err.replace(/npm warn.*\n/g, "")]).toEqual([
      line,
      0,
      "",
    ]);
    printed.push(typed.out);
  }
  expect(printed.join("")).toContain("reverted 1 znode\n");
  expect(printed.join("")).toContain("/jobs/job-0000000000\n");
  expect(printed.join("")).toContain("only one of us at a time\n");
});

long("the first `npx copse` in a clone leaves its modules as they are", async () => {
  // With an empty cache, npx links the clone and runs its `prepare`.
  const env = { ...process.env, npm_config_cache: temporaryFolder("npx") };
  expect(await new Process("npx", ["copse", "--version"], { cwd: root, env }).exited).toBe(0);
  const code = `import { Copse } from "copse/client"; import * as own from "@copse/client";
    console.log(Copse === own.Copse);`;
  const cwd = join(root, "test");
  const run = new Process(process.execPath, ["--input-type=module", "--eval", code], { cwd });
  expect([await run.exited, run.out]).toEqual([0, "true\n"]);
});

it("the code runs at the top of a clone", async () => {
  const hub = await serve(temporaryFolder("code"), await freePort());
  const code = block("In code", "js").replace("ws://127.0.0.1:7181", hub.url);
  const run = new Process(process.execPath, ["--input-type=module", "--eval", code]);
  expect([await run.exited, run.err]).toEqual([0, ""]);
  expect(run.out).toMatch(/limit: 20[\s\S]*limit: 30[\s\S]*leading with token \d+/);
});
