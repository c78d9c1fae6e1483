/** A text file that is stored as bytes causes a warning, and a binary file doesn't. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { copse } from "../../support/processes.ts";

const latin1 = Buffer.from("name=\ngreeting=Grüße", "latin1");
let hub: Hub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.destroy());

function folderWith(files: Readonly<Record<string, Uint8Array>>): string {
  const folder = temporaryFolder("encodings");
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, name), bytes);
  return folder;
}

it.each(["apply", "check"])("%s names each such file and its encoding", async (name) => {
  const folder = folderWith({
    "a.conf": latin1,
    "b.conf": Buffer.from([0xcf, 0xf0, 0xe8, 0xe2, 0xe5, 0xf2, 0x0a]),
    "meant.conf.bin": latin1,
    "packed.gz": gzipSync("text"),
    key: Buffer.from([0xde, 0xad, 0xbe, 0xef, 0x41]),
    "utf8.conf": Buffer.from("Grüße\n"),
  });
  const target = name === "apply" ? ["--to", "/applied"] : [];
  const { code, err } = await copse(hub.url, name, folder, ...target);
  expect([code, ...(err.match(/^warning: .*/gm) ?? [])]).toEqual([
    0,
    expect.stringMatching(/a\.conf .* Latin-1 .*\(line 2, column 12\).*\.bin/),
    expect.stringMatching(/b\.conf .* not UTF-8/),
  ]);
});

it.each([
  ["create /created", "a.txt", latin1, "Latin-1"],
  ["set --create /set", "a.txt", latin1, "Latin-1"],
  ["set --create /set", "a.txt", Buffer.from("\ufeffhello\r\n", "utf16le"), "UTF-16"],
  ["set --create --exact /set", "a.txt", latin1, null],
  ["set --create /set", "a.bin", latin1, null],
  ["set --create /set", "a.gz", gzipSync("text"), null],
])("%s --file %s stores the bytes (%#)", async (line, name, bytes, encoding) => {
  const [words, file] = [line.split(" "), join(folderWith({ [name]: bytes }), name)];
  const { code, err } = await copse(hub.url, ...words, "--file", file);
  const warning = expect.stringContaining(`warning: ${file} looks like text in ${encoding}`);
  expect([code, err]).toEqual([0, encoding === null ? "" : warning]);
  const { data64 } = JSON.parse((await copse(hub.url, "-o", "json", "get", words.at(-1)!)).out);
  expect(data64).toBe(bytes.toString("base64"));
});
