/**
 * What the hub and git say about a folder that is to be applied. This file only reads, and `plan`
 * decides.
 */
import { type Copse, isCopseError } from "@copse/client";
import type { HistoryChange } from "@copse/client/history";
import { contentsOf, inBatches } from "@copse/client/internal";
import { absolutePath, relativePath } from "@copse/client/path";
import { readSubtree } from "@copse/client/subtree";
import { UsageError } from "../exit-code.ts";
import {
  type AppliedCommit,
  appliedCommitOf,
  type OwningCommit,
  ownedAmong,
} from "../folders/applied-commit.ts";
import {
  committedBase,
  historyBase,
  isByApply,
  type KnownBase,
  visibleHistory,
} from "../folders/bases.ts";
import { type ComparedFolder, touchedOf, type ZnodePast } from "../folders/drift.ts";
import { isSameValue } from "../folders/file-values.ts";
import { type FolderContent, valuesFor } from "../folders/folder-reading.ts";
import type { CommitOrder, FolderCommit, GitFolder } from "../folders/git-folder.ts";
import type { ApplyFlags } from "./apply-flags.ts";
import { type NestedOwner, nestedOwnersOf } from "./nested-owners.ts";

export interface FolderSource {
  readonly folder: string;
  readonly content: FolderContent;
  readonly git: GitFolder | null;
}

/** The place of a folder in its repository, beside the applied commit. */
export interface CheckoutFacts {
  /** Null if a value is uncommitted. */
  readonly commit: FolderCommit | null;
  readonly order: CommitOrder;
  readonly isShallow: boolean;
  /** False if the applied commit is that of another folder. */
  readonly isOwner: boolean;
}

export interface ApplyFacts {
  readonly folder: string;
  readonly compared: ComparedFolder;
  /** Of the znodes in `compared`, by their whole paths. */
  readonly versions: ReadonlyMap<string, number>;
  /** The hub's zxid before anything was read. */
  readonly zxid: number;
  readonly applied: AppliedCommit | null;
  /** Null outside git. */
  readonly checkout: CheckoutFacts | null;
  readonly nested: readonly NestedOwner[];
  /** The znodes that have no file in the folder, with the commits that last had one. */
  readonly leftovers: readonly (readonly [OwningCommit, paths: readonly string[]])[];
  readonly pasts: ReadonlyMap<string, ZnodePast>;
}

export async function gatherFacts(
  copse: Copse,
  source: FolderSource,
  flags: ApplyFlags,
): Promise<ApplyFacts> {
  const { folder, git } = source;
  const { zxid } = copse;
  const applied = flags.only === undefined ? await appliedCommitOf(copse, flags.to) : null;
  const { compared, versions } = await compareFolder(copse, source, flags);
  const known = {
    folder,
    compared,
    versions,
    zxid,
    applied,
    checkout: git && checkoutOf(git, applied),
  };
  if (flags.only !== undefined) return { ...known, nested: [], leftovers: [], pasts: new Map() };
  const nested = await nestedOwnersOf(copse, compared, git, applied);
  const bases =
    applied === null
      ? deployBasesOf(compared, flags)
      : commitBasesOf(compared, git, applied, nested);
  const pasts = await pastsOf(copse, compared, applied, bases);
  return { ...known, nested, leftovers: leftoversOf(compared, git, applied), pasts };
}

async function compareFolder(
  copse: Copse,
  { folder, content }: FolderSource,
  { to, prune = false }: ApplyFlags,
): Promise<Pick<ApplyFacts, "compared" | "versions">> {
  const live = await readSubtree(copse, to).catch((error: unknown) => {
    if (isCopseError(error, "NO_NODE")) return [];
    throw error;
  });
  const present = new Map(contentsOf(to, live).znodes.map((znode) => [znode.path, znode]));
  const { values, spared } = valuesFor(folder, content, present);
  const isSpared = (path: string): boolean =>
    spared.some((top) => `${path}/`.startsWith(`${top}/`));
  const wanted = new Map([...present].filter(([path]) => isSpared(path)));
  for (const [path, given] of values) {
    const now = present.get(path);
    const was = now?.data ?? null;
    const isSame = given === null || isSameValue(given.data, was, given);
    if (!isSame && path === "." && to === "/")
      throw new UsageError(`${given.file} would be the data of /, which apply does not write`);
    wanted.set(path, { ...now, path, data: isSame ? was : given.data });
  }
  const versions = new Map(live.map(({ path, stat }) => [path, stat.version]));
  return { compared: { to, values, present, wanted, prune }, versions };
}

function checkoutOf(git: GitFolder, applied: AppliedCommit | null): CheckoutFacts {
  const order = applied === null ? "newer" : git.orderTo(applied);
  // A folder that has moved stays the owner.
  const isOwner =
    applied === null ||
    applied.folder === git.prefix ||
    (order === "newer" && !git.hasFolder(applied.folder));
  return { commit: git.committed(), order, isShallow: git.isShallow, isOwner };
}

function leftoversOf(
  { present, values }: ComparedFolder,
  git: GitFolder | null,
  applied: AppliedCommit | null,
): ApplyFacts["leftovers"] {
  const left = [...present].flatMap(([path, { data }]) =>
    data !== null && values.get(path) == null ? path : [],
  );
  return applied === null ? [] : lastOwnersOf(left, git, [applied, ...applied.earlier]);
}

/** Gives each path to the first of the commits that has it. */
function lastOwnersOf(
  paths: readonly string[],
  git: GitFolder | null,
  commits: readonly OwningCommit[],
): ApplyFacts["leftovers"] {
  const left = new Set(paths);
  return commits.flatMap((commit) => {
    const owned = ownedAmong(commit, [...left], git) ?? [];
    for (const path of owned) left.delete(path);
    return owned.length === 0 ? [] : [[commit, owned] as const];
  });
}

/** By path. A missing or null base has to come from the history. */
type KnownBases = ReadonlyMap<string, KnownBase>;

function commitBasesOf(
  compared: ComparedFolder,
  git: GitFolder | null,
  applied: AppliedCommit,
  nested: readonly NestedOwner[],
): KnownBases {
  const { values, present, wanted } = compared;
  const bases = new Map<string, KnownBase>();
  if (git === null) return bases;
  const readFrom = (commit: FolderCommit, paths: readonly string[]): void => {
    const files = git.filesAt(
      commit,
      new Map(paths.map((path) => [path, values.get(path) ?? undefined])),
    );
    for (const path of paths)
      bases.set(path, files && committedBase(files.get(path), wanted.get(path)?.data));
  };
  const foreign = new Set(nested.flatMap(({ paths }) => paths));
  const touched = touchedOf(compared).filter((path) => !foreign.has(path));
  if (touched.length > 0) readFrom(applied, touched);
  const outlived = touched.filter((path) => {
    const base = bases.get(path);
    return base != null && base.state == null && present.get(path)?.data != null;
  });
  for (const [commit, paths] of lastOwnersOf(outlived, git, applied.earlier))
    readFrom(commit, paths);
  return bases;
}

function deployBasesOf(compared: ComparedFolder, { deployed }: ApplyFlags): KnownBases {
  const isKnown = (path: string): boolean => deployed!.has(path) || !compared.present.has(path);
  const known = deployed == null ? [] : touchedOf(compared).filter(isKnown);
  return new Map(known.map((path) => [path, { state: deployed!.get(path) }]));
}

async function pastsOf(
  copse: Copse,
  compared: ComparedFolder,
  applied: AppliedCommit | null,
  known: KnownBases,
): Promise<ApplyFacts["pasts"]> {
  const { to, present } = compared;
  const touched = touchedOf(compared);
  if (touched.length === 0) return new Map();
  const all = (await visibleHistory(copse, to, { scope: "tree", data: false }))?.changes ?? [];
  const isOfData = ({ was, is }: HistoryChange): boolean =>
    was === null || was.version !== is?.version;
  const byPath = Map.groupBy(all.filter(isOfData), ({ path }) => relativePath(to, path));
  const pastOf = async (path: string): Promise<readonly [string, ZnodePast]> => {
    const [base, changes] = [known.get(path) ?? null, byPath.get(path) ?? []];
    // An apply that couldn't store its commit is a base too: a hotfix may have taken it back.
    const hasLater =
      applied !== null && changes.some((one) => isByApply(one) && one.zxid > applied.zxid);
    const bases: KnownBase[] = base === null ? [] : [base];
    if (base === null || hasLater)
      bases.push(
        await historyBase(copse, absolutePath(to, path), changes, present.get(path)?.data),
      );
    return [path, { bases, changes }];
  };
  return new Map(await inBatches(touched, pastOf));
}
