/** The dry run of an import, a copy or a move: what it would write, and why it must not. */
import { parseImport, withParents } from "@copse/analysis/import-lines";
import { maySetCounters, readExport, refuseForeignPasswords } from "@copse/analysis/transfer";
import { type AclItem, type Copse, isCopseError } from "@copse/client";
import { inBatches, patiently } from "@copse/client/internal";
import { absolutePath, joinPath, parentOf } from "@copse/client/path";
import { beginnings, type CarriedZnode, type SubtreeContents } from "@copse/client/subtree";
import { decodeText } from "@copse/client/subtree-text";
import { spelledOut } from "../parts/names.ts";
import { asSentence } from "../parts/sentence.ts";
import { countOf, numberOf } from "../parts/wording.ts";
import { exposureOf } from "./exposure.ts";
import { leftBehind } from "./left-behind.ts";

export type Transfer = "copy" | "move" | "import";

const lookedAtOnce = 500;
/** A user who is no admin raises a counter by creating and deleting a child for each number. */
const usedNumbersMax = 10_000;

export interface TransferPlan {
  readonly what: Transfer;
  /** Null for an import. */
  readonly source: string | null;
  readonly top: string;
  readonly znodes: readonly CarriedZnode[];
  readonly ephemerals: readonly string[];
  readonly created: readonly string[];
  readonly present: readonly string[];
  /** Who gains access if the present znodes are left as they are, and if they are overwritten. */
  readonly exposure: Readonly<Record<"skip" | "overwrite", readonly string[]>>;
  readonly notes: readonly string[];
}

/** @param typed the target, or "" for a child of `folder` that is named after the file */
export async function planImport(
  copse: Copse,
  folder: string,
  typed: string,
  file: File,
): Promise<TransferPlan> {
  const { warnings, ...text } = linesIn(file.name, new Uint8Array(await file.arrayBuffer()));
  const lasting = text.znodes.filter(({ isEphemeral }) => isEphemeral !== true);
  if (lasting.length === 0) throw "There is no znode in this file.";
  const name = file.name.replace(/( \(\d+\))?\.(ndjson|json|txt)$/i, "");
  // A file without a top has the folder's children, and the export of a root has the root's.
  const isNamed = lasting.some(({ path }) => path === ".") && joinPath(folder, name) !== "/copse";
  const top = checkedTop(typed || (isNamed ? joinPath(folder, name) : folder));
  await refuseForeignPasswords(copse, text);
  const ephemerals = text.znodes
    .filter((znode) => znode.isEphemeral)
    .map(({ path }) => absolutePath(top, path));
  const hasRoot = top === "/" && lasting.some(({ path, data }) => path === "." && data?.length);
  const notes = [...warnings.map(asSentence), ...(hasRoot ? ["The root keeps its own data."] : [])];
  const all = await withParents(copse, top, lasting);
  const znodes = all.filter(({ path }) => absolutePath(top, path) !== "/");
  return completed(copse, { what: "import", source: null, top, znodes, ephemerals, notes });
}

export async function planCopy(
  copse: Copse,
  what: "copy" | "move",
  source: string,
  typed: string,
): Promise<TransferPlan> {
  const top = checkedTop(typed);
  if (top === source || top.startsWith(`${source}/`))
    throw "A znode can't be copied or moved into itself.";
  if (what === "move" && (top === "/" || source.startsWith(`${top}/`)))
    throw "The target contains the source: moving there would delete it.";
  const { znodes, ephemerals } = await readWhole(copse, source);
  if (what === "move" && ephemerals.length > 0)
    throw `Sessions own ${countOf(ephemerals.length, "ephemeral")} here, such as ${ephemerals[0]}: the subtree can be copied, but not moved.`;
  const { settings, hasHistory } = await leftBehind(copse, source, top, znodes);
  const lost = new Intl.ListFormat("en").format(settings);
  if (what === "move" && lost !== "")
    throw `It can't be moved, because it would lose ${lost}. Copy it instead, give the copy these settings, and then delete the original.`;
  const notes = [
    ...(lost === "" ? [] : [`The copy doesn't get ${lost}.`]),
    ...(what === "move" && hasHistory
      ? [`Earlier versions stay in the history of ${spelledOut(source)}.`]
      : []),
  ];
  const plan = await completed(copse, { what, source, top, znodes, ephemerals, notes });
  if (what === "move" && plan.present.length > 0)
    throw `${plan.present[0]} exists already: move to another path.`;
  return plan;
}

export async function readWhole(copse: Copse, path: string): Promise<SubtreeContents> {
  return readExport(copse, path).catch((error: unknown) => {
    if (!isCopseError(error, "NO_AUTH")) throw error;
    throw `Your identity may not read all of ${spelledOut(error.path ?? path)}, so the result would be incomplete.`;
  });
}

/** True if the user has seen all that a newer plan would do. Only data may differ. */
export function isSamePlan(one: TransferPlan, other: TransferPlan): boolean {
  const shownOf = ({ created, present, exposure, notes }: TransferPlan): string =>
    JSON.stringify([created.toSorted(), present.toSorted(), exposure, notes]);
  return shownOf(one) === shownOf(other);
}

async function completed(
  copse: Copse,
  plan: Omit<TransferPlan, "created" | "present" | "exposure">,
): Promise<TransferPlan> {
  const { source, top, znodes } = plan;
  const numbers = [...beginnings(znodes).values()].reduce((sum, one) => sum + one, 0);
  if (numbers > usedNumbersMax && !(await maySetCounters(copse)))
    throw `These znodes have used ${numberOf(numbers)} sequence numbers, and only an admin can continue that many.`;
  const paths = znodes.map(({ path }) => absolutePath(top, path));
  const present = await presentOf(copse, paths);
  const aclOf = async (path: string): Promise<readonly [string, readonly AclItem[]]> => [
    path,
    await copse.getAcl(path).then(
      ({ acl }) => acl,
      (error: unknown) => {
        if (!isCopseError(error, "NO_AUTH") && !isCopseError(error, "NO_NODE")) throw error;
        return [];
      },
    ),
  ];
  const replaced = new Map(await inBatches(present, aclOf));
  const isNew = (_: unknown, at: number): boolean => !replaced.has(paths[at]!);
  const overwrite = await exposureOf(copse, { source, top, znodes, replaced });
  const fresh = znodes.filter(isNew);
  const skip =
    present.length === 0
      ? overwrite
      : fresh.length === 0
        ? []
        : await exposureOf(copse, { source, top, znodes: fresh, replaced });
  const created = [...(await absentAbove(copse, paths[0] ?? "/")), ...paths.filter(isNew)];
  return { ...plan, created, present, exposure: { skip, overwrite } };
}

/** The ancestors that a write of this path creates, parents first. */
async function absentAbove(copse: Copse, path: string): Promise<readonly string[]> {
  if (path === "/") return [];
  const parent = parentOf(path);
  // A client may create znodes below a folder that it may not read.
  const stat = await patiently(() => copse.exists(parent)).catch((error: unknown) => {
    if (!isCopseError(error, "NO_AUTH")) throw error;
  });
  return stat === null ? [...(await absentAbove(copse, parent)), parent] : [];
}

async function presentOf(copse: Copse, paths: readonly string[]): Promise<readonly string[]> {
  const present: string[] = [];
  for (let at = 0; at < paths.length; at += lookedAtOnce) {
    const looks = paths
      .slice(at, at + lookedAtOnce)
      .map((path) => ({ op: "exists", path }) as const);
    for (const [index, found] of (await patiently(() => copse.read(looks))).entries()) {
      const { path } = looks[index]!;
      if (isCopseError(found, "NO_AUTH")) throw `Your identity may not read ${spelledOut(path)}.`;
      if (isCopseError(found)) throw found;
      if (found.stat !== null) present.push(path);
    }
  }
  return present;
}

function checkedTop(top: string): string {
  if (top !== "/" && (!top.startsWith("/") || /\/\.{0,2}(\/|$)/.test(top)))
    throw "Write the whole path of the new znode, such as /config/shop. It begins with /, and ends with a name.";
  return top;
}

function linesIn(name: string, bytes: Uint8Array): ReturnType<typeof parseImport> {
  let subject = `The file ${name} `;
  try {
    const text = decodeText(bytes);
    subject = "";
    // A file that a person wrote has neither head nor end. If only one is missing, it is refused.
    return parseImport(text.split(/\r\n?|\n/), true, "fail");
  } catch (error) {
    throw asSentence(subject + (error as Error).message);
  }
}
