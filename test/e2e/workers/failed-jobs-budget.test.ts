/** One tenant's jobs all fail, and slowly use up the budget of the token that all tenants share. */
// @module-tag full

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "copse/client";
import { countJobs, workQueue } from "copse/recipes/work-queue";
import { afterAll, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll } from "../../support/processes.ts";
import { copseOffline, serveFolder, tokenFrom } from "../../support/written-hub.ts";

afterAll(killAll);

it("[I11] status names the queue before a put is refused, and its advice makes room", async () => {
  const top = join(temporaryFolder("failed-budget"), "hub");
  const [config, listen] = [join(top, "copse.json"), `127.0.0.1:${await freePort()}`];
  await copseOffline("init", top, "--listen", listen);
  const settings = JSON.parse(readFileSync(config, "utf8"));
  const classes = { authenticated: { znodes: 200 } };
  writeFileSync(config, JSON.stringify({ ...settings, classes }));
  await serveFolder(config);
  const token = await tokenFrom(config, "billing", "worker");
  await using client = await connect(`ws://${listen}`, { token });
  const jobs = workQueue(client, "/jobs/mail");
  jobs.work((job) => job.fail(new Error("no such customer")));
  const run = (...words: string[]) => copseOffline(...words, "--config", config);
  const put = () => jobs.put("", { group: "tenant 7" });

  for (let count = 0; count < 165; count++) await put();
  await expect.poll(() => countJobs(client, "/jobs/mail")).toMatchObject({ failed: 165 });
  const { code, out } = await run("status");
  expect(code).toBe(1);
  expect(out).toContain("/jobs/mail: 165 failed jobs in the group “tenant 7”");
  expect(out).toMatch(
    /hub:billing uses 8\d % of a budget: .* The queue \/jobs\/mail uses the most, and has 165 failed/,
  );
  const fill = async (): Promise<void> => {
    for (;;) await put();
  };
  await expect(fill()).rejects.toThrow("--discard all");
  await run("jobs", "/jobs/mail", "--group", "tenant 7", "--discard", "all");
  await put();
});
