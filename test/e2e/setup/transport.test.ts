/** The command chooses its transport by the package that is installed beside it. */
// @module-tag ci

import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, Process, root } from "../../support/processes.ts";
import { hasUws } from "../../support/transports.ts";

afterAll(killAll);

const tested = JSON.stringify(join(root, "node_modules/uWebSockets.js"));

/** Starts a copy of the command beside a package of this name, which loads the tested build. */
function servedBeside(name: string, ...flags: string[]) {
  return servedWith(name, `console.error("loaded"); module.exports = require(${tested});`, flags);
}

async function servedWith(name: string, code: string, flags: string[] = []) {
  const folder = temporaryFolder("transport");
  for (const part of ["bin", "dist", "package.json"])
    cpSync(join(root, "apps/cli", part), join(folder, part), { recursive: true });
  const installed = join(folder, "node_modules/uWebSockets.js");
  mkdirSync(installed, { recursive: true });
  writeFileSync(join(installed, "package.json"), JSON.stringify({ name, main: "uws.js" }));
  writeFileSync(join(installed, "uws.js"), code);
  const address = `127.0.0.1:${await freePort()}`;
  const serve = ["serve", "--data", join(folder, "data"), "--listen", address, ...flags];
  const hub = new Process(process.execPath, [join(folder, "bin/copse.js"), ...serve]);
  await hub.printed(/copse serves/);
  const metrics = await (await fetch(`http://${address}/metrics`)).text();
  const withCookies = (): Promise<Response> =>
    fetch(`http://${address}/readyz`, { headers: { Cookie: `big=${"x".repeat(6_000)}` } });
  const { out, err } = hub;
  return {
    used: /^copse_transport\{transport="(\w+)"\} 1$/m.exec(metrics)?.[1],
    log: out + err,
    withCookies,
  };
}

it("auto does not load a third party's uWebSockets.js, and logs the flag that does", async () => {
  const { used, log } = await servedBeside("@someone/uws");
  expect(used).toBe("ws");
  expect(log).toContain("@someone/uws, a third party's build: only --transport uws loads it");
  expect(log).not.toContain("loaded");
});

it.runIf(hasUws("the choice of a transport"))(
  "auto uses the makers' build, and uws any",
  async () => {
    const [makers, other] = await Promise.all([
      servedBeside("uWebSockets.js"),
      servedBeside("@someone/uws", "--transport", "uws"),
    ]);
    expect([makers.used, other.used]).toEqual(["uws", "uws"]);
  },
);

it("sets our limit for headers before the makers' build loads, and says why it doesn't load", async () => {
  const code =
    'throw new Error("needs glibc 2.38, limit " + process.env.UWS_HTTP_MAX_HEADERS_SIZE)';
  const { used, log } = await servedWith("uWebSockets.js", code);
  expect(used).toBe("ws");
  expect(log).toContain("does not load (Error: needs glibc 2.38, limit 16384)");
});

it.runIf(hasUws("long headers over uWebSockets.js"))("accepts 6 kB of cookies", async () => {
  const { withCookies } = await servedBeside("uWebSockets.js");
  expect((await withCookies()).status).not.toBe(431);
});
