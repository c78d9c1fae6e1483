/** `encodeName` turns any string into the name of a znode. */

import { encodeName } from "@copse/client/path";
import { pathFault } from "@copse/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";

describe("names", () => {
  it("are valid and distinct for any string, and never those of a waiter", async () => {
    const text = fc.oneof(
      fc.string({ unit: "binary" }),
      fc.string({ unit: fc.constantFrom(...".%/-5\ud800\udc00", "lock", "read") }),
    );
    const decoded = (name: string): string =>
      name === "%"
        ? ""
        : name.replace(/%u(\w{4})|(?:%[\dA-F]{2})+/g, (all, unit) =>
            unit ? String.fromCharCode(Number.parseInt(unit, 16)) : decodeURIComponent(all),
          );
    await fc.assert(
      fc.property(text, (given) => {
        const name = encodeName(given);
        expect([pathFault(`/${name}`, 4_096), name.includes("/"), decoded(name)]).toEqual([
          null,
          false,
          given,
        ]);
        expect(name).not.toMatch(/^$|^read-|^write-|(^|-)lock-\d+$/);
      }),
      { numRuns: 2_000 },
    );
    expect(["ann@example.com", "https://a.example/b?c", "..", "order-42"].map(encodeName)).toEqual([
      "ann@example.com",
      "https:%2F%2Fa.example%2Fb%3Fc",
      "%2E%2E",
      "order-42",
    ]);
  });
});
