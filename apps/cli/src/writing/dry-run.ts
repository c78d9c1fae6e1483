/**
 * The hub's verdict on a multi, without its effect. The multi gets a last op that always fails, so
 * the hub runs every check of the real write and takes all back. Hubs of all releases do that.
 */
import { type Copse, isCopseError, type MultiOp, type Permission } from "@copse/client";
import { note } from "../terminal/terminal.ts";

/** It is reserved, so it never exists. The audit log shows it as the reason of the failure. */
const never = "/copse/dry-run";

/**
 * @param top is created with its ancestors, as by `restoreSubtree`
 * @throws CopseError as the real write would, unless the caller may only read there
 */
export async function tryMulti(copse: Copse, ops: readonly MultiOp[], top: string): Promise<void> {
  const tried = ops.map((op) =>
    op.op === "create" && op.path === top ? { ...op, parents: true } : op,
  );
  try {
    await rehearse(copse, tried);
  } catch (error) {
    const isDenied = isCopseError(error, "NO_AUTH") && (await isReader(copse, ops, top));
    if (!isDenied && !isCopseError(error, "READ_ONLY")) throw error;
    note(
      `the hub gave no verdict: checking its schemas, quotas and history needs the permission to write ${top}`,
    );
  }
}

/** @throws CopseError as the real write would */
export async function rehearse(copse: Copse, ops: readonly MultiOp[]): Promise<void> {
  if (ops.length === 0) return;
  await copse.multi([...ops, { op: "check", path: never }]).catch((error: unknown) => {
    if (!isCopseError(error, "NO_NODE") || error.index !== ops.length) throw error;
  });
}

/** Ops whose permissions are asked for. */
const askedMax = 20;

/** False for a caller that may write some of it: its real run would fail, and it should know. */
async function isReader(copse: Copse, ops: readonly MultiOp[], top: string): Promise<boolean> {
  const asked = ops
    .slice(0, askedMax)
    .map(({ op, path }) => mayDo(copse, op === "create" || op === "delete" ? op : "write", path));
  return !(await Promise.all([mayDo(copse, "write", top), ...asked])).includes(true);
}

/** False if the hub can't tell. */
export async function mayDo(copse: Copse, perm: Permission, path: string): Promise<boolean> {
  return (await copse.explain(path, perm).catch(() => null))?.allowed === true;
}
