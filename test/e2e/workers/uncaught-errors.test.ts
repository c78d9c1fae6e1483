/** A shutdown after an uncaught error is a crash of the attempts that were running (J4, E7). */
// @module-tag ci

import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { workQueue } from "@copse/recipes/work-queue";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Hub, startHub } from "../../support/hub.ts";
import { killAll, Process, root } from "../../support/processes.ts";

let hub: Hub;
let admin: Copse;
let paths = 0;

beforeAll(async () => {
  hub = await startHub();
  admin = await connect(hub.url);
});
afterAll(async () => {
  killAll();
  await admin.close();
  await hub.destroy();
});

/** `await begin()` in the program starts a job and a cron run, which never end. */
async function run(program: string) {
  const path = `/work-${++paths}`;
  await workQueue(admin, `${path}/q`).put("");
  const code = `
    import { connect, watchForCrash } from "copse/client";
    import { schedule } from "copse/recipes/cron";
    import { workQueue } from "copse/recipes/work-queue";
    const copse = await connect("${hub.url}");
    let worker;
    const running = (start) => new Promise((begun) => start((job) => new Promise(() => begun(job))));
    const begin = () => Promise.all([
      running((fn) => (worker = workQueue(copse, "${path}/q").work(fn))),
      running((fn) => schedule(copse, "${path}/c", "* * * * * *", fn)),
    ]);
    const thrown = () => setImmediate(() => JSON.parse("a bug"));
    const rejected = () => void Promise.reject(new Error("a bug"));
    const survive = (event, cause) => new Promise((seen) => cause(process.on(event, seen)));
    ${program};
    await copse.close();
    process.exit(0);`;
  const options = { cwd: join(root, "test") };
  const worker = new Process(process.execPath, ["--input-type=module", "--eval", code], options);
  return { path, code: await worker.exited, err: worker.err };
}

it.concurrent.each([
  ['await begin(); await survive("uncaughtException", thrown)', 1],
  ['await begin(); await survive("uncaughtException", rejected)', 1],
  ['await begin(); await survive("unhandledRejection", rejected)', 1],
  [
    'const [job] = await begin(); await survive("uncaughtException", thrown); worker.close(); await job.close()',
    1,
  ],
  // As `signal-exit` does when a job runs execa.
  [
    'const { emit } = process; await begin(); process.on("SIGHUP", () => {}).emit = emit; await survive("unhandledRejection", rejected)',
    1,
  ],
  ['watchForCrash(); await survive("uncaughtException", thrown); await begin()', 0],
  ["await begin()", 0],
])("%s, and then a close: %i crashes", async (program, crashes) => {
  const { path, code } = await run(program);
  const take = { op: "takeJob", path: `${path}/q`, interruptionsMax: 2 } as const;
  const { interruptions = 0, returns = 0 } = await admin.calls.write(take, {});
  const { stops = 0 } = JSON.parse((await admin.get(`${path}/c`)).data!);
  expect({ code, interruptions, returns, stops }).toEqual({
    code: 0,
    interruptions: crashes,
    returns: 1 - crashes,
    stops: 1 - crashes,
  });
});

it.concurrent.each(["thrown", "rejected"])(
  "an error that is %s still ends a process without a handler",
  async (cause) => {
    const ended = await run(`await begin(); await new Promise(${cause})`);
    expect(ended).toMatchObject({ code: 1, err: expect.stringContaining("a bug") });
  },
);
