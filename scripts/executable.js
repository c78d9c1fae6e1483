/**
 * `npm run release:executable -- DIR`: writes `copse` as one file, which needs no Node beside it,
 * and the licenses of its parts. The file is this Node with the command inside, so it runs on the
 * kind of machine that built it.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { prepare, root, run } from "./bootstrap.js";
import { notices } from "./notices.js";

const [destination] = process.argv.slice(2);
if (destination === undefined || destination.startsWith("-")) {
  console.error("Usage: npm run release:executable -- DIR");
  process.exit(2);
}
if (process.platform !== "linux") {
  console.error("copse: the single executable can only be built on Linux");
  process.exit(1);
}
if (String(Reflect.get(process.config.variables, "node_shared")) === "true") {
  console.error("copse: this Node needs a library beside it; use a build from nodejs.org");
  process.exit(1);
}
prepare("build");
const cli = join(root, "apps/cli");
/** @param {string} name */
const tool = (name) => join(cli, "node_modules/.bin", name);
/** @param {string} name */
const built = (name) => join(root, "node_modules/.copse-executable", name);
const quiet = { quiet: true, env: { NODE_ENV: "production" } };
const config = join(cli, "executable.config.ts");
run(tool("vite"), ["build", "--config", config, "--outDir", built("")], quiet);

const texts = [
  ...notices.map((name) => join(root, name)),
  built("licenses.md"),
  join(cli, "dist/inspector/licenses.md"),
].map((path) => readFileSync(path, "utf8"));
const licenses = ["# copse\n", ...texts, "# Node.js\n", nodeLicense()].join("\n");
writeFileSync(built("copse-licenses.md"), licenses);

const folder = resolve(process.env.INIT_CWD ?? ".", destination);
mkdirSync(folder, { recursive: true });
const file = join(folder, "copse");
const settings = {
  main: built("copse.cjs"),
  output: file,
  disableExperimentalSEAWarning: true,
  useCodeCache: true,
  // People copy the executable without the file beside it.
  assets: { "copse-licenses.md": built("copse-licenses.md") },
};
writeFileSync(built("sea.json"), JSON.stringify(settings));
run(process.execPath, ["--build-sea", built("sea.json")], quiet);
writeFileSync(`${file}-licenses.md`, licenses);
console.log(`On Linux (${process.arch}), without Node: ${file} serve`);

/** Returns a link if this Node was installed without its licence. */
function nodeLicense() {
  const text = ["LICENSE", "share/doc/nodejs/LICENSE", "share/doc/node/LICENSE"]
    .map((path) => join(process.execPath, "../..", path))
    .filter((path) => existsSync(path))
    .map((path) => readFileSync(path, "utf8"))
    .find((found) => found.startsWith("Node.js"));
  return text ?? `https://github.com/nodejs/node/blob/${process.version}/LICENSE\n`;
}
