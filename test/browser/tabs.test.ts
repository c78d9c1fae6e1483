/** Ten tabs of a page share one connection, also after the tab with the connection is closed. */
// @module-tag ci

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { launch, launchProfile } from "../support/chromium.ts";
import { metric } from "../support/ensemble.ts";
import { type Hub, startHub, temporaryFolder } from "../support/hub.ts";
import { importMap, type ModulePage, serveModulePage } from "../support/module-page.ts";
import { until } from "../support/processes.ts";
import { isFull } from "../support/sizes.ts";

interface Shown {
  readonly seen: number[];
  readonly ends: string[];
  readonly framesWith: (text: string) => number;
}
declare const shown: Shown;

const script = (hub: string): string => `
  import { connectShared } from "copse/client/tabs";
  const [seen, ends, frames] = [[], [], []];
  new BroadcastChannel('copse ' + ${JSON.stringify(JSON.stringify([hub, "ann"]))}).onmessage =
    ({ data }) => frames.push(String(data.text));
  const copse = await connectShared(${JSON.stringify(hub)}, { user: "ann" });
  copse.onState((state) => state === "suspended" && ends.push(copse.status.get().reason));
  const framesWith = (text) => frames.filter((frame) => frame.includes(text)).length;
  window.shown = { seen, ends, framesWith };
  for await (const { data, kind } of copse.changes("/value")) {
    seen.push(kind === "changed" ? Number(data) : kind);
  }
`;
const tabs = 10;

/** True if a tab has the connection. Each tab has a lock of its own, a worker has none. */
const doesTabServe = async (): Promise<boolean> => {
  const { held = [] } = await navigator.locks.query();
  const holder = held.find(({ name }) => name?.endsWith("]"));
  return held.some(({ name, clientId }) => name !== holder?.name && clientId === holder?.clientId);
};

let browser: Browser;
let served: ModulePage;
let hub: Hub;

beforeAll(async () => {
  hub = await startHub();
  served = await serveModulePage(script(hub.url));
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  await served?.close();
  await hub?.destroy();
});

const holders = isFull ? ["a worker", "a tab"] : ["a worker"];

describe.each(holders)("ten tabs with a connection in %s", (holder) => {
  it("receive each change once, also when a tab dies", async () => {
    const writer = await connect(hub.url);
    await writer.create("/value", "0").catch(() => {});
    const context = await browser.newContext();
    if (holder === "a tab")
      await context.addInitScript(() => Reflect.deleteProperty(globalThis, "SharedWorker"));
    const pages: Page[] = [];
    for (let count = 0; count < tabs; count++) {
      const page = await context.newPage();
      await new Promise((resolve, reject) => {
        page.once("pageerror", reject);
        page.once("requestfailed", (request) => reject(new Error(`no answer: ${request.url()}`)));
        page
          .goto(`${served.url}/page`)
          .then(() => page.waitForFunction(() => typeof shown === "object"))
          .then(resolve, reject);
      });
      pages.push(page);
    }
    const figure = (name: string): Promise<number> => metric(hub.port, name);
    expect(await figure("copse_connections")).toBe(2);
    await until(async () => (await figure("copse_subscriptions")) === 1);
    let written = 0;
    const write = async (count: number): Promise<void> => {
      for (let at = 0; at < count; at++) await writer.set("/value", String(++written));
    };
    const all = (): number[] => Array.from({ length: written }, (_, at) => at + 1);
    const seenBy = (page: Page): Promise<number[]> => page.evaluate(() => shown.seen);
    const haveSeenAll = async (some: readonly Page[]): Promise<void> => {
      for (const page of some) await expect.poll(() => seenBy(page)).toEqual(all());
    };
    await write(20);
    await haveSeenAll(pages);
    const frames = pages[1]!.evaluate(() => shown.framesWith('"data":"20"'));
    expect(await frames, "one frame for all tabs").toBe(1);
    // If the worker needs more than a second to start, the first tab serves until it closes.
    const isFirst = await pages[0]!.evaluate(doesTabServe);
    if (holder === "a tab") expect(isFirst).toBe(true);
    const [dying, ...others] = pages as [Page, ...Page[]];
    let isOver = false;
    const writing = (async () => {
      while (!isOver) await write(1);
    })();
    await dying.close();
    await others[0]!.waitForFunction((count) => shown.seen.length > count + 200, written);
    isOver = true;
    await writing;
    await haveSeenAll(others);
    const ends = await Promise.all(others.map((page) => page.evaluate(() => shown.ends)));
    expect(ends.flat().includes("another tab serves now")).toBe(isFirst);
    expect(await figure("copse_connections")).toBe(2);
    await context.close();
    await until(async () => (await figure("copse_connections")) === 1);
    await writer.close();
  });
});

const alone = (url: string): string => `
  import { connectShared } from "copse/client/tabs";
  const copse = await connectShared(${JSON.stringify(url)}, { user: "ben", connectTimeoutMs: 10_000 });
  document.title = String((await copse.exists("/")) !== null);
`;
const isConnected = "document.title === 'true'";

it("a page connects with modules from another origin", async () => {
  const modules = await serveModulePage("");
  const imports = Object.fromEntries(
    Object.entries(importMap.imports).map(([name, path]) => [name, `${modules.url}${path}`]),
  );
  const page = await serveModulePage(alone(hub.url), null, { imports });
  const tab = await browser.newPage();
  await tab.goto(`${page.url}/page`);
  await tab.waitForFunction(isConnected);
  await tab.close();
  await page.close();
  await modules.close();
});

it("a page connects while the tab that has the connection hangs", { tags: "full" }, async () => {
  const name = `copse ${JSON.stringify([hub.url, "ben"])}`;
  const hanging = `
    await new Promise((has) => {
      navigator.locks.request(${JSON.stringify(name)}, () => {
        has();
        return new Promise(() => {});
      });
    });
  `;
  const page = await serveModulePage(hanging + alone(hub.url));
  const tab = await browser.newPage();
  await tab.goto(`${page.url}/page`);
  await tab.waitForFunction(isConnected);
  await tab.close();
  await page.close();
});

it("a page connects if its user blocks cookies", { tags: "full" }, async () => {
  const profile = temporaryFolder("no-cookies");
  mkdirSync(join(profile, "Default"));
  const settings = { profile: { default_content_setting_values: { cookies: 2 } } };
  writeFileSync(join(profile, "Default/Preferences"), JSON.stringify(settings));
  const page = await serveModulePage(alone(hub.url));
  const context = await launchProfile(profile);
  const tab = await context.newPage();
  await tab.goto(`${page.url}/page`);
  expect(await tab.evaluate("try { localStorage.length } catch (error) { error.name }")).toBe(
    "SecurityError",
  );
  await tab.waitForFunction(isConnected);
  await context.close();
  await page.close();
});

/** Returns a function that opens a tab, which logs in and shows `/mine` as its title. */
async function tabsOf(own: Hub, user: string, options = "{ auth }") {
  const page = await serveModulePage(`
    import { connectShared } from "copse/client/tabs";
    const auth = () => [{ scheme: "digest", credential: location.hash.slice(1) + ":secret" }];
    window.copse = await connectShared(${JSON.stringify(own.url)}, { user: "${user}", ...${options} });
    copse.store("/mine", { initial: "nothing" }).subscribe((text) => (document.title = text));
  `);
  const context = await browser.newContext();
  onTestFinished(() => context.close().then(page.close));
  return async (login: string): Promise<Page> => {
    const tab = await context.newPage();
    await tab.goto(`${page.url}/page#${login}`);
    await tab.waitForFunction("window.copse?.store");
    return tab;
  };
}

async function annsHub(): Promise<Hub> {
  const own = await startHub();
  const ann = await connect(own.url, {
    auth: () => [{ scheme: "digest", credential: "ann:secret" }],
  });
  await ann.create("/mine", "private", { acl: [{ scheme: "auth", id: "", perms: ["read"] }] });
  await ann.close();
  return own;
}

it("[Y27] a logout reaches the other tabs while the hub is unreachable", async () => {
  const own = await annsHub();
  const openTab = await tabsOf(own, "ann");
  const [one, other] = [await openTab("ann"), await openTab("ann")];
  await expect.poll(() => other.title()).toBe("private");
  await own.destroy();
  await one.waitForFunction("copse.state !== 'connected'");
  expect(await other.title()).toBe("private");
  await one.evaluate("void copse.logout().catch(() => {})");
  await expect.poll(() => other.title()).toBe("nothing");
});

it("tabs with a blank user share no connection", async () => {
  const own = await annsHub();
  onTestFinished(own.destroy);
  const openTab = await tabsOf(own, "");
  const [ann, bob] = [await openTab("ann"), await openTab("bob")];
  const read = "copse.get('/mine').then(({ data }) => data, ({ code }) => code)";
  expect(await ann.evaluate(read)).toBe("private");
  expect(await bob.evaluate(read)).toBe("NO_AUTH");
});

it("a later login of a tab without a user stays in that tab", async () => {
  const own = await annsHub();
  onTestFinished(own.destroy);
  const openTab = await tabsOf(own, "", "{}");
  const [ann, other] = [await openTab(""), await openTab("")];
  await ann.evaluate("copse.auth({ scheme: 'digest', credential: 'ann:secret' })");
  await expect.poll(() => ann.title()).toBe("private");
  const read = "copse.get('/mine').then(({ data }) => data, ({ code }) => code)";
  for (const tab of [other, await openTab("")]) expect(await tab.evaluate(read)).toBe("NO_AUTH");
});

it("[Y27] a logout reaches a tab that is still connecting", async () => {
  const own = await annsHub();
  onTestFinished(own.destroy);
  const late = `{ auth: async () => {
    if (location.search) await new Promise((resolve) => (window.proceed = resolve));
    return auth();
  } }`;
  const openTab = await tabsOf(own, "ann", late);
  const [one, other] = [await openTab("ann"), await openTab("ann")];
  await other.goto(other.url().replace("#", "?late#"), { waitUntil: "commit" });
  await other.waitForFunction("window.proceed");
  // A page's channels get a message in the order of their creation.
  await other.evaluate(`{
    const name = "copse " + JSON.stringify([${JSON.stringify(own.url)}, "ann"]) + " logout";
    new BroadcastChannel(name).onmessage = () => proceed();
  }`);
  await one.evaluate("copse.logout()");
  await other.waitForFunction("window.copse?.store");
  expect(await other.evaluate("copse.get('/mine').catch(({ code }) => code)")).toBe("NO_AUTH");
});
