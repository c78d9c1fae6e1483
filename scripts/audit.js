/**
 * `npm run audit`: checks the libraries that users receive for known vulnerabilities. The command
 * and the inspector bundle them, so a user's own `npm audit` can't see them.
 *
 * `pnpm audit` doesn't do this job: bundled libraries are development dependencies, like our tools.
 * So npm gets a lockfile of what was bundled.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { prepare, root, run } from "./bootstrap.js";

const bundles = ["apps/cli/dist", "apps/cli/dist/inspector"];

prepare();
const libraries = bundles.flatMap((bundle) => {
  const licenses = readFileSync(join(root, bundle, "licenses.md"), "utf8");
  const headings = [...licenses.matchAll(/^## (\S+) - (\d\S*)/gm)];
  if (headings.length === 0) throw new Error(`${bundle}/licenses.md names no library`);
  // An alias, because two bundles may have different versions of a library.
  return headings.map(([, name, version]) => ({ name, version, alias: `${name}-${version}` }));
});
const dependencies = Object.fromEntries(
  libraries.map(({ name, version, alias }) => [alias, `npm:${name}@${version}`]),
);
const installed = libraries.map(({ alias, ...library }) => [`node_modules/${alias}`, library]);
const packages = { "": { dependencies }, ...Object.fromEntries(installed) };

const folder = join(root, "test/.artifacts/audit");
mkdirSync(folder, { recursive: true });
writeFileSync(join(folder, "package.json"), JSON.stringify({ dependencies }));
writeFileSync(join(folder, "package-lock.json"), JSON.stringify({ lockfileVersion: 3, packages }));
console.log(`Checking ${Object.keys(dependencies).length} bundled libraries.`);
run("npm", ["audit", "--package-lock-only", "--prefix", folder, ...process.argv.slice(2)]);
