/** The command works at the moment when a member goes. */
// @module-tag ci

import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { runningMemberUrls } from "../../../apps/cli/src/setup/other-members.ts";
import { startInitHub } from "../../support/bound-holder.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process } from "../../support/processes.ts";
import { copseOffline } from "../../support/written-hub.ts";

afterEach(killAll);

it("with --config, each command tries the folder's other members, but not with --url", {
  tags: "full",
}, async () => {
  const { members, urls, configs } = await startInitHub();
  const run = (...words: string[]) => copseOffline(...words, ...configs[0]!);
  const ready = `${urls[0]!.replace("ws", "http")}/v1?ready`;
  await expect.poll(async () => (await fetch(ready)).status).toBeLessThan(500);
  expect(await run("create", "/kept", "1")).toMatchObject({ code: 0, err: "" });
  await members[0]!.kill9();
  const tried = expect.stringContaining("the folder's other members are tried too");
  expect(await run("get", "/kept")).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^1/),
    err: tried,
  });
  for (const words of [["locks"], ["member", "list"], ["member", "status"], ["set", "/kept", "2"]])
    expect(await run(...words), words.join(" ")).toMatchObject({ code: 0 });
  expect(await run("ls", "/", "-o", "json")).toMatchObject({ code: 0, err: "" });
  expect((await run("ls", "/", "--url", urls[0]!, "--timeout", "200")).code).toBe(5);
});

it("with --config, a list in COPSE_URL isn't taken for a member that is down", async () => {
  const { urls, configs } = await startInitHub();
  const env = { COPSE_URL: urls.join() };
  const run = new Process(process.execPath, [command, "ls", "/", ...configs[0]!], { env });
  expect([await run.exited, run.err]).toEqual([0, ""]);
});

it("a folder leads to an address on loopback only while its member runs on this machine", async () => {
  const top = join(temporaryFolder("copied"), "hub");
  const port = await freePort();
  const listed = [2, 3, 4].map((host) => `127.0.0.${host}:${port}`).join();
  const { out } = await copseOffline("init", top, "--members", listed, "-o", "json");
  const [own, second] = (JSON.parse(out) as { configs: string[] }).configs;
  expect(await runningMemberUrls(own!)).toEqual([]);
  const member = new Process(process.execPath, [
    command,
    "serve",
    "--config",
    second!,
    "--admin-listen",
    "127.0.0.1:0",
  ]);
  await member.printed(/copse serves/);
  expect(await runningMemberUrls(own!)).toEqual([`ws://127.0.0.3:${port}`]);
  await member.kill9();
  expect(await runningMemberUrls(own!)).toEqual([]);
});

it("status also asks a member on loopback that keeps its data elsewhere", {
  tags: "full",
}, async () => {
  const top = join(temporaryFolder("elsewhere"), "hub");
  const port = await freePort();
  const listed = [2, 3, 4].map((host) => `127.0.0.${host}:${port}`).join();
  const { out } = await copseOffline("init", top, "--members", listed, "-o", "json");
  const { configs } = JSON.parse(out) as { configs: string[] };
  const members = configs.map((config) => {
    const flags = ["--data", temporaryFolder("data"), "--admin-listen", "127.0.0.1:0"];
    return new Process(process.execPath, [command, "serve", "--config", config, ...flags]);
  });
  await Promise.all(members.map((member) => member.printed(/copse serves/)));
  expect((await copseOffline("create", "/founded", "--config", configs[0]!)).code).toBe(0);
  await members[0]!.kill9();
  expect(await copseOffline("status", "--timeout", "8s", "--config", configs[0]!)).toMatchObject({
    code: 1,
    out: expect.stringContaining("another member of the folder was asked"),
  });
});

it.each(["follower", "leader"] as const)(
  "of two voters, a removed %s can be killed as soon as the command says so",
  async (role) => {
    const ensemble = await EnsembleProcesses.start(2);
    const leaving = await ensemble[role]();
    const staying = ensemble.members.find((one) => one !== leaving)!;
    const { out } = await copse(staying.url, "member", "remove", leaving.id);
    await leaving.process.kill9();
    expect(out).toBe(`removed member ${leaving.id}; its process can be stopped\n`);
    expect((await copse(staying.url, "create", "/later")).code).toBe(0);
  },
);
