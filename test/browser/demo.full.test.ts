import { join } from "node:path";
import type { Browser } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { copse, freePort, killAll, Process, root } from "../support/processes.ts";

let browser: Browser;

beforeAll(async () => {
  browser = await launch();
});
afterAll(async () => {
  await browser.close();
  killAll();
});

/** The goal is a second, but a test's machine may be busy. The bench reports the real value. */
const shownMsMax = 5_000;

it("npm run demo shows a value, workers that count without a gap, and two rollouts", async () => {
  const [port, pagePort] = [await freePort(), await freePort()];
  const env = {
    ...process.env,
    COPSE_DEMO_PORT: String(port),
    COPSE_DEMO_PAGE_PORT: String(pagePort),
    COPSE_DEMO_HOLD: "1s",
  };
  const demo = new Process(process.execPath, [join(root, "scripts/demo.js")], {
    cwd: root,
    env,
  });
  const [, address] = await demo.printed(/Open\s+(http:\S+)\s+a page/);
  const opened = await openPage(browser, address!);
  const { page } = opened;
  await page.getByRole("heading", { name: "The copse shop" }).waitFor();
  const url = `ws://127.0.0.1:${port}`;
  expect(await page.locator("#command").textContent()).toContain(`copse --url ${url} set `);
  await copse(
    url,
    "set",
    "/config/web",
    '{"title":"Set from outside","theme":"dark","limit":7,"banner":"now"}',
  );
  await page.getByRole("heading", { name: "Set from outside" }).waitFor({ timeout: shownMsMax });
  expect(await page.locator("html").getAttribute("data-theme")).toBe("dark");
  await page.getByRole("button", { name: "Raise the limit" }).click();
  await page.getByText("8", { exact: true }).waitFor();
  expect(JSON.parse((await copse(url, "get", "/config/web")).out)).toMatchObject({ limit: 8 });
  await demo.printed(/count 6\b/);
  await demo.printed(/count \d[\s\S]*Open\s+http/);
  const counts = [...demo.out.matchAll(/count (\d+)/g)].map((found) => Number(found[1]));
  expect(counts).toEqual(counts.map((_, at) => at + 1));
  expect(new Set([...demo.out.matchAll(/^(\w+): turn/gm)].map((found) => found[1])).size).toBe(3);
  expectNoComplaints(opened);
  // The page's own server is no hub.
  const alone = await openPage(browser, new URL(`?hub=ws://127.0.0.1:${pagePort}`, address).href);
  await alone.page.getByRole("heading", { name: "Welcome" }).waitFor();
  await alone.page.getByText("Nothing answers at").waitFor();
  await alone.page.close();
  const botsOf = (name: string): number =>
    [...demo.out.matchAll(new RegExp(`^${name} runs the bots (.*)`, "gm"))].at(-1)?.[1]?.split(" ")
      .length ?? 0;
  // The shares need not be equal.
  await expect.poll(() => botsOf("ash")).toBeGreaterThan(0);
  process.kill(Number(/ash is process (\d+)/.exec(demo.out)![1]), "SIGKILL");
  await expect.poll(() => botsOf("birch") + botsOf("cedar")).toBe(9);

  const wall = await openPage(browser, /http:\S+wall\S+/.exec(demo.out)![0]);
  await demo.printed(/Close the wall/);
  expect(demo.out).toMatch(/20 subscribers[^$]+\$ copse .*de-DE[^$]+60 %[^$]+promoted after/);
  expect(demo.out).toMatch(/withdrawn after .* of \d rejected it.*\n +\d × RangeError/);
  await wall.page.getByText(/^\d tried a bad value.* 1\d never saw it/).waitFor();
  expect(await wall.page.locator(".price", { hasText: "€" }).count()).toBe(20);
  expectNoComplaints(wall);
  demo.child.kill("SIGTERM");
  expect(await demo.exited).toBe(0);
});
