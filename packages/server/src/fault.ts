/**
 * A fault is a condition that a member has logged and can't repair by itself. The part that has it
 * keeps it for as long as it lasts, and the diagnosis shows it in the words of the log.
 */
import type { ShownAlert } from "@copse/protocol";

export interface MemberFault extends Pick<ShownAlert, "text" | "remedy" | "peer"> {
  readonly subject: string;
  /** The default is `warning`. */
  readonly severity?: ShownAlert["severity"];
}

export interface FaultSource {
  readonly faults?: readonly MemberFault[];
}

const textUnitsMax = 1_000;

export function faultAlerts(sources: readonly (FaultSource | null)[]): readonly ShownAlert[] {
  return sources
    .flatMap((source) => source?.faults ?? [])
    .map(({ severity = "warning", text, ...rest }) => ({
      name: "Faults",
      severity,
      text: text.slice(0, textUnitsMax),
      ...rest,
    }));
}

/** A fault that shows only when something is tried, so it ends when it hasn't recurred in time. */
export class RecurringFault implements FaultSource {
  readonly #lastsMs: number;
  #newest: { readonly fault: MemberFault; readonly at: number } | null = null;

  constructor(lastsMs = 60_000) {
    this.#lastsMs = lastsMs;
  }

  note(fault: MemberFault): void {
    this.#newest = { fault, at: performance.now() };
  }

  end(): void {
    this.#newest = null;
  }

  get faults(): readonly MemberFault[] {
    const newest = this.#newest;
    return newest !== null && performance.now() - newest.at < this.#lastsMs ? [newest.fault] : [];
  }
}
