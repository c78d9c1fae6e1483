/**
 * The mark `acknowledged.json` says how far the log of its directory must reach. A log that was cut
 * short looks like a log after a power cut, so only a second file can show the loss.
 *
 * Invariants:
 * - The marked entry is committed, and was durable in this directory. No later run removes such an
 *   entry, so the mark stays true after a crash, and after a run of a build that ignores it.
 * - A mark that is missing, unreadable or of another directory proves nothing.
 */
import type { Disk, Done } from "./disk.ts";
import { CorruptLogError, DamagedLogError } from "./recovery.ts";

export interface LogMark {
  readonly index: number;
  /** The member that has proved a loss. Absent in the mark of an orderly stop. */
  readonly peer?: string;
  /** Other entries have taken the place of the lost entries, so no length of the log is enough. */
  readonly isForked?: boolean;
}

export const markFile = "acknowledged.json";
const markFormat = 1;

/** The files are readable, but lack acknowledged entries. */
export class LostEntriesError extends DamagedLogError {
  readonly mark: LogMark;

  constructor(mark: LogMark, lastIndex: number) {
    const { index, peer, isForked = false } = mark;
    const source = peer === undefined ? "when it was stopped" : `according to member ${peer}`;
    const what = isForked
      ? `the histories of this member and member ${peer} differ, because this member went on without entries that it had acknowledged`
      : `the log ends at entry ${lastIndex}, but this member had acknowledged entry ${index} ${source}`;
    super(`${markFile}: ${what}. Its log was damaged, or replaced by an older copy.`);
    this.mark = mark;
  }
}

/**
 * Returns the marked index, or 0.
 * @throws LostEntriesError; CorruptLogError for the mark of a newer release
 */
export function checkMark(disk: Disk, directory: string, lastIndex: number): number {
  const mark = readMark(disk);
  if (mark?.directory !== directory) return 0;
  if (mark.format > markFormat)
    throw new CorruptLogError(
      `${markFile} has format ${mark.format}; this build reads format ${markFormat}. Start the release that wrote it.`,
    );
  if (!Number.isSafeInteger(mark.index)) return 0;
  if (mark.isForked === true || lastIndex < mark.index) throw new LostEntriesError(mark, lastIndex);
  return mark.index;
}

function readMark(disk: Disk): (LogMark & { format: number; directory: string }) | null {
  if (!disk.list().includes(markFile)) return null;
  const text = disk.decode(disk.read(markFile, 0, disk.size(markFile)));
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** Replaces the mark durably. One call at a time. */
export function writeMark(disk: Disk, directory: string, mark: LogMark, done: Done): void {
  const temporary = `${markFile}.tmp`;
  const text = `${JSON.stringify({ format: markFormat, directory, ...mark })}\n`;
  const rename: Done = (error) =>
    error === null ? disk.rename(temporary, markFile, done) : done(error);
  disk.remove(temporary, (error) =>
    error === null ? disk.append(temporary, disk.encode([text]), true, rename) : done(error),
  );
}
