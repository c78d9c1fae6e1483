/**
 * The code for pages uses only what the browsers of the guide have. The compiler finds each use of
 * the host's API, and MDN's data has its first versions.
 */
// @module-tag full

import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join, relative } from "node:path";
import { expect, it } from "vitest";
import { root } from "../support/processes.ts";

// The guide's version of TypeScript has an API.
const ts = createRequire(join(root, "apps/docs/package.json"))("typescript");
const { api, javascript } = createRequire(import.meta.url)("@mdn/browser-compat-data");
const oldest = { safari: 15.4, chrome: 100, firefox: 100 };
/** The code works without these. */
const optional = [
  "Symbol.asyncDispose",
  "SharedWorker",
  "SharedWorker.port",
  "PerformanceResourceTiming.transferSize",
];
const forServers = /recipes\/src\/services\/|file-cache|node-web-socket|known-names/;

// biome-ignore lint/suspicious/noExplicitAny: both libraries are loaded without their types
type Untyped = any;

function isTooNew(name: string): boolean {
  const [owner = "", member] = name.split(".");
  const top = api[owner] ?? javascript.builtins[owner] ?? api.Window[owner];
  const feature = member === undefined ? top : (top?.[`${member}_static`] ?? top?.[member]);
  const support = feature?.__compat?.support;
  if (support === undefined || optional.includes(name)) return false;
  const has = ([browser, version]: [string, number]): boolean =>
    [support[browser]]
      .flat()
      .some(
        (one) =>
          !one.flags &&
          Number(`${one.version_added}`.replace("≤", "")) <= version &&
          !(one.version_removed <= version),
      );
  return !Object.entries(oldest).every(has);
}

it("Safari 15.4, Chrome 100 and Firefox 100 have all that pages use", () => {
  const files = ["client", "react", "openfeature", "recipes"]
    .map((name) => join(root, "packages", name, "src"))
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true }).map((file) => join(folder, `${file}`)),
    )
    .filter((file) => file.endsWith(".ts") && !forServers.test(file));
  const program = ts.createProgram(files, {
    target: ts.ScriptTarget.ESNext,
    module: ts.ModuleKind.NodeNext,
    types: [],
  });
  const checker = program.getTypeChecker();
  const [used, faults] = [new Set<string>(), new Set<string>()];
  const nameOf = (node: Untyped): string | undefined => {
    const declared = checker.getSymbolAtLocation(node)?.valueDeclaration;
    if (!declared || !program.isSourceFileDefaultLibrary(declared.getSourceFile())) return;
    const owner = (declared.parent.name ?? declared.parent.parent?.name)?.text;
    return owner ? `${owner.replace(/^Readonly|Constructor$/, "")}.${node.text}` : node.text;
  };
  for (const file of files) {
    const visit = (node: Untyped): void => {
      const name = ts.isIdentifier(node) && !ts.isPartOfTypeNode(node) ? nameOf(node) : undefined;
      if (name) used.add(name);
      const isNewSyntax =
        ts.isClassStaticBlockDeclaration(node) ||
        (ts.isRegularExpressionLiteral(node) && /\(\?<[=!]|\/\w*v\w*$/.test(node.text));
      if (isNewSyntax || (name && isTooNew(name)))
        faults.add(`${relative(root, file)}: ${name ?? node.getText()}`);
      ts.forEachChild(node, visit);
    };
    visit(program.getSourceFile(file));
  }
  expect([...faults]).toEqual([]);
  expect([...used]).toEqual(expect.arrayContaining(["URL.href", "Object.entries", "TextDecoder"]));
  expect(["URL.canParse", "TextDecoderStream", "Array.toSorted"].every(isTooNew)).toBe(true);
});
