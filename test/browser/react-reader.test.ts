/** React with a reader: its provider, hydration, and stores that a component creates. */
// @module-tag ci

import { join } from "node:path";
import { connect } from "@copse/client";
import { ReaderProvider, useChildren, useCopse, useNode, usePresence } from "@copse/react";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { expect, it, onTestFinished } from "vitest";
import { serveBundledPage } from "../support/bundled-page.ts";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { startHub } from "../support/hub.ts";
import { root } from "../support/processes.ts";

/** @param html what a server has rendered */
async function visit(code: string, html = "") {
  const hub = await startHub();
  const writer = await connect(hub.url);
  await writer.create("/a", "first");
  const script = `
    import { localCache } from "copse/client/cache";
    import { canaries } from "copse/client/canary";
    import { openReader } from "copse/client/reader";
    import { ReaderProvider, useNode, useStatus, useStore } from "copse/react";
    import { createElement as h, lazy, StrictMode, Suspense, useMemo, useState } from "react";
    import { createRoot, hydrateRoot } from "react-dom/client";
    const url = "${hub.url}";
    const hydrated = ${JSON.stringify(await writer.get("/a"))};
    const main = document.querySelector("main");
    ${code}`;
  const served = await serveBundledPage(join(root, "apps/docs"), script, {
    body: `<main>${html}</main>`,
    mode: "development",
    plugins: [
      {
        name: "hub",
        transform: (text, id) =>
          id.includes("snippets") ? text.replace("ws://127.0.0.1:7181", hub.url) : null,
      },
    ],
  });
  const browser = await launch();
  const opened = await openPage(browser, served.url);
  onTestFinished(async () => {
    await browser.close();
    await Promise.all([served.close(), writer.close().then(hub.destroy)]);
  });
  const shows = async (...texts: string[]): Promise<void> => {
    await expect.poll(() => opened.page.locator("p").allTextContents()).toEqual(texts);
    expectNoComplaints(opened);
  };
  return { hub, writer, page: opened.page, shows };
}

it("a ReaderProvider hydrates, gives later components the present value, and closes", async () => {
  const { hub, writer, page, shows } = await visit(
    `const Value = () => h("p", null, useNode("/a").value + " " + useStatus().state);
    const Late = () => h("p", null, useState(useNode("/a").value)[0]);
    const Awaited = () => h("p", null, useNode("/none", { suspense: true }).status);
    const app = (...more) => h(StrictMode, null, h(ReaderProvider, { url, hydrated: { "/a": hydrated } }, h(Value), ...more));
    window.root = hydrateRoot(main, app());
    window.grow = () => root.render(app(h(Late), h(Suspense, null, h(Awaited))));`,
    "<p>first connecting</p>",
  );
  await shows("first connected");
  await writer.set("/a", "second");
  await shows("second connected");
  await page.evaluate("grow()");
  await shows("second connected", "second", "missing");
  await expect.poll(() => hub.member.figures).toMatchObject({ sessions: 1, connections: 2 });
  await page.evaluate("root.unmount()");
  await expect.poll(() => hub.member.figures.connections).toBe(1);
});

it("on a server it renders useNode, and a hook that needs a session says so", () => {
  const render = (use: () => unknown): string =>
    renderToString(
      createElement(
        ReaderProvider,
        { url: "ws://127.0.0.1:9" },
        createElement(() => String(use())),
      ),
    );
  const useTitle = () => useNode("/a", { initial: "none" }).value;
  const useTasks = () => useChildren("/a");
  const useRoom = () => usePresence("/a", { user: "ann" });
  expect(render(useTitle)).toBe("none");
  expect(() => render(useCopse)).toThrow("useCopse needs a CopseProvider");
  expect(() => render(useTasks)).toThrow("useChildren needs a CopseProvider");
  expect(() => render(useRoom)).toThrow("usePresence needs a CopseProvider");
});

it("useStore hydrates in a lazy part, with a cache, after ready(), and with atFirst", async () => {
  const html =
    "<p>none waiting</p><p>none waiting</p><p>first cached</p><p>first live</p><p>own live</p>";
  const { writer, page, shows } = await visit(
    `const reader = openReader(url);
    const stores = [{}, { cache: localCache(), rollout: canaries() }, { hydrated }, {}, {}].map(
      (options) => reader.store("/a", { initial: "none", ...options }),
    );
    await stores[3].ready();
    const own = { value: "own", status: "live", error: null, stat: null };
    function Value({ at }) {
      const { value, status } = useStore(stores[at], at === 4 ? own : undefined);
      return h("p", null, value + " " + status);
    }
    const Part = () => stores.map((_, at) => h(Value, { at, key: at }));
    const loaded = new Promise((resolve) => (window.load = () => resolve({ default: Part })));
    hydrateRoot(main, h("div", null, h(Part), h(Suspense, null, h(lazy(() => loaded)))));`,
    `<div>${html}<!--$-->${html}<!--/$--></div>`,
  );
  for (const text of ["with an empty cache", "with a cached value"]) {
    await page.getByText("first live").nth(4).waitFor();
    await writer.set("/a", text);
    await page.getByText(text).nth(4).waitFor();
    await page.evaluate("load()");
    await shows(...Array(10).fill(`${text} live`));
    await writer.set("/a", "first");
    await page.reload();
  }
});

it("a store that each render creates is kept, and one that is replaced on purpose is not", async () => {
  const { writer, page, shows } = await visit(
    `const reader = openReader(url);
    window.renders = 0;
    function Inline({ path }) {
      if (++renders > 200) throw new Error("it renders without end");
      return h("p", null, useStore(reader.store(path, { initial: "none", rollout: canaries() })).value);
    }
    function Replaced({ path }) {
      const store = useMemo(() => reader.store({ path: "/a", parse: (data) => data + path }), [path]);
      return h("p", null, useStore(store).value);
    }
    const root = createRoot(main);
    window.show = (path) => root.render(h(StrictMode, null, h(Inline, { path }), h(Replaced, { path })));
    show("/a");`,
  );
  await shows("first", "first/a");
  await writer.set("/a", "second");
  await shows("second", "second/a");
  await writer.create("/b", "other");
  await page.evaluate("show('/b')");
  await shows("other", "second/b");
  expect(await page.evaluate("renders")).toBeLessThan(30);
});

it("useStore hydrates with an awaited value, also beside a listener or a cache", async () => {
  const { shows } = await visit(
    `const reader = openReader(url);
    const stores = [reader.store("/a"), reader.store("/a", { cache: localCache() })];
    stores[0].subscribe(() => {});
    for (const store of stores) await store.ready();
    const Value = ({ store }) => h("p", null, useStore(store).value);
    const Hydrated = () => h("p", null, useStore(stores[0], { value: "not yet" }).value);
    hydrateRoot(main, h("div", null, ...stores.map((store) => h(Value, { store })), h(Hydrated)));`,
    "<div><p>first</p><p>first</p><p>not yet</p></div>",
  );
  await shows("first", "first", "first");
});

it("useStore follows a wrapper, and a store that depends on adjusted state", async () => {
  const { page, shows } = await visit(
    `const reader = openReader(url);
    const [plain, trying] = [reader.store("/a"), reader.store("/a", { rollout: canaries() })];
    function Values({ end }) {
      const [seen, setSeen] = useState(end);
      if (seen !== end) setSeen(end);
      const own = useMemo(() => reader.store({ path: "/a", parse: (data) => data + end + seen }), [end, seen]);
      const wrappers = [plain, trying].map((store) => ({ ...store, get: () => store.get() + end }));
      return [own, ...wrappers].map((store, key) => h("p", { key }, useStore(store).value));
    }
    const root = createRoot(main);
    window.show = (end) => root.render(h(Values, { end }));
    show(1);`,
  );
  await shows("first11", "first1", "first1");
  await page.evaluate("show(2)");
  await shows("first22", "first2", "first2");
});

it("the guide's flag follows its znode", async () => {
  const { writer, shows } = await visit(
    `import { Search } from "./snippets/flag-value.tsx";
    createRoot(main).render(h(Search, { user: "ann" }));`,
  );
  await shows("old search");
  await writer.create("/config/flags", '{"new-search":true}', { parents: true });
  await shows("new search");
});

it("a full localStorage keeps no older value", async () => {
  const { writer, page, shows } = await visit(
    `const store = openReader(url).store("/a", { cache: localCache() });
    window.atStart = store.status;
    createRoot(main).render(h(() => h("p", null, useStore(store).value.length)));`,
  );
  await shows("5");
  await page.evaluate(
    `try { for (let at = 0; ; at++) localStorage[at] = "x".repeat(10000); } catch {}`,
  );
  await writer.set("/a", "x".repeat(50_000));
  await shows("50000");
  await page.reload();
  await shows("50000");
  expect(await page.evaluate("atStart")).toBe("waiting");
});
