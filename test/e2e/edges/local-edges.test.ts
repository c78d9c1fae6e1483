/** The edges that a member starts can't take it down. */
// @module-tag full

import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, serve, serveBy } from "../../support/processes.ts";

afterEach(killAll);

/** Kills the edge just before the first scrape asks it, and lets the system close its pipe. */
const preload = `import cluster from "node:cluster";
  cluster.once("fork", (worker) => {
    const send = worker.send.bind(worker);
    worker.send = (message) => {
      worker.process.kill("SIGKILL");
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
      return send(message);
    };
  });`;

it("a member survives an edge that dies during a scrape", async () => {
  const admin = `127.0.0.1:${await freePort()}`;
  const node = ["--import", `data:text/javascript,${encodeURIComponent(preload)}`];
  const flags = ["--edges", "1", "--admin-listen", admin];
  const hub = await serveBy(node, temporaryFolder("edge"), await freePort(), ...flags);
  expect((await fetch(`http://${admin}/metrics`)).status).toBe(200);
  await hub.process.printed(/it is started again.*an edge is serving/s);
});

it("an edge stops in order with its member", async () => {
  const hub = await serve(temporaryFolder("edges"), await freePort(), "--edges", "1");
  hub.process.child.kill("SIGTERM");
  expect(await hub.process.exited).toBe(0);
  expect(hub.process.err).not.toContain("fatal error");
});

it("an edge stops in order after a second SIGTERM", async () => {
  const twice = `import cluster from "node:cluster";
    if (cluster.isWorker)
      process.once("SIGTERM", () => process.nextTick(() => process.kill(process.pid)));`;
  const node = ["--import", `data:text/javascript,${encodeURIComponent(twice)}`];
  const hub = await serveBy(node, temporaryFolder("edge"), await freePort(), "--edges", "1");
  hub.process.child.kill("SIGTERM");
  expect(await hub.process.exited).toBe(0);
  expect(hub.process.err).toMatch(/"member":"edge-m1-1".*"msg":"stopped"/);
});

it("the metrics include an edge, also while it is late", async () => {
  const [port, admin] = [await freePort(), `127.0.0.1:${await freePort()}`];
  const hub = await serve(temporaryFolder("edge"), port, "--edges", "1", "--admin-listen", admin);
  const scrape = async (): Promise<string> => (await fetch(`http://${admin}/metrics`)).text();
  const copse = await connect(`ws://127.0.0.1:${port}`);
  await copse.exists("/");
  const counted = 'copse_requests_total{op="exists"} 1';
  await expect.poll(scrape).toContain(counted);
  expect.soft(await scrape()).toMatch(/used_ratio\{budget="budgets.connections"\} 0\.0/);
  await copse.close();
  const serving = /"pid":(\d+),"msg":"an edge is serving"/;
  await hub.process.printed(serving);
  const edge = Number(serving.exec(hub.process.err)![1]);
  process.kill(edge, "SIGSTOP");
  expect(await scrape().finally(() => process.kill(edge, "SIGCONT"))).toContain(counted);
});
