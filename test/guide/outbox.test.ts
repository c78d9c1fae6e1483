/** The outbox of the page on work queues, as it is printed, on PostgreSQL. */
// @module-tag ci

import { createRequire } from "node:module";
import { setTimeout } from "node:timers/promises";
import { type Copse, connect, defineNode, isCopseError } from "copse/client";
import { type Candidate, lead } from "copse/recipes/election";
import { clearJobs, countJobs, workQueue } from "copse/recipes/work-queue";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { codeWith } from "../support/guide-code.ts";
import { startHub } from "../support/hub.ts";
import { mayUse } from "../support/machine.ts";
import { hasPostgres, startPostgres } from "../support/postgres.js";
import { freePort } from "../support/processes.ts";

interface Database {
  query(text: string, values?: unknown[]): Promise<{ rows: Record<string, unknown>[] }>;
}

const { Pool } = createRequire(import.meta.url)("pg");
const Mail = defineNode("/jobs/mail", z.object({ to: z.string() }));
const code = codeWith("recipes/work-queue.md", "FROM outbox").replace(/^import .*\n/gm, "");
const mayRun = hasPostgres() || mayUse("the guide's outbox", ["pg_ctlcluster", "postgresql"]);

function startRelay(copse: Copse, sql: Database, jobsMax = 10_000): Candidate {
  const mail = workQueue(copse, Mail, { jobsMax });
  const scope = { copse, mail, sql, lead, isCopseError, setTimeout };
  const relay = new Function(...Object.keys(scope), `${code}; return relay;`)(
    ...Object.values(scope),
  );
  onTestFinished(() => relay.close());
  return relay;
}

describe.runIf(mayRun)("the guide's outbox", () => {
  let sql: Database & { end(): Promise<void> };
  let postgres: Awaited<ReturnType<typeof startPostgres>>;

  beforeAll(async () => {
    postgres = await startPostgres(await freePort());
    sql = new Pool({ host: "127.0.0.1", port: postgres.port, user: "postgres" });
  });
  afterAll(async () => {
    await sql.end();
    await postgres.stop();
  });

  async function start(tenantType: string) {
    await sql.query(`DROP TABLE IF EXISTS outbox;
      CREATE TABLE outbox (id bigserial PRIMARY KEY, tenant ${tenantType}, body jsonb, error text)`);
    const hub = await startHub();
    const [copse, other] = [await connect(hub.url), await connect(hub.url)];
    onTestFinished(() => Promise.all([copse.close(), other.close()]).then(hub.destroy));
    return { copse, other };
  }

  const insert = (tenant: unknown, count: number) =>
    sql.query(
      `INSERT INTO outbox (tenant, body)
       SELECT $1, jsonb_build_object('to', n::text) FROM generate_series(1, $2::int) n ORDER BY n`,
      [tenant, count],
    );
  const left = async () => (await sql.query("SELECT tenant, error FROM outbox ORDER BY id")).rows;

  it("puts each row once, also after a crash before the delete", async () => {
    const { copse, other } = await start("text");
    await insert("a", 2);
    const crashed = Promise.withResolvers<void>();
    startRelay(other, {
      async query(text, values) {
        if (!text.startsWith("DELETE")) return sql.query(text, values);
        crashed.resolve();
        await other.close();
        return { rows: [] };
      },
    });
    await crashed.promise;
    startRelay(copse, sql);
    await expect.poll(left).toEqual([]);
    const mail = workQueue(copse, Mail);
    expect(await mail.size()).toBe(2);
    expect(await mail.take()).toMatchObject({ data: { to: "1" }, group: "a" });
  });

  it("sets invalid rows aside, and goes on", { tags: "full" }, async () => {
    const { copse } = await start("text");
    const bodies = [{ to: 7 }, null, { to: "x".repeat(3_000_000) }, { to: "x".repeat(1_100_000) }];
    for (const body of bodies)
      await sql.query("INSERT INTO outbox (tenant, body) VALUES ('a', $1)", [body]);
    await insert(" ", 1);
    await insert("a", 2);
    startRelay(copse, sql);
    const setAside = { tenant: expect.any(String), error: expect.stringMatching(/^[A-Z_]+: /) };
    await expect.poll(left).toEqual(Array(5).fill(setAside));
    expect((await countJobs(copse, "/jobs/mail", { group: "a" })).waiting).toBe(2);
  });

  it.each(["int", "bigint", "text"])(
    "skips a full tenant of the type %s, and keeps its order",
    { tags: "full" },
    async (type) => {
      const { copse, other } = await start(type);
      await insert(7, 250);
      await insert(8, 3);
      startRelay(copse, sql, 50);
      const waiting = async (group: string) =>
        (await countJobs(copse, "/jobs/mail", { group })).waiting;
      await expect.poll(() => waiting("8")).toBe(3);
      expect(await waiting("7")).toBe(50);
      const done: string[] = [];
      const worker = workQueue(other, Mail).work(
        ({ group, data }) => group === "7" && done.push(data.to),
      );
      await expect.poll(() => done.length, { timeout: 30_000 }).toBe(250);
      expect(done).toEqual(Array.from({ length: 250 }, (_, at) => `${at + 1}`));
      await worker.close();
    },
  );

  it("lets no former leader put its 18 finished rows again", async () => {
    const { copse, other } = await start("text");
    await insert("a", 18);
    const [paused, resumed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const former = startRelay(copse, {
      async query(text, values) {
        const result = await sql.query(text, values);
        paused.resolve();
        await resumed.promise;
        return result;
      },
    });
    await paused.promise;
    const [place] = (await other.children("/election/outbox")).children;
    await other.delete(`/election/outbox/${place}`);
    startRelay(other, sql);
    await expect.poll(left).toEqual([]);
    expect(await clearJobs(other, "/jobs/mail")).toBe(18);
    resumed.resolve();
    await former.close();
    expect((await countJobs(other, "/jobs/mail")).waiting).toBe(0);
  });
});
