/**
 * The writes of an apply: first its schemas with the pending commit, then its values in one txn,
 * and last the commit.
 *
 * Invariant: a znode is written only in the version that the plan has seen, unless drift is
 * overwritten anyway.
 */
import { type Copse, CopseError, isCopseError } from "@copse/client";
import { absolutePath, relativePath } from "@copse/client/path";
import { planRestore, type RestorePlan } from "@copse/client/subtree-restore";
import { HeldError } from "../exit-code.ts";
import {
  appliedCommitOf,
  pendingRecordOf,
  recordPathOf,
  storedRecordOf,
} from "../folders/applied-commit.ts";
import type { FolderContent } from "../folders/folder-reading.ts";
import { note } from "../terminal/terminal.ts";
import { mayDo, rehearse } from "../writing/dry-run.ts";
import {
  type JsonSchema,
  planSchemas,
  type SchemaChanges,
  sendSchemas,
} from "../writing/stored-schemas.ts";
import type { ApplyFlags } from "./apply-flags.ts";
import type { ApplyFacts } from "./facts.ts";
import type { ApplyPlan } from "./plan.ts";

export interface ApplyTxn {
  readonly values: RestorePlan;
  /** Its `paths` name only the schemas. Null if there is nothing to store. */
  readonly schemas: SchemaChanges | null;
  /** The record that `schemas` has, and the record that replaces it after the values. */
  readonly records: readonly [pending: JsonSchema, confirmed: JsonSchema] | null;
}

/** Writes nothing. @throws CopseError, HeldError */
export async function prepareTxn(
  copse: Copse,
  content: FolderContent,
  facts: ApplyFacts,
  plan: ApplyPlan,
  flags: ApplyFlags,
): Promise<ApplyTxn> {
  const values = await valueWrites(copse, facts, plan, flags);
  const { record } = plan;
  const records =
    typeof record === "object" && values.ops.length > 0
      ? ([pendingRecordOf(facts.applied, record, values.ops), { const: record }] as const)
      : null;
  const stored = record === "none" ? undefined : (records?.[0] ?? { const: record });
  const schemas = await changedSchemas(
    copse,
    content,
    record === "unchanged" ? null : stored,
    flags,
  );
  if (
    flags.only === undefined &&
    (await appliedCommitOf(copse, flags.to))?.commit !== facts.applied?.commit
  )
    throw new HeldError("nothing was applied, because another apply was faster: run it again");
  return { values, schemas, records };
}

/**
 * The schemas go first, because a txn is judged by the policies before it.
 * @param write returns false if it has written no values
 */
export async function sendTxn(
  copse: Copse,
  to: string,
  { schemas, records }: ApplyTxn,
  write: () => Promise<boolean>,
): Promise<boolean> {
  if (schemas === null) return write();
  const stored = await sendSchemas(schemas, (ops) => copse.multi(ops));
  let isWritten = false;
  try {
    isWritten = await write();
  } catch (error) {
    // The values may have been written, and the history can then confirm the commit.
    if (isCopseError(error) && error.outcome === "unknown") isWritten = true;
    throw error;
  } finally {
    if (!isWritten)
      await stored.revert().catch(() => {
        if (schemas.paths.length > 0) note(`the new schemas stay: ${schemas.paths.join(", ")}`);
      });
  }
  if (isWritten && records !== null) await confirmCommit(copse, to, ...records);
  return isWritten;
}

/** Leaves the record of a later apply as it is. */
async function confirmCommit(
  copse: Copse,
  to: string,
  pending: JsonSchema,
  confirmed: JsonSchema,
): Promise<void> {
  const changes = await planSchemas(copse, new Map([[recordPathOf(to), confirmed]]));
  if (JSON.stringify(await storedRecordOf(copse, to)) !== JSON.stringify(pending)) return;
  await sendSchemas(changes, (ops) => copse.multi(ops)).catch((error: unknown) => {
    if (!(error instanceof HeldError)) throw error;
  });
}

/** @throws CopseError BAD_VERSION if a znode has changed since it was compared */
async function valueWrites(
  copse: Copse,
  { compared: { to, values, prune }, versions }: ApplyFacts,
  { wanted }: ApplyPlan,
  { onDrift }: ApplyFlags,
): Promise<RestorePlan> {
  const depthOf = (path: string): number => (path === "." ? 0 : path.split("/").length);
  const ordered = [...wanted.values()].sort((a, b) => depthOf(a.path) - depthOf(b.path));
  const planned = await planRestore(copse, to, ordered, { deletes: prune });
  // Another client may have changed data that the folder does not specify.
  const isSpecified = (path: string): boolean => values.get(relativePath(to, path)) != null;
  const ops = planned.ops.filter(({ op, path }) => op !== "set" || isSpecified(path));
  for (const op of onDrift === "overwrite" ? [] : ops)
    if (versions.get(op.path) !== ("version" in op ? op.version : undefined))
      throw new CopseError("BAD_VERSION", "it was changed meanwhile: run apply again", {
        path: op.path,
      });
  return { ...planned, changed: planned.changed.filter(isSpecified), ops };
}

/**
 * @param record null leaves the record as it is, and undefined removes it
 * @throws CopseError NO_AUTH if a schema can't be stored, except in a reader's dry run
 */
async function changedSchemas(
  copse: Copse,
  { schemas }: FolderContent,
  record: JsonSchema | null | undefined,
  { to, dryRun }: ApplyFlags,
): Promise<SchemaChanges | null> {
  const wanted = new Map(
    [...schemas].map(([path, { schema }]) => [absolutePath(to, path), schema]),
  );
  const rehearsed = (changes: SchemaChanges): Promise<SchemaChanges> =>
    sendSchemas(changes, (ops) => rehearse(copse, ops));
  const isDenied = (error: unknown): boolean =>
    isCopseError(error, "NO_AUTH") || isCopseError(error, "READ_ONLY");
  const isReadersRun = async (): Promise<boolean> =>
    dryRun === true && !(await mayDo(copse, "write", to));
  if (record !== null)
    try {
      const all = new Map<string, JsonSchema | undefined>([...wanted, [recordPathOf(to), record]]);
      const changes = await rehearsed(await planSchemas(copse, all));
      return { ...changes, paths: changes.paths.filter((path) => path !== recordPathOf(to)) };
    } catch (error) {
      if (!isDenied(error) && !isCopseError(error, "BAD_ARGUMENTS")) throw error;
      const why = isDenied(error)
        ? `only an admin or a deployer of ${to} may store it`
        : (error as Error).message;
      if (!(await isReadersRun()))
        note(
          `the hub ${record === undefined ? "keeps its applied commit" : "doesn't remember this commit"}: ${why}`,
        );
    }
  const changes = await planSchemas(copse, wanted);
  if (changes.paths.length === 0) return null;
  return rehearsed(changes).catch(async (error: unknown) => {
    if (!isDenied(error)) throw error;
    if (await isReadersRun()) return changes;
    throw new CopseError(
      "NO_AUTH",
      `nothing was applied, because only a deployer or an admin may store the folder's schema of ${changes.paths.join(", ")}`,
    );
  });
}
