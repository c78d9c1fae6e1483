/** The API reference shows the types that we ship, and a reader finds the functions first. */
// @module-tag full

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { Process, root } from "../support/processes.ts";

const out = temporaryFolder("reference");
const pageOf = (name: string): string => readFileSync(join(out, `${name}.md`), "utf8");

beforeAll(async () => {
  const cwd = join(root, "apps/docs");
  const made = new Process("npm", ["run", "reference", "--", "--out", out], { cwd });
  expect(await made.exited, made.out + made.err).toBe(0);
});

it.each([
  ["recipes/lock", "tryLock", true],
  ["recipes/lock", "lockHolder", true],
  ["client", "exists", true],
  ["client", "connect", false],
])("%s: the result of %s may be null: %s", (module, name, isNullable) => {
  const signatures = pageOf(`copse/${module}`).matchAll(
    new RegExp(`^> \\*\\*${name}\\*\\*.*\\): (.*)`, "gm"),
  );
  const results = [...signatures].map(([, result]) => result!.includes("`null`"));
  expect(new Set(results)).toEqual(new Set([isNullable]));
});

it("a page begins with its functions", () => {
  expect(pageOf("copse/client").match(/^## .*/m)![0]).toBe("## Functions");
});

it.each(["client", "recipes/lock"])("%s: the link to a type leads to its heading", (module) => {
  const page = pageOf(`copse/${module}`);
  const links = [...page.matchAll(/\[`([A-Z]\w+)`\]\(#([\w-]+)\)/g)];
  expect(links.length).toBeGreaterThan(3);
  const wrong = links.filter(
    ([, name, anchor]) => !new RegExp(`id="${anchor}"></a>\\W+${name}\\b`).test(page),
  );
  expect(wrong.map(([link]) => link)).toEqual([]);
});

it("the index says what each module is for", () => {
  const rows = pageOf("index").match(/^.*\[copse\/.*/gm)!;
  expect(rows.filter((row) => !/\) \| \w.+\. \|$/.test(row))).toEqual([]);
});
