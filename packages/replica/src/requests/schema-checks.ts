/**
 * Checks a write by the JSON Schemas of policies, on the member that receives it (SPEC.md, V23).
 *
 * The txn carries the result and the policies that were used. If other policies apply when the txn
 * is applied, or it has no result, the tree returns it as overtaken, and it is checked again. So
 * this member may leave out a check without letting a wrong value through, and does so for a caller
 * that seems to lack the permission to write.
 *
 * A check runs in slices between the work for other clients. It reads the tree only when it begins.
 */
import { documentIn, type Refusal, refuse, type SingleWrite, type Value } from "@copse/protocol";
import type { PatternTotal, SchemaEffort } from "@copse/schemas";
import {
  type CheckedSchemas,
  isPolicyPath,
  policyOf,
  schemaFor,
  schemaPolicyOf,
  type Tree,
} from "@copse/tree";
import { type AnyWrite, mayWrite, opOf, type Schemas, schemaUnitsMax } from "@copse/tree/internal";
import { failureOf } from "../answers/failure.ts";
import type { Connection } from "../connections/connection.ts";
import type { Turn } from "../connections/turn.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import type { SchemaCheckInSteps, SchemaCompiler } from "../ports.ts";
import type { AccessPolicy } from "../sessions/policy.ts";
import type { Steps } from "../steps.ts";
import type { Trace } from "../trace.ts";
import { type CheckOutcome, LongChecks, WriteCheck } from "./write-check.ts";

export interface SchemaChecksState {
  readonly tree: Tree;
  readonly turn: Pick<Turn, "isOver">;
  readonly visibility: Pick<VisibilityCheck, "isAdmin">;
  readonly policy: Pick<AccessPolicy, "schemaRootsOf">;
  readonly schemas: SchemaCompiler | null;
  readonly trace: Trace | null;
}

type DataWrite = Extract<SingleWrite, { readonly op: "create" | "set" }> & {
  readonly value: Value;
};

interface CheckedWrite {
  /** The index in a multi, or 0. */
  readonly at: number;
  readonly write: DataWrite;
}

/** Data below a policy with schemas. */
interface GovernedWrite extends CheckedWrite {
  readonly top: string;
  readonly schemas: Schemas;
}

/** UTF-16 units of a message about a fault. */
const messageUnitsMax = 300;
/** Bytes of a value whose parsing is worth a pause, and whose parsed form is worth a limit. */
const longValueBytes = 16_384;

export class SchemaChecks {
  readonly #state: SchemaChecksState;
  /** Checks, or the reason why this build has none. */
  readonly #compiled: WeakMap<object, SchemaCheckInSteps | string> = new WeakMap();
  readonly #long: LongChecks = new LongChecks();

  constructor(state: SchemaChecksState) {
    this.#state = state;
  }

  /**
   * Returns null if there is nothing to check.
   * @param writes the single writes of `write`
   * @param isDemanded true if the tree has asked for the check, so the caller has the permission
   */
  begin(
    connection: Connection,
    write: AnyWrite,
    writes: readonly SingleWrite[],
    isDemanded: boolean,
  ): WriteCheck | null {
    const { tree, visibility, turn, policy } = this.#state;
    const hasPolicy = !isDemanded && writes.some(isPolicyWrite);
    if (!hasPolicy && !tree.history.hasSchemas) return null;
    const { caller } = connection;
    const isFound = opOf(write).found !== null;
    const written = writes.flatMap((one, at) =>
      "value" in one && one.value !== null
        ? [{ at: isFound ? 0 : at, write: one as DataWrite }]
        : [],
    );
    const mayStore =
      hasPolicy && (visibility.isAdmin(caller) || policy.schemaRootsOf(caller).length > 0);
    const policies = mayStore ? written.filter((one) => isPolicyWrite(one.write)) : [];
    const { governed, used } = governedOf(written, tree);
    // A caller that may make the first of them could ask for as much work with that one.
    const isWorthIt =
      governed.length > 0 && (isDemanded || isFound || mayWrite(tree, governed[0]!.write, caller));
    // An undo may find later changes when it is applied, so it always needs the zxid.
    const needsResult =
      isWorthIt || ((write.op === "undo" || write.op === "tryUndo") && tree.history.hasSchemas);
    if (!needsResult && policies.length === 0) return null;
    const checked = needsResult ? { zxid: tree.zxid, policies: used } : null;
    const isLong = written.some((one) => one.write.value.bytes > longValueBytes);
    const steps = (): Steps<CheckOutcome> =>
      this.#check(connection, write, policies, needsResult ? governed : [], checked);
    return new WriteCheck(steps, connection, turn, isLong ? this.#long : null);
  }

  *#check(
    connection: Connection,
    { op }: AnyWrite,
    policies: readonly CheckedWrite[],
    governed: readonly GovernedWrite[],
    checked: CheckedSchemas | null,
  ): Steps<CheckOutcome> {
    for (const { at, write } of policies) {
      const refusal = yield* this.#policyRefusal(write);
      if (refusal !== null) return op === "multi" ? { ...refusal, index: at } : refusal;
    }
    const effort: SchemaEffort = { steps: 0 };
    for (const one of governed) {
      if (one !== governed[0]) yield;
      let message: string | null;
      try {
        message = yield* this.#violationIn(one, effort);
      } catch (error) {
        // A txn that is checked again is in the log already, so only the tree can refuse it.
        message = failureOf(error, op, connection, this.#state.trace).message;
      }
      if (message === null) continue;
      const fault = { at: one.at, path: one.write.path, message: shortened(message) };
      return { schemas: { ...checked!, fault } };
    }
    return { schemas: checked };
  }

  /** The tree refuses what is no policy at all. */
  *#policyRefusal({ path, value }: DataWrite): Steps<Refusal | null> {
    // The tree refuses it too, but in words that name no limit.
    if (value.json.length > schemaUnitsMax) {
      const size = `at most ${schemaUnitsMax} characters, with quotes counted twice`;
      return refuse("BAD_ARGUMENTS", `a policy and its schemas have ${size}`, path);
    }
    const policy = policyOf(value);
    if (policy === null || typeof policy === "string") return null;
    const total: PatternTotal = { atoms: 0 };
    for (const [name, schema] of Object.entries(policy.schema ?? {})) {
      yield;
      const check = typeof schema === "boolean" ? null : yield* this.#checkOf(schema, total);
      if (typeof check === "string")
        return refuse("BAD_ARGUMENTS", `schema of ${name}: ${shortened(check)}`, path);
    }
    return null;
  }

  *#violationIn(
    { write, top, schemas }: GovernedWrite,
    effort: SchemaEffort,
  ): Steps<string | null> {
    const { path, value } = write;
    const schema = schemaFor(schemas, top, path, isSequential(write));
    if (schema === undefined) return null;
    const check = typeof schema === "boolean" ? schema : yield* this.#checkOf(schema);
    const isLong = value.bytes > longValueBytes;
    if (isLong) yield;
    const document = documentIn(value);
    if (document === undefined) return "the data is not JSON";
    if (typeof check === "boolean") return check ? null : "no data is allowed here";
    // An earlier build has accepted this schema.
    if (typeof check === "string") return `the schema of the policy is not supported: ${check}`;
    if (isLong) yield;
    return yield* check(document, effort);
  }

  *#checkOf(schema: object, total?: PatternTotal): Steps<SchemaCheckInSteps | string> {
    const check =
      this.#compiled.get(schema) ?? (yield* compiled(this.#state.schemas, schema, total));
    if (total === undefined || typeof check !== "string") this.#compiled.set(schema, check);
    return check;
  }
}

export function isPolicyWrite(write: SingleWrite): boolean {
  return isPolicyPath(write.path) && "value" in write;
}

function isSequential(write: DataWrite): boolean {
  return write.op === "create" && write.isSequential;
}

function governedOf(
  written: readonly CheckedWrite[],
  { history }: Tree,
): { readonly governed: readonly GovernedWrite[]; readonly used: CheckedSchemas["policies"] } {
  const used = new Map<string, CheckedSchemas["policies"][number]>();
  const governed: GovernedWrite[] = [];
  for (const { at, write } of written) {
    const coverage = schemaPolicyOf(history, write.path, isSequential(write));
    if (coverage === null) continue;
    const { path: top, czxid, version, policy } = coverage;
    used.set(top, [top, czxid, version]);
    governed.push({ at, write, top, schemas: policy.schema! });
  }
  return { governed, used: [...used.values()] };
}

function* compiled(
  compiler: SchemaCompiler | null,
  schema: object,
  total: PatternTotal | undefined,
): Steps<SchemaCheckInSteps | string> {
  if (compiler === null) return "this member has no validator";
  if (compiler.compileInSteps !== undefined) return yield* compiler.compileInSteps(schema, total);
  const check = compiler.compile(schema);
  if (typeof check === "string") return check;
  return function* (value) {
    yield;
    return check(value);
  };
}

/** A cut may split a surrogate pair, and keys of a value may have lone surrogates. */
function shortened(message: string): string {
  return message.slice(0, messageUnitsMax).replace(/\p{Surrogate}/gu, "\uFFFD");
}
