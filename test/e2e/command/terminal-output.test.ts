/** A terminal gets output for people, while a pipe keeps the format that scripts read. */
// @module-tag full

import { setTimeout as pause } from "node:timers/promises";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterAll, beforeAll, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, serve, until } from "../../support/processes.ts";
import { inTerminal } from "../../support/terminal.ts";

let url: string;
let client: Copse;

beforeAll(async () => {
  ({ url } = await serve(temporaryFolder("terminal"), await freePort(), "--log-level", "error"));
  client = await connect(url, { name: "ann" });
  await client.create("/app/web", '{"theme":"light"}', { parents: true });
  await client.set("/app/web", '{"theme":"dark"}', { why: "night" });
});
afterAll(async () => {
  await client.close();
  await killAll();
});

async function shown(words: string, variables = {}, hub = url): Promise<string> {
  const run = inTerminal(["--url", hub, ...words.split(" ")], variables);
  expect(await run.exited).toBe(0);
  return run.out.replaceAll("\r", "");
}

const piped = async (words: string, hub = url) => (await copse(hub, ...words.split(" "))).out;

it("history has headings and versions", async () => {
  expect(await shown("history /app/web")).toMatch(
    /^zxid +time +change +path +version +by +why\n.* changed +\/app\/web +v1 +\w+ +night\n.* v0 /,
  );
  expect(await piped("history /app/web")).toBe(await shown("history /app/web"));
});

it("tree shows JSON without backslashes, but escapes control characters", async () => {
  await client.create("/app/raw", '"\u001b[2J\n');
  expect(await shown("tree /app --data")).toBe(
    '/app\n  raw  = "\\u001b[2J\\n\n  web  = {"theme":"dark"}\n',
  );
  expect(await piped("tree /app --data")).toContain('web  = "{\\"theme\\":\\"dark\\"}"');
});

it("a difference has colours, unless the output is piped or a variable turns them off", async () => {
  const colored = await shown("diff /app/web");
  expect(colored).toContain('\u001b[31m-   "theme": "light"\u001b[39m\n\u001b[32m+   "theme"');
  const plain = await piped("diff /app/web");
  expect(plain).not.toContain("\u001b");
  for (const variables of [
    { NO_COLOR: "1" },
    { FORCE_COLOR: "0" },
    { FORCE_COLOR: "false" },
    { NODE_DISABLE_COLORS: "1" },
    { TERM: "dumb" },
  ])
    expect([variables, await shown("diff /app/web", variables)]).toEqual([variables, plain]);
});

it("history on says that 0 versions exclude the subtree", async () => {
  expect(await shown("history on /none --versions 0")).toMatch(/^\/none is excluded from the/m);
  expect(await piped("history on /none --versions 0")).toBe("/none is excluded from the history\n");
});

it("a new hub's log hides the notes on unused features", async () => {
  const listen = `127.0.0.1:${await freePort()}`;
  const hub = inTerminal(["serve", "--data", temporaryFolder("new"), "--listen", listen]);
  await hub.printed(/copse serves/);
  await copse(`ws://${listen}`, "lock", "/locks/a", "--", "true");
  await hub.printed(/this member leads/);
  expect(hub.out).not.toMatch(/ws transport|serves a password|tornBytes/);
  // A hub outlives its terminal, because SIGHUP only reloads it.
  hub.child.stdin!.write("\x03");
  await hub.exited;
});

it("locks tells the time of queueing from the time of holding", async () => {
  const first = await lock(client, "/locks/a");
  const second = lock(client, "/locks/a");
  lock(client, "/locks/a").catch(() => {});
  await client.sync();
  await pause(1_100); // The times have whole seconds.
  await first.close();
  await second;
  const rows = (await shown("locks")).split("\n").map((row) => row.split(/ {2,}/).slice(6, 8));
  const [heads, [queued, holdsSince], waiter] = rows as [string[], string[], string[]];
  expect(heads).toEqual(["queued", "holds since"]);
  expect(Date.parse(holdsSince!)).toBeGreaterThan(Date.parse(queued!));
  expect(waiter[1]).toBe("–");
  expect(await piped("locks")).toMatch(/ session +queued +holds since +data\n/);
});

it("a dead member has no zxid", async () => {
  const ensemble = await EnsembleProcesses.start(3);
  const [alive, , dead] = ensemble.members;
  await dead!.process!.kill9();
  const hub = `ws://127.0.0.1:${alive!.port}`;
  await until(async () => /down +– /.test(await piped("member list", hub)));
  expect(await shown("member list", {}, hub)).toMatch(/down +– /);
});
