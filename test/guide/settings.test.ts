/** The guide's generated pages, and the JSON Schema, match their definitions. */
// @module-tag ci

import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { completeConfig } from "@copse/server";
import { pino } from "pino";
import { expect, it } from "vitest";
import { settings } from "../../apps/cli/src/settings/settings.ts";
import { commandsPage, commandsText } from "../../apps/docs/tools/commands-page.js";
import { metricsPage, metricsText } from "../../apps/docs/tools/metrics-page.js";
import { settingsPage, settingsText } from "../../apps/docs/tools/settings-page.js";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { command, root } from "../support/processes.ts";

it("the page lists the command's flags: node apps/docs/tools/settings-page.js writes it", () => {
  expect(readFileSync(join(root, "apps/docs", settingsPage), "utf8")).toBe(settingsText());
});

it("a page lists all commands: node apps/docs/tools/commands-page.js writes it", () => {
  const page = readFileSync(join(root, "apps/docs", commandsPage), "utf8");
  expect(page).toBe(commandsText());
  const help = execFileSync(process.execPath, [command, "--help"], { encoding: "utf8" });
  const names = [...help.matchAll(/^ {2}(?!help)([a-z][a-z-]*)/gm)].map(([, name]) => name);
  expect(names.length).toBeGreaterThan(40);
  expect(names.filter((name) => !page.includes(`\n### copse ${name}\n`))).toEqual([]);
});

it("a page lists all metrics: node apps/docs/tools/metrics-page.js writes it", async () => {
  const page = readFileSync(join(root, "apps/docs", metricsPage), "utf8");
  expect(page).toBe(metricsText());
  const hub = await startHub();
  const scrape = await (await fetch(new URL("/metrics", hub.url.replace("ws", "http")))).text();
  const served = scrape.match(/(?<=^# TYPE )copse_(?!process_|nodejs_)\w+/gm)!;
  expect(page.match(/(?<=^\| `)\w+/gm)!.sort()).toEqual(served.sort());
  await hub.destroy();
});

it("the page shows the server's defaults", () => {
  const config: Readonly<Record<string, unknown>> = {
    ...completeConfig({ dataDirectory: "", logger: pino({ enabled: false }), onFatal: () => {} }),
  };
  const numbers = settings.filter(({ name }) => typeof config[name] === "number");
  expect(numbers.length).toBeGreaterThan(5);
  expect(numbers.map(({ name, default: given }) => [name, given])).toEqual(
    numbers.map(({ name }) => [name, String(config[name])]),
  );
});

interface Schema {
  readonly properties: Readonly<
    Record<string, { readonly type: string; readonly enum?: readonly string[] }>
  >;
}

it("the schema has exactly the settings that a file may contain", () => {
  const schema = JSON.parse(
    execFileSync(process.execPath, [command, "config-schema"], { encoding: "utf8" }),
  ) as Schema;
  const file = join(temporaryFolder("schema"), "copse.json");
  const check = (settings: object): string => {
    writeFileSync(file, JSON.stringify(settings));
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [command, "check-config", file],
      { encoding: "utf8" },
    );
    return `${status} ${stdout}${stderr}`;
  };
  // A null has the wrong type, so the error shows that the name is known.
  const names = Object.keys(schema.properties);
  const refused = check(Object.fromEntries(names.map((name) => [name, null])));
  expect(refused.trim().split("\n")).toEqual(
    names.map((name) => expect.stringMatching(new RegExp(`\\b${name}\\b.* must be `))),
  );
  expect(check({ unknown: 1 })).toMatch(/^2 .*there is no such setting/);
  expect(check({ $schema: "copse.schema.json", $comment: ["ours"] })).toMatch(/^0 /);
  expect(check({ logLevel: "loud" })).toMatch(/^2 .*must be one of trace, debug/);
  expect(schema.properties["logLevel"]?.enum).toContain("debug");
  const help = execFileSync(process.execPath, [command, "serve", "--help"], { encoding: "utf8" });
  const flags = [...help.matchAll(/^ {2}--([a-z-]+)/gm)].map(([, name]) =>
    name!.replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase()),
  );
  expect(
    flags.filter((name) => name !== "config" && !Object.hasOwn(schema.properties, name)),
  ).toEqual([]);
});
