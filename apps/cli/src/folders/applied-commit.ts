/**
 * The commit that was last applied to a subtree. The hub keeps it among the subtree's schemas, as
 * the `const` of a znode that never exists. So a deployer may write it, the subtree's readers may
 * read it, it is no value, and members of every release store it.
 *
 * Invariant: a commit counts from the txn of its values on. A deployer's txn can't hold both
 * schemas and values, so the record goes first, and names a znode that this txn will change. While
 * that znode is unchanged, as during a rollout or after a crash, the previous commit counts.
 */
import { type Copse, isCopseError, type MultiOp } from "@copse/client";
import { joinPath, parentOf, relativePath } from "@copse/client/path";
import { isFields } from "@copse/protocol/layouts";
import { type JsonSchema, recordName, schemaPlaceOf } from "../writing/stored-schemas.ts";
import type { FolderCommit } from "./git-folder.ts";

export interface AppliedCommit extends FolderCommit {
  /** The hub's zxid just before that apply. */
  readonly zxid: number;
  /** The last commits of the repository's other folders that go to this subtree, newest first. */
  readonly others: readonly FolderCommit[];
}

const otherFoldersMax = 8;

export function recordPathOf(to: string): string {
  return joinPath(to, recordName);
}

export async function appliedCommitOf(copse: Copse, to: string): Promise<AppliedCommit | null> {
  const path = recordPathOf(to);
  const place = await schemaPlaceOf(copse, path);
  const schema = place.policy?.settings?.schema?.[relativePath(place.top, path)];
  const record = isFields(schema) ? schema["const"] : null;
  if (!isFields(record)) return null;
  const { witness, stamp, previous } = record;
  const isPending = typeof witness === "string" && (await stampOf(copse, witness)) === stamp;
  return commitIn(isPending ? previous : record);
}

/** @param ops of the txn with which the commit begins to count */
export async function recordOf(
  copse: Copse,
  commit: FolderCommit,
  previous: AppliedCommit | null,
  ops: readonly MultiOp[],
): Promise<JsonSchema> {
  const others = (previous === null ? [] : [previous, ...previous.others])
    .filter(({ folder }) => folder !== commit.folder)
    .slice(0, otherFoldersMax)
    .map((one) => ({ commit: one.commit, folder: one.folder }));
  const record = { ...commit, zxid: copse.zxid, ...(others.length > 0 && { others }) };
  // Other clients create and delete children more often than they set this very znode.
  const op = ops.find((one) => one.op === "set") ?? ops[0];
  if (op === undefined) return { const: record };
  let witness = op.op === "set" ? op.path : parentOf(op.path);
  // The parent of the top may be hidden.
  if (op.op === "create" && (await stampOf(copse, witness)) === "missing") witness = op.path;
  return { const: { ...record, witness, stamp: await stampOf(copse, witness), previous } };
}

async function stampOf(copse: Copse, path: string): Promise<string> {
  const stat = await copse.exists(path).catch((error: unknown) => {
    if (isCopseError(error, "NO_AUTH")) return null;
    throw error;
  });
  return stat === null ? "missing" : `${stat.mzxid} ${stat.cversion}`;
}

function commitIn(record: unknown): AppliedCommit | null {
  const own = folderCommitIn(record);
  if (own === null || !isFields(record)) return null;
  const { zxid, others } = record;
  const listed = Array.isArray(others) ? others.slice(0, otherFoldersMax) : [];
  if (typeof zxid !== "number") return null;
  return { ...own, zxid, others: listed.flatMap((one) => folderCommitIn(one) ?? []) };
}

/** The record is untrusted, and its fields become arguments of git. */
function folderCommitIn(record: unknown): FolderCommit | null {
  if (!isFields(record)) return null;
  const { commit, folder } = record;
  if (typeof commit !== "string" || !/^[\da-f]{40,64}$/.test(commit)) return null;
  if (typeof folder !== "string" || /\p{Cc}/u.test(folder)) return null;
  return { commit, folder };
}
