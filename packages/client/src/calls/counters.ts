/** Raises the sequence counters of znodes. */
import type { Copse } from "../client.ts";
import { isCopseError } from "../errors.ts";
import type { MultiOp } from "./call.ts";
import { patiently } from "./in-batches.ts";

const atOnce = 1_000;
const passing = ".counting";
const why = "continues a sequence";

/**
 * Gives the next sequential child at least this number. For a client that is no admin, and on a hub
 * before 0.12, it creates and deletes a child for each number, which watchers see.
 * @example
 * const { raiseCounter } = await import("@copse/client/subtree");
 * await raiseCounter(copse, "/config", 15);
 */
export async function raiseCounter(copse: Copse, path: string, wanted: number): Promise<void> {
  const { counter } = await patiently(() => copse.getAcl(path));
  if (!(wanted > counter)) return;
  try {
    const request = { op: "raiseCounter", path, counter: wanted } as const;
    await patiently(() => copse.calls.write(request, { why }));
  } catch (error) {
    if (!isCopseError(error, "UNIMPLEMENTED") && !isCopseError(error, "NO_AUTH")) throw error;
    await useNumbers(copse, path, wanted - counter);
  }
}

async function useNumbers(copse: Copse, path: string, count: number): Promise<void> {
  const child = `${path === "/" ? "" : path}/${passing}`;
  const pair: readonly MultiOp[] = [
    { op: "create", path: child, data: null },
    { op: "delete", path: child },
  ];
  for (let left = count; left > 0; left -= atOnce) {
    const ops = Array.from({ length: Math.min(left, atOnce) }, () => pair).flat();
    await patiently(() => copse.multi(ops, { why }));
  }
}
