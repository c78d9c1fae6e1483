/** The example for Next.js, built without a hub and served for production, in Chromium. */
// @module-tag full

import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright";
import { afterAll, expect, it } from "vitest";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { installPacks, packInto } from "../support/packs.ts";
import { freePort, killAll, Process, root } from "../support/processes.ts";
import { logIn, startTeam } from "../support/team.ts";

declare const seen: string[];

const example = join(root, "apps/examples/next");

afterAll(killAll);

/** Each kind of client on the server. The reader gets the change over its WebSocket. */
const route = `
  import { connect } from "copse/client";
  import { bindToProcess } from "copse/client/process";
  import { defineNode, openReader } from "copse/client/reader";
  export async function POST(request) {
    const urls = process.env.COPSE_URL.split(",");
    const copse = await connect(urls, { token: await request.text() });
    await bindToProcess(copse);
    await copse.create("/config/count", "1");
    const reader = openReader(urls);
    const store = reader.store(defineNode("/config/count"), { initial: 0 });
    const shows = (wanted) => new Promise((done) => store.subscribe((n) => n === wanted && done(n)));
    await shows(1);
    await copse.set("/config/count", "2");
    const count = await shows(2);
    await Promise.all([reader.close(), copse.close()]);
    return Response.json({ count, setting: process.env.WS_NO_BUFFER_UTIL });
  }`;

it.each(["turbopack", "webpack"])(
  "renders each user's flag without flicker, follows changes, and serves without a majority (%s)",
  async (bundler) => {
    const [packs, app] = [temporaryFolder("packs"), temporaryFolder("next")];
    const { dependencies, devDependencies } = JSON.parse(
      readFileSync(join(example, "package.json"), "utf8"),
    );
    packInto(packs);
    installPacks(
      app,
      packs,
      Object.entries({ ...dependencies, ...devDependencies }).map((pair) => pair.join("@")),
    );
    for (const folder of ["app", "lib", "next.config.ts"])
      cpSync(join(example, folder), join(app, folder), { recursive: true });
    cpSync(join(root, "apps/docs/public/icon.svg"), join(app, "app/icon.svg"));
    mkdirSync(join(app, "app/clients"));
    writeFileSync(join(app, "app/clients/route.js"), route);
    const next = (hub: string, ...args: string[]): Process =>
      new Process(process.execPath, ["node_modules/next/dist/bin/next", ...args], {
        cwd: app,
        env: {
          ...process.env,
          NEXT_TELEMETRY_DISABLED: "1",
          NODE_ENV: "production",
          COPSE_URL: hub,
        },
      });
    const built = next(`ws://127.0.0.1:${await freePort()}`, "build", `--${bundler}`);
    expect(await built.exited, built.out + built.err).toBe(0);

    const port = await freePort();
    const site = `http://127.0.0.1:${port}`;
    const team = await startTeam(3, ["--origin", site]);
    const flag = { share: 0, on: true, off: false, for: { targetingKey: ["ann"] } };
    await team.admin.set("/config/flags", JSON.stringify({ "new-checkout": flag }));
    await team.admin.delete("/config/shop");
    const shop = (banner: string): string => JSON.stringify({ banner, title: "Fern", maxItems: 1 });
    await team.admin.create("/config/shop", shop("Sale"));
    const server = next(
      team.ensemble.urls.join(),
      "start",
      "--port",
      `${port}`,
      "--hostname",
      "127.0.0.1",
    );
    await server.printed(/Ready/);
    const body = await team.token("site", "editor");
    const clients = await fetch(`${site}/clients`, { method: "POST", body });
    expect(await clients.text(), server.err).toBe('{"count":2}');
    expect(server.err).not.toMatch(/error|uncaught|copse:/i);
    const htmlFor = async (user: string): Promise<string | undefined> => {
      const answer = await fetch(`${site}/account`, { headers: { cookie: `user=${user}` } });
      return /<main>(.*)<\/main>/.exec(await answer.text())?.[1];
    };
    // On a busy machine, the first read may take longer than it waits.
    await expect.poll(() => htmlFor("ann")).toBe("<h1>Sale</h1><p>new checkout</p>");
    expect(await htmlFor("bob")).toBe("<h1>Sale</h1><p>old checkout</p>");

    const browser = await launch();
    const opened = await openPage(browser, "about:blank");
    const { page } = opened;
    const shows = (text: string): Promise<void> => page.getByText(text, { exact: true }).waitFor();
    let sockets = 0;
    page.on("websocket", () => sockets++);
    await page.context().addCookies([{ name: "user", value: "ann", url: site }]);
    await page.addInitScript(`window.seen = [];
    new MutationObserver(() => {
      const text = document.querySelector("main p") && document.querySelector("main").textContent;
      if (text && text !== seen.at(-1)) seen.push(text);
    }).observe(document, { subtree: true, childList: true, characterData: true });`);
    await page.goto(`${site}/account`);
    await expect.poll(() => sockets).toBe(1);
    await team.admin.set("/config/shop", shop("Winter"));
    await shows("Winter");

    const inspector: Page = (await openPage(browser, `${team.page}/#/n/config/flags`)).page;
    await logIn(inspector, await team.token("ada", "editor"));
    await inspector.getByRole("switch", { name: "new-checkout", disabled: false }).click();
    await inspector.getByText("new-checkout: on → off").waitFor();
    await inspector.getByRole("button", { name: "Save", exact: true }).click();
    await shows("old checkout");
    expect([await page.evaluate(() => seen), sockets]).toEqual([
      ["Salenew checkout", "Winternew checkout", "Winterold checkout"],
      1,
    ]);
    expectNoComplaints(opened);
    await browser.close();

    await expect.poll(() => htmlFor("ann")).toBe("<h1>Winter</h1><p>old checkout</p>");
    for (const member of team.ensemble.members.slice(0, 2)) await member.process.kill9();
    const startedAt = performance.now();
    expect(await htmlFor("ann")).toBe("<h1>Winter</h1><p>old checkout</p>");
    expect(performance.now() - startedAt).toBeLessThan(1_000);
    await team.close();
  },
);
