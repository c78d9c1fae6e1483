/**
 * Warns about each policy whose schemas have a constraint that their draft ignores: at the start,
 * and when a policy is stored. Its author believes that it guards a value.
 */
import type { Member } from "@copse/replica";
import { ignoredConstraintsIn } from "@copse/schemas";
import type { Logger } from "pino";

const shownMax = 10;

export class SchemaWatch {
  /** A policy that is stored again is another object. */
  readonly #seen: WeakSet<object> = new WeakSet();
  /** The zxid at which all policies had been seen. */
  #zxid = -1;

  /** Reads one policy at most, because a thousand would take a second. */
  look({ tree }: Member, logger: Logger): void {
    if (!tree.history.hasSchemas || tree.zxid === this.#zxid) return;
    for (const { path, policy } of tree.history.coverages("/")) {
      if (policy.schema === null || this.#seen.has(policy)) continue;
      this.#seen.add(policy);
      const ignored = Object.entries(policy.schema).flatMap(([name, schema]) =>
        typeof schema === "boolean"
          ? []
          : ignoredConstraintsIn(schema).map((words) => `schema of ${name}: ${words}`),
      );
      if (ignored.length > 0)
        logger.warn(
          {
            policy: `/copse/history${path === "/" ? "" : path}`,
            ignored: ignored.slice(0, shownMax),
          },
          "a schema has constraints that are ignored, so values that break them are accepted",
        );
      return;
    }
    this.#zxid = tree.zxid;
  }
}
