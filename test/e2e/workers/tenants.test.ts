/**
 * A service for many tenants, with real processes: one tenant's hung job delays no other tenant.
 */
// @module-tag full

import { connect } from "copse/client";
import { countJobs, workQueue } from "copse/recipes/work-queue";
import { afterAll, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, Process, root, serve } from "../../support/processes.ts";

afterAll(killAll);

const tenants = 1_000;

const program = `
  import { open } from "copse/client";
  import { closeOnSignals } from "copse/client/process";
  import { workQueue } from "copse/recipes/work-queue";
  const copse = open(process.argv[1], { name: "billing" });
  const work = async ({ group, data }) => {
    console.log(group + " " + data);
    if (group === "hung") await new Promise(() => {});
  };
  closeOnSignals(copse, [workQueue(copse, "/jobs/invoices").work(work, { concurrency: 2 })]);`;

it("J9: 1 000 tenants go on beside a hung tenant, which `copse jobs` and a stop name", async () => {
  const hub = await serve(temporaryFolder("tenants"), await freePort());
  await using client = await connect(hub.url);
  const invoices = workQueue(client, "/jobs/invoices");
  const hung = await invoices.put("1", { group: "hung" });
  for (let at = 2; at <= 9; at++) await invoices.put(`${at}`, { group: "hung" });
  const groups = Array.from({ length: tenants }, (_, at) => `tenant-${at}`);
  for (const data of ["1", "2"])
    await Promise.all(groups.map((group) => invoices.put(data, { group })));
  const words = ["--input-type=module", "--eval", program, hub.url];
  const workers = [1, 2].map(() => new Process(process.execPath, words, { cwd: root }));

  const counts = () => countJobs(client, "/jobs/invoices");
  await expect.poll(counts).toMatchObject({ waiting: 8, running: 1, retrying: 0, failed: 0 });
  const lines = () => workers.flatMap(({ out }) => out.split("\n").filter(Boolean)).sort();
  const expected = ["hung 1", ...groups.flatMap((group) => [`${group} 1`, `${group} 2`])];
  await expect.poll(lines).toEqual(expected.sort());
  const { out } = await copse(hub.url, "jobs", "/jobs/invoices");
  expect(out).toMatch(
    /\nrunning job +worker +age +group +behind\njob-0+@\+hung +billing +.+ hung +8\n$/,
  );

  const stuck = workers.find((worker) => worker.out.includes("hung"))!;
  stuck.child.kill("SIGTERM");
  await expect
    .poll(() => stuck.err)
    .toBe(`copse: the worker stops after its running job ${hung}\n`);
});
