import { join } from "node:path";
import type { Browser, Locator, Page } from "playwright";
import { afterAll, beforeAll, expect } from "vitest";
import { complaintsOf } from "./axe.ts";
import { expectNoComplaints, launch, openPage, type WatchedPage } from "./chromium.ts";
import { killAll, root } from "./processes.ts";
import { isFull } from "./sizes.ts";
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

/** Checks accessibility. `test:full` also takes pictures at both widths, in both themes. */
export async function inspect(page: Page, name: string): Promise<void> {
  expect(await complaintsOf(page)).toEqual([]);
  for (const width of isFull ? [390, 1_440] : [])
    for (const colorScheme of ["dark", "light"] as const) {
      await page.setViewportSize({ width, height: 900 });
      await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
      await page.screenshot({
        path: join(root, `test/.artifacts/team/${name}-${width}-${colorScheme}.png`),
      });
    }
}

/** Creates a value below `/config`, with a schema if one is given, and goes to it. */
export async function visitValue(
  page: Page,
  path: string,
  data: string,
  schema?: object,
): Promise<void> {
  if (schema)
    await team.admin.create(`/copse/history${path}`, JSON.stringify({ schema: { ".": schema } }));
  await team.admin.create(path, data, { parents: true });
  await visit(page, path);
}

export async function visit(page: Page, path: string): Promise<void> {
  await page.goto(`${team.page}/#/n${path}`);
  await page.locator("h2", { hasText: path }).waitFor();
}
