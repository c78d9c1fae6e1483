/** The view *Ensemble* shows what runs: etcd, or edges. */
// @module-tag ci

import { afterAll, expect, it, onTestFinished } from "vitest";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { EtcdProcesses, hasEtcd } from "../support/etcd.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, serve } from "../support/processes.ts";

afterAll(killAll);

async function viewOf(port: number) {
  const browser = await launch();
  const opened = await openPage(browser, `http://127.0.0.1:${port}/#/ensemble`);
  onTestFinished(async () => {
    expectNoComplaints(opened);
    await browser.close();
  });
  return opened.page;
}

it("names etcd and a vanished member, and shows no disk", { tags: "full" }, async () => {
  if (!hasEtcd("members on etcd")) return;
  const { members } = await EnsembleProcesses.start(3, { etcd: await EtcdProcesses.start(1) });
  await members[2]!.process.kill9();
  const page = await viewOf(members[0]!.port);
  await page.getByText("etcd orders and stores the writes").waitFor();
  await page.getByText("Member 3 vanished without stopping").waitFor();
  expect(await page.getByText(/disk/i).filter({ visible: true }).count()).toBe(0);
});

it("lists the edges with their feeder", async () => {
  const { port } = await serve(temporaryFolder("hub"), await freePort(), "--edges", "2");
  const page = await viewOf(port);
  await page.getByRole("heading", { name: "This edge" }).waitFor();
  await expect.poll(() => page.getByRole("row", { name: /edge-m1-\d member 1/ }).count()).toBe(2);
});
