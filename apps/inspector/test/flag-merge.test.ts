/** Merges and undo see one form of a flag, whether it is on or off. */
import { isSwitchedOn, switchedOff, switchedOn, unfolded } from "@copse/analysis/flag-switch";
import { withValue } from "@copse/analysis/json-text";
import { merge } from "@copse/analysis/merge";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { sized } from "../../../test/support/sizes.ts";

const entries = ["targetingKey ann", "targetingKey bob", "plan free", "plan pro"];

/** What a flag means. Each entry is a key, which is true if it is listed. */
type FlagMeaning = Record<string, boolean | number>;
type FlagEdit = readonly [key: string, share: number];

const edit = fc.tuple(
  fc.constantFrom("isOn", "isOn", "share", ...entries),
  fc.constantFrom(0, 20, 100),
);
const edits = fc.array(edit, { minLength: 1, maxLength: 3 });
const first = '{"share":10,"on":true,"off":false,"for":{"targetingKey":["ann"]}}';

function meaningOf(source: string): FlagMeaning {
  const flag = JSON.parse(unfolded(source));
  const isListed = ([key, value]: string[]) => flag.for?.[key!]?.includes(value) === true;
  return {
    isOn: isSwitchedOn(JSON.parse(source)),
    share: flag.share,
    ...Object.fromEntries(entries.map((entry) => [entry, isListed(entry.split(" "))])),
  };
}

/** As the form does it: the terms of a flag that is off are in its metadata. */
function edited(source: string, [key, share]: FlagEdit): string {
  const meaning = meaningOf(source);
  if (key === "isOn") return (meaning["isOn"] ? switchedOff : switchedOn)(source);
  const terms = meaning["isOn"] ? [] : ["metadata"];
  if (key === "share") return withValue(source, [...terms, "share"], String(share));
  const lists: Record<string, string[]> = {};
  for (const entry of entries.filter((one) => meaning[one] !== (one === key))) {
    const [name, value] = entry.split(" ") as [string, string];
    lists[name] = [...(lists[name] ?? []), value];
  }
  const json = JSON.stringify(lists);
  return withValue(source, [...terms, "for"], json === "{}" ? null : json);
}

function documentOf(source: string): string {
  return `{"other":true,"cart":${source}}`;
}

/** Null for a conflict. */
function mergedMeaning(...sources: [string, string, string]): FlagMeaning | null {
  const { text, hasConflict } = merge(...(sources.map(documentOf) as typeof sources));
  return hasConflict ? null : meaningOf(JSON.stringify(JSON.parse(text).cart));
}

/** `theirs` with each change from `base` to `mine`. Null if both have changed a key differently. */
function withChanges(...sources: [string, string, string]): FlagMeaning | null {
  const [base, mine, theirs] = sources.map(meaningOf) as [FlagMeaning, FlagMeaning, FlagMeaning];
  const changed = Object.keys(base).filter((key) => mine[key] !== base[key]);
  if (changed.some((key) => theirs[key] !== base[key] && theirs[key] !== mine[key])) return null;
  return { ...theirs, ...Object.fromEntries(changed.map((key) => [key, mine[key]!])) };
}

it("two edits in the form merge into both changes, and conflict only over two shares", {
  tags: "ci",
}, async () => {
  const property = fc.property(edits, edits, edits, (before, own, other) => {
    const base = before.reduce(edited, first);
    const sides = [base, own.reduce(edited, base), other.reduce(edited, base)] as const;
    expect(mergedMeaning(...sides)).toEqual(withChanges(...sides));
  });
  await fc.assert(property, { numRuns: sized(400, 10_000) });
});

it("an undo reverts exactly its own change", { tags: "ci" }, async () => {
  const property = fc.property(edits, edit, edits, (before, own, later) => {
    const was = before.reduce(edited, first);
    const is = edited(was, own);
    const sides = [is, was, later.reduce(edited, is)] as const;
    expect(mergedMeaning(...sides)).toEqual(withChanges(...sides));
  });
  await fc.assert(property, { numRuns: sized(400, 10_000) });
});

it("keeps the text of a flag whose change is undone already", () => {
  const added = edited(first, ["plan free", 0]);
  const present = documentOf(edited(switchedOff(added), ["plan free", 0]));
  expect(merge(documentOf(added), documentOf(first), present).text).toBe(present);
});

it("marks a flag that one side has replaced by variants", () => {
  const variants = '{"variants":{"on":true,"off":false,"half":1},"defaultVariant":"off"}';
  const off = switchedOff(first);
  expect(mergedMeaning(off, variants, edited(off, ["share", 20]))).toBeNull();
});
