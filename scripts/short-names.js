/**
 * The modules `copse/client`, `copse/recipes/lock` and so on, which README and guide import. Each
 * passes on one module of a package `@copse/…`, so both names give the same classes.
 *
 * A clone, the packed files and an installation from git all have them.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/** The modules of these packages are those of `copse`. */
export const exported = ["client", "recipes", "react", "openfeature", "testing", "hub"];

/** @type {(path: string) => any} */
const manifestAt = (path) =>
  JSON.parse(readFileSync(fileURLToPath(new URL(`../${path}`, import.meta.url)), "utf8"));

/** Only copse's own packages and tests import these paths. */
export const ownPaths = ["./internal", "./simulation"];

/**
 * The modules of an exported package that users may import.
 * @type {(name: string) => { path: string, file: string, types: string }[]}
 */
export function publicModulesOf(name) {
  return Object.entries(manifestAt(`packages/${name}/package.json`).exports)
    .filter(([path]) => !ownPaths.includes(path))
    .map(([path, { default: file, types }]) => ({ path, file, types }));
}

/**
 * Writes `FOLDER/client/path.js` for `copse/client/path`, and so on.
 * @param {string} folder
 * @param {(module: { name: string, path: string, file: string, at: string }) => string} sourceOf
 * gives the import of the package `name`'s export `path`, which is `file`, for the module `at`
 */
export function writeModules(folder, sourceOf) {
  const written = new Set();
  for (const name of exported)
    for (const { path, file } of publicModulesOf(name)) {
      const at = join(folder, name, path);
      const text = `export * from "${sourceOf({ name, path, file, at })}";\n`;
      for (const end of [".js", ".d.ts"]) {
        update(at + end, text);
        written.add(at + end);
      }
    }
  // An earlier build may have had more modules.
  for (const file of readdirSync(folder, { recursive: true, encoding: "utf8" }))
    if (/\.[jt]s$/.test(file) && !written.has(join(folder, file)))
      rmSync(join(folder, file), { force: true });
}

/**
 * Writes a package `copse` that needs the packages `@copse/…` beside it.
 * @param {string} folder
 */
export function writeShortNames(folder) {
  writeModules(join(folder, "modules"), ({ name, path }) => `@copse/${name}${path.slice(1)}`);
  const { name, version, description, license, engines } = manifestAt("package.json");
  const peers = exported.map((one) => `@copse/${one}`);
  const manifest = {
    name,
    version,
    description,
    license,
    engines,
    type: "module",
    sideEffects: false,
    exports: { ".": "./modules/client.js", "./*": "./modules/*.js" },
    // TypeScript reads no `exports` under `"module": "commonjs"`.
    typesVersions: { "*": { index: ["modules/client.d.ts"], "*": ["modules/*.d.ts"] } },
    peerDependencies: Object.fromEntries(peers.map((peer) => [peer, version])),
    peerDependenciesMeta: Object.fromEntries(peers.map((peer) => [peer, { optional: true }])),
  };
  update(join(folder, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
}

/**
 * Leaves an equal file alone, because a running program may be reading it.
 * @type {(file: string, text: string) => void}
 */
function update(file, text) {
  if (existsSync(file) && readFileSync(file, "utf8") === text) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
