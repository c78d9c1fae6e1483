/** A row that moves under a resting pointer or finger takes no click. */
// @module-tag ci

import { join } from "node:path";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { type BundledPage, serveBundledPage } from "../support/bundled-page.ts";
import { launch, openPage } from "../support/chromium.ts";
import { root } from "../support/processes.ts";

const script = `
  import "../apps/inspector/src/parts/moved-actions.ts";
  Object.assign(window, { clicked: [], pauses: [], setTimeout: (end) => pauses.push(end) });
  for (const button of document.querySelectorAll("button"))
    button.onclick = () => (clicked.push(button.textContent), button.parentElement.remove());`;
const rows = [..."abcde"].map((name) => `<li><button style="padding: 20px">${name}</button></li>`);

let served: BundledPage;
beforeAll(async () => {
  served = await serveBundledPage(join(root, "test"), script, {
    body: `<meta name="viewport" content="width=device-width"><ul>${rows.join("")}</ul>`,
  });
  return async () => {
    await (await launch()).close();
    await served.close();
  };
});

it.each(["mouse", "finger"])("a %s reaches only the rows that it has aimed at", async (kind) => {
  const hasTouch = kind === "finger";
  const { page } = await openPage(await launch(), served.url, { hasTouch, isMobile: hasTouch });
  onTestFinished(() => page.close());
  const press = async (row: number) => {
    const { x, y } = (await page.locator("button").nth(row).boundingBox())!;
    await (hasTouch ? page.touchscreen.tap(x + 20, y + 25) : page.mouse.click(x + 20, y + 25));
    return page.evaluate("clicked.join('')");
  };
  expect([await press(0), await press(0)]).toEqual(["a", "a"]);
  await page.evaluate("for (const end of pauses) end()");
  expect([await press(0), await press(1)]).toEqual(["ab", "abd"]);
  await page.keyboard.press("Shift");
  expect(await press(1)).toBe("abde");
});
