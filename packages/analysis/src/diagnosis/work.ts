/** The problems of services, work queues, owners and cron jobs. */
import { lastRunOf } from "@copse/protocol/layouts";
import { longWaitMs, type Problem } from "./problem.ts";
import { commandOf, countOf, quoted, spanOf, told } from "./wording.ts";
import type { OwnersRow, ScheduleRow, WorkQueueRow, WorkRows } from "./work-rows.ts";

/** As in the alert CopseJobsWaiting. */
const stalledMs = 15 * 60_000;
/** Of an error or a name that a client has chosen. */
const textUnitsMax = 120;

export function* workProblems(work: WorkRows, now: number): Generator<Problem> {
  for (const path of work.downServices ?? []) {
    const remedy = `Start, repair or undrain an instance. If the service is retired, delete its folder: ${commandOf("rm", "-r", path)}`;
    yield {
      kind: "service",
      severity: "error",
      text: `${path} has no healthy instance`,
      commands: [commandOf("services")],
      remedy,
      path,
    };
  }
  for (const queue of work.workQueues) yield* queueProblems(queue, now);
  for (const owners of work.owners) yield* ownerProblems(owners, now);
  for (const schedule of work.schedules) yield* scheduleProblems(schedule);
}

function* queueProblems(
  { path, failed, waitingSince, lateGroups, failedGroups }: WorkQueueRow,
  now: number,
): Generator<Problem> {
  if (waitingSince !== undefined && now - waitingSince >= stalledMs)
    yield {
      ...aboutJobs(path, `a job has waited for ${spanOf(now - waitingSince)}`, lateGroups),
      severity: "error",
      remedy:
        lateGroups === undefined
          ? "Start workers, or check whether they hang."
          : "Look at the first job of each group. It may hang, keep failing, or lack a worker.",
    };
  if (failed > 0)
    yield {
      ...aboutJobs(path, countOf(failed, "failed job"), failedGroups),
      severity: "warning",
      remedy: "Read their errors, and then retry or discard them.",
    };
}

function aboutJobs(
  path: string,
  finding: string,
  groups: WorkQueueRow["lateGroups"],
): Omit<Problem, "severity" | "remedy"> {
  const subject = `${path}: ${finding}`;
  const about = { kind: "jobs", path, commands: [commandOf("jobs", path)] } as const;
  if (groups === undefined) return { ...about, text: subject };
  const { names, count } = groups;
  const list = names.map((name) => quoted(shortened(name))).join(", ");
  if (count > names.length)
    return { ...about, ...told(subject, `in ${countOf(count, "group")}, such as ${list}`, " ") };
  return {
    ...about,
    ...told(subject, `in the group${count === 1 ? "" : "s"} ${list}`, " "),
    commands: names.map((name) => commandOf("jobs", path, "--group", name)),
  };
}

function* ownerProblems(
  { path, unowned, longest, failing }: OwnersRow,
  now: number,
): Generator<Problem> {
  const about = { kind: "owners", severity: "error", path } as const;
  if (longest !== undefined && now - longest.since >= longWaitMs) {
    const others = unowned > 1 ? `, and ${countOf(unowned - 1, "other key")} too` : "";
    const text = `${path}: ${longest.key} has had no owner for ${spanOf(now - longest.since)}${others}`;
    yield { ...about, text, remedy: "Start a worker, or read the workers' logs." };
  }
  if (failing !== undefined) {
    const words = told(
      `${path}: ${countOf(failing.count, "failing key")}`,
      `${failing.key}: ${shortened(failing.error)}`,
      ". ",
    );
    yield { ...about, ...words, remedy: "Fix the cause, or delete the key." };
  }
}

function* scheduleProblems({ path, state, stat, isOverdue }: ScheduleRow): Generator<Problem> {
  const about = { kind: "cron", severity: "error", path } as const;
  if (isOverdue) {
    const text = `${path}: a run is overdue${stat.numChildren === 0 ? ", and no worker is connected" : ""}`;
    yield {
      ...about,
      text,
      remedy:
        "Start a worker if it has none. If the previous run hangs, restart its worker. If the job is retired, delete its znode.",
    };
  }
  const run = lastRunOf(state);
  if (run?.outcome === "failed") {
    const words = told(`${path}: the last run has failed`, shortened(run.error), ". ");
    yield { ...about, ...words, remedy: "Fix the cause. A failed run isn't repeated." };
  }
}

function shortened(text: unknown): string {
  return typeof text === "string" ? text.slice(0, textUnitsMax) : "";
}
