/**
 * What `set` and `apply` do about a rollout that somebody else drives.
 *
 * Invariant: after an `apply`, no rollout of an earlier `apply` can promote a value that the folder
 * no longer has.
 */

import { type Copse, CopseError, isCopseError } from "@copse/client";
import { canaryName, type RunningRollout, rollouts } from "@copse/client/subscribers";
import type { RestorePlan } from "@copse/client/subtree-restore";
import { applierName, note, shellWord } from "../terminal/terminal.ts";
import { nameOf } from "./subscribers.ts";

const rolloutRoot = "/copse/rollout";

/** A list names only what the caller may read, so unlike a read it is never refused and logged. */
async function triedNames(copse: Copse): Promise<readonly string[]> {
  const listed = await copse.children(rolloutRoot).catch((error: unknown) => {
    if (isCopseError(error, "NO_NODE") || isCopseError(error, "NO_AUTH")) return { children: [] };
    throw error;
  });
  return listed.children;
}

export async function isOnTrial(copse: Copse, path: string): Promise<boolean> {
  return (await triedNames(copse)).includes(canaryName(path));
}

/** Must be called before the plan is made, or a promotion in between would go unnoticed. */
export async function rolloutsBelow(copse: Copse, to: string): Promise<readonly RunningRollout[]> {
  const isBelow = (name: string): boolean =>
    to === "/" || `${name}%2F`.startsWith(canaryName(`${to}/`));
  if (!(await triedNames(copse)).some(isBelow)) return [];
  return (await rollouts(copse)).filter(({ path }) => isBelow(canaryName(path)));
}

/**
 * Withdraws the rollouts that an `apply` began for znodes that match the folder, and names others.
 * @throws CopseError BAD_VERSION if a rollout was promoted meanwhile
 */
export async function settleRollouts(
  copse: Copse,
  running: readonly RunningRollout[],
  { ops }: RestorePlan,
  flags: { readonly dryRun?: boolean; readonly rollout?: boolean },
  isSpecified: (path: string) => boolean,
): Promise<void> {
  const ends = flags.dryRun === true ? "would end" : "ends";
  for (const { path, author, startedAt } of running) {
    const by =
      author === undefined ? "" : ` by ${nameOf(author)}${author.why && ` (${author.why})`}`;
    const rollout = `the rollout of ${path}${by}`;
    if (ops.some((op) => op.path === path && op.op !== "check")) {
      // A second rollout of the znode is refused.
      if (flags.rollout !== true) note(`this ${ends} ${rollout}`);
    } else if (isSpecified(path) && author?.name?.startsWith(applierName)) {
      if (flags.dryRun !== true) await withdraw(copse, path, startedAt);
      note(`this ${ends} ${rollout}: the folder does not have its value`);
    } else
      note(
        `warning: ${rollout} goes on, and may change it; copse withdraw ${shellWord(path)} ends it`,
      );
  }
}

async function withdraw(copse: Copse, path: string, startedAt: number): Promise<void> {
  try {
    await copse.calls.write({ op: "withdraw", path }, {});
  } catch (error) {
    if (!isCopseError(error, "NO_NODE")) throw error;
    if (((await copse.exists(path))?.mtime ?? startedAt) >= startedAt)
      throw new CopseError(
        "BAD_VERSION",
        "its rollout has just ended with a write: run apply again",
        { path },
      );
  }
}
