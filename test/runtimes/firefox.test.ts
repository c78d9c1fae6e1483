/** The client, the recipes and the inspector work in Firefox. */
import { connect } from "@copse/client";
import { afterAll, expect, it } from "vitest";
import { expectCompressedPage } from "../support/counted-page.ts";
import { Firefox } from "../support/firefox.ts";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { serveModulePage } from "../support/module-page.ts";
import { checksInSuite } from "../support/packs.ts";
import { freePort, killAll, serve } from "../support/processes.ts";

const firefox = await Firefox.start();
afterAll(async () => {
  await firefox?.close();
  killAll();
});

it("passes the suite in a page", async () => {
  if (firefox === null) return;
  const hub = await startHub();
  const page = await serveModulePage(
    'import { runSuite } from "/suite/suite.js"; window.suite = () => runSuite(new URL(location).searchParams.get("hub"));',
  );
  await firefox.open(`${page.url}/page?hub=${encodeURIComponent(hub.url)}`);
  await expect.poll(() => firefox.evaluate("typeof suite")).toBe("function");
  expect(await firefox.evaluate("suite()")).toHaveLength(checksInSuite);
  await page.close();
  await hub.destroy();
});

it("receives less than 20 kB while it follows 100 kB of JSON", async () => {
  if (firefox !== null) await expectCompressedPage(firefox);
});

it("shows the tree in the inspector, and each change of it", async () => {
  if (firefox === null) return;
  const hub = await serve(temporaryFolder("firefox"), await freePort());
  const client = await connect(hub.url);
  await client.create("/firefox", "first");
  await firefox.open(`${hub.page}/#/n/firefox`);
  const shown = `(function texts(node) {
    const inner = [...(node.shadowRoot?.childNodes ?? []), ...node.childNodes];
    return node.nodeType === 3 ? node.data : inner.map(texts).join(" ") + (node.value ?? "");
  })(document.body)`;
  await expect.poll(() => firefox.evaluate(shown)).toContain("first");
  await client.set("/firefox", "second");
  await expect.poll(() => firefox.evaluate(shown)).toContain("second");
  await client.close();
});
