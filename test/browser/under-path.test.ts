/** A hub of `init` behind an app that removes /copse from each path, and passes no WebSockets. */
// @module-tag ci

import { once } from "node:events";
import { createServer, request } from "node:http";
import { join } from "node:path";
import { startHub } from "@copse/hub";
import { expect, it } from "vitest";
import { launch, openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort } from "../support/processes.ts";
import { copseOffline, tokenFrom } from "../support/written-hub.ts";

it("has an inspector with login links, with and without a slash, and at its own port", async () => {
  const [front, port, top] = [await freePort(), await freePort(), temporaryFolder("path")];
  const home = `http://127.0.0.1:${front}/copse/`;
  await copseOffline("init", top, "--advertise", home, "--listen", `127.0.0.1:${port}`);
  const config = join(top, "copse.json");
  const hub = await startHub({ config });
  const strays: string[] = [];
  const app = createServer((asked, answer) => {
    const { url = "", method, headers } = asked;
    if (!url.startsWith("/copse")) strays.push(url);
    if (headers.upgrade !== undefined) return void answer.writeHead(400).end();
    const target = {
      host: "127.0.0.1",
      port,
      method,
      headers,
      path: url.replace(/^\/copse\/?/, "/"),
    };
    const passed = request(target, (got) =>
      got.pipe(answer.writeHead(got.statusCode!, got.headers)),
    );
    asked.pipe(passed).on("error", () => answer.destroy());
  });
  await once(app.listen(front, "127.0.0.1"), "listening");
  const link = await tokenFrom(config, "ada", "admin", "--link");
  expect([link.split("#")[0], `${hub.page}/`]).toEqual([home, home]);
  const browser = await launch();
  for (const address of [home, home.slice(0, -1), `http://127.0.0.1:${port}/`]) {
    const { page } = await openPage(browser, link.replace(home, address));
    await page.locator('summary[title="ada"]').waitFor();
    await page.close();
  }
  expect(strays).toEqual([]);
  app.close().closeAllConnections();
  await hub.close();
});
