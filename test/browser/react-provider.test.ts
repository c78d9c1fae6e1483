/** A page that was built without a URL says so. */
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { serveBundledPage } from "../support/bundled-page.ts";
import { launch } from "../support/chromium.ts";
import { root } from "../support/processes.ts";

it.each([
  ["{ url: undefined }", 1],
  ["{ value: null }", 0],
  ["{ value: null, hydrated: { '/a': { data: null, stat: null } } }", 0],
])("two providers with %s give %i warnings", async (props, count) => {
  const script = `
    import { createElement, useEffect } from "react";
    import { createRoot } from "react-dom/client";
    import { CopseProvider } from "@copse/react";
    const warnings = [];
    console.warn = (text) => warnings.push(text);
    addEventListener("error", ({ message }) => warnings.push(message));
    function App() {
      useEffect(() => { window.warnings = warnings; });
      return createElement(CopseProvider, ${props}, createElement(CopseProvider, ${props}));
    }
    createRoot(document.body).render(createElement(App));`;
  const served = await serveBundledPage(join(root, "apps/docs"), script);
  const page = await (await launch()).newPage();
  onTestFinished(() => page.close().then(() => served.close()));
  await page.goto(served.url);
  const warnings = await (await page.waitForFunction("window.warnings")).jsonValue();
  expect(warnings).toEqual(Array(count).fill(expect.stringContaining("has no url")));
});
