// @module-tag ci

import type { Browser } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch, openPage } from "../support/chromium.ts";
import { metric } from "../support/ensemble.ts";
import { aclOnlyRulesFile, openIdentityFile, temporaryFolder } from "../support/hub.ts";
import { copse, freePort, killAll, serve } from "../support/processes.ts";

let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  killAll();
});

it("an unprotected root is reported in the log, the metrics and the page, with the command that locks it", async () => {
  const data = temporaryFolder("open-root");
  const port = await freePort();
  const before = await serve(data, port);
  expect(await copse(before.url, "create", "/from-before")).toMatchObject({ code: 0 });
  await copse(before.url, "rules", "set", aclOnlyRulesFile);
  before.process.child.kill("SIGTERM");
  await before.process.exited;
  const exposed = ["--origin", "https://app.example.com", "--identity", openIdentityFile()];
  const hub = await serve(data, port, ...exposed);
  const [line] = await hub.process.printed(/.*the root is open.*/);
  expect(line).toContain("setacl / world:anyone:read");
  expect(await metric(port, "copse_root_open")).toBe(1);
  // If strangers may connect, the hub uses `ws`.
  expect(await metric(port, 'copse_transport{transport="ws"}')).toBe(1);
  const { page } = await openPage(browser, `${hub.page}/`);
  await page.getByText("Everyone who connects may change what is below the root").waitFor();
  await page.getByText("setacl / world:anyone:read").waitFor();
  await page.close();
});
