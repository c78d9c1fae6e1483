/**
 * What worked with the previous release, and doesn't work with this build.
 *
 * Invariant: each break names its upgrade step in CHANGELOG.md, and a break that is listed but
 * doesn't happen fails its test too.
 */
import { expect } from "vitest";

interface Break {
  /** The bold words that begin the step. */
  readonly step: string;
  /** `surface`, `types`, `code of PAGE` or `commands of PAGE`. */
  readonly of: string;
  readonly lines: readonly string[];
}

export const breaks: readonly Break[] = [];

export function expectOnlyListed(of: string, found: readonly string[]): void {
  const listed = breaks.flatMap((one) => (one.of === of ? one.lines : []));
  expect([...new Set(found)].sort()).toEqual(listed.sort());
}
