/**
 * Parses the document of rules, and checks every field. An error names the rule and the field.
 *
 * In the result, a pattern is a list of segments, and each grant has the indexes of the segments
 * for its variables.
 */
import {
  type AclItem,
  decodeAcl,
  demanded,
  documentIn,
  type Identity,
  isMasked,
  permissions,
  type Value,
} from "@copse/protocol";
import { txnFormat } from "../formats.ts";
import { isIdOf, namesSasl } from "./acl.ts";

export type PatternSegment =
  | { readonly kind: "literal"; readonly name: string }
  | { readonly kind: "any"; readonly variable: string | null };

/** A variable in an id is replaced by the matching segment of the path. */
export interface RuleGrant {
  readonly item: AclItem;
  /** Indexes of the segments for the variables of the identities. */
  readonly variables: readonly (number | null)[];
}

export interface Rule {
  readonly index: number;
  readonly segments: readonly PatternSegment[];
  /** The pattern ends with `**`. */
  readonly isDeep: boolean;
  readonly grants: readonly RuleGrant[];
  readonly hasVariables: boolean;
  /** Grants the creation of ephemerals only. */
  readonly isEphemeral: boolean;
  readonly dataBytes: number | null;
}

export interface RulesDocument {
  readonly rules: readonly Rule[];
  readonly otherwise: "allow" | "deny";
}

export const rulesBytesMax = 262_144;
export const rulesMax = 1_000;

/** True for a valid document that builds without the format `logins` can't read. */
export function hasSaslRules(value: Value | null): boolean {
  const document = documentOf(value);
  if (document === null || typeof document === "string") return false;
  return document.rules.some(({ grants }) => grants.some(({ item }) => namesSasl(item)));
}

/**
 * Returns null if there is none, or the error.
 * @param format of the txn that stores it
 */
export function documentOf(
  value: Value | null,
  format: number = txnFormat.logins,
): RulesDocument | null | string {
  if (value === null || value.bytes === 0) return null;
  if (value.bytes > rulesBytesMax) return `rules: at most ${rulesBytesMax} bytes`;
  const given = documentIn(value);
  if (given === undefined) return "rules: must be JSON";
  if (!isObject(given)) return "rules: must be an object";
  const fault = unknownField(given, ["version", "otherwise", "rules"]);
  if (fault !== null) return `rules: ${fault}`;
  if (given["version"] !== 1) return "rules: version must be 1";
  const otherwise = given["otherwise"];
  if (otherwise !== "allow" && otherwise !== "deny")
    return "rules: otherwise must be allow or deny";
  const list = given["rules"];
  if (!Array.isArray(list)) return "rules: rules must be an array";
  if (list.length > rulesMax) return `rules: at most ${rulesMax} rules`;
  const rules: Rule[] = [];
  for (const [index, one] of (list as unknown[]).entries()) {
    const rule = ruleOf(one, index, format);
    if (typeof rule === "string") return `rules[${index}].${rule}`;
    rules.push(rule);
  }
  return { rules, otherwise };
}

function ruleOf(given: unknown, index: number, format: number): Rule | string {
  if (!isObject(given)) return "path: must be an object with path and allow";
  const fault = unknownField(given, ["path", "allow", "ephemeral", "dataBytes"]);
  if (fault !== null) return fault;
  const pattern = patternOf(given["path"]);
  if (typeof pattern === "string") return `path: ${pattern}`;
  const { ephemeral = null, dataBytes = null } = given;
  if (ephemeral !== null && typeof ephemeral !== "boolean")
    return "ephemeral: must be true or false";
  if (dataBytes !== null && !(Number.isSafeInteger(dataBytes) && (dataBytes as number) >= 0))
    return "dataBytes: must be an integer from 0 on";
  const items = decodeAcl(given["allow"], "allow");
  if (!Array.isArray(items)) return `allow: ${items.message.replace(/^allow:? ?/, "")}`;
  const grants: RuleGrant[] = [];
  for (const [at, item] of items.entries()) {
    const grant = grantOf(item, pattern.segments, format);
    if (typeof grant === "string") return `allow[${at}].${grant}`;
    grants.push(grant);
  }
  return {
    index,
    ...pattern,
    grants,
    hasVariables: grants.some(({ variables }) => variables.some((variable) => variable !== null)),
    isEphemeral: ephemeral === true,
    dataBytes: dataBytes as number | null,
  };
}

const variableName = /^[A-Za-z_][A-Za-z0-9_]{0,31}$/;

function patternOf(given: unknown): Pick<Rule, "segments" | "isDeep"> | string {
  if (typeof given !== "string" || !given.startsWith("/"))
    return "must be a pattern that begins with /";
  const texts = given === "/" ? [] : given.slice(1).split("/");
  const isDeep = texts.at(-1) === "**";
  if (isDeep) texts.pop();
  const segments: PatternSegment[] = [];
  const names = new Set<string>();
  for (const text of texts) {
    if (text === "*") segments.push({ kind: "any", variable: null });
    else if (text === "**") return "** must be at the end";
    else if (text.startsWith("{") && text.endsWith("}")) {
      const variable = text.slice(1, -1);
      if (!variableName.test(variable))
        return `{${variable.slice(0, 40)}} is not a variable's name`;
      if (names.has(variable)) return `{${variable}} stands there twice`;
      names.add(variable);
      segments.push({ kind: "any", variable });
    } else if (text === "" || text === "." || text === ".." || /[*{}]/.test(text)) {
      return `${JSON.stringify(text.slice(0, 40))} is not a segment: a name, *, {variable}, or ** at the end`;
    } else segments.push({ kind: "literal", name: text });
  }
  return { segments, isDeep };
}

function grantOf(
  item: AclItem,
  segments: readonly PatternSegment[],
  format: number,
): RuleGrant | string {
  if (
    item.perms.length === 0 ||
    !item.perms.every((perm) => (permissions as readonly string[]).includes(perm))
  )
    return `perms: must hold some of ${permissions.join(", ")}`;
  const variables: (number | null)[] = [];
  for (const identity of demanded(item)) {
    const variable = variableOf(identity, segments);
    if (typeof variable === "string") return variable;
    if (variable === null && (isMasked(identity) || !isIdOf(identity, format)))
      return "id: not one that its scheme takes";
    variables.push(variable);
  }
  return { item, variables };
}

/** Returns the index of the segment, null without a variable, or the error. */
function variableOf(
  { scheme, id }: Identity,
  segments: readonly PatternSegment[],
): number | null | string {
  const names = [...id.matchAll(/\{([A-Za-z_][A-Za-z0-9_]{0,31})\}/g)].map(([, name]) => name!);
  if (names.length === 0 || (scheme !== "token" && scheme !== "claim")) return null;
  const whole = (
    scheme === "token"
      ? /^[a-z0-9_-]{1,32}:\{(\w+)\}$/
      : /^[a-z0-9_-]{1,32}:[a-z0-9_-]{1,32}=\{(\w+)\}$/
  ).exec(id);
  if (whole === null)
    return "id: one variable may stand in an id, for the whole subject or the whole value";
  const at = segments.findIndex(
    (segment) => segment.kind === "any" && segment.variable === whole[1],
  );
  return at < 0 ? `id: {${whole[1]}} is not in the path` : at;
}

export function grantedTo({ item, variables }: RuleGrant, segments: readonly string[]): AclItem {
  if (variables.every((variable) => variable === null)) return item;
  const identities = demanded(item).map(({ scheme, id }, at): Identity => {
    const segment = variables[at];
    return segment == null
      ? { scheme, id }
      : { scheme, id: id.slice(0, id.indexOf("{")) + segments[segment]! };
  });
  return item.all === undefined
    ? { perms: item.perms, ...identities[0]! }
    : { perms: item.perms, all: identities };
}

function unknownField(given: Record<string, unknown>, known: readonly string[]): string | null {
  const other = Object.keys(given).find((name) => !known.includes(name));
  return other === undefined ? null : `${other.slice(0, 40)}: there is no such field`;
}

function isObject(given: unknown): given is Record<string, unknown> {
  return typeof given === "object" && given !== null && !Array.isArray(given);
}
