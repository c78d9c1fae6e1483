/** `closeOnSignals` with parts of any kind. The guide's worker has the tests with recipes. */
import { join } from "node:path";
import { connect } from "@copse/client";
import { closeOnSignals } from "@copse/client/process";
import { afterAll, beforeAll, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { mayUse } from "../support/machine.ts";
import { freePort, killAll, Process, root, serve } from "../support/processes.ts";
import { long } from "../support/sizes.ts";

let url: string;
const cwd = join(root, "test");

beforeAll(async () => {
  ({ url } = await serve(temporaryFolder("signals"), await freePort(), "--log-level", "error"));
});
afterAll(killAll);

/** A program that calls `closeOnSignals` with each list of parts, and sends itself a signal. */
const programOf = (lists: string[], signal = "SIGTERM"): string => `
  import { setTimeout as pause } from "node:timers/promises";
  import { connect } from "@copse/client";
  import { closeOnSignals } from "@copse/client/process";
  const copse = await connect("${url}");
  copse.onState((state) => console.log(state));
  for (const parts of [${lists}]) closeOnSignals(copse, parts);
  process.kill(process.pid, "${signal}");`;

const start = (...lists: string[]) =>
  new Process(process.execPath, ["--input-type=module", "--eval", programOf(lists)], { cwd });

it("X13: a part that fails is reported, and the others close before the client", async () => {
  const run = start(`[
    { close() { throw new Error("thrown"); } },
    { close: () => Promise.reject(new Error("rejected")) },
    { close: () => pause(50).then(() => copse.create("/last")).then(() => console.log("slow")) },
    { close: () => console.log("quick") },
  ]`);
  expect(await run.exited).toBe(0);
  expect(run.out).toBe("quick\nslow\nclosed\n");
  expect(run.err).toMatch(/Error: thrown.*Error: rejected/s);
});

it("X13: a second call adds its parts, so the client waits for the parts of both", async () => {
  const slow = '() => pause(50).then(() => copse.create("/added")).then(() => console.log("slow"))';
  const run = start(`[{ close: () => console.log("quick") }]`, `[{ close: ${slow} }]`);
  expect(await run.exited).toBe(0);
  expect(run.out).toBe("quick\nslow\nclosed\n");
});

it("X13: a call after the signal closes its parts at once, and the client waits for them", async () => {
  const late = '() => pause(50).then(() => copse.create("/late")).then(() => console.log("late"))';
  const run = start(
    `[{ close: () => pause(1).then(() => closeOnSignals(copse, [{ close: ${late} }])) }]`,
  );
  expect(await run.exited).toBe(0);
  expect(run.out).toBe("late\nclosed\n");
});

long("X13: a part may take longer than 3 s while the hub answers, even if it blocks", async () => {
  const block = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3_500)";
  const run = start(`[{ async close() {
    await pause(3_500); ${block}; await pause(300); console.log("done");
  } }]`);
  expect(await run.exited).toBe(0);
  expect(run.out).toBe("done\nclosed\n");
  expect(run.err).toBe("");
});

it("X13: a Ctrl-C that npm repeats is one signal", async () => {
  mayUse("a terminal", ["script", "bsdutils"]);
  const part = '[{ close: () => process.kill(process.pid, "SIGINT") && pause(50) }]';
  const line = `exec '${process.execPath}' --input-type=module --eval '${programOf([part], "SIGINT")}'`;
  const run = new Process("script", ["-qec", line, "/dev/null"], { cwd });
  expect(await run.exited).toBe(0);
  expect(run.out).toContain("closed");
});

it("refuses what it could not close", async () => {
  const copse = await connect(url);
  const part = { close: () => {} };
  expect(() => closeOnSignals([part] as never)).toThrow("must be a client");
  for (const parts of [part, [Promise.resolve(part)], [undefined]])
    expect(() => closeOnSignals(copse, parts as never)).toThrow("an array of objects with close()");
  await copse.close();
});
