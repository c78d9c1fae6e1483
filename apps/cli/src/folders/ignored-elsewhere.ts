/**
 * The ignored files that a folder's `git status` doesn't see: those behind a link, and those in a
 * submodule or another repository. The repository in which a file really lies decides.
 *
 * Invariant: git starts once for each such repository and level of folders, and never for a folder
 * without links or repositories.
 */
import { type Dirent, existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { failure, git, repositoryOf } from "./git-process.ts";

interface FolderEntry {
  /** With the top before its name. */
  readonly file: string;
  /** Without links. */
  readonly real: string;
  readonly isFolder: boolean;
  /** True for the target of a link, and for the top of a repository. */
  readonly isElsewhere?: boolean;
  /** The repository to ask about it. Null if there is none, or if `git status` has answered. */
  readonly repository: string | null;
  /** The real paths of the folders above it. */
  readonly above: readonly string[];
}

/**
 * @param known the files and folders that are known to be ignored
 * @throws UsageError
 */
export function ignoredElsewhere(top: string, known: ReadonlySet<string>): readonly string[] {
  const found = new Set<string>();
  let level: readonly FolderEntry[] = [entryAt(top)];
  while (level.length > 0) {
    const entries = level.flatMap(entriesIn).filter(({ file }) => !known.has(file));
    const asked = entries.filter(
      ({ real, repository }) => repository !== null && repository !== real,
    );
    for (const repository of new Set(asked.map((entry) => entry.repository!))) {
      const own = asked.filter((entry) => entry.repository === repository);
      for (const { file } of ignoredAmong(own, repository)) found.add(file);
    }
    level = entries.filter(
      ({ file, real, isFolder, above }) => isFolder && !found.has(file) && !above.includes(real),
    );
  }
  return [...found];
}

/** The real paths of the linked folders and the repositories below the top. */
export function foldersElsewhere(top: string, ignored: ReadonlySet<string>): readonly string[] {
  const below = (folder: FolderEntry): string[] =>
    entriesIn(folder)
      .filter((one) => one.isFolder && !ignored.has(one.file) && !one.above.includes(one.real))
      .flatMap((one) => (one.isElsewhere ? [one.real, ...below(one)] : below(one)));
  return below(entryAt(top));
}

function entryAt(top: string): FolderEntry {
  return { file: top, real: realpathSync(top), isFolder: true, repository: null, above: [] };
}

/** Leaves out what can't be read, because `listFolder` reports that. */
function entriesIn(folder: FolderEntry): FolderEntry[] {
  const above = [...folder.above, folder.real];
  const entryOf = (entry: Dirent): FolderEntry[] => {
    const [file, own] = [join(folder.file, entry.name), join(folder.real, entry.name)];
    const isLink = entry.isSymbolicLink();
    if (isLink && !existsSync(own)) return [];
    const real = isLink ? realpathSync(own) : own;
    const isFolder = (isLink ? statSync(real) : entry).isDirectory();
    if (isFolder && entry.name.startsWith(".")) return [];
    const isElsewhere = isLink || (isFolder && existsSync(join(real, ".git")));
    const repository = isElsewhere ? repositoryOf(real) : folder.repository;
    const target = { file, real, isFolder, isElsewhere, repository, above };
    // Git may ignore the link itself, or its target.
    const link = { file, real: own, isFolder: false, repository: folder.repository, above };
    return isElsewhere ? [link, target] : [target];
  };
  try {
    return readdirSync(folder.real, { withFileTypes: true }).flatMap(entryOf);
  } catch {
    return [];
  }
}

function ignoredAmong(entries: readonly FolderEntry[], repository: string): FolderEntry[] {
  // Without the dot, a name that begins with a colon would be a pattern.
  const names = entries.map(({ real }) => `./${relative(repository, real).replaceAll(sep, "/")}`);
  const input = names.map((name) => `${name}\0`).join("");
  const ran = git(repository, ["check-ignore", "-z", "--stdin"], input);
  if (ran.status !== 0 && ran.status !== 1) throw failure(repository, ran);
  const ignored = new Set(String(ran.stdout).split("\0"));
  return entries.filter((_, at) => ignored.has(names[at]!));
}
