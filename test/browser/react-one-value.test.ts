/** Components that mount late have the page's value, also after a spinner. */
// @module-tag ci

import { join } from "node:path";
import { connect } from "@copse/client";
import { subscribers } from "@copse/client/subscribers";
import { rollout } from "@copse/recipes/rollout";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { type BundledPage, serveBundledPage } from "../support/bundled-page.ts";
import { launch, openPage } from "../support/chromium.ts";
import { startHub } from "../support/hub.ts";
import { root } from "../support/processes.ts";
import { sampled } from "../support/sizes.ts";

const script = `
  import { canaries } from "copse/client/canary";
  import { defineNode } from "copse/client/reader";
  import * as copse from "copse/react";
  import { Component, createElement as h, StrictMode } from "react";
  import { flushSync } from "react-dom";
  import { createRoot } from "react-dom/client";
  const { url, provider } = Object.fromEntries(new URL(location.href).searchParams);
  const { send } = WebSocket.prototype;
  WebSocket.prototype.send = function (text) { sent += text; send.call(this, text); };
  const A = defineNode("/a");
  function Value({ node = A, rows, ...options }) {
    const { value, reject, status } = copse.useNode(node, options);
    window.reject = reject;
    window.rendered = status;
    if (provider === "CopseProvider") window.client = copse.useCopse();
    seen.add(value);
    if (value === "bad") throw new Error("bad");
    if (rows && value === 200) return Array.from({ length: 200 }, (_, key) => h(Value, { key, ...rows }));
    return h("p", null, String(value));
  }
  class ErrorPage extends Component {
    state = {};
    static getDerivedStateFromError = (error) => ({ error });
    render = () => (this.state.error ? h("p", null, "sorry") : this.props.children);
  }
  const app = createRoot(document.querySelector("main"));
  function mount(...all) {
    seen.clear();
    const values = all.map((props, key) => h(Value, { key, ...props }));
    app.render(h(StrictMode, null, h(ErrorPage, null, h(copse[provider], { url }, values))));
  }
  function show(...all) {
    flushSync(() => mount(...all));
    return [...seen];
  }
  Object.assign(window, { mount, show, canaries, defineNode, seen: new Set(), sent: "", rollout: canaries() });`;

let served: BundledPage;
beforeAll(async () => {
  served = await serveBundledPage(join(root, "test"), script, {
    body: "<main></main>",
    mode: "development",
  });
  return async () => {
    await (await launch()).close();
    await served.close();
  };
});

describe.each(sampled(["CopseProvider", "ReaderProvider"]))("[Y23] below a %s", (provider) => {
  async function visit(first: string) {
    const hub = await startHub();
    const copse = await connect(hub.url);
    await copse.create("/a", "1");
    const { page } = await openPage(
      await launch(),
      `${served.url}?url=${hub.url}&provider=${provider}`,
    );
    const stop = new AbortController();
    onTestFinished(async () => {
      stop.abort();
      await page.close();
      await copse.close().then(hub.destroy);
    });
    const show = (props: string) => page.evaluate(`show(${props})`);
    const shows = (...texts: string[]) =>
      expect.poll(() => page.locator("p").allTextContents()).toEqual(texts);
    const counts = () => expect.poll(() => subscribers(copse, "/a"));
    const tryOut = async (data: string) => {
      await counts().toMatchObject({ current: 1 });
      return rollout(copse, [{ path: "/a", data }], {
        steps: [1],
        holdMs: 600_000,
        signal: stop.signal,
      });
    };
    await show(first);
    await shows("1");
    return { copse, page, show, shows, counts, tryOut };
  }

  it("a late hook begins with the value, the last good value, or its own initial", async () => {
    const { copse, page, show, shows, counts } = await visit("{ initial: 0 }");
    expect(await show("{}, { node: defineNode('/a') }, { suspense: true }")).toEqual([1]);
    await copse.set("/a", "[2]");
    await shows("2", "2", "2");
    expect(await show("{}, { key: 'same object' }")).toEqual([[2]]);
    await page.evaluate("reject('no')");
    await shows("1", "1");
    expect(await show("{}, { key: 'after the rejection' }")).toEqual([1]);
    await copse.delete("/a");
    await shows("0", "undefined");
    expect(await show("{}, { key: 'own', initial: 7 }")).toEqual([0, 7]);
    await copse.create("/a", "3");
    await shows("3", "3");
    expect(
      await page.evaluate("show(), new Promise((next) => setTimeout(next)).then(() => show({}))"),
    ).toEqual([3]);
    await show("");
    await counts().toMatchObject({ total: 0 });
  });

  it("new rows and routes have the canary from one download, and a form does not", async () => {
    const { page, show, shows, counts, tryOut } = await visit("{ rollout, rows: { rollout } }");
    await page.evaluate("seen.clear()");
    tryOut("200").catch(() => {});
    await shows(...Array(200).fill("200"));
    expect(await page.evaluate("[...seen]")).toEqual([200]);
    expect(await show("{ key: 'route', rollout }, {}")).toEqual([200, 1]);
    await counts().toMatchObject({ canary: { showing: 1 } });
    expect(await page.evaluate("sent.match(/copse.canary/g).length")).toBe(1);
    // A navigation that is cancelled, and then one to a route without the value.
    await page.evaluate("sent = '', dispatchEvent(new Event('beforeunload'))");
    await expect.poll(() => page.evaluate("sent")).toMatch(/"gone":true.*"shownMs":\d+}/);
    await shows("200", "1");
    await page.evaluate("sent = '', show()");
    await expect.poll(() => page.evaluate("sent")).toContain('"gone":true');
    expect(await page.evaluate("sent")).not.toContain("rejected");
  });

  it.each(["", "async"])("a row's stricter %s check rejects the canary", async (kind) => {
    const { shows, tryOut } = await visit(
      `{ rollout, rows: { rollout: canaries({ check: ${kind} () => false }) } }`,
    );
    expect(await tryOut("200")).toMatchObject({
      reasons: [{ reason: "the check has returned false" }],
    });
    await shows("1");
  });

  it("a late hook never renders a canary before its asynchronous check has passed", async () => {
    const first = "{ rollout: (window.checked = canaries({ check: async () => true })) }";
    const { page, show, shows, tryOut } = await visit(first);
    tryOut("2").catch(() => {});
    await shows("2");
    const slow = "canaries({ check: () => new Promise((pass) => passes.push(pass)) })";
    await page.evaluate("window.passes = []");
    await show(`{}, { rollout: ${slow} }`);
    expect(await page.locator("p").allTextContents()).toEqual(["2", "1"]);
    await page.evaluate("for (const pass of passes) pass()");
    await shows("2", "2");
    expect(await show("{}, {}, { rollout: checked }")).toEqual([2]);
  });

  it("only the last eight paths are followed after their hooks have left", async () => {
    const { page, show } = await visit("{}");
    await show("{}, ...[...'12345678'].map((name) => ({ node: '/' + name }))");
    const later = "new Promise((next) => setTimeout(next)).then(() => show({ initial: 0 }))";
    expect(await page.evaluate(`show(), ${later}`)).toEqual([0]);
  });

  it("an error after beforeunload does not take back the goodbye", async () => {
    const { page, shows, tryOut } = await visit("{ rollout }");
    tryOut("2").catch(() => {});
    await shows("2");
    await page.evaluate("dispatchEvent(new Event('beforeunload')), reportError(new Error('cut'))");
    const firstReport = () => page.evaluate(`sent.split('"op"').find((one) => /cut/.test(one))`);
    await expect.poll(firstReport).toBeDefined();
    expect(await firstReport()).toContain('"gone":true');
  });

  it("a route begins with the canary after a spinner, in which the page counts as gone", async () => {
    const { page, shows, counts, tryOut } = await visit("{ rollout }");
    tryOut("2").catch(() => {});
    await shows("2");
    const later = "new Promise((next) => setTimeout(next, 300)).then(() => show({ rollout }))";
    expect(await page.evaluate(`sent = "", show(), ${later}`)).toEqual([2]);
    expect(await page.evaluate("sent")).toContain('"gone":true');
    await counts().toMatchObject({ canary: { showing: 1 } });
    expect(await page.evaluate("[...seen]")).toEqual([2]);
  });

  it.each(["", "suspense: true"])("an error page above the provider rejects %s", async (option) => {
    const { tryOut } = await visit(`{ rollout, ${option} }`);
    expect(await tryOut('"bad"')).toMatchObject({
      outcome: "withdrawn",
      reasons: [{ reason: expect.stringContaining("stopped reading the value") }],
    });
  });

  it("an error page is only a goodbye with errors: false", async () => {
    const { page, shows, counts, tryOut } = await visit("{ rollout: canaries({ errors: false }) }");
    tryOut('"bad"').catch(() => {});
    await shows("sorry");
    await counts().toMatchObject({ total: 0, canary: { showing: 0, rejected: 0, lost: 0 } });
    expect(await page.evaluate("sent")).toMatch(/"gone":true|"op":"close"/);
  });

  if (provider === "CopseProvider")
    it.each(["", "suspense: true", "cache: { user: 'any', read: () => null, write() {} }"])(
      "[Y27] Bob's hook lacks Ann's value %s",
      async (option) => {
        const { page, show, shows } = await visit("{}");
        const login = (name: string) =>
          `client.auth({ scheme: "digest", credential: "${name}:1" })`;
        await page.evaluate(`${login("ann")}.then(() =>
        client.create("/ann", '"private"', { acl: [{ scheme: "auth", id: "", perms: ["read"] }] }))`);
        const hook = `node: (window.own ??= defineNode("/ann")), initial: "none", ${option}`;
        await show(`{ key: "ann", ${hook} }`);
        await shows("private");
        await page.evaluate(`show(), client.logout().then(() => ${login("bob")})`);
        await page.evaluate(`mount({ key: "bob", ${hook} })`);
        await shows("none");
        await expect.poll(() => page.evaluate("rendered")).toBe("denied");
        expect(await page.evaluate("[...seen]")).toEqual(["none"]);
      },
    );
});
