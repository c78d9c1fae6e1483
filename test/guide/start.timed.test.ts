/** Follows the four pages of *Start* to the letter, with their ports, names and addresses. */
// @module-tag ci

import { cpSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { blocksOfPage, codeWith } from "../support/guide-code.ts";
import { mayUseAsRoot } from "../support/machine.ts";
import { type Process, root, until } from "../support/processes.ts";
import { ShopSite, stop } from "./shop-site.ts";

const isHere = mayUseAsRoot(
  "the guide's start pages",
  ["nginx", "nginx"],
  ["ip", "iproute2"],
  ["curl", "curl"],
  ["openssl", "openssl"],
);
const addresses = ["10.0.0.101", "10.0.0.102", "10.0.0.103"];
const threeVoters = /^id.*\n(\d +(leader|follower) +up +\d.*\n){3}$/;

describe.runIf(isHere)("the start pages", { timeout: 300_000 }, () => {
  const site = new ShopSite(addresses);
  const { top, project, start, type } = site;
  const blocks = ["start.md", "production.md"]
    .flatMap(blocksOfPage)
    .filter(({ language }) => language !== "text");
  const members: Process[] = [];
  let serveLines: string[];
  let tokenLines: string;
  let browser: Browser;
  let page: Page;
  let dev: Process;
  let worker: Process;

  const next = (): string => blocks.shift()!.code;
  const shows = (name: string) => page.getByRole("heading", { name }).waitFor();
  const untilAllVote = () =>
    until(async () => threeVoters.test(await type("copse member list --config $HUB || true")));

  beforeAll(async () => {
    await site.open();
    const vite = join(root, "test/node_modules/vite/bin/vite.js");
    symlinkSync(vite, join(project, "node_modules/.bin/vite"));
    browser = await site.launchBrowser();
    page = await browser.newPage();
    page.setDefaultTimeout(60_000);
  }, 300_000);
  afterAll(() => site.close());

  it("the tutorial's page follows its value, a change and the undo", async () => {
    await type(next());
    dev = start(next());
    await dev.printed(/localhost\S*5173/);
    expect(dev.out + dev.err).toContain("http://127.0.0.1:7181/");
    await type(next());
    writeFileSync(join(project, "index.html"), next());
    await page.goto("http://localhost:5173/");
    await shows("Winter sale");
    await type(next());
    await shows("Sprnig sale");
    expect(await type(next())).toContain("new season");
    await shows("Winter sale");
  });

  it("the inspector shows that page and the workers, and Ctrl-C hands the lock on", async () => {
    writeFileSync(join(project, "report.mjs"), next());
    const line = next();
    const first = start(line);
    await first.printed(/writing the report/);
    const second = start(line);
    const inspector = await browser.newPage();
    await inspector.goto("http://127.0.0.1:7181/#/n/config/shop");
    await inspector.getByText("1 subscriber").first().waitFor();
    await inspector.getByRole("link", { name: "Jobs & locks" }).click();
    await inspector.getByText("/locks/report").first().waitFor();
    await until(async () => /^\S+\n\S+\n$/.test(await type("copse ls /locks/report")));
    expect(second.out).toBe("");
    await stop(first, "SIGINT");
    await second.printed(/writing the report/);
    await inspector.close();
    await Promise.all([stop(second), stop(dev, "SIGINT")]);
  });

  it("three members start, and admit a worker only with its token", async () => {
    await type(next());
    serveLines = next().trim().split("\n");
    members.push(...serveLines.map((line) => start(line)));
    await untilAllVote();
    expect(await type(next())).toContain("tolerates 1 failure");
    tokenLines = next();
    const inspector = await browser.newPage();
    await inspector.goto((await type(tokenLines)).trim());
    await inspector.locator('summary[title="ada"]').waitFor();
    await inspector.close();
    await type(next());
    // The page says to save the TypeScript file as JavaScript.
    writeFileSync(
      join(project, "worker.mjs"),
      readFileSync(join(root, "apps/docs/snippets/worker.ts")),
    );
    expect(await start("copse create /locks/anonymous").exited).toBe(6);
    worker = start(next());
    await worker.printed(/leading with token/);
  });

  it("the page with three URLs follows its flag while any one member is dead", async () => {
    const script = codeWith("pages.md", "openReader");
    const html = `<!doctype html><h1></h1><script type="module">${script}</script>`;
    writeFileSync(join(project, "index.html"), html);
    await start("vite").printed(/localhost\S*5173/);
    await page.goto("http://localhost:5173/");
    await shows("new checkout");
    for (const [at, isNew] of [false, true, false].entries()) {
      await stop(members[at]!, "SIGKILL");
      await type(`copse set /config/flags --merge '{"new-checkout":${isNew}}' --config $HUB`);
      await shows(isNew ? "new checkout" : "old checkout");
      members[at] = start(serveLines[at]!);
      await untilAllVote();
    }
  });

  it("a member with a new disk votes again, and the worker has led all the time", async () => {
    await stop(members[2]!, "SIGINT");
    members[2] = start(next());
    const ask = `${next().trim()} || true`;
    await until(async () => (await type(ask)).startsWith("not ready: has no data"));
    await until(async () => (await type(ask)) === "ready\n");
    expect(await type("copse member list --config $HUB")).toMatch(threeVoters);
    expect(await type("copse status --config $HUB || true")).toContain("was replaced");
    await stop(worker);
    expect([worker.out, worker.err]).toEqual([
      expect.stringMatching(/^leading with token \d+\n$/),
      "",
    ]);
    await Promise.all(members.map((member) => stop(member)));
  });

  it("on real servers, the worker needs only the proxy's URL, and no block is left out", async () => {
    await type(next());
    const serve = next();
    for (const address of addresses) {
      const machine = join(top, "machines", address);
      cpSync(join(project, "live", address), join(machine, "live", address), { recursive: true });
      start(serve.replace(addresses[0]!, address), machine, address);
    }
    await type(next());
    await untilAllVote();
    await type(tokenLines);
    const line = codeWith("production.md", "node worker.mjs");
    await start(`COPSE_URL=wss://copse.example.com ${line}`).printed(/leading with token/);
    expect(blocks).toEqual([]);
  });
});
