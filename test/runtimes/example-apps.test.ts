/**
 * The examples for Next.js and Vite as ordinary apps, in development and built. To try another
 * build of copse, set `COPSE_PACKS` to a folder from its `scripts/pack.js`.
 */
// @module-tag full

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "copse/client";
import { subscribers } from "copse/client/subscribers";
import { rollout } from "copse/recipes/rollout";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { Firefox } from "../support/firefox.ts";
import { type Hub, startHub, temporaryFolder } from "../support/hub.ts";
import { installPacks, packInto } from "../support/packs.ts";
import { freePort, killAll, Process, root } from "../support/processes.ts";
import { userEnv } from "../support/user-project.ts";

const packs = process.env["COPSE_PACKS"] ?? temporaryFolder("packs");
let app = "";

beforeAll(() => {
  if (process.env["COPSE_PACKS"] === undefined) packInto(packs);
});
afterAll(killAll);

function install(name: string): void {
  const example = join(root, "apps/examples", name);
  const { dependencies, devDependencies } = JSON.parse(
    readFileSync(join(example, "package.json"), "utf8"),
  );
  app = temporaryFolder(name);
  const others = Object.entries({ ...dependencies, ...devDependencies });
  installPacks(
    app,
    packs,
    others.map((pair) => pair.join("@")),
  );
  cpSync(example, app, { recursive: true });
}

function start({ url }: Hub, line: string): Process {
  const env = { ...userEnv, COPSE_URL: url, VITE_COPSE_URL: url };
  return new Process(process.execPath, `node_modules/.bin/${line}`.split(" "), { cwd: app, env });
}

async function build(hub: Hub, line: string): Promise<void> {
  const built = start(hub, line);
  expect(await built.exited, built.out + built.err).toBe(0);
}

describe("Next.js", () => {
  beforeAll(() => install("next"));

  it.each(["start", "dev"])("%s: a route, a page and an action take a lock", async (mode) => {
    const [hub, port] = [await startHub(), await freePort()];
    onTestFinished(hub.destroy);
    if (mode === "start") await build(hub, "next build");
    const server = start(hub, `next ${mode} --hostname localhost --port ${port}`);
    await server.printed(/Ready/);
    const site = `http://localhost:${port}`;
    const post = async () => (await fetch(`${site}/api/orders`, { method: "POST" })).json();
    expect(await post()).toEqual({ orders: 1 });
    const { page } = await openPage(await launch(), `${site}/orders`);
    await page.getByText("Orders: 1").waitFor();
    await page.getByRole("button", { name: "Order" }).click();
    await page.getByText("Orders: 2").waitFor();
    expect(await post()).toEqual({ orders: 3 });
    await page.close();
    server.child.kill("SIGTERM");
    await server.exited;
    // `next dev` may kill its server, whose sessions then have to expire.
    if (mode === "start") expect(hub.member.figures.sessions).toBe(0);
  });
});

describe("Vite", () => {
  const path = "/config/catalog";
  const stable = { locale: "en-US", prices: { fern: 1 } };
  const edit = (file: string, change: (text: string) => string): void =>
    writeFileSync(join(app, "src", file), change(readFileSync(join(app, "src", file), "utf8")));

  // The query selects a variant of the app.
  beforeAll(() => {
    install("vite");
    const has = "const query = location.search; const has = (word) => query.includes(word);\n";
    edit(
      "App.tsx",
      (text) => `${has}${text.replace(/(<\/?)ReaderProvider/g, "$1Provider")}
      import { CopseProvider } from "copse/react";
      const Provider = has("reader") ? ReaderProvider : (props) => <CopseProvider {...props} options={{ readOnly: true }} />;`,
    );
    edit("Products.tsx", (text) => `${text}export const Header = () => useCatalog().locale;`);
    edit("Checkout.tsx", (text) => text.replace(/.*"waiting".*/, ""));
    edit(
      "main.tsx",
      (text) =>
        has +
        text
          .replace("{ Products }", "{ Header, Products }")
          .replace("<App>", '<App>{has("header") && <Header />}')
          .replace("=> reportError", '=> has("header") && reportError'),
    );
  });

  describe.each(["preview", "dev"])("%s", (mode) => {
    let [hub, copse, site] = [] as unknown as [Hub, Copse, string];

    beforeAll(async () => {
      hub = await startHub();
      copse = await connect(hub.url);
      await copse.create(path, JSON.stringify(stable), { parents: true });
      await copse.create("/config/flags", '{"new-checkout":true}');
      if (mode === "preview") await build(hub, "vite build");
      const port = await freePort();
      await start(hub, `vite ${mode} --host 127.0.0.1 --port ${port}`).printed(/Local/);
      site = `http://127.0.0.1:${port}/`;
      return () => copse.close().then(hub.destroy);
    });

    async function visit(query: string) {
      const opened = await openPage(await launch(), `${site}?${query}`);
      onTestFinished(() => opened.page.close());
      for (const text of ["fern: 1", "new checkout"]) await opened.page.getByText(text).waitFor();
      return opened;
    }

    async function tryOut(change: object, pages: number, holdMs = 3_000) {
      await expect.poll(() => subscribers(copse, path)).toMatchObject({ current: pages });
      onTestFinished(async () => void (await copse.set(path, JSON.stringify(stable))));
      const data = JSON.stringify({ ...stable, ...change });
      return rollout(copse, [{ path, data }], { steps: [1], holdMs });
    }

    describe.each(["client", "reader"])("with a %s", (client) => {
      it("a guard finds its flag, and a canary adds 200 rows", async () => {
        const opened = await visit(client);
        for (let round = 0; round < 10; round++)
          for (const name of ["Pay", "Back to the shop"])
            await opened.page.getByRole("link", { name }).click({ timeout: 20_000 });
        const prices = Object.fromEntries(Array.from({ length: 200 }, (_, at) => [at, at]));
        expect(await tryOut({ prices }, 1)).toMatchObject({ outcome: "promoted" });
        expect(await opened.page.locator("li").count()).toBe(200);
        expectNoComplaints(opened);
      });

      it.each([
        ["alone", /stopped reading/],
        ["header", /RangeError/],
      ])("a bad canary breaks only the first group: %s", async (variant, reason) => {
        const all = [];
        while (all.length < (mode === "dev" ? 6 : 20))
          all.push(await visit(`${client}&${variant}`));
        expect(await tryOut({ locale: "de_DE" }, all.length)).toMatchObject({
          outcome: "withdrawn",
          reasons: [{ reason: expect.stringMatching(reason) }],
        });
        const rows = await Promise.all(all.map(({ page }) => page.locator("li").count()));
        expect(rows.filter((count) => count === 0)).toHaveLength(2);
      });

      it("Firefox rejects a bad canary, and says goodbye to a good one", async () => {
        const firefox = (await Firefox.start())!;
        onTestFinished(() => firefox.close());
        const shows = (text: string) =>
          expect.poll(() => firefox.evaluate("document.body.innerText")).toContain(text);
        await firefox.open(`${site}?${client}`);
        const result = tryOut({ prices: { moss: 2 } }, 1, 4_000);
        await shows("moss: 2");
        await firefox.open(`${hub.url.replace("ws", "http")}/readyz`);
        expect((await result).reason).not.toContain("lost");
        await copse.set(path, JSON.stringify(stable));
        await firefox.open(`${site}?${client}`);
        expect((await tryOut({ locale: "de_DE" }, 1)).reason).toContain("rejected it");
      });
    });
  });
});
