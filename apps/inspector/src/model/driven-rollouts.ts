/**
 * The rollouts that this page drives. They belong to its session, so they go on while other znodes
 * are shown, and end with the page.
 *
 * Invariants:
 * - An edit that was not promoted is kept, so that its author can go on with it.
 * - No canary outlives its driver. A reloaded page resumes its session, so it withdraws them
 * itself.
 */
import type { Copse } from "@copse/client";
import type { RolloutResult } from "@copse/recipes/rollout";
import { sentence } from "../parts/sentence.ts";
import type { Edit } from "./edit.ts";

export type DrivenRollout = { readonly edit: Edit } & (
  | { readonly kind: "running"; readonly stop: () => void }
  | { readonly kind: "ended"; readonly result: RolloutResult }
  | { readonly kind: "refused"; readonly problem: string }
);

const drivenKey = "copse has driven";

/** Without storage, a reloaded page has a new session. */
function hasDriven(): boolean {
  try {
    return sessionStorage.getItem(drivenKey) !== null;
  } catch {
    return false;
  }
}

function noteDriving(): void {
  try {
    sessionStorage.setItem(drivenKey, "");
  } catch {
    // See `hasDriven`.
  }
}

export class DrivenRollouts {
  readonly #copse: Copse;
  readonly #changed: () => void;
  readonly #byPath: Map<string, DrivenRollout> = new Map();

  constructor(copse: Copse, changed: () => void) {
    this.#copse = copse;
    this.#changed = changed;
    if (hasDriven()) void this.#withdrawOrphans().catch(() => {}); // They end with the session.
  }

  async #withdrawOrphans(): Promise<void> {
    const copse = this.#copse;
    const { rollouts, withdraw } = await import("@copse/client/subscribers");
    for (const { path, session } of await rollouts(copse))
      if (session === copse.sessionId && !this.#byPath.has(path))
        await withdraw(copse, path, { why: "its page was reloaded" });
  }

  of(path: string): DrivenRollout | undefined {
    return this.#byPath.get(path);
  }

  /** The edits that were not promoted. */
  get unsaved(): readonly Edit[] {
    return [...this.#byPath.values()]
      .filter((one) => one.kind !== "ended" || one.result.outcome !== "promoted")
      .map(({ edit }) => edit);
  }

  dismiss(path: string): void {
    this.#byPath.delete(path);
    this.#changed();
  }

  async begin(edit: Edit, data: string): Promise<void> {
    const { path, version } = edit;
    const controller = new AbortController();
    const warn = (event: Event): void => event.preventDefault();
    addEventListener("beforeunload", warn);
    noteDriving();
    this.#become({ edit, kind: "running", stop: () => controller.abort() });
    try {
      const { rollout } = await import("@copse/recipes/rollout");
      const why = edit.why.trim() || "rolled out in the inspector";
      const options = { signal: controller.signal, why };
      const result = await rollout(this.#copse, [{ path, data, version }], options);
      this.#become({ edit, kind: "ended", result });
    } catch (error) {
      this.#become({ edit, kind: "refused", problem: sentence(error) });
    } finally {
      removeEventListener("beforeunload", warn);
    }
  }

  #become(rollout: DrivenRollout): void {
    this.#byPath.set(rollout.edit.path, rollout);
    this.#changed();
  }
}
