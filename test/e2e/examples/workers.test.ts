/** The example's workers count in one file under one lock. */
// @module-tag ci

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { transformWithOxc } from "vite";
import { afterEach, describe, expect, it } from "vitest";
import { blocksIn } from "../../support/guide-code.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, Process, root, serve, until } from "../../support/processes.ts";

afterEach(killAll);

interface Turn {
  readonly name: string;
  readonly token: number;
  readonly count: number;
}

function start(url: string, file: string, name: string, ...flags: string[]): Process {
  return new Process(process.execPath, [
    join(root, "apps/examples/src/lock-worker.ts"),
    "--url",
    url,
    "--file",
    file,
    "--name",
    name,
    ...flags,
  ]);
}

function journal(file: string): Turn[] {
  const lines = readFileSync(`${file}.journal`, "utf8").trim().split("\n");
  return lines.map((line) => JSON.parse(line) as Turn);
}

/**
 * Each turn has a greater token and the next count. Two workers at once would produce the same
 * count.
 */
function expectOneAtATime(turns: readonly Turn[], total: number): void {
  expect(turns.map(({ count }) => count)).toEqual(Array.from({ length: total }, (_, at) => at + 1));
  for (const [at, turn] of turns.entries())
    if (at > 0) expect(turn.token).toBeGreaterThan(turns[at - 1]!.token);
}

describe("three workers under one lock", () => {
  it("take 50 turns each, never two at once", { tags: "full", timeout: 180_000 }, async () => {
    const folder = temporaryFolder("workers");
    const hub = await serve(join(folder, "data"), await freePort());
    const file = join(folder, "counter.json");
    const workers = ["ash", "birch", "cedar"].map((name) => start(hub.url, file, name));
    expect(await Promise.all(workers.map((worker) => worker.exited))).toEqual([0, 0, 0]);
    const turns = journal(file);
    expectOneAtATime(turns, 150);
    for (const name of ["ash", "birch", "cedar"])
      expect(turns.filter((turn) => turn.name === name)).toHaveLength(50);
    expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({ count: 150 });
  });

  it("continue when one is killed with -9 while it holds the lock", async () => {
    const folder = temporaryFolder("killed");
    const hub = await serve(join(folder, "data"), await freePort());
    const file = join(folder, "counter.json");
    const doomed = start(hub.url, file, "doomed", "--hold-at", "11");
    const others = ["birch", "cedar"].map((name) => start(hub.url, file, name));
    await doomed.printed(/doomed holds the lock/);
    await doomed.kill9();
    const heir = start(hub.url, file, "heir", "--turns", "40");
    expect(await Promise.all([...others, heir].map((worker) => worker.exited))).toEqual([0, 0, 0]);
    const turns = journal(file);
    expectOneAtATime(turns, 150);
    expect(turns.filter((turn) => turn.name === "doomed")).toHaveLength(10);
  });
});

it("the worker of the guide continues after the hub was away for longer than its session", {
  tags: "full",
}, async () => {
  const guide = readFileSync(join(root, "apps/docs/recipes/lock.md"), "utf8");
  const block = blocksIn(guide).find(({ code }) => code.includes("function takeTurns"))!.code;
  const [code = ""] = block.split("const stopping");
  const folder = temporaryFolder("survives");
  const port = await freePort();
  const hub = await serve(join(folder, "data"), port);
  const script = `
    import { connect } from "copse/client";
    import { withLock } from "copse/recipes/lock";
    ${code}
    const copse = await connect(${JSON.stringify(hub.url)}, { sessionTimeoutMs: 4_000 });
    copse.onState((state) => console.log(state));
    let turns = 0;
    await takeTurns(new AbortController().signal, async ({ signal }) => {
      console.log("turn " + ++turns);
      await pause(turns === 3 ? 60_000 : 50, null, { signal });
    });`;
  const { code: plain } = await transformWithOxc(script, "worker.ts");
  // In the folder of the tests, which has the packages.
  const options = ["--input-type=module", "--eval", plain];
  const worker = new Process(process.execPath, options, { cwd: join(root, "test") });
  await worker.printed(/turn 3/);
  await hub.process.kill9();
  await worker.printed(/expired/);
  const before = worker.out.length;
  await serve(join(folder, "data"), port);
  await until(async () => /turn \d+\n/.test(worker.out.slice(before)));
  expect(worker.child.exitCode).toBeNull();
});
