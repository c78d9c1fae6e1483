/**
 * Finds the budgets and quotas that are nearly full, so that an operator hears of them before a
 * request is refused (SPEC I11).
 *
 * Invariants:
 * - A step does a limited amount of work. A small hub is counted anew for each question, and a
 *   large one answers from its last complete count.
 * - Each budget has rows of its own, and outsiders have theirs, so they displace no own program.
 */
import type { ShownUsage } from "@copse/protocol";
import { ownIssuer } from "@copse/protocol/layouts";
import type { Steps } from "../steps.ts";
import { type BudgetSources, visitBudgets } from "./budget-uses.ts";
import { type CountedZnodes, fullestFolder } from "./fullest-folder.ts";

/** As in the alert CopseBudgetNearlyUsed. */
const warningShare = 0.8;
const rowsPerBudgetMax = 3;
const visitsPerStep = 2_000;
const countEveryMs = 10_000;
/** The search for a folder visits the whole tree, so its result is kept this long. */
const folderKeptMs = 60_000;
/** Enough to find the folder in a tree of the default budget's size at the first question. */
const folderStepsPerQuestion = 8;

interface UsageRow extends ShownUsage {
  readonly counted: CountedZnodes | undefined;
}

const keyOf = ({ budget, of }: ShownUsage): string => `${budget} ${of}`;
const shareOf = ({ used, limit }: ShownUsage): number => used / limit;

export class BudgetCensus {
  readonly #sources: BudgetSources;
  #shares: ReadonlyMap<string, number> = new Map();
  #rows: readonly UsageRow[] = [];
  readonly #folders: Map<string, { readonly path: string | null; readonly at: number }> = new Map();
  #counting: Steps<void> | null = null;
  #searching: Steps<void> | null = null;
  #countedAt = 0;
  #now = 0;

  constructor(sources: BudgetSources) {
    this.#sources = sources;
  }

  /** By budget: the largest share that one of its users has. */
  shares(): ReadonlyMap<string, number> {
    this.#countSome();
    return this.#shares;
  }

  nearlyFull(): readonly ShownUsage[] {
    this.#countSome();
    for (let step = 0; step < folderStepsPerQuestion; step++) this.#searchSome();
    return this.#rows.map(({ counted: _, ...row }) => {
      const folder = this.#folders.get(keyOf(row))?.path;
      return folder ? { ...row, folder } : row;
    });
  }

  tick(now: number): void {
    this.#now = now;
    if (this.#counting !== null || now - this.#countedAt >= countEveryMs) this.#countSome();
    this.#searchSome();
  }

  #countSome(): void {
    this.#counting ??= this.#count();
    for (let visits = 0; visits < visitsPerStep && this.#counting !== null; visits++)
      if (this.#counting.next().done) this.#counting = null;
  }

  #searchSome(): void {
    this.#searching ??= this.#search();
    if (this.#searching.next().done) this.#searching = null;
  }

  *#count(): Steps<void> {
    const shares = new Map<string, number>();
    const groups = new Map<string, UsageRow[]>();
    yield* visitBudgets(this.#sources, (budget, of, used, limit, counted) => {
      // A limit of 0 forbids something on purpose.
      if (!limit || limit === Number.POSITIVE_INFINITY) return;
      shares.set(budget, Math.max(shares.get(budget) ?? 0, used / limit));
      if (used / limit < warningShare) return;
      const group = `${budget} ${of.startsWith(`token ${ownIssuer}:`)}`;
      const rows = [...(groups.get(group) ?? []), { budget, of, used, limit, counted }]
        .sort((one, other) => shareOf(other) - shareOf(one))
        .filter((row, at, all) => all.findIndex((one) => one.of === row.of) === at);
      groups.set(group, rows.slice(0, rowsPerBudgetMax));
    });
    this.#shares = shares;
    this.#rows = [...groups.values()].flat();
    this.#countedAt = this.#now;
    const keys = new Set(this.#rows.map(keyOf));
    for (const key of this.#folders.keys()) if (!keys.has(key)) this.#folders.delete(key);
  }

  *#search(): Steps<void> {
    for (const row of this.#rows) {
      const known = this.#folders.get(keyOf(row));
      if (row.counted === undefined || (known && this.#now - known.at < folderKeptMs)) continue;
      const path = yield* fullestFolder(this.#sources.tree, row.counted);
      this.#folders.set(keyOf(row), { path, at: this.#now });
      yield;
    }
  }
}
