/**
 * `pnpm release:pack DIR`: builds, then writes all public packages as tarballs into a folder, with
 * the packages of others that they need: npm installs them without a network.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pnpm, prepare, root, run } from "./bootstrap.js";
import { linkHelp } from "./help-link.js";
import { bundle, packOthers } from "./packed-dependencies.js";
import { writeShortNames } from "./short-names.js";

/** Their many dependencies travel inside. Those of the others stay beside, for import maps. */
const bundling = ["etcd", "schemas", "server"];

const [destination, ...names] = process.argv.slice(2);
if (destination === undefined || destination.startsWith("-")) {
  console.error(
    "Usage: pnpm release:pack DIR [PACKAGE …]\n\nThen, in any project: npm install --offline ./DIR/*.tgz",
  );
  process.exit(2);
}
prepare("build");
const folder = resolve(process.env.INIT_CWD ?? ".", destination);
mkdirSync(folder, { recursive: true });
const packages = names.length === 0 ? readdirSync(join(root, "packages")) : names;
const wanted = packages.map((name) => `packages/${name}`);
if (packages.includes("hub")) wanted.push("apps/cli");
const filters = wanted.flatMap((path) => ["--filter", `./${path}`]);
pnpm(["-r", ...filters, "pack", "--pack-destination", folder], { quiet: true });
for (const name of packages) {
  const source = join(root, "packages", name);
  if (!bundling.includes(name)) packOthers(source, folder);
  else {
    const { version } = JSON.parse(readFileSync(join(source, "package.json"), "utf8"));
    bundle(source, join(folder, `copse-${name}-${version}.tgz`));
  }
}
if (packages.includes("client")) linkHelpOfClient();
packShortNames();
console.log(`In any project: npm install --offline ${join(folder, "*.tgz")}`);

function packShortNames() {
  const staged = mkdtempSync(join(tmpdir(), "copse-pack-"));
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  writeShortNames(join(staged, "package"));
  run("tar", ["-czf", join(folder, `copse-${version}.tgz`), "-C", staged, "package"]);
  rmSync(staged, { recursive: true });
}

function linkHelpOfClient() {
  const staged = mkdtempSync(join(tmpdir(), "copse-pack-"));
  const { version } = JSON.parse(readFileSync(join(root, "packages/client/package.json"), "utf8"));
  const tarball = join(folder, `copse-client-${version}.tgz`);
  run("tar", ["-xzf", tarball, "-C", staged]);
  linkHelp(join(staged, "package/dist"), "file:node_modules/@copse/client/dist");
  run("tar", ["-czf", tarball, "-C", staged, "package"]);
  rmSync(staged, { recursive: true });
}
