/** Tests and sizes for `pnpm test:full`. */
import { it } from "vitest";

export const isFull = process.env["COPSE_FULL"] !== undefined;

/** A test that needs its large size or its long wait. `npm test` names it, and does not run it. */
export function long(name: string, test: () => unknown): void {
  if (isFull) it(name, test);
  else console.log(`only in pnpm test:full: ${name}`);
}
