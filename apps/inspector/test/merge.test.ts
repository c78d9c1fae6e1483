/** A merge of JSON has the changes of both sides, each at its own key or item, or is a conflict. */

import { decidedFor } from "@copse/analysis/line-merge";
import { merge, mergeAgain } from "@copse/analysis/merge";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { isFull, sized } from "../../../test/support/sizes.ts";
import type { Edit } from "../src/model/edit.ts";
import { mistakeIn } from "../src/values/unfinished.ts";

const json = (value: unknown) =>
  typeof value === "string" ? value : JSON.stringify(value, null, 2);
const flag = (share: number) => ({ share, on: true, off: false });
const item = (name: string, n = 0, m = 0) => ({ name, n, m });
const long = "x".repeat(300_000);

it.each<[string, unknown, unknown, unknown, unknown]>([
  [
    "a flag beside a replaced flag",
    { old: flag(0), search: flag(0) },
    { old: flag(0), search: flag(50) },
    { search: flag(0), payments: flag(0) },
    { search: flag(50), payments: flag(0) },
  ],
  [
    "the undo of a removed flag",
    { banner: flag(0) },
    { banner: flag(100) },
    { payments: flag(0) },
    null,
  ],
  ["two new keys", {}, { a: 1 }, { b: 1 }, { a: 1, b: 1 }],
  ["a new order of keys", { a: 1, b: 1 }, { b: 1, a: 1 }, { a: 2, b: 1 }, { b: 1, a: 2 }],
  [
    "two new orders of keys",
    { b: 1, a: 2, c: 1 },
    { a: 1, b: 1, c: 1 },
    { c: 2, b: 1, a: 2 },
    { c: 2, b: 1, a: 1 },
  ],
  ["two fields of one item", [item("a")], [item("a", 1)], [item("a", 0, 1)], [item("a", 1, 1)]],
  ["an item that was replaced", [item("a")], [item("a", 1)], [item("b")], null],
  ["both ends of a list", [1, 2], [0, 1, 2], [1], [0, 1]],
  ["one of two equal items", [0, 0], [0], [0, 1], null],
  ["an item that was moved and removed", [1, 2, 3], [2, 3, 1], [2, 3], null],
  [
    "digits and layout",
    '\ufeff{ "a": 1.0,\r\n\t"b": 9007199254740992 }\n',
    '{"a":1.0,"b":9007199254740993}',
    '\ufeff{ "a": 2.0,\r\n\t"b": 9007199254740992 }\n',
    '\ufeff{ "a": 2.0,\r\n\t"b": 9007199254740993 }\n',
  ],
  ["a large value", { long, a: 1 }, { long, a: 2 }, { long, a: 1, b: 1 }, { long, a: 2, b: 1 }],
  ["a draft that isn't JSON", { a: 1, b: 1 }, '{\n  "a": ,\n  "b": 1\n}', { a: 1, b: 2 }, null],
])("merges %s, or marks it", (_, base, mine, theirs, wanted) => {
  expect(merge(json(base), json(mine), json(theirs))).toEqual(
    wanted === null
      ? { text: expect.stringContaining("<<<<<<< mine"), hasConflict: true }
      : { text: json(wanted), hasConflict: false },
  );
});

it("gives each generated change to its own part", { tags: "ci" }, async ({ annotate }) => {
  type Item = ReturnType<typeof item>;
  const step = fc.tuple(fc.constantFrom("n", "m", "remove", "add", "move"), fc.nat(5), fc.nat(5));
  const steps = fc.array(step, { minLength: 1, maxLength: 2 });
  const forms: Record<string, (items: Item[]) => object> = {
    keys: (items) => Object.fromEntries(items.map(({ name, ...rest }) => [name, rest])),
    named: (items) => items,
    nameless: (items) => items.map(({ name, ...rest }) => ({ ...rest, of: [name] })),
  };
  const counts = { right: 0, conflicts: 0, refused: 0 };
  const property = fc.property(
    fc.constantFrom(...Object.keys(forms)),
    steps,
    steps,
    (form, first, second) => {
      const base = [..."abcde"].map((name) => item(name));
      const sides = [first, second].map((all, side) => {
        const items = structuredClone(base);
        for (const [nth, [kind, from, to]] of all.entries()) {
          const at = from % items.length;
          if (kind === "add") items.splice(to, 0, item(`new ${side} ${nth}`));
          else if (kind === "remove") items.splice(at, 1);
          else if (kind === "move") items.splice(to, 0, ...items.splice(at, 1));
          else items[at]![kind] = to;
        }
        return items;
      });
      let isConflict = false;
      const wanted = [...new Set(sides.flat().map(({ name }) => name))].flatMap((name) => {
        const [one, other] = sides.flat().filter((own) => own.name === name) as [Item, Item?];
        if (name.startsWith("new")) return one;
        isConflict ||= (["n", "m"] as const).some(
          (key) => one[key] && other?.[key] !== 0 && other?.[key] !== one[key],
        );
        return other ? item(name, one.n || other.n, one.m || other.m) : [];
      });
      const [was, mine, theirs] = [base, ...sides].map((items) => json(forms[form]!(items)));
      const { text, hasConflict } = merge(was!, mine!, theirs!);
      counts[isConflict ? "conflicts" : hasConflict ? "refused" : "right"]++;
      if (hasConflict) return;
      const partsOf = (value: object) =>
        (Array.isArray(value) ? value : Object.entries(value)).map(json).sort();
      expect([isConflict, partsOf(JSON.parse(text))]).toEqual([
        false,
        partsOf(forms[form]!(wanted)),
      ]);
    },
  );
  await fc.assert(property, { numRuns: sized(500, 6_000) });
  if (isFull) await annotate(`merges: ${JSON.stringify(counts)}`);
  expect(counts.refused).toBeLessThan(counts.right / 3);
});

it.each<[string, unknown, unknown, unknown, unknown, unknown]>([
  ["another key", { a: 0, b: 0 }, { a: 1, b: 0 }, { a: 2, b: 0 }, { a: 2, b: 5 }, { a: 1, b: 5 }],
  ["a new last key", { a: 0 }, { a: 1 }, { a: 2 }, { a: 2, b: 5 }, { a: 1, b: 5 }],
  ["the same key", { a: 0, b: 0 }, { a: 1, b: 1 }, { a: 2, b: 0 }, { a: 3, b: 0 }, { a: 1, b: 1 }],
  ["my value", { a: 0 }, { a: 1 }, { a: 2 }, { a: 1, b: 5 }, { a: 1, b: 5 }],
  ["another line", "a\nb\nc", "a\nb\nx", "a\nb\ny", "z\nb\ny", "z\nb\nx"],
  ["the same line", "a\nb", "a\nx", "a\ny", "a\nz", "a\nx"],
])("a conflict stays one while they save %s", (_, base, mine, first, second, myChoice) => {
  const draft = merge(json(base), json(mine), json(first)).text;
  const { text, hasConflict } = mergeAgain(json(first), draft, json(second));
  expect(decidedFor("mine", text)).toBe(json(myChoice));
  expect(text.split("<<<<<<<").length - 1).toBe(Number(hasConflict));
  expect(hasConflict).toBe(json(myChoice) !== json(second));
  const { a } = second as { a?: number };
  if (a === undefined) expect(decidedFor("theirs", text)).toBe(second);
  else expect(JSON.parse(decidedFor("theirs", text)).a).toBe(a);
});

it("checks a long text for a repeated key as soon as it has had a conflict", () => {
  const edit = { path: "/a", base: "{}", text: `{"a":"${long}","a":1}` } as Edit;
  expect(mistakeIn(edit)).toBeNull();
  expect(mistakeIn({ ...edit, ownMarkers: 0 })).toContain("twice");
});
