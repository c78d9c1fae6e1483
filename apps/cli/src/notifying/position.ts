/**
 * How far a notifier has posted. It is in a container znode, because those have no history and
 * don't show among the changes. A child keeps the hub from deleting that container.
 */

import { parsed } from "@copse/analysis/kinds";
import { type Copse, CopseError, type Guard, isCopseError } from "@copse/client";

export interface NotifyPosition {
  /** All txns up to this zxid are posted. */
  readonly zxid: number;
  /** A gap of the history up to this zxid is announced. */
  readonly gap: number;
}

/** Returns the stored position, and stores `first` if there is none. @throws CopseError */
export async function positionAt(
  copse: Copse,
  path: string,
  first: NotifyPosition,
  guard: Guard,
): Promise<NotifyPosition> {
  const ops = [
    { op: "create", path, data: JSON.stringify(first), container: true, parents: true },
    { op: "create", path: `${path}/kept`, data: null },
  ] as const;
  const found = await copse.get(path).catch((error: unknown) => {
    if (!isCopseError(error, "NO_NODE")) throw error;
    return copse.multi(ops, { guard }).then(() => null);
  });
  if (found === null) return first;
  const { zxid, gap } = Object(parsed(found.data)) as Partial<NotifyPosition>;
  if (Number.isSafeInteger(zxid) && Number.isSafeInteger(gap)) return { zxid: zxid!, gap: gap! };
  throw new CopseError("SCHEMA", "this is no position: delete it to begin anew", { path });
}
