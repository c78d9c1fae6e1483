/** A program in C works on a hub that is killed and starts again. `pnpm test:full` runs it. */
// @module-tag full

import { join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { mayInstall, mayUse, run } from "../support/machine.ts";
import { freePort, killAll, Process, serve } from "../support/processes.ts";

afterEach(killAll);

const isHere =
  mayUse("the C client", ["gcc", "gcc"]) &&
  mayInstall("the C client", ["/usr/include/zookeeper/zookeeper.h"], "libzookeeper-mt-dev");

it.runIf(isHere)("[Z2] a program in C keeps its session and its watch", async () => {
  const program = join(temporaryFolder("c"), "calls");
  const source = `${import.meta.dirname}/calls.c`;
  run("gcc", "-DTHREADED", "-o", program, source, "-lzookeeper_mt");
  const [data, port, zookeeper] = [temporaryFolder("c"), await freePort(), await freePort()];
  const start = (): ReturnType<typeof serve> =>
    serve(data, port, "--zookeeper-listen", `127.0.0.1:${zookeeper}`);
  const hub = await start();
  const calls = new Process(program, [`127.0.0.1:${zookeeper}`]);
  await calls.printed(/works: multi\n/);
  await hub.process.kill9();
  await start();
  await calls.printed(/works: session\n/);
  const copse = await connect(hub.url);
  await copse.set("/c", "three");
  expect([await calls.exited, calls.err]).toEqual([0, ""]);
  expect(calls.out.match(/^works: /gm)).toHaveLength(9);
  expect((await copse.children("/c")).children).toEqual(["new"]);
  await copse.close();
});
