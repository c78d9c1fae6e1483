/** Removes a znode's former data from the history. Its present data stays. */
import { type Forget, type Refusal, refuse, type WriteResult } from "@copse/protocol";
import type { Caller } from "../access/acl.ts";
import { permits } from "../access/permission.ts";
import { txnFormat } from "../formats.ts";
import { stateOf } from "../history/change.ts";
import { closedUntil } from "../history/visibility.ts";
import type { Tree } from "../tree.ts";
import type { Work } from "./work.ts";

export function forget(work: Work, write: Forget, caller: Caller): WriteResult | Refusal {
  const { tree } = work;
  const { history } = tree;
  const { path, until } = write;
  const isGuarded = work.format >= txnFormat.guardedHistory;
  const hidden = isGuarded ? forgetRuleRefusal(tree, write, caller) : null;
  if (hidden !== null) return hidden;
  const znode = tree.find(path);
  const acl = znode?.acl ?? history.newestOf(path)?.was?.acl;
  if (acl === undefined)
    return refuse("NO_NODE", "the znode does not exist and has no history", path);
  if (!permits(tree, "admin", path, acl, caller)) return noAuth(path);
  // The changes of an earlier znode at this path belong to its admins.
  const changed = isGuarded ? history.find(path) : undefined;
  const since = changed === undefined ? 0 : closedUntil(tree, changed, ["admin"], caller);
  // The state still has the index of the previous entry.
  history.forgottenIndex = tree.index + 1;
  const present = znode === undefined ? null : stateOf(znode);
  history.forget(path, until ?? work.zxid, present, since, work.format >= txnFormat.revisedHistory);
  return {};
}

/** The same answer whether or not the znode exists. */
export function forgetRuleRefusal(
  { rules }: Tree,
  { path }: Forget,
  caller: Caller,
): Refusal | null {
  return rules?.grants(path, "admin", caller) === false ? noAuth(path) : null;
}

function noAuth(path: string): Refusal {
  return refuse("NO_AUTH", "needs the permission to admin", path);
}
