/**
 * The guide's snippets for frameworks, bundled like an application, in a real Chromium with a real
 * hub.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { subscribers } from "@copse/client/subscribers";
import { compile } from "svelte/compiler";
import { type Plugin, transformWithOxc } from "vite";
import { expect, it } from "vitest";
import { serveBundledPage } from "../support/bundled-page.ts";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { startHub } from "../support/hub.ts";
import { root } from "../support/processes.ts";
import { long } from "../support/sizes.ts";
import { asSuper, forVisitors } from "../support/visitors.ts";

const snippets = join(root, "apps/docs/snippets");
const frameworks = ["plain", "react", "svelte", "lit", "vue", "solid"];

const main = (url: string): string => `
  import { connect } from "@copse/client";
  import { openReader } from "@copse/client/reader";
  import { createElement } from "react";
  import { createRoot } from "react-dom/client";
  import { render } from "solid-js/web";
  import { mount } from "svelte";
  import { createApp } from "vue";
  import { webConfig } from "${snippets}/web-config.ts";
  import { showTheme } from "${snippets}/plain.ts";
  import { App } from "${snippets}/react.tsx";
  import { Theme as SolidTheme } from "${snippets}/solid.ts";
  import SvelteTheme from "${snippets}/Theme.svelte";
  import { defineTheme } from "${snippets}/lit.ts";
  import { Theme as VueTheme } from "${snippets}/vue.ts";
  const copse = await connect(${JSON.stringify(url)}, { readOnly: true });
  const config = webConfig(location.search.includes("reader") ? openReader(${JSON.stringify(url)}) : copse);
  const place = (id) => document.body.appendChild(Object.assign(document.createElement("div"), { id }));
  defineTheme("lit-theme", config);
  const views = {
    plain: (at) => showTheme(at, config),
    react: (at) => createRoot(at).render(createElement(App, { copse })),
    svelte: (target) => mount(SvelteTheme, { target, props: { config } }),
    lit: (at) => at.append(document.createElement("lit-theme")),
    vue: (at) => createApp(VueTheme, { config }).mount(at),
    solid: (at) => render(() => SolidTheme({ config }), at),
  };
  const only = new URL(location.href).searchParams.get("only");
  for (const id of only ? [only] : Object.keys(views)) views[id](place(id));
`;

const svelte: Plugin = {
  name: "svelte",
  async transform(code, id) {
    if (!id.endsWith(".svelte")) return null;
    const { js } = compile(code, { filename: id, generate: "client" });
    return (await transformWithOxc(js.code, `${id}.ts`)).code;
  },
};

it("each shows the value and each change, and rejects a value on which its rendering throws", async () => {
  const hub = await startHub(forVisitors);
  await expect(connect(hub.url)).rejects.toThrow("connect with { readOnly: true }");
  const copse = await connect(hub.url, asSuper);
  await copse.create("/config/web", '{"theme":"light","limit":1}', { parents: true });
  const served = await serveBundledPage(join(root, "apps/docs"), main(hub.url), {
    plugins: [svelte],
  });
  const browser = await launch();
  const opened = await openPage(browser, served.url);
  expectNoComplaints(opened);
  for (const theme of ["light", "dark", "light again"]) {
    await copse.set("/config/web", JSON.stringify({ theme, limit: 1 }));
    for (const id of frameworks)
      await opened.page.locator(`#${id}`).getByText(theme, { exact: true }).waitFor();
  }
  expect(hub.member.figures.subscriptions).toBe(1);
  expectNoComplaints(opened);
  // Each snippet alone, because one rejection returns all views of a store to the good value.
  for (const query of ["svelte", "lit", "vue", "solid", "svelte&reader", "vue&reader"]) {
    const id = query.split("&")[0]!;
    await copse.set("/config/web", JSON.stringify({ theme: id, limit: 1 }));
    await opened.page.goto(`${served.url}?only=${query}`);
    const view = opened.page.locator(`#${id}`).getByText(id, { exact: true });
    await view.waitFor();
    await copse.set("/config/web", '{"theme":7,"limit":1}');
    await expect
      .poll(() => subscribers(copse, "/config/web"))
      .toMatchObject({ rejected: 1, reasons: [{ reason: expect.stringContaining("TypeError") }] });
    await view.waitFor();
  }
  await browser.close();
  await served.close();
  await copse.close();
  await hub.destroy();
});

long("Angular and a page that a server has rendered show each change to a visitor", async () => {
  const hub = await startHub(forVisitors);
  const copse = await connect(hub.url, asSuper);
  await copse.create("/config/web", '{"theme":"light","limit":1}', { parents: true });
  const { data, stat } = await copse.get("/config/web");
  const script = `
    import "@angular/compiler";
    import { Component, provideZonelessChangeDetection } from "@angular/core";
    import { bootstrapApplication } from "@angular/platform-browser";
    import { createElement } from "react";
    import { createRoot } from "react-dom/client";
    import { injectWebConfig, provideCopse } from "${snippets}/angular.ts";
    import { Page } from "${snippets}/rendered.tsx";
    const props = ${JSON.stringify({ url: hub.url, hydrated: { data, stat } })};
    createRoot(document.querySelector("main")).render(createElement(Page, props));
    const Theme = Component({ selector: "my-theme", template: "<p>{{ web().theme }}</p>" })(
      class { web = injectWebConfig(); },
    );
    const providers = [provideZonelessChangeDetection(), provideCopse(props.url)];
    window.app = await bootstrapApplication(Theme, { providers });`;
  const body = "<main></main><my-theme></my-theme>";
  const served = await serveBundledPage(join(root, "apps/docs"), script, { body });
  const browser = await launch();
  const opened = await openPage(browser, served.url);
  await opened.page.getByText("light", { exact: true }).waitFor();
  await copse.set("/config/web", '{"theme":"dark","limit":7}');
  for (const text of ["dark", "7"]) await opened.page.getByText(text, { exact: true }).waitFor();
  await opened.page.evaluate("app.destroy()");
  await expect.poll(() => hub.member.figures.connections).toBe(2);
  expectNoComplaints(opened);
  await browser.close();
  await served.close();
  await copse.close();
  await hub.destroy();
});

it("the guide shows the tested files", () => {
  const page = readFileSync(join(root, "apps/docs/frameworks.md"), "utf8");
  const names = [
    "web-config.ts",
    "plain.ts",
    "react.tsx",
    "rendered.tsx",
    "Theme.svelte",
    "lit.ts",
  ];
  for (const name of [...names, "vue.ts", "solid.ts", "angular.ts"])
    expect(page).toContain(`<!-- file: ./snippets/${name}`);
});
