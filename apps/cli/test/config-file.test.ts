/** What `--config` says about unusual files. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryFolder } from "../../../test/support/hub.ts";
import { readConfigFile } from "../src/settings/config-file.ts";

it("a folder and a missing file are named in plain words", () => {
  const folder = temporaryFolder("config");
  const file = join(folder, "copse.json");
  expect(() => readConfigFile(folder)).toThrow(`is a folder: pass a file, such as ${file}`);
  expect(() => readConfigFile(file)).toThrow(`there is no ${file}`);
});

it("accepts the default of proxyHops", () => {
  const file = join(temporaryFolder("config"), "copse.json");
  writeFileSync(file, '{"proxyHops":0}');
  expect(readConfigFile(file)).toEqual({ proxyHops: 0 });
  writeFileSync(file, '{"proxyHops":-1}');
  expect(() => readConfigFile(file)).toThrow("must be");
});
