// @module-tag full

import { it } from "vitest";
import { launch } from "../support/chromium.ts";
import { expectQuietPage } from "../support/quiet-page.ts";

it("[S17] an idle page sends nothing, and notices a dead link", async () => {
  const page = await (await launch()).newPage();
  await expectQuietPage({
    open: (url) => page.goto(url),
    evaluate: (code) => page.evaluate(code),
  });
});
