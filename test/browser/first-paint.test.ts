/** With `suspense`, a page shows its fallback and then the value, and never the default first. */
// @module-tag ci

import { join } from "node:path";
import { connect } from "@copse/client";
import { ReaderProvider, useNode } from "@copse/react";
import { createElement, Suspense } from "react";
import { renderToString } from "react-dom/server";
import { describe, expect, it, onTestFinished } from "vitest";
import { serveBundledPage } from "../support/bundled-page.ts";
import { launch, openPage } from "../support/chromium.ts";
import { startHub } from "../support/hub.ts";
import { root } from "../support/processes.ts";
import { Relay } from "../support/relay.ts";
import { sampled } from "../support/sizes.ts";

type HubSpeed = "quick" | "slow" | "dead";

/** The page notes the text of each frame in `paints`, and each committed value in `commits`. */
async function visit(speed: HubSpeed, code: string, html = "") {
  const hub = await startHub();
  const writer = await connect(hub.url);
  await writer.create("/a", "true value");
  const line = Object.assign(new Relay(), { to: Number(new URL(hub.url).port) });
  const url = `ws://127.0.0.1:${await line.listen()}`;
  if (speed === "slow") line.delayMs = 200;
  if (speed === "dead") line.cut();
  const script = `
    import { CopseProvider, ReaderProvider, useNode } from "copse/react";
    import { createElement as h, StrictMode, Suspense, useEffect, useRef, useState } from "react";
    import { createRoot, hydrateRoot } from "react-dom/client";
    const url = "${url}";
    const main = document.querySelector("main");
    const [paints, commits] = [(window.paints = []), (window.commits = [])];
    (function look() {
      const text = main.innerText;
      if (text !== (paints.at(-1) ?? "")) paints.push(text);
      requestAnimationFrame(look);
    })();
    function Value({ waitMs }) {
      const { value } = useNode("/a", { initial: "default", suspense: true, waitMs });
      useEffect(() => void (commits.at(-1) === value || commits.push(value)));
      return h("p", null, value);
    }
    const waiting = (child) => h(Suspense, { fallback: "fallback" }, child);
    const render = (page) => createRoot(main).render(page);
    ${code}`;
  const served = await serveBundledPage(join(root, "apps/docs"), script, {
    body: `<main>${html}</main>`,
    mode: "development",
  });
  const { page, complaints } = await openPage(await launch(), served.url);
  onTestFinished(async () => {
    await page.close();
    line.close();
    await Promise.all([served.close(), writer.close().then(hub.destroy)]);
  });
  const seen = (name: string) => page.evaluate<string[]>(name);
  const paintsUpTo = async (text: string): Promise<string[]> => {
    await expect.poll(async () => (await seen("paints")).at(-1), { timeout: 30_000 }).toBe(text);
    return seen("paints");
  };
  return { line, complaints, seen, paintsUpTo };
}

describe.each(
  sampled([
    ["below", "h(ReaderProvider, { url }, waiting(value))"],
    ["above", "waiting(h(ReaderProvider, { url }, value))"],
    ["below, in strict mode,", "h(StrictMode, null, h(CopseProvider, { url }, waiting(value)))"],
    ["above, in strict mode,", "h(StrictMode, null, waiting(h(ReaderProvider, { url }, value)))"],
  ]),
)("a boundary %s the provider", (place, tree) => {
  const pageWith = (props: string): string => `const value = h(Value, ${props}); render(${tree});`;

  it.each(["quick", "slow"] as const)("shows only its fallback for a %s hub", async (speed) => {
    const { paintsUpTo, seen, complaints } = await visit(speed, pageWith("null"));
    const paints = await paintsUpTo("true value");
    // A quick hub may answer before the first frame.
    expect(paints.filter((text) => text !== "fallback")).toEqual(["true value"]);
    if (place.startsWith("below")) expect(await seen("commits")).toEqual(["true value"]);
    expect(complaints).toEqual([]);
  });

  it("shows the default after waitMs if the hub is dead, and the value when it is back", async () => {
    const { paintsUpTo, line } = await visit("dead", pageWith("{ waitMs: 600 }"));
    expect(await paintsUpTo("default")).toEqual(["fallback", "default"]);
    line.mend();
    expect(await paintsUpTo("true value")).toEqual(["fallback", "default", "true value"]);
  });
});

it("two providers, each with its boundary, commit only the hub's value", async () => {
  const { paintsUpTo, seen } = await visit(
    "slow",
    `const part = (Provider) => h(Provider, { url }, waiting(h(Value)));
    render(h("div", null, part(ReaderProvider), part(CopseProvider)));`,
  );
  await paintsUpTo("true value\n\ntrue value");
  expect(await seen("commits")).toEqual(["true value"]);
});

it("a server renders the default, and the page hydrates it without an error", async () => {
  const Value = () =>
    createElement("p", null, useNode("/a", { initial: "default", suspense: true }).value);
  const waiting = createElement(Suspense, { fallback: "fallback" }, createElement(Value));
  const html = renderToString(createElement(ReaderProvider, { url: "ws://unused" }, waiting));
  expect(html).toContain("<p>default</p>");
  const code = "hydrateRoot(main, h(ReaderProvider, { url }, waiting(h(Value))));";
  const { paintsUpTo, complaints } = await visit("quick", code, html);
  await paintsUpTo("true value");
  expect(complaints).toEqual([]);
});

it("a render that React discards opens no reader", async () => {
  const code = `
    const Never = () => { throw new Promise(() => {}); };
    render(waiting(h("div", null, h(ReaderProvider, { url }, h(Value)), h(Never))));
    setTimeout(() => commits.push("waited"), 1_000);`;
  const { seen, line } = await visit("quick", code);
  await expect.poll(() => seen("commits"), { timeout: 30_000 }).toEqual(["waited"]);
  expect(line.connections).toBe(0);
});

describe.each([
  ["a boundary above", "waiting(h(App))"],
  ["no boundary", "h(App)"],
])("with %s, a provider's parent", (_, tree) => {
  it("finds its children mounted in its first effect", async () => {
    const code = `
      function App() {
        const ref = useRef(null);
        useEffect(() => ref.current.focus(), []);
        return h(ReaderProvider, { url }, h("input", { ref }), h(Value));
      }
      render(${tree});`;
    const { paintsUpTo, complaints } = await visit("quick", code);
    await paintsUpTo("true value");
    expect(complaints).toEqual([]);
  });

  it("may pass the URL later", async () => {
    const code = `
      function App() {
        const [known, setKnown] = useState();
        useEffect(() => setKnown(url), []);
        return h(ReaderProvider, { url: known }, h(Value));
      }
      render(${tree});`;
    expect(await (await visit("quick", code)).paintsUpTo("true value")).toContain("true value");
  });
});
