import type { Browser, Locator, Page } from "playwright";
import { afterAll, beforeAll } from "vitest";
import { expectNoComplaints, launch, openPage, type WatchedPage } from "./chromium.ts";
import { killAll } from "./processes.ts";
import { logIn, startTeam, type Team } from "./team.ts";

export let browser: Browser;
export let team: Team;

/** Starts them before the tests of the calling file, and stops them afterwards. */
export function useTeamPage(): void {
  beforeAll(async () => {
    [browser, team] = await Promise.all([launch(), startTeam()]);
  });
  afterAll(async () => {
    await browser?.close();
    await team?.close();
    killAll();
  });
}

export async function open(
  hash: string,
  role: Parameters<Team["token"]>[1] = "editor",
): Promise<WatchedPage> {
  const opened = await openPage(browser, `${team.page}/#/${hash}`);
  await logIn(opened.page, await team.token("ada", role));
  return opened;
}

export async function end(opened: WatchedPage): Promise<void> {
  expectNoComplaints(opened);
  await opened.page.close();
}

export function button(page: Page, name: string): Locator {
  return page.getByRole("button", { name, exact: true });
}

export async function save(page: Page, path: string): Promise<string | null> {
  await button(page, "Save").click();
  await page.getByText(/^Saved as version/).waitFor();
  return (await team.admin.get(path)).data;
}

export function rows(page: Page): Promise<(string | null)[]> {
  const paths = (items: Element[]): (string | null)[] =>
    items.map((item) => item.getAttribute("data-path"));
  return page.getByRole("treeitem").evaluateAll(paths);
}
