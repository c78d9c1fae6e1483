/** What `set`, `create` and `rm` check before they write. `--force` skips all of it. */
import { holdersWithin } from "@copse/analysis/diagnosis";
import { hasFlags, parsed } from "@copse/analysis/kinds";
import { type Copse, CopseError, type Znode } from "@copse/client";
import { history } from "@copse/client/history";
import { jsonFaultAt } from "@copse/client/subtree-text";
import { HeldError } from "../exit-code.ts";
import { canAsk, confirm } from "../terminal/confirmation.ts";
import { missingHistoryOf, policiesWithin } from "./history-policy.ts";

export { replacementMistakes } from "@copse/protocol/layouts";

const [namesShownMax, nameUnitsMax] = [20, 80];

/** @throws CopseError SCHEMA */
export function refuseMistakes(faults: readonly string[]): void {
  if (faults.length > 0)
    throw new CopseError("SCHEMA", `nothing was written: ${faults.join("; ")}; --force stores it`);
}

export function isJson(text: string | null): boolean {
  return text !== null && jsonFaultAt(text) < 0;
}

/** The keys of `before` that `text` lacks, in words; null if there are none. */
export function removedKeysOf(before: Znode, text: string | null): string | null {
  const kept = new Set(keysOf(text));
  const removed = keysOf(before.data).filter((key) => !kept.has(key));
  return removed.length === 0 ? null : inWords(removed);
}

/** Returns true if a person has agreed to lose feature flags of this version. */
export async function confirmDroppedFlags(
  path: string,
  before: Znode,
  text: string | null,
): Promise<boolean> {
  const removed = removedKeysOf(before, text);
  if (removed === null || !canAsk() || !hasFlags(path, parsed(before.data))) return false;
  await confirm(
    `This removes the flags ${removed} from ${path}; set --merge keeps the flags that you don't name.`,
  );
  return true;
}

/** @throws HeldError if the subtree has a lock that is held */
export async function checkRecursiveDelete(copse: Copse, path: string): Promise<void> {
  const holders = await holdersWithin(copse, path);
  if (holders?.length)
    throw new HeldError(
      `nothing was deleted, because holders of locks may still be working: ${holders.join(", ")}. Stop them, or pass --force`,
    );
  if (!canAsk()) return;
  // The delete reports a znode that is missing or hidden.
  const { children = [] } = (await copse.children(path).catch(() => null)) ?? {};
  if (children.length === 0 || (await hasWholeHistory(copse, path))) return;
  await confirm(
    `This deletes ${path} with ${inWords(children)} and all below. No history keeps all of that, so it can't be undone.`,
  );
}

async function hasWholeHistory(copse: Copse, path: string): Promise<boolean> {
  const { policy } = await history(copse, path, { limit: 1, data: false });
  if ((await missingHistoryOf(copse, path, policy)) !== null) return false;
  return ![...(await policiesWithin(copse, path)).values()].some((one) => one?.versions === 0);
}

function keysOf(text: string | null): readonly string[] {
  return /^\s*\{/.test(text ?? "") && isJson(text) ? Object.keys(JSON.parse(text!)) : [];
}

function inWords(names: readonly string[]): string {
  const shown = names
    .slice(0, namesShownMax)
    .map((one) =>
      JSON.stringify(one.length > nameUnitsMax ? `${one.slice(0, nameUnitsMax)}…` : one),
    );
  const more = names.length > namesShownMax ? ` and ${names.length - namesShownMax} more` : "";
  return shown.join(", ") + more;
}
