// @module-tag ci

import { join } from "node:path";
import { connect } from "@copse/client";
import { expect, it } from "vitest";
import { launch } from "../support/chromium.ts";
import { startHub } from "../support/hub.ts";
import { root } from "../support/processes.ts";

it("a visitor without access to the root sees why the tree is empty, and the readable parts", async () => {
  const { readPage } = await import("../../apps/cli/src/package-files.ts");
  const hub = await startHub({ files: readPage(join(root, "apps/cli/dist/inspector")) });
  const admin = await connect(hub.url, {
    auth: () => [{ scheme: "scrypt", credential: "root:secret" }],
  });
  await admin.create("/config", "visible");
  const { id } = (await admin.whoami()).find(({ scheme }) => scheme === "scrypt")!;
  await admin.setAcl("/", [
    { scheme: "scrypt", id, perms: ["read", "write", "create", "delete", "admin"] },
  ]);
  const browser = await launch();
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${hub.port}/`);
  await page.getByText("Your identity may not read the root").waitFor();
  await page.goto(`http://127.0.0.1:${hub.port}/#/changes`);
  await page.getByText("Changes of znodes that your identity may read appear here.").waitFor();
  await page.goto(`http://127.0.0.1:${hub.port}/#/n/config`);
  await page.getByText("visible").first().waitFor();
  expect(await page.getByText("Nothing has changed yet").count()).toBe(0);
  await browser.close();
  await admin.close();
  await hub.destroy();
});

it("the log-in form has the focus in its first field", async () => {
  const { readPage } = await import("../../apps/cli/src/package-files.ts");
  const hub = await startHub({ files: readPage(join(root, "apps/cli/dist/inspector")) });
  const browser = await launch();
  const page = await browser.newPage();
  const focused = (): Promise<string | null> =>
    page.locator("form :focus").getAttribute("name", { timeout: 20_000 });
  await page.goto(`http://127.0.0.1:${hub.port}/`);
  await page.getByRole("button", { name: "Log in" }).click();
  expect(await focused()).toBe("token");
  await page.getByText("With a user and a password").click();
  expect(await focused()).toBe("user");
  await browser.close();
  await hub.destroy();
});
