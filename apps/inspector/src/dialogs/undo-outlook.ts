/**
 * Says before a deletion whether Undo can revert it. The hub can't be asked yet, so this follows
 * its conditions (SPEC.md, V4, V5, V9, V15 and V21).
 *
 * Invariant: it promises an Undo only if it could check each of these conditions.
 */
import type { Copse, Stat } from "@copse/client";
import { history } from "@copse/client/history";
import { inBatches, patiently } from "@copse/client/internal";
import { parentOf } from "@copse/client/path";
import { jobDelayedAt } from "@copse/protocol/layouts";
import { historyBytesOf } from "../changes/history-policy.ts";
import { policyPathOf, schemasAt, type ValueSchema } from "../model/policies.ts";
import { jsonUnitsMax, parsed } from "../parts/kinds.ts";
import { spelledOut } from "../parts/names.ts";
import type { DraftCheck } from "../values/draft-check.ts";

/** What a change counts in a history besides its path, data and reason, with a usual ACL. */
const changeBytes = 320;

export interface DoomedZnode {
  readonly path: string;
  readonly stat: Stat;
  /** The selected znode that it is, or is below. */
  readonly top: string;
}

/** Takes the reason, because a history stores it with each znode. */
export type UndoOutlook = (why: string) => string;

export const uncertain: UndoOutlook = () => "Undo may not be able to restore all of it.";

/** @param znodes the subtrees of siblings */
export async function outlookOf(
  copse: Copse,
  znodes: readonly DoomedZnode[],
  signal: AbortSignal,
): Promise<UndoOutlook> {
  const lasting = znodes.filter(({ stat }) => isLasting(stat));
  const policies = new Map<string, string | null>();
  const topsWithPolicy = new Set<string>();
  const look = async (top: string): Promise<boolean> => {
    policies.set(top, (await history(copse, top, { limit: 1, data: false })).policy);
    const own = await copse.exists(policyPathOf(top));
    if (own !== null) topsWithPolicy.add(top);
    return !own?.numChildren;
  };
  // A subtree may have further policies within it, or a history that this user may not see.
  const tops = [...new Set(lasting.map(({ top }) => top))];
  if ((await inBatches(tops, look, signal).catch(() => [false])).includes(false)) return uncertain;
  const used = [...new Set(policies.values())];
  const rooms = await inBatches(used, (policy) => historyBytesOf(copse, policy), signal);
  if (rooms.every((room) => room === 0))
    return () => "No history is kept, so it is deleted permanently.";
  if (rooms.some((room) => !room)) return uncertain;
  const whyBytesMax = Math.min(
    ...used.map((policy, at) => {
      const own = lasting.filter(({ top }) => policies.get(top) === policy);
      const bytes = own.reduce((sum, { path, stat }) => sum + path.length + stat.dataLength, 0);
      return (rooms[at]! - bytes) / own.length - changeBytes;
    }),
  );
  const tooLarge = "This is too large for its history, so Undo can't restore it.";
  if (whyBytesMax < 0) return () => tooLarge;
  const obstacle =
    orphanIn(znodes) ??
    (await forbiddenIn(copse, lasting, signal)) ??
    (await misfitIn(copse, lasting, topsWithPolicy, signal));
  if (obstacle !== undefined) return () => `Undo can't restore it, because ${obstacle}.`;
  // A container goes with its last child, and a restored znode needs its parent.
  if (!isLasting((await patiently(() => copse.exists(parentOf(tops[0]!))))!)) return uncertain;
  const isWhole = lasting.length + delaysIn(znodes) === znodes.length;
  const rest = isWhole ? "" : ", except for ephemeral, container and TTL znodes";
  return (why) =>
    new Blob([why]).size > whyBytesMax ? tooLarge : `One Undo in Changes restores it${rest}.`;
}

/** An undo restores a delay with its job, but doesn't count it. */
export function delaysIn(znodes: readonly DoomedZnode[]): number {
  const paths = new Set<unknown>(znodes.map(({ path }) => path));
  return znodes.filter(({ path, stat }) => stat.ttl && paths.has(jobDelayedAt(path))).length;
}

function isLasting({ ephemeralOwner, ttl, container }: Stat): boolean {
  return ephemeralOwner === null && ttl === undefined && !container;
}

function orphanIn(znodes: readonly DoomedZnode[]): string | undefined {
  const ending = new Set(znodes.filter(({ stat }) => !isLasting(stat)).map(({ path }) => path));
  const orphan = znodes.find(({ path }) => !ending.has(path) && ending.has(parentOf(path)));
  return (
    orphan && `no history keeps the container or TTL znode ${spelledOut(parentOf(orphan.path))}`
  );
}

async function forbiddenIn(
  copse: Copse,
  znodes: readonly DoomedZnode[],
  signal: AbortSignal,
): Promise<string | undefined> {
  for (const permission of ["write", "read", "create"] as const) {
    const answers = await inBatches(znodes, ({ path }) => copse.explain(path, permission), signal);
    const denied = znodes.find((_, at) => !answers[at]!.allowed);
    if (denied) return `you may not ${permission} ${spelledOut(denied.path)}`;
  }
  return undefined;
}

/** A value may be older than its schema, which also judges what an undo puts back. */
async function misfitIn(
  copse: Copse,
  znodes: readonly DoomedZnode[],
  topsWithPolicy: ReadonlySet<string>,
  signal: AbortSignal,
): Promise<string | undefined> {
  const folder = parentOf(znodes[0]!.top);
  const lookups = new Map(
    [folder, ...topsWithPolicy].map((top) => [top, patiently(() => schemasAt(copse, top))]),
  );
  const checks = new Map<ValueSchema, DraftCheck>();
  const fits = async ({ path, top }: DoomedZnode): Promise<boolean> => {
    const schema = (await (lookups.get(top) ?? lookups.get(folder)!))(path);
    if (schema === null) return true;
    const [{ data, bytes }, { checkFor }] = await Promise.all([
      copse.get(path),
      import("../values/draft-check.ts"),
    ]);
    if (data === null) return bytes === null;
    if (!checks.has(schema)) checks.set(schema, checkFor(schema));
    if (data.length > jsonUnitsMax) throw new Error("too long to be checked in the page");
    return parsed(data) !== undefined && checks.get(schema)!(data) === null;
  };
  const misfit = znodes[(await inBatches(znodes, fits, signal)).indexOf(false)];
  return misfit && `${spelledOut(misfit.path)} doesn't fit its schema`;
}
