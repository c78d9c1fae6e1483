/** Incidents on three members from `copse init`, in the overview and in `copse status`. */
// @module-tag ci

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import type { Page } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { launch, openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { hang } from "../support/hung-disk.ts";
import { mayUseAsRoot } from "../support/machine.ts";
import { copse, freePort, killAll, type Process, root, until } from "../support/processes.ts";
import { copseOffline, serveFolder, tokenFrom } from "../support/written-hub.ts";

const withinMs = 90_000;
const ignore = (): void => {};
const clients: Copse[] = [];
let configs: string[];
let urls: string[];
let members: Process[];
let admin: string;
let worker: string;
let page: Page;

const run = (...words: string[]) => copse(urls[0]!, "--token", admin, ...words);

function change(config: string, settings: object): void {
  writeFileSync(
    config,
    JSON.stringify({ ...JSON.parse(readFileSync(config, "utf8")), ...settings }),
  );
}

async function client(name: string, url = urls[0]!): Promise<Copse> {
  clients.push(await connect(url, { name, token: worker }));
  return clients.at(-1)!;
}

async function expectProblem(text: RegExp, hash: RegExp): Promise<void> {
  const link = page.getByRole("link", { name: text });
  expect(await link.getAttribute("href", { timeout: withinMs })).toMatch(hash);
  const { code, out } = await run("status");
  expect(out).toMatch(text);
  expect(code).toBe(1);
}

async function photograph(name: string): Promise<void> {
  for (const width of [390, 1_440]) {
    await page.setViewportSize({ width, height: 900 });
    await page.screenshot({ path: join(root, `test/.artifacts/diagnosis/${name}-${width}.png`) });
  }
  expect(await complaintsOf(page)).toEqual([]);
}

beforeAll(async () => {
  const top = join(temporaryFolder("diagnosis"), "hub");
  const three = async () =>
    [await freePort(), await freePort(), await freePort()].map((port) => `127.0.0.1:${port}`);
  const [listens, peers] = [await three(), await three()];
  await copseOffline("init", top, "--members", listens.join(","));
  urls = listens.map((listen) => `ws://${listen}`);
  configs = listens.map((listen) =>
    join(top, readdirSync(top).find((name) => name.endsWith(listen.split(":")[1]!))!, "copse.json"),
  );
  for (const [at, config] of configs.entries())
    change(config, {
      peers: peers.map((peer, index) => `${index + 1}=${peer}`).join(","),
      peerListen: peers[at],
      // So that a flood needs little of a busy machine.
      budgets: { requestsPerSecond: 200, requestsBurst: 400 },
    });
  members = await Promise.all(configs.map((config) => serveFolder(config)));
  const link = await tokenFrom(configs[0]!, "ada", "admin", "--link");
  admin = link.split("=")[1]!;
  worker = await tokenFrom(configs[0]!, "shop", "worker");
  await run("member", "hand-over", "1");
  await run("create", "/config/site", "{}");
  ({ page } = await openPage(await launch(), link));
});
afterAll(async () => {
  await Promise.all(clients.map((one) => one.close()));
  killAll();
});

it("gives the all-clear for a healthy hub, but only to an admin", async () => {
  await page.getByText("Nothing needs attention.").waitFor();
  await expect
    .poll(() => run("status", "-o", "json"))
    .toMatchObject({ code: 0, out: '{"ok":true,"problems":[]}\n' });
  expect(await copse(urls[0]!, "--token", worker, "status")).toMatchObject({
    code: 1,
    out: expect.stringContaining("Not checked"),
  });
});

it("explains six incidents", { tags: "full", timeout: 600_000 }, async () => {
  // Those of locks take a minute, in which the others happen.
  await stageLocks();
  await flood();
  if (mayUseAsRoot("a disk that hangs", ["strace", "strace"])) await hangDisk();
  await fillDisk();
  await stall();
  await expectProblem(
    /\/locks\/invoices: billing has held it for \d+ \w+, and \d+ waiters gave up/,
    /n\/locks\/invoices/,
  );
  await expectProblem(
    /Probable deadlock: (?=.*billing holds \/locks\/a and waits for \/locks\/b)(?=.*mailer holds \/locks\/b)/,
    /n\/locks\/[ab]/,
  );
  await photograph("overview");
});

async function stageLocks(): Promise<void> {
  const [billing, mailer] = [await client("billing"), await client("mailer")];
  await Promise.all([
    lock(billing, "/locks/invoices"),
    lock(billing, "/locks/a"),
    lock(mailer, "/locks/b"),
  ]);
  lock(billing, "/locks/b").catch(ignore);
  lock(mailer, "/locks/a").catch(ignore);
  const retry = (): unknown =>
    mailer.state === "closed" || lock(mailer, "/locks/invoices", { waitMs: 2_000 }).catch(retry);
  retry();
}

async function flood(): Promise<void> {
  const crawler = await client("crawler", urls[1]);
  await until(async () => {
    await Promise.allSettled(Array.from({ length: 700 }, () => crawler.exists("/config")));
    return /"name":"crawler".*token hub:shop.*floods the hub/.test(members[1]!.err);
  });
  await expectProblem(/crawler \(token hub:shop, from 127.0.0.1\) floods the hub/, /sessions\?id=/);
  await page.getByRole("link", { name: "floods the hub" }).click();
  await page.getByLabel("Sort by").selectOption("refusals");
  const many = expect.stringMatching(/^[\d,]{3,}$/);
  await expect
    .poll(() => page.locator("tbody tr").first().locator("td").allInnerTexts())
    .toMatchObject(["crawler shop", "", "0", many, many, expect.any(String), "2"]);
  await photograph("sessions");
  await page.goBack();
}

async function hangDisk(): Promise<void> {
  const tracer = await hang(members[2]!);
  await expectProblem(/Member 3 stores nothing: .* No other member may be stopped/, /ensemble/);
  expect((await run("member", "list")).out).toMatch(/^3 +\w+ +up, stores nothing/m);
  await page.getByRole("link", { name: "stores nothing" }).click();
  await page.getByRole("img", { name: /disk of 3: hangs; 1 to 2: [\d.]+ ms/ }).waitFor();
  await photograph("ensemble");
  await page.goBack();
  await tracer.kill9();
}

async function fillDisk(): Promise<void> {
  await members[2]!.kill9();
  await page.getByRole("link", { name: "Member 3 is down" }).waitFor();
  await page.getByText(/^Down since [\d-]+ \d\d:\d\d, for [\d.]+ s\./).waitFor();
  // The header must agree with the overview at once, and `evaluateAll` doesn't wait.
  const count = page.getByRole("link", { name: "2 of 3 members" });
  expect(await count.evaluateAll((links) => links.map((link) => link.className))).toEqual(["bad"]);
  change(configs[2]!, { diskReserveBytes: 2 ** 50 });
  members[2] = await serveFolder(configs[2]!);
  await expectProblem(/The disk of member 3 is nearly full/, /ensemble/);
}

async function stall(): Promise<void> {
  const { child } = members[1]!;
  const slow = /Member 2 is slow: .*stalled \d+ times/;
  while (!(await page.getByRole("link", { name: slow }).isVisible())) {
    child.kill("SIGSTOP");
    await sleep(2_500);
    child.kill("SIGCONT");
    await sleep(1_500);
  }
  // It says the same while the member runs, and while it stalls.
  await expectProblem(slow, /ensemble/);
  child.kill("SIGSTOP");
  await expectProblem(slow, /ensemble/);
  child.kill("SIGCONT");
}
