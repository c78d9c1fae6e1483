/**
 * Most tests run the command in their own process (`support/inner-command.ts`). Here one command of
 * each group also runs as a real process, which must exit by itself with the same result.
 */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { beforeAll, expect, it } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { runInside } from "../../support/inner-command.ts";
import { copseProcess } from "../../support/processes.ts";

let hub: Hub;
let folder: string;

beforeAll(async () => {
  hub = await startHub();
  const client = await connect(hub.url);
  await client.create("/copse/history/app", "{}", { parents: true });
  await client.create("/app/title", "Grüße", { parents: true });
  await client.close();
  folder = temporaryFolder("processes");
  writeFileSync(join(folder, "copse.json"), '{ "listen": 7 }');
});

/** By the heading in `copse --help`: the exit code, and the words. */
const samples: Record<string, () => [number, ...string[]]> = {
  "Setting up": () => [2, "token", "create", "ann", "--config", join(folder, "none.json")],
  Znodes: () => [0, "get", "/app/title"],
  History: () => [0, "history", "/app/title", "-o", "json"],
  "Who has a value": () => [0, "rollouts"],
  "Locks and leaders": () => [0, "locks"],
  Services: () => [0, "services"],
  "Subtrees as files": () => [0, "export", "/app", "--format", "1"],
  "Who may do what": () => [0, "whoami", "--auth", "ann:secret"],
  Serving: () => [2, "check-config", join(folder, "copse.json")],
  "A running ensemble": () => [0, "member", "list"],
  "Snapshots and data directories": () => [1, "verify", join(folder, "none")],
  Commands: () => [0, "completion", "bash"],
};

it("each group of commands has a sample", async () => {
  const { out } = await copseProcess("", ["--help"]);
  const groups = out.split("\nOptions:")[1]!.match(/^\S.*(?=:$)/gm);
  expect(groups).toEqual([...Object.keys(samples), "Exit codes"]);
});

it.each(Object.keys(samples))("%s: a process has the same result", async (group) => {
  const [code, ...words] = samples[group]!();
  const args = ["--url", hub.url, "--timeout", "30s", ...words];
  const [before, real] = [stateOfProcess(), await copseProcess("", args)];
  expect([real.code, real.out + real.err]).toEqual([code, expect.stringMatching(/\S/)]);
  expect(await runInside(args)).toEqual(real);
  expect(stateOfProcess()).toEqual(before);
});

it("a command gets a process if it waits for a signal, has new variables, or is the second", async () => {
  expect(runInside(["watch", "/"])).toBeNull();
  const first = runInside(["--version"]);
  expect(runInside(["--version"])).toBeNull();
  expect(await first).toMatchObject({ code: 0 });
  process.env["COPSE_HUB_SECRET"] = "a secret";
  expect(runInside(["--version"])).toBeNull();
});

function stateOfProcess(): unknown {
  const { title, exitCode, stdout, stderr } = process;
  return [title, exitCode, stdout.write, stdout.listeners("error"), stderr.listeners("error")];
}
