/**
 * Writes a subtree into a folder. Files that exist keep their name and format, and stay as they are
 * if they have the value. All names are checked before the first file is written.
 */

import { existsSync, lstatSync, mkdirSync, realpathSync, rmSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { nameOf } from "@copse/client/path";
import type { CarriedZnode } from "@copse/client/subtree";
import { HeldError, UsageError } from "../exit-code.ts";
import { bytesOf } from "../files/text-files.ts";
import { replaceFile } from "../files/whole-files.ts";
import {
  contentFor,
  type FileData,
  isSameValue,
  refuseStandIn,
  usualEndingOf,
} from "./file-values.ts";
import {
  type FolderListing,
  fileNameOf,
  folderNameOf,
  listFolder,
  placeholder,
  type ValueFile,
} from "./folder-listing.ts";

const nameBytesMax = 255;
const pathBytesMax = process.platform === "linux" ? 4_095 : 1_023;
/** The usual file systems of macOS and Windows ignore the case of letters. */
const keyOf = (file: string): string =>
  process.platform === "linux" ? file : file.normalize().toLowerCase();

interface FolderPlan {
  readonly removed: string[];
  /** By the znode's path. */
  readonly folders: Map<string, string>;
  readonly written: Map<string, Buffer>;
  /** The wanted content of symbolic links. */
  readonly links: Map<string, Buffer>;
  /** The znode of each file and folder. */
  readonly owners: Map<string, string>;
  readonly remarks: string[];
}

/**
 * @param znodes parents first; an ancestor may be missing
 * @param lossOf the reason and the remedy if nothing could bring this file back, or else null
 * @returns remarks for the user
 * @throws UsageError, HeldError
 */
export async function writeFolder(
  top: string,
  znodes: readonly CarriedZnode[],
  lossOf: (file: string) => string | null,
): Promise<readonly string[]> {
  const listing = existsSync(top)
    ? listFolder(top, new Set(znodes.map(({ path }) => path)))
    : { files: new Map(), folders: new Map(), schemas: new Map(), skipped: [], formerPaths: [] };
  refuseSharedFiles(listing, znodes);
  const { removed, folders, written, links, remarks } = planOf(top, listing, znodes);
  const relinked = [...links].filter(([file, bytes]) => !bytesOf(file).equals(bytes));
  const edited = [...removed, ...written.keys(), ...relinked.map(([file]) => file)].filter(
    (file) => basename(file) !== placeholder && lossOf(file) !== null,
  );
  if (edited.length > 0)
    throw new HeldError(
      `nothing was written, because ${edited[0]}${edited.length > 1 ? ` and ${edited.length - 1} more files have` : " has"} ${lossOf(edited[0]!)}`,
    );
  for (const file of removed) rmSync(file, { force: true });
  for (const folder of folders.values()) mkdirSync(folder, { recursive: true });
  for (const [file, bytes] of written) await replaceFile(file, bytes);
  // The target of a link may be the file of another znode, or outside the folder.
  for (const [file, bytes] of links) {
    if (existsSync(file) && bytesOf(file).equals(bytes)) continue;
    rmSync(file);
    await replaceFile(file, bytes);
    remarks.push(`a file replaces the link ${file}`);
  }
  return remarks;
}

/** Through a link to a folder, two znodes have one file, so one value would replace the other. */
function refuseSharedFiles(listing: FolderListing, znodes: readonly CarriedZnode[]): void {
  const real = new Map([...listing.folders].map(([path, at]) => [path, realpathSync(at)]));
  const folderOf = (path: string): string => real.get(path) ?? placeOf(path);
  const placeOf = (path: string): string => `${folderOf(parentOf(path))}/${nameOf(path)}`;
  if (new Set(real.values()).size === real.size) return;
  const owners = new Map<string, CarriedZnode>();
  for (const znode of znodes) {
    const { path, data } = znode;
    const file = listing.files.get(path);
    const isInside = file !== undefined && basename(file.file).startsWith(".");
    const place = isInside ? `${folderOf(path)}/.` : placeOf(path);
    const other = owners.get(place) ?? znode;
    owners.set(place, other);
    if (data === null ? other.data !== null : !isSameValue(data, other.data, { ending: ".json" }))
      throw new UsageError(
        `nothing was written, because ${other.path} and ${path} differ, but a link to a folder gives them one file: replace the link with a copy`,
      );
  }
}

function planOf(top: string, listing: FolderListing, znodes: readonly CarriedZnode[]): FolderPlan {
  const plan: FolderPlan = {
    removed: [],
    folders: new Map([[".", top]]),
    written: new Map(),
    links: new Map(),
    owners: new Map(),
    remarks: [],
  };
  const claim = (file: string, path: string): string => {
    const other = plan.owners.get(keyOf(file)) ?? path;
    const why = other === path ? faultOfName(file) : `the znode ${other} has the same file`;
    if (why !== null) throw new UsageError(`nothing was written, because of ${path}: ${why}`);
    plan.owners.set(keyOf(file), path);
    return file;
  };
  const folderOf = (path: string): string => {
    const known = plan.folders.get(path);
    if (known !== undefined) return known;
    const usual = join(folderOf(parentOf(path)), folderNameOf(nameOf(path)));
    const folder = claim(listing.folders.get(path) ?? usual, path);
    plan.folders.set(path, folder);
    return folder;
  };
  const paths = new Set(znodes.map(({ path }) => path));
  const parents = new Set<string>();
  for (const path of paths)
    for (let at = path; at !== "." && !parents.has(parentOf(at)); at = parentOf(at))
      parents.add(parentOf(at));
  for (const [path, { file }] of listing.files) if (!paths.has(path)) claim(file, path);
  for (const [path, folder] of listing.folders) claim(folder, path);

  for (const { path, data } of znodes) {
    const former = listing.files.get(path);
    const above = path === "." ? top : folderOf(parentOf(path));
    // A file without an ending has the name that the folder needs.
    const isInTheWay = former?.ending === "" && parents.has(path);
    if (data !== null && former !== undefined && !isInTheWay && update(plan, former, data)) {
      claim(former.file, path);
      continue;
    }
    if (former !== undefined) plan.removed.push(former.file);
    if (data === null) {
      const folder = folderOf(path);
      if (!parents.has(path)) plan.written.set(claim(join(folder, placeholder), path), Buffer.of());
      continue;
    }
    const ending = usualEndingOf(data);
    const file = claim(join(above, (path === "." ? "" : fileNameOf(nameOf(path))) + ending), path);
    const bytes = contentFor(data, { file, ending }, null);
    if (bytes === null || listing.skipped.includes(file))
      throw new UsageError(`nothing was written, because ${file} can't hold the value of ${path}`);
    plan.written.set(file, bytes);
    if (former !== undefined && isEdited(former))
      plan.remarks.push(`${file} replaces ${former.file}, which can't hold the value`);
  }
  return plan;
}

/** Returns false if the file's format can't hold the value. */
function update(plan: FolderPlan, place: ValueFile, data: FileData): boolean {
  const former = bytesOf(place.file);
  refuseStandIn(former, place.file);
  const hasHandwork = /(^|\s)(#|&\S)/.test(former.toString());
  const bytes = contentFor(data, place, former, !hasHandwork);
  if (bytes === null && contentFor(data, place, former) !== null)
    throw new UsageError(
      `nothing was written, because ${place.file} would lose its comments or anchors: change it by hand, or delete it first`,
    );
  if (bytes === null) return false;
  if (lstatSync(place.file).isSymbolicLink()) plan.links.set(place.file, bytes);
  if (bytes === former || plan.links.has(place.file)) return true;
  plan.written.set(place.file, bytes);
  return true;
}

/** True for the formats that only people create. */
function isEdited({ ending }: ValueFile): boolean {
  return ending !== ".json" && ending !== ".txt" && ending !== ".bin";
}

function faultOfName(file: string): string | null {
  if (Buffer.byteLength(basename(file)) > nameBytesMax)
    return `the name of its file would have over ${nameBytesMax} bytes`;
  if (Buffer.byteLength(resolve(file)) > pathBytesMax)
    return `the path of its file would have over ${pathBytesMax} bytes`;
  return null;
}

function parentOf(path: string): string {
  return path.includes("/") ? path.slice(0, path.lastIndexOf("/")) : ".";
}
