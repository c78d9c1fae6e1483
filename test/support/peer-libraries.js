/**
 * The libraries that copse is compared with. They are installed on demand, outside the workspace.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

const packages = [
  "redlock@5.0.0-beta.2",
  "ioredis@5.11.1",
  "bullmq@6.9.0",
  "groupmq@1.1.0",
  "@verrou/core@0.5.2",
  "pg@8.23.1",
  "node-zookeeper-client@1.1.3",
];
const folder = join(import.meta.dirname, "../.artifacts/peer-libraries");

/** Returns a `require` that finds them. */
export function peerLibraries() {
  const stamp = join(folder, packages.join("+").replaceAll("/", "-"));
  if (!existsSync(stamp)) {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "package.json"), '{ "private": true }\n');
    const flags = ["--no-audit", "--no-fund", "--ignore-scripts"];
    const npm = spawnSync("npm", ["install", ...flags, ...packages], {
      cwd: folder,
      encoding: "utf8",
    });
    if (npm.status !== 0) throw new Error(npm.stderr);
    writeFileSync(stamp, "");
  }
  return createRequire(join(folder, "package.json"));
}
