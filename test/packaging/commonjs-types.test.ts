/** With `"module": "commonjs"`, TypeScript 5 reads no `exports`, but finds the packed types. */
// @module-tag full

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { publicModules } from "../../scripts/public-modules.js";
import { temporaryFolder } from "../support/hub.ts";
import { installPacks, packInto } from "../support/packs.ts";
import { Process, root } from "../support/processes.ts";

it("a CommonJS project compiles with each module, and runs", async () => {
  const [packs, app] = [temporaryFolder("packs"), temporaryFolder("commonjs")];
  packInto(packs);
  installPacks(app, packs, []);
  const modules = [...publicModules.keys()];
  const lines = [
    ...modules.map((path, at) => `export type * as m${at} from "${path}";`),
    'import { connect } from "copse";',
    'import type { Copse } from "copse/client";',
    'import { lockHolder } from "copse/recipes/lock";',
    // A type of a package that isn't found would be `any`.
    "// @ts-expect-error",
    "export const wrong = async (copse: Copse): Promise<string> => (await copse.get('/')).stat.czxid;",
    "console.log(typeof connect, typeof lockHolder);",
  ];
  writeFileSync(join(app, "main.cts"), lines.join("\n"));
  const tsc = join(root, "apps/docs/node_modules/typescript/bin/tsc");
  const flags = "--strict --skipLibCheck --module commonjs --target es2022 main.cts".split(" ");
  const compiled = new Process(process.execPath, [tsc, ...flags], { cwd: app });
  expect([await compiled.exited, compiled.out]).toEqual([0, ""]);
  const run = new Process(process.execPath, ["main.cjs"], { cwd: app });
  expect([await run.exited, run.out]).toEqual([0, "function function\n"]);
});
