/**
 * The example application, with the real Express, PostgreSQL and pm2. Locks in the database hold a
 * request and a job at a known point for as long as a test needs.
 */
// @module-tag ci

import { cpSync, existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { type Copse, connect } from "copse/client";
import { lock, lockHolder } from "copse/recipes/lock";
import { countJobs } from "copse/recipes/work-queue";
import {
  afterAll,
  afterEach,
  beforeAll,
  beforeEach,
  describe,
  expect,
  it,
  onTestFinished,
} from "vitest";
import { codeWith } from "../../support/guide-code.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { hasPostgres, startPostgres } from "../../support/postgres.js";
import {
  freePort,
  killAll,
  Process,
  root,
  type ServedHub,
  serve,
  until,
} from "../../support/processes.ts";

const require = createRequire(import.meta.url);
const { Client } = require("pg");
const source = join(root, "apps/examples/express");
/** Only the folder of the tests has the libraries. */
const cwd = join(root, "test/.artifacts/orders");

it("has the route that the guide shows", () => {
  const route = codeWith("recipes/lock.md", "app.post");
  expect(readFileSync(join(source, "orders.mjs"), "utf8")).toContain(route);
});

const hasDatabase =
  hasPostgres() || mayUse("the example on orders", ["pg_ctlcluster", "postgresql"]);

describe.runIf(hasDatabase)("the example", () => {
  let postgres: Awaited<ReturnType<typeof startPostgres>>;
  let database: InstanceType<typeof Client>;
  let hub: ServedHub;
  let copse: Copse;
  let env: NodeJS.ProcessEnv;

  const databaseUrl = (): string => `postgres://postgres@127.0.0.1:${postgres.port}/postgres`;
  const rows = async (query: string): Promise<object[]> => (await database.query(query)).rows;

  beforeAll(async () => {
    mkdirSync(cwd, { recursive: true });
    cpSync(join(source, "orders.mjs"), join(cwd, "orders.mjs"));
    postgres = await startPostgres(await freePort());
    database = new Client(databaseUrl());
    await database.connect();
    await database.query(readFileSync(join(source, "orders.sql"), "utf8"));
  });
  afterAll(async () => {
    await database.end();
    await postgres.stop();
    rmSync(cwd, { recursive: true });
  });
  beforeEach(async () => {
    await database.query(`TRUNCATE orders, receipts; INSERT INTO orders (id) VALUES ('a'), ('b');
      INSERT INTO orders (id, created) VALUES ('old', now() - interval '2 days')`);
    hub = await serve(temporaryFolder("orders"), await freePort(), "--log-level", "error");
    copse = await connect(hub.url);
    env = {
      PATH: process.env["PATH"],
      COPSE_URL: hub.url,
      DATABASE_URL: databaseUrl(),
      PORT: `${await freePort()}`,
    };
  });
  afterEach(async () => {
    await copse.close();
    killAll();
  });

  async function pay(order: string): Promise<number> {
    const url = `http://127.0.0.1:${env["PORT"]}/orders/${order}/pay`;
    return (await fetch(url, { method: "POST" })).status;
  }

  async function startApp(): Promise<Process> {
    const app = new Process(process.execPath, ["orders.mjs"], { cwd, env });
    await app.printed(/listening/);
    await app.printed(/leading/);
    return app;
  }

  /** Holds the locks of this query until its result is called. */
  async function block(query: string): Promise<() => Promise<unknown>> {
    const blocker = new Client(databaseUrl());
    await blocker.connect();
    onTestFinished(() => blocker.end());
    await blocker.query(`BEGIN; ${query}`);
    return () => blocker.query("COMMIT");
  }

  /** Calls `stop` while the job of order a and the request of order b wait for the database. */
  async function stopInMidWork(stop: () => void): Promise<void> {
    await until(
      async () => (await rows("SELECT FROM orders WHERE state = 'cancelled'")).length > 0,
    );
    const freeJob = await block("LOCK receipts");
    const freeRequest = await block("SELECT FROM orders WHERE id = 'b' FOR UPDATE");
    expect(await pay("a")).toBe(200);
    const request = pay("b");
    await until(async () => (await rows("SELECT FROM pg_locks WHERE NOT granted")).length === 2);
    const [leader] = (await copse.children("/election/sweeper")).children.toSorted();

    stop();
    await until(async () => (await copse.exists(`/election/sweeper/${leader}`)) === null);
    // The job ends first, so that only the server can keep the client open.
    await freeJob();
    await until(async () => (await countJobs(copse, "/jobs/receipts")).running === 0);
    expect(await lockHolder(copse, "/locks/order/b")).not.toBeNull();
    await freeRequest();
    expect(await request).toBe(200);
  }

  async function expectBothComplete(): Promise<void> {
    await until(async () => (await copse.exists("/jobs/receipts/jobs"))?.numChildren === 0);
    expect(await rows("SELECT FROM orders WHERE state = 'complete'")).toHaveLength(2);
    expect((await countJobs(copse, "/jobs/receipts")).failed).toBe(0);
  }

  it("X13: finishes its request and its job at SIGTERM", async () => {
    const app = await startApp();
    await stopInMidWork(() => app.child.kill("SIGTERM"));
    expect(await app.exited).toBe(0);
    expect(app.err).toMatch(/^(copse: the worker stops after its running job \S+\n)?$/);
    expect(await rows("SELECT id FROM orders WHERE state = 'complete'")).toEqual([{ id: "a" }]);
    await startApp();
    await expectBothComplete();
  });

  it("X13: finishes its request and its job at a reload by pm2, and exits by itself", {
    tags: "full",
  }, async () => {
    const home = temporaryFolder("pm2");
    // Without these variables, pm2 calls its makers' servers.
    const offline = {
      PM2_DISCRETE_MODE: "true",
      PM2_DISABLE_VERSION_CHECK: "true",
      PM2_NO_INTERACTION: "true",
    };
    const pm2 = (...args: string[]): Process =>
      new Process(process.execPath, [require.resolve("pm2/bin/pm2"), ...args], {
        cwd,
        env: { ...env, ...offline, PM2_HOME: home },
      });
    onTestFinished(async () => void (await pm2("kill").exited));
    const log = (name: string): string =>
      existsSync(join(home, name)) ? readFileSync(join(home, name), "utf8") : "";
    const flags = ["-i", "1", "--kill-timeout", "20000", "--merge-logs"];
    expect(await pm2("start", "orders.mjs", ...flags).exited).toBe(0);
    await until(async () => log("logs/orders-out.log").includes("listening"));

    let reload: Process | undefined;
    await stopInMidWork(() => (reload = pm2("reload", "orders")));
    expect(await reload!.exited).toBe(0);
    expect(log("pm2.log")).toContain("exited with code [0]");
    expect(log("pm2.log")).not.toContain("SIGKILL");
    await expectBothComplete();
    expect(log("logs/orders-error.log")).toBe("");
  });

  it("answers 409 for a busy order, and 503 for a free order while the hub is down", {
    tags: "full",
  }, async () => {
    await startApp();
    await lock(copse, "/locks/order/a");
    expect(await pay("a")).toBe(409);
    expect(await pay("none")).toBe(404);
    await hub.process.kill9();
    expect(await pay("b")).toBe(503);
  });
});
