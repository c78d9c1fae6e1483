/** `npm run bench`: builds, then measures, as test/bench/README.md describes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { prepare, root } from "./bootstrap.js";

if (process.argv.includes("--help")) {
  const page = readFileSync(join(root, "test/bench/README.md"), "utf8");
  const usage = /```sh\n([\s\S]*?)```/.exec(page)?.[1];
  console.log(`${usage}\nWhat the figures mean: test/bench/README.md`);
  process.exit(0);
}
prepare();
await import(new URL("../test/bench/run.js", import.meta.url).href);
