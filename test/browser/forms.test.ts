/** The inspector's form for a value with a schema. */
// @module-tag full

import { describe, expect, it } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { shop } from "../support/team.ts";
import { button, end, open, save, team, useTeamPage } from "../support/team-page.ts";

useTeamPage();

describe("a value with a schema", () => {
  it("is a form that keeps unknown keys, every digit and the types of choices, and writes no default", async () => {
    const opened = await open("n/config/shop");
    const { page } = opened;
    await page.getByText("Only in JSON, and kept as they are: id").waitFor();
    for (const note of ["Shown on every page", "1 to 100", "Not set, default true"])
      await page.getByText(note).waitFor();
    expect(await page.getByRole("region", { name: "Review" }).count()).toBe(0);
    await page.getByRole("switch", { name: "Accept orders", checked: true }).waitFor();
    await page.getByRole("textbox", { name: "Name" }).fill('Fern & "Moss"');
    await page.getByLabel("Currency").selectOption("USD");
    await page.getByLabel("columns").selectOption("0");
    await page.getByLabel("free from").pressSequentially("0.05");
    await button(page, "Add to countries").click();
    await page.getByRole("textbox", { name: "countries 1" }).fill("DE");
    await button(page, "Add to countries").click();
    await page.getByRole("textbox", { name: "countries 2" }).fill("AT");
    await button(page, "Remove countries 1").click();
    expect(await complaintsOf(page)).toEqual([]);
    expect(await save(page, "/config/shop")).toBe(
      '{"id":9007199254740993,"title":"Fern & \\"Moss\\"","currency":"USD","maxItems":20,"columns":0,"shipping":{"free from":0.05,"countries":["AT"]}}',
    );
    await end(opened);
  });

  it("has its errors marked while one types, at the field and at the line", async () => {
    await team.admin.set("/config/shop", shop);
    const opened = await open("n/config/shop");
    const { page } = opened;
    await page.getByLabel("Items").fill("500");
    await page.locator(".field", { hasText: "Items" }).getByText("Must be at most 100").waitFor();
    expect(await button(page, "Save").isDisabled()).toBe(true);
    await page.getByLabel("Items").fill("50");
    await page.getByLabel("free from").fill("-1");
    await button(page, "JSON").click();
    await page.getByText(/Line \d+: \/shipping\/free from must/).waitFor();
    const marked = (): Promise<string> =>
      page
        .locator(".cm-lintRange-error")
        .allInnerTexts()
        .then((parts) => parts.join(""));
    await expect.poll(marked).toBe('"free from": -1');
    await page.getByRole("textbox", { name: "Data" }).press("ControlOrMeta+a");
    await page.keyboard.type('{\n"maxItems": 5,\n"title": ""\n}');
    await page.getByText(/Line 3: \/title must/).waitFor();
    await expect.poll(marked).toBe('"title": ""');
    await button(page, "Cancel").click();
    const colours = await page
      .getByLabel("Data", { exact: true })
      .locator("span")
      .evaluateAll((spans) => spans.map((span) => getComputedStyle(span).color));
    expect(new Set(colours).size).toBe(3);
    expect((await team.admin.get("/config/shop")).data).toBe(shop);
    await end(opened);
  });
});
