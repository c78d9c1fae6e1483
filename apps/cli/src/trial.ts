/**
 * The hub's verdict on a multi, without its effect. The multi gets a last op that always fails, so
 * the hub runs every check of the real write and takes all back. Hubs of all releases do that.
 */
import { type Copse, isCopseError, type MultiOp } from "@copse/client";

/** It is reserved, so it never exists. The audit log shows it as the reason of the failure. */
const never = "/copse/dry-run";

/**
 * @param top is created with its ancestors, as by `restoreSubtree`
 * @throws CopseError as the real write would
 */
export async function tryMulti(copse: Copse, ops: readonly MultiOp[], top?: string): Promise<void> {
  if (ops.length === 0) return;
  const tried = ops.map((op) =>
    op.op === "create" && op.path === top ? { ...op, parents: true } : op,
  );
  try {
    await copse.multi([...tried, { op: "check", path: never }]);
  } catch (error) {
    if (!isCopseError(error, "NO_NODE") || error.index !== ops.length) throw error;
  }
}
