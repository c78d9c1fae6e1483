/**
 * `prepare` and `prepack` of the root package, for its installation from git: builds everything,
 * and copies the packages with an API into `dist`. There they import each other by relative paths.
 *
 * `npm install` and `pnpm install` in a clone also run `prepare`, and must not build. Otherwise npm
 * sets `npm_package_resolved`: to the clone's path if it packs it. If it only links the clone, as
 * the first `npx` does, `dist` must stay, because the clone's own `copse/client` is there.
 * Yarn 1 runs only `prepare`, in a folder whose name ends with that word, and then packs it.
 * Bun packs nothing: it runs `prepare` in the installed package.
 */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, isAbsolute, join, relative, sep } from "node:path";
import { prepare, root, run, showProgressOn } from "./bootstrap.js";
import { linkHelp } from "./help-link.js";
import { exported, writeModules } from "./short-names.js";

/** The packages that the exported ones import. */
const imported = ["protocol", "buffers", "raft", "tree", "log", "schemas", "replica", "server"];

const { npm_lifecycle_event: script, npm_package_resolved: resolved } = process.env;
const isPacked = script !== "prepare" || isAbsolute(resolved ?? "") || root.endsWith(".prepare");
if (isPacked || resolved !== undefined) {
  showProgressOnTerminal();
  prepare("build");
} else if (basename(dirname(root)) === "node_modules") buildInCopy();
if (isPacked) {
  rmSync(join(root, "dist"), { recursive: true, force: true });
  for (const name of [...exported, ...imported]) copyPackage(name);
  linkHelp(join(root, "dist/client"), "file:node_modules/copse/dist/client");
  writeModules(join(root, "dist/modules"), ({ name, file, at }) =>
    importOf(dirname(at), join(root, "dist", name, relative("dist", file))),
  );
}

/** A build in place would leave its tools in the user's project, and a second copy of React. */
function buildInCopy() {
  const copy = mkdtempSync(join(tmpdir(), "copse-build-"));
  process.once("exit", () => rmSync(copy, { recursive: true, force: true }));
  cpSync(root, copy, { recursive: true, filter: (path) => basename(path) !== "node_modules" });
  const env = { npm_lifecycle_event: "prepack" };
  run(process.execPath, [join(copy, "scripts/prepare.js")], { env });
  for (const built of ["dist", "apps/cli/dist"])
    cpSync(join(copy, built), join(root, built), { recursive: true });
}

/** npm hides the output of this script, and the build takes a minute. */
function showProgressOnTerminal() {
  try {
    showProgressOn(openSync(process.platform === "win32" ? "\\\\.\\CONOUT$" : "/dev/tty", "w"));
  } catch {
    // Without a terminal, progress goes to standard error.
  }
}

/** @param {string} name */
function copyPackage(name) {
  const from = join(root, "packages", name, "dist");
  for (const file of readdirSync(from, { recursive: true, encoding: "utf8" })) {
    if (!/\.(js|d\.ts|md)$/.test(file)) continue;
    const target = join(root, "dist", name, file);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, inOnePackage(readFileSync(join(from, file), "utf8"), dirname(target)));
  }
}

/**
 * Makes imports of `@copse/…` relative. Comments get the names that users import.
 * @type {(text: string, folder: string) => string}
 */
function inOnePackage(text, folder) {
  return text
    .replace(/^\/\/# sourceMappingURL=.*$/m, "")
    .replace(/^ *\/?\*.*$/gm, (comment) => comment.replaceAll("@copse/", "copse/"))
    .replace('"@copse/cli/bin/', `"${importOf(folder, join(root, "apps/cli/bin"))}/`)
    .replace(
      /"@copse\/([a-z]+)(?:\/([a-z-]+))?"/g,
      (_, name, entry = "index") =>
        `"${importOf(folder, join(root, "dist", name, `${entry}.js`))}"`,
    );
}

/** @type {(folder: string, file: string) => string} */
function importOf(folder, file) {
  const path = relative(folder, file).replaceAll(sep, "/");
  return path.startsWith(".") ? path : `./${path}`;
}
