/** Tests and sizes for `pnpm test:full`. */
import { it } from "vitest";

export const isFull = process.env["COPSE_FULL"] !== undefined;

/** A test that only `test:full` runs, in a file that also has tests for `npm test`. */
export function long(name: string, test: () => unknown): void {
  if (isFull) it(name, test);
}
