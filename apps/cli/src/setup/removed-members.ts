/**
 * The members that `member remove --config` has removed. Their folders stay, because they may hold
 * data or sign tokens, but no command tells the operator to copy a secret to such a member.
 */
import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { UsageError } from "../exit-code.ts";
import { jsonIn, textOf } from "../files/text-files.ts";
import { jsonOf } from "./hub-folder.ts";
import { replaceFile, type WrittenHub, type WrittenMember } from "./written-hub.ts";

interface RemovedMembers {
  readonly ids: readonly string[];
  /** Relative to the hub's top. A replacement may have the same id, and another folder. */
  readonly folders: readonly string[];
}

const recordFile = "removed.json";

export function recordRemoval(hub: WrittenHub, id: string): void {
  const { ids, folders } = readRemoved(hub);
  const own = currentMembers(hub).filter((member) => member.id === id);
  writeRemoved(hub, {
    ids: [...new Set([...ids, id])],
    folders: [...folders, ...own.map(({ folder }) => relative(hub.top, folder))],
  });
}

/** Any other folder with this id is of a former address, and counts as removed. */
export function recordJoining(hub: WrittenHub, id: string, folder: string): void {
  const own = relative(hub.top, folder);
  const former = currentMembers(hub)
    .filter((member) => member.id === id)
    .map((member) => relative(hub.top, member.folder));
  const removed = readRemoved(hub);
  const folders = [...removed.folders, ...former].filter((other) => other !== own);
  if (folders.length > 0 || existsSync(join(hub.top, recordFile)))
    writeRemoved(hub, { ids: removed.ids.filter((other) => other !== id), folders });
}

export function currentMembers(hub: WrittenHub): readonly WrittenMember[] {
  const { folders } = readRemoved(hub);
  return hub.members.filter(({ folder }) => !folders.includes(relative(hub.top, folder)));
}

export function currentPeerIds(hub: WrittenHub): readonly string[] {
  const { ids } = readRemoved(hub);
  return [...hub.peers.keys()].filter((id) => !ids.includes(id));
}

/** @throws UsageError */
function readRemoved({ top }: WrittenHub): RemovedMembers {
  const file = join(top, recordFile);
  if (!existsSync(file)) return { ids: [], folders: [] };
  const { ids, folders } = Object(jsonIn(textOf(file), file)) as Partial<RemovedMembers>;
  if (Array.isArray(ids) && Array.isArray(folders)) return { ids, folders };
  throw new UsageError(`${file} must have the lists "ids" and "folders"`);
}

function writeRemoved({ top }: WrittenHub, removed: RemovedMembers): void {
  replaceFile(join(top, recordFile), jsonOf(removed));
}
