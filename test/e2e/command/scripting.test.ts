/** Completion in a shell, and the command's output for scripts. */
// @module-tag full

import { spawnSync } from "node:child_process";
import { connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  oneProcess,
  Process,
  type ServedHub,
  serve,
} from "../../support/processes.ts";

afterEach(killAll);

const started = async (...flags: string[]): Promise<ServedHub> =>
  serve(temporaryFolder("tools"), await freePort(), "--log-level", "warn", ...oneProcess, ...flags);
const ran = async (
  ...args: string[]
): Promise<{ code: number | null; out: string; err: string }> => {
  const run = new Process(process.execPath, [command, ...args]);
  run.child.stdin?.end();
  return { code: await run.exited, out: run.out, err: run.err };
};

describe("the command", () => {
  it("completes its words in a shell, also those of commands below commands", async () => {
    const completed = (...words: string[]): string[] => {
      const script = `source <(${process.execPath} ${command} completion bash)
COMP_WORDS=(copse ${words.map((word) => `"${word}"`).join(" ")}); COMP_CWORD=${words.length}; _copse; printf '%s\\n' "\${COMPREPLY[@]}"`;
      return spawnSync("bash", ["-c", script], { encoding: "utf8" }).stdout.trim().split("\n");
    };
    expect(completed("sna")).toEqual(["snapshot"]);
    expect(completed("snapshot", "").sort()).toEqual(
      expect.arrayContaining(["restore", "save", "status", "verify"]),
    );
    expect(completed("snapshot", "restore", "--d")).toEqual(["--data"]);
    expect(completed("serve", "--snapshot-e")).toEqual(["--snapshot-every"]);
    for (const shell of ["zsh", "fish"])
      expect((await ran("completion", shell)).out).toContain("snapshot");
    expect(await ran("completion", "csh")).toMatchObject({ code: 2 });
  });

  it("prints errors as JSON on request, and ends quietly if its output is closed", async () => {
    const hub = await started();
    const { code, err } = await copse(hub.url, "-o", "json", "get", "/missing");
    expect([code, JSON.parse(err)]).toEqual([
      3,
      { error: { code: "NO_NODE", path: "/missing", message: expect.any(String) } },
    ]);
    const client = await connect(hub.url);
    for (let at = 0; at < 20; at++) {
      await client.multi(
        Array.from(
          { length: 500 },
          (_, each) =>
            ({ op: "create", path: `/n${at * 500 + each}`, data: "x".repeat(50) }) as const,
        ),
      );
    }
    await client.close();
    const piped = `${process.execPath} ${command} --url ${hub.url} export / | head -n 1; echo "\${PIPESTATUS[0]}"`;
    const { stdout, stderr } = spawnSync("bash", ["-c", piped], { encoding: "utf8" });
    expect([stdout.trim().split("\n").at(-1), stderr]).toEqual(["0", ""]);
  });
});
