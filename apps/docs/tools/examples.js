/**
 * A block of code below `<!-- file: PATH -->` is a copy of that file, which tests run.
 * `node apps/docs/tools/examples.js` brings all copies up to date.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";

const docs = join(import.meta.dirname, "..");

/** The guide's pages, without the generated API reference. */
export function pagesIn(folder = docs) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) return path.endsWith(".md") ? [path] : [];
    return /^(\.|node_modules$|reference$)/.test(entry.name) ? [] : pagesIn(path);
  });
}

export function withCurrentExamples(page) {
  const example = /^(<!-- file: (\S+) -->)\n```.*\n[\s\S]*?^```$/gm;
  return readFileSync(page, "utf8").replace(example, (_block, mark, file) => {
    const language = extname(file).replace(/^\.[cm](?=[jt]s$)|^\./, "");
    const code = readFileSync(join(page, "..", file), "utf8");
    return `${mark}\n\`\`\`${language}\n${code}\`\`\``;
  });
}

if (process.argv[1] === import.meta.filename)
  for (const page of pagesIn()) writeFileSync(page, withCurrentExamples(page));
