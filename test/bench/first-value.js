/**
 * The time from a page's script to its first value, in Chromium on a line of 150 ms without TLS.
 * A new connection costs one more round trip, like TCP's handshake.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import * as http from "node:http";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { chromium } from "playwright";
import { build } from "vite";
import { findChromium } from "../../scripts/chromium.js";
import { median, put } from "./gets.js";

const tripMs = 150;
const follow = '.store(defineNode("/shop")).subscribe((value) => value && show(value));';
const scripts = {
  fetch: 'fetch(hub + "/v1/znodes/shop").then((answer) => answer.json()).then(show);',
  reader: `import { defineNode, openReader } from "copse/client/reader"; openReader(hub)${follow}`,
  open: `import { defineNode, open } from "copse/client"; open(hub, { readOnly: true, allowClusterChange: true })${follow}`,
};

async function bundled(script) {
  const entry = join(import.meta.dirname, "../.artifacts/first-value.js");
  mkdirSync(join(entry, ".."), { recursive: true });
  writeFileSync(entry, script);
  const rollupOptions = { output: { minify: true, codeSplitting: false } };
  const lib = { entry, formats: ["es"] };
  const [{ output }] = await build({
    configFile: false,
    logLevel: "error",
    build: { write: false, target: "es2022", lib, rollupOptions },
  });
  return output[0].code;
}

function slowLine(to, sockets) {
  return createServer({ noDelay: true }, async (near) => {
    const far = connect({ port: to, host: "127.0.0.1", noDelay: true });
    for (const [one, other] of [
      [near, far],
      [far, near],
    ])
      one.on("error", () => {}).on("close", () => other.destroy());
    await pause(tripMs);
    let isMute = false;
    far.on("data", (chunk) => setTimeout(() => near.write(chunk), tripMs / 2));
    near.on("data", (chunk) => {
      const fate = chunk.includes("Upgrade: websocket") ? sockets : "passes";
      if (fate === "refuses") near.end("HTTP/1.1 403 Forbidden\r\n\r\n");
      else if (fate !== "hangs" && !isMute) setTimeout(() => far.write(chunk), tripMs / 2);
      isMute ||= fate === "swallows";
    });
  });
}

export async function measureFirstValues({ begin, port, rounds }) {
  const hub = await begin("copse", 1, port);
  const browser = await chromium.launch({ executablePath: findChromium().COPSE_CHROMIUM });
  const lines = [
    ["page", "the proxy … sockets", "bytes, gzipped", "first visit, ms", "next page", "a change"],
  ];
  const cases = [
    ...Object.keys(scripts).map((name) => [name, "passes"]),
    ...["refuses", "hangs", "swallows"].map((fate) => ["reader", fate]),
  ];
  for (const [name, sockets] of cases) {
    const code = await bundled(scripts[name]);
    const line = slowLine(hub.ports[0], sockets).listen(port + 10, "127.0.0.1");
    const html = `<!doctype html><script>hub = "http://127.0.0.1:${port + 10}"; at = {}; show = (value) => (at[value] = Date.now());</script>
      <script type="module">show("start"); ${code}</script>`;
    const site = http
      .createServer((_, response) => response.end(html))
      .listen(port + 11, "127.0.0.1");
    const times = [[], [], []];
    for (let round = 0; round < rounds; round++) {
      await put(hub.ports[0], "1");
      const page = await browser.newPage();
      const when = async (expression) =>
        (await page.waitForFunction(expression, null, { polling: 200 })).jsonValue();
      for (const visit of [0, 1]) {
        await page.goto(`http://127.0.0.1:${port + 11}/${visit}`);
        times[visit].push(await when("at[1] - at.start"));
      }
      const from = Date.now();
      await put(hub.ports[0], "2");
      if (name !== "fetch") times[2].push((await when("at[2]")) - from);
      await page.close();
    }
    lines.push([name, sockets, gzipSync(code).length, ...times.map(median)]);
    line.close();
    site.close();
  }
  await Promise.all([browser.close(), hub.end()]);
  return lines;
}
