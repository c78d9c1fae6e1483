/**
 * The commit that was last applied to a subtree. The hub keeps it among the subtree's schemas, as
 * the `const` of a znode that never exists. So a deployer may write it, the subtree's readers may
 * read it, it is no value, and members of every release store it.
 *
 * Invariant: only the txn of its own values makes a commit count. A deployer's txn can't hold both
 * schemas and values, so the commit is first stored as `next`, and replaces the record after that
 * txn. If `apply` dies in between, `next` counts only if the history shows that very txn.
 */
import { hash } from "node:crypto";
import { type Copse, isCopseError, type MultiOp } from "@copse/client";
import { joinPath, relativePath } from "@copse/client/path";
import { isFields } from "@copse/protocol/layouts";
import { type JsonSchema, recordName, schemaPlaceOf } from "../writing/stored-schemas.ts";
import { type ComparedData, isByApply, keeperName, stateOf, visibleHistory } from "./bases.ts";
import type { FolderCommit, GitFolder } from "./git-folder.ts";

export interface OwningCommit extends FolderCommit {
  /** Short hashes of the paths of its values, for callers whose clone lacks the commit. */
  readonly znodes?: string;
}

export interface AppliedCommit extends OwningCommit {
  /** The hub's zxid just before that apply. */
  readonly zxid: number;
  /** For znodes that have outlived their files: the last commits that had them, newest first. */
  readonly earlier: readonly OwningCommit[];
  /** True if only the history says that it counts. Never stored. */
  readonly isUnconfirmed?: true;
}

/** The record shares 65 536 characters with the schemas. */
export const [earlierCommitsMax, hashedPathsMax] = [16, 256];
const hashUnits = 6;

export function recordPathOf(to: string): string {
  return joinPath(to, recordName);
}

export async function storedRecordOf(copse: Copse, to: string): Promise<JsonSchema | undefined> {
  const path = recordPathOf(to);
  const place = await schemaPlaceOf(copse, path);
  return place.policy?.settings?.schema?.[relativePath(place.top, path)];
}

export async function appliedCommitOf(copse: Copse, to: string): Promise<AppliedCommit | null> {
  return commitOfRecord(copse, to, await storedRecordOf(copse, to));
}

export async function commitOfRecord(
  copse: Copse,
  to: string,
  schema: unknown,
): Promise<AppliedCommit | null> {
  const record = isFields(schema) ? schema["const"] : null;
  if (!isFields(record)) return null;
  const { next, txn, witness, stamp, previous } = record;
  const pending = commitIn(next);
  if (pending !== null && (await hasTxn(copse, to, pending.zxid, txn)))
    return { ...pending, isUnconfirmed: true };
  // A record of 0.17 names a znode that its txn was to change.
  const isPending = typeof witness === "string" && (await stampOf(copse, witness)) === stamp;
  return commitIn(isPending ? previous : record);
}

/** The record for the time until `ops` are written. */
export function pendingRecordOf(
  applied: AppliedCommit | null,
  next: AppliedCommit,
  ops: readonly MultiOp[],
): JsonSchema {
  const txn = hashOfTxn(ops.map((op) => [op.path, "data" in op ? op.data : undefined]));
  return { const: { ...commitIn(applied), next, txn } };
}

export function hashesOf(paths: readonly string[]): string {
  return paths.map(shortHashOf).join(" ");
}

/** The paths, below a commit's top, that have a file in that commit. Null if that is unknown. */
export function ownedAmong(
  owner: OwningCommit,
  paths: readonly string[],
  git: GitFolder | null,
): readonly string[] | null {
  const { znodes } = owner;
  if (znodes !== undefined || paths.length === 0)
    return paths.filter((path) => znodes!.includes(shortHashOf(path)));
  const files = git?.filesAt(owner, new Map(paths.map((path) => [path, undefined])));
  return files ? paths.filter((path) => files.get(path) != null) : null;
}

function shortHashOf(text: string): string {
  return hash("sha256", text, "base64url").slice(0, hashUnits);
}

function hashOfTxn(writes: readonly (readonly [path: string, ComparedData])[]): string {
  const lines = writes.map(
    ([path, data]) => `${path} ${data == null ? data : hash("sha256", data)}`,
  );
  return shortHashOf(lines.sort().join("\n"));
}

async function hasTxn(copse: Copse, to: string, since: number, txn: unknown): Promise<boolean> {
  const { changes = [] } = (await visibleHistory(copse, to, { scope: "tree", since })) ?? {};
  const own = changes.filter((change) => isByApply(change) || change.by.name === keeperName);
  return Map.groupBy(own, ({ zxid }) => zxid)
    .values()
    .some((all) => hashOfTxn(all.map(({ path, is }) => [path, stateOf(is)])) === txn);
}

async function stampOf(copse: Copse, path: string): Promise<string> {
  const stat = await copse.exists(path).catch((error: unknown) => {
    if (isCopseError(error, "NO_AUTH")) return null;
    throw error;
  });
  return stat === null ? "missing" : `${stat.mzxid} ${stat.cversion}`;
}

/** Leaves out all fields that this release doesn't store. */
export function commitIn(record: unknown): AppliedCommit | null {
  const own = owningCommitIn(record);
  if (own === null || !isFields(record)) return null;
  const { zxid, earlier } = record;
  const listed = Array.isArray(earlier) ? earlier.slice(0, earlierCommitsMax) : [];
  if (typeof zxid !== "number") return null;
  return { ...own, zxid, earlier: listed.flatMap((one) => owningCommitIn(one) ?? []) };
}

/** The record is untrusted, and its fields become arguments of git. */
function owningCommitIn(record: unknown): OwningCommit | null {
  if (!isFields(record)) return null;
  const { commit, folder, tree, time, znodes } = record;
  const isId = (id: unknown): id is string => typeof id === "string" && /^[\da-f]{40,64}$/.test(id);
  if (!isId(commit) || typeof folder !== "string" || /\p{Cc}/u.test(folder)) return null;
  return {
    commit,
    folder,
    ...(isId(tree) && { tree }),
    ...(typeof time === "number" && { time }),
    ...(typeof znodes === "string" && { znodes }),
  };
}
