import {
  type Copse,
  CopseError,
  defineNode,
  isCopseError,
  type NodeDefinition,
} from "@copse/client";
import { TestEnsemble } from "@copse/testing";
import { type } from "arktype";
import * as v from "valibot";
import { describe, expect, expectTypeOf, it } from "vitest";
import { z } from "zod";
import { storeClients } from "../../support/store-clients.ts";

interface Web {
  theme: "light" | "dark";
  limit: number;
}

const definitions: Record<string, NodeDefinition<Web>> = {
  zod: defineNode(
    "/config/web",
    z.object({ theme: z.enum(["light", "dark"]), limit: z.number().int() }),
  ),
  valibot: defineNode(
    "/config/web",
    v.object({ theme: v.picklist(["light", "dark"]), limit: v.pipe(v.number(), v.integer()) }),
  ),
  arktype: defineNode("/config/web", type({ theme: "'light' | 'dark'", limit: "number.integer" })),
};

describe("a definition", () => {
  for (const [library, Definition] of Object.entries(definitions)) {
    it.each(storeClients)(
      `over ${library} checks reads and writes, and a store of %s keeps the last good value`,
      async (_name, storesOf) => {
        const hub = new TestEnsemble();
        const copse = await hub.connect();
        const initial: Web = { theme: "light", limit: 20 };
        const store = storesOf(copse).store(Definition, { initial });
        const seen: Web[] = [];
        store.subscribe((value) => seen.push(value));
        await store.ready();
        expect(store.status).toBe("missing");
        await copse.update(Definition, () => ({ theme: "dark", limit: 1 }));
        await copse.sync();
        expect([store.get(), store.status]).toEqual([{ theme: "dark", limit: 1 }, "live"]);
        expect(Object.isFrozen(store.get())).toBe(true);
        await copse.set("/config/web", '{"theme":"dark","limit":0.5}');
        await copse.sync();
        expect(store.get()).toEqual({ theme: "dark", limit: 1 });
        expect(store.error).toMatchObject({
          code: "SCHEMA",
          path: "/config/web",
          help: "file:node_modules/copse/dist/client/errors.md#schema",
        });
        expect(store.error?.issues[0]?.message).toMatch(/integer|int/i);
        const bad = copse.update(Definition, () => ({ theme: "pink" }) as unknown as Web);
        await expect(bad).rejects.toMatchObject({ code: "SCHEMA" });
        await copse.set("/config/web", '{"theme":"light","limit":3}');
        const { value } = await copse.update(Definition, (web) => ({
          ...web!,
          limit: web!.limit + 1,
        }));
        const known = await copse.get(Definition);
        expect([known.value.limit, store.version]).toEqual([4, known.stat.version]);
        await expect(
          copse.set(Definition, { ...known.value, limit: 5 }, { version: 0 }),
        ).rejects.toMatchObject({ code: "BAD_VERSION" });
        await expect(
          copse.set(Definition, { limit: "many" } as unknown as Web),
        ).rejects.toMatchObject({ code: "SCHEMA" });
        await copse.sync();
        expect([value.limit, store.error, store.get().limit]).toEqual([4, null, 4]);
      },
    );
  }

  it("writes only what an update has changed, also if the schema coerces or omits members", async () => {
    const copse = await new TestEnsemble().connect();
    const node = defineNode(
      "/shop",
      z.object({
        theme: z.string().default("light"),
        wait: z.number().optional(),
        since: z.coerce.date().optional(),
        flags: z.array(z.object({ name: z.string(), on: z.boolean() })),
      }),
    );
    const stored = {
      ...{ wait: 100, since: "2026-01-01T00:00:00.000Z", added: { today: true } },
      flags: ["a", "b", "c"].map((name) => ({ name, on: false, owner: name })),
    };
    await copse.create("/shop", JSON.stringify(stored));
    const read = async (): Promise<unknown> => JSON.parse((await copse.get("/shop")).data!);
    for (let write = 0; write < 3; write++) {
      const { value } = await copse.update(node, (shop) => {
        shop!.theme = `dark ${write}`;
        return shop!;
      });
      expect(value).toMatchObject({ wait: 100, theme: `dark ${write}` });
    }
    expect(await read()).toEqual({ ...stored, theme: "dark 2" });
    await copse.update(node, (value) => {
      const { since: _, ...shop } = value!;
      const flags = shop.flags.slice(1).map((flag) => ({ ...flag, on: flag.name === "c" }));
      return { ...shop, theme: "light", flags };
    });
    const { since: _, ...rest } = stored;
    const flags = [stored.flags[1], { name: "c", on: true, owner: "c" }];
    expect(await read()).toEqual({ ...rest, theme: "light", flags });
    // 500 would be read as 2 000.
    const seconds = defineNode("/shop", z.object({ wait: z.number().transform((n) => n * 4) }));
    const before = await copse.get("/shop");
    const refused = { code: "SCHEMA" };
    await expect(copse.update(seconds, () => ({ wait: 500 }))).rejects.toMatchObject(refused);
    await expect(copse.set(seconds, { wait: 1 })).rejects.toMatchObject(refused);
    expect(await copse.get("/shop")).toEqual(before);
  });

  it.each([
    ["trim", z.string().trim(), " Ann ", "Ann"],
    ["toLowerCase", z.string().toLowerCase(), "ANN", "ann"],
    ["coerce", z.coerce.string(), 5, "5"],
    ["default", z.string().default("guest"), undefined, "guest"],
    ["a list", z.union([z.string(), z.array(z.string().trim())]), [" a", "b "], ["a", "b"]],
  ])("stores and returns the value as normalised by %s", async (_, name, given, normal) => {
    const copse = await new TestEnsemble().connect();
    const schema = z.object({ name, id: z.number().optional() });
    const [stored, missing] = ["/stored", "/missing"].map((path) =>
      defineNode<{ name?: unknown }>(path, schema),
    );
    const rest = '"id":1,"unknown":9007199254740993';
    await copse.create("/stored", `{"name":"bob",${rest}}`);
    for (const node of [stored!, missing!]) {
      const { value } = await copse.update(node, (user) => ({ ...user, name: given }));
      expect(value.name).toEqual(normal);
      expect(JSON.parse((await copse.get(node.path)).data!).name).toEqual(normal);
    }
    expect((await copse.get("/stored")).data).toContain(rest);
  });

  it("keeps numbers that JavaScript would change, except those that an update writes", async () => {
    const copse = await new TestEnsemble().connect();
    const node = defineNode<{ limit: number; [name: string]: unknown }>("/numbers");
    const long = String.raw`"id":9007199254740993,"rate":0.1234567890123456789,"ids":[{"id":-12345678901234567890}],"text":"\" 1.0 \\"`;
    await copse.create("/numbers", `{"limit":1.0, ${long}}`);
    await copse.update(node, (value) => ({ ...value, limit: value!.limit + 1 }));
    expect((await copse.get("/numbers")).data).toBe(`{"limit":2,${long}}`);
  });

  it("is not replaced by the initial value of an update if the data is not JSON", async () => {
    const copse = await new TestEnsemble().connect();
    const node = defineNode("/web", z.object({ limit: z.number() }));
    await copse.create("/web", '{"limit":');
    const raise = ({ limit } = { limit: 0 }): { limit: number } => ({ limit: limit + 1 });
    await expect(copse.update(node, raise)).rejects.toMatchObject({ code: "SCHEMA" });
    const update = () => copse.update(node, raise, { initial: { limit: 20 } });
    await expect(update()).rejects.toMatchObject({ code: "SCHEMA" });
    expect((await copse.get("/web")).data).toBe('{"limit":');
    await copse.set("/web", null);
    await update();
    expect((await copse.get("/web")).data).toBe('{"limit":21}');
    // Valid JSON that does not fit may be of a newer version.
    await copse.set("/web", '{"limit":"many"}');
    const refused = copse.update(node, raise, { initial: { limit: 20 } });
    await expect(refused).rejects.toMatchObject({ code: "SCHEMA" });
  });

  it("is not replaced by an update if the znode has bytes, which are no text", async () => {
    const copse = await new TestEnsemble().connect();
    const { stat } = await copse.create("/bytes", new Uint8Array([255, 0]));
    for (const initial of [undefined, "new"]) {
      const options = initial === undefined ? {} : { initial };
      const update = copse.update("/bytes", (text) => `${text}!`, options);
      await expect(update).rejects.toMatchObject({ code: "SCHEMA", path: "/bytes" });
    }
    expect(await copse.exists("/bytes")).toEqual(stat);
    await copse.create("/empty");
    expect(await copse.update("/empty", (text) => `${text}!`)).toMatchObject({ value: "!" });
  });

  it("has the type of its schema", () => {
    const Zod = defineNode("/z", z.object({ limit: z.number() }));
    expectTypeOf(Zod).toEqualTypeOf<NodeDefinition<{ limit: number }>>();
    expectTypeOf<ReturnType<typeof Zod.parse>>().toEqualTypeOf<{ limit: number }>();
  });
});

describe("a batch", () => {
  it("returns a result for each write, and a value or an error for each read", async () => {
    const hub = new TestEnsemble();
    const copse: Copse = await hub.connect();
    const [created, set, checked] = await copse.multi([
      { op: "create", path: "/a/b", data: "1", parents: true, ttl: 60_000 },
      { op: "set", path: "/a/b", data: "2" },
      { op: "check", path: "/a/b", version: 1 },
    ]);
    expectTypeOf(created.path).toEqualTypeOf<string>();
    expectTypeOf(checked).not.toHaveProperty("stat");
    expect([created.path, set.stat.version, set.stat.ttl]).toEqual(["/a/b", 1, 60_000]);
    const [got, missing, children, none] = await copse.read([
      { op: "get", path: "/a/b" },
      { op: "get", path: "/missing" },
      { op: "children", path: "/a" },
      { op: "exists", path: "/missing" },
    ]);
    if (isCopseError(got) || isCopseError(children) || isCopseError(none))
      throw new Error("these can be read");
    expectTypeOf(got.data).toEqualTypeOf<string | null>();
    expect([got.data, children.children, children.more, none.stat]).toEqual([
      "2",
      ["b"],
      false,
      null,
    ]);
    expect(missing).toBeInstanceOf(CopseError);
    expect(missing).toMatchObject({ code: "NO_NODE", path: "/missing" });
    const [gone] = await copse.multi([{ op: "delete", path: "/a", recursive: true }]);
    expectTypeOf(gone.deleted).toEqualTypeOf<number | undefined>();
    expect(gone.deleted).toBe(2);
  });
});

describe("an error", () => {
  it("is recognized also if another copy of the package made it", () => {
    const foreign = Object.assign(new Error("x"), { brand: "copse.error", code: "BAD_VERSION" });
    expect([
      isCopseError(foreign),
      isCopseError(foreign, "BAD_VERSION"),
      isCopseError(foreign, "NO_NODE"),
    ]).toEqual([true, true, false]);
    expect([isCopseError(new Error("x")), isCopseError(null)]).toEqual([false, false]);
  });
});

it("a store's initial value may be null", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const node = defineNode<string | null>("/a");
  for (const stores of [copse, hub.openReader()]) {
    expect(stores.store(node, { initial: null }).get()).toBeNull();
    expect(stores.store(node).get()).toBeUndefined();
  }
});

it("a typed set accepts negative zero and an object without a prototype", async () => {
  const copse = await new TestEnsemble().connect();
  const node = defineNode("/a", z.object({ x: z.unknown() }));
  await copse.create("/a");
  await copse.set(node, { x: [-0, Object.create(null)] });
  expect((await copse.get("/a")).data).toBe('{"x":[0,{}]}');
  await expect(copse.set(node, { x: new Map() })).rejects.toMatchObject({ code: "SCHEMA" });
});
