/** Each variable `COPSE_…` that the documents and the operators' files name exists. */
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, it } from "vitest";
import { variablePrefix } from "../../apps/cli/src/settings/hub-variables.ts";
import { settings } from "../../apps/cli/src/settings/settings.ts";
import { variableOf } from "../../apps/cli/src/settings/variable-settings.ts";
import { pagesIn } from "../../apps/docs/tools/examples.js";
import { root } from "../support/processes.ts";
import { readSources, type SourceFile } from "../tidy.ts";

/** Names that the guide's reader chooses for secrets of their own. */
const readersOwn = ["COPSE_SECRET", "COPSE_READER", "COPSE_DEPLOYER"];

/** A whole string or a key. A name in a comment or a message may be wrong itself. */
function variablesOf(sources: readonly SourceFile[]): string[] {
  return sources.flatMap(({ text }) => text.match(/(?<=")COPSE_\w+(?=")|\bCOPSE_\w+(?=: )/g) ?? []);
}

const sources = readSources(root).filter(
  ({ path }) => path !== relative(root, import.meta.filename),
);
const forUsers = [
  ...variablesOf(sources.filter(({ path }) => /^(apps|packages)\/[^/]+\/src\//.test(path))),
  ...settings.map(({ name }) => variableOf(name)),
  ...readersOwn,
];
const forContributors = [
  ...forUsers,
  ...variablesOf(sources).filter((name) => !name.startsWith(variablePrefix)),
];

function unknownIn(files: readonly string[], known: readonly string[]): string[] {
  const named = files.flatMap((file) =>
    (readFileSync(file, "utf8").match(/\bCOPSE_\w*[A-Z\d]\b/g) ?? []).map((name) => ({
      file,
      name,
    })),
  );
  expect(named).not.toEqual([]);
  return named
    .filter(({ name }) => !known.includes(name))
    .map(({ file, name }) => `${relative(root, file)}: ${name}`);
}

const inRoot = (...files: string[]): string[] => files.map((file) => join(root, file));

it("users read only of variables that the product has", () => {
  const files = [
    ...inRoot("apps", "packages").flatMap((folder) => pagesIn(folder)),
    ...inRoot("README.md", "SECURITY.md", "CHANGELOG.md", "compose.yaml"),
    ...inRoot("apps/operations/container/Containerfile", "apps/operations/kubernetes/copse.yaml"),
  ];
  // An upgrade step names the variable that it replaces.
  expect(unknownIn(files, forUsers)).toEqual(["CHANGELOG.md: COPSE_CREDENTIAL"]);
});

it("contributors also read of those of the tests and scripts", () => {
  const files = inRoot("CONTRIBUTING.md", "ARCHITECTURE.md", "DECISIONS.md", "test/README.md");
  expect(unknownIn(files, forContributors)).toEqual([]);
});
