/** The client and the recipes of a release, built from git. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** The last release before the ops of queues. */
export const releasedCommit = "fb1369bf";

const root = join(import.meta.dirname, "../..");
const built = join(root, "test/.build");
const recipes = [
  "lock",
  "read-write-lock",
  "semaphore",
  "election",
  "work-queue",
  "cron",
  "multi-lock",
  "own",
  "service",
];

/** Null in a clone without history. The bundle is kept for later runs. */
export async function releasedClient(commit = releasedCommit) {
  const file = join(built, `client-${commit}.mjs`);
  if (!existsSync(file) && !(await bundle(file, commit))) return null;
  return import(/* @vite-ignore */ pathToFileURL(file).href);
}

async function bundle(file, commit) {
  mkdirSync(built, { recursive: true });
  const folder = mkdtempSync(join(built, "client-"));
  try {
    const parts = ["packages/client/src", "packages/recipes/src"];
    const archive = spawnSync("git", ["-C", root, "archive", commit, ...parts], {
      maxBuffer: 2 ** 26,
    });
    if (archive.status !== 0) return false;
    spawnSync("tar", ["-x", "-C", folder], { input: archive.stdout });
    const source = (path) => join(folder, "packages", path);
    const modules = ["client/src/index", ...recipes.map((name) => `recipes/src/${name}`)].filter(
      (one) => existsSync(source(`${one}.ts`)),
    );
    const entry = join(folder, "entry.js");
    writeFileSync(entry, modules.map((one) => `export * from "./packages/${one}.ts";\n`).join(""));
    const alias = [
      { find: /^@copse\/client$/, replacement: source("client/src/index.ts") },
      { find: /^(croner|nanoid)$/, replacement: join(root, "packages/recipes/node_modules/$1") },
      { find: /^#web-socket$/, replacement: source("client/src/web-socket-node.ts") },
    ];
    const output = { entryFileNames: "all.mjs", codeSplitting: false };
    // The simulator is bundled itself, and a name in a variable keeps Vite out of it.
    const bundler = "vite";
    const { build } = await import(/* @vite-ignore */ bundler);
    await build({
      root: folder,
      configFile: false,
      logLevel: "error",
      resolve: { alias },
      build: { ssr: entry, outDir: "out", rolldownOptions: { output, external: ["ws"] } },
    });
    // Several processes may build it at once.
    renameSync(join(folder, "out/all.mjs"), file);
    return true;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
