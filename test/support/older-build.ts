import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "vite";
import { temporaryFolder } from "./hub.ts";
import { run } from "./machine.ts";
import { root } from "./processes.ts";

/** The last release that has a record. In a clone without history, any release. */
export function previousCommit(): string {
  const releases = readdirSync(join(root, "test/released/records"));
  const list = ["-C", root, "rev-list", "--no-walk", "--ignore-missing", ...releases];
  const newest = spawnSync("git", list, { encoding: "utf8" }).stdout ?? "";
  return releases.find((commit) => newest.startsWith(commit)) ?? releases[0]!;
}

/**
 * Returns the path of a commit's command, in seconds: it has no inspector, and uses the
 * dependencies of this clone. `buildCommit` is exact, but takes a minute.
 */
export function bundleCommit(commit: string): Promise<string> {
  const folder = sourcesOf(commit);
  // It fails if the commit has a dependency that this clone has dropped.
  return bundleMain(folder).then(
    () => join(folder, "apps/cli/bin/copse.js"),
    () => buildCommit(commit),
  );
}

/** Returns the path of a module with a commit's client, `canaries`, `rollout` and `more`. */
export async function bundleClient(commit: string, ...more: string[]): Promise<string> {
  const folder = sourcesOf(commit);
  const names = ["client", "client/canary", "recipes/rollout", ...more];
  const lines = names.map((name) => `export * from "@copse/${name}";`);
  writeFileSync(join(folder, "apps/cli/src/main.ts"), lines.join("\n"));
  await bundleMain(folder);
  return join(folder, "apps/cli/dist/main.js");
}

function sourcesOf(commit: string): string {
  const folder = temporaryFolder("older-bundle");
  const parts = "packages apps/cli tsconfig.json package.json";
  run("sh", "-c", `git -C '${root}' archive ${commit} ${parts} | tar -x -C '${folder}'`);
  const packages = readdirSync(join(folder, "packages")).map((name) => `packages/${name}`);
  for (const part of [".", "apps/cli", ...packages])
    symlinkSync(join(root, part, "node_modules"), join(folder, part, "node_modules"));
  return folder;
}

function bundleMain(folder: string): Promise<unknown> {
  const source = (file: string): string => join(folder, "packages", file);
  const alias = [
    { find: /^@copse\/([a-z]+)$/, replacement: source("$1/src/index.ts") },
    { find: /^@copse\/([a-z]+)\/([a-z-]+)$/, replacement: source("$1/src/$2.ts") },
    { find: /^#web-socket$/, replacement: source("client/src/web-socket-node.ts") },
  ];
  return build({
    root: join(folder, "apps/cli"),
    configFile: false,
    logLevel: "silent",
    resolve: { alias },
    ssr: { noExternal: true, external: ["uWebSockets.js", "bufferutil", "utf-8-validate"] },
    build: { ssr: "src/main.ts", rolldownOptions: { output: { chunkFileNames: "[name].js" } } },
  });
}

/**
 * Returns the path of the built command. If `COPSE_BUILDS` names a folder, builds are kept there
 * for later runs.
 */
export function buildCommit(commit: string): string {
  const kept = process.env["COPSE_BUILDS"];
  const folder = kept === undefined ? temporaryFolder("older-build") : join(kept, commit);
  if (!existsSync(join(folder, "package.json"))) {
    mkdirSync(folder, { recursive: true });
    run("sh", "-c", `git -C '${root}' archive ${commit} | tar -x -C '${folder}'`);
  }
  run("npm", "--prefix", folder, "run", "build");
  return join(folder, "apps/cli/bin/copse.js");
}
