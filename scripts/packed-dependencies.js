/** The installed dependencies of a package, for its tarball. */
import { cpSync, existsSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { run } from "./bootstrap.js";

/** @param {string} folder */
const readManifest = (folder) => JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));

/**
 * Returns the folder of a dependency, as Node finds it.
 * @type {(from: string, name: string) => string}
 */
function find(from, name) {
  const folder = join(from, "node_modules", name);
  if (existsSync(folder)) return realpathSync(folder);
  if (dirname(from) === from) throw new Error(`${name} is not installed`);
  return find(dirname(from), name);
}

/**
 * Returns the folders of all dependencies by others, also of indirect ones, by name.
 * @param {string} folder
 * @param {Map<string, string>} found
 */
function dependenciesOf(folder, found = new Map()) {
  for (const name of Object.keys(readManifest(folder).dependencies ?? {})) {
    if (name.startsWith("@copse/")) continue;
    const at = find(folder, name);
    if (found.has(name) && found.get(name) !== at) throw new Error(`two versions of ${name}`);
    if (found.has(name)) continue;
    found.set(name, at);
    dependenciesOf(at, found);
  }
  return found;
}

/**
 * Packs the dependencies of a package as tarballs of their own.
 * @type {(source: string, destination: string) => void}
 */
export function packOthers(source, destination) {
  const folders = [...dependenciesOf(source).values()];
  const flags = ["--ignore-scripts", "--pack-destination", destination];
  if (folders.length > 0) run("npm", ["pack", ...flags, ...folders], { quiet: true });
}

/**
 * Adds the dependencies of a package to the contents of its tarball.
 * @type {(source: string, inside: string) => void}
 */
export function bundle(source, inside) {
  for (const [name, from] of dependenciesOf(source))
    cpSync(from, join(inside, "node_modules", name), { recursive: true });
  const manifest = readManifest(inside);
  const { dependencies } = manifest;
  manifest.bundleDependencies = Object.keys(dependencies).filter(
    (name) => !name.startsWith("@copse/"),
  );
  writeFileSync(join(inside, "package.json"), JSON.stringify(manifest, null, 2));
}
