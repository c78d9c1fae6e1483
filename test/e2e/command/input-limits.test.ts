/** Each command refuses a file that is too large or too deep, and names the limit. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { copse, copseWith } from "../../support/processes.ts";

let hub: Hub;
let client: Copse;
let large: string;
let deep: string;
const run = (line: string, file: string) => copse(hub.url, ...line.split(" "), file);

function fileWith(text: string, name = "a.json"): string {
  const file = join(temporaryFolder("input"), name);
  writeFileSync(file, text);
  return file;
}

beforeAll(async () => {
  hub = await startHub();
  client = await connect(hub.url);
  await client.create("/a", "{}");
  large = fileWith(`{"a":"${"x".repeat(50_000_000)}"}`);
  deep = fileWith(`${'{"a":'.repeat(1_000_000)}1${"}".repeat(1_000_000)}`);
});
afterAll(async () => {
  await client.close();
  await hub.destroy();
});

const parsing = [
  ...["set /a --merge --file", "rules set", "rules check", "schema set /a", "import /b --file"],
  "check-config",
];

it.each([...parsing, "set /a --file", "create /b --file", "whoami --token-file"])(
  "%s refuses 50 MB",
  async (line) => {
    const err = expect.stringMatching(/is too large: the limit is \d+/);
    expect(await run(line, large)).toMatchObject({ code: 2, err });
  },
);

it.each(parsing)("%s refuses a million levels", async (line) => {
  const err = expect.stringMatching(/limit .*\d+ levels/);
  expect(await run(line, deep)).toMatchObject({ code: 2, err });
});

it.each(["identity", "firstRules"])(
  "check-config has both limits for the file of %s",
  async (name) => {
    const check = (file: string) => run("check-config", fileWith(JSON.stringify({ [name]: file })));
    expect((await check(large)).err).toContain("is too large: the limit is");
    expect((await check(deep)).err).toContain("the limit for nesting");
  },
);

it("import refuses 50 MB of blank lines at its limit", async () => {
  const { err } = await run("import /b --file", fileWith("\n".repeat(50_000_000)));
  expect(err).toContain("line 65537: the limit is 65536 blank lines in a row");
});

it.each([
  ["has a million spaces", `${" ".repeat(1_000_000)}x`],
  ["was cut in a large JSON value", `{"path":"a","data":"${'\\"'.repeat(300_000)}`],
])("import refuses a line that %s", async (_, text) => {
  expect((await run("import /b --file", fileWith(text))).err).toContain("line 1 is not JSON");
});

it("stops reading a device that has no end", async () => {
  expect((await run("set /a --file", "/dev/zero")).err).toContain("is too large");
});

it("standard input has the limit of a file", async () => {
  const { err } = await copseWith("x".repeat(16_777_217), hub.url, "set", "/a", "-");
  expect(err).toContain("standard input is too large");
});

it("imports an export that is larger than any other file may be", async () => {
  const lines = Array.from({ length: 18 }, (_, at) =>
    JSON.stringify({ path: `${at}`, data: "x".repeat(1_000_000) }),
  );
  expect(await run("import /whole --file", fileWith(lines.join("\n")))).toMatchObject({ code: 0 });
});

it.each([
  ["a value above the limit", "a.txt", 1_048_577, false],
  ["a name that no znode can have", "a\u0001.txt", 1, false],
  ["a value at the limit", "a.txt", 1_048_576, true],
])("check agrees with apply about %s", async (_, name, bytes, isAccepted) => {
  const folder = dirname(fileWith("x".repeat(bytes), name));
  expect((await run("apply --to /checked", folder)).code === 0).toBe(isAccepted);
  expect((await run("check", folder)).code).toBe(isAccepted ? 0 : 1);
});
