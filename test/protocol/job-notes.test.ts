import { connect } from "@copse/client";
import { workQueue } from "@copse/recipes/work-queue";
import { expect, it, onTestFinished } from "vitest";
import { type Hub, startHub } from "../support/hub.ts";
import { notesIn } from "../support/job-notes.ts";
import { RawClient } from "../support/raw-client.ts";

const job = { path: "/q", name: "job-0000000000" };
const take = { op: "takeJob", path: "/q", interruptionsMax: 2, trialAt: 2 };
const abandon = { op: "close" };

/** Its only job has had one attempt, whose session was lost. */
async function hubAfterCrash(): Promise<Hub> {
  const hub = await startHub();
  onTestFinished(() => hub.destroy());
  const worker = await RawClient.connect(hub.url);
  await worker.ask({ op: "putJob", path: "/q", data: "x" });
  await worker.ask(take);
  await worker.ask(abandon);
  return hub;
}

it("[L19] a reserved attempt counts neither after a crash nor after a return", async () => {
  const { url } = await hubAfterCrash();
  const doomed = await RawClient.connect(url);
  expect(await doomed.ask(take)).toMatchObject({ attempt: 2, reserved: true, job: { data: "x" } });
  await doomed.ask(abandon);
  const worker = await RawClient.connect(url);
  expect(await worker.ask(take)).toMatchObject({ attempt: 2, reserved: true });
  await worker.ask({ op: "returnJob", ...job });
  expect(await worker.ask(take)).toMatchObject({ attempt: 2, reserved: true });
});

it.each([abandon, { op: "returnJob", ...job }])(
  "[L19] a plain take gets the attempt that was reserved until $op",
  async (ending) => {
    const { url } = await hubAfterCrash();
    const [newer, older] = [await RawClient.connect(url), await RawClient.connect(url)];
    await newer.ask(take);
    await newer.ask(ending);
    expect(await older.ask({ op: "takeJob", path: "/q" })).toMatchObject({ attempt: 2 });
  },
);

it("[L18] the lease of a reserved attempt goes with its job", async () => {
  const worker = await RawClient.connect((await hubAfterCrash()).url);
  const { path } = await worker.ask(take);
  await worker.ask({ op: "delete", path });
  const lease = await worker.ask({ op: "exists", path: `/q/leases/${job.name}` });
  expect(lease).toMatchObject({ stat: null });
});

it("[L19] copse.close() is no crash, even with a job that it does not return", async () => {
  const { url } = await hubAfterCrash();
  const copse = await connect(url);
  await workQueue(copse, "/q").take();
  await copse.close();
  const worker = await RawClient.connect(url);
  expect(await worker.ask(take)).toMatchObject({ attempt: 3, interruptions: 1 });
});

it("[L19] startJob counts an attempt once, and a return undoes that", async () => {
  const { url } = await hubAfterCrash();
  const worker = await RawClient.connect(url);
  await worker.ask(take);
  for (const returns of [1, 2]) {
    for (const op of ["startJob", "startJob", "returnJob"]) await worker.ask({ op, ...job });
    expect(await worker.ask(take)).toMatchObject({ attempt: returns + 2, returns, reserved: true });
  }
});

it("[L19] a crash and a reservation outlast a restart", async () => {
  const hub = await hubAfterCrash();
  const worker = await RawClient.connect(hub.url);
  const { path } = await worker.ask(take);
  await hub.stop();
  const restarted = await startHub({}, hub.data);
  onTestFinished(() => restarted.stop());
  const resumed = await RawClient.connect(restarted.url, { session: worker.session["session"] });
  expect(notesIn(restarted.member.tree)).toEqual([{ crashes: 1 }]);
  expect(await resumed.ask({ op: "exists", path })).toMatchObject({ stat: { version: 1 } });
  await resumed.ask({ op: "startJob", ...job });
  expect(await resumed.ask({ op: "exists", path })).toMatchObject({ stat: { version: 2 } });
});
