/** The problems of services, work queues, owners and cron jobs. */
import { lastRunOf } from "@copse/protocol/layouts";
import { longWaitMs, type Problem } from "./problem.ts";
import { commandOf, countOf, spanOf, told } from "./wording.ts";
import type { OwnersRow, ScheduleRow, WorkQueueRow, WorkRows } from "./work-rows.ts";

/** As in the alert CopseJobsWaiting. */
const stalledMs = 15 * 60_000;
const errorUnitsMax = 120;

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
  { path, failed, waitingSince }: WorkQueueRow,
  now: number,
): Generator<Problem> {
  if (waitingSince !== undefined && now - waitingSince >= stalledMs) {
    const text = `${path}: a job has waited for ${spanOf(now - waitingSince)}`;
    yield {
      kind: "jobs",
      severity: "error",
      text,
      remedy: "Start workers, or check whether they hang.",
      commands: [commandOf("jobs", path)],
      path,
    };
  }
  if (failed > 0) {
    const remedy = "Read their errors, and then retry or discard them.";
    yield {
      kind: "jobs",
      severity: "warning",
      text: `${path}: ${countOf(failed, "failed job")}`,
      commands: [commandOf("jobs", path)],
      remedy,
      path,
    };
  }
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

function shortened(error: unknown): string {
  return typeof error === "string" ? error.slice(0, errorUnitsMax) : "";
}
