/** The client, the recipes and the inspector work in Firefox. */
// @module-tag full

import { connect } from "copse/client";
import { afterAll, expect, it } from "vitest";
import { expectCompressedPage } from "../support/counted-page.ts";
import { Firefox } from "../support/firefox.ts";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { serveModulePage } from "../support/module-page.ts";
import { checksInSuite } from "../support/packs.ts";
import { freePort, killAll, serve } from "../support/processes.ts";
import { expectQuietPage } from "../support/quiet-page.ts";
import { flags, shop, startTeam } from "../support/team.ts";

/** The code of WebDriver for this key. */
const backspace = "\ue003";
const firefox = await Firefox.start();
afterAll(async () => {
  await firefox?.close();
  killAll();
});

/** An expression for the first visible element with this text, also in shadow roots. */
function element(selector: string, text = ""): string {
  return `(function all(root) {
    return [...root.querySelectorAll("*")].flatMap((one) => [one, ...(one.shadowRoot ? all(one.shadowRoot) : [])]);
  })(document).find((one) => one.matches(${JSON.stringify(selector)}) && one.checkVisibility() && one.textContent.replace(/\\s+/g, " ").includes(${JSON.stringify(text)}))`;
}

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

it("sends nothing while it is idle, and notices a dead link", async () => {
  if (firefox !== null) await expectQuietPage(firefox);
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

it("an editor logs in, changes a flag and a form, sees errors of the schema, and undoes", async () => {
  if (firefox === null) return;
  const team = await startTeam();
  const sees = (selector: string, text = ""): Promise<void> =>
    expect
      .poll(() => firefox.evaluate(`!!${element(selector, text)}`), { message: text })
      .toBe(true);
  const press = (text: string): Promise<void> => firefox.click(element("button:enabled", text));
  const has = (path: string, data: string): Promise<void> =>
    expect.poll(async () => (await team.admin.get(path)).data).toBe(data);
  await firefox.open(`${team.page}/`);
  await sees("span", "Live · read-only");
  await press("Log in");
  await firefox.type(element("textarea"), await team.token("ada", "editor"));
  await press("Log in");
  await sees("summary", "ada");

  await firefox.click(element(".places a", "/config/flags"));
  await firefox.click(element("[role=switch]:enabled"));
  await sees("li", "new-checkout: off → on");
  await firefox.type(element("[name=why]"), "From Firefox");
  await press("Save");
  await has("/config/flags", JSON.stringify({ ...flags, "new-checkout": true }));
  await press("Undo");
  await has("/config/flags", JSON.stringify(flags));

  await firefox.click(element("[role=treeitem]", "shop"));
  await firefox.type(element("#field\\/maxItems"), "0");
  await sees(".problem", "Must be at most 100");
  await press("JSON");
  await sees(".cm-lintRange-error", "maxItems");
  await press("Form");
  await firefox.type(element("#field\\/maxItems"), backspace.repeat(2));
  await press("Save");
  await has("/config/shop", shop.replace("20}", "2}"));

  await firefox.click(element("nav a", "Changes"));
  await sees(".change", "maxItems: 20 → 2");
  await press("Undo");
  await press("Undo the change");
  await has("/config/shop", shop);
  await team.close();
});
