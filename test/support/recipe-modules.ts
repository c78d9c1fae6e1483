/** The modules of `@copse/recipes` that users import, such as `./lock`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "./processes.ts";

const manifest = JSON.parse(readFileSync(join(root, "packages/recipes/package.json"), "utf8"));

export const recipeModules: readonly string[] = Object.keys(manifest.exports).filter(
  (path) => path !== "./internal",
);
