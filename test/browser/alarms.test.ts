// @module-tag full

import type { Browser } from "playwright";
import { afterAll, beforeAll, it } from "vitest";
import { launch, openPage } from "../support/chromium.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, serve } from "../support/processes.ts";

let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  killAll();
});

it("the page shows an alarm for a nearly full disk, with a remedy", async () => {
  // No disk has so much free space.
  const full = EnsembleProcesses.config({ diskReserveBytes: 2 ** 50 });
  const hub = await serve(temporaryFolder("alarms"), await freePort(), ...full);
  const { page } = await openPage(browser, `${hub.page}/#/ensemble`);
  await page
    .getByRole("alert")
    .getByText(/nearly full.*Enlarge the disk/)
    .waitFor();
  await page.close();
});
