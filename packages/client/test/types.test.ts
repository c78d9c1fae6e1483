/** The types of the public API, checked by the compiler before the tests run. */
import { describe, expectTypeOf, it } from "vitest";
import {
  type Copse,
  type CopseError,
  type CopseErrorCode,
  defineNode,
  isCopseError,
  type NodeDefinition,
  type NodeStore,
  type Permission,
  type Scheme,
  type ShownEnsemble,
  type Stat,
  type UpdateResult,
  type Znode,
} from "../src/index.ts";

interface Web {
  readonly theme: string;
}

declare const copse: Copse;
const web = defineNode<Web>("/config/web");

describe("the types of", () => {
  it("get and set: data for a path, the value for a definition", () => {
    expectTypeOf<Awaited<ReturnType<typeof readWeb>>>().toEqualTypeOf<{
      readonly value: Web;
      readonly stat: Stat;
    }>();
    expectTypeOf<Awaited<ReturnType<typeof readText>>>().toEqualTypeOf<Znode>();
    expectTypeOf(web).toEqualTypeOf<NodeDefinition<Web>>();
  });

  it("stores and updates: undefined only if the value may be missing", () => {
    expectTypeOf<ReturnType<typeof bareStore>>().toEqualTypeOf<NodeStore<Web | undefined>>();
    expectTypeOf<ReturnType<typeof storeWithInitial>>().toEqualTypeOf<NodeStore<Web>>();
    expectTypeOf<Awaited<ReturnType<typeof raise>>>().toEqualTypeOf<UpdateResult<Web>>();
  });

  it("batches: one result for each op, in the same order", () => {
    expectTypeOf<Awaited<ReturnType<typeof batch>>>().toEqualTypeOf<
      [
        { readonly path: string; readonly stat: Stat },
        { readonly deleted?: number },
        { readonly stat: Stat },
      ]
    >();
    type Reads = Awaited<ReturnType<typeof reads>>;
    expectTypeOf<Reads[0]>().toEqualTypeOf<CopseError | Znode>();
    expectTypeOf<Reads[1]>().toEqualTypeOf<CopseError | { readonly stat: Stat | null }>();
  });

  it("errors: a code narrows the type; permissions and schemes are those of the protocol", () => {
    const error: unknown = null;
    if (isCopseError(error, "BAD_VERSION")) expectTypeOf(error.code).toEqualTypeOf<"BAD_VERSION">();
    if (isCopseError(error)) expectTypeOf(error.code).toEqualTypeOf<CopseErrorCode>();
    expectTypeOf<Permission>().toEqualTypeOf<"read" | "write" | "create" | "delete" | "admin">();
    expectTypeOf<"digest">().toExtend<Scheme>();
    expectTypeOf<Awaited<ReturnType<Copse["ensemble"]>>>().toEqualTypeOf<ShownEnsemble>();
  });
});

function readWeb() {
  return copse.get(web);
}

function readText(): Promise<Znode> {
  return copse.get("/a");
}

function bareStore() {
  return copse.store(web);
}

function storeWithInitial() {
  return copse.store(web, { initial: { theme: "light" } });
}

function raise() {
  return copse.update(web, (value = { theme: "light" }) => value);
}

function batch() {
  return copse.multi([
    { op: "create", path: "/a" },
    { op: "delete", path: "/b" },
    { op: "set", path: "/c" },
  ]);
}

function reads() {
  return copse.read([
    { op: "get", path: "/a" },
    { op: "exists", path: "/b" },
  ]);
}

it("a typed znode takes only its own literals, and values whose types are wider", () => {
  expectTypeOf(choices).toBeFunction();
});

async function choices(
  Shop: NodeDefinition<{ theme: "light" | "dark"; tags: ("a" | "b")[]; limit: number }>,
) {
  const { value, ...rest } = await copse.get(Shop);
  await copse.set(Shop, { ...value, theme: "dark" });
  // @ts-expect-error no such theme
  await copse.set(Shop, { ...value, theme: "pink" });
  // @ts-expect-error no such tag
  await copse.set(Shop, { ...value, tags: ["a", "c"] });
  // @ts-expect-error no number
  await copse.set(Shop, { ...value, limit: "1" });
  // Correct programs, in which the compiler widens the literal.
  const widened = { ...value, theme: "dark", tags: ["a"] };
  await copse.set(Shop, widened);
  await copse.set(Shop, { ...value, theme: String(value.theme), tags: ["a"] });
  await copse.set(Shop, JSON.parse("{}") as unknown);
  await copse.update(Shop, (old) => ({ ...old, limit: 1 }), { initial: widened });
  await copse.update(Shop, (old) => ({ ...old, theme: "dark" }), { initial: value });
  const updated = await copse.update(Shop, async (old) => ({ ...old, theme: "dark" }), {
    initial: { theme: "light", tags: [], limit: 1 },
  });
  expectTypeOf(updated.value).toEqualTypeOf(value);
  // @ts-expect-error no such theme
  await copse.update(Shop, (old) => ({ ...old, theme: "pink" }), { initial: value });
  copse.store(Shop, { hydrated: { value, ...rest } });
  return <T>(node: NodeDefinition<T>, own: T) => [
    copse.set(node, own),
    copse.update(node, (old) => old, { initial: own }),
  ];
}

/** Each error must be on the line of the wrong argument, and not on that of the path. */
function wrongArgumentsOfSet(): void {
  void copse.set(
    "/config/web",
    // @ts-expect-error: data is text or bytes
    { theme: "dark" },
  );
  void copse.set("/config/web", "dark", {
    // @ts-expect-error: a misspelt option
    versoin: 1,
  });
}

it("set blames its wrong argument, and keeps the parameters of released versions", () => {
  expectTypeOf(wrongArgumentsOfSet).toBeFunction();
  expectTypeOf<Parameters<Copse["set"]>[0]>().toEqualTypeOf<NodeDefinition<unknown>>();
});
