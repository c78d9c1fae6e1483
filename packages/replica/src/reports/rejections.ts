/**
 * The values that this member's subscribers have rejected without being asked.
 *
 * Invariant: a rejection counts only while its value is the present one, and its connection still
 * follows the znode. So there are never many more than subscriptions.
 */
import type { RejectedValue } from "@copse/protocol";
import type { ValueReport } from "@copse/protocol/internal";
import type { Tree } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";

interface ReportedRejection {
  readonly mzxid: number;
  readonly reason: string;
  readonly connections: Set<Connection>;
}

/** Values in one answer. */
export const rejectedValuesMax = 100;

export class Rejections {
  readonly #tree: Tree;
  readonly #follows: (connection: Connection, path: string) => boolean;
  readonly #byPath: Map<string, ReportedRejection> = new Map();

  constructor(tree: Tree, follows: (connection: Connection, path: string) => boolean) {
    this.#tree = tree;
    this.#follows = follows;
  }

  note(connection: Connection, { path, mzxid, rejected: reason, of }: ValueReport): void {
    const known = this.#byPath.get(path);
    // Another tab of the connection may still reject it.
    if (reason === null && of === 1) known?.connections.delete(connection);
    if (reason === null || mzxid !== this.#tree.find(path)?.mzxid) return;
    if (!this.#follows(connection, path)) return;
    if (known?.mzxid === mzxid) known.connections.add(connection);
    else this.#byPath.set(path, { mzxid, reason, connections: new Set([connection]) });
  }

  /** Once for each value and subscriber. */
  get count(): number {
    return this.#present().reduce((sum, { count }) => sum + count, 0);
  }

  /** The values with the most subscribers first. */
  get values(): readonly RejectedValue[] {
    return this.#present()
      .sort((a, b) => b.count - a.count)
      .slice(0, rejectedValuesMax);
  }

  prune(): void {
    for (const [path, { mzxid, connections }] of this.#byPath) {
      if (mzxid !== this.#tree.find(path)?.mzxid) connections.clear();
      for (const one of connections) if (!this.#follows(one, path)) connections.delete(one);
      if (connections.size === 0) this.#byPath.delete(path);
    }
  }

  #present(): RejectedValue[] {
    this.prune();
    return [...this.#byPath].map(([path, { mzxid, reason, connections }]) => ({
      path,
      mzxid,
      count: connections.size,
      reason,
    }));
  }
}
