/** Raises the sequence counters of znodes. */
import type { Copse } from "../client.ts";
import type { MultiOp } from "./call.ts";

const atOnce = 1_000;
const passing = ".counting";

/**
 * Creates and deletes children until the next sequential child has at least this number.
 * @example
 * const { raiseCounter } = await import("@copse/client/subtree");
 * await raiseCounter(copse, "/config", 15);
 */
export async function raiseCounter(copse: Copse, path: string, wanted: number): Promise<void> {
  const { counter } = await copse.getAcl(path);
  const child = `${path === "/" ? "" : path}/${passing}`;
  for (let left = wanted - counter; left > 0; left -= atOnce) {
    const pair: readonly MultiOp[] = [
      { op: "create", path: child, data: null },
      { op: "delete", path: child },
    ];
    await copse.multi(Array.from({ length: Math.min(left, atOnce) }, () => pair).flat(), {
      why: "continues a sequence",
    });
  }
}
