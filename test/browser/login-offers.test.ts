/** What the inspector offers to visitors and to each role, and how a login ends. */
// @module-tag full

import { describe, expect, it } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { openPage } from "../support/chromium.ts";
import { flags, logIn, startTeam } from "../support/team.ts";
import { browser, button, end, open, rows, team, useTeamPage } from "../support/team-page.ts";

useTeamPage();

describe("who you are", () => {
  it("a visitor follows /config, and is offered nothing else", async () => {
    const opened = await openPage(browser, `${team.page}/#/n/config/flags`);
    const { page } = opened;
    await page.getByText("Visitors may read this value, but not change it.").waitFor();
    await expect
      .poll(() => rows(page))
      .toEqual(["/", "/config", "/config/flags", "/config/shop", "/copse"]);
    await team.admin.set("/config/flags", JSON.stringify({ ...flags, "new-checkout": false }));
    await page
      .getByRole("switch", { name: "new-checkout", checked: false, disabled: true })
      .waitFor();
    expect(await button(page, "New child").count()).toBe(0);
    await end(opened);
  });

  it.each([
    ["editor", true],
    ["reader", false],
  ] as const)(
    "the role %s gets a tree without the root, and buttons by its rights",
    async (role, mayWrite) => {
      const opened = await open("n/", role);
      const { page } = opened;
      await page.getByText("may not read the root itself").waitFor();
      expect([await rows(page), await button(page, "New child").count()]).toEqual([
        ["/", "/config", "/copse"],
        0,
      ]);
      await page.getByRole("link", { name: "/config" }).click();
      await page.getByRole("region", { name: "Children" }).waitFor();
      await expect.poll(() => button(page, "New child").isEnabled()).toBe(mayWrite);
      await page.getByRole("link", { name: "Overview" }).click();
      await page.getByRole("list", { name: "Values" }).waitFor();
      await expect.poll(() => button(page, "Create a value").count()).toBe(Number(mayWrite));
      await end(opened);
    },
  );

  it("a reloaded page reports that its login has ended, and drops what only the user may read", async () => {
    const { page } = await open("n/secrets", "admin");
    await page.reload();
    await page.getByLabel("Data", { exact: true }).getByText("for admins").waitFor();
    const sessionOf = (): string =>
      (
        document.querySelector("copse-inspector") as unknown as {
          model: { copse: { sessionId: string } };
        }
      ).model.copse.sessionId;
    await team.admin.endSession(await page.evaluate(sessionOf));
    await page
      .getByText("Your login as ada has ended. You see only what visitors may read.")
      .waitFor();
    await page.getByText("Your identity may not read this znode").waitFor();
    expect(await page.getByText("for admins").count()).toBe(0);
    await page.close();
  });

  it("without a majority behind a proxy: the login pauses and returns, and members keep their addresses", async () => {
    const three = await startTeam(3, ["--advertise", "ws://127.0.0.1:1"]);
    const { page } = await openPage(browser, `${three.page}/#/ensemble`);
    await logIn(page, await three.token("ada", "admin"));
    await page.reload();
    for (const { id } of three.ensemble.members)
      await page.getByRole("cell", { name: three.ensemble.peerAddress(id) }).waitFor();
    await page.getByText("Clients reach all members at ws://127.0.0.1:1").waitFor();
    const others = three.ensemble.members.slice(1);
    for (const { process } of others) await process.kill9();
    await page.getByText("Your login as ada can't be confirmed").waitFor();
    await page.getByRole("row", { name: /^3 down none/ }).waitFor();
    for (const view of ["Ensemble", "Changes", "Overview"]) {
      await page.getByRole("link", { name: view, exact: true }).click();
      await page.getByRole("heading", { name: view, exact: true }).waitFor();
      expect([view, await page.getByText(/majority|quorum/i).count()]).toEqual([view, 1]);
    }
    await page.getByText("Changes of znodes that your identity may read appear here.").waitFor();
    expect(await complaintsOf(page)).toEqual([]);
    for (const member of others) await three.ensemble.restart(member);
    await page.getByTitle("ada", { exact: true }).waitFor();
    expect(await page.getByText("Your login").count()).toBe(0);
    await page.close();
    await three.close();
    for (const { process } of three.ensemble.members) await process.kill9();
  });
});
