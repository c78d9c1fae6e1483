/** The commands for a quick loop work on the sources. */
// @module-tag full

import { join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { launch, openPage } from "../support/chromium.ts";
import { startHub } from "../support/hub.ts";
import { freePort, killAll, Process, root } from "../support/processes.ts";

afterEach(killAll);

const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !name.startsWith("VITEST")),
);

it("test:watch runs a unit test, and waits for edits", async () => {
  const words = [join(root, "scripts/watch.js"), "packages/replica/test/upkeep"];
  const watching = new Process(process.execPath, words, {
    env: { ...env, NO_COLOR: "1" },
    detached: true,
  });
  try {
    await watching.printed(/Test Files +1 passed[\s\S]*Waiting for file changes/);
  } finally {
    process.kill(-watching.child.pid!, "SIGKILL");
  }
});

it("the dev server shows a hub in the page, with the client from its sources", async () => {
  const hub = await startHub();
  const copse = await connect(hub.url);
  await copse.create("/from-the-hub", "1");
  const port = await freePort();
  const words = [join(root, "scripts/dev.js"), "--host", "127.0.0.1", "--port", `${port}`];
  const server = new Process(process.execPath, words, { env: { ...env, COPSE_URL: hub.url } });
  try {
    await server.printed(/ready in/);
    const browser = await launch();
    const { page } = await openPage(browser, `http://127.0.0.1:${port}/`);
    await page.getByText("from-the-hub").first().waitFor();
    const loaded = await page.evaluate(() =>
      performance.getEntriesByType("resource").map(({ name }) => name),
    );
    // Vite has a folder of that name, too.
    expect(loaded.filter((url) => /(?<!\/vite)\/dist\/client\//.test(url))).toEqual([]);
    expect(loaded).toContainEqual(expect.stringContaining("/packages/client/src/index.ts"));
    await browser.close();
  } finally {
    server.child.kill();
    await server.exited;
    await copse.close();
    await hub.destroy();
  }
});
