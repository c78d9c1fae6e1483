/** Pages take part in rollouts: alone, in tabs with one connection, over HTTP, and in React. */
// @module-tag ci

import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { subscribers } from "@copse/client/subscribers";
import { type RolloutOptions, type RolloutResult, rollout } from "@copse/recipes/rollout";
import type { Browser, BrowserContext, Page } from "playwright";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type BundledPage, serveBundledPage } from "../support/bundled-page.ts";
import { launch } from "../support/chromium.ts";
import { HttpProxy } from "../support/http-proxy.ts";
import { type Hub, startHub } from "../support/hub.ts";
import { root } from "../support/processes.ts";
import { isFull, sampled } from "../support/sizes.ts";

declare const seen: string[];
declare const store: { reject(error: unknown): void };
declare const mounts: number;

const path = "/config/shop";
const [english, german, broken] = ["1,234.5", "1.234,5", "de_DE"];
const dataOf = (locale: string): string => JSON.stringify({ locale });

const plainScript = `
  import { connect, defineNode } from "copse/client";
  import { canaries } from "copse/client/canary";
  import { openReader } from "copse/client/reader";
  import { connectShared } from "copse/client/tabs";
  const query = new URL(location.href).searchParams;
  const open = query.has("shared") ? connectShared : query.has("reader") ? openReader : connect;
  const copse = await open(query.get("proxy") ?? query.get("hub"));
  window.seen = [];
  window.store = copse.store(defineNode("${path}"), { rollout: canaries() });
  store.subscribe((value) => {
    if (value === undefined) return;
    seen.push(value.locale);
    document.querySelector("p").textContent = new Intl.NumberFormat(value.locale).format(1234.5);
  });
`;
const reactScript = `
  import { canaries } from "copse/client/canary";
  import { defineNode } from "copse/client/reader";
  import { CopseProvider, ReaderProvider, useNode } from "copse/react";
  import { Component, createElement as h, Profiler, StrictMode, useEffect } from "react";
  import { createRoot } from "react-dom/client";
  const Price = ({ locale }) => h("p", null, new Intl.NumberFormat(locale).format(1234.5));
  class Rejecting extends Component {
    state = {};
    static getDerivedStateFromError = (error) => ({ error });
    componentDidCatch = (error) => this.props.reject(error, this.props.value);
    componentDidUpdate = ({ value }, { error }) => error && value !== this.props.value && this.setState({ error: null });
    render = () => (this.state.error ? h("p", null, "Something went wrong.") : this.props.children);
  }
  function Shop() {
    const shop = useNode(defineNode("${path}"), { initial: { locale: "en-US" }, rollout: canaries() });
    return h(Rejecting, shop, h(Price, shop.value), shop.isCanary && h("small", null, "on trial"));
  }
  Object.assign(window, { seen: [], mounts: 0 });
  const onRender = () => seen.push(document.querySelector("p")?.textContent);
  function App() {
    useEffect(() => void window.mounts++, []);
    const url = new URL(location.href).searchParams.get("hub");
    const Provider = location.search.includes("reader") ? ReaderProvider : CopseProvider;
    return h(Provider, { url }, h(Profiler, { id: "shop", onRender }, h(Shop)));
  }
  createRoot(document.querySelector("div")).render(h(StrictMode, null, h(App)));
`;

let browser: Browser;
let plain: BundledPage;
let react: BundledPage;
let hub: Hub;
let copse: Copse;
let profile: BrowserContext;
let uncaught: string[];
let stop: AbortController;

beforeAll(async () => {
  plain = await serveBundledPage(join(root, "test"), plainScript, { body: "<p></p>" });
  react = await serveBundledPage(join(root, "test"), reactScript, {
    body: "<div></div>",
    mode: "development",
  });
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  await plain?.close();
  await react?.close();
});
beforeEach(async () => {
  hub = await startHub();
  copse = await connect(hub.url);
  await copse.create(path, dataOf("de-DE"), { parents: true });
  profile = await browser.newContext();
  uncaught = [];
  stop = new AbortController();
});
afterEach(async () => {
  stop.abort();
  await profile.close();
  await copse.close();
  await hub.destroy();
});

const shows = (page: Page, text: string): Promise<void> =>
  page.getByText(text, { exact: true }).waitFor();
const seenBy = (page: Page): Promise<string[]> => page.evaluate(() => seen);
const counts = () => expect.poll(() => subscribers(copse, path));

async function openTab(served: BundledPage, query = "", text = german): Promise<Page> {
  const page = await profile.newPage();
  page.on("pageerror", ({ message }) => uncaught.push(message));
  await page.goto(`${served.url}?hub=${hub.url}${query}`);
  await shows(page, text);
  return page;
}

/** Unless `holdMs` is given, it runs until the pages are in trouble or the test stops it. */
function tryOut(locale: string, options: RolloutOptions = {}): Promise<RolloutResult> {
  const given = { steps: [1], holdMs: 600_000, signal: stop.signal, ...options };
  return rollout(copse, [{ path, data: dataOf(locale) }], given);
}

const withdrawnForLocale = {
  outcome: "withdrawn",
  reasons: [{ reason: expect.stringMatching(/^RangeError: /) }],
};

const clients = ["client", "reader"];

describe.each(sampled(clients))("a page with a %s", (client) => {
  it("rejects a canary on which its listener throws, without an uncaught error", async () => {
    const page = await openTab(plain, `&${client}`);
    expect(await tryOut(broken)).toMatchObject(withdrawnForLocale);
    expect(await seenBy(page)).toEqual(["de-DE", broken, "de-DE"]);
    expect(uncaught).toEqual([]);
  });

  it.each([
    ["an uncaught error", 'void setTimeout(() => { throw new Error("no cart"); })'],
    ["an unhandled rejection", 'void setTimeout(() => Promise.reject(new Error("no cart")))'],
  ])("counts %s, which still reaches the console", async (_, code) => {
    const page = await openTab(plain, `&${client}`);
    const result = tryOut("en-US");
    await shows(page, english);
    await page.addScriptTag({ content: code });
    await counts().toMatchObject({ canary: { failed: 1, rejected: 0 } });
    await expect.poll(() => uncaught).toEqual(["no cart"]);
    expect((await subscribers(copse, path)).reasons).toMatchObject([{ reason: "Error: no cart" }]);
    stop.abort();
    await result;
    await shows(page, german);
  });

  it("says goodbye when it is left", { tags: "full" }, async () => {
    const page = await openTab(plain, `&${client}`);
    const result = tryOut("en-US", { holdMs: 2_000 });
    await shows(page, english);
    await page.goto("about:blank");
    // Without its goodbye, it "was lost". Leaving within about 25 ms is an objection too.
    expect((await result).reason).toMatch(
      /in the last of 4 holds$|^1 page left or stopped reading/,
    );
  });

  for (const [trouble, code] of [
    ["hangs in an endless loop", "for (;;);"],
    ["reloads on errors", 'onerror = () => location.reload(); setTimeout(() => { throw "no"; });'],
  ])
    it(`that ${trouble} with the canary does not let it pass`, { tags: "full" }, async () => {
      const page = await openTab(plain, `&${client}`);
      await page.addInitScript(`addEventListener("load", function look() {
        if (!window.store) return setTimeout(look);
        store.subscribe(() => { if (store.isCanary) { ${code} } });
      })`);
      await page.reload();
      await shows(page, german);
      expect(await tryOut("en-US", { holdMs: 1_000 })).toMatchObject({
        outcome: "withdrawn",
        reason: expect.stringMatching(/^1 page (was lost|had an uncaught error) while it had/),
      });
      expect((await copse.get(path)).data).toBe(dataOf("de-DE"));
    });

  it("is in the group of the other tabs of its profile", { tags: "full" }, async () => {
    const tabs = [
      await openTab(plain, `&${client}`),
      await openTab(plain, `&${client}`),
      await openTab(plain, `&${client}`),
    ];
    // Of different keys, one would stay in the control group.
    const result = tryOut("en-US");
    for (const tab of tabs) await shows(tab, english);
    await counts().toMatchObject({ total: 3, canary: { showing: 3, control: { total: 0 } } });
    stop.abort();
    await result;
  });
});

it("a client takes part over HTTP where WebSockets are blocked", { tags: "full" }, async () => {
  const proxy = Object.assign(new HttpProxy(hub.port), { upgrades: "refuse" });
  const page = await openTab(plain, `&proxy=ws://127.0.0.1:${await proxy.listen()}`);
  expect(await subscribers(copse, path)).toMatchObject({ total: 1, current: 1 });
  expect(await tryOut(broken)).toMatchObject(withdrawnForLocale);
  expect(await tryOut("en-US", { holdMs: 4_000 })).toMatchObject({ outcome: "promoted" });
  expect([...new Set((await seenBy(page)).slice(3))]).toEqual(["en-US"]);
  expect(proxy.passed).toBe(0);
  proxy.close();
});

const holders = isFull ? ["a worker", "a tab"] : ["a worker"];

describe.each(holders)("tabs that share a connection in %s", (holder) => {
  const openTabs = async (): Promise<[Page, Page, Page]> => {
    if (holder === "a tab")
      await profile.addInitScript(() => Reflect.deleteProperty(globalThis, "SharedWorker"));
    const open = (): Promise<Page> => openTab(plain, "&shared");
    const tabs: [Page, Page, Page] = [await open(), await open(), await open()];
    // Each tab has a lock of its own, a worker has none.
    const holding = await tabs[0].evaluate(async () => {
      const { held = [] } = await navigator.locks.query();
      return new Set(held.map(({ clientId }) => clientId)).size;
    });
    expect(holding).toBe(holder === "a worker" ? 4 : 3);
    return tabs;
  };

  it("are one subscriber and several participants, and a closed one is not lost", async () => {
    const tabs = await openTabs();
    expect(await subscribers(copse, path)).toMatchObject({ total: 1, current: 1 });
    const result = tryOut("en-US");
    for (const tab of tabs) await shows(tab, english);
    await counts().toMatchObject({ total: 1, canary: { showing: 3, lost: 0 } });
    await tabs[2].close();
    await counts().toMatchObject({ total: 1, current: 1, canary: { showing: 2, lost: 0 } });
    stop.abort();
    await result;
    await shows(tabs[1], german);
  });

  it("lose only the first tab when it is closed", { tags: "full" }, async () => {
    const tabs = await openTabs();
    const result = tryOut("en-US");
    await counts().toMatchObject({ canary: { showing: 3 } });
    await tabs[0].close();
    await counts().toMatchObject({ total: 1, current: 1, canary: { showing: 2 } });
    stop.abort();
    await result;
  });

  it("count as rejected while one of them rejects the value", { tags: "full" }, async () => {
    const tabs = await openTabs();
    await copse.set(path, dataOf("en-US"));
    for (const tab of tabs) await shows(tab, english);
    await tabs[1].evaluate(() => store.reject("too wide"));
    await shows(tabs[1], german);
    await shows(tabs[0], english);
    await counts().toMatchObject({ total: 1, rejected: 1, reasons: [{ reason: "too wide" }] });
    await tabs[1].close();
    await counts().toMatchObject({ total: 1, current: 1, rejected: 0 });
  });
});

describe.each(sampled(clients))(
  "an error boundary that rejects, in strict mode, with a %s",
  (client) => {
    const failures = async (page: Page): Promise<number> =>
      (await seenBy(page)).filter(
        (text, at, all) => text === "Something went wrong." && text !== all[at - 1],
      ).length;

    it("returns from a bad stable value to the last good one, and accepts the next", async () => {
      const page = await openTab(react, `&${client}`);
      expect(await page.evaluate(() => mounts)).toBe(2);
      await copse.set(path, dataOf(broken));
      await counts().toMatchObject({ total: 1, rejected: 1, reasons: withdrawnForLocale.reasons });
      await shows(page, german);
      await copse.set(path, dataOf("en-US"));
      await shows(page, english);
      expect([await failures(page), uncaught]).toEqual([1, []]);
    });

    it("rejects a bad canary once, and shows a good one until it is promoted", async () => {
      const page = await openTab(react, `&${client}`);
      expect(await tryOut(broken)).toMatchObject(withdrawnForLocale);
      await shows(page, german);
      await counts().toMatchObject({ current: 1, rejected: 0 });
      const result = tryOut("en-US", { holdMs: 2_000 });
      await shows(page, "on trial");
      expect(await result).toMatchObject({ outcome: "promoted" });
      await page.getByText("on trial").waitFor({ state: "detached" });
      const texts = await seenBy(page);
      expect([...new Set(texts.slice(texts.lastIndexOf(german) + 1))]).toEqual([english]);
      expect(texts.slice(texts.indexOf("Something went wrong.")).join(" ")).not.toMatch(
        `${english} ${german}`,
      );
      expect([await failures(page), uncaught]).toEqual([1, []]);
    });

    it("shows the initial value to a visitor who arrives while the value is bad", {
      tags: "full",
    }, async () => {
      await copse.set(path, dataOf(broken));
      const page = await openTab(react, `&${client}`, english);
      await counts().toMatchObject({ total: 1, rejected: 1 });
      await shows(page, english);
      expect([await failures(page), uncaught]).toEqual([1, []]);
    });
  },
);
