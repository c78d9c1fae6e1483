/** The data of every release opens whole, and what scripts use of the previous release is kept. */
import { extname } from "node:path";
import { connect, hostPorts, textNode } from "@copse/client";
import { history, undo } from "@copse/client/history";
import { sealed } from "@copse/client/sealed";
import { type Run, schedule } from "@copse/recipes/cron";
import { countJobs, workQueue } from "@copse/recipes/work-queue";
import { afterAll, expect, it } from "vitest";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { listedReleases, previousCommit } from "../support/older-build.ts";
import { command, killAll, until } from "../support/processes.ts";
import { RawClient } from "../support/raw-client.ts";
import { expectOnlyListed } from "./breaks.ts";
import { recorded, releases, restoreFiles } from "./record/records.ts";
import { lastRun, owner, type StoredSamples, sealingKey, storeSamples } from "./record/stored.ts";
import { type Surface, surfaceOf } from "./record/surface.ts";

afterAll(killAll);

const json = <T>(commit: string, name: string): T => JSON.parse(recorded(commit, name)) as T;

it("all releases have a record", () => {
  expect(releases()).toEqual(
    listedReleases()
      .map(({ commit }) => commit)
      .sort(),
  );
});

it("the flags, settings, metrics and exit codes of the previous release are kept", {
  tags: "ci",
}, async () => {
  const [was, now] = [json<Surface>(previousCommit(), "surface.json"), await surfaceOf(command)];
  const kinds = Object.keys(was) as (keyof Surface)[];
  const lost = kinds.flatMap((kind) => was[kind].filter((fact) => !now[kind].includes(fact)));
  expectOnlyListed("surface", lost);
});

it.each(releases())(
  "a data directory of %s opens whole, and its state goes on",
  { tags: "ci" },
  (commit) =>
    expectWhole({
      ...json<StoredSamples>(commit, "stored.json.gz"),
      files: json(commit, "directory.json.gz"),
    }),
);

it("the samples for the next record open whole too", { tags: "ci" }, async () => {
  const samples = await storeSamples(command);
  expect(samples.features).toContain("undo");
  expect(Object.keys(samples.files)).toContain("acknowledged.json");
  const withLogSamples = Object.entries(samples.files)
    .filter(([, bytes]) => Buffer.from(bytes, "base64").includes("/log/kept"))
    .map(([name]) => extname(name));
  expect(withLogSamples).toEqual([".wal"]);
  await expectWhole(samples);
});

async function expectWhole(samples: StoredSamples & { files: Record<string, string> }) {
  const { files, features, session, unacknowledged, reads } = samples;
  const data = temporaryFolder("recorded");
  restoreFiles(data, files);
  const hub = await startHub({}, data);
  // Without a credential: the session has kept its identities.
  const client = await until(async () => {
    const resumed = await RawClient.connect(hub.url, { session, id: 100_000 });
    // A member that needs seconds for its start asks clients to try again.
    return resumed.session["error"]?.code !== "UNAVAILABLE" && resumed;
  });
  expect(client.session).toMatchObject({ resumed: true, lastId: unacknowledged[0]["id"] });
  expect(await client.ask(unacknowledged[0])).toEqual(unacknowledged[1]);
  for (const [request, reply] of reads)
    expect([request, await client.ask(request)]).toMatchObject([request, reply]);

  const offset = Date.parse(lastRun) + 36 * 3_600_000 - Date.now();
  const ports = { ...hostPorts, wallNow: () => Date.now() + offset };
  const [ann, stranger] = [
    await connect(hub.url, { auth: () => owner, ports }),
    await connect(hub.url),
  ];
  const refusal = (call: Promise<unknown>): Promise<unknown> =>
    call.then(() => "none").catch(({ code }) => code);
  for (const top of ["/snapshot", "/log"]) {
    expect(await refusal(stranger.get(`${top}/private`))).toBe("NO_AUTH");
    expect((await ann.get(`${top}/private`)).data).toBe("hers");
    const { path } = await ann.create(`${top}/queue/n-`, null, { sequential: true });
    expect(path).toBe(`${top}/queue/n-0000000002`);
    expect(await refusal(ann.create(`${top}/limited/more`))).toBe("QUOTA_EXCEEDED");
    if (features.includes("defaults")) {
      await ann.create(`${top}/inheriting/child`);
      expect(await refusal(stranger.get(`${top}/inheriting/child`))).toBe("NO_AUTH");
    }
    if (!features.includes("history")) continue;
    expect(await refusal(ann.set(`${top}/kept/limit`, '"many"'))).toBe("SCHEMA");
    await undo(ann, (await ann.get(`${top}/kept/limit`)).stat.mzxid);
    expect((await ann.get(`${top}/kept/limit`)).data).toBe("1");
  }
  if (features.includes("history")) {
    const key = await crypto.subtle.importKey("raw", sealingKey, "AES-GCM", false, ["decrypt"]);
    const { value } = await sealed(ann, [{ id: "first", key }]).get(textNode("/sealed"));
    expect(value).toBe("a secret");
    const { at, since } = await new Promise<Run>((resolve) => {
      const job = schedule(
        ann,
        "/cron",
        "0 3 * * *",
        (run) => void job.close().then(() => resolve(run)),
      );
    });
    expect([since.toISOString(), at.getTime() - since.getTime()]).toEqual([lastRun, 86_400_000]);
  }
  if (features.includes("reloads")) {
    expect(await ann.exists("/reloaded/lock-0000000000")).toBeNull();
    expect((await workQueue(ann, "/unstarted").take()).attempt).toBe(1);
  }
  if (features.includes("rooms")) expect(await refusal(stranger.create("/of-bob"))).toBe("NO_AUTH");
  await client.ask({ op: "close" });
  expect(await stranger.exists("/log/ephemeral", { linearizable: true })).toBeNull();
  for (const top of features.includes("jobs") ? ["/snapshot", "/log"] : []) {
    // The closed session has held this job. The others have failed or are delayed.
    const job = await workQueue(ann, `${top}/mail`).take();
    expect(job).toMatchObject({ path: `${top}/mail/jobs/job-0000000002`, attempt: 2 });
    await job.done();
  }
  for (const top of features.includes("groups") ? ["/snapshot", "/log"] : []) {
    const jobs = workQueue(ann, `${top}/keyed`);
    await jobs.put("later", { group: "g" });
    await jobs.put("free");
    const taken = [await jobs.take(), await jobs.take(), await jobs.take()];
    expect(taken.map(({ group }) => group ?? null)).toEqual([null, "g", null]);
    expect(taken[2]!.data).toBe("free");
  }
  for (const top of features.includes("times") ? ["/snapshot", "/log"] : []) {
    const [deletion] = (await history(ann, `${top}/later`)).changes;
    await undo(ann, deletion!.zxid);
    expect(await countJobs(ann, `${top}/later`)).toMatchObject({ waiting: 0, delayed: 1 });
  }
  await Promise.all([ann.close(), stranger.close()]);
  await hub.destroy();
}
