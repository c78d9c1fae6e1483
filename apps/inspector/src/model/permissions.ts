/** The permissions for the selected znode. */
import type { Copse, Permission } from "@copse/client";
import { joinPath } from "@copse/client/path";

const checkedPermissions: readonly Permission[] = ["write", "create", "delete", "admin"];

export class Permissions {
  readonly #copse: Copse;
  readonly #changed: () => void;
  #of = "";
  #refusals: ReadonlyMap<Permission, string> = new Map();
  whyHidden: string | null = null;

  constructor(copse: Copse, changed: () => void) {
    this.#copse = copse;
    this.#changed = changed;
  }

  /** Null if the permission is granted or unknown. */
  refusal(permission: Permission): string | null {
    return this.#refusals.get(permission) ?? null;
  }

  look(path: string, state: string): void {
    const of = `${path} ${state} ${this.#copse.identities.get().length}`;
    if (of === this.#of || this.#copse.state !== "connected") return;
    this.#of = of;
    this.#refusals = new Map();
    this.whyHidden = null;
    void this.#fetchPermissions(path, state, of);
  }

  async #fetchPermissions(path: string, state: string, of: string): Promise<void> {
    const isHidden = state === "hidden";
    // The permission to create is checked at the path of the new znode.
    const created = state === "missing" ? path : joinPath(path, "new");
    try {
      const explanations = await Promise.all(
        (isHidden ? (["read"] as const) : checkedPermissions).map((permission) =>
          this.#copse.explain(permission === "create" ? created : path, permission),
        ),
      );
      if (of !== this.#of) return;
      if (isHidden) this.whyHidden = explanations[0]!.because;
      else
        this.#refusals = new Map(
          explanations.flatMap(({ allowed, because }, at) =>
            allowed ? [] : [[checkedPermissions[at]!, because] as const],
          ),
        );
      this.#changed();
    } catch {
      // Without an answer, every action stays enabled, and the hub refuses what it must.
    }
  }
}
