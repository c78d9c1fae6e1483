/**
 * The budgets and quotas that will soon refuse requests.
 *
 * Invariant: they are only notes, because nothing has failed, and strangers can fill their own.
 */
import type { MemberStats } from "@copse/client";
import { ownIssuer } from "@copse/protocol/layouts";
import type { HubFacts } from "./facts.ts";
import type { Problem } from "./problem.ts";
import { commandOf, countOf, quoted, told } from "./wording.ts";
import type { WorkQueueRow } from "./work-rows.ts";

type BudgetUsage = NonNullable<MemberStats["nearlyFull"]>[number];

/** Each budget appears once, with the figure of the member at which it is fullest. */
export function budgetProblems({ members, edges = [], work }: HubFacts): Problem[] {
  const rows = [...members.map(({ id, stats }) => ({ ...stats, id })), ...edges]
    .flatMap(({ id, nearlyFull = [] }) =>
      nearlyFull.map((row) => (row.of === "member" ? { ...row, of: `member ${id}` } : row)),
    )
    .sort((one, other) => other.used / other.limit - one.used / one.limit);
  const fullest = new Map<string, BudgetUsage>();
  for (const row of rows) {
    const key = `${row.budget} ${row.of}`;
    fullest.set(key, { ...row, ...fullest.get(key) });
  }
  return [...fullest.values()].map((row) => budgetProblem(row, work?.workQueues ?? []));
}

function budgetProblem(
  { budget, of, used, limit, folder }: BudgetUsage,
  queues: readonly WorkQueueRow[],
): Problem {
  const isQuota = budget.startsWith("quota.");
  const isOwn = isQuota || of.startsWith(`token ${ownIssuer}:`) || of.startsWith("member ");
  const shown = (text: string): string => (isOwn ? text : quoted(text));
  const percent = `${Math.floor((100 * used) / limit)} %`;
  const subject = isQuota
    ? `The quota of ${of} is ${percent} full`
    : `The ${shown(of)} uses ${percent} of a budget`;
  const counts = `${used.toLocaleString("en")} of ${limit.toLocaleString("en")} ${unitOf(budget)}`;
  const fullest = folder === undefined || folder === of ? "" : `. ${shown(folder)} uses the most`;
  const raise = isQuota ? "the quota with copse quota set" : `the setting ${budget}`;
  const about = { kind: "budget", severity: "note" } as const;
  const queue = queues.findLast(({ path }) => `${folder}/`.startsWith(`${path}/`));
  if (queue !== undefined && hasMostlyFailed(queue)) {
    const failed = countOf(queue.failed, "failed job");
    return {
      ...about,
      ...told(
        subject,
        `${counts}. The queue ${shown(queue.path)} uses the most, and has ${failed}`,
      ),
      remedy: `Retry or discard the failed jobs before the puts of all groups are refused, or raise ${raise}.`,
      ...(isOwn && { path: queue.path, commands: [commandOf("jobs", queue.path)] }),
    };
  }
  return {
    ...about,
    ...told(subject, counts + fullest),
    remedy: `At 100 %, requests for more are refused. Use less, or raise ${raise}.`,
    ...(isOwn && folder && { path: folder, commands: [commandOf("ls", folder)] }),
  };
}

function hasMostlyFailed({
  failed,
  waiting,
  running,
  retrying,
  delayed = 0,
}: WorkQueueRow): boolean {
  return failed > waiting + running + retrying + delayed;
}

function unitOf(budget: string): string {
  if (/bytes/i.test(budget)) return "bytes";
  return budget === "quota.count" ? "znodes" : budget.replace(/^.*\.|[A-Z].*/g, "");
}
