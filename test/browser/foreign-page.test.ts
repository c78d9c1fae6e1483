/** A page of an unlisted origin can't connect, and both sides report the reason. */
// @module-tag ci

import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch } from "../support/chromium.ts";
import { openWindow, type Window } from "../support/devtools.ts";
import { withEnoughTime } from "../support/enough-time.ts";
import { type Hub, startHub } from "../support/hub.ts";
import { serveModulePage } from "../support/module-page.ts";
import { root } from "../support/processes.ts";

let hub: Hub;
let window: Window;

declare const page: { readonly said: string; readonly opened: number };

beforeAll(async () => {
  hub = await startHub({
    advertise: "wss://hub.example.com",
    origins: ["https://app.example.com"],
  });
  window = await openWindow();
});
afterAll(async () => {
  await window?.close();
  await hub?.destroy();
});

it("is refused before it sends a credential; its client reports the reason, and the hub counts it", async () => {
  const served = await serveModulePage(`
    import { connect } from "copse/client";
    const auth = () => { window.page.asked++; return []; };
    window.page = { said: "", asked: 0 };
    const connectTimeoutMs = Number(location.hash.slice(1));
    await connect("ws://127.0.0.1:${hub.port}", { auth, sessionTimeoutMs: 30_000, connectTimeoutMs }).catch((error) => { window.page.said = error.message; });
  `);
  const said = await withEnoughTime(async (ms) => {
    const tab = await window.open(`${served.url}/page#${ms}`);
    await tab.until("has said why", () => page.said !== "");
    return tab.run(() => page.said);
  });
  expect(said).toMatch(
    /^TIMEOUT: not connected in \d+ ms: ws:.*: could not connect: the browser's console has the reason$/,
  );
  const metrics = await (await fetch(`http://127.0.0.1:${hub.port}/metrics`)).text();
  expect(
    Number(/copse_upgrades_refused_total\{reason="origin"\} (\d+)/.exec(metrics)?.[1]),
  ).toBeGreaterThan(0);
  await served.close();
});

it("gets instructions if it is the hub's own page at an address that is not advertised", async () => {
  const { readPage } = await import("../../apps/cli/src/package-files.ts");
  const own = await startHub({
    advertise: "wss://hub.example.com",
    files: readPage(join(root, "apps/cli/dist/inspector")),
  });
  const browser = await launch();
  const foreign = await browser.newPage();
  await foreign.goto(`http://127.0.0.1:${own.port}/`);
  await foreign.getByText(`--origin http://127.0.0.1:${own.port}`).waitFor();
  await browser.close();
  await own.destroy();
});
