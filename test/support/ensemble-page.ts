/** A browser for the inspector of member 1 of three, and two clients on another member. */
import { type Copse, connect } from "@copse/client";
import { type Lock, lock } from "@copse/recipes/lock";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, beforeEach } from "vitest";
import { expectNoComplaints, launch, openPage, type WatchedPage } from "./chromium.ts";
import { EnsembleProcesses } from "./ensemble.ts";
import { killAll } from "./processes.ts";

export let browser: Browser;
export let ensemble: EnsembleProcesses;
export let billing: Copse;
export let mailer: Copse;

/** Starts them before the tests of the calling file, and stops them afterwards. */
export function useEnsemblePage(): void {
  beforeAll(async () => {
    ensemble = await EnsembleProcesses.start(3, { flags: ["--log-level", "error"] });
    const { url } = ensemble.members[1]!;
    [billing, mailer] = await Promise.all([
      connect(url, { name: "billing 1.2" }),
      connect(url, { name: "mailer" }),
    ]);
    await billing.create("/config/database", '{"host":"db.example.com"}', { parents: true });
    for (const [name, isOn] of [
      ["search", true],
      ["checkout", false],
    ] as const)
      await billing.create(`/flags/${name}`, JSON.stringify({ on: isOn, owner: "web" }), {
        parents: true,
      });
    await billing.create("/users/ann", "is here", { ephemeral: true, parents: true });
    browser = await launch();
  });
  let held: Lock | undefined;
  // A holder that blocks others for a minute needs attention, and all tests may take longer.
  beforeEach(async () => {
    await held?.close();
    held = await lock(billing, "/locks/billing-run", { data: "pid 3001" });
    const waiting = new AbortController();
    lock(mailer, "/locks/billing-run", { signal: waiting.signal }).catch(() => {});
    return () => waiting.abort();
  });
  afterAll(async () => {
    await browser?.close();
    await Promise.all([billing?.close(), mailer?.close()]);
    killAll();
  });
}

export const open = (hash: string): Promise<WatchedPage> =>
  openPage(browser, `${ensemble.members[0]!.url.replace("ws:", "http:")}/${hash}`);

export function row(page: Page, path: string): ReturnType<Page["locator"]> {
  return page.locator(`[role=treeitem][data-path="${path}"]`);
}

export async function end(opened: WatchedPage): Promise<void> {
  expectNoComplaints(opened);
  await opened.page.close();
}
