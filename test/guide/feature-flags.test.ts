/** The guide's feature flags in React, in a real Chromium with a real hub. */
// @module-tag ci

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "copse/client";
import { expect, it } from "vitest";
import { serveBundledPage } from "../support/bundled-page.ts";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { startHub } from "../support/hub.ts";
import { root } from "../support/processes.ts";
import { asSuper, forVisitors } from "../support/visitors.ts";

const docs = join(root, "apps/docs");

it("a component renders again when the share of its flag changes, and has its default without a hub", async () => {
  const hub = await startHub(forVisitors);
  const copse = await connect(hub.url, asSuper);
  const flagsOf = (share: number): string =>
    JSON.stringify({ "new-search": { share, on: true, off: false } });
  await copse.create("/config/flags", flagsOf(0), { parents: true });
  const script = `
    import { createElement } from "react";
    import { createRoot } from "react-dom/client";
    import { App, startFlags } from "${docs}/snippets/flags.tsx";
    startFlags(${JSON.stringify(hub.url)}, "ann");
    const place = document.body.appendChild(document.createElement("div"));
    createRoot(place).render(createElement(App));`;
  const served = await serveBundledPage(docs, script);
  const browser = await launch();
  const opened = await openPage(browser, served.url);
  await opened.page.getByText("old search", { exact: true }).waitFor();
  await copse.set("/config/flags", flagsOf(100));
  await opened.page.getByText("new search", { exact: true }).waitFor();
  expectNoComplaints(opened);
  await copse.close();
  await hub.destroy();
  await opened.page.reload();
  await opened.page.getByText("old search", { exact: true }).waitFor({ timeout: 10_000 });
  await browser.close();
  await served.close();
});

it("the guide shows the tested file", () => {
  const page = readFileSync(join(docs, "examples.md"), "utf8");
  expect(page).toContain("<!-- file: ./snippets/flags.tsx");
});
