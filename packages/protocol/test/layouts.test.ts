/** What the hub, the command and the inspector say about flags and limits. */
import { expect, it } from "vitest";
import { flagFaultOf, settingOfLimit } from "../src/layouts.ts";

it.each([
  [{}, null],
  [{ targeting: {} }, null],
  [{ targeting: { if: [] } }, { kind: "foreign", key: "targeting" }],
  [{ defaultVariant: "toString" }, { kind: "defaultVariant" }],
])("a flag with variants and %j has the fault %j", (more, fault) => {
  expect(flagFaultOf({ variants: { a: 1 }, defaultVariant: "a", ...more })).toEqual(fault);
});

it.each([
  ["anonymous", "budgets.subscriptionsAnonymous or limits.subscriptions"],
  ["authenticated", "limits.subscriptions"],
] as const)("the subscriptions of an %s client are limited by %s", (kind, setting) => {
  expect(settingOfLimit("the connection may have at most 500 subscriptions", kind)).toBe(setting);
});

it("a deeply nested targeting is a fault like any other", () => {
  const targeting: unknown = JSON.parse("[".repeat(20_000) + "]".repeat(20_000));
  expect(flagFaultOf({ share: 1, on: 1, off: 0, targeting })?.kind).toBe("foreign");
});
