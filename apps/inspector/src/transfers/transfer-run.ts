/**
 * Carries out a plan. A run that was interrupted knows how far it got, and can be continued.
 *
 * Invariant: a move deletes only znodes that are unchanged, and whose exact copy it has seen.
 */
import { readExport, writeImport } from "@copse/analysis/transfer";
import { type Copse, isCopseError } from "@copse/client";
import { patiently } from "@copse/client/internal";
import { absolutePath } from "@copse/client/path";
import type { CarriedZnode, Conflict, Written } from "@copse/client/subtree";
import { formatSubtree } from "@copse/client/subtree-text";
import { spelledOut } from "../parts/names.ts";
import { countOf, numberOf } from "../parts/wording.ts";
import type { TransferPlan } from "./transfer-plan.ts";

/** Every hub accepts this many guards. */
const [deletedAtOnce, guardsMax] = [5_000, 16];
const raceCodes = ["BAD_VERSION", "NOT_EMPTY", "NO_NODE", "GUARD_FAILED"] as const;
const changedMeanwhile =
  "The source was changed after it was copied, so its remaining znodes were not deleted.";

export class TransferRun {
  readonly plan: TransferPlan;
  /** Znodes that were written or skipped. */
  done = 0;
  /** `idle` as long as nothing can have been written. */
  phase: "idle" | "writing" | "copied" | "deleting" = "idle";
  readonly #conflict: Conflict;

  constructor(plan: TransferPlan, conflict: Conflict) {
    this.plan = plan;
    this.#conflict = conflict;
  }

  /** How far it got, for a message. */
  get progress(): string {
    const { znodes, top, source } = this.plan;
    if (this.phase === "idle") return "Nothing was written.";
    return this.phase === "writing"
      ? `What was written so far stays. At least ${numberOf(this.done)} of ${countOf(znodes.length, "znode")} are at ${spelledOut(top)}.`
      : `The copy is at ${spelledOut(top)}.${this.phase === "deleting" ? ` All or a part of ${spelledOut(source!)} may remain.` : ""}`;
  }

  /** Returns the outcome in words. */
  async run(copse: Copse, signal: AbortSignal, onProgress: () => void): Promise<string> {
    const { what, top, znodes, present } = this.plan;
    if (this.phase === "idle" || this.phase === "writing") {
      // What exists since the first attempt is that attempt's own work.
      const conflict =
        this.#conflict === "fail" && this.phase === "writing" ? "skip" : this.#conflict;
      const count = ({ written, skipped }: Written): void => {
        this.done = Math.max(this.done, written + skipped);
        this.phase = "writing";
        onProgress();
      };
      await writeImport(copse, top, znodes, { conflict, signal, onProgress: count }).catch(
        (error: unknown) => {
          if (isCopseError(error) && error.outcome === "unknown") this.phase = "writing";
          throw error;
        },
      );
      this.phase = "copied";
    }
    if (what === "move") await this.#deleteSource(copse, signal);
    const left = this.#conflict === "skip" ? present.length : 0;
    return `${countOf(znodes.length - left, "znode")} written${left > 0 ? `, ${numberOf(left)} left as they were` : ""}.`;
  }

  /** Children first. */
  async #deleteSource(copse: Copse, signal: AbortSignal): Promise<void> {
    const { top, znodes } = this.plan;
    const source = this.plan.source!;
    if (textOf((await readExport(copse, top)).znodes) !== textOf(znodes))
      throw "The copy differs from the source, so the source was not deleted.";
    const left = await readExport(copse, source).catch((error: unknown) => {
      if (!isCopseError(error, "NO_NODE")) throw error;
      return { znodes: [], ephemerals: [] };
    });
    const stateOf = ({ path, read, counter }: CarriedZnode): string => `${read} ${counter} ${path}`;
    const copied = new Set(znodes.map(stateOf));
    const isWhole = left.znodes.length === znodes.length || this.phase === "deleting";
    if (
      !isWhole ||
      left.ephemerals.length > 0 ||
      !left.znodes.every((one) => copied.has(stateOf(one)))
    )
      throw changedMeanwhile;
    const doomed = left.znodes.toReversed().map(({ path, read }) => {
      const [czxid, version] = read!.split(" ").map(Number) as [number, number];
      return { path: absolutePath(source, path), czxid, version };
    });
    for (let at = 0; at < doomed.length; at += deletedAtOnce) {
      signal.throwIfAborted();
      this.phase = "deleting";
      const batch = doomed.slice(at, at + deletedAtOnce);
      const ops = batch.map(({ path, version }) => ({ op: "delete", path, version }) as const);
      const guard = batch.slice(-guardsMax).map(({ path, czxid }) => ({ path, czxid }));
      await patiently(() => copse.multi(ops, { guard })).catch((error: unknown) => {
        throw raceCodes.some((code) => isCopseError(error, code)) ? changedMeanwhile : error;
      });
    }
  }
}

function textOf(znodes: readonly CarriedZnode[]): string {
  return [...formatSubtree(znodes, "")].slice(1, -1).sort().join("\n");
}
