// @module-tag full

import { execFileSync } from "node:child_process";
import { request } from "node:http";
import { join } from "node:path";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { complaintsOf } from "../support/axe.ts";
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
/** The first rollouts of the demo take 20 s on an idle machine. */
const rolloutsMsMax = 120_000;

async function startDemo() {
  const [port, pagePort] = [await freePort(), await freePort()];
  const env = {
    ...process.env,
    COPSE_DEMO_PORT: String(port),
    COPSE_DEMO_PAGE_PORT: String(pagePort),
    // On a busy machine, twenty pages need more than a second to report a value as shown.
    COPSE_DEMO_HOLD: "4s",
  };
  const demo = new Process(process.execPath, [join(root, "scripts/demo.js")], {
    cwd: root,
    env,
  });
  onTestFinished(async () => {
    demo.child.kill("SIGTERM");
    await demo.exited;
  });
  return { demo, port, pagePort };
}

it("npm run demo shows a value, workers that count without a gap, and two rollouts", async () => {
  const { demo, port, pagePort } = await startDemo();
  await demo.printed(/Ctrl-C ends the demo/);
  const addresses = demo.out.match(/(http|ws):\/\/\S+/g)!;
  expect([...new Set(addresses)]).toEqual([`http://127.0.0.1:${pagePort}/wall.html`]);
  const address = new URL("/", addresses[0]).href;
  const opened = await openPage(browser, address);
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
  await demo.printed(/count \d[\s\S]*Open the copse demo:\s+http/);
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
  await demo.printed(/Close the wall/, rolloutsMsMax);
  expect(demo.out).toMatch(/20 subscribers[^$]+\$ copse .*de-DE[^$]+60 %[^$]+promoted after/);
  expect(demo.out).toMatch(/withdrawn after .* of \d rejected it.*\n +\d × RangeError/);
  await wall.page.getByText(/^\d tried a bad value.* 1\d never saw it/).waitFor();
  expect(await wall.page.locator(".price", { hasText: "€" }).count()).toBe(20);
  for (const [kind, outcome] of [
    ["good", "promoted"],
    ["bad", "withdrawn"],
  ]) {
    await wall.page.getByRole("button", { name: `Roll out a ${kind} value` }).click();
    await wall.page.getByText(`The ${kind} value was ${outcome}`).waitFor();
    await expect.poll(() => wall.page.locator(".price", { hasText: "$" }).count()).toBe(20);
  }
  expectNoComplaints(wall);
  demo.child.kill("SIGTERM");
  expect(await demo.exited).toBe(0);
});

it("each button kills or starts real processes, and only the demo's page can press it", async () => {
  const { demo, pagePort } = await startDemo();
  const [address] = await demo.printed(/http:\S+wall\S+/);
  const { page } = await openPage(browser, address);
  const children = () =>
    execFileSync("pgrep", ["-P", `${demo.child.pid}`], { encoding: "utf8" })
      .trim()
      .split("\n");
  const rows = (id: string, hasText = "") => page.locator(`#${id} li`, { hasText });
  const shows = (id: string, text: string, count: number) =>
    expect.poll(() => rows(id, text).count(), { timeout: 30_000 }).toBe(count);
  const press = async (name: string, outcome: RegExp): Promise<string[]> => {
    await page.getByRole("button", { name }).click();
    const text = await page
      .locator("#outcome", { hasNotText: "…" })
      .textContent({ timeout: 60_000 });
    console.log(text);
    expect(text).toMatch(outcome);
    return outcome.exec(text!)!.slice(1);
  };
  await demo.printed(/Close the wall/, rolloutsMsMax);
  await Promise.all([shows("lock", "waits", 2), shows("service", "127.0.0.1", 3)]);

  await page.getByRole("banner").getByRole("heading", { name: "copse demo" }).waitFor();
  const statusOf = (method: string, headers: Record<string, string>) =>
    new Promise((resolve) =>
      request(
        { host: "127.0.0.1", port: pagePort, path: "/actions/kill-member", method, headers },
        (reply) => resolve(reply.resume().statusCode),
      ).end(),
    );
  const rebound = `shop.example:${pagePort}`;
  expect([
    await statusOf("POST", {}),
    await statusOf("POST", { origin: "http://127.0.0.1:5173" }),
    await statusOf("POST", { host: rebound, origin: `http://${rebound}` }),
    await statusOf("GET", { origin: new URL(address).origin }),
    (await fetch(address)).headers.get("x-frame-options"),
    children().length,
  ]).toEqual([403, 403, 403, 403, "DENY", 6]);

  const [holder] = await press(
    "lock's holder",
    /^Killed (\w+)\..* holds the lock after [\d.]+ m?s/,
  );
  await shows("service", holder!, 0);
  const [elected] = await press("elected worker", /(\w+) leads after [\d.]+ m?s/);
  await shows("election", `${elected} leads`, 1);
  expect(children()).toHaveLength(4);
  await press("Start them again", /^Started \w+ and \w+ in/);
  await shows("lock", "waits", 2);
  const [member] = await press(
    "leading member",
    /(Member \d leads) after [\d.]+ m?s; no lock was lost/,
  );
  await Promise.all([shows("members", member!, 1), shows("members", "down", 1)]);
  expect(await complaintsOf(page)).toEqual([]);
  for (const width of [390, 1_440]) {
    await page.setViewportSize({ width, height: 900 });
    await page.screenshot({ path: join(root, `test/.artifacts/demo-${width}.png`) });
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(width);
  }
  await photograph(page, "demo", 1_120, 720);
  const survivor = (await page.locator("html").getAttribute("data-members"))!.split(",")[
    Number(member![7]) - 1
  ]!;

  await press("leading member", /Two members are down: writes wait/);
  await shows("members", "down", 2);
  await Promise.all([shows("lock", "has stopped", 1), shows("election", "has stopped", 1)]);
  await page.screenshot({ path: join(root, "test/.artifacts/demo-stopped.png") });
  const link = await page.getByRole("link", { name: "Open the inspector" }).getAttribute("href");
  expect((await fetch(link!)).status).toBe(200);
  await press("lock's holder", /^Without a majority/);
  expect(await page.locator(".price", { hasText: "€" }).count()).toBe(20);
  const count = async () => Number(await page.locator("#count").textContent());
  const stuckAt = await count();
  await press("Start them again", /Writes continue after/);
  await expect.poll(count, { timeout: 30_000 }).toBeGreaterThan(stuckAt);

  await Promise.all([shows("members", "down", 0), shows("lock", "holds it", 1)]);
  await page.close();
  const inspector = (await openPage(browser, survivor.replace("ws:", "http:"))).page;
  for (const name of [
    /^Members 3 of 3/,
    /^Locks 1 held 2 waiting/,
    /^Elections 1/,
    /^Instances 3 of 3/,
  ])
    await inspector.getByRole("link", { name }).waitFor();
  await inspector.getByRole("list", { name: "Last changes" }).waitFor();
  for (const path of ["config/shop", "election/scheduler", "locks/counter"]) {
    await inspector.goto(new URL(`#/n/${path}`, inspector.url()).href);
    await inspector
      .getByRole("heading", { name: path.split("/")[1]! })
      .first()
      .waitFor();
  }
  // The heading can appear before the tree has this row, and a key would then go to another row.
  await inspector.locator('[data-path="/locks/counter"].active[aria-expanded]').waitFor();
  await inspector.getByRole("tree").press("ArrowRight");
  await inspector.getByRole("treeitem", { name: /lock-/ }).first().waitFor();
  await inspector.getByText("holds", { exact: true }).click();
  for (const client of await inspector.locator("td.client").allInnerTexts())
    expect(client).toMatch(/^(ash|birch|cedar)$/);
  await photograph(inspector, "tree", 1_240, 600);

  const pids = children();
  demo.child.kill("SIGINT");
  expect(await demo.exited).toBe(0);
  for (const pid of pids) expect(() => process.kill(Number(pid), 0)).toThrow("ESRCH");
});

/** Only COPSE_PICTURES=1 replaces the README's pictures. */
async function photograph(page: Page, name: string, width: number, height: number): Promise<void> {
  const folder = process.env["COPSE_PICTURES"] === "1" ? "apps/docs/public" : "test/.artifacts";
  await page.setViewportSize({ width, height });
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.screenshot({ path: join(root, folder, `${name}-${colorScheme}.png`) });
  }
}

it("a worker keeps its session while the machine is too busy to run it", async () => {
  const { demo } = await startDemo();
  const [, pid] = await demo.printed(/ash is process (\d+)/);
  await demo.printed(/ash: turn/);
  process.kill(Number(pid), "SIGSTOP");
  // The length of the pause is the input.
  await new Promise((resolve) => setTimeout(resolve, 8_000));
  process.kill(Number(pid), "SIGCONT");
  await demo.printed(/ash: turn 3/);
  expect(demo.out).not.toMatch(/lost its/);
});

it("Ctrl-C while the workers start ends the demo without an error", async () => {
  const { demo } = await startDemo();
  await demo.printed(/Ctrl-C ends the demo/);
  demo.child.kill("SIGINT");
  expect(await demo.exited, demo.err).toBe(0);
});

it("an open inspector survives five kills of the leading member", async () => {
  const { demo } = await startDemo();
  const [address] = await demo.printed(/http:\S+wall\S+/);
  const { page } = await openPage(browser, address);
  await demo.printed(/Close the wall/, rolloutsMsMax);
  const leading = await page.locator("#members li", { hasText: "leads" }).textContent();
  const urls = (await page.locator("html").getAttribute("data-members"))!.split(",");
  const own = urls[Number(/\d/.exec(leading!)![0]) - 1]!.replace("ws:", "http:");
  const inspector = await openPage(browser, own);
  const shows = (state: string) =>
    inspector.page.getByRole("link", { name: RegExp(`^Live · (${state})$`) }).waitFor();
  const press = async (name: string) => {
    await page.getByRole("button", { name }).click();
    await page.locator("#outcome", { hasNotText: "…" }).waitFor({ timeout: 60_000 });
  };
  await shows("3 of 3 members");
  // Only the page's own member can give it the views, which it loads in its first moments.
  const modules = (await (await fetch(new URL("/modules.json", own))).json()) as string[];
  const isLoaded = (name: string) =>
    performance.getEntriesByName(new URL(name, location.href).href).length > 0;
  for (const name of modules)
    await expect.poll(() => inspector.page.evaluate(isLoaded, name)).toBe(true);
  for (const name of ["Changes", "Services", "Jobs & locks", "Sessions", "Ensemble"]) {
    await press("leading member");
    await shows("2 of 3 members");
    await inspector.page
      .getByRole("navigation", { name: "Views" })
      .getByRole("link", { name })
      .click();
    await inspector.page
      .getByRole("heading", { name: name.replace("&", "and"), level: 2 })
      .waitFor();
    await press("Start them again");
    // With all members up, the header counts problems instead, and so many kills are one.
    await shows("3 of 3 members|1 problem");
  }
  await inspector.page.getByRole("link", { name: "Overview" }).click();
  await inspector.page.getByText("The leader has changed more than three times").waitFor();
  expect(inspector.complaints.filter((one) => /^(error|console: policy)/.test(one))).toEqual([]);
});
