/** The inspector's switches and sliders for flags. */
// @module-tag full

import { describe, expect, it } from "vitest";
import { flags } from "../support/team.ts";
import { button, end, open, save, team, useTeamPage } from "../support/team-page.ts";

useTeamPage();

describe("flags", () => {
  it("have a switch, a slider for the share and a choice of the variant", async () => {
    const opened = await open("n/config/flags");
    const { page } = opened;
    const search = page.getByRole("switch", { name: "new-search" });
    await search.click();
    await page.getByText("new-search: on → off").waitFor();
    await search.click();
    await page.getByRole("region", { name: "Review" }).waitFor({ state: "detached" });
    await page.getByLabel("Percent for new-search").fill("250");
    await page.getByText("Must be from 0 to 100", { exact: true }).waitFor();
    await page.getByRole("slider", { name: "Share of new-search" }).fill("50");
    await page.getByLabel("Variant of banner").selectOption("sale");
    await page.getByText("New flag").click();
    await page.getByLabel("Name of the new flag").fill("<b>beta</b>");
    await button(page, "Add").click();
    // A colleague changes the line above.
    await team.admin.set("/config/flags", JSON.stringify({ ...flags, "new-checkout": true }));
    await button(page, "Merge both").click();
    expect(JSON.parse((await save(page, "/config/flags"))!)).toEqual({
      "new-checkout": true,
      "new-search": { ...flags["new-search"], share: 50 },
      banner: { ...flags.banner, defaultVariant: "sale" },
      "<b>beta</b>": {
        variants: { on: true, off: false },
        defaultVariant: "off",
        metadata: { share: 100 },
      },
    });
    await end(opened);
  });
});

it("at 200 % zoom, a button leads from a switch to its review", async () => {
  const opened = await open("n/config/flags");
  const { page } = opened;
  await page.setViewportSize({ width: 720, height: 450 });
  await page.getByRole("switch", { name: "new-checkout" }).click();
  const bottomOf = (name: string): Promise<number> =>
    button(page, name).evaluate((element) => element.getBoundingClientRect().bottom);
  expect([(await bottomOf("Go to the review")) <= 450, (await bottomOf("Save")) <= 450]).toEqual([
    true,
    false,
  ]);
  await button(page, "Go to the review").click();
  await expect.poll(() => bottomOf("Save")).toBeLessThanOrEqual(450);
  await end(opened);
});
