// @module-tag ci

import { it } from "vitest";
import { launch } from "../support/chromium.ts";
import { expectCompressedPage } from "../support/counted-page.ts";

it("[C19] [N8] a page that follows 100 kB of JSON receives less than 20 kB", async () => {
  const page = await (await launch()).newPage();
  await expectCompressedPage({
    open: (url) => page.goto(url),
    evaluate: (code) => page.evaluate(code),
  });
});
