/** The root's manifest, for installations from git, agrees with those of the packages. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";

type Table = Readonly<Record<string, string>>;
interface Manifest {
  readonly version?: string;
  readonly dependencies?: Table;
  readonly peerDependencies?: Table;
}

const root = join(import.meta.dirname, "..");
const read = (file: string): string => readFileSync(join(root, file), "utf8");
const manifest = JSON.parse(read("package.json")) as Manifest;
const exported = ["client", "recipes", "react", "openfeature", "testing", "hub"];
const imported = ["protocol", "raft", "tree", "log", "schemas", "replica"];
const packages = [...exported, ...imported].map(
  (name) => JSON.parse(read(`packages/${name}/package.json`)) as Manifest,
);

it("is the only manifest with a version", () => {
  const others = globSync("{packages/*,apps/*,test}/package.json", { cwd: root });
  expect(others.length).toBeGreaterThan(packages.length);
  expect(others.filter((file) => "version" in JSON.parse(read(file)))).toEqual([]);
});

it("gives the built client its version, and nothing else of the manifest", () => {
  const built = read("dist/package.json.js");
  expect(built).toContain(`"${manifest.version}"`);
  expect(built).not.toContain("scripts");
});

it("has the dependencies of the packages, in the versions of the workspace", () => {
  const { catalog } = parse(read("pnpm-workspace.yaml")) as { readonly catalog: Table };
  const outside = packages
    .flatMap(({ dependencies = {} }) => Object.keys(dependencies))
    .filter((name) => !name.startsWith("@copse/"));
  expect(manifest.dependencies).toEqual(
    Object.fromEntries(outside.map((name) => [name, catalog[name]])),
  );
  const peers = packages.flatMap(({ peerDependencies = {} }) => Object.entries(peerDependencies));
  expect(manifest.peerDependencies).toEqual(Object.fromEntries(peers));
});
