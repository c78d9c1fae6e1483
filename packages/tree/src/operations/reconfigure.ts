/**
 * Changes the intended members in the ensemble's table, and the znode that shows it. The consensus
 * group follows later (`replica/ensemble/upkeep`).
 */

import {
  isRefusal,
  type MemberWanted,
  madeValue,
  membersMax,
  type Reconfig,
  type Refusal,
  refuse,
  type WriteResult,
} from "@copse/protocol";
import { type Caller, isSuper, mayDo } from "../access/acl.ts";
import { isAdmin } from "../access/permission.ts";
import {
  configOf,
  configPath,
  type EnsembleTable,
  encodeConfig,
  type MemberRow,
} from "../ensemble.ts";
import { txnFormat } from "../formats.ts";
import type { Work } from "./work.ts";

type Rows = Map<string, MemberRow>;

/** @param isWorldAdmin true if the root's grants to all callers can make an admin */
export function reconfigure(
  work: Work,
  reconfig: Reconfig,
  caller: Caller,
  isWorldAdmin: boolean,
): WriteResult | Refusal {
  const { tree, format } = work;
  const table =
    callerRefusal(work, reconfig, caller, isWorldAdmin) ??
    changedTable(tree.ensemble, reconfig, format);
  if (isRefusal(table)) return table;
  tree.ensemble = table;
  showConfig(work);
  return configOf(table);
}

function callerRefusal(
  { tree, format }: Work,
  { isForced }: Reconfig,
  caller: Caller,
  isWorldAdmin: boolean,
): Refusal | null {
  if (format < txnFormat.stricterChecks) {
    if (!mayDo(tree.find(configPath)!.acl, "write", caller))
      return refuse("NO_AUTH", "needs the permission to write", configPath);
  } else if (!isAdmin(tree, caller, isWorldAdmin))
    return refuse("NO_AUTH", "needs the permission to administer the root", "/");
  return isForced && !isSuper(caller)
    ? refuse("NO_AUTH", "force is for super alone", configPath)
    : null;
}

function changedTable(
  table: EnsembleTable,
  reconfig: Reconfig,
  format: number,
): EnsembleTable | Refusal {
  const { lead, order, version } = reconfig;
  if (version !== -1 && version !== table.version)
    return refuse("BAD_VERSION", `the configuration has version ${table.version}`, configPath);
  if (!table.isSettled)
    return refuse(
      "RECONFIG_IN_PROGRESS",
      "the change before is still being carried out; try again",
    );
  if (order !== null) return { ...table, version: table.version + 1, migration: { to: order } };
  const rows: Rows = new Map(table.members.map((row) => [row.id, row]));
  const moved = format < txnFormat.stricterChecks ? [] : movedBy(reconfig, rows);
  const refusal =
    changeRows(rows, reconfig) ??
    addRows(rows, reconfig, moved, format) ??
    votersRefusal(rows, reconfig, moved, table.leader);
  if (refusal !== null) return refusal;
  const { nextLeader: _, ...rest } = table;
  return {
    ...rest,
    ...(lead === null || lead === table.leader ? {} : { nextLeader: lead }),
    members: [...rows.values()].sort((a, b) => Number(a.id) - Number(b.id)),
    version: table.version + 1,
    isSettled: false,
  };
}

/** Returns the ids of members that get another address. */
function movedBy({ add }: Reconfig, rows: Rows): readonly string[] {
  const isMoved = ({ id, peer }: MemberWanted): boolean =>
    peer !== null && (rows.get(id)?.peer ?? "") !== "" && rows.get(id)?.peer !== peer;
  return add.filter(isMoved).map(({ id }) => id);
}

function changeRows(rows: Rows, { remove, drain, undrain }: Reconfig): Refusal | null {
  const changes: readonly [string, readonly string[], (row: MemberRow) => MemberRow][] = [
    ["remove", remove, (row) => ({ ...row, role: "leaving" })],
    ["drain", drain, ({ isDrained: _, ...row }) => ({ ...row, isDrained: true })],
    ["undrain", undrain, ({ isDrained: _, ...row }) => row],
  ];
  for (const [field, ids, change] of changes) {
    for (const id of ids) {
      const row = rows.get(id);
      if (row === undefined) return refuse("BAD_ARGUMENTS", `${field}: ${id} is not a member`);
      rows.set(id, change(row));
    }
  }
  return null;
}

function addRows(
  rows: Rows,
  { add, isForced }: Reconfig,
  moved: readonly string[],
  format: number,
): Refusal | null {
  if (moved.length > 1 && !isForced)
    return refuse("BAD_ARGUMENTS", "add: peers' addresses change one at a time");
  for (const wanted of add) {
    // Each member reports its own URL for clients.
    const row = rowOf(
      format < txnFormat.stricterChecks ? wanted : { ...wanted, url: null },
      rows.get(wanted.id),
    );
    if (row === null)
      return refuse("BAD_ARGUMENTS", `add: ${wanted.id} is new, and needs a peer address`);
    rows.set(wanted.id, row);
  }
  return rows.size > membersMax
    ? refuse("BAD_ARGUMENTS", `an ensemble has at most ${membersMax} members`)
    : null;
}

function votersRefusal(
  rows: Rows,
  { lead, isForced }: Reconfig,
  moved: readonly string[],
  leader: string,
): Refusal | null {
  const voters = [...rows.values()].filter(({ role }) => role === "voter");
  if (voters.length === 0) return refuse("BAD_ARGUMENTS", "remove: the last voter has to stay");
  if (voters.every(({ isDrained }) => isDrained === true))
    return refuse("BAD_ARGUMENTS", "drain: at least one voter must keep serving clients");
  const next = lead === null ? undefined : rows.get(lead);
  if (lead !== null && !(next?.role === "voter" && next.isVoting && next.isDrained !== true))
    return refuse("BAD_ARGUMENTS", `lead: ${lead} is not a voter that serves clients`);
  // A new voter counts only after it has caught up.
  const voting = voters.filter(({ isVoting }) => isVoting);
  const linked = voting.filter(({ id, isUp }) => isUp && (id === leader || !moved.includes(id)));
  return !isForced && linked.length * 2 <= voting.length
    ? refuse("NO_QUORUM_IN_NEW_CONFIG", "too few of the voters that stay are up")
    : null;
}

function rowOf(
  { id, peer, url, role, zookeeper }: MemberWanted,
  known: MemberRow | undefined,
): MemberRow | null {
  const given = zookeeper === undefined ? {} : { zookeeper };
  if (known !== undefined)
    return { ...known, role, peer: peer ?? known.peer, url: url ?? known.url, ...given };
  if (peer === null) return null;
  return {
    id,
    role,
    isVoting: false,
    url: url ?? "",
    peer,
    directory: null,
    isUp: false,
    ...given,
  };
}

export function showConfig(work: Work): void {
  const { tree } = work;
  const znode = tree.find(configPath)!;
  const text = encodeConfig(tree.ensemble);
  const value = madeValue(text, text.length, false);
  if (znode.value?.json !== value.json) work.setValue(configPath, znode, value);
}
