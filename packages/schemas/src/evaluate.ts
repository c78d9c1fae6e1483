/**
 * Applies a compiled schema to a value, and reports the first failure.
 *
 * Invariants: the value is never changed; only own keys count, so `{}` has no `constructor`; every
 * loop over the value or the schema yields, so that `task.ts` can pause and limit it.
 *
 * Below `anyOf` and `oneOf`, a failure does not end the check, so its cost counts. There the order
 * of a value's keys has no effect, and a recursive part judges each array or object only once.
 *
 * Validation messages are taken from Ajv (MIT): see THIRD-PARTY-NOTICES.md.
 */

import { Comparer } from "./comparing.ts";
import {
  type Choices,
  failure,
  failureAt,
  isComposite,
  isJsonObject,
  type JsonRecord,
  type KeywordFailure,
  type SchemaPart,
} from "./part.ts";
import {
  type Pausing,
  runTask,
  type SchemaEffort,
  type SchemaTask,
  schemaNestingMax,
  schemaStepsMax,
} from "./task.ts";
import type { Violation } from "./violation.ts";

/** Creating a task takes about as long as this many steps. */
const stepsOfTask = 2;
/** Branches with only assertions, such as constants, that are tried in the time of one step. */
const branchesPerStep = 4;
const branchesPerYield = 64;
/** Results that one check keeps: about 10 MB. */
const keptMax = 100_000;

/** Returns null if the value is valid. */
export function* violationIn(
  root: SchemaPart,
  value: unknown,
  effort: SchemaEffort,
): Pausing<Violation | null> {
  const outcome = yield* runTask(new Evaluation(effort).of(root, value), effort);
  if ("passed" in outcome) return { place: [], problem: beyond[outcome.passed] };
  if (outcome.result === null) return null;
  const place: (string | number)[] = [];
  let inner = outcome.result;
  for (; inner.at !== null; inner = inner.at.below) place.push(inner.at.key);
  return { place, problem: inner.message, ...(inner.bound && { bound: inner.bound }) };
}

const beyond = {
  steps: `needs more than ${schemaStepsMax} steps to check (schemaStepsMax)`,
  nesting: `nests its check deeper than ${schemaNestingMax} levels (schemaNestingMax)`,
} as const;

type FailureTask = SchemaTask<KeywordFailure | null>;

/** For each dynamic anchor, the part in the outermost resource on the way from the root. */
type DynamicScope = ReadonlyMap<string, SchemaPart>;

/**
 * The keys or indexes of one value that a subschema has judged. Null unless an `unevaluated…`
 * keyword needs them.
 */
type Judged = Set<string | number> | null;

const noneOfAnyOf = failure("must match a schema in anyOf");
const notOneOfOneOf = failure("must match exactly one schema in oneOf");
const matchesNot = failure("must NOT be valid");

class Evaluation {
  readonly #effort: SchemaEffort;
  readonly #comparer: Comparer;
  /** The `anyOf` and `oneOf` around the present part. */
  #unions = 0;
  readonly #kept: Map<SchemaPart, Map<unknown, readonly [DynamicScope, KeywordFailure | null]>> =
    new Map();
  #keptCount = 0;

  constructor(effort: SchemaEffort) {
    this.#effort = effort;
    this.#comparer = new Comparer(effort);
  }

  *of(root: SchemaPart, value: unknown): FailureTask {
    return yield this.#apply(root, value, new Map(), null);
  }

  /** Most parts have only assertions, and are judged without a task. */
  #apply(
    part: SchemaPart,
    value: unknown,
    scope: DynamicScope,
    judged: Judged,
  ): KeywordFailure | null | FailureTask {
    for (const assertion of part.assertions)
      if (!assertion.holds(value, this.#effort)) return assertion.failure;
    if (!part.needsTask) return null;
    this.#effort.steps += stepsOfTask;
    const inner = this.#entered(scope, part);
    if (this.#unions === 0 || !part.isLinked || judged !== null || !isComposite(value))
      return this.#applyAll(part, value, inner, judged);
    const kept = this.#kept.get(part)?.get(value);
    return kept?.[0] === inner ? kept[1] : this.#applyAndKeep(part, value, inner);
  }

  *#applyAndKeep(part: SchemaPart, value: object, scope: DynamicScope): FailureTask {
    const found = yield* this.#applyAll(part, value, scope, null);
    if (++this.#keptCount <= keptMax)
      this.#kept.set(part, (this.#kept.get(part) ?? new Map()).set(value, [scope, found]));
    return found;
  }

  #entered(scope: DynamicScope, { dynamicAnchors }: SchemaPart): DynamicScope {
    if (dynamicAnchors === null) return scope;
    this.#effort.steps += 2 * (scope.size + dynamicAnchors.size);
    if ([...dynamicAnchors.keys()].every((anchor) => scope.has(anchor))) return scope;
    return new Map([...dynamicAnchors, ...scope]);
  }

  *#applyAll(part: SchemaPart, value: unknown, scope: DynamicScope, outer: Judged): FailureTask {
    const isObject = isJsonObject(value);
    const isArray = Array.isArray(value);
    const rest = isObject ? part.unevaluatedProperties : isArray ? part.unevaluatedItems : null;
    // `unevaluated…` sees what this part and those beside it have judged, not its siblings.
    const judged: Judged = rest === null ? outer : new Set();
    let found: KeywordFailure | null = null;
    for (const choices of part.choices) found ??= yield this.#choose(choices, value);
    if (typeof value === "string" && part.pattern !== null && found === null)
      found = (yield part.pattern.test(value, this.#effort)) ? null : part.pattern.failure;
    for (const other of part.allOf) found ??= yield this.#apply(other, value, scope, judged);
    if (part.dynamic !== null) {
      const target = scope.get(part.dynamic.anchor) ?? part.dynamic.fallback;
      found ??= yield this.#apply(target, value, scope, judged);
    }
    if (part.not !== null && found === null)
      found = (yield this.#apply(part.not, value, scope, null)) === null ? matchesNot : null;
    if (part.anyOf.length > 0) found ??= yield this.#some(part.anyOf, false, value, scope, judged);
    if (part.oneOf.length > 0) found ??= yield this.#some(part.oneOf, true, value, scope, judged);
    if (part.condition !== null) found ??= yield this.#conditional(part, value, scope, judged);
    if (isObject) found ??= yield this.#object(part, value, scope, judged);
    if (isArray) found ??= yield this.#array(part, value, scope, judged);
    if (rest !== null) found ??= yield this.#unjudged(rest, value as object, scope, judged, outer);
    return found;
  }

  *#choose({ scalars, composites, failure }: Choices, value: unknown): FailureTask {
    if (scalars.has(value)) return null;
    for (const choice of composites) if (yield this.#comparer.isEqual(choice, value)) return null;
    return failure;
  }

  /** Like `#apply`, but a part that does not fit has judged nothing. */
  #attempt(
    part: SchemaPart,
    value: unknown,
    scope: DynamicScope,
    judged: Judged,
  ): KeywordFailure | null | FailureTask {
    return judged === null
      ? this.#apply(part, value, scope, null)
      : this.#attemptApart(part, value, scope, judged);
  }

  *#attemptApart(
    part: SchemaPart,
    value: unknown,
    scope: DynamicScope,
    judged: NonNullable<Judged>,
  ): FailureTask {
    this.#effort.steps += stepsOfTask;
    const own: Judged = new Set();
    const found: KeywordFailure | null = yield this.#apply(part, value, scope, own);
    if (found === null) for (const key of own) yield judged.add(key);
    return found;
  }

  /** If no branch fits, the one that came deepest into the value was probably meant. */
  *#some(
    branches: readonly SchemaPart[],
    isOnlyOne: boolean,
    value: unknown,
    scope: DynamicScope,
    judged: Judged,
  ): FailureTask {
    let deepest = isOnlyOne ? notOneOfOneOf : noneOfAnyOf;
    let fitting = 0;
    this.#unions++;
    for (let at = 0; at < branches.length; at++) {
      const branch = branches[at]!;
      const isQuick = !branch.needsTask && at % branchesPerYield > 0;
      if (isQuick) this.#effort.steps += 1 / branchesPerStep;
      const found: KeywordFailure | null = isQuick
        ? (this.#apply(branch, value, scope, null) as KeywordFailure | null)
        : yield this.#attempt(branch, value, scope, judged);
      if (found === null) fitting++;
      else if (found.depth > deepest.depth) deepest = found;
      if (isOnlyOne ? fitting > 1 : fitting > 0 && judged === null) break;
    }
    this.#unions--;
    if (isOnlyOne && fitting > 1) return notOneOfOneOf;
    return fitting > 0 ? null : deepest;
  }

  *#conditional(
    part: SchemaPart,
    value: unknown,
    scope: DynamicScope,
    judged: Judged,
  ): FailureTask {
    const isMet = (yield this.#attempt(part.condition!, value, scope, judged)) === null;
    const next = isMet ? part.ifMet : part.ifNotMet;
    return next === null ? null : yield this.#apply(next, value, scope, judged);
  }

  *#object(part: SchemaPart, value: JsonRecord, scope: DynamicScope, judged: Judged): FailureTask {
    const keys = this.#comparer.keysOf(value);
    if (keys.length > part.maxProperties)
      return failure(`must NOT have more than ${part.maxProperties} properties`);
    if (keys.length < part.minProperties)
      return failure(`must NOT have fewer than ${part.minProperties} properties`);
    for (const { key, because } of part.required) {
      if (yield Object.hasOwn(value, key)) continue;
      if (because === null) return failure(`must have required property '${key}'`);
      if (Object.hasOwn(value, because))
        return failure(`must have property ${key} when property ${because} is present`);
    }
    for (const [key, other] of part.dependentSchemas) {
      const isPresent = Object.hasOwn(value, key);
      const found: KeywordFailure | null = yield isPresent
        ? this.#apply(other, value, scope, judged)
        : null;
      if (found !== null) return found;
    }
    const isForAll =
      part.additionalProperties !== null ||
      part.propertyNames !== null ||
      part.patternProperties.length > 0;
    // The shorter list finds the same keys: a condition often names one of a hundred.
    const looked = isForAll || keys.length <= part.properties.size ? keys : part.properties.keys();
    for (const key of this.#unions === 0 ? looked : this.#quickFirst(part, looked)) {
      const found: KeywordFailure | null = yield looked === keys || Object.hasOwn(value, key)
        ? this.#property(part, key, value[key], scope, judged)
        : null;
      if (found !== null) return failureAt(key, found);
    }
    return null;
  }

  /** A key such as `op` or `kind` usually decides whether a branch is meant. */
  #quickFirst({ properties }: SchemaPart, keys: Iterable<string>): readonly string[] {
    const sorted = [...keys].sort();
    // Sorting takes less than a step for a few keys, and several for each of thousands.
    this.#effort.steps += (sorted.length * Math.log2(sorted.length + 1)) / 8;
    const isQuick = (key: string): boolean => properties.get(key)?.needsTask === false;
    return [...sorted.filter(isQuick), ...sorted.filter((key) => !isQuick(key))];
  }

  #property(
    part: SchemaPart,
    key: string,
    value: unknown,
    scope: DynamicScope,
    judged: Judged,
  ): KeywordFailure | null | FailureTask {
    if (part.propertyNames !== null || part.patternProperties.length > 0)
      return this.#matchedProperty(part, key, value, scope, judged);
    const own = part.properties.get(key) ?? part.additionalProperties;
    if (own === null) return null;
    judged?.add(key);
    return this.#apply(own, value, scope, null);
  }

  *#matchedProperty(
    part: SchemaPart,
    key: string,
    value: unknown,
    scope: DynamicScope,
    judged: Judged,
  ): FailureTask {
    this.#effort.steps += stepsOfTask;
    if (part.propertyNames !== null) {
      const found: KeywordFailure | null = yield this.#apply(part.propertyNames, key, scope, null);
      if (found !== null) return failure(`is no valid name: it ${found.message}`);
    }
    const named = part.properties.get(key);
    const parts = named === undefined ? [] : [named];
    for (const [pattern, matched] of part.patternProperties)
      if (yield pattern.test(key, this.#effort)) parts.push(matched);
    if (parts.length === 0 && part.additionalProperties !== null)
      parts.push(part.additionalProperties);
    if (parts.length > 0) judged?.add(key);
    let found: KeywordFailure | null = null;
    for (const own of parts) found ??= yield this.#apply(own, value, scope, null);
    return found;
  }

  *#array(
    part: SchemaPart,
    items: readonly unknown[],
    scope: DynamicScope,
    judged: Judged,
  ): FailureTask {
    for (let at = 0; at < items.length; at++) {
      const own = part.prefixItems[at] ?? part.items;
      if (own === null) break;
      const found: KeywordFailure | null = yield this.#apply(own, items[at], scope, null);
      if (found !== null) return failureAt(at, found);
      judged?.add(at);
    }
    if (part.contains !== null) {
      const { part: wanted, min, max } = part.contains;
      const needsAll = judged !== null || max < Number.POSITIVE_INFINITY;
      let count = 0;
      for (let at = 0; at < items.length && (needsAll || count < min); at++) {
        if ((yield this.#apply(wanted, items[at], scope, null)) !== null) continue;
        count++;
        judged?.add(at);
      }
      if (count < min) return failure(`must contain at least ${min} valid item(s)`);
      if (count > max) return failure(`must contain no more than ${max} valid item(s)`);
    }
    const twins: readonly number[] | null = part.hasUniqueItems
      ? yield this.#comparer.duplicateIn(items)
      : null;
    return twins === null
      ? null
      : failure(`must NOT have duplicate items (items ${twins.join(" and ")} are identical)`);
  }

  /** Applies `unevaluated…`. After it, every key of the value counts as judged. */
  *#unjudged(
    rest: SchemaPart,
    value: object,
    scope: DynamicScope,
    judged: Judged,
    outer: Judged,
  ): FailureTask {
    for (const key of Array.isArray(value) ? value.keys() : this.#comparer.keysOf(value)) {
      const found: KeywordFailure | null = yield judged?.has(key)
        ? null
        : this.#apply(rest, (value as JsonRecord)[key], scope, null);
      if (found !== null) return failureAt(key, found);
      outer?.add(key);
    }
    return null;
  }
}
