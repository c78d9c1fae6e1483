/** An update stores what its author has changed and keeps everything else, or it writes nothing. */
import { isDeepStrictEqual } from "node:util";
import { type Copse, defineNode, type StandardSchema, textNode } from "@copse/client";
import { edit } from "@copse/client/immer";
import { sealed } from "@copse/client/sealed";
import { defineFlags, flagValue } from "@copse/openfeature/values";
import { TestEnsemble } from "@copse/testing";
import fc from "fast-check";
import { produce } from "immer";
import * as v from "valibot";
import { beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { z } from "zod";
import { isFull, sized } from "../support/sizes.ts";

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
    ["go with their item", [cy, bob], ([, b]) => [b, eve], [bob, eve]],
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
    ["aren't copied from a template", [bob], ([b]) => [b, { ...b, ...eve }], [bob, eve]],
    ["stay in a rebuilt list", [ann, bob], (list) => list.map(aged), [aged(ann), older]],
    [
      "stay in an item that is rebuilt in its place",
      [cy, bob],
      ([c, b]) => [c, aged(b)],
      [cy, older],
    ],
    [
      "follow unchanged clones",
      [cy, bob],
      cloned((list) => list.reverse().push(eve)),
      [bob, cy, eve],
    ],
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
    [
      "stay with the key of a literal",
      stored,
      () => ({ primary: eve }),
      { primary: { ...bob, ...eve } },
    ],
    ["aren't guessed for swapped clones", stored, (pair) => swap(structuredClone(pair)), "SCHEMA"],
    [
      "can't be written",
      stored,
      (pair) => ({ ...pair, primary: { ...pair.primary, role: "x" } }),
      "SCHEMA",
    ],
    [
      "are stripped if they are new",
      stored,
      (pair) => ({ ...pair, standby: { ...eve, x: 1 } }),
      { ...stored, standby: eve },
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
      "is refused if it would lose the other's fields",
      { live: bob, draft: { ...eve, team: "a" } },
      merge,
      "SCHEMA",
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
      "also if the last stays and changes",
      { live: bob, draft: cy },
      (old) => ({ ...merge(old), draft: { ...old.draft, age: 9 } }),
      { live: cy, draft: { ...cy, age: 9 } },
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
    [
      "a spread with another id keeps it",
      [user, admin],
      ([one, two]) => [one, { ...two, id: 3 }],
      [user, { ...admin, id: 3 }],
    ],
    ["its item keeps it", [user, admin], (all) => [...all, added], [user, admin, added]],
  ]);
});

it("rounds a large record in a few parses, and still notices an ignored change", async () => {
  let parses = 0;
  const prices = z.record(z.string(), z.number().transform(Math.round));
  const fixed = z.object({ fee: z.unknown().transform(() => 1) });
  const schema = z.preprocess((value) => ++parses && value, z.object({ prices, fixed }));
  const shop = (price: number, fee = 1) => ({
    prices: Object.fromEntries(Array.from({ length: sized(300, 3_000) }, (_, at) => [at, price])),
    fixed: { fee },
  });
  expect(await updated(schema, shop(1), () => shop(2.2))).toBe(json(shop(2)));
  expect(parses).toBeLessThan(30);
  expect(await updated(schema, shop(1), () => shop(2.2, 5))).toBe("SCHEMA");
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
      "a changed item keeps its fields",
      { now: [bob], past: [] },
      ({ now }) => ({ now: [{ ...now[0], age: 9 }], past: now }),
      { now: [older], past: [bob] },
    ],
    [
      "so does the whole value",
      { ...bob, now: [], past: [] },
      (old) => ({ ...old, ...eve, past: [{ name: old.name }] }),
      { ...bob, ...eve, now: [], past: [{ name: "bob" }] },
    ],
    [
      "an id outweighs other fields",
      { now: [one, two], past: [] },
      cloned(({ now }) => {
        [now[0].name, now[1].name] = ["cy", "bob"];
      }),
      {
        now: [
          { ...one, name: "cy" },
          { ...two, name: "bob" },
        ],
        past: [],
      },
    ],
  ]);
});

it("refuses a value that another default would replace", async () => {
  const kind = (name: string, size: number) =>
    z.object({ kind: z.literal(name), size: z.number().default(size) });
  const schema = z.union([kind("a", 1), kind("b", 5)]);
  expect(await updated(schema, { kind: "a" }, () => ({ kind: "b", size: 1 }))).toBe("SCHEMA");
});

it("parses a value a few times, however many leaves it normalizes", async () => {
  let parses = 0;
  const schema = z
    .array(z.string().transform((text) => text.replace("-", "")))
    .refine(() => ++parses);
  const names = Array.from({ length: 200 }, (_, at) => `n${at}`);
  const stored = await updated(schema, [], () => names.map((name) => `${name}-`));
  expect([stored, parses < 15]).toEqual([json(names), true]);
});

describe("a schema that sorts", () => {
  check(
    z.array(user).transform((list) => list.toSorted((a, b) => a.name.localeCompare(b.name))),
    [
      ["removes the right item", [cy, bob, ann], (list) => list.slice(1), [cy, bob]],
      ["changes the right item", [bob, ann], ([a, b]) => [a, { ...b, age: 9 }], [older, ann]],
      ["sorts a new item in", [bob, cy], (list) => [...list, ann], [ann, bob, cy]],
    ],
  );
});

describe("a schema that filters", () => {
  check(
    z.array(user).transform((list) => list.filter(({ name }) => name !== "bob")),
    [["keeps the items that it hides", [bob, ann, cy], ([, c]) => [c, eve], [bob, cy, eve]]],
  );
});

describe("a schema that transforms", () => {
  const schema = z
    .object({
      url: z.string().transform((text) => new URL(text)),
      map: z.record(z.string(), z.number()).transform((all) => new Map(Object.entries(all))),
      waits: z.array(z.number().transform((wait) => 2 * wait)),
      name: z.string().trim(),
      limit: z.coerce.number(),
      max_age: z.number().default(1),
    })
    .transform(({ max_age, ...rest }) => ({ ...rest, maxAge: max_age, twice: 2 * rest.limit }));
  const stored = {
    url: "https://a.test",
    map: { a: 1 },
    waits: [1, 2, 4],
    name: "a",
    limit: "5",
    max_age: 2,
  };
  const row = (name: string, change: object, wanted?: object): Row => [
    name,
    stored,
    (value) => ({ ...value, ...change }),
    wanted ? { ...stored, ...wanted } : "SCHEMA",
  ];
  check(schema, [
    row("stores a URL", { url: new URL("https://b.test/") }, { url: "https://b.test/" }),
    row("normalizes beside untouched transforms", { name: " b " }, { name: "b" }),
    row("normalizes to the stored value", { name: " a " }, {}),
    row("computes a field without storing it", { limit: 6 }, { limit: 6 }),
    row("loses the right item of a list", { waits: [2, 8] }, { waits: [1, 4] }),
    row("refuses a changed Map", { map: new Map([["a", 2]]) }),
    row("refuses a change of a renamed key", { maxAge: 3 }),
    row("refuses to delete a renamed key", { maxAge: undefined }),
    row("refuses a change of a computed field", { twice: 3 }),
    row("refuses Infinity", { limit: Number.POSITIVE_INFINITY }),
  ]);
});

describe("without a schema", () => {
  const [a, b] = ["1234567890123456781", "1234567890123456782"];
  check(undefined, [
    ["long ids survive an append", `[${a},${b}]`, (ids) => [...ids, 1], `[${a},${b},1]`],
    ["long ids that look equal aren't guessed", `[${a},${b}]`, (ids) => ids.slice(1), "SCHEMA"],
    [
      "long ids follow their object",
      `[{"id":${a}},{"id":${b}}]`,
      ([, two]) => [{ ...two, n: 1 }],
      `[{"id":${b},"n":1}]`,
    ],
    ["a long id can move", `{"a":${a}}`, (old) => ({ b: [old.a] }), `{"b":[${a}]}`],
    ["a new order of keys is stored", { a: 1, b: 2 }, (old) => ({ b: 2, ...old }), { b: 2, a: 1 }],
    [
      "unusual keys stay",
      '{"b":1,"2":1,"__proto__":{"constructor":{}}}',
      (old) => ({ ...old, b: 2 }),
      '{"b":2,"2":1,"__proto__":{"constructor":{}}}',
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

it("generated updates give each unknown field to its owner, or fail", { tags: "slow" }, async ({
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
  const property = fc.asyncProperty(roles, roles, styles, steps, async (a, b, style, all) => {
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
    // The guide's exception: a replaced item can't be told from a renamed item in a rebuilt list.
    for (const key of ["a", "b"]) {
      const isNew = wanted[key].map(({ name }: Any) => name.startsWith("new"));
      const stays = (one: Any, at: number) => isNew[at] || one.name === wanted[key][at].name;
      const isInPlace = isNew.length === stored[key].length && stored[key].every(stays);
      fc.pre(!(isInPlace && isNew.includes(true) && (style === "clone" || !isNew.includes(false))));
    }
    const author = { draft: (value: Any) => produce(value, change), clone: cloned(change) };
    const result = await updated(schema, stored, author[style as "draft"] ?? change);
    const kinds = all.map(([kind]) => kind);
    // The items of a list that hides nothing have no symbol, so a changed copy of one looks new.
    const takesFromB = all.some(([kind, key]) => kind === "transfer" && key === "b");
    if (takesFromB && !b.includes(true) && kinds.includes("change") && style !== "in place")
      kinds.push("add");
    if (result !== "SCHEMA") expect(result).toBe(json(wanted));
    else if (style !== "clone") expect(kinds).toEqual(expect.arrayContaining(["add", "remove"]));
    counts[result === "SCHEMA" ? "refused" : "right"]++;
  });
  await fc.assert(property, { numRuns: sized(400, 6_000) });
  if (isFull) await annotate(`updates: ${json(counts)}`);
  expect(counts.refused).toBeLessThan(counts.right / 10);
});

it("a change in place inside a default is stored, and leaves the default alone", async () => {
  const schema = z.object({ o: z.object({ l: z.array(z.number()) }).default({ l: [] }) });
  expect(await updated(schema, {}, (old) => old.o.l.push(1) && old)).toBe('{"o":{"l":[1]}}');
  expect(await updated(schema, {}, (old) => old)).toBe("{}");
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
    ["a preset that stays", stored, merged, { ...stored, n: 1 }],
    ["a preset keeps its fields to itself", { n: 2, part }, merged, { n: 1, part }],
    ["a merge that overwrites all fields", stored, removed, part],
    ["a merge that would lose a field", { ...stored, other: 1 }, removed, "SCHEMA"],
  ]);
});

describe("a schema that keeps only the newest active items", () => {
  const items = z.array(z.object({ id: z.number(), state: z.object({ on: z.boolean() }) }));
  const stored = [1, 2].map((id) => ({ id, state: { on: true }, hidden: id }));
  const added = { id: 3, state: { on: true } };
  const turnOff = (old: Any) => [{ ...old[0], state: { on: false } }, old[1]];
  check(
    items.transform((all) => all.filter(({ state }) => state.on).slice(-2)),
    [
      ["drops the oldest item", stored, (old) => [...old, added], [stored[1], added]],
      ["doesn't drop a changed item", stored, turnOff, "SCHEMA"],
      [
        "unless it is dropped anyway",
        stored,
        (old) => [...turnOff(old), added],
        [stored[1], added],
      ],
    ],
  );
});

it("an update parses the value equally often, however many lists a cap shortens", async () => {
  const recent = z.array(z.object({ isRead: z.boolean() })).transform((all) => all.slice(-1));
  const parsesFor = async (length: number) => {
    let parses = 0;
    const schema = z.array(recent).refine(() => ++parses > 0);
    const stored = Array(length).fill([{ isRead: false, hidden: 1 }]);
    const change = (old: Any) =>
      old.map(([first]: Any) => [{ ...first, isRead: true }, { isRead: false }]);
    expect(await updated(schema, stored, change)).toBe(
      json(Array(length).fill([{ isRead: false }])),
    );
    return parses;
  };
  expect(await parsesFor(40)).toBe(await parsesFor(2));
});

it("the values under an object's symbols can be cloned", async () => {
  const change = (old: Any) => {
    structuredClone(Reflect.ownKeys(old.user).map((key) => old.user[key]));
    return { user: { ...old.user, n: 2 } };
  };
  const schema = z.object({ user: z.object({ n: z.number() }) });
  expect(await updated(schema, { user: { n: 1, h: 1 } }, change)).toBe('{"user":{"n":2,"h":1}}');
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

describe("an update that shortens two lists", () => {
  const messages = z.array(z.object({ isRead: z.boolean() }));
  const stored = { a: [{ isRead: false, h: 1 }], b: [{ isRead: false, h: 2 }] };
  const answered = ([first]: Any) => [{ ...first, isRead: true }, { isRead: false }];
  const change = (old: Any) => ({ a: answered(old.a), b: answered(old.b) });

  it("is stored under a rule that spans both", async () => {
    const schema = z
      .object({ a: messages, b: messages })
      .refine(({ a, b }) => [...a, ...b].filter(({ isRead }) => !isRead).length <= 3)
      .transform(({ a, b }) => ({ a: a.slice(-1), b: b.slice(-1) }));
    expect(await updated(schema, stored, change)).toBe(
      json({ a: [{ isRead: false }], b: [{ isRead: false }] }),
    );
  });

  it("is refused with the name of the list that would lose an item", async () => {
    const schema = z.object({
      a: messages.transform((all) => all.slice(-1)),
      b: messages.transform((all) => all.filter(({ isRead }) => !isRead)),
    });
    const { path } = await copse.create("/two-lists", json(stored));
    await expect(copse.update(defineNode(path, schema), change)).rejects.toThrow(
      "value.b would not be read",
    );
  });
});

it("omitted fields follow a copy that has their object as its prototype", async () => {
  const schema = z.record(z.string(), z.object({ n: z.number() }));
  const change = (old: Any) => ({ b: Object.assign(Object.create(old.a), { n: 2 }) });
  expect(await updated(schema, { a: { n: 1, h: 1 } }, change)).toBe('{"b":{"n":2,"h":1}}');
});

it("a merge ends with the same object if a deep copy changes the numbers under its symbols", async () => {
  const schema = z.record(z.string(), z.object({ n: z.number() }));
  const stored = { a: { n: 5, h: "a" }, b: { n: 6, h: "b" } };
  const change = (old: Any) => {
    const merge = { ...old.a, ...old.b, ...old.a };
    const raised = Reflect.ownKeys(merge).map((key) => [key, merge[key] + 10]);
    return { a: Object.fromEntries(raised) };
  };
  expect(await updated(schema, stored, change)).toBe('{"a":{"n":15,"h":"a"}}');
});

it("omitted fields follow a copy that leaves out all falsy values", async () => {
  const schema = z.record(z.string(), z.object({ n: z.number() }));
  const change = (old: Any) => {
    const entries = Reflect.ownKeys(old.a).map((key) => [key, old.a[key]]);
    return { b: Object.fromEntries(entries.filter(([, value]) => value)) };
  };
  expect(await updated(schema, { a: { n: 1, h: 1 } }, change)).toBe('{"b":{"n":1,"h":1}}');
});

describe("an update that shortens many lists", () => {
  const lists = z.array(z.array(z.object({ isRead: z.boolean() })));
  const unread = (length: number) => Array(length).fill([{ isRead: false, h: 1 }]);
  const change = (old: Any) =>
    old.map(([first]: Any) => [{ ...first, isRead: true }, { isRead: false }]);

  it("is stored under a rule that spans them, with a limited number of parses", async () => {
    const parsesFor = async (length: number) => {
      let parses = 0;
      const schema = lists
        .refine(() => ++parses > 0)
        .refine((all) => all.flat().filter(({ isRead }) => !isRead).length <= length + 1)
        .transform((all) => all.map((list) => list.slice(-1)));
      expect(await updated(schema, unread(length), change)).toBe(
        json(Array(length).fill([{ isRead: false }])),
      );
      return parses;
    };
    expect(await parsesFor(80)).toBe(await parsesFor(40));
  });

  it("is refused with the name of the list that would lose an item", async () => {
    const schema = lists.transform((all) =>
      all.map((list, at) => (at === 33 ? list.filter(({ isRead }) => !isRead) : list.slice(-1))),
    );
    const { path } = await copse.create("/forty-lists", json(unread(40)));
    await expect(copse.update(defineNode(path, schema), change)).rejects.toThrow(
      "value[33] would not be read",
    );
  });
});

describe("an update of a list whose rule forbids the dropped item's old state", () => {
  const keys = z.array(z.object({ id: z.number(), isActive: z.boolean() }));
  const active = (list: Any) => list.filter(({ isActive }: Any) => isActive);
  const atMostOne = keys.refine((list) => active(list).length <= 1);
  const exactlyOne = keys.refine((list) => active(list).length === 1);
  const first = { id: 1, isActive: true, h: 1 };
  const second = { id: 2, isActive: false, h: 2 };
  const third = { id: 3, isActive: true };
  const rotate = (old: Any) => [...old.map((key: Any) => ({ ...key, isActive: false })), third];

  it.each([
    ["at most one", atMostOne],
    ["exactly one", exactlyOne],
  ])("is stored if a cap drops it: %s active item", async (_, rule) => {
    const schema = rule.transform((list) => list.slice(-2));
    expect(await updated(schema, [first, second], rotate)).toBe(json([second, third]));
  });

  it.each([
    ["at most one", atMostOne],
    ["exactly one", exactlyOne],
  ])("is refused if a filter drops it: %s active item", async (name, rule) => {
    const { path } = await copse.create(`/filtered ${name}`, json([first]));
    await expect(copse.update(defineNode(path, rule.transform(active)), rotate)).rejects.toThrow(
      "value would not be read",
    );
    expect((await copse.get(path)).data).toBe(json([first]));
  });

  it("leaves no unhandled rejection if the rule throws", async () => {
    const unhandled = vi.fn();
    process.on("unhandledRejection", unhandled);
    onTestFinished(() => void process.off("unhandledRejection", unhandled));
    const schema = keys.transform((list) => {
      if (active(list).length > 1) throw new Error("two keys are active");
      return list.slice(-2);
    });
    expect(await updated(schema, [first, second], rotate)).toBe(json([second, third]));
    expect(unhandled).not.toHaveBeenCalled();
  });
});
