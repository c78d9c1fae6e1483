/** The verdict of the command for small fleets of real worker processes and real pages. */
// @module-tag full

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { subscribers } from "@copse/client/subscribers";
import type { Browser, Page } from "playwright";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { type BundledPage, serveBundledPage } from "../support/bundled-page.ts";
import { launch } from "../support/chromium.ts";
import { type Hub, startHub, temporaryFolder } from "../support/hub.ts";
import { command, killAll, Process, root } from "../support/processes.ts";
import { asSuper, forVisitors } from "../support/visitors.ts";

const path = "/config/shop";
const crash = 'setTimeout(() => { throw new TypeError("no pool"); })';

/** One page can be several clients, or have several keys on one connection. */
const script = `
  import { connect } from "copse/client";
  import { canaries } from "copse/client/canary";
  const { hub, clients = 1, keys = 1, rejecting = 0, harmless, links } = Object.fromEntries(new URL(location.href).searchParams);
  for (let client = 0; client < clients; client++) {
    const copse = await connect(hub, { readOnly: true });
    for (let at = 0; at < keys; at++) {
      const key = clients * keys > 1 ? client + " " + at : undefined;
      const check = () => { if (client < rejecting) throw new RangeError("no such locale"); };
      copse.store("${path}", { rollout: canaries({ key, check }) }).subscribe(() => {});
    }
  }
  if (harmless) setInterval(() => { throw new Error("ad " + Date.now() + " is blocked"); }, 700);
  if (links) setTimeout(() => location.assign(location.href + "&"), 3_000);
`;

let browser: Browser;
let site: BundledPage;
let hub: Hub;
let url: string;
let admin: Copse;
let pages: Page[] = [];

beforeAll(async () => {
  site = await serveBundledPage(join(root, "test"), script);
  browser = await launch();
});
afterAll(() => site?.close());
afterEach(async () => {
  killAll();
  await Promise.all(pages.splice(0).map((page) => page.close()));
  await admin.close();
  await hub.destroy();
});

async function start(isExposed = false): Promise<void> {
  const exposed = { advertise: "wss://copse.example", origins: [new URL(site.url).origin] };
  hub = await startHub(
    isExposed ? { ...forVisitors, ...exposed } : { superHash: forVisitors.superHash },
  );
  url = `ws://127.0.0.1:${hub.port}/v1`;
  admin = await connect(url, asSuper);
  await admin.create(path, "old", { parents: true });
}

async function open(query: string, count = 1): Promise<void> {
  pages = await Promise.all(Array.from({ length: count }, () => browser.newPage()));
  await Promise.all(pages.map((page) => page.goto(`${site.url}?hub=${url}&${query}`)));
}

async function workers(count: number, effect = ""): Promise<Process[]> {
  const code = `
    import { connect } from "copse/client";
    import { canaries } from "copse/client/canary";
    const copse = await connect("${url}", { auth: () => ${JSON.stringify(asSuper.auth())} });
    copse.store("${path}", { rollout: canaries() }).subscribe((value) => {
      console.log(value);
      if (value === "new") { ${effect} }
    });`;
  const options = { cwd: join(root, "test") };
  const all = Array.from(
    { length: count },
    () => new Process(process.execPath, ["--input-type=module", "-e", code], options),
  );
  await Promise.all(all.map((worker) => worker.printed(/old/)));
  return all;
}

async function drive(
  total: number,
  ...args: string[]
): Promise<{ code: number | null; out: string }> {
  await expect.poll(() => subscribers(admin, path)).toMatchObject({ current: total });
  const words = args.length > 0 ? args : ["set", path, "new"];
  const env = {
    ...process.env,
    COPSE_URL: url,
    COPSE_SUPER: asSuper.auth()[0]!.credential,
  };
  const driver = new Process(process.execPath, [command, ...words, "--rollout", "--hold", "6s"], {
    env,
  });
  const code = await driver.exited;
  console.log(driver.out + driver.err);
  return { code, out: driver.out };
}

const dead = (all: readonly Process[]): number =>
  all.filter(({ child }) => child.exitCode !== null).length;

it("withdraws a value that crashes the 8 workers among 40 clients", async () => {
  await start();
  await open("clients=32");
  const all = await workers(8, crash);
  const ended = await drive(40);
  expect(ended).toMatchObject({
    code: 7,
    out: expect.stringMatching(
      /withdrawn after .* lost while .* had the value[\s\S]*TypeError: no pool/,
    ),
  });
  // Half of the clients may include all eight workers, so the last step says how many are spared.
  const spared = [...ended.out.matchAll(/workers? with it, (\d+) without/g)].at(-1)![1];
  expect(8 - dead(all)).toBeGreaterThanOrEqual(Number(spared));
});

it("withdraws a value that a fifth of 40 pages reject, and says why", async () => {
  await start();
  await open("clients=40&rejecting=8");
  // With a last step of 50 %, fewer than two of the eight try it in 3.5 % of the runs.
  expect(await drive(40, "set", path, "new", "--steps", "1,10,90")).toMatchObject({
    code: 7,
    out: expect.stringMatching(/rejected it[\s\S]*RangeError: no such locale/),
  });
});

it("with --min 0 for a file without participants, withdraws another that crashes 3 workers", async () => {
  await start();
  await admin.create("/config/unread", "old");
  const folder = join(temporaryFolder("verdict"), "config");
  mkdirSync(folder);
  for (const name of ["shop", "unread"]) writeFileSync(join(folder, `${name}.txt`), "new");
  const all = await workers(3, crash);
  expect(
    await drive(
      3,
      "apply",
      folder,
      "--to",
      "/config",
      "--on-drift=overwrite",
      "--min",
      "0",
      "--steps",
      "1",
    ),
  ).toMatchObject({
    code: 7,
    out: expect.stringContaining(
      "1 worker was lost while it had the value, and none of the 2 others",
    ),
  });
  expect(dead(all)).toBe(1);
});

it("withdraws a value that crashes 5 workers, although a visitor with 100 keys is content", async () => {
  await start(true);
  await open("keys=100");
  await workers(5, crash);
  expect(await drive(6)).toMatchObject({
    code: 7,
    out: expect.stringContaining("1 worker was lost"),
  });
});

it.each([
  ["follow a link every 3 s", "links=1"],
  ["all have one harmless error", "harmless=1"],
])("promotes a good value among 4 pages that %s", async (_, query) => {
  await start();
  await open(query, 4);
  expect(await drive(4)).toMatchObject({ code: 0, out: expect.not.stringContaining("again") });
});

it("promotes a good value among 15 services, although a visitor rejects it", async () => {
  await start(true);
  await open("keys=100&rejecting=1");
  await workers(15);
  expect(await drive(16)).toMatchObject({
    code: 0,
    out: expect.stringMatching(/promoted after .*\n {2}1 × \(from anonymous visitors\) RangeError/),
  });
});
