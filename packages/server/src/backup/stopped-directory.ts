/** Reads and repairs the data directory of a stopped member. */

import { resolve } from "node:path";
import { checkMark, recordPlaces } from "@copse/log";
import { beginAnew, orderedEntry, readDirectory, txnsOf } from "@copse/replica";
import { zxidStepAt } from "@copse/replica/internal";
import { withAdvice } from "../disk/damage-advice.ts";
import { openIdleDirectory } from "../disk/data-directory.ts";
import { FileDisk } from "../disk/file-disk.ts";
import { type DirectoryIdentity, writeIdentity } from "../disk/identity.ts";
import { giveToOwner } from "../disk/ownership.ts";
import { replaceFiles } from "../disk/replacement.ts";
import { systemRandom } from "../system-clock.ts";
import { type NewBeginning, written } from "./snapshot-file.ts";

export interface DirectorySummary {
  readonly member: string;
  readonly cluster: string;
  readonly zxid: number;
  readonly term: number;
  /**
   * The term of the last entry. To choose a directory, take the highest term, then the longest log.
   */
  readonly lastTerm: number;
  readonly snapshotIndex: number;
  readonly lastIndex: number;
  /** Entries that a majority may not have. */
  readonly uncommitted: number;
  readonly tornBytes: number;
  /** Damaged snapshots whose state the log replaces. */
  readonly damaged: readonly string[];
  readonly znodes: number;
  readonly sessions: number;
}

export interface LogRecord {
  readonly index: number;
  readonly term: number;
  readonly time?: number;
  readonly kind: "txns" | "members" | "empty";
  readonly file: string;
  readonly offset: number;
  readonly content?: unknown;
}

/**
 * Reads a data directory as a start would, without changing it.
 * @throws ConfigError if it is missing or in use; CorruptLogError if it is damaged
 */
export function verifyDirectory(directory: string): Promise<DirectorySummary> {
  return idle(directory, (_, { disk, identity }) => {
    const { tree, place, recovered, uncommitted } = readDirectory(disk, identity.directory);
    checkMark(disk, identity.directory, place.index);
    return {
      member: identity.member,
      cluster: identity.cluster ?? tree.ensemble.cluster,
      zxid: tree.zxid,
      term: place.term,
      lastTerm: recovered.entries[recovered.entries.length - 1]?.term ?? recovered.snapshot.term,
      snapshotIndex: recovered.snapshot.index,
      lastIndex: place.index,
      uncommitted,
      tornBytes: recovered.tornBytes,
      damaged: recovered.damaged,
      znodes: tree.root.descendants + 1,
      sessions: tree.sessions.size,
    };
  });
}

export function logRecords(directory: string): Promise<readonly LogRecord[]> {
  return idle(directory, (_, { disk, identity }) => {
    const places = recordPlaces(disk);
    const { entries } = readDirectory(disk, identity.directory).recovered;
    return entries.map((entry): LogRecord => {
      const { index, term, change } = entry;
      const at = { index, term, ...places.get(index)! };
      if (change !== null) return { ...at, kind: "members", content: change };
      const { payload, time } = orderedEntry(entry);
      if (payload === "") return { ...at, kind: "empty" };
      return { ...at, time, kind: "txns", content: JSON.parse(txnsOf(payload)) as unknown };
    });
  });
}

/**
 * Makes the member a cluster of its own, with all entries in its directory, acknowledged or not.
 * It accepts the loss of entries that a start would refuse. The old files stay in a folder.
 * @param keepsCluster keeps the cluster's id for clients: no other member may ever return
 */
export function recoverAlone(
  directory: string,
  keepsCluster = false,
): Promise<NewBeginning & { readonly before: string; readonly uncommitted: number }> {
  return idle(directory, async (path, { disk, identity }) => {
    const state = readDirectory(disk, identity.directory);
    const token = systemRandom.token();
    const kept = identity.cluster ?? state.tree.ensemble.cluster;
    const cluster = keepsCluster && kept !== "" ? kept : systemRandom.token();
    const raisedBy = zxidStepAt(state, Date.now());
    const sessionsEnded = beginAnew(state, cluster, [], raisedBy);
    const { member } = identity;
    const before = await replaceFiles(path, "recovery", async (folder) => {
      await written(folder, token, state, [member]);
      writeIdentity(folder, {
        directory: token,
        cluster,
        member,
        isRestored: true,
        restoredAt: Date.now(),
      });
    });
    giveToOwner(path);
    const { zxid, root } = state.tree;
    return {
      cluster,
      member,
      zxid,
      raisedBy,
      znodes: root.descendants + 1,
      sessionsEnded,
      before,
      uncommitted: state.uncommitted,
    };
  });
}

async function idle<T>(
  directory: string,
  work: (path: string, contents: { disk: FileDisk; identity: DirectoryIdentity }) => T | Promise<T>,
): Promise<T> {
  const path = resolve(directory);
  const { identity, release } = await openIdleDirectory(path, systemRandom.token);
  const disk = new FileDisk(path);
  try {
    disk.finishRewrites();
    return await work(path, { disk, identity });
  } catch (error) {
    throw withAdvice(error, path, identity.member);
  } finally {
    await disk.close();
    await release();
  }
}
