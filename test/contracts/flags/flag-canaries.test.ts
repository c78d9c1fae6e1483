/** Canaries of `defineFlags` are judged as the OpenFeature providers judge theirs. */
import { canaries } from "@copse/client/canary";
import { defineFlags, flagValue } from "@copse/openfeature/values";
import { rollout } from "@copse/recipes/rollout";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it, onTestFinished } from "vitest";

describe.each(["client", "openReader"] as const)("%s", (open) => {
  it.each([
    [{ read: true, unread: { share: 110, on: true, off: false } }, "withdrawn"],
    [{ read: true, unread: "true" }, "withdrawn"],
    [{ read: "true" }, "withdrawn"],
    [{ unread: true }, "withdrawn"],
    [{ read: true, added: 1 }, "promoted"],
  ])("%j is %s, and a plain set arrives", async (flags, outcome) => {
    const hub = new TestEnsemble();
    onTestFinished(() => hub.close());
    const copse = await hub.connect();
    await copse.create("/f", '{"read":true,"unread":true}');
    const store = hub[open]().store(defineFlags("/f"), { rollout: canaries() });
    const seen = new Set();
    store.subscribe(
      (all) => all && seen.add(flagValue(all, "read", false)).add(flagValue(all, "none", true)),
    );
    await hub.advance(2_000);
    const result = rollout(copse, [{ path: "/f", data: JSON.stringify(flags) }], { holdMs: 5_000 });
    expect([(await hub.until(result)).outcome, ...seen]).toEqual([outcome, true]);
    await copse.set("/f", '{"read":"text"}');
    await hub.advance(1_000);
    expect(flagValue(store.get(), "read", "")).toBe("text");
  });
});
