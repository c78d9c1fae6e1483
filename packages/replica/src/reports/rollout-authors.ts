/**
 * Who began or withdrew the latest rollout of each znode, and why. The tree does not keep this, so
 * each member notes it when it applies the txn, and one that started later lacks it.
 */
import type { RolloutAuthor, RolloutStory } from "@copse/protocol";
import { personOf, type Txn, type TxnResult } from "@copse/tree";
import { clientOf } from "../sessions/timing.ts";

/** The oldest are dropped. */
const storiesMax = 1_000;

export class RolloutAuthors {
  readonly #byPath: Map<string, RolloutStory> = new Map();

  note(txn: Txn, { outcome, zxid, author }: TxnResult): void {
    if (txn.kind !== "write" || outcome !== "done" || author === null) return;
    const { write, why = "" } = txn;
    if (write.op !== "rollout" && write.op !== "rolloutStep" && write.op !== "withdraw") return;
    const { identities } = personOf(author);
    const by: RolloutAuthor = { identities, name: clientOf(author.connection), why };
    const known = this.#byPath.get(write.path);
    if (write.op !== "rollout" && known === undefined) return;
    const story =
      write.op === "rollout"
        ? { rollout: zxid, begun: by }
        : { ...known!, ...(write.op === "withdraw" ? { withdrawn: by } : { step: why }) };
    this.#byPath.delete(write.path);
    this.#byPath.set(write.path, story);
    if (this.#byPath.size > storiesMax) this.#byPath.delete(this.#byPath.keys().next().value!);
  }

  of(path: string): RolloutStory | undefined {
    return this.#byPath.get(path);
  }
}
