/** The client works in a bundle where `bufferutil` is empty, as Next's webpack makes it. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { startHub, temporaryFolder } from "../../support/hub.ts";
import { killAll, Process } from "../../support/processes.ts";

afterAll(killAll);

const contents = `
  import { Sender } from "ws";
  import { connect } from "copse/client";
  const { frame } = Sender;
  let mask;
  Sender.frame = (data, options) => {
    const parts = frame(data, options);
    if (data.length > 1000) mask = parts[0].readUInt32BE(4);
    return parts;
  };
  connect(process.argv[2]).then(async (copse) => {
    await copse.set("/", "é".repeat(5000));
    console.log(JSON.stringify({ data: (await copse.get("/")).data, isMasked: mask > 0 }));
    await copse.close();
  });`;

it.each([
  ["empty", "module.exports = {};", {}],
  ["missing, and then masks at random", "throw new Error();", { isMasked: true }],
])("sends long frames if the module is %s", async (_, module, expected) => {
  const [hub, folder] = [await startHub(), temporaryFolder("bundle")];
  onTestFinished(() => hub.destroy());
  const [bufferutil, outfile] = [join(folder, "bufferutil.cjs"), join(folder, "app.cjs")];
  writeFileSync(bufferutil, module);
  const stdin = { contents, resolveDir: import.meta.dirname };
  await build({ stdin, outfile, bundle: true, platform: "node", alias: { bufferutil } });
  const app = new Process(process.execPath, [outfile, hub.url]);
  expect(await app.exited, app.err).toBe(0);
  expect(JSON.parse(app.out)).toMatchObject({ data: "é".repeat(5000), ...expected });
});
