/**
 * Readers get what an update's function returns, and omitted fields stay with their object. If that
 * isn't certain, the update writes nothing.
 */
import { isDeepStrictEqual } from "node:util";
import { type Copse, defineNode, type StandardSchema, textNode } from "@copse/client";
import { edit } from "@copse/client/immer";
import { sealed } from "@copse/client/sealed";
import { defineFlags, flagValue } from "@copse/openfeature/values";
import { TestEnsemble } from "@copse/testing";
import * as fc from "fast-check";
import { produce } from "immer";
import * as v from "valibot";
import { beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import { isFull, sized } from "../../support/sizes.ts";

// biome-ignore lint/suspicious/noExplicitAny: each row has a value of its own type
type Any = any;
type Row = readonly [
  name: string,
  stored: unknown,
  change: (value: Any) => unknown,
  wanted: unknown,
];

let copse: Copse;
let paths = 0;
beforeAll(async () => {
  copse = await new TestEnsemble().connect();
});

const json = (value: unknown) => (typeof value === "string" ? value : JSON.stringify(value));

/** The stored text, or the error's code if nothing was written. */
async function updated(schema: unknown, stored: unknown, change: Row[2]): Promise<string> {
  const { path, stat } = await copse.create(`/value-${paths++}`, json(stored));
  try {
    await copse.update(defineNode(path, schema as StandardSchema<unknown>), change);
  } catch (error) {
    expect(await copse.exists(path)).toEqual(stat);
    return (error as Any).code ?? (error as Error).name;
  }
  return (await copse.get(path)).data!;
}

function check(schema: unknown, rows: readonly Row[]) {
  it.each(rows)("%s", async (_, stored, change, wanted) => {
    expect(await updated(schema, stored, change)).toBe(json(wanted));
  });
}

const cloned = (change: (value: Any) => void) => (value: unknown) => {
  const clone = structuredClone(value);
  change(clone);
  return clone;
};
const user = z.object({ name: z.string(), age: z.number().optional() });
const [ann, eve] = [{ name: "ann" }, { name: "eve" }];
const bob = { name: "bob", role: "admin" };
const cy = { name: "cy", role: "guest" };
const older = { ...bob, age: 9 };

describe.each([
  ["zod", z.array(user)],
  ["a schema that freezes", z.array(user.readonly()).readonly()],
  ["valibot", v.array(v.object({ name: v.string(), age: v.optional(v.number()) }))],
])("the unknown fields of items, with %s", (_, schema) => {
  const aged = ({ name }: Any) => ({ name, age: 9 });
  check(schema, [
    ["don't pass to a new item", [ann, bob], ([, b]) => [b, eve], [bob, eve]],
    ["go with their item", [cy, bob], ([, b]) => [b], [bob]],
    ["aren't dropped beside a new item", [cy, bob], ([, b]) => [b, eve], "SCHEMA"],
    ["survive a spread", [ann, bob], ([a, b]) => [a, { ...b, age: 9 }, eve], [ann, older, eve]],
    [
      "survive a draft",
      [ann, bob],
      edit((list: Any) => {
        list[1].age = 9;
        list.reverse().push(eve);
      }),
      [older, ann, eve],
    ],
    ["follow equal items", [bob, { ...bob, role: 1 }], ([, b]) => [b], [{ ...bob, role: 1 }]],
    ["aren't copied from a template", [bob], ([b]) => [b, { ...b, ...eve }], "SCHEMA"],
    ["aren't guessed in a rebuilt list", [ann, bob], (list) => list.map(aged), "SCHEMA"],
    ["aren't guessed for a rebuilt item", [cy, bob], ([c, b]) => [c, aged(b)], "SCHEMA"],
    ["aren't guessed for moved clones", [cy, bob], cloned((list) => list.reverse()), "SCHEMA"],
    ["stay in an unchanged clone", [cy, bob], cloned(() => {}), [cy, bob]],
    ["don't make an admin of the user who replaces one", [bob], () => [eve], "SCHEMA"],
    ["aren't guessed for a replaced item", [ann, bob], ([a]) => [a, eve], "SCHEMA"],
    [
      "aren't guessed for a rebuilt item that has moved",
      [bob, ann],
      ([b, a]) => [a, aged(b)],
      "SCHEMA",
    ],
    [
      "aren't guessed in a rebuilt list with another order",
      [cy, bob],
      (list) => list.map(aged).reverse(),
      "SCHEMA",
    ],
    [
      "aren't guessed among equal clones",
      [bob, { ...bob, role: 1 }],
      cloned((list) => list.pop()),
      "SCHEMA",
    ],
  ]);
});

describe("the unknown fields of members", () => {
  const stored = { primary: bob, standby: ann };
  const swap = ({ primary, standby }: Any) => ({ primary: standby, standby: primary });
  check(z.record(z.string(), user), [
    ["follow a swap", stored, swap, swap(stored)],
    [
      "follow a new key",
      stored,
      ({ primary }) => ({ main: { ...primary, age: 9 } }),
      { main: older },
    ],
    ["aren't given to a literal", stored, () => ({ primary: eve }), "SCHEMA"],
    ["aren't guessed for swapped clones", stored, (pair) => swap(structuredClone(pair)), "SCHEMA"],
    [
      "can't be written",
      stored,
      (pair) => ({ ...pair, primary: { ...pair.primary, role: "x" } }),
      "SCHEMA",
    ],
    [
      "aren't stripped in silence if they are new",
      stored,
      (pair) => ({ ...pair, standby: { ...eve, x: 1 } }),
      "SCHEMA",
    ],
  ]);
  it("put no symbol on a result, nor on a value that has none", async () => {
    const node = defineNode("/symbols", z.array(user));
    await copse.create(node.path, json([bob]));
    expect((await copse.update(node, (list) => list!)).value).toStrictEqual([{ name: "bob" }]);
    const same = (list: unknown) => (isDeepStrictEqual(list, [ann]) ? [eve] : []);
    expect(await updated(z.array(user), [ann], same)).toBe(json([eve]));
  });
});

describe("a merge of two objects", () => {
  const stored = { live: bob, draft: eve };
  const merged = { live: { ...bob, ...eve }, draft: eve };
  const merge = (old: Any) => ({ live: { ...old.live, ...old.draft } });
  check(z.object({ live: user, draft: user, list: z.array(user) }).partial(), [
    ["keeps the fields of its place", stored, (old) => ({ ...old, ...merge(old) }), merged],
    ["also in a draft", stored, edit((d: Any) => void Object.assign(d.live, d.draft)), merged],
    [
      "keeps the fields of both",
      { live: bob, draft: { ...eve, team: "a" } },
      merge,
      { live: { ...eve, team: "a", role: "admin" } },
    ],
    ["takes the fields of the last", { live: ann, draft: cy }, merge, { live: cy }],
    ["lets the last overwrite fields", { live: bob, draft: cy }, merge, { live: cy }],
    [
      "also if the last stays",
      { live: bob, draft: cy },
      (old) => ({ ...old, ...merge(old) }),
      { live: cy, draft: cy },
    ],
    [
      "is refused if the last stays and changes",
      { live: bob, draft: cy },
      (old) => ({ ...merge(old), draft: { ...old.draft, age: 9 } }),
      "SCHEMA",
    ],
    [
      "also if the last was spread before",
      { live: bob, draft: cy },
      (old) => ({ live: { ...old.live, ...old.draft, ...old.live } }),
      { live: bob },
    ],
    [
      "also if the last has the place",
      { live: bob, draft: cy },
      (old) => ({ live: { ...old.draft, ...old.live } }),
      { live: bob },
    ],
    [
      "can give defaults to items",
      { draft: { ...cy, age: 9 }, list: [bob] },
      (old) => ({ ...old, list: old.list.map((item: Any) => ({ ...old.draft, ...item })) }),
      { draft: { ...cy, age: 9 }, list: [older] },
    ],
  ]);
});

describe("an item with unknown fields", () => {
  const list = z.array(z.object({ id: z.number(), on: z.boolean() }));
  const [one, two, three, four] = [1, 2, 3, 4].map((id) => ({ id, on: true }));
  const admin = { ...one, role: "admin" };
  check(
    list.transform((all) => all.filter(({ on }) => on)),
    [
      ["leaves them to no other id", [admin], () => [three], "SCHEMA"],
      ["nor in a new list of equal length", [admin, two], () => [three, four], "SCHEMA"],
      ["isn't deleted by a filter", [admin, two], ([a, b]) => [{ ...a, on: false }, b], "SCHEMA"],
    ],
  );
});

describe("with a role that this release doesn't know", () => {
  const [admin, user] = [1, 2].map((id) => ({ id, role: id === 1 ? "admin" : "user" }));
  const added = { id: 3, role: "user" };
  check(z.array(z.object({ id: z.number(), role: z.enum(["user"]).catch("user") })), [
    ["no item takes its place", [user, admin], ([one]) => [one, added], "SCHEMA"],
    ["no item is added beside it", [user, admin], (all) => [...all, added], "SCHEMA"],
    ["a list without it can change", [user], (all) => [...all, added], [user, added]],
  ]);
});

it("a version and a guard are conditions of an update", async () => {
  const { path, stat } = await copse.create("/conditional", "a");
  const append = (text = "") => `${text}b`;
  const overtaken = () => copse.set(path, "other").then(() => "mine");
  await copse.update(path, append, { version: 0, guard: { path, czxid: stat.czxid } });
  for (const [update, code] of [
    [() => copse.update(path, append, { version: 0 }), "BAD_VERSION"],
    [() => copse.update(path, overtaken, { version: 1 }), "BAD_VERSION"],
    [() => copse.update("/missing", append, { version: 0 }), "NO_NODE"],
    [() => copse.update(path, append, { guard: { path: "/missing", czxid: 1 } }), "GUARD_FAILED"],
  ] as const)
    await expect(update()).rejects.toMatchObject({ code });
  expect((await copse.update(path, append, { version: -1 })).value).toBe("otherb");
});

describe("beside a history", () => {
  const list = z.array(user.extend({ id: z.number().optional() }));
  const [one, two] = [
    { id: 1, ...bob },
    { id: 2, ...cy },
  ];
  check(z.object({ name: z.string().optional(), now: list, past: list }), [
    [
      "an item doesn't share its fields with a changed copy",
      { now: [bob], past: [] },
      ({ now }) => ({ now: [{ ...now[0], age: 9 }], past: now }),
      "SCHEMA",
    ],
    [
      "the whole value keeps its fields",
      { ...bob, now: [], past: [] },
      (old) => ({ ...old, ...eve, past: [{ name: old.name }] }),
      { ...bob, ...eve, now: [], past: [{ name: "bob" }] },
    ],
    [
      "an id is no proof",
      { now: [one, two], past: [] },
      cloned(({ now }) => {
        [now[0].name, now[1].name] = ["cy", "bob"];
      }),
      "SCHEMA",
    ],
  ]);
});

describe("a schema that reads something other than what is stored", () => {
  const sorted = z.array(z.string()).transform((list) => list.toSorted());
  const capped = z.array(z.number()).transform((list) => list.slice(-2));
  const doubled = z.number().transform((wait) => 2 * wait);
  check(z.object({ sorted, capped, doubled, name: z.string().trim() }).partial(), [
    ["can't change beside a sorted list", { sorted: ["b", "a"] }, (old) => old, "SCHEMA"],
    ["can't hide an item", { capped: [1, 2, 3] }, (old) => old, "SCHEMA"],
    ["can't drop an item", { capped: [1, 2] }, () => ({ capped: [1, 2, 3] }), "SCHEMA"],
    ["can't double a number", {}, () => ({ doubled: 1 }), "SCHEMA"],
    ["stores what it leaves alone", {}, () => ({ sorted: ["a", "b"] }), { sorted: ["a", "b"] }],
    ["may trim", {}, () => ({ name: " b " }), { name: "b" }],
  ]);
});

it.each([
  ["update with a spread or edit", z.array(user), [bob], () => [eve]],
  ["write the copy as a literal", z.array(user), [bob], ([b]: Any) => [b, { ...b, ...eve }]],
  ["without catch, filters or transforms", z.number().catch(5), '"many"', () => 1],
  ["add it there, or leave it out", user, ann, () => bob],
  ["store strings", undefined, "[9007199254740992,9007199254740993]", (old: Any) => old],
  ["must return the new value", undefined, {}, () => {}],
])("a refusal says what to write: %s", async (advice, schema, stored, change) => {
  const { path } = await copse.create(`/value-${paths++}`, json(stored));
  await expect(copse.update(defineNode<Any>(path, schema), change)).rejects.toThrow(advice);
});

describe("a typed set", () => {
  const schema = z.object({ limit: z.number(), owner: user });
  const stored = { limit: 1, added: true, owner: bob };

  async function set(value: Any, options: object, data: unknown = stored) {
    const { path } = await copse.create(`/value-${paths++}`, json(data));
    const code = await copse.set(defineNode(path, schema), value, options).then(
      () => null,
      (error) => error.code,
    );
    return { code, data: (await copse.get(path)).data };
  }
  const raised = { limit: 2, owner: { name: "bob" } };

  it("with a version keeps a newer release's fields", async () => {
    const data = json({ ...stored, limit: 2 });
    expect(await set(raised, { version: 0 })).toEqual({ code: null, data });
  });
  it("with a version is refused if an object with such fields differs", async () => {
    const refused = { code: "SCHEMA", data: json(stored) };
    expect(await set({ limit: 1, owner: eve }, { version: 0 })).toEqual(refused);
  });
  it.each([null, ""])("with a version fills a znode whose data is %j", async (data) => {
    const Limit = defineNode(`/value-${paths++}`, z.object({ limit: z.number() }));
    await copse.create(Limit.path, data);
    await copse.set(Limit, { limit: 1 }, { version: 0 });
    expect((await copse.get(Limit.path)).data).toBe('{"limit":1}');
  });
  it("with another version is refused", async () => {
    expect(await set(raised, { version: 1 })).toEqual({ code: "BAD_VERSION", data: json(stored) });
  });
  it("without a version replaces even a broken value", async () => {
    expect(await set(raised, {}, '{"limit":1,}')).toEqual({ code: null, data: json(raised) });
  });
});

describe("without a schema", () => {
  const [a, b] = ["1234567890123456781", "1234567890123456782"];
  check(undefined, [
    ["a long id survives an append", `[${a}]`, (ids) => [...ids, 1], `[${a},1]`],
    ["long ids that look equal aren't guessed", `[${a},${b}]`, (ids) => ids.slice(1), "SCHEMA"],
    ["a long id can move", `{"a":${a}}`, (old) => ({ b: [old.a] }), `{"b":[${a}]}`],
    ["a new order of keys is stored", { a: 1, b: 2 }, (old) => ({ b: 2, ...old }), { b: 2, a: 1 }],
    [
      "unusual keys stay",
      '{"b":1,"2":1,"__proto__":{"constructor":{}}}',
      (old) => ({ ...old, b: 2 }),
      '{"2":1,"b":2,"__proto__":{"constructor":{}}}',
    ],
    [
      "keys may be named like methods",
      '{"toJSON":1,"toString":2}',
      (old) => ({ ...old, toString: 3 }),
      '{"toJSON":1,"toString":3}',
    ],
    ["a Date is a string", {}, () => ({ at: new Date(0) }), { at: new Date(0) }],
    ["NaN is refused", {}, (old) => ({ count: old.count + 1 }), "SCHEMA"],
    ["a Set is refused", {}, () => ({ tags: new Set([1]) }), "SCHEMA"],
    ["a missing result is refused", {}, () => {}, "SCHEMA"],
  ]);
});

describe("edit", () => {
  check(undefined, [
    [
      "ignores the result of an assignment",
      { on: true },
      edit((d: Any) => (d.on = true)),
      { on: true },
    ],
    ["stores that assignment", { on: false }, edit((d: Any) => (d.on = true)), { on: true }],
    ["refuses a part as the result", { db: {} }, edit((d: Any) => (d.db ??= {})), "TypeError"],
    ["refuses null as the result", { db: null }, edit((d: Any) => (d.db = null)), "TypeError"],
    [
      "refuses a function that only returns false",
      { on: false },
      edit((_: Any) => false),
      "TypeError",
    ],
    [
      "ignores an assignment of the same false",
      { on: false },
      edit((d: Any) => (d.on = false)),
      { on: false },
    ],
    [
      "stores a draft that is returned",
      { on: false },
      edit((d: Any) => Object.assign(d, { on: true })),
      { on: true },
    ],
    ["stores a new value", [1, 2], edit((d: Any) => d.slice(1)), [2]],
    ["stores a new number", 1, edit((count: Any) => count + 1), 2],
  ]);
});

it("a sealed value waits for an async function, and refuses a missing result", async () => {
  const key = await crypto.subtle.generateKey({ name: "AES-GCM", length: 256 }, false, [
    "encrypt",
    "decrypt",
  ]);
  const own = await new TestEnsemble().connect();
  const [vault, node] = [sealed(own, [{ id: "1", key }]), defineNode<object>("/secret")];
  await vault.update(node, async () => ann);
  await vault.update(node, async (old) => ({ ...old, age: 1 }));
  await expect(vault.update(textNode("/secret"), () => undefined as never)).rejects.toThrow(
    TypeError,
  );
  expect((await vault.get(node)).value).toEqual({ ...ann, age: 1 });
});

it("a flag keeps and matches a 64-bit id", async () => {
  const [flags, id] = [defineFlags("/flags"), "1234567890123456781"];
  const beta = `"beta":{"share":0,"on":true,"off":false,"for":{"user":[${id}]}}`;
  await copse.create(flags.path, `{${beta},"other":false}`);
  const { value } = await copse.update(flags, (old) => ({ ...old, other: true }));
  expect((await copse.get(flags.path)).data).toBe(`{${beta},"other":true}`);
  const users = [id, Number(id), "1234567890123456782", `${Number(id)}`];
  const values = users.map((one) => flagValue(value, "beta", false, { user: one }));
  expect(values).toEqual([true, true, false, false]);
});

it("generated updates give each unknown field to its owner, or fail", { tags: "ci" }, async ({
  annotate,
}) => {
  const step = fc.tuple(
    fc.constantFrom("remove", "add", "change", "move", "transfer"),
    fc.constantFrom("a", "b"),
    fc.nat(9),
    fc.nat(9),
  );
  const roles = fc.array(fc.boolean(), { maxLength: 5 });
  const styles = fc.constantFrom("in place", "spread", "draft", "clone");
  const counts = { right: 0, refused: 0 };
  const schema = z.object({ a: z.array(user), b: z.array(user) });
  const steps = fc.array(step, { minLength: 1, maxLength: 3 });
  const property = fc.property(roles, roles, styles, steps, async (a, b, style, all) => {
    const listOf = (key: string, has: boolean[]) =>
      has.map((is, at) => ({ name: key + at, age: at % 2, ...(is && { role: `of ${key}${at}` }) }));
    const stored: Any = { a: listOf("a", a), b: listOf("b", b) };
    const change = (value: Any) => {
      for (const [nth, [kind, key, from, to]] of all.entries()) {
        const [list, at] = [value[key], from % value[key].length];
        if (kind === "add") list.splice(to, 0, { name: `new ${nth}`, age: to % 2 });
        else if (list.length === 0) continue;
        else if (kind !== "change") {
          const moved = list.splice(at, 1);
          if (kind !== "remove") (kind === "move" ? list : value.a).splice(to, 0, ...moved);
        } else if (style === "spread") list[at] = { ...list[at], age: to };
        else list[at].age = to;
      }
      return value;
    };
    // The model makes the same changes to objects that have all their fields.
    const wanted = change(structuredClone(stored));
    const author = { draft: (value: Any) => produce(value, change), clone: cloned(change) };
    const result = await updated(schema, stored, author[style as "draft"] ?? change);
    if (result !== "SCHEMA") expect(result).toBe(json(wanted));
    // Only a new or cloned object may stand for an object that is gone.
    else if (style !== "clone")
      expect(all.map(([kind]) => kind)).toEqual(expect.arrayContaining(["add", "remove"]));
    counts[result === "SCHEMA" ? "refused" : "right"]++;
  });
  await fc.assert(property, { numRuns: sized(400, 6_000) });
  if (isFull) await annotate(`updates: ${json(counts)}`);
  expect(counts.refused).toBeLessThan(counts.right / 4);
});

it("a change in place inside a default is stored, and leaves the default alone", async () => {
  const schema = z.object({ o: z.object({ l: z.array(z.number()) }).default({ l: [] }) });
  expect(await updated(schema, {}, (old) => old.o.l.push(1) && old)).toBe('{"o":{"l":[1]}}');
  expect(await updated(schema, {}, (old) => old)).toBe('{"o":{"l":[]}}');
  expect(schema.parse({})).toEqual({ o: { l: [] } });
});

describe("a part with omitted fields that becomes the whole value", () => {
  const plain = z.object({ n: z.number() });
  const part = { n: 1, hidden: 1 };
  const stored = { n: 2, hidden: 2, part };
  const merged = (old: Any) => ({ ...old, ...old.part });
  const removed = (old: Any) => ({ ...merged(old), part: undefined });
  check(plain.extend({ part: plain.optional() }), [
    ["a return to an earlier state", stored, (old) => old.part, part],
    ["a return through a spread", stored, (old) => ({ ...old.part, n: 5 }), { ...part, n: 5 }],
    ["a preset that stays", stored, merged, "SCHEMA"],
    ["a preset that would share its fields", { n: 2, part }, merged, "SCHEMA"],
    ["a merge that overwrites all fields", stored, removed, part],
    ["a merge beside another field", { ...stored, other: 1 }, removed, { ...part, other: 1 }],
  ]);
});

it("omitted fields follow their object if a deep copy changes the numbers under its symbols", async () => {
  const schema = z.array(z.object({ n: z.number() }));
  const stored = [
    { n: 5, h: "a" },
    { n: 6, h: "b" },
  ];
  const flipped = (item: Any) =>
    Object.fromEntries(
      Reflect.ownKeys(item).map((key) => [
        key,
        typeof item[key] === "number" ? 1 - item[key] : item[key],
      ]),
    );
  expect(await updated(schema, stored, (old: Any) => old.map(flipped))).toBe(
    '[{"n":-4,"h":"a"},{"n":-5,"h":"b"}]',
  );
  expect(await updated(schema, stored, (old: Any) => [flipped(old[0])])).toBe('[{"n":-4,"h":"a"}]');
});

it("omitted fields follow a copy that leaves out all falsy values", async () => {
  const schema = z.record(z.string(), z.object({ n: z.number() }));
  const change = (old: Any) => {
    const entries = Reflect.ownKeys(old.a).map((key) => [key, old.a[key]]);
    return { b: Object.fromEntries(entries.filter(([, value]) => value)) };
  };
  expect(await updated(schema, { a: { n: 1, h: 1 } }, change)).toBe('{"b":{"n":1,"h":1}}');
});
