/** The React hooks work in strict mode and with server rendering. */
// @module-tag ci

import { join } from "node:path";
import { connect } from "@copse/client";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { expect, it } from "vitest";
import { serveBundledPage } from "../support/bundled-page.ts";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { startHub } from "../support/hub.ts";
import { root } from "../support/processes.ts";
import { App } from "./react/app.ts";

it("shows the server's values, then live ones, and renders no more often", async () => {
  const hub = await startHub();
  const copse = await connect(hub.url);
  for (const [path, data] of Object.entries({
    "/limits": '{"limit":20}',
    "/tasks": "",
    "/tasks/b": "two",
    "/tasks/a": "one",
    "/title": "Hello",
  }))
    await copse.create(path, data);
  const limits = await copse.get("/limits");
  const html = renderToString(createElement(App, { copse: null, limits, user: "Ann" }));
  expect(html).toContain("20 cached");
  const script = `
    import { open } from "copse/client";
    import { createElement } from "react";
    import { hydrateRoot } from "react-dom/client";
    import { App, renders } from "${join(import.meta.dirname, "react/app.ts")}";
    const limits = ${JSON.stringify({ data: limits.data, stat: limits.stat })};
    const user = new URL(location.href).searchParams.get("user") ?? "Ann";
    window.renders = renders;
    hydrateRoot(document.getElementById("app"), createElement(App, {
      copse: open(${JSON.stringify(hub.url)}), limits, user,
    }), { onRecoverableError: (error) => console.error("not what the server rendered: " + error) });
  `;
  const body = `<div id="app">${html}</div>`;
  const served = await serveBundledPage(join(root, "test"), script, { body });
  const browser = await launch();
  const ann = await openPage(browser, served.url);
  const ben = await openPage(browser, `${served.url}?user=Ben`);
  const shows = (page: typeof ann, id: string, text: string): Promise<void> =>
    page.page.locator(`#${id}`).getByText(text, { exact: true }).waitFor();

  await shows(ann, "limit", "20 live");
  await shows(ann, "tasks", "/tasks/a=one /tasks/b=two");
  await shows(ann, "title", "Hello live");
  await shows(ann, "state", "connected");
  await shows(ann, "people", "Ben");
  await shows(ben, "people", "Ann");

  const renders = (): Promise<number> =>
    ann.page.evaluate(() => (window as unknown as { renders: { limits: number } }).renders.limits);
  const before = await renders();
  await ben.page.getByRole("button", { name: "Add" }).click();
  await shows(ann, "tasks", "/tasks/a=one /tasks/added=c /tasks/b=two");
  await ben.page.getByRole("button", { name: "Rename" }).click();
  await shows(ann, "people", "Ben II");
  expect(await renders()).toBe(before);
  await copse.set("/limits", '{"limit":30}');
  await shows(ann, "limit", "30 live");
  expect(await renders()).toBe(before + 1);
  // A page that is closed in a headless browser gets no last event.
  await ben.page.goto("about:blank");
  await ann.page.locator("#people", { hasNotText: "Ben" }).waitFor({ state: "attached" });
  expectNoComplaints(ann);
  await browser.close();
  await served.close();
  await copse.close();
  await hub.destroy();
});

it("a provider with a URL opens one client, and closes it when it is removed", async () => {
  const hub = await startHub();
  const script = `
    import { CopseProvider, useStatus } from "copse/react";
    import { createElement as h, StrictMode, useState } from "react";
    import { createRoot } from "react-dom/client";
    const State = () => h("p", null, useStatus().state);
    function App() {
      const [isShown, setShown] = useState(true);
      const provider = h(CopseProvider, { url: ${JSON.stringify(hub.url)} }, h(State));
      return h("div", null, h("button", { onClick: () => setShown(!isShown) }, "Visit"), isShown ? provider : "gone");
    }
    createRoot(document.getElementById("app")).render(h(StrictMode, null, h(App)));
  `;
  const served = await serveBundledPage(join(root, "test"), script, {
    body: '<div id="app"></div>',
  });
  const browser = await launch();
  const opened = await openPage(browser, served.url);
  const { page } = opened;
  const sessions = (): number => hub.member.figures.sessions;
  for (let visit = 0; visit < 3; visit++) {
    await page.getByText("connected", { exact: true }).waitFor();
    await expect.poll(sessions).toBe(1);
    await page.getByRole("button", { name: "Visit" }).click();
    await page.getByText("gone").waitFor();
    await expect.poll(sessions).toBe(0);
    await page.getByRole("button", { name: "Visit" }).click();
  }
  expectNoComplaints(opened);
  await browser.close();
  await served.close();
  await hub.destroy();
});

it("presence shows why a user may not enter", async () => {
  const hub = await startHub();
  const copse = await connect(hub.url);
  const anyone = { scheme: "world", id: "anyone" };
  await copse.create("/room", null, { acl: [{ ...anyone, perms: ["read"] }] });
  const script = `
    import { CopseProvider, usePresence } from "copse/react";
    import { createElement as h } from "react";
    import { createRoot } from "react-dom/client";
    const People = ({ attention }) =>
      h("p", null, usePresence("/room", { user: "Ann", attention }).error?.code ?? "none");
    // As an error of another copy of the client.
    const foreign = Object.assign(new Error("full"), { brand: "copse.error", code: "QUOTA_EXCEEDED" });
    const attention = { state: () => { throw foreign; } };
    const app = h(CopseProvider, { url: ${JSON.stringify(hub.url)} }, h(People), h(People, { attention }));
    createRoot(document.getElementById("app")).render(app);
  `;
  const served = await serveBundledPage(join(root, "test"), script, {
    body: '<div id="app"></div>',
  });
  const browser = await launch();
  const { page } = await openPage(browser, served.url);
  await page.getByText("NO_AUTH").waitFor();
  await page.getByText("QUOTA_EXCEEDED").waitFor();
  await browser.close();
  await served.close();
  await copse.close();
  await hub.destroy();
});

it("a user who leaves a page with a kept session and returns is in the room once", async () => {
  const hub = await startHub();
  const copse = await connect(hub.url);
  await copse.create("/room");
  const script = `
    import { CopseProvider, usePresence } from "copse/react";
    import { createElement as h } from "react";
    import { createRoot } from "react-dom/client";
    const People = () => h("p", null, usePresence("/room", { user: "Ann" }).status);
    const keep = {
      load: () => JSON.parse(sessionStorage.getItem("session")),
      save: (session) => sessionStorage.setItem("session", JSON.stringify(session)),
    };
    const app = h(CopseProvider, { url: ${JSON.stringify(hub.url)}, options: { keep } }, h(People));
    createRoot(document.getElementById("app")).render(app);
  `;
  const served = await serveBundledPage(join(root, "test"), script, {
    body: '<div id="app"></div>',
  });
  const browser = await launch();
  const { page } = await openPage(browser, served.url);
  await page.getByText("live").waitFor();
  const children = async (): Promise<readonly string[]> => (await copse.children("/room")).children;
  expect(await children()).toHaveLength(1);
  await page.goto("about:blank");
  await expect.poll(children).toEqual([]);
  await page.goto(served.url);
  await page.getByText("live").waitFor();
  expect(await children()).toHaveLength(1);
  expect(hub.member.figures.sessions).toBe(2);
  await browser.close();
  await served.close();
  await copse.close();
  await hub.destroy();
});

it.each(["url", "value"])(
  "a cached value on which the first render throws is renewed, with a provider that has a %s",
  async (prop) => {
    const hub = await startHub();
    const copse = await connect(hub.url);
    await copse.create("/menu", '{"items":["tea"]}');
    const url = JSON.stringify(hub.url);
    const script = `
      import { defineNode, open } from "copse/client";
      import { localCache } from "copse/client/cache";
      import { CopseProvider, useNode } from "copse/react";
      import { createElement as h } from "react";
      import { createRoot } from "react-dom/client";
      const options = { initial: { items: [] }, cache: localCache() };
      const Menu = () => h("p", null, useNode(defineNode("/menu"), options).value.items.join());
      const props = { ${prop}: ${prop === "url" ? url : `open(${url})`} };
      const onUncaughtError = () => { document.title = "blank"; };
      createRoot(document.getElementById("app"), { onUncaughtError }).render(h(CopseProvider, props, h(Menu)));
    `;
    const served = await serveBundledPage(join(root, "test"), script, {
      body: '<div id="app"></div>',
    });
    const browser = await launch();
    const { page } = await openPage(browser, served.url);
    const cached = (): Promise<string> => page.evaluate(() => Object.values(localStorage).join());
    await page.getByText("tea").waitFor();
    await copse.set("/menu", '{"items":null}');
    await expect.poll(() => page.title()).toBe("blank");
    expect(await cached()).toContain(":null}");
    await page.goto("about:blank");

    await copse.set("/menu", '{"items":["coffee"]}');
    await page.goto(served.url);
    await expect.poll(() => page.title()).toBe("blank");
    await expect.poll(cached, { timeout: 20_000 }).toContain("coffee");
    await page.reload();
    await page.getByText("coffee").waitFor();
    await browser.close();
    await served.close();
    await copse.close();
    await hub.destroy();
  },
);
