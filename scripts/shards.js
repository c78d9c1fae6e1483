/** The parts of `test:full`. Each takes at most 20 minutes on two cores. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { root } from "./bootstrap.js";

/** @type {Readonly<Record<string, readonly string[]>>} */
const foldersOf = {
  simulation: ["simulation"],
  processes: ["e2e"],
  pages: ["browser", "guide"],
  zookeeper: ["zookeeper", "conformance"],
  packaging: ["packaging", "runtimes"],
  releases: ["released"],
};

export const shards = ["core", ...Object.keys(foldersOf)];

/**
 * The paths of a shard's tests. `core` has all that the others lack, so no test is left out.
 * @param {string} shard
 */
export function pathsOf(shard) {
  const named = Object.values(foldersOf).flat();
  const rest = readdirSync(join(root, "test")).filter((entry) => !named.includes(entry));
  const paths = (foldersOf[shard] ?? rest).map((entry) => join(root, "test", entry));
  return shard === "core" ? [join(root, "packages"), ...paths] : paths;
}
