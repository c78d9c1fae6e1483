/** The programs and commands of the previous release's guide run on this build. */
// @module-tag ci

import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, describe, expect, it } from "vitest";
import { pagesIn } from "../../apps/docs/tools/examples.js";
import { blocksIn, identityFile, pastedFrom } from "../support/guide-code.ts";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { run } from "../support/machine.ts";
import { hasCommit } from "../support/missing.ts";
import { previousCommit } from "../support/older-build.ts";
import { freePort, killAll, Process, root, serve } from "../support/processes.ts";
import { expectOnlyListed } from "./breaks.ts";

afterEach(killAll);

const commit = previousCommit();
const isHere = hasCommit("the previous guide", commit);

// Below the tests, so that their packages are found.
const source = join(root, "test/.artifacts/previous-guide");
const docs = join(source, "apps/docs");
rmSync(source, { recursive: true, force: true });
mkdirSync(docs, { recursive: true });
if (isHere)
  run("sh", "-c", `git -C '${root}' archive ${commit} apps README.md | tar -x -C '${source}'`);
symlinkSync(join(root, "apps/docs/node_modules"), join(docs, "node_modules"));

const pages = pagesIn(docs).map((file) => {
  const text = readFileSync(file, "utf8");
  const commands = blocksIn(text).flatMap(({ language, code }) =>
    language === "sh" ? code.trim().split("\n") : [],
  );
  return { name: relative(docs, file), text, commands };
});
const withCode = pages.filter(({ text }) => pastedFrom(text, "ts", "") !== null);

function writeProgram({ name, text }: (typeof pages)[number], url: string, end: string): string {
  const file = join(source, name.replaceAll("/", "-").replace(".md", end));
  writeFileSync(file, pastedFrom(text, "ts", url)!);
  return file;
}

/** The lines of code that don't compile. */
function typeErrors(base: string, include: readonly string[]): string[] {
  const compilerOptions = { noUnusedLocals: false, rootDir: root };
  const settings = { extends: join(root, base), compilerOptions, include };
  writeFileSync(join(source, "tsconfig.json"), JSON.stringify(settings));
  const tsc = join(root, "test/node_modules/.bin/tsc");
  const { stdout, status } = spawnSync(tsc, ["-p", "."], { cwd: source, encoding: "utf8" });
  const errors = stdout.split("\n").filter((line) => /^\S/.test(line));
  expect(status === 0).toBe(errors.length === 0);
  return errors.map((error) => {
    const [, file, line] = /^(\S+)\((\d+),/.exec(error) ?? [];
    if (file === undefined) return error;
    const code = readFileSync(join(source, file), "utf8").split("\n")[Number(line) - 1]!;
    return `${file}: ${code.trim()}`;
  });
}

describe.runIf(isHere)("the previous guide", () => {
  it("has programs and snippets that compile", () => {
    expect(withCode.length).toBeGreaterThan(10);
    const programs = withCode.map((page) => writeProgram(page, "ws://127.0.0.1:7181", ".ts"));
    expectOnlyListed("types", [
      ...typeErrors("test/tsconfig.json", programs),
      ...typeErrors("apps/docs/tsconfig.json", [join(docs, "snippets")]),
    ]);
  });

  it.each(withCode)("runs the code of $name", async (page) => {
    const hub = await startHub({ identityFile: identityFile() });
    const errors: string[] = [];
    const program = pathToFileURL(writeProgram(page, hub.url, ".run.ts")).href;
    await import(/* @vite-ignore */ program).catch(({ message }: Error) => errors.push(message));
    await hub.destroy();
    expectOnlyListed(`code of ${page.name}`, errors);
  });

  const withCommands = pages.filter(({ commands }) => commands.length > 0);
  it.each(withCommands)("runs the commands of $name", async ({ name, commands }) => {
    const hub = await serve(temporaryFolder("guide"), await freePort(), "--log-level", "error");
    const path = [join(root, "node_modules/.bin"), process.env["PATH"]].join(delimiter);
    const env = { ...process.env, PATH: path, COPSE_URL: hub.url };
    const failed: string[] = [];
    for (const line of commands) {
      const own = line.replace(/npx (--no -- )?copse/g, "copse");
      const typed = new Process("sh", ["-c", own], { cwd: source, env });
      const code = await typed.exited;
      if (code === 0 && typed.err === "") continue;
      console.log(`${line}\n${typed.err}`);
      failed.push(`${line} exits with ${code}`);
    }
    expectOnlyListed(`commands of ${name}`, failed);
  });
});
