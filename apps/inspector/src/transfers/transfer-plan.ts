/** The dry run of an import, a copy or a move: what it would write, and why it must not. */
import { mayBeEdited, parseImport, withParents } from "@copse/analysis/import-lines";
import { leftBehind, lossesOf } from "@copse/analysis/left-behind";
import {
  maySetCounters,
  readExport,
  refuseForeignPasswords,
  ttlWarningOf,
  uncheckedPathOf,
  writeImport,
} from "@copse/analysis/transfer";
import { type AclItem, type Copse, isCopseError } from "@copse/client";
import { history } from "@copse/client/history";
import { inBatches, patiently } from "@copse/client/internal";
import { absolutePath, joinPath, parentOf } from "@copse/client/path";
import {
  beginnings,
  type CarriedZnode,
  type Conflict,
  type SubtreeContents,
} from "@copse/client/subtree";
import { decodeText, formatSubtree } from "@copse/client/subtree-text";
import { isHistoryOn } from "../changes/history-policy.ts";
import { policyPathOf } from "../model/policies.ts";
import { spelledOut } from "../parts/names.ts";
import { asSentence, sentence } from "../parts/sentence.ts";
import { countOf, numberOf } from "../parts/wording.ts";
import { schemaFor } from "../values/schema-keys.ts";
import { exposureOf } from "./exposure.ts";
import { nameInFile } from "./file-names.ts";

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
  const name = nameInFile(file.name);
  // A file without a top has the folder's children, and the export of a root has the root's.
  const isNamed = lasting.some(({ path }) => path === ".") && joinPath(folder, name) !== "/copse";
  const top = checkedTop(typed || (isNamed ? joinPath(folder, name) : folder));
  await refuseForeignPasswords(copse, text);
  const ephemerals = text.znodes
    .filter((znode) => znode.isEphemeral)
    .map(({ path }) => absolutePath(top, path));
  const hasRoot = top === "/" && lasting.some(({ path, data }) => path === "." && data?.length);
  const bare = await uncheckedPathOf(copse, top, text, schemaFor);
  const notes = [
    ...warnings.map(asSentence),
    ...(hasRoot ? ["The root keeps its own data."] : []),
    ...(bare ? [`${spelledOut(bare)} had a schema where it was exported, but has none here.`] : []),
  ];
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
  const { policy } = await history(copse, source, { scope: "tree", limit: 1, data: false });
  const lost =
    lossesOf(await leftBehind(copse, source, top, znodes, schemaFor), spelledOut) ||
    (policy !== null && (await isHidden(copse, policy))
      ? `the settings, which you may not read, of ${spelledOut(policy)}`
      : "");
  if (what === "move" && lost !== "")
    throw `It can't be moved, because it would lose ${lost}. Copy it instead, give the copy these settings, and then delete the original.`;
  const notes = [
    ...(lost === "" ? [] : [`The copy doesn't get ${lost}.`]),
    ...(what === "move" && (await isHistoryOn(copse, policy))
      ? [`Earlier versions stay in the history of ${spelledOut(source)}.`]
      : []),
  ];
  const plan = await completed(copse, { what, source, top, znodes, ephemerals, notes });
  if (what === "move" && plan.present.length > 0 && !(await isHalfMoved(copse, plan)))
    throw `${spelledOut(top)} exists already, and differs: delete it, or move to another path.`;
  return plan;
}

async function isHidden(copse: Copse, policy: string): Promise<boolean> {
  return (await copse.exists(policyPathOf(policy)).catch(unlessDenied)) == null;
}

/** An interrupted move leaves a part of the source at the target, or the reverse. */
async function isHalfMoved(copse: Copse, { top, znodes, present }: TransferPlan): Promise<boolean> {
  const target = (await readWhole(copse, top)).znodes;
  // A source that has lost children still has their count, unlike an unrelated empty folder.
  const isDeleting = target.length > znodes.length;
  const stateOf = (znode: CarriedZnode): string =>
    `${isDeleting && znode.counter} ${contentOf(znode)}`;
  const copied = new Set(target.map(stateOf));
  return (
    present.length === Math.min(znodes.length, target.length) &&
    znodes.filter((znode) => copied.has(stateOf(znode))).length === present.length
  );
}

/** What a copy has from the moment of its creation. */
export function contentOf({ counter: _counter, kind, ...rest }: CarriedZnode): string {
  // A hub that is held at an older format ignores `mtime`.
  const { mtime: _mtime, ...lasting } = kind ?? {};
  return [...formatSubtree([{ ...rest, kind: lasting }], "")][1]!;
}

/** Lets the hub try the plan. Returns why it would refuse the plan, or null. */
export async function obstacleOf(
  copse: Copse,
  { what, source, top, znodes }: TransferPlan,
  conflict: Conflict,
): Promise<string | null> {
  try {
    await writeImport(copse, top, znodes, { conflict, dryRun: true });
  } catch (error) {
    if (!isCopseError(error) || error.retryable) throw error;
    return causeOf(error);
  }
  const doomed = what === "move" ? znodes.map(({ path }) => absolutePath(source!, path)) : [];
  const answers = await inBatches(doomed, (path) => copse.explain(path, "delete"));
  const kept = doomed.find((_, at) => !answers[at]!.allowed);
  return kept === undefined ? null : `Your identity may not delete ${spelledOut(kept)}.`;
}

/** A sentence with the znode that the error concerns. */
export function causeOf(error: unknown): string {
  if (!isCopseError(error) || error.path === undefined) return sentence(error);
  const path = spelledOut(error.path);
  if (error.code === "SCHEMA") return `A value doesn't fit its schema. ${sentence(error)}`;
  if (error.code === "NODE_EXISTS") return `${path} exists already.`;
  if (error.code !== "NO_AUTH") return sentence(error);
  const [, permission = "write"] = /permission to (\w+)/.exec(error.message) ?? [];
  return `Your identity may not ${permission === "admin" ? "set the ACL or the default ACL of" : permission} ${path}.`;
}

function unlessDenied(error: unknown): undefined {
  if (!isCopseError(error, "NO_AUTH")) throw error;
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
  const mayOverwrite = plan.what !== "move" && present.length > 0;
  const late = await ttlWarningOf(copse, top, znodes, mayOverwrite, spelledOut);
  if (late !== null && plan.what === "move")
    throw `It can't be moved, because ${late}. Finish the upgrade, or copy it and delete the original.`;
  const notes = late === null ? plan.notes : [...plan.notes, asSentence(late)];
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
  return { ...plan, notes, created, present, exposure: { skip, overwrite } };
}

/** The ancestors that a write of this path creates, parents first. */
async function absentAbove(copse: Copse, path: string): Promise<readonly string[]> {
  if (path === "/") return [];
  const parent = parentOf(path);
  // A client may create znodes below a folder that it may not read.
  const stat = await patiently(() => copse.exists(parent)).catch(unlessDenied);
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
    const { message } = error as Error;
    const advice = mayBeEdited(message, true)
      ? '. If you have edited it, remove its first and last line, {"copse":…} and {"end":…}. Otherwise it is damaged, so export it again'
      : "";
    throw asSentence(subject + message + advice);
  }
}
