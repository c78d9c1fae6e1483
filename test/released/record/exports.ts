/**
 * Writes the exports of a build's documented entry points as names, and their types as a module of
 * assertions. The module compiles only against a build that keeps those types.
 *
 * In each recorded declaration, other exported names refer to the build under test. So a changed
 * type fails its own assertion and no other, and classes with private fields can be compared.
 * What programs receive may become narrower, and what they pass may become wider.
 */
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as TS from "../../../apps/docs/node_modules/typescript/lib/typescript.js";
import { root } from "../../support/processes.ts";

/** The guide's compiler: that of the build has no API. */
const ts = createRequire(join(root, "apps/docs/package.json"))("typescript") as typeof TS;

/** The entry points of the guide's API reference. All others may change, and are not recorded. */
const forPrograms = /^@copse\/(client|recipes|react|openfeature|testing$)/;

/** By module, separated by spaces. */
export type ExportedNames = Record<string, { readonly values: string; readonly types: string }>;

type Flow = "received" | "passed";

export function exportsOf(build: string): { names: ExportedNames; types: string } {
  const entries = entriesOf(build);
  const program = ts.createProgram([...entries.values()], {
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ESNext,
    strict: true,
    skipLibCheck: true,
    types: [],
  });
  const checker = program.getTypeChecker();
  const writer = new AssertionWriter(checker);
  const existsAtRunTime = (symbol: TS.Symbol): boolean =>
    symbol.flags & ts.SymbolFlags.Alias
      ? !ts.isTypeOnlyImportOrExportDeclaration(symbol.declarations![0]!) &&
        existsAtRunTime(checker.getImmediateAliasedSymbol(symbol)!)
      : isValue(symbol);
  const names: ExportedNames = {};
  for (const [entry, file] of entries) {
    const exported = checker.getExportsOfModule(
      checker.getSymbolAtLocation(program.getSourceFile(file)!)!,
    );
    const list = (wanted: boolean): string =>
      exported
        .flatMap((symbol) => (existsAtRunTime(symbol) === wanted ? [symbol.name] : []))
        .sort()
        .join(" ");
    if (forPrograms.test(entry)) names[entry] = { values: list(true), types: list(false) };
    // The types of the protocol are those of the client's results, so they are recorded in full.
    if (entry !== "@copse/protocol") writer.add(entry, exported);
  }
  return { names, types: writer.text() };
}

/** The file of declarations of each public module. */
function entriesOf(build: string): Map<string, string> {
  const entries = new Map<string, string>();
  for (const name of readdirSync(join(build, "packages")).sort()) {
    const folder = join(build, "packages", name);
    const { exports } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as {
      exports: Record<string, { default: string }>;
    };
    for (const [path, { default: file }] of Object.entries(exports))
      entries.set(`@copse/${name}${path.slice(1)}`, join(folder, file.replace(/\.js$/, ".d.ts")));
  }
  return entries;
}

const isValue = ({ flags }: TS.Symbol): boolean => (flags & ts.SymbolFlags.Value) !== 0;

const preamble = `type Fits<_From extends To, To> = To;
/** Any type fits "any", which would hide a loss. */
type Exact<Now, Was> = 0 extends 1 & Now ? (0 extends 1 & Was ? Now : unknown) : Now;
`;

class AssertionWriter {
  readonly #checker: TS.TypeChecker;
  readonly #imports: Set<string> = new Set();
  /** Entry points by their local name. Only those that a documented type refers to are imported. */
  readonly #modules: Map<string, string> = new Map();
  readonly #exported: { label: string; now: string; symbol: TS.Symbol }[] = [];
  /** The name of each exported symbol in the build under test. */
  readonly #now: Map<TS.Symbol, string> = new Map();
  /** The name of each recorded declaration. */
  readonly #was: Map<TS.Symbol, string> = new Map();
  readonly #flows: Map<TS.Symbol, Set<Flow>> = new Map();

  constructor(checker: TS.TypeChecker) {
    this.#checker = checker;
  }

  add(entry: string, exported: readonly TS.Symbol[]): void {
    const short = entry.replace("@copse/", "");
    const module = `$${short.replace(/\W/g, "_")}`;
    this.#modules.set(module, entry);
    for (const alias of exported) {
      const { name } = alias;
      const symbol = this.#resolved(alias);
      if (forPrograms.test(entry))
        this.#exported.push({ label: `${short} ${name}`, now: `${module}.${name}`, symbol });
      if (!this.#now.has(symbol)) this.#now.set(symbol, `${module}.${name}`);
    }
  }

  text(): string {
    for (const { symbol } of this.#exported) if (isValue(symbol)) this.#follow(symbol, "received");
    const assertions = this.#exported.flatMap(({ label, now, symbol }) =>
      this.#assertions(now, symbol).map(([part, type]) => `  ${type}, // ${label}${part}`),
    );
    // Printing a declaration adds those that it needs.
    const declarations: string[] = [];
    for (const [symbol] of this.#was)
      for (const node of symbol.declarations!) declarations.push(this.#print(node));
    const used = [...declarations, ...assertions].join("\n");
    const all = [
      ...[...this.#modules]
        .filter(([module]) => used.includes(`${module}.`))
        .map(([module, entry]) => `import type * as ${module} from "${entry}";`),
      ...this.#imports,
      preamble,
      ...declarations,
      "export type Kept = [",
      ...assertions,
    ];
    return `${all.join("\n")}\n];\n`;
  }

  /** Returns the part of the symbol that each one concerns, and its text. */
  #assertions(now: string, symbol: TS.Symbol): [part: string, type: string][] {
    const was = this.#nameOf(symbol);
    const receives = (from: string, to: string): string => `Fits<Exact<${from}, ${to}>, ${to}>`;
    const isClass = (symbol.flags & ts.SymbolFlags.Class) !== 0;
    if (isValue(symbol) && !isClass) return [["", receives(`typeof ${now}`, `typeof ${was}`)]];
    const declaration = symbol.declarations![0] as TS.InterfaceDeclaration;
    const given = declaration.typeParameters?.map(({ constraint }) => (constraint ? "any" : "0"));
    const [nowType, wasType] = [now, was].map((name) => (given ? `${name}<${given}>` : name));
    const flows = this.#flows.get(symbol) ?? new Set(["received"]);
    const isReceived = isClass || flows.has("received");
    const assertions: [string, string][] = [];
    if (!isClass && flows.has("passed"))
      assertions.push([" (passed)", `Fits<${wasType}, ${nowType}>`]);
    if (ts.isTypeAliasDeclaration(declaration)) {
      if (isReceived) assertions.push(["", receives(nowType!, wasType!)]);
      return assertions;
    }
    const members = (type: TS.Type, from: string, to: string): void => {
      for (const member of type.getProperties().filter(isPublic)) {
        const key = `["${member.name}"]`;
        assertions.push([
          `.${member.name}`,
          isReceived ? receives(from + key, to + key) : from + key,
        ]);
      }
    };
    members(this.#checker.getDeclaredTypeOfSymbol(symbol), nowType!, wasType!);
    if (!isClass) return assertions;
    members(this.#checker.getTypeOfSymbol(symbol), `(typeof ${now})`, `(typeof ${was})`);
    const built = (declaration as TS.Node as TS.ClassDeclaration).members.find(
      ts.isConstructorDeclaration,
    );
    if (built !== undefined && !isHidden(built)) {
      const type = `abstract new (...given: ConstructorParameters<typeof ${was}>) => unknown`;
      assertions.push([" (new)", `Fits<typeof ${now}, ${type}>`]);
    }
    return assertions;
  }

  /** Notes in which direction values of each type travel. A parameter reverses it. */
  #follow(symbol: TS.Symbol, flow: Flow): void {
    const flows = this.#flows.get(symbol) ?? new Set();
    if (flows.has(flow)) return;
    this.#flows.set(symbol, flows.add(flow));
    const visit = (node: TS.Node, outer: Flow): void => {
      if (isHidden(node)) return;
      const inner = !ts.isParameter(node) ? outer : outer === "passed" ? "received" : "passed";
      const found = this.#declared(node);
      // Programs do not implement classes.
      if (found !== null && isOurs(found) && !isValue(found)) this.#follow(found, inner);
      else if (found !== null && isOurs(found)) this.#follow(found, "received");
      node.forEachChild((child) => visit(child, inner));
    };
    for (const node of symbol.declarations!) visit(node, flow);
  }

  /** One line, without comments and private members. */
  #print(declaration: TS.Node): string {
    const parts: string[] = [];
    const visit = (node: TS.Node): void => {
      if (isHidden(node) || ts.isJSDoc(node) || isDropped(node)) return;
      if (ts.isImportTypeNode(node) && node.qualifier !== undefined) {
        const found = this.#declared(node.qualifier);
        if (found !== null && isOurs(found)) {
          parts.push(this.#now.get(found) ?? this.#nameOf(found));
          const children = node.getChildren();
          return children.slice(children.indexOf(node.qualifier) + 1).forEach(visit);
        }
      }
      if (ts.isObjectBindingPattern(node)) return void parts.push(`_${node.pos}`);
      const children = node.getChildren();
      if (children.length > 0) return children.forEach(visit);
      const found = this.#declared(node);
      const isOwn = found !== null && isOurs(found);
      parts.push(isOwn ? this.#reference(found, node, declaration) : this.#foreign(node));
    };
    visit(declaration);
    const text = parts
      .join(" ")
      .replace(/ +(?=[;,.:?)\]<>[(])|(?<=[.([<]) +/g, "")
      .replace(/ +/g, " ");
    if (ts.isVariableDeclaration(declaration)) return `declare const ${text};`;
    const isType = ts.isInterfaceDeclaration(declaration) || ts.isTypeAliasDeclaration(declaration);
    return `${isType ? "" : "declare "}${text.trim()}`;
  }

  #reference(symbol: TS.Symbol, node: TS.Node, within: TS.Node): string {
    // A base class stays as recorded: its members are compared as those of the subclass.
    const isRecorded = node.parent === within || ts.isExpressionWithTypeArguments(node.parent);
    const isOwnType = node.parent === within && (within as TS.NamedDeclaration).name !== node;
    return (isRecorded && !isOwnType ? undefined : this.#now.get(symbol)) ?? this.#nameOf(symbol);
  }

  /** Any token that is no name of ours. A name from a package of others is imported again. */
  #foreign(node: TS.Node): string {
    const [local] = this.#checker.getSymbolAtLocation(node)?.declarations ?? [];
    if (local === undefined || !ts.isImportSpecifier(local)) return node.getText();
    const from = local.parent.parent.parent.moduleSpecifier.getText();
    const imported = (local.propertyName ?? local.name).text;
    const name = `${imported}${from.replace(/\W+/g, "_")}`;
    this.#imports.add(`import type { ${imported} as ${name} } from ${from};`);
    return name;
  }

  #nameOf(symbol: TS.Symbol): string {
    const taken = new Set(this.#was.values());
    let name = this.#was.get(symbol);
    for (let count = 1; name === undefined; count++)
      if (!taken.has(`${symbol.name}$${count}`)) name = `${symbol.name}$${count}`;
    this.#was.set(symbol, name);
    return name;
  }

  /** The symbol at the top of a file that an identifier names. */
  #declared(node: TS.Node): TS.Symbol | null {
    const named = ts.isIdentifier(node) ? this.#checker.getSymbolAtLocation(node) : undefined;
    const symbol = named && this.#resolved(named);
    const [first] = symbol?.declarations ?? [];
    if (symbol === undefined || first === undefined) return null;
    const statement = ts.isVariableDeclaration(first) ? first.parent.parent : first;
    return statement.parent !== undefined && ts.isSourceFile(statement.parent) ? symbol : null;
  }

  #resolved(symbol: TS.Symbol): TS.Symbol {
    return symbol.flags & ts.SymbolFlags.Alias ? this.#checker.getAliasedSymbol(symbol) : symbol;
  }
}

function isOurs({ declarations }: TS.Symbol): boolean {
  return !declarations![0]!.getSourceFile().fileName.includes("/node_modules/");
}

function isDropped({ kind }: TS.Node): boolean {
  return kind === ts.SyntaxKind.ExportKeyword || kind === ts.SyntaxKind.DeclareKeyword;
}

function isHidden(node: TS.Node): boolean {
  if (!ts.isClassElement(node)) return false;
  const isPrivate = node.name !== undefined && ts.isPrivateIdentifier(node.name);
  const flags = ts.getCombinedModifierFlags(node);
  return isPrivate || (flags & ts.ModifierFlags.NonPublicAccessibilityModifier) !== 0;
}

/** Leaves out symbols as keys, and what is inherited from classes of the host. */
function isPublic(member: TS.Symbol): boolean {
  const [first] = member.declarations ?? [];
  return first !== undefined && /^[a-z]/i.test(member.name) && !isHidden(first) && isOurs(member);
}
