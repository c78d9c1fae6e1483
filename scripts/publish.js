/**
 * `npm run release:publish`: publishes the root under the name in `config` of its manifest.
 *
 * `--pack DIR` only writes the tarball, and `--from DIR` only publishes it, without installing
 * or running any dependency.
 *
 * Invariant: a version that the registry has is skipped, so a failed run can be repeated.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { prepare, root, run } from "./bootstrap.js";

const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const {
  version,
  config: { publishedName: name },
} = manifest;

const [half, given, ...rest] = process.argv.slice(2);
// Also npm's --dry-run must not end in a real publication.
if (half !== undefined && (!["--pack", "--from"].includes(half) || !given || rest.length > 0)) {
  console.error("Usage: npm run release:publish -- [--pack DIR | --from DIR]");
  process.exit(2);
}
const staged = mkdtempSync(join(tmpdir(), "copse-publish-"));
process.once("exit", () => rmSync(staged, { recursive: true }));
const tarballs = resolve(given ?? join(staged, "tarballs"));
if (half !== "--from") {
  prepare();
  mkdirSync(tarballs, { recursive: true });
  packWhole();
}
if (half !== "--pack") {
  for (const file of readdirSync(tarballs)) publish(join(tarballs, file));
  console.log(`In any project: npm install copse@npm:${name}`);
}

/** @param {string} tarball */
function publish(tarball) {
  const own = JSON.parse(String(execFileSync("tar", ["-xzOf", tarball, "package/package.json"])));
  const known = spawnSync("npm", ["view", `${own.name}@${own.version}`, "version"]);
  if (String(known.stdout).trim() === own.version)
    console.log(`${own.name} ${own.version} is already published`);
  else run("npm", ["publish", tarball, "--access", "public", "--ignore-scripts"]);
}

function packWhole() {
  run("npm", ["pack", "--pack-destination", staged], { quiet: true });
  run("tar", ["-xzf", join(staged, `copse-${version}.tgz`), "-C", staged]);
  const folder = join(staged, "package");
  const published = { ...manifest, name };
  for (const ofClone of ["private", "scripts", "config", "devDependencies", "packageManager"])
    delete published[ofClone];
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(published, null, 2)}\n`);
  run("npm", ["pack", folder, "--pack-destination", tarballs], { quiet: true });
}
