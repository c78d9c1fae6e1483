/** What a diagnosis finds. Texts contain the names and errors of clients, so they are untrusted. */

/** `unchecked` is a part of the hub that could not be examined. */
export const problemKinds = [
  "down",
  "member",
  "disk",
  "memory",
  "flood",
  "refused",
  "budget",
  "deadlock",
  "lock",
  "session",
  "value",
  "service",
  "jobs",
  "cron",
  "owners",
  "unchecked",
] as const;

export interface Problem {
  readonly kind: (typeof problemKinds)[number];
  /** A note leaves the verdict alone, for example because a stranger could have caused it. */
  readonly severity: "error" | "warning" | "note";
  /** The whole finding in one line, for terminals and scripts. */
  readonly text: string;
  /** For pages: a few words that name the problem. Absent if `text` is that short. */
  readonly subject?: string;
  /** For pages: what `subject` leaves out. */
  readonly cause?: string;
  readonly remedy: string;
  /** For a shell, in the order in which the remedy mentions them. */
  readonly commands?: readonly string[];
  readonly member?: string;
  readonly session?: string;
  readonly path?: string;
  /** Of the client that lacks a permission at `path`. */
  readonly identities?: readonly string[];
  /** Of the change that caused it. */
  readonly mzxid?: number;
}

/** A wait for a lock or an owner is a problem from this time on. */
export const longWaitMs = 60_000;
