// @module-tag full

import { connect } from "@copse/client";
import { workQueue } from "@copse/recipes/work-queue";
import type { Browser } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch, openPage } from "../support/chromium.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { killAll } from "../support/processes.ts";

let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  killAll();
});

it("the page of a member without a quorum shows its data, and can write again when there is one", async () => {
  const ensemble = await EnsembleProcesses.start(3, { flags: ["--log-level", "error"] });
  const copse = await connect(ensemble.urls);
  await copse.create("/config", "known before");
  await copse.create("/flags", "{}");
  await copse.sync();
  const [first, ...others] = ensemble.members;
  const address = `${first!.url.replace("ws:", "http:")}/#/n/config`;
  // A page that was opened before, during an edit.
  const { page: open } = await openPage(browser, address);
  await open.getByRole("button", { name: "Edit" }).click();
  await open.getByRole("textbox", { name: "Data" }).fill("a draft");
  await open.getByRole("link", { name: "Live · 3 of 3 members" }).waitFor();
  const { page: typing } = await openPage(browser, address.replace("config", "flags"));
  await typing.getByText("New flag").click();
  await typing.getByLabel("Name of the new flag").fill("half typed");
  await workQueue(copse, "/q").put("first");
  await copse.create("/q/failed/job-0000000000", "mail", { parents: true });
  const { page: jobs } = await openPage(browser, address.replace("n/config", "locks"));
  await jobs.getByRole("button", { name: "Jobs", exact: true }).click();
  const retryAll = await jobs.getByRole("button", { name: "Retry all" }).elementHandle();
  // A paused member can't tell the page of the loss, which would disable the button.
  first!.process.child.kill("SIGSTOP");
  for (const { process } of others) await process.kill9();
  await retryAll!.evaluate((button) => (button as HTMLElement).click());
  first!.process.child.kill("SIGCONT");
  const { page: late } = await openPage(browser, address);
  for (const page of [open, late]) {
    await page
      .getByRole("alert")
      .getByText(/No majority.* Members 2 and 3 are down\./)
      .waitFor();
    expect(await page.getByText(/majority|quorum/i).count()).toBe(1);
  }
  await late.locator("copse-znode").getByText("known before").waitFor();
  await late.getByRole("button", { name: "Edit" }).waitFor({ state: "detached" });
  await open.getByRole("textbox", { name: "Data" }).fill("a draft, continued");
  expect(await open.getByRole("button", { name: "Save", exact: true }).isDisabled()).toBe(true);
  for (const page of [typing, jobs]) await page.getByText("No majority").waitFor();
  await jobs.getByText(/Retrying …|back in the queue/).waitFor();
  for (const member of others) await ensemble.restart(member);
  await late.getByRole("button", { name: "Edit" }).waitFor();
  await open.getByRole("textbox", { name: "Data" }).getByText("a draft, continued").waitFor();
  await open.getByRole("button", { name: "Save", exact: true }).click();
  await open.getByText("Saved as version 1.").waitFor();
  // With all members up, the header may count the queue as a problem instead.
  await typing.getByRole("link", { name: /^Live · (3 of 3 members|1 problem)$/ }).waitFor();
  expect(await typing.getByLabel("Name of the new flag").inputValue()).toBe("half typed");
  await jobs.getByText(/back in the queue/).waitFor();
  await copse.close();
});
