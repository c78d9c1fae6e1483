/** The state of a cron job, which is the data of its election's folder. Times are ISO 8601. */
import { countIn, fieldsOf } from "./fields.ts";

export interface CronRun {
  readonly at: string;
  readonly outcome: "done" | "failed";
  readonly durationMs: number;
  readonly error?: string;
}

export interface CronState {
  /** The times of the last run that has ended, and of the last run that has begun. */
  readonly ended: string;
  readonly begun: string;
  readonly attempt: number;
  /** Workers of older releases write none of the other fields. */
  readonly expression?: string;
  readonly timeZone?: string;
  /** Set when the timetable changes: only later times are due. */
  readonly from?: string;
  /** When the last attempt began. A worker that stops a run in an orderly way removes it. */
  readonly attempted?: string | undefined;
  /** The orderly stops that the unfinished run was forgiven. */
  readonly stops?: unknown;
  /** Read it with `nextRunInMs`. */
  readonly next?: unknown;
  /** Read it with `lastRunOf`. */
  readonly lastRun?: unknown;
  /** `at` is the last run that succeeded, among the runs up to `asOf`. */
  readonly succeeded?: unknown;
}

/** The hub does not look at longer data. */
export const cronStateBytesMax = 16_384;

/** It keeps unknown fields, and the order of all. */
export function cronStateIn(value: unknown): CronState | null {
  const fields = fieldsOf(value);
  const { ended, begun, from = ended, expression = "", timeZone = "", attempt } = fields;
  if (typeof expression !== "string" || typeof timeZone !== "string") return null;
  if (!(timeIn(ended) <= timeIn(begun) && timeIn(from) >= 0)) return null;
  return { ...fields, attempt: countIn(attempt) ?? 1 } as CronState;
}

/** Undefined if an older worker, which leaves an earlier outcome in place, did the last run. */
export function lastRunOf({ lastRun, ended }: CronState): CronRun | undefined {
  const { at, outcome, durationMs, error } = fieldsOf(lastRun);
  if (at !== ended) return undefined;
  return {
    at: ended,
    outcome: outcome === "failed" ? outcome : "done",
    durationMs: typeof durationMs === "number" ? durationMs : 0,
    ...(typeof error === "string" && { error }),
  };
}

/** From the write of this state to the run after `begun`. Null if no such run is due any more. */
export function nextRunInMs({ next, begun }: CronState): number | null | undefined {
  const { after, inMs } = fieldsOf(next);
  if (after !== begun) return undefined;
  return typeof inMs === "number" ? inMs : null;
}

/** Milliseconds since the epoch, or NaN. */
export function timeIn(value: unknown): number {
  return typeof value === "string" ? Date.parse(value) : Number.NaN;
}
