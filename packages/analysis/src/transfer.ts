/**
 * Export and import of a subtree, for the command and the inspector. A copy is one after the other.
 *
 * Invariant: each znode that is written gets its ACL, its default ACL and its sequence counter,
 * unless the caller leaves them out.
 */
import { type Copse, CopseError, isCopseError } from "@copse/client";
import { inBatches, patiently } from "@copse/client/internal";
import { absolutePath, relativePath } from "@copse/client/path";
import {
  type CarriedZnode,
  carrySubtree,
  raiseCounter,
  type SubtreeContents,
  type WriteSubtreeOptions,
  type Written,
  withAcls,
  writeSubtree,
} from "@copse/client/subtree";
import { formatSubtree, isSalted, type SubtreeText } from "@copse/client/subtree-text";
import { hasSchema, type LeftBehind, leftBehind, type SchemaLookup } from "./left-behind.ts";

/** @throws CopseError NO_NODE; NO_AUTH with the path that may not be read whole */
export async function readExport(
  copse: Copse,
  path: string,
  {
    ephemerals = false,
    acls = true,
  }: { readonly ephemerals?: boolean; readonly acls?: boolean } = {},
): Promise<SubtreeContents> {
  const carried = await carrySubtree(copse, path, { ephemerals });
  return acls ? { ...carried, znodes: await withAcls(copse, path, carried.znodes) } : carried;
}

/** The lines of an export, and the settings that they lack. */
export async function formatExport(
  copse: Copse,
  path: string,
  znodes: readonly CarriedZnode[],
  schemaFor: SchemaLookup,
): Promise<{ readonly lines: Iterable<string>; readonly left: LeftBehind }> {
  const left = await leftBehind(copse, path, null, znodes, schemaFor);
  const hadSchema = left.schema && relativePath(path, left.schema);
  return { lines: formatSubtree(znodes, await saltOf(copse), hadSchema), left };
}

/** Returns a path that had a schema where it was exported, and has none below `top`. */
export async function uncheckedPathOf(
  copse: Copse,
  top: string,
  { hadSchema }: SubtreeText,
  schemaFor: SchemaLookup,
): Promise<string | undefined> {
  const path = hadSchema && absolutePath(top, hadSchema);
  return path && !(await hasSchema(copse, path, schemaFor)) ? path : undefined;
}

/**
 * Says if a znode would not end with its source: an overwrite is a `set`, and a hub with an older
 * format ignores `mtime`. The refusal of a trial shows the stat that a new znode would get.
 */
export async function ttlWarningOf(
  copse: Copse,
  top: string,
  znodes: readonly CarriedZnode[],
  mayOverwrite: boolean,
  spell: (path: string) => string = String,
): Promise<string | null> {
  const isTimed = ({ kind }: CarriedZnode): boolean => kind?.mtime !== undefined;
  const asked = znodes.filter((one) => !one.isEphemeral && (mayOverwrite || isTimed(one)));
  const stats = await inBatches(asked, ({ path }) =>
    copse.exists(absolutePath(top, path)).catch((error: unknown) => {
      if (!isCopseError(error, "NO_AUTH")) throw error;
    }),
  );
  const kept = asked.find(
    ({ kind }, at) => mayOverwrite && stats[at] && (stats[at].ttl ?? kind?.ttl),
  );
  const overwritten = kept
    ? `an existing znode doesn't get the TTL or delay of its source, and overwriting restarts its own, as at ${spell(absolutePath(top, kept.path))}`
    : null;
  const znode = asked.find((one, at) => stats[at] === null && isTimed(one));
  if (znode === undefined) return overwritten;
  const path = absolutePath(top, znode.path);
  const ops = [
    { op: "create", path, data: znode.data, ttl: 1, mtime: 0, parents: true },
    { op: "check", path, version: 1 },
  ] as const;
  const trial = () => copse.multi(ops, { why: "a dry run, which changes nothing" });
  const error: unknown = await patiently(trial).catch((refusal) => refusal);
  if (!isCopseError(error) || error.retryable) throw error;
  return error.stat?.mtime
    ? `the hub has an older format, so TTLs and the delays of jobs begin again, as at ${spell(path)}${overwritten ? `; ${overwritten}` : ""}`
    : overwritten;
}

async function saltOf(copse: Copse): Promise<string> {
  return (await patiently(() => copse.ensemble())).salt ?? "";
}

/** @throws CopseError INVALID_ACL */
export async function refuseForeignPasswords(
  copse: Copse,
  { znodes, salt }: SubtreeText,
): Promise<void> {
  const salted = znodes.find(({ kind, defaultAcl }) =>
    [...(kind?.acl ?? []), ...(defaultAcl ?? [])].some(isSalted),
  );
  if (salted === undefined || salt === null || [salt, ""].includes(await saltOf(copse))) return;
  throw new CopseError(
    "INVALID_ACL",
    "its ACL names a password of another cluster, which no client could prove here; pass --no-acls to copse import, and set the ACLs again",
    { path: salted.path },
  );
}

/** Only an admin may give a counter its number. Others have to use up the numbers before it. */
export async function maySetCounters(copse: Copse): Promise<boolean> {
  return (await copse.standing()).isAdmin;
}

/**
 * `from` is the number of znodes that an earlier attempt has written. They only get their counters.
 * @throws CopseError
 */
export async function writeImport(
  copse: Copse,
  top: string,
  znodes: readonly CarriedZnode[],
  {
    counters = true,
    from = 0,
    ...options
  }: Omit<WriteSubtreeOptions, "overwritesAcls"> & { readonly from?: number },
): Promise<Written> {
  const counted = znodes.filter(({ counter = 0, isEphemeral }) => counter > 0 && !isEphemeral);
  const isDirect = counters && counted.length > 0 && (await maySetCounters(copse));
  const terms = { ...options, overwritesAcls: true, counters: isDirect };
  const totals = await writeSubtree(copse, top, znodes.slice(from), terms);
  // A folder that was skipped may have got children with higher numbers than its own.
  if (counters && !options.dryRun && (!isDirect || totals.skipped + from > 0))
    await inBatches(
      counted,
      ({ path, counter, kind }) =>
        raiseCounter(copse, absolutePath(top, path), counter!, options.signal).catch((error) => {
          // Its TTL may have run out.
          if (kind?.ttl === undefined || !isCopseError(error, "NO_NODE")) throw error;
        }),
      options.signal,
    );
  return totals;
}
