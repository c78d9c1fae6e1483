/**
 * A service with 1 000 tenants, on real processes and with the default limits. One tenant hangs,
 * one floods the queue, one has a job that kills its worker, and the downstream service limits its
 * rate.
 */
// @module-tag full

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { connect, isCopseError } from "copse/client";
import { countJobs, workQueue } from "copse/recipes/work-queue";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { serveLate } from "../../support/late-hub.ts";
import { copse, killAll, Process, root } from "../../support/processes.ts";

afterAll(killAll);

const path = "/jobs/invoices";
const tenants = Array.from({ length: 1_000 }, (_, at) => `tenant ${at}`);
const sequence = ["1", "2", "3"];
const [windowMs, callsPerWindow] = [100, 20];

const program = `
  import { open } from "copse/client";
  import { workQueue } from "copse/recipes/work-queue";
  const [hub, service] = process.argv.slice(1);
  const copse = open(hub, { name: "billing", sessionTimeoutMs: 4_000 });
  const work = async (job) => {
    if (job.group === "hung") await new Promise(() => {});
    if (job.data === "poison") process.kill(process.pid, "SIGKILL");
    const query = new URLSearchParams({ group: job.group, data: job.data });
    const { status } = await fetch(service + "/?" + query, { signal: job.signal });
    if (status === 429) return job.snooze(${5 * windowMs});
  };
  workQueue(copse, "${path}", { leaseMs: 10_000 }).work(work, { concurrency: 4, onError() {} });`;

/** It records the calls that it accepts. The flooding tenant gets one of them in each window. */
async function limitedService() {
  const calls = new Map<string, string[]>();
  const counts = { refused: 0, window: 0, all: 0, flood: 0 };
  const server = createServer((request, response) => {
    const query = new URLSearchParams(request.url!.slice(2));
    const [group, window] = [query.get("group")!, Math.floor(performance.now() / windowMs)];
    if (window !== counts.window) Object.assign(counts, { window, all: 0, flood: 0 });
    const isRefused = counts.all++ >= callsPerWindow || (group === "flood" && counts.flood++ > 0);
    if (isRefused) counts.refused++;
    else calls.set(group, [...(calls.get(group) ?? []), query.get("data")!]);
    response.writeHead(isRefused ? 429 : 204).end();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, calls, counts };
}

it("J9: the other tenants' jobs finish in order, and status names the three", async () => {
  const [hub, service] = await Promise.all([serveLate(), limitedService()]);
  await using client = await connect(hub.url);
  const invoices = workQueue(client, path);
  for (let batch = 0; batch < 20; batch++)
    await Promise.all(Array.from({ length: 500 }, () => invoices.put("", { group: "flood" })));
  const refusal = await invoices.put("", { group: "flood" }).catch((error) => error);
  expect(isCopseError(refusal, "QUOTA_EXCEEDED")).toBe(true);
  await invoices.put("poison", { group: "poisoned" });
  for (const data of sequence)
    await Promise.all(
      ["hung", "poisoned", ...tenants].map((group) => invoices.put(data, { group })),
    );

  let [crashes, isSupervised] = [0, true];
  onTestFinished(() => {
    isSupervised = false;
  });
  const supervise = async (): Promise<void> => {
    const words = ["--input-type=module", "--eval", program, hub.url, service.url];
    for (; isSupervised; crashes++)
      await new Process(process.execPath, words, { cwd: root }).exited;
  };
  for (let worker = 0; worker < 3; worker++) void supervise();

  const healthy = [...tenants, "poisoned"];
  const unfinished = () => healthy.filter((one) => service.calls.get(one)?.at(-1) !== "3").length;
  await expect.poll(unfinished, { timeout: 400_000 }).toBe(0);
  // A crash repeats the jobs that its worker was running.
  const orderOf = (group: string) =>
    service.calls.get(group)!.filter((data, at, all) => data !== all[at - 1]);
  expect(healthy.filter((group) => orderOf(group).join() !== sequence.join())).toEqual([]);
  expect(service.counts.refused).toBeGreaterThan(0);
  expect(crashes).toBe(5);
  const countsOf = (group: string) => countJobs(client, path, { group });
  await expect
    .poll(async () => (await countJobs(client, path)).waiting - (await countsOf("flood")).waiting)
    .toBe(2);

  await hub.jump();
  const { code, out } = await copse(hub.url, "status");
  expect(code).toBe(1);
  expect(out).toMatch(/invoices: a job has waited for \d+ min in the groups “flood”, “hung”\n/);
  expect(out).toContain(`${path}: 1 failed job in the group “poisoned”\n`);
  expect(out).not.toContain("tenant ");
  const late = await copse(hub.url, "jobs", path, "--group", "hung");
  expect(late.out).toMatch(/\n\S+ +billing +\d+ min +hung +2\n/);
});
