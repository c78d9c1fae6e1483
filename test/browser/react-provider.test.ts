/** A provider has one user at a time, and says so if it has no URL. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { expect, it, onTestFinished } from "vitest";
import { serveBundledPage } from "../support/bundled-page.ts";
import { launch } from "../support/chromium.ts";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { root } from "../support/processes.ts";

it.each([
  ["{ url: undefined }", 1],
  ["{ value: null }", 0],
  ["{ value: null, hydrated: { '/a': { data: null, stat: null } } }", 0],
])("two providers with %s give %i warnings", async (props, count) => {
  const script = `
    import { createElement, useEffect } from "react";
    import { createRoot } from "react-dom/client";
    import { CopseProvider } from "copse/react";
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

it("another user's token gets another client, and a renewed token keeps the session", async () => {
  const issuer = await Issuer.start();
  const identityFile = join(temporaryFolder("identity"), "identity.json");
  writeFileSync(identityFile, JSON.stringify({ issuers: [issuer.settings()] }));
  const hub = await startHub({ identityFile });
  const ann = await connect(hub.url, { token: await issuer.token({ sub: "ann" }) });
  const acl = [{ scheme: "token", id: "acme:ann", perms: ["read"] }] as const;
  await ann.create("/ann", "private", { acl });
  const script = `
    import { createElement as h, useEffect } from "react";
    import { createRoot } from "react-dom/client";
    import { CopseProvider, useCopse, useNode } from "copse/react";
    const hydrated = { "/ann": ${JSON.stringify(await ann.get("/ann"))} };
    window.commits = [];
    function Page({ name }) {
      const [copse, { value, status }] = [useCopse(), useNode("/ann")];
      useEffect(() => {
        window.copse = copse;
        const id = copse?.identities.get().find(({ scheme }) => scheme === "token")?.id;
        commits.push({ name, value, id });
      });
      return h("p", null, name + " " + status);
    }
    const root = createRoot(document.body);
    window.show = (name, token) =>
      root.render(h(CopseProvider, { url: "${hub.url}", options: { token }, hydrated }, h(Page, { name })));`;
  const served = await serveBundledPage(join(root, "apps/docs"), script);
  const page = await (await launch()).newPage();
  onTestFinished(async () => {
    await Promise.all([page.close(), served.close(), ann.close()]);
    await Promise.all([hub.destroy(), issuer.stop()]);
  });
  await page.goto(served.url);
  const show = async (name: string, claims: object, status: string) => {
    await page.evaluate(`show("${name}", "${await issuer.token({ ...claims })}")`);
    await page.getByText(`${name} ${status}`).waitFor();
    return page.evaluate("copse.sessionId");
  };
  const session = await show("ann", { sub: "ann" }, "live");
  expect(await show("renewed", { sub: "ann", expiresIn: 7_200 }, "live")).toBe(session);
  await page.waitForFunction("copse.expiresAt > Date.now() + 5_000_000");
  expect(await show("bob", { sub: "bob" }, "denied")).not.toBe(session);
  const commits = await page.evaluate<{ name: string; value: string; id?: string }[]>("commits");
  const ofBob = commits.filter(({ name }) => name === "bob");
  expect(ofBob.filter(({ value, id }) => value !== "" || id === "acme:ann")).toEqual([]);
});

it("the app's next client doesn't get what the server has read for the first", async () => {
  const hub = await startHub();
  const admin = await connect(hub.url);
  await admin.create("/ann", "private");
  const script = `
    import { createElement as h } from "react";
    import { createRoot } from "react-dom/client";
    import { open } from "copse/client";
    import { CopseProvider, useNode } from "copse/react";
    const hydrated = { "/ann": ${JSON.stringify(await admin.get("/ann"))} };
    const Page = ({ name }) => h("p", null, name + ": " + useNode("/ann").value);
    const root = createRoot(document.body);
    window.show = (name) =>
      root.render(h(CopseProvider, { value: open("${hub.url}"), hydrated }, h(Page, { name })));`;
  await admin.close();
  await hub.destroy();
  const served = await serveBundledPage(join(root, "apps/docs"), script);
  const page = await (await launch()).newPage();
  onTestFinished(() => page.close().then(() => served.close()));
  await page.goto(served.url);
  await page.evaluate('show("ann")');
  await page.getByText("ann: private").waitFor();
  await page.evaluate('show("bob")');
  expect(await page.getByText("bob:").textContent()).toBe("bob: ");
});
