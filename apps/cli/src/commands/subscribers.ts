/** subscribers, rollouts and withdraw. */

import { setTimeout as after } from "node:timers/promises";
import { type Copse, CopseError, isCopseError } from "@copse/client";
import {
  type RolloutAuthor,
  type RunningRollout,
  rollouts,
  type ShownCanary,
  type ShownReason,
  type ShownSubscribers,
  subscribers,
  withdraw,
} from "@copse/client/subscribers";
import { exitCode, UsageError } from "../exit-code.ts";
import { withCurrentReader } from "../reading/current-reads.ts";
import { note, print, printTable, type SharedFlags, withClient } from "../terminal/terminal.ts";

export interface SubscribersFlags {
  /** Percent. */
  readonly until?: number;
  readonly wait?: number;
}

const waitMsDefault = 30_000;
/** The hub answers questions within one second from one round of reports. */
const againMs = 1_000;
/** For the question at the end of `--wait`. The hub itself waits for silent clients and members. */
const lastAnswerMs = 5_000;
const timerMsMax = 2_147_483_647;

export async function showSubscribers(
  path: string,
  { until, wait }: SubscribersFlags,
  shared: SharedFlags,
): Promise<void> {
  if (until === undefined && wait !== undefined) throw new UsageError("--wait needs --until");
  await withClient(shared, { readOnly: true }, async (copse) => {
    const end = performance.now() + (wait ?? waitMsDefault);
    const ask = (): Promise<ShownSubscribers> => {
      if (until === undefined) return subscribers(copse, path);
      const leftMs = Math.max(0, end - performance.now());
      const timeoutMs = Math.min(timerMsMax, Math.ceil(leftMs + lastAnswerMs));
      return subscribers(copse, path, { timeoutMs }).catch((error: unknown) => {
        if (!isCopseError(error, "TIMEOUT")) throw error;
        throw new CopseError("UNAVAILABLE", "the hub has not answered within --wait", { path });
      });
    };
    let shown = await ask();
    while (until !== undefined && shortfall(shown, until) !== null && performance.now() < end) {
      await after(Math.min(againMs, end - performance.now()));
      shown = await ask();
    }
    if (shared.output === "json") print(JSON.stringify(shown));
    else printSubscribers(shown);
    const why = until === undefined ? null : shortfall(shown, until);
    if (why === null) return;
    if (shared.output !== "json") note(`copse: ${until} % was not reached: ${why}`);
    process.exitCode = exitCode.notAccepted;
  });
}

function shortfall(
  { total, unknown, missing, votes, ...counts }: ShownSubscribers,
  percent: number,
): string | null {
  const { current, reporting } = votes ?? { current: counts.current, reporting: total - unknown };
  if (missing.length > 0) return `no answer from ${missing.join(", ")}`;
  if (reporting === 0) return "no subscriber can report";
  const isReached = current > 0 && 100 * current >= percent * reporting;
  const how = votes === undefined ? "" : " (the anonymous visitors of one address count as one)";
  return isReached ? null : `${spaced(current)} of ${spaced(reporting)} have this version${how}`;
}

function printSubscribers(shown: ShownSubscribers): void {
  const { path, version, total, reasons, missing, canary } = shown;
  print(`${path} has version ${version} and ${counted(total, "subscriber")}`);
  const meanings = [
    ["current", "have this version"],
    ["behind", "have an older one"],
    ["rejected", "can't use it"],
    ["silent", "did not answer in 2 s"],
    ["unknown", "can't report: raw subscriptions, ?stream"],
  ] as const;
  const width = spaced(total).length;
  for (const [name, meaning] of meanings)
    if (shown[name] > 0)
      print(`  ${spaced(shown[name]).padStart(width)} ${name.padEnd(8)}  ${meaning}`);
  if (canary !== null) {
    const { share, showing, control } = canary;
    print(
      `a rollout is at ${share} %: ${spaced(showing)} show the canary, with ${troubleOf(canary)}`,
    );
    print(`  the ${spaced(control.total)} others have ${troubleOf(control)}`);
  }
  if (reasons.length > 0) print("reasons:");
  printReasons(reasons, true);
  if (missing.length > 0) print(`not counted, because they did not answer: ${missing.join(", ")}`);
}

export function printReasons(reasons: readonly ShownReason[], withClients: boolean): void {
  for (const { reason, count, clients, anonymous = 0 } of reasons) {
    // Before the text, which could imitate it.
    const from = anonymous === count ? "from" : `${spaced(anonymous)} from`;
    const mark = anonymous === 0 ? "" : `(${from} anonymous visitors) `;
    print(`  ${spaced(count)} × ${mark}${reason}`);
    const more = count > clients.length ? ", …" : "";
    if (withClients && clients.length > 0) print(`      ${clients.join(", ")}${more}`);
  }
}

function troubleOf(group: Pick<ShownCanary, "rejected" | "failed" | "lost">): string {
  const kinds = (["rejected", "failed", "lost"] as const).filter((kind) => group[kind] > 0);
  return kinds.map((kind) => `${spaced(group[kind])} ${kind}`).join(", ") || "no trouble";
}

export async function listRollouts(shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    const running = await rollouts(copse);
    const refusal = await refusalOfOthers(copse, running);
    if (refusal !== null && running.length === 0) throw refusal;
    if (refusal !== null) note(`warning: the list is incomplete: ${refusal.message}`);
    if (shared.output === "json") return print(JSON.stringify(running));
    if (running.length === 0) return note("no rollout runs");
    const rows = running.map(({ path, startedAt, canary, author, ...hold }) => [
      path,
      `${canary.share} %`,
      spaced(canary.showing),
      troubleOf(canary),
      spaced(canary.control.total),
      new Date(startedAt).toISOString(),
      timeLeft(hold),
      author === undefined ? "unknown" : nameOf(author),
      author?.why ?? "",
    ]);
    const heads = ["path", "share", "showing", "trouble", "others", "since", "left", "by", "why"];
    printTable([heads, ...rows]);
  });
}

/** Returns why the caller may not see all rollouts, or null. */
async function refusalOfOthers(
  copse: Copse,
  shown: readonly RunningRollout[],
): Promise<CopseError | null> {
  try {
    const { children, stat } = await copse.children("/copse/rollout");
    for (const path of children.map(decodeURIComponent))
      if (!shown.some((one) => one.path === path))
        await copse.calls.read({ op: "subscribers", path, ask: false }, {});
    if (children.length === stat.numChildren) return null;
    return new CopseError(
      "NO_AUTH",
      "needs the permissions to read and to write the znode of a rollout",
    );
  } catch (error) {
    if (isCopseError(error, "NO_NODE")) return null;
    if (isCopseError(error, "NO_AUTH")) return error;
    throw error;
  }
}

export function nameOf({ identities, name }: RolloutAuthor): string {
  return identities[0] ?? (name || "anonymous");
}

function timeLeft({ holdEndsAt, step }: Pick<RunningRollout, "holdEndsAt" | "step">): string {
  if (holdEndsAt === undefined) return "begins";
  const seconds = Math.max(0, Math.ceil((holdEndsAt - Date.now()) / 1_000));
  return `${seconds} s${step === undefined ? "" : ` in ${step}`}`;
}

export async function withdrawRollout(path: string, shared: SharedFlags): Promise<void> {
  await withClient(shared, {}, async (copse) => {
    await withdraw(copse, path);
    print(shared.output === "json" ? JSON.stringify({ path }) : `withdrew the rollout of ${path}`);
  });
}

export function spaced(count: number): string {
  return count.toLocaleString("en").replaceAll(",", " ");
}

export function counted(count: number, noun: string): string {
  return `${spaced(count)} ${noun}${count === 1 ? "" : "s"}`;
}
