/** Pages in real browsers get their values, whatever the browser or a proxy forbids. */
// @module-tag ci

import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { connect } from "@copse/client";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { serveBundledPage } from "../support/bundled-page.ts";
import { catalog } from "../support/catalog.js";
import { launch } from "../support/chromium.ts";
import { openWindow } from "../support/devtools.ts";
import { Firefox } from "../support/firefox.ts";
import { HttpProxy } from "../support/http-proxy.ts";
import { startHub } from "../support/hub.ts";
import { killAll, root } from "../support/processes.ts";
import { Relay } from "../support/relay.ts";

afterAll(killAll);

declare const shown: string;
declare const dials: string[];

async function site(body: (url: string) => string = () => "") {
  const hub = await startHub();
  const writer = await connect(hub.url);
  await writer.create("/a", "first");
  const [proxy, relay] = [new HttpProxy(hub.port), new Relay()];
  relay.to = await proxy.listen();
  const url = `http://127.0.0.1:${await relay.listen()}`;
  const script = `
    import { open } from "copse/client";
    import { openReader } from "copse/client/reader";
    window.errors = [];
    window.onerror = window.onunhandledrejection = (error) => errors.push(String(error.reason ?? error));
    const transport = location.search === "?http" ? "http" : "auto";
    const source = location.search === "?open" ? open("${url}", { readOnly: true }) : openReader("${url}", { transport });
    window.seen = [];
    source.store("/a").subscribe((text) => seen.push((window.shown = text)));`;
  const served = await serveBundledPage(join(root, "test"), script, { body: body(url) });
  onTestFinished(async () => {
    await writer.close();
    relay.close();
    proxy.close();
    await Promise.all([hub.destroy(), served.close()]);
  });
  return { hub, writer, proxy, relay, page: served.url };
}

type DrivenPage = Pick<Firefox, "open" | "evaluate" | "close">;

async function chromium(): Promise<DrivenPage> {
  const page = await (await launch()).newPage();
  return {
    open: async (url) => void (await page.goto(url)),
    evaluate: (code) => page.evaluate(code),
    close: () => page.close(),
  };
}

const shows = (browser: DrivenPage, text: string) =>
  expect.poll(() => browser.evaluate("[window.shown, window.errors]")).toEqual([text, []]);

async function followsBehindProxies(browser: DrivenPage | null): Promise<void> {
  if (browser === null) return;
  const { hub, writer, proxy, relay, page } = await site();
  onTestFinished(() => browser.close());
  // The hub keeps former data for deltas only while it has subscribers.
  writer.store("/other").subscribe(() => {});
  let text = catalog(100_000);
  await writer.set("/a", text);
  await browser.open(page);
  await expect.poll(() => hub.member.figures.subscriptions).toBe(2);
  text += " ";
  await writer.set("/a", text);
  await shows(browser, text);
  console.log(`${text.length} bytes and a change: ${relay.downloadedBytes} bytes received`);
  expect(relay.downloadedBytes).toBeLessThan(21_000);
  for (const [upgrades, query] of [
    ["pass", "?open"],
    ["refuse", "?open"],
    ["refuse", ""],
    ["mute", ""],
    ["swallow", ""],
  ] as const) {
    proxy.upgrades = upgrades;
    await browser.open(page + query);
    await shows(browser, text);
    text = upgrades + query;
    await writer.set("/a", text);
    await shows(browser, text);
  }
}

it("Chromium follows a value behind each proxy", { tags: "full" }, async () =>
  followsBehindProxies(await chromium()),
);
it("so does Firefox", { tags: "full" }, async () => followsBehindProxies(await Firefox.start()));
it("so does Firefox 100", { tags: "full" }, async () =>
  followsBehindProxies(await Firefox.start(true)),
);
it("so does WebKit", { tags: "full" }, async () =>
  followsBehindProxies(await Firefox.startWebKit()),
);

async function survivesBadLines(browser: DrivenPage | null): Promise<void> {
  if (browser === null) return;
  const { hub, writer, relay, page } = await site();
  onTestFinished(() => browser.close());
  const large = catalog(600_000);
  await writer.set("/a", large);
  relay.downloadBytesPerSecond = gzipSync(large).length / 6;
  await browser.open(page);
  await expect.poll(() => browser.evaluate("window.shown?.length")).toBe(large.length);
  console.log(`a download of 6 s took ${await browser.evaluate("performance.now()")} ms`);
  const firstGet = 'performance.getEntries().find(({ name }) => name.endsWith("after="))';
  expect(await browser.evaluate(`${firstGet}?.decodedBodySize`)).toBeGreaterThan(large.length);
  relay.downloadBytesPerSecond = Number.POSITIVE_INFINITY;
  for (const [transport, waiting] of [
    ["auto", { subscriptions: 1 }],
    ["http", { watches: 2 }],
  ] as const) {
    // A browser would drop its idle connections when its network changes.
    if (transport === "http") {
      relay.cut();
      relay.mend();
      await browser.open(`${page}?http`);
    }
    await expect.poll(() => hub.member.figures).toMatchObject(waiting);
    relay.changeAddress();
    await writer.set("/a", transport);
    const from = performance.now();
    await browser.evaluate('dispatchEvent(new Event("online"))');
    await shows(browser, transport);
    const ms = Math.round(performance.now() - from);
    console.log(`with the transport ${transport}, a change took ${ms} ms after online`);
    // Far below the timeouts of a silent line. The contract's test has the exact limit.
    expect(ms).toBeLessThan(8_000);
  }
}

it("Chromium finishes a slow download, and notices a lost line", { tags: "full" }, async () =>
  survivesBadLines(await chromium()),
);
it("Firefox finishes a slow download, and notices a lost line", { tags: "full" }, async () =>
  survivesBadLines(await Firefox.start()),
);

const preload = (url: string): string =>
  `<link rel="preload" as="fetch" crossorigin href="${url}/v1/znodes/a?after=">`;

async function usesPreload(browser: DrivenPage | null): Promise<void> {
  if (browser === null) return;
  const { proxy, page } = await site(preload);
  onTestFinished(() => browser.close());
  await browser.open(page);
  await shows(browser, "first");
  expect(proxy.urls.filter((url) => url.endsWith("after="))).toHaveLength(1);
}

it("[N13] a preloaded value is not requested again", async () => usesPreload(await chromium()));
it("nor does Firefox request it again", { tags: "full" }, async () =>
  usesPreload(await Firefox.start()),
);

async function replaysNothing(
  browser: DrivenPage | null,
  cacheControl: string,
  head: typeof preload,
): Promise<void> {
  if (browser === null) return;
  // With this listener, Back loads the page anew, and prefers what the HTTP cache has.
  const { writer, proxy, page } = await site(
    (url) => `${head(url)}<script>onunload = () => {}</script>`,
  );
  onTestFinished(() => browser.close());
  proxy.headers = { "cache-control": cacheControl };
  await browser.open(`${page}?http`);
  await shows(browser, "first");
  for (const price of "123") {
    await writer.set("/a", price);
    await shows(browser, price);
  }
  await browser.open(`${page}main.js`);
  await writer.set("/a", "4");
  await browser.evaluate("void setTimeout(() => history.back())");
  await shows(browser, "4");
  expect(await browser.evaluate("seen"), "after Back").toEqual(["", "4"]);
  await browser.open(`${page}main.js`);
  await writer.set("/a", "5");
  await browser.open(`${page}?http`);
  await shows(browser, "5");
  expect(await browser.evaluate("seen"), "at the next visit").toEqual(["", "5"]);
}

for (const [what, head] of [
  ["with", preload],
  ["without", () => ""],
] as const) {
  const [raised, usual] = ["public, max-age=14400", "private, no-cache"];
  const title = `replays no earlier visit, ${what} a preload`;
  it(`[N17] Chromium ${title}, if a CDN raises max-age`, async () =>
    replaysNothing(await chromium(), raised, head));
  it(`Chromium ${title}`, { tags: "full" }, async () =>
    replaysNothing(await chromium(), usual, head),
  );
  for (const cacheControl of [raised, usual])
    it(`Firefox ${title} (${cacheControl})`, { tags: "full" }, async () =>
      replaysNothing(await Firefox.start(), cacheControl, head),
    );
}

it.each([
  "WebSocket = class { constructor() { throw new DOMException('insecure', 'SecurityError'); } }",
  // As in React Native.
  "delete window.WebSocket; delete Response.prototype.body; URL = class { constructor(url) { this.href = url + '/'; } }",
])("both clients work after %s", { tags: "full" }, async (code) => {
  const { writer, page } = await site(() => `<script>${code}</script>`);
  const browser = await chromium();
  for (const query of ["?open", "?reader"]) {
    await browser.open(page + query);
    await writer.set("/a", query);
    await shows(browser, query);
  }
  await browser.close();
});

it.each(["?open", "?reader"])(
  "a page with %s that was left dials only after Back",
  async (query) => {
    const { hub, writer, page } = await site(
      () => `<script>
    let phase = "first";
    window.dials = [];
    addEventListener("pagehide", () => (phase = "left"));
    addEventListener("pageshow", (event) => event.persisted && (phase = "back"));
    WebSocket = class extends WebSocket { constructor(...all) { super(...all); dials.push(phase); } };
  </script>`,
    );
    const window = await openWindow();
    onTestFinished(window.close);
    const tab = await window.open(page + query);
    await expect.poll(() => hub.member.figures.subscriptions).toBe(1);
    await tab.send("Page.navigate", { url: `${page}main.js` });
    await tab.until("left", () => location.pathname === "/main.js");
    await expect.poll(() => hub.member.figures.subscriptions).toBe(0);
    await writer.set("/a", "second");
    await tab.run(() => history.back());
    await tab.until("caught up", () => shown === "second");
    expect(await tab.run(() => dials)).toEqual(["first", "back"]);
  },
);
