/**
 * Bundles tests with sources that contain all their mutants. Stryker makes the mutants and puts
 * each behind a switch, so trying the next mutant needs no build and no new process.
 *
 * Invariant: a mutant's name has its line's text but not its number, so it survives other edits.
 */
import { copyFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";
import { root, run } from "../../scripts/bootstrap.js";

export const artifacts = join(root, "test/.artifacts/mutants");

/** @typedef {{ line: number, column: number }} Position */
/** @typedef {{ start: Position, end: Position }} Span */
/**
 * @typedef {{ id: string, fileName: string, location: Span, replacement: string }} StrykerMutant
 */
/** @typedef {{ id: number, file: string, line: number, name: string }} Mutant */

/** Stryker has its own lockfile, so that nobody else downloads it. */
async function installStryker() {
  const wanted = join(import.meta.dirname, "stryker/package-lock.json");
  const lock = join(artifacts, "package-lock.json");
  const isInstalled =
    existsSync(join(artifacts, "node_modules/.package-lock.json")) &&
    readFileSync(lock).equals(readFileSync(wanted));
  if (!isInstalled) {
    mkdirSync(artifacts, { recursive: true });
    copyFileSync(wanted, lock);
    copyFileSync(join(dirname(wanted), "package.json"), join(artifacts, "package.json"));
    run("npm", ["ci", "--ignore-scripts", "--no-audit", "--prefix", artifacts], { quiet: true });
  }
  return import(pathToFileURL(createRequire(lock).resolve("@stryker-mutator/instrumenter")).href);
}

/**
 * @param {readonly string[]} files
 * @returns {Promise<{ mutants: Mutant[], texts: Map<string, string> }>}
 */
export async function mutate(files) {
  const { Instrumenter } = await installStryker();
  const silent = { debug() {}, info() {}, isDebugEnabled: () => false };
  const sources = new Map(files.map((file) => [file, readFileSync(join(root, file), "utf8")]));
  /** @type {{ files: { name: string, content: string }[], mutants: StrykerMutant[] }} */
  const made = await new Instrumenter(silent).instrument(
    [...sources].map(([name, content]) => ({ name, content, mutate: true })),
    { plugins: null, excludedMutations: [], ignorers: [] },
  );
  /** @type {Map<string, number>} */
  const counts = new Map();
  const mutants = made.mutants.map((mutant) => {
    const { id, fileName: file, location } = mutant;
    const text = changeOf(mutant, sources.get(file) ?? "");
    const count = (counts.get(file + text) ?? 0) + 1;
    counts.set(file + text, count);
    const name = count === 1 ? text : `${text} #${count}`;
    return { id: Number(id), file, line: location.start.line + 1, name };
  });
  const texts = new Map(made.files.map(({ name, content }) => [join(root, name), quick(content)]));
  return { mutants, texts };
}

/**
 * For example: `if (index «<= 0 → < 0») return;`
 * @type {(mutant: StrykerMutant, source: string) => string}
 */
function changeOf({ location: { start, end }, replacement }, source) {
  const lines = source.split("\n").slice(start.line, end.line + 1);
  const whole = lines.join("\n");
  const to = whole.length - (lines.at(-1) ?? "").length + end.column;
  const [before, after] = [whole.slice(0, start.column), whole.slice(to)];
  const original = whole.slice(start.column, to).replace(/\s+/g, " ");
  const short = original.length > 80 ? `${original.slice(0, 79)}…` : original;
  return `${before}«${short} → ${replacement}»${after}`.replace(/\s+/g, " ").trim();
}

/**
 * Replaces Stryker's switches, which compare strings, with the quicker ones of `trial.js`.
 * @type {(text: string) => string}
 */
function quick(text) {
  return text.replace(
    /stry(MutAct|Cov)_\w+\(("[\d",\s]+)\)/g,
    (_, kind, ids) => `${kind === "Cov" ? "__reach" : "__isActive"}(${ids.replaceAll('"', "")})`,
  );
}

/**
 * Returns the body of a CommonJS module that declares the tests.
 * @type {(tests: readonly string[], texts: ReadonlyMap<string, string>) => Promise<string>}
 */
export async function bundle(tests, texts) {
  const { outputFiles } = await build({
    stdin: {
      contents: tests.map((file) => `require(${JSON.stringify(`./${file}`)});`).join("\n"),
      resolveDir: root,
    },
    bundle: true,
    write: false,
    format: "cjs",
    platform: "node",
    target: "node26",
    external: ["vitest", "fast-check"],
    plugins: [
      {
        name: "sources",
        setup({ onLoad }) {
          onLoad({ filter: /\.[jt]s$/ }, ({ path }) => ({
            contents: (texts.get(path) ?? readFileSync(path, "utf8"))
              .replaceAll("import.meta.dirname", JSON.stringify(dirname(path)))
              .replaceAll("import.meta.url", JSON.stringify(pathToFileURL(path))),
            loader: path.endsWith(".ts") ? "ts" : "js",
          }));
        },
      },
    ],
  });
  return `"use strict";${outputFiles[0]?.text}`;
}
