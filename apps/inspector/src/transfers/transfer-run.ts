/**
 * Carries out a plan. A run that was interrupted knows how far it got, and can be continued.
 *
 * Invariants: a run continues only if the source and the znodes that it has written are unchanged,
 * and no other client has taken one of its paths. A move deletes only znodes that are unchanged,
 * and whose exact copy it has seen.
 */
import { readExport, writeImport } from "@copse/analysis/transfer";
import { type Copse, isCopseError } from "@copse/client";
import { contentsOf, delayedJobOf, inWritingOrder, patiently } from "@copse/client/internal";
import { absolutePath } from "@copse/client/path";
import {
  type CarriedZnode,
  type Conflict,
  readSubtree,
  type Written,
  withAcls,
} from "@copse/client/subtree";
import { formatSubtree } from "@copse/client/subtree-text";
import { spelledOut } from "../parts/names.ts";
import { countOf, numberOf } from "../parts/wording.ts";
import { contentOf, type TransferPlan } from "./transfer-plan.ts";

/** Every hub accepts this many guards. */
const [deletedAtOnce, guardsMax] = [5_000, 16];
const raceCodes = ["BAD_VERSION", "NOT_EMPTY", "NO_NODE", "GUARD_FAILED"] as const;
const noContents = { znodes: [], ephemerals: [] };
const changedMeanwhile =
  "The source was changed after it was copied, so its remaining znodes were not deleted.";
const startAgain = "so nothing more was written. Start with a new dry run.";

export class TransferRun {
  readonly plan: TransferPlan;
  /** Znodes that were written or skipped. */
  done = 0;
  /** `idle` as long as nothing can have been written. */
  phase: "idle" | "writing" | "copied" | "deleting" = "idle";
  readonly #conflict: Conflict;
  #skipped = 0;
  /** The outcome of a batch was unknown, so more than `done` znodes may be written. */
  #isUnsure = false;

  constructor(plan: TransferPlan, conflict: Conflict) {
    // `done` counts the znodes in this order.
    this.plan = { ...plan, znodes: inWritingOrder(plan.znodes) };
    // The znodes that a move finds are those of an interrupted move.
    this.#conflict = plan.what === "move" && plan.present.length > 0 ? "skip" : conflict;
  }

  /** How far it got, for a message. */
  get progress(): string {
    const { znodes, top, source } = this.plan;
    if (this.phase === "idle") return "Nothing was written.";
    return this.phase === "writing"
      ? `What was written so far stays. At least ${numberOf(this.done)} of ${countOf(znodes.length, "znode")} had reached ${spelledOut(top)}.`
      : `The copy is at ${spelledOut(top)}.${this.phase === "deleting" ? ` All or a part of ${spelledOut(source!)} may remain.` : ""}`;
  }

  /** Returns the outcome in words. */
  async run(copse: Copse, signal: AbortSignal, onProgress: () => void): Promise<string> {
    const { what, source, top, znodes } = this.plan;
    // After an outage, this member may be behind.
    if (this.phase !== "idle") await patiently(() => copse.sync(), signal);
    if (this.phase === "writing") await this.#checkProgress(copse);
    if (this.phase === "idle" || this.phase === "writing") {
      const [from, skippedBefore] = [this.done, this.#skipped];
      const count = ({ written, skipped }: Written): void => {
        this.done = from + written + skipped;
        this.#skipped = skippedBefore + skipped;
        this.phase = "writing";
        onProgress();
      };
      const options = { from, conflict: this.#conflict, signal, onProgress: count };
      await writeImport(copse, top, znodes, options).catch((error: unknown) => {
        if (isCopseError(error) && error.outcome === "unknown")
          [this.phase, this.#isUnsure] = ["writing", true];
        throw error;
      });
      this.phase = "copied";
    }
    if (what === "move") await this.#deleteSource(copse, signal);
    const left = this.#skipped;
    const written = `${countOf(znodes.length - left, "znode")} written${left > 0 ? `, ${numberOf(left)} left as they were` : ""}.`;
    return what === "move" ? `${written} ${spelledOut(source!)} is deleted.` : written;
  }

  /** Throws if another client has interfered. Adds a batch whose reply was lost to `done`. */
  async #checkProgress(copse: Copse): Promise<void> {
    const { source, top, znodes } = this.plan;
    if (source !== null) {
      const now = await readExport(copse, source).catch(orMissing(noContents));
      if (textOf(now.znodes) !== textOf(znodes)) throw `The source has changed, ${startAgain}`;
    }
    const present = new Set(this.plan.present);
    const paths = znodes.map(({ path }) => absolutePath(top, path));
    const isKept = (path: string): boolean =>
      path === "/" || (this.#conflict === "skip" && present.has(path));
    // The other znodes below the target need not be readable.
    const own = new Set(paths.filter((path) => !isKept(path)));
    const live = await readSubtree(copse, top).catch(orMissing([]));
    const ownLive = live.filter(({ path }) => own.has(path));
    const target = await withAcls(copse, top, contentsOf(top, ownLive, true).znodes);
    const byPath = new Map(target.map((znode) => [znode.path, znode]));
    for (const [at, znode] of znodes.entries()) {
      const [path, found] = [paths[at]!, byPath.get(znode.path)];
      const isNew = !present.has(path);
      const isDone = isKept(path) || (found !== undefined && isWritten(znode, found, isNew));
      if (at === this.done && isDone && this.#isUnsure) {
        this.done++;
        if (isKept(path)) this.#skipped++;
      } else if (at < this.done ? !isDone : isNew && found !== undefined)
        throw `Another client has changed the target at ${spelledOut(path)}, ${startAgain}`;
    }
  }

  /** Children first. A job goes in the txn of its delay, or a worker would start it. */
  async #deleteSource(copse: Copse, signal: AbortSignal): Promise<void> {
    const source = this.plan.source!;
    const copy = await readExport(copse, this.plan.top).catch(orMissing(noContents));
    const left = await readExport(copse, source).catch(orMissing(noContents));
    // A TTL may have run out, in both places.
    const living = new Set([...copy.znodes, ...left.znodes].map(({ path }) => path));
    const znodes = this.plan.znodes.filter(({ path, kind }) => !kind?.ttl || living.has(path));
    const counters = new Map(copy.znodes.map((one) => [contentOf(one), one.counter ?? 0]));
    if (!znodes.every((one) => (counters.get(contentOf(one)) ?? -1) >= (one.counter ?? 0)))
      throw "The copy differs from the source, so the source was not deleted.";
    const stateOf = ({ path, read, counter }: CarriedZnode): string => `${read} ${counter} ${path}`;
    const copied = new Set(znodes.map(stateOf));
    const isWhole = left.znodes.length === znodes.length || this.phase === "deleting";
    if (
      !isWhole ||
      left.ephemerals.length > 0 ||
      !left.znodes.every((one) => copied.has(stateOf(one)))
    )
      throw changedMeanwhile;
    const ordered = inWritingOrder(left.znodes).toReversed();
    const doomed = ordered.map(({ path, read }) => {
      const [czxid, version] = read!.split(" ").map(Number) as [number, number];
      return { path: absolutePath(source, path), czxid, version };
    });
    for (let [at, count] = [0, deletedAtOnce]; at < doomed.length;) {
      signal.throwIfAborted();
      this.phase = "deleting";
      const [last, next] = ordered.slice(at + count - 1, at + count + 1);
      const needsNext = next !== undefined && delayedJobOf(next) === last!.path;
      const batch = doomed.slice(at, at + count + Number(needsNext));
      const ops = batch.map(({ path, version }) => ({ op: "delete", path, version }) as const);
      const guard = batch.slice(-guardsMax).map(({ path, czxid }) => ({ path, czxid }));
      try {
        await patiently(() => copse.multi(ops, { guard }));
        at += batch.length;
      } catch (error) {
        // An identity may have a lower limit for a txn.
        if (isCopseError(error, "TOO_LARGE") && count > 1) count >>= 1;
        else throw raceCodes.some((code) => isCopseError(error, code)) ? changedMeanwhile : error;
      }
    }
  }
}

function textOf(znodes: readonly CarriedZnode[]): string {
  return [...formatSubtree(znodes, "")].slice(1, -1).sort().join("\n");
}

/** Compares data and ACLs. An ACL that `wanted` lacks is inherited, or kept by an overwrite. */
function isWritten(wanted: CarriedZnode, found: CarriedZnode, isNew: boolean): boolean {
  const acl = wanted.kind?.acl;
  const defaultAcl = wanted.defaultAcl ?? (isNew && acl ? undefined : found.defaultAcl);
  const lineOf = (data: CarriedZnode["data"], ...acls: unknown[]): string =>
    // A file may have a text as base64, and the fields of an ACL in any order.
    textOf([
      { path: ".", data: typeof data === "string" ? new TextEncoder().encode(data) : data },
    ]) + JSON.stringify(acls, ["perms", "all", "scheme", "id"]);
  return (
    lineOf(wanted.data, acl ?? found.kind?.acl, defaultAcl) ===
    lineOf(found.data, found.kind?.acl, found.defaultAcl)
  );
}

function orMissing<T>(empty: T): (error: unknown) => T {
  return (error) => {
    if (!isCopseError(error, "NO_NODE")) throw error;
    return empty;
  };
}
