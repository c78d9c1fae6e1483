/**
 * Bundles a tool with the product's sources for Node.
 *
 * A mutation changes the sources in the bundle, so that the product needs no switches. It fails if
 * its text is missing in the source.
 */
import { mkdirSync } from "node:fs";
import { basename, join } from "node:path";
import { build } from "vite";

const root = join(import.meta.dirname, "../..");

/** Finds a piece of code with any line breaks. */
export function inAnyLayout(code) {
  const pieces = code.match(/[([{]|[)\]}]|\s+|[^\s()[\]{}]+/g) ?? [];
  const patterns = pieces.map((piece) => {
    if (/\s/.test(piece)) return "\\s+";
    const literal = piece.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
    if (/^[([{]$/.test(piece)) return `${literal}\\s*`;
    return /^[)\]}]$/.test(piece) ? `,?\\s*${literal}` : literal;
  });
  return new RegExp(
    patterns.join("").replaceAll("\\s*\\s+", "\\s*").replaceAll("\\s+,?\\s*", ",?\\s*"),
    "g",
  );
}

/**
 * @param {string} entry the file to run, relative to the tests
 * @param {{ name: string, patches: { file: string, from: string, to: string }[] } | null} mutation
 * @returns {Promise<string>} the file of the bundle
 */
export async function bundle(entry, mutation = null) {
  const folder = join(root, "test/.build");
  const name = `${basename(entry, ".ts")}-${mutation?.name ?? "clean"}-${process.pid}`;
  mkdirSync(folder, { recursive: true });
  const left = new Set(mutation?.patches ?? []);
  const mutate = {
    name: "mutate",
    enforce: "pre",
    transform(code, id) {
      let changed = code;
      for (const patch of [...left]) {
        if (!id.endsWith(`/${patch.file}`)) continue;
        const places = [...changed.matchAll(inAnyLayout(patch.from))];
        if (places.length !== 1)
          throw new Error(`${mutation.name} does not apply to ${patch.file}: ${patch.from}`);
        changed = changed.replace(places[0][0], () => patch.to);
        left.delete(patch);
      }
      return changed === code ? null : changed;
    },
  };
  await build({
    root,
    configFile: false,
    logLevel: "error",
    plugins: [mutate],
    build: {
      ssr: join(root, "test", entry),
      outDir: folder,
      emptyOutDir: false,
      minify: false,
      target: "node26",
      rollupOptions: { output: { entryFileNames: `${name}.mjs` }, external: ["ws", "pino"] },
    },
    ssr: { noExternal: [/@copse/] },
  });
  if (left.size > 0)
    throw new Error(
      `${mutation.name} does not apply: ${[...left].map(({ file }) => file).join(", ")} is not loaded`,
    );
  return join(folder, `${name}.mjs`);
}
