/** The command unmasks frames with the addon in its package, and works where that doesn't load. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterAll, expect, it } from "vitest";
import { catalog } from "../support/catalog.js";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, Process, root } from "../support/processes.ts";

afterAll(killAll);

/** Runs before the command, and notes each addon that has loaded. */
const noteAddons = `
  const { dlopen } = process;
  process.dlopen = (...given) => {
    dlopen(...given);
    require("node:fs").appendFileSync(__dirname + "/addons", given[1]);
  };`;

it.each([
  ["loads", /[\\/]dist[\\/]prebuilds[\\/].*bufferutil\.node$/],
  ["is damaged", /^$/],
])("stores long values if the addon %s", async (fate, loaded) => {
  const folder = temporaryFolder("unmasking");
  for (const part of ["bin", "dist", "package.json"])
    cpSync(join(root, "apps/cli", part), join(folder, part), { recursive: true });
  const prebuilds = join(folder, "dist/prebuilds");
  for (const platform of fate === "loads" ? [] : readdirSync(prebuilds))
    writeFileSync(join(prebuilds, platform, "bufferutil.node"), "for another machine");
  writeFileSync(join(folder, "addons"), "");
  writeFileSync(join(folder, "note.cjs"), noteAddons);
  const address = `127.0.0.1:${await freePort()}`;
  const hub = new Process(process.execPath, [
    ...["--require", join(folder, "note.cjs"), join(folder, "bin/copse.js")],
    ...["serve", "--data", join(folder, "data"), "--listen", address],
  ]);
  await hub.printed(/copse serves/);
  const copse = await connect(`ws://${address}`);
  const paths = Array.from({ length: 8 }, (_, at) => `/${"a".repeat(at + 1)}`);
  await Promise.all(paths.map((path) => copse.create(path, catalog(10_000, path.length))));
  for (const path of paths) expect((await copse.get(path)).data).toBe(catalog(10_000, path.length));
  await copse.close();
  expect(readFileSync(join(folder, "addons"), "utf8")).toMatch(loaded);
});
