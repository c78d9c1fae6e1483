/** The inspector's first steps on an empty hub. */
// @module-tag full

import { connect } from "@copse/client";
import { expect, it } from "vitest";
import { openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, Process, root, serve } from "../support/processes.ts";
import { browser, button, end, inspect, useTeamPage } from "../support/team-page.ts";

useTeamPage();

it("an empty hub offers a value, the code that follows it and the guide, and shows the first subscriber", async () => {
  const hub = await serve(temporaryFolder("first"), await freePort(), "--log-level", "error");
  const opened = await openPage(browser, hub.page);
  const { page } = opened;
  await page.getByText("The first subscriber appears here.").waitFor();
  await page.getByText("Nothing needs attention.").waitFor();
  expect(await page.getByRole("navigation", { name: "Figures" }).count()).toBe(0);
  await inspect(page, "first-screen");
  await page.getByRole("link", { name: "How to install" }).click();
  await page.locator("h3:focus", { hasText: "Install copse" }).waitFor();
  await page.goBack();
  await button(page, "Create a value").click();
  await button(page, "Create").click();
  await page.getByText("/config/flags exists.").waitFor();
  // The code imports the package of this repository.
  const code = String(
    await page.getByRole("group", { name: "Code that follows the value" }).textContent(),
  );
  const program = new Process(process.execPath, ["--input-type=module", "--eval", code], {
    cwd: root,
  });
  await page.getByText("1 subscriber follows /config/flags").getByRole("link").click();
  await page.getByRole("switch", { name: "new-checkout" }).click();
  await button(page, "Save").click();
  await program.printed(/"new-checkout":true/);
  const client = await connect(hub.url);
  expect(await client.exists("/copse/history/config")).not.toBeNull();
  await client.close();
  await page.getByRole("link", { name: "Guide" }).click();
  await page.getByRole("heading", { name: "Change a value" }).waitFor();
  await end(opened);
});
