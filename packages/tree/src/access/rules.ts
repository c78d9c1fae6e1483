/**
 * Grants for whole subtrees, from one document in the state (the data of `/copse/rules`). A
 * document is compiled into a trie once, and all grants for a path are combined into one ACL.
 *
 * Invariants:
 * - The answer depends only on the path, whether or not the znode exists.
 * - A rule only adds permissions.
 * - Rules do not apply at or below `/copse`, except that a quota has the rules of the path that it
 *   limits.
 */
import { demanded, isReserved, type Permission } from "@copse/protocol";
import { governedBy, isQuotaPath } from "../quota-paths.ts";
import { Acl, type Caller, mayDo, mayDoByName, namesConnection, passesAll } from "./acl.ts";
import { ResultCache } from "./result-cache.ts";
import { grantedTo, type Rule, type RuleGrant, type RulesDocument } from "./rules-document.ts";

interface RuleNode {
  readonly literal: Map<string, RuleNode>;
  any: RuleNode | null;
  readonly ends: Rule[];
  readonly deep: Rule[];
}

interface MatchingRule {
  readonly rule: Rule;
  readonly acl: Acl;
}

interface PathRules {
  readonly matched: readonly MatchingRule[];
  /** Without conditional grants; null if no rule matches. */
  readonly acl: Acl | null;
}

export interface CreatedZnode {
  readonly isEphemeral: boolean;
}

const rememberedBytesMax = 8_388_608;
const foundBytes = 256;
const matchedBytes = 64;
const itemBytes = 256;

export class Rules {
  readonly dependsOnConnection: boolean;
  /** The rules that name an address or a certificate. */
  readonly #byConnection: readonly Rule[];
  readonly #top: RuleNode = place();
  readonly #document: RulesDocument;
  readonly #found: ResultCache<PathRules> = new ResultCache(rememberedBytesMax);
  /** Without variables, paths with the same rules share an ACL. */
  readonly #shared: ResultCache<Acl> = new ResultCache(rememberedBytesMax);

  constructor(document: RulesDocument) {
    this.#document = document;
    this.#byConnection = document.rules.filter(({ grants }) =>
      grants.some(({ item }) => namesConnection(item)),
    );
    this.dependsOnConnection = this.#byConnection.length > 0;
    for (const rule of document.rules) {
      let at = this.#top;
      for (const segment of rule.segments)
        at = next(at, segment.kind === "literal" ? segment.name : null);
      (rule.isDeep ? at.deep : at.ends).push(rule);
    }
  }

  /** True for the rules of a hub that relies on ACLs alone. */
  get allowsAll(): boolean {
    return this.#document.otherwise === "allow" && this.#document.rules.length === 0;
  }

  grants(
    path: string,
    permission: Permission,
    caller: Caller,
    brought: CreatedZnode | null = null,
  ): boolean {
    const judged = judgedPath(path);
    if (judged === null || passesAll(caller)) return true;
    const { acl, matched } = this.#at(judged);
    if (acl === null) return this.#document.otherwise === "allow";
    if (mayDo(acl, permission, caller)) return true;
    if (brought?.isEphemeral !== true || permission !== "create") return false;
    return matched.some((one) => one.rule.isEphemeral && mayDo(one.acl, permission, caller));
  }

  /**
   * True if a rule with an address or a certificate matches the path, its parent, or a path below.
   * @param levels how far below
   */
  dependsOnConnectionAt(path: string, levels: number): boolean {
    const names = path === "/" ? [] : path.slice(1).split("/");
    return this.#byConnection.some(
      (rule) =>
        (rule.isDeep || rule.segments.length >= names.length - 1) && isOnWay(rule, names, levels),
    );
  }

  /** Ignores grants to everyone. */
  grantsByName(path: string, permission: Permission, caller: Caller): boolean {
    const judged = judgedPath(path);
    const acl = judged === null ? null : this.#at(judged).acl;
    return acl !== null && mayDoByName(acl, permission, caller);
  }

  /** True if every rule that grants the write has a lower limit. */
  isTooMuchData(
    path: string,
    permission: "create" | "write",
    caller: Caller,
    brought: CreatedZnode,
    bytes: number,
  ): boolean {
    const judged = judgedPath(path);
    if (judged === null || passesAll(caller)) return false;
    const { matched } = this.#at(judged);
    if (matched.length === 0) return false;
    return !matched.some(({ rule, acl }) => {
      const isMet = permission !== "create" || !rule.isEphemeral || brought.isEphemeral;
      return (
        isMet &&
        mayDo(acl, permission, caller) &&
        (rule.dataBytes === null || bytes <= rule.dataBytes)
      );
    });
  }

  /** True if the caller may read all possible znodes below the path. */
  grantsReadBelow(path: string, caller: Caller): boolean {
    const judged = judgedPath(path);
    if (judged === null || passesAll(caller)) return true;
    let isCovered = this.#document.otherwise === "allow" && !this.#reachesBelow(judged);
    this.#walk(judged, (rule, segments, isDeep) => {
      if (isDeep && mayDo(aclOf([rule], segments, false), "read", caller)) isCovered = true;
    });
    return isCovered;
  }

  /**
   * True if the caller may read some possible znode below the path.
   * @param levels how far below
   */
  grantsAnyReadBelow(path: string, levels: number, caller: Caller): boolean {
    // The root has `/copse` below it.
    if (path === "/" || isReserved(path) || passesAll(caller)) return true;
    const names = path.slice(1).split("/");
    const reaching = this.#document.rules.filter(
      (rule) =>
        (rule.isDeep || rule.segments.length > names.length) && isOnWay(rule, names, levels),
    );
    if (this.otherwise === "allow" && !coversAll(reaching, names.length, levels)) return true;
    return reaching.some((rule) =>
      rule.hasVariables
        ? rule.grants.some((grant) => mayReadSomewhere(grant, names, caller))
        : mayDo(this.#aclOf([rule], names, false), "read", caller),
    );
  }

  explain(
    path: string,
    permission: Permission,
    caller: Caller,
  ): readonly { readonly index: number; readonly granted: boolean }[] {
    const judged = judgedPath(path);
    if (judged === null) return [];
    return this.#at(judged).matched.map(({ rule, acl }) => ({
      index: rule.index,
      granted: mayDo(acl, permission, caller),
    }));
  }

  get otherwise(): "allow" | "deny" {
    return this.#document.otherwise;
  }

  #at(path: string): PathRules {
    const known = this.#found.get(path);
    if (known !== undefined) return known;
    const rules: { readonly rule: Rule; readonly segments: readonly string[] }[] = [];
    this.#walk(path, (rule, segments) => rules.push({ rule, segments }));
    rules.sort((a, b) => a.rule.index - b.rule.index);
    const [first] = rules;
    const found: PathRules = {
      matched: rules.map(({ rule, segments }) => ({
        rule,
        acl: this.#aclOf([rule], segments, false),
      })),
      acl:
        first === undefined
          ? null
          : this.#aclOf(
              rules.map(({ rule }) => rule),
              first.segments,
              true,
            ),
    };
    this.#found.add(
      path,
      found,
      foundBytes + rules.reduce((bytes, { rule }) => bytes + ownBytes(rule), 0),
    );
    return found;
  }

  #aclOf(rules: readonly Rule[], segments: readonly string[], isUnconditional: boolean): Acl {
    if (rules.some(({ hasVariables }) => hasVariables))
      return aclOf(rules, segments, isUnconditional);
    const key = `${isUnconditional} ${rules.map(({ index }) => index).join(" ")}`;
    let acl = this.#shared.get(key);
    if (acl === undefined) {
      acl = aclOf(rules, segments, isUnconditional);
      this.#shared.add(key, acl, itemBytes * acl.items.length);
    }
    return acl;
  }

  /** Visits each node at most once, so the document limits the steps. */
  #walk(
    path: string,
    visit: (rule: Rule, segments: readonly string[], isDeep: boolean) => void,
  ): void {
    const segments = path === "/" ? [] : path.slice(1).split("/");
    const descend = (at: RuleNode, depth: number): void => {
      for (const rule of at.deep) visit(rule, segments, true);
      const name = segments[depth];
      if (name === undefined) {
        for (const rule of at.ends) visit(rule, segments, false);
        return;
      }
      const literal = at.literal.get(name);
      if (literal !== undefined) descend(literal, depth + 1);
      if (at.any !== null) descend(at.any, depth + 1);
    };
    descend(this.#top, 0);
  }

  #reachesBelow(path: string): boolean {
    const segments = path === "/" ? [] : path.slice(1).split("/");
    const descend = (at: RuleNode, depth: number): boolean => {
      if (at.deep.length > 0 || depth === segments.length) return true;
      const literal = at.literal.get(segments[depth]!);
      return (
        (literal !== undefined && descend(literal, depth + 1)) ||
        (at.any !== null && descend(at.any, depth + 1))
      );
    };
    return descend(this.#top, 0);
  }
}

/** True if the rule's path leads to `names`, or at most `levels` beyond. */
function isOnWay({ segments }: Rule, names: readonly string[], levels: number): boolean {
  return (
    segments.length <= names.length + levels &&
    segments.every((one, at) => at >= names.length || one.kind === "any" || one.name === names[at])
  );
}

function judgedPath(path: string): string | null {
  if (!isReserved(path)) return path;
  return isQuotaPath(path) ? governedBy(path) : null;
}

function aclOf(rules: readonly Rule[], segments: readonly string[], isUnconditional: boolean): Acl {
  const items = rules.flatMap(({ grants, isEphemeral }) => {
    const withoutCreate = ({ item, variables }: RuleGrant): RuleGrant => ({
      item: { ...item, perms: item.perms.filter((perm) => perm !== "create") },
      variables,
    });
    return (isUnconditional && isEphemeral ? grants.map(withoutCreate) : grants).map((grant) =>
      grantedTo(grant, segments),
    );
  });
  return new Acl(items);
}

/** True if these rules, which reach below a path of this depth, leave no name there unmatched. */
function coversAll(rules: readonly Rule[], depth: number, levels: number): boolean {
  const general = rules.filter(({ segments }) =>
    segments.every(({ kind }, at) => at < depth || kind === "any"),
  );
  for (let length = depth + 1; length <= depth + levels; length++) {
    if (general.some(({ isDeep, segments }) => isDeep && segments.length <= length)) return true;
    if (!general.some(({ segments }) => segments.length === length)) return false;
  }
  return true;
}

/** A variable beyond `names` may have any value that the caller has proved. */
function mayReadSomewhere(grant: RuleGrant, names: readonly string[], caller: Caller): boolean {
  const values = new Map<number, readonly string[]>();
  const segments = [...names];
  for (const [at, { scheme, id }] of demanded(grant.item).entries()) {
    const segment = grant.variables[at];
    if (segment == null) continue;
    const prefix = id.slice(0, id.indexOf("{"));
    const allowed = segment < names.length ? [names[segment]] : values.get(segment);
    const proved = caller.identities
      .filter((one) => one.scheme === scheme && one.id.startsWith(prefix))
      .map((one) => one.id.slice(prefix.length))
      .filter((value) => allowed?.includes(value) ?? true);
    if (proved.length === 0) return false;
    values.set(segment, proved);
    segments[segment] = proved[0]!;
  }
  return mayDo(new Acl([grantedTo(grant, segments)]), "read", caller);
}

function ownBytes({ grants, hasVariables }: Rule): number {
  return matchedBytes + (hasVariables ? 2 * itemBytes * grants.length : 0);
}

function place(): RuleNode {
  return { literal: new Map(), any: null, ends: [], deep: [] };
}

function next(at: RuleNode, name: string | null): RuleNode {
  if (name === null) {
    at.any ??= place();
    return at.any;
  }
  let found = at.literal.get(name);
  if (found === undefined) {
    found = place();
    at.literal.set(name, found);
  }
  return found;
}
