/**
 * Decides what an apply does. It is pure: `facts` reads, and `txn` writes.
 *
 * Two questions are separate. `--force` answers whether this folder and this commit may be the
 * source of the znodes, and `--on-drift` what happens to changes by hand.
 *
 * Invariant: the applied commit moves back or aside only with `--force` or `--on-drift overwrite`.
 */
import { absolutePath } from "@copse/client/path";
import { halvedFlags, hasFlags, jsonIn, replacementMistakes } from "@copse/protocol/layouts";
import { HeldError, UsageError } from "../exit-code.ts";
import {
  type AppliedCommit,
  commitIn,
  earlierCommitsMax,
  hashedPathsMax,
  hashesOf,
  recordPathOf,
} from "../folders/applied-commit.ts";
import {
  type ComparedFolder,
  type Drift,
  driftOf,
  keepingDrift,
  touchedOf,
  type ZnodesByPath,
} from "../folders/drift.ts";
import type { FolderCommit } from "../folders/git-folder.ts";
import { shellWord } from "../terminal/terminal.ts";
import type { ApplyFlags } from "./apply-flags.ts";
import type { ApplyFacts } from "./facts.ts";

export interface ApplyPlan {
  /** For the user, also before a refusal. */
  readonly notes: readonly string[];
  readonly refusal: Error | null;
  /** Why a real run would stop. A pull request may be behind its branch, so a dry run goes on. */
  readonly outdated: string | null;
  /** With `prune`, all other znodes are deleted. */
  readonly wanted: ZnodesByPath;
  readonly hasDrift: boolean;
  /** True if a value has keys of its file beside changes by hand. */
  readonly isMixed: boolean;
  /** What the hub remembers afterwards. */
  readonly record: AppliedCommit | "unchanged" | "none";
}

export function planApply(facts: ApplyFacts, flags: ApplyFlags): ApplyPlan {
  const { compared, applied, checkout, folder } = facts;
  const { to, onDrift = "fail", dryRun = false } = flags;
  const isForced = flags.force === true || onDrift === "overwrite";
  const foreign = isForced ? null : whyForeign(facts, flags);
  const outdated = isForced ? null : whyOutdated(facts, flags);
  const drifted = foreign === null ? driftOf(compared, facts.pasts) : [];
  const wanted = onDrift === "keep" ? keepingDrift(compared, drifted) : compared.wanted;
  const touched = touchedOf({ ...compared, wanted });
  const deleted = new Set(touched.filter((path) => !wanted.has(path)));
  const held =
    foreign ??
    (dryRun ? null : outdated) ??
    whyDrifted(drifted, facts, flags) ??
    whyFlagsBreak({ ...compared, wanted }, touched);
  const isEmpty = [...compared.values.values()].every((given) => given === null);
  let refusal: Error | null = held === null ? null : new HeldError(`nothing was applied${held}`);
  if (isEmpty && deleted.size > 0 && flags.allowEmpty !== true)
    refusal ??= new UsageError(
      `${folder} has no values, so --prune would delete ${deleted.size} znodes; pass --allow-empty if that is intended`,
    );
  const record = recordAfter(facts, flags, touched.length > 0, deleted);
  const notes = drifted.flatMap(({ lines }) => lines);
  if (onDrift !== "overwrite" && drifted.some(({ isDeleted }) => isDeleted))
    notes.push("to accept a deletion, delete the znode's file: an export keeps it");
  if (refusal === null && drifted.length > 0)
    notes.push(`${onDrift === "keep" ? "keeping" : "overwriting"} ${countOf(drifted)}`);
  if (
    refusal === null &&
    applied !== null &&
    !checkout?.commit &&
    record === "unchanged" &&
    touched.length > 0
  )
    notes.push(`the folder has uncommitted values, so this counts as a change by hand of ${to}`);
  const isMixed = onDrift === "keep" && drifted.some(({ merged }) => merged);
  return { notes, refusal, outdated, wanted, hasDrift: drifted.length > 0, isMixed, record };
}

/** This result, like those of the next three functions, continues "nothing was applied". */
function whyForeign(
  { applied, checkout, nested, folder }: ApplyFacts,
  flags: ApplyFlags,
): string | null {
  const { to } = flags;
  const [other] =
    applied !== null && checkout?.isOwner !== true ? [{ top: to, applied, paths: ["."] }] : nested;
  if (other === undefined) return null;
  const owner = `the folder ${other.applied.folder || "./"} of commit ${shortIdOf(other.applied)}`;
  const own = checkout === null ? `, and git doesn't know ${folder}` : "";
  const place = other.top === to ? own : `, which is applied to ${other.top}`;
  return `, because ${absolutePath(to, other.paths[0]!)} belongs to ${owner}${place}. Make your change there. To give the znodes to ${folder} instead, ${remedyFor(other.top, flags)}`;
}

function whyOutdated({ applied, checkout }: ApplyFacts, flags: ApplyFlags): string | null {
  if (applied === null || checkout?.order !== "outdated") return null;
  const commit = `the applied commit ${shortIdOf(applied)}`;
  return checkout.isShallow
    ? `: this clone is shallow, and doesn't reach back to ${commit}. Run git fetch --unshallow, or give actions/checkout fetch-depth: 0`
    : `: this commit doesn't descend from ${commit}, so it may revert newer changes. Pull or merge that commit. After a rollback, a squash or a force-push, ${remedyFor(flags.to, flags)}`;
}

function whyDrifted(
  drifted: readonly Drift[],
  { applied, checkout, folder }: ApplyFacts,
  { to, dryRun, onDrift = "fail" }: ApplyFlags,
): string | null {
  if (drifted.length === 0 || onDrift !== "fail") return null;
  // An export would overwrite the pull request that this run is about.
  if (dryRun === true && applied === null && checkout !== null)
    return `. The hub has no applied commit for ${to} yet, so your own changes may look like drift. Apply your main branch once with a deployer's token, and run this again`;
  return `. Commit ${countOf(drifted)} (by hand, or with copse export ${shellWord(to)} --dir ${shellWord(folder)}, which overwrites your unapplied commits), or pass --on-drift overwrite or keep`;
}

function whyFlagsBreak(
  { to, present, wanted }: ComparedFolder,
  touched: readonly string[],
): string | null {
  for (const path of touched) {
    const [before, after] = [present.get(path)?.data, wanted.get(path)?.data];
    if (typeof before !== "string" || typeof after !== "string") continue;
    const [at, held] = [absolutePath(to, path), jsonIn(before) ?? null];
    const stored = { data: before, stat: { dataLength: Buffer.byteLength(before) } };
    const [fault] = [
      ...(hasFlags(at, held) ? replacementMistakes(at, stored, after) : []),
      ...halvedFlags(jsonIn(after), held).map((text) => `in ${at}, ${text}`),
    ];
    if (fault !== undefined)
      return `: ${fault}. If you mean that, first store the value with copse set --force`;
  }
  return null;
}

/** How to overrule the commit that is applied to `top`. `startHub` has no `--force`. */
function remedyFor(top: string, { deployed }: ApplyFlags): string {
  return deployed === undefined
    ? "pass --force, which still protects changes by hand"
    : `run copse schema remove ${shellWord(recordPathOf(top))}, and start the app again`;
}

function recordAfter(
  facts: ApplyFacts,
  { force, deployed }: ApplyFlags,
  hasWrites: boolean,
  deleted: ReadonlySet<string>,
): ApplyPlan["record"] {
  const { applied, checkout, nested, zxid } = facts;
  // A new owner without a commit leaves the subtree without an owner.
  if (!checkout?.commit)
    return force && applied !== null && !checkout?.isOwner ? "none" : "unchanged";
  const { commit, order, isOwner } = checkout;
  if (applied === null)
    return deployed === undefined ? recordFor(commit, facts, deleted) : "unchanged";
  const isDue = hasWrites || nested.length > 0 || applied.isUnconfirmed === true;
  if (order === "equal" && isOwner) return isDue ? { ...commitIn(applied)!, zxid } : "unchanged";
  const isStored = (["commit", "folder", "tree"] as const).every(
    (key) => applied[key] === commit[key],
  );
  return isStored && !isDue ? "unchanged" : recordFor(commit, facts, deleted);
}

/** @param deleted by this apply, below its top */
function recordFor(
  commit: FolderCommit,
  { compared, leftovers, zxid }: ApplyFacts,
  deleted: ReadonlySet<string>,
): AppliedCommit {
  const own = [...compared.values].flatMap(([path, given]) => (given === null ? [] : path));
  const earlier = leftovers.flatMap(([{ commit, folder, tree }, paths]) => {
    const staying = paths.filter((path) => !deleted.has(path)).slice(0, hashedPathsMax);
    return staying.length === 0
      ? []
      : { commit, folder, ...(tree && { tree }), znodes: hashesOf(staying) };
  });
  const znodes = own.length <= hashedPathsMax && { znodes: hashesOf(own) };
  return { ...commit, ...znodes, zxid, earlier: earlier.slice(0, earlierCommitsMax) };
}

function countOf({ length }: readonly Drift[]): string {
  return length === 1 ? "this change" : `these ${length} changes`;
}

function shortIdOf({ commit }: FolderCommit): string {
  return commit.slice(0, 12);
}
