/** The thread that a client starts by itself: X8 of the recipes' SPEC.md. */
// @module-tag ci

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "copse/client";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { blockedHolder } from "../../support/blocked-holder.ts";
import { temporaryFolder } from "../../support/hub.ts";
import {
  copse,
  freePort,
  killAll,
  Process,
  root,
  type ServedHub,
  serve,
} from "../../support/processes.ts";

let hub: ServedHub;

beforeAll(async () => {
  hub = await serve(temporaryFolder("pinged"), await freePort());
});
afterAll(killAll);

const cwd = join(root, "test");
const start = (code: string, ...flags: string[]) =>
  new Process(process.execPath, [...flags, "--input-type=module", "--eval", code], { cwd });

async function run(code: string, ...flags: string[]) {
  const program = start(code, ...flags);
  expect(await program.exited, program.err).toBe(0);
  return { out: program.out.trim(), err: program.err };
}

const withClient = (code: string, options = "") => `
  import { connect, hostPorts } from "copse/client";
  import { lead } from "copse/recipes/election";
  import { lock, withLock } from "copse/recipes/lock";
  import { own } from "copse/recipes/own";
  import { workQueue } from "copse/recipes/work-queue";
  const open = () => connect("${hub.url}", { sessionTimeoutMs: 4_000, ${options} });
  const copse = await open();
  const block = ({ signal }) => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5_000);
    console.log(signal.aborted ? "lost" : "held");
    process.exit();
  };
  ${code}`;

describe.concurrent("X8: a block right after the first", () => {
  it.each([
    ["lock", 'block(await lock(copse, "/locks/first"))'],
    ["lead", 'lead(copse, "/election/first", block)'],
    ["job", 'const jobs = workQueue(copse, "/jobs/first"); await jobs.put("a"); jobs.work(block)'],
    ["owned key", 'own(copse, "/jobs/keys", { partitions: 1 }, (_, key) => block(key))'],
  ])("%s keeps it", async (_, code) => {
    expect((await run(withClient(code))).out).toBe("held");
  });

  it.each([
    "pingThread: false",
    "ports: { ...hostPorts, transport: (...dial) => hostPorts.transport(...dial) }",
  ])("lock loses it with %s", async (options) => {
    const code = 'block(await lock(copse, "/locks/" + copse.sessionId))';
    expect((await run(withClient(code, options))).out).toBe("lost");
  });

  it("lock loses it where threads are forbidden, and the client says so", {
    tags: "full",
  }, async () => {
    const code = withClient('block(await lock(copse, "/locks/forbidden"))');
    const { out, err } = await run(code, "--permission", "--allow-fs-read=*", "--allow-net");
    expect([out, err]).toEqual(["lost", expect.stringContaining("start Node with --allow-worker")]);
  });

  it("lock keeps it in a worker thread", { tags: "full" }, async () => {
    const code = `${blockedHolder} console.log(await holdBlocked("${hub.url}"));`;
    const outer = `import { Worker } from "node:worker_threads";
      new Worker(${JSON.stringify(code)}, { eval: true });`;
    expect((await run(outer)).out).toBe("held");
  });

  it("lock keeps it in a minified bundle of esbuild", { tags: "full" }, async () => {
    const outfile = join(temporaryFolder("bundle"), "app.cjs");
    const contents = `${blockedHolder} holdBlocked("${hub.url}").then(console.log);`;
    const how = { bundle: true, minify: true, keepNames: true, platform: "node" } as const;
    await build({ stdin: { contents, resolveDir: cwd }, outfile, ...how });
    const program = new Process(process.execPath, [outfile]);
    expect([await program.exited, program.out.trim()]).toEqual([0, "held"]);
  });
});

describe.concurrent("X8: a blocked holder", () => {
  const waitFor = (file: string) => `
    while (!process.getBuiltinModule("node:fs").existsSync("${file}"));`;
  const outcome = `.then(console.log, (error) => console.log(error.code, error.result))`;

  it.each([
    ["an operator breaks the lock", "OUTCOME_UNKNOWN done"],
    ["an operator ends the session", "OUTCOME_UNKNOWN done"],
    ["nothing happens", "done"],
  ])("learns from its release whether withLock has held, if %s", async (event, result) => {
    const file = join(temporaryFolder("broken"), "go-on");
    const work = `({ path }) => { console.log(path, copse.sessionId); ${waitFor(file)} return "done"; }`;
    const code = `await withLock(copse, "/locks/" + copse.sessionId, ${work})${outcome}; await copse.close();`;
    const holder = start(withClient(code, "pingThread: false, sessionTimeoutMs: 30_000"));
    const [, place, session] = await holder.printed(/^(\/\S+) (\S+)\n/);
    await using operator = await connect(hub.url);
    if (event.includes("lock")) await operator.delete(place!);
    if (event.includes("session")) await copse(hub.url, "session", "kill", session!);
    writeFileSync(file, "");
    await holder.exited;
    expect(holder.out.split("\n")[1], holder.err).toBe(result);
  });

  const checking = `(held) => {
    console.log(held.guard.path);
    const pause = new Int32Array(new SharedArrayBuffer(4));
    try {
      for (let left = 600; left > 0; left--, Atomics.wait(pause, 0, 0, 10)) held.signal.throwIfAborted();
    } catch (error) {
      console.log(error.isBroken, other.isHeld);
    }
    process.exit();
  }`;

  it.each([
    ["lock", `withLock(copse, "/locks/checked", ${checking})`],
    ["lead", `lead(copse, "/election/checked", ${checking})`],
    [
      "job",
      `const jobs = workQueue(copse, "/jobs/checked"); await jobs.put("a"); jobs.work(${checking})`,
    ],
  ])("hears within a third of the timeout that its %s is broken", async (kind, code) => {
    const holder = start(
      withClient(`const other = await lock(copse, "/locks/o-${kind}"); ${code}`),
    );
    const [, place] = await holder.printed(/^(\/\S+)\n/);
    await using operator = await connect(hub.url);
    await operator.delete(place!);
    const brokenAt = performance.now();
    await holder.exited;
    expect(holder.out.split("\n")[1]).toBe("true true");
    expect(performance.now() - brokenAt).toBeLessThan(4_000 / 3);
  });

  it.each([
    ["loses its session", "", /lost: it had no lock, job or key.*bindToProcess/],
    ["keeps it if it is bound", "await bindToProcess(copse);", /has kept the session alive/],
  ])("that has released its lock %s", { tags: "full" }, async (_, bind, logged) => {
    const code = `import { bindToProcess } from "copse/client/process"; ${bind}
      await withLock(copse, "/locks/" + copse.sessionId, () => {});
      const { path } = await copse.create("/service-", "", { ephemeral: true, sequential: true });
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 6_500);
      const other = await open();
      console.log((await other.exists(path)) !== null);
      setTimeout(() => process.exit(), 200);`;
    const { out, err } = await run(withClient(code));
    expect([out, err]).toEqual([String(bind !== ""), expect.stringMatching(logged)]);
  });
});

describe.runIf(process.platform === "linux").concurrent("X8: under ulimit -v", () => {
  it.each([
    [1.75, "lost"],
    [2, "lost"],
    [3, "lost"],
    [8, "held"],
  ])(
    "of %d GiB, a lock never aborts the process, and is %s in a block",
    { tags: "full" },
    async (gib, result) => {
      const code = withClient('block(await lock(copse, "/locks/" + copse.sessionId))');
      const limited = ["-c", `ulimit -v ${gib * 2 ** 20}; exec "$@"`, "sh", process.execPath];
      const program = new Process("sh", [...limited, "--input-type=module", "--eval", code], {
        cwd,
      });
      expect([await program.exited, program.out.trim()], program.err).toEqual([0, result]);
    },
  );
});

it("X8: one thread serves all clients, changes nothing on process, and lets it end", async () => {
  const code = `
    let threads = 0;
    process.on("worker", () => threads++);
    const listeners = (of) => of.eventNames().map((name) => [String(name), of.listenerCount(name)]);
    const state = () => JSON.stringify([process, process.stdout, process.stderr].map(listeners));
    await copse.create("/only-an-ephemeral", "", { ephemeral: true });
    const [before, { emit }, withoutLock] = [state(), process, threads];
    const other = await open();
    await Promise.all([lock(copse, "/locks/one"), lock(other, "/locks/two")]);
    await Promise.all([copse.close(), other.close()]);
    const later = await open();
    await lock(later, "/locks/one");
    await later.close();
    const isUnchanged = state() === before && process.emit === emit;
    const closedAt = performance.now();
    process.on("exit", () => console.log(withoutLock, threads, isUnchanged, performance.now() - closedAt < 2_000));`;
  expect(await run(withClient(code))).toEqual({ out: "0 1 true true", err: "" });
});

it("two copies of the README's worker never overlap in a block of 40 s", {
  tags: "full",
}, async () => {
  const blocks = readFileSync(join(root, "README.md"), "utf8").split(/```\w*\n/);
  const worker = blocks
    .find((block) => block.includes("withLock"))!
    .replaceAll('"copse/', '"copse/')
    .replace("ws://127.0.0.1:7181", hub.url);
  // The worker's own step is its line of output, so that is what blocks.
  const slowStep = `const { log } = console;
    console.log = () => {
      const from = Date.now();
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 40_000);
      log(JSON.stringify([from, Date.now()]));
    };`;
  const runs = await Promise.all([run(slowStep + worker), run(slowStep + worker)]);
  const [first, second] = runs.map(({ out }) => JSON.parse(out)).sort((a, b) => a[0] - b[0]);
  expect(second[0]).toBeGreaterThanOrEqual(first[1]);
});
