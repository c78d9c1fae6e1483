/**
 * What an operator does about a damaged data directory. Its files can't be trusted to say whether
 * the hub has other members, so the advice covers both cases.
 *
 * Invariant: no step deletes data, or starts a member of an ensemble from a copy.
 */
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { DamagedLogError, LostEntriesError, NeedlessSegmentError } from "@copse/log";

/** A peer shows only the first 500 characters of a refusal, which ends with this text. */
export function replacementSteps(member: string): string {
  return `stop member ${member}, move its data directory away, and start it with --rejoin. If a member is too old for that setting, run copse member remove ${member}, then copse member add ${member} --peer HOST:PORT, which prints how to start it`;
}

export const forkSteps =
  'Keep all data directories, because each side may have acknowledged writes that the other lacks. Stop the clients, and follow "The histories differ" on the guide\'s page Backup and recovery.';

/** Programs rely on the error's class and on its exit code, so only its text grows. */
export function withAdvice<Thrown>(error: Thrown, path: string, member: string): Thrown {
  if (!(error instanceof DamagedLogError)) return error;
  const data = shellPath(path);
  if (error instanceof NeedlessSegmentError) {
    const steps = `Move ${error.segments.join(" and ")} out of ${data}, start again, and check the disk.`;
    error.message += `\nA snapshot has all entries of that file, so nothing is lost. ${steps}`;
    return error;
  }
  const mark = error instanceof LostEntriesError ? error.mark : null;
  const inEnsemble = [
    `In an ensemble, never start this member from a copy. Replace it: ${replacementSteps(member)}.`,
    'If the other members are too few for a majority, stop them, and run "copse recover --data DIR --alone" for the most complete of them.',
  ];
  const alone = [
    `If it is the hub's only member, move ${data} away, and restore a backup: "copse snapshot restore FILE --data ${data} --id ${member}". That loses all writes since the backup.`,
    mark === null
      ? ownSnapshotAdvice(path, error.message)
      : `Or keep the directory, and accept the loss: "copse recover --data ${data} --alone". That loses only the entries that its log lacks.`,
    "In both cases, fencing tokens keep rising.",
  ];
  const steps =
    mark?.isForked === true ? [forkSteps] : [...inEnsemble, ...(mark?.peer ? [] : alone)];
  error.message = [error.message, ...steps].join("\n");
  return error;
}

/** @param damage names the damaged file */
function ownSnapshotAdvice(path: string, damage: string): string {
  const newest = newestSnapshot(path, damage);
  if (newest === null)
    return "The damaged directory has no snapshot to restore, so without a backup all writes are lost.";
  return `Without a backup, FILE can be ${newest.name} of the damaged directory. That loses all writes since ${newest.time.toISOString()}, when it was taken. A hub takes its first snapshot at its first start, with an empty tree.`;
}

function newestSnapshot(path: string, damage: string): { name: string; time: Date } | null {
  try {
    const names = readdirSync(path).filter(
      (one) => /^\d+\.snap$/.test(one) && !damage.startsWith(one),
    );
    const name = names.sort().at(-1);
    return name === undefined ? null : { name, time: statSync(join(path, name)).mtime };
  } catch {
    // The damage itself must still be reported.
    return null;
  }
}

export function shellPath(path: string): string {
  return /^[\w@%+=:,./\\-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
}
