/** The parts of the tests. The workflows run them side by side. */
import { readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "./bootstrap.js";

/** @type {Readonly<Record<string, readonly string[]>>} */
const foldersOf = {
  core: ["", "contracts"],
  generated: ["contracts/generated"],
  simulation: ["simulation"],
  processes: ["e2e"],
  operations: ["e2e/operations", "e2e/etcd"],
  pages: ["browser", "guide"],
  zookeeper: ["zookeeper", "conformance"],
  packaging: ["packaging", "runtimes"],
  releases: ["released"],
};

export const shards = Object.keys(foldersOf);

/**
 * The paths of a shard's tests. `core` has all that the others lack, so no test is left out.
 * @param {string} shard
 */
export function pathsOf(shard) {
  const paths = (foldersOf[shard] ?? []).flatMap(withoutNamed);
  // Without the slash, vitest would also take every file with that word in its name.
  return shard === "core" ? [join(root, "apps/"), join(root, "packages/"), ...paths] : paths;
}

/**
 * The entries of a folder of `test`, except those that a shard names.
 * @param {string} folder
 */
function withoutNamed(folder) {
  const named = Object.values(foldersOf).flat();
  return readdirSync(join(root, "test", folder))
    .filter((entry) => !named.includes(posix.join(folder, entry)))
    .map((entry) => join(root, "test", folder, entry));
}
