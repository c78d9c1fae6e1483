/** The option --rollout of set and apply: the command as the driver of a rollout. */

import { type Copse, type Data, isCopseError, type MultiOp } from "@copse/client";
import type { ShownCause } from "@copse/client/subscribers";
import { refusalDetails } from "@copse/protocol/layouts";
import type {
  RolloutAudience,
  RolloutResult,
  RolloutStep,
  RolloutValue,
} from "@copse/recipes/rollout";
import { exitCode, UsageError } from "../exit-code.ts";
import { interruptSignal, note, print, type SharedFlags } from "../terminal/terminal.ts";
import { counted, printReasons, spaced } from "./subscribers.ts";

export interface RolloutFlags {
  readonly rollout?: boolean;
  readonly steps?: readonly number[];
  readonly hold?: number;
  readonly min?: number;
}

/** If the command dies, its canaries end with its session. */
const driverTimeoutMs = 10_000;
const reasonsMax = 5;
const nouns = { process: "worker", page: "page", visitor: "anonymous visitor" } as const;

/**
 * Returns the options of the command's client.
 * @throws UsageError for a flag of a rollout without --rollout, which would write at once
 */
export function clientFor(flags: RolloutFlags): { readonly sessionTimeoutMs?: number } {
  if (flags.rollout === true) return { sessionTimeoutMs: driverTimeoutMs };
  const stray = (["steps", "hold", "min"] as const).find((name) => flags[name] !== undefined);
  if (stray !== undefined) throw new UsageError(`--${stray} needs --rollout`);
  return {};
}

/** Null for data that no store can show. */
export function canaryText(data: Data | undefined): string | null {
  if (data == null || typeof data === "string") return data ?? null;
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(data);
  } catch {
    return null;
  }
}

/** Prints the steps and the outcome, and sets the exit code. Returns true after a promotion. */
export async function drive(
  copse: Copse,
  values: readonly RolloutValue[],
  atPromotion: readonly MultiOp[],
  { steps, hold: holdMs, min }: RolloutFlags,
  { output, why }: SharedFlags,
): Promise<boolean> {
  const { rollout } = await import("@copse/recipes/rollout");
  const startedAt = performance.now();
  const signal = interruptSignal();
  const say = output === "json" ? note : print;
  const onStep = (step: RolloutStep): void => say(lineOf(step));
  const onHeld = ({ znodes }: RolloutStep): void => {
    for (const { path, evidence = [] } of znodes)
      for (const { kind, canary, control, causes } of evidence) {
        const about = znodes.length > 1 ? `${path}: ` : "";
        const groups = `${counted(canary, nouns[kind])} with it, ${spaced(control)} without`;
        say(`  ${about}${groups}${causes.length === 0 ? ": no trouble" : ""}`);
        for (const line of troubleLines(causes)) say(`    ${line}`);
      }
  };
  const options = { steps, holdMs, min, why, signal, onStart, onStep, onHeld, atPromotion };
  const result = await rollout(copse, values, options).catch((error: unknown) => {
    if (
      isCopseError(error, "NODE_EXISTS") &&
      refusalDetails(error.message).kind === "other-rollout"
    )
      error.message += "; copse rollouts shows it";
    throw error;
  });
  if (output === "json") print(JSON.stringify(result));
  else printOutcome(result, performance.now() - startedAt);
  const { outcome } = result;
  if (outcome === "overwritten") process.exitCode = exitCode.conflict;
  if (outcome === "withdrawn")
    process.exitCode = signal.aborted ? exitCode.interrupted : exitCode.notAccepted;
  return outcome === "promoted";
}

/** Writes to standard error, because scripts read the steps on standard output. */
function onStart(znodes: readonly RolloutAudience[]): void {
  for (const { path, total, outside } of znodes.filter(({ outside }) => outside > 0))
    note(
      `${spaced(outside)} of ${counted(total, "subscriber")} of ${path} can't take part: without rollout: canaries(), a store gets the value untried at the end`,
    );
}

function lineOf({ percent, because, znodes }: RolloutStep): string {
  const groups = znodes.map(({ path, canary, control, outside = 0 }) => {
    const all = spaced(canary.total + control.total + outside);
    return `${spaced(canary.total)} of ${all} subscribers have ${znodes.length > 1 ? path : "it"}`;
  });
  return `${percent} %${because === null ? "" : ` again (${because})`}: ${groups.join(", ")}`;
}

function troubleLines(causes: readonly ShownCause[]): readonly string[] {
  const lines = causes.slice(0, reasonsMax).map(({ id, kind, message, canary, control }) => {
    const what = kind === "failed" ? `uncaught ${message || "error"}` : id;
    return `${spaced(canary)} with it, ${spaced(control)} without: ${what}`;
  });
  return causes.length > reasonsMax ? [...lines, "and rarer causes"] : lines;
}

function printOutcome({ outcome, reason, reasons, outside }: RolloutResult, ms: number): void {
  const seconds = Math.round(ms / 1_000);
  const time = seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;
  print(`${outcome} after ${time}${outcome === "promoted" ? "" : `: ${reason}`}`);
  if (outside !== undefined) print(`  ${counted(outside, "subscriber")} could not take part`);
  printReasons(reasons.slice(0, reasonsMax), false);
  if (reason.endsWith("has no participants"))
    note("a store takes part with the option rollout: canaries(); --min 0 goes on without any");
}
