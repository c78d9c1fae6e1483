/** An operator learns which tenant is late and why, and acts on that tenant alone. */
// @module-tag ci

import { join } from "node:path";
import { connect } from "copse/client";
import { clearJobs, countJobs, workQueue } from "copse/recipes/work-queue";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { serveLate } from "../../support/late-hub.ts";
import { hasCommit } from "../../support/missing.ts";
import { bundleCommit } from "../../support/older-build.ts";
import { copse, freePort, killAll, Process, serve } from "../../support/processes.ts";

afterEach(killAll);

/** Each tenant has a failed job, a job in front, and two jobs behind it. */
async function troubledQueue(url: string) {
  const client = await connect(url, { name: "billing" });
  const jobs = workQueue(client, "/q");
  for (const [group, first] of [
    ["tenant 7", "hangs"],
    ["tenant 70", "throws"],
  ] as const)
    for (const data of ["invalid", first, "a", "b"]) await jobs.put(data, { group });
  jobs.work(
    (job) => {
      if (job.data === "invalid") return job.fail(new Error("no such customer"));
      if (job.data === "throws") throw new Error("status 503\u001b[2J");
      return new Promise(() => {});
    },
    { concurrency: 2, retryMs: 600_000, onError: () => {} },
  );
  const counts = () => countJobs(client, "/q");
  await expect.poll(counts).toMatchObject({ waiting: 4, running: 1, retrying: 1, failed: 2 });
  return { client, jobs, counts };
}

it("J9: `copse jobs --group` shows the job in front, and changes only that group", async () => {
  const hub = await serve(temporaryFolder("groups"), await freePort());
  const { client, jobs, counts } = await troubledQueue(hub.url);
  const run = (group: string, ...words: string[]) =>
    copse(hub.url, "jobs", "/q", "--group", group, ...words);
  const hung = await run("tenant 7");
  expect(hung.out).toMatch(
    /^2 waiting, 1 running, 0 retrying, 1 failed\nrunning job.*\njob-\S+ +billing +\S+ s +tenant 7 +2\nfailed job.*\n.* no such customer\n$/,
  );
  expect(hung.err).toContain("copse jobs /q --group 'tenant 7' --retry NAME");
  expect((await run("tenant 70")).out).toMatch(
    /\nretrying job +next attempt.*\njob-\S+ +in \d+ min +tenant 70 +2 +status 503\S+\[2J\n/,
  );
  await jobs.put("", { group: "idle", delayMs: 3_600_000 });
  expect((await run("idle")).out).toMatch(/\nnext job +starts\njob-\d+@\+idle +in 60 min\n$/);

  const [foreign] = JSON.parse((await run("tenant 70", "-o", "json")).out).failed;
  expect((await run("tenant 7", "--discard", foreign.name)).code).toBe(2);
  expect((await run("", "--clear")).code).toBe(2);
  expect((await run("tenant 7", "--discard", "all")).out).toBe("discarded 1 job of /q\n");
  expect((await run("tenant 7", "--clear")).out).toBe("cleared 2 jobs of /q\n");
  expect(await counts()).toEqual({ waiting: 2, running: 1, retrying: 1, delayed: 1, failed: 1 });
  await client.close();
});

it("finds a job with a group by its number, which is what the inspector shows", async () => {
  const hub = await serve(temporaryFolder("groups"), await freePort());
  const { client, counts } = await troubledQueue(hub.url);
  const run = async (...words: string[]) => (await copse(hub.url, "jobs", "/q", ...words)).code;
  expect(await run("--group", "tenant 7", "--discard", "job-0000000004")).toBe(2);
  expect(await run("--discard", "job-0000000003")).toBe(3);
  expect(await run("--discard", "job-0000000004")).toBe(0);
  expect(await run("--group", "tenant 7", "--retry", "job-0000000000")).toBe(0);
  expect(await run("--cancel", "job-0000000002")).toBe(0);
  expect(await counts()).toMatchObject({ waiting: 4, failed: 0 });
  await client.close();
});

it.each([
  { port: "client", names: ["public"] },
  { port: "admin", names: ["private", "public"] },
])("the metrics on the $port port name the late groups of $names", async ({ port, names }) => {
  const admin = `127.0.0.1:${await freePort()}`;
  const hub = await serveLate(...(port === "admin" ? ["--admin-listen", admin] : []));
  await using client = await connect(hub.url);
  const perms = ["read", "write", "create", "delete", "admin"] as const;
  const group = 'tenant "7"\n';
  await workQueue(client, "/public").put("", { group });
  const acl = [{ scheme: "ip", id: "127.0.0.1", perms }] as const;
  await workQueue(client, "/private", { acl }).put("", { group });
  await hub.jump();
  const page = port === "admin" ? `http://${admin}` : hub.page;
  const text = await (await fetch(`${page}/metrics`)).text();
  expect(text).toMatch(/^copse_job_wait_seconds_max 1\d{3}/m);
  expect(text.match(/^copse_late_jobs_wait_seconds.*}(?= 1\d{3})/gm)?.sort()).toEqual(
    names.map((name) => `copse_late_jobs_wait_seconds{queue="/${name}",group="tenant \\"7\\"\\n"}`),
  );
  expect((await copse(hub.url, "status")).out).toMatch(
    /^error: \/public: a job has waited for 1\d min in the group “tenant "7"\S+”$/m,
  );
});

it("a hub of 0.18 gives no wrong count, and keeps other groups", { tags: "full" }, async () => {
  const release = "840f397b";
  hasCommit("0.18 is built", release);
  const listen = `127.0.0.1:${await freePort()}`;
  const flags = ["--data", join(temporaryFolder("groups"), "data"), "--listen", listen];
  const hub = new Process(process.execPath, [await bundleCommit(release), "serve", ...flags]);
  await hub.printed(/copse serves ws:/);
  const { client, counts } = await troubledQueue(`ws://${listen}`);
  const run = (...words: string[]) => copse(`ws://${listen}`, "jobs", "/q", ...words);
  const group = "tenant 7";
  await expect(countJobs(client, "/q", { group })).rejects.toThrow("UNIMPLEMENTED");
  for (const words of [[], ["--clear"]])
    expect(await run("--group", group, ...words)).toMatchObject({
      out: "",
      err: expect.stringContaining("too old"),
    });
  expect((await run()).out).toMatch(/ tenant 70 +- +status 503/);
  expect((await run("--group", group, "--discard", "all")).code).toBe(0);
  expect(await clearJobs(client, "/q", { group })).toBe(2);
  expect(await counts()).toMatchObject({ waiting: 2, running: 1, retrying: 1, failed: 1 });
  await client.close();
});
