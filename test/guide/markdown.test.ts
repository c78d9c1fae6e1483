/** The documents work as plain Markdown, the way that a code host or an editor shows them. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { type MarkedToken, marked } from "marked";
import { expect, it } from "vitest";
import { pagesIn, withCurrentExamples } from "../../apps/docs/tools/examples.js";
import { page as upgrading, upgradingPage } from "../../apps/docs/tools/upgrading-page.js";
import { root } from "../support/processes.ts";

const guide = pagesIn();
const documents = [
  ...readdirSync(root)
    .filter((name) => name.endsWith(".md"))
    .map((name) => join(root, name)),
  ...["apps", "packages", "test"].flatMap((folder) => pagesIn(join(root, folder))),
].filter((file) => !/[\\/](dist|records)[\\/]/.test(relative(root, file)));

function tokensOf(file: string): MarkedToken[] {
  const tokens: MarkedToken[] = [];
  marked.walkTokens(marked.lexer(readFileSync(file, "utf8")), (token) => {
    tokens.push(token as MarkedToken);
  });
  return tokens;
}

function linksOf(file: string): string[] {
  const links = tokensOf(file).flatMap((token) => {
    if (token.type === "link" || token.type === "image") return [token.href];
    if (token.type !== "html") return [];
    return token.text.match(/(?<=\b(?:href|src|srcset)=")[^"]+/g) ?? [];
  });
  return links.filter((link) => !/^[a-z]+:/.test(link));
}

/** By GitHub's rule. `guide.test.ts` checks the same anchors on the site. */
function anchorsOf(file: string): Set<string> {
  const anchors = new Set<string>();
  for (const token of tokensOf(file)) {
    if (token.type !== "heading") continue;
    const slug = token.text
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-");
    let anchor = slug;
    for (let count = 1; anchors.has(anchor); count++) anchor = `${slug}-${count}`;
    anchors.add(anchor);
  }
  return anchors;
}

function isWorking(link: string, document: string): boolean {
  const [path = "", anchor] = decodeURI(link).split("#");
  const target = path === "" ? document : join(document, "..", path);
  if (path.startsWith("/") || !existsSync(target)) return false;
  return anchor === undefined || anchorsOf(target).has(anchor);
}

it("every link, anchor and picture leads to a file of the repository", () => {
  expect(documents.flatMap(linksOf).length).toBeGreaterThan(300);
  const broken = documents.flatMap((document) =>
    linksOf(document)
      .filter((link) => !isWorking(link, document))
      .map((link) => `${relative(root, document)}: ${link}`),
  );
  expect(broken).toEqual([]);
});

it("examples equal their files: node apps/docs/tools/examples.js copies them", () => {
  for (const page of guide)
    expect(readFileSync(page, "utf8"), page).toBe(withCurrentExamples(page));
});

it("the upgrade steps equal the changelog's: node apps/docs/tools/upgrading-page.js copies them", () => {
  expect(readFileSync(upgrading, "utf8")).toBe(upgradingPage());
});

it("no page has syntax that only the site understands", () => {
  const siteSyntax = /^(<<<|:::|```\w+ ?[{[]|> \[!\w+\] )|\{#[\w-]+\}$/m;
  expect(guide.filter((page) => siteSyntax.test(readFileSync(page, "utf8")))).toEqual([]);
});

it("the places that alerts, messages and the inspector name exist", () => {
  const alerts = readFileSync(join(root, "apps/operations/prometheus/alerts.yaml"), "utf8");
  const runbooks = [...alerts.match(/(?<=alert: )\w+/g)!, "Faults"];
  // Released builds print these names too, so none may be renamed.
  const links = [
    ...runbooks.map((name) => `operating/runbooks.md#${name.toLowerCase()}`),
    "operating/backup.md#backup-and-recovery",
    "operating/backup.md#the-histories-differ",
    "operating/backup.md#a-majority-is-lost-for-good",
    "operating/upgrading.md#upgrading",
    "inspector.md#roll-out-a-change",
    "inspector.md#install-copse",
  ];
  expect(links.filter((link) => !isWorking(link, join(root, "apps/docs/index.md")))).toEqual([]);
});

it("the table of contents lists every page", () => {
  const first = join(root, "apps/docs/index.md");
  const contents = readFileSync(first, "utf8").split(/^## /m)[1]!;
  const listed = contents.match(/(?<=\]\()[^)]+/g)!.map((link) => join(first, "..", link));
  expect([first, ...listed].sort()).toEqual([...guide].sort());
});
