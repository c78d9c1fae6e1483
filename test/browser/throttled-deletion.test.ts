/** A deletion needs several requests for each znode, which may exceed the session's rate. */
// @module-tag full

import { afterAll, expect, it, onTestFinished } from "vitest";
import { launch, openPage } from "../support/chromium.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { killAll } from "../support/processes.ts";
import { logIn, startTeam } from "../support/team.ts";
import { button } from "../support/team-page.ts";

afterAll(killAll);

it("waits while the hub throttles it, and still offers Undo", async () => {
  const budgets = { requestsBurst: 1_000, requestsPerSecond: 1_000 };
  const team = await startTeam(1, EnsembleProcesses.config({ budgets }));
  onTestFinished(() => team.close());
  const creates = Array.from({ length: 900 }, (_, at) => `/config/many/${at}`);
  await team.admin.multi(["/config/many", ...creates].map((path) => ({ op: "create", path })));

  const { page } = await openPage(await launch(), `${team.page}/#/n/config/many`);
  await logIn(page, await team.token("ada", "editor"));
  await page.getByText("More", { exact: true }).click();
  await button(page, "Delete").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText(/This deletes|THROTTLED/).waitFor();
  expect(await dialog.textContent()).toContain("901 znodes in one transaction. One Undo");
  await page.getByLabel("to go on").fill("/config/many");
  await button(page, "Delete").click();
  await page.locator(".toast").getByRole("button", { name: "Undo" }).waitFor();
  expect(await team.admin.exists("/config/many")).toBeNull();
});
