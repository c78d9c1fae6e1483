/** Policies can have JSON Schemas for data (SPEC.md, part V). */

import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { z } from "zod";
import { type Hub, startHub } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

let hub: Hub;
let client: RawClient;
let count = 0;

const port = {
  type: "object",
  properties: { port: { type: "integer", maximum: 65_535 } },
  additionalProperties: false,
};
const misfit = '{"port":70000}';
const codeOf = (reply: Message): string | undefined => reply["error"]?.code;

async function bound(schema: object, members: Message = {}): Promise<string> {
  const top = `/bound${++count}`;
  await client.ask({ op: "create", path: top });
  expect((await setSchema(top, schema, members))["error"]).toBeUndefined();
  return top;
}

function setSchema(top: string, schema: object, members: Message = {}): Promise<Message> {
  const data = JSON.stringify({ schema, ...members });
  return client.ask({ op: "create", path: `/copse/history${top}`, data, parents: true });
}

beforeAll(async () => {
  hub = await startHub();
  client = (await RawClient.connect(hub.url)).answering();
});
afterAll(() => hub.destroy());

describe("the schemas of a policy", () => {
  test("[V20] apply by path, exact names before *; only the nearest policy with schemas counts", async () => {
    const number = { type: "number" };
    const top = await bound({ ".": number, web: port, "*": { type: "string" }, "*/a": number });
    const write = async (path: string, data: string): Promise<string | undefined> =>
      codeOf(await client.ask({ op: "create", path: `${top}${path}`, data }));
    expect(codeOf(await client.ask({ op: "set", path: top, data: '"x"' }))).toBe("SCHEMA");
    expect(codeOf(await client.ask({ op: "set", path: top, data: "1" }))).toBeUndefined();
    expect(await write("/web", '"x"')).toBe("SCHEMA");
    expect(await write("/web", '{"port":80}')).toBeUndefined();
    expect(await write("/other", "1")).toBe("SCHEMA");
    expect(await write("/other", '"x"')).toBeUndefined();
    expect(await write("/other/a", '"x"')).toBe("SCHEMA");
    expect(await write("/other/b", "no JSON")).toBeUndefined();
    // A policy without schemas changes nothing; one with schemas replaces those above.
    await client.ask({ op: "create", path: `/copse/history${top}/web`, data: "{}" });
    expect(codeOf(await client.ask({ op: "set", path: `${top}/web`, data: misfit }))).toBe(
      "SCHEMA",
    );
    const data = '{"schema":{"a":true}}';
    await client.ask({ op: "set", path: `/copse/history${top}/web`, data });
    const set = await client.ask({ op: "set", path: `${top}/web`, data: misfit });
    expect(codeOf(set)).toBeUndefined();
  });

  test("[V21] refuse data that does not fit, with the position of the error", async () => {
    const top = await bound({ "*": port });
    const path = `${top}/a`;
    const create = { op: "create", path, data: misfit };
    const refused = await client.ask(create);
    expect(refused["error"]).toMatchObject({ code: "SCHEMA", path });
    expect(refused["error"].message).toMatch(/^\/port must be <= 65535/);
    const misnamed = await client.ask({ ...create, data: '{"prot":80}' });
    expect(misnamed["error"].message).toMatch(/^\/prot /);
    expect((await client.ask({ ...create, data: "{" }))["error"].message).toContain("not JSON");
    expect(codeOf(await client.ask({ op: "set", path, data: misfit }))).toBe("NO_NODE");
    expect(codeOf(await client.ask({ op: "create", path }))).toBeUndefined();
    const data64 = Buffer.from(misfit).toString("base64");
    expect(codeOf(await client.ask({ op: "set", path, data64 }))).toBe("SCHEMA");
    expect(codeOf(await client.ask({ op: "set", path, data64: "/w==" }))).toBe("SCHEMA");
    const item = { op: "create", path: `${top}/item-`, sequential: true };
    expect(codeOf(await client.ask({ ...item, data: misfit }))).toBe("SCHEMA");
    expect(codeOf(await client.ask({ ...item, data: '{"port":1}' }))).toBeUndefined();
    const ops = [
      { op: "set", path, data: '{"port":1}' },
      { op: "set", path, data: misfit },
    ];
    const multi = await client.ask({ op: "multi", ops });
    expect(multi["error"]).toMatchObject({ code: "SCHEMA", index: 1, path });
    expect((await client.ask({ op: "get", path })).data).toBeUndefined();
  });

  test("[V21] apply to restored data of an undo, but not to existing data", async () => {
    const top = await bound({ none: true });
    const path = `${top}/a`;
    await client.ask({ op: "create", path, data: misfit });
    const { zxid } = await client.ask({ op: "set", path, data: '{"port":1}' });
    const data = JSON.stringify({ schema: { "*": port } });
    await client.ask({ op: "set", path: `/copse/history${top}`, data });
    const undo = { op: "undo", path, since: zxid - 1, until: zxid };
    expect((await client.ask(undo))["error"]).toMatchObject({ code: "SCHEMA", path });
    await client.ask({ op: "set", path: `/copse/history${top}`, data: "{}" });
    expect(codeOf(await client.ask(undo))).toBeUndefined();
    expect((await client.ask({ op: "get", path })).data).toBe(misfit);
  });

  test("[V22] are refused if their check could take long", async () => {
    const refusals: readonly (readonly [object, RegExp])[] = [
      [{ a: { $defs: { b: { not: { $ref: "#/$defs/b" } } }, $ref: "#/$defs/b" } }, /recursive/],
      [{ a: { pattern: "a(?=b)" } }, /^schema of a: \/pattern has look-around/],
      [{ a: { $ref: "https://example.org/other" } }, /leads to nothing/],
      [{ a: { pattern: "(a)\\1" } }, /./],
      [{ a: { type: "nothing" } }, /./],
      [{ "a/../b": true }, /no path/],
      [{ a: 1 }, /no JSON Schema/],
    ];
    for (const [schema, message] of refusals) {
      const { error } = await setSchema("/refused", schema);
      expect(error, JSON.stringify(schema)).toMatchObject({ code: "BAD_ARGUMENTS" });
      expect(error.message).toMatch(message);
    }
    // Each part refers to the next one twice, so a check takes exponential time.
    const parts = Array.from({ length: 20 }, (_, at) => [
      `p${at}`,
      { allOf: [{ $ref: `#/$defs/p${at + 1}` }, { $ref: `#/$defs/p${at + 1}` }] },
    ]);
    const $defs = { ...Object.fromEntries(parts), p20: true };
    const wide = await setSchema("/refused", { a: { $defs, $ref: "#/$defs/p0" } });
    expect(wide["error"].message).toMatch(/over 10000 parts/);
    // Patterns are checked in linear time.
    const top = await bound({ a: { properties: { uniqueItems: { pattern: "^(a+)+$" } } } });
    const data = JSON.stringify({ uniqueItems: `${"a".repeat(50_000)}b` });
    expect(codeOf(await client.ask({ op: "create", path: `${top}/a`, data }))).toBe("SCHEMA");
  });

  test("[V22] may be what zod writes, in each of its targets", async () => {
    const Menu = z.object({
      name: z.string().min(1),
      get below() {
        return z.array(Menu).optional();
      },
    });
    const Shop = z.strictObject({
      menu: Menu,
      mail: z.email(),
      host: z.hostname(),
      id: z.uuid(),
      since: z.iso.datetime(),
      term: z.iso.duration(),
      iban: z.iban(),
      price: z.number().positive().multipleOf(0.01),
      place: z.tuple([z.number(), z.number()]),
      pay: z.discriminatedUnion("by", [
        z.object({ by: z.literal("card") }),
        z.object({ by: z.literal("bill"), days: z.int() }),
      ]),
      texts: z.record(z.string(), z.string().nullable()),
    });
    const good = {
      menu: { name: "a", below: [{ name: "b", below: [] }] },
      mail: "ann@example.org",
      host: "shop.example.org",
      id: "123e4567-e89b-42d3-a456-426614174000",
      since: "2024-02-29T10:00:00Z",
      term: "P1DT2H",
      iban: "DE89370400440532013000",
      price: 19.99,
      place: [1, 2],
      pay: { by: "bill", days: 14 },
      texts: { a: null },
    };
    const changes = [
      {},
      { menu: { name: "a", below: [{ name: "" }] } },
      { mail: "ann..b@example.org" },
      { host: "-" },
      { id: "1" },
      { since: "2023-02-29T10:00:00Z" },
      ...["P", "PT", "P1DT", "P2W", "P1W2D", "PT0.5S"].map((term) => ({ term })),
      { iban: "DE00370400440532013000" },
      { price: 0 },
      { price: 19.999 },
      { place: [1, "2"] },
      { pay: { by: "bill" } },
      { texts: { a: 1 } },
      { other: 1 },
    ];
    for (const target of ["draft-2020-12", "draft-07", "draft-04", "openapi-3.0"] as const) {
      const path = await bound({ ".": z.toJSONSchema(Shop, { target }) });
      for (const change of changes) {
        const value = { ...good, ...change };
        const code = codeOf(await client.ask({ op: "set", path, data: JSON.stringify(value) }));
        const expected = Shop.safeParse(value).success ? undefined : "SCHEMA";
        expect(code, `${target} ${JSON.stringify(change)}`).toBe(expected);
      }
    }
  });

  test("[V24] refuse a value past the limit of work, serve others meanwhile, and keep the order", {
    tags: "ci",
  }, async () => {
    const anyOf = Array.from({ length: 400 }, (_, at) => ({ const: at }));
    const path = await bound({ ".": { contains: { anyOf } } });
    const other = await RawClient.connect(hub.url);
    const misses = (length: number): number[] => Array.from({ length }, () => -1);
    const ids = client.sendAll([
      { op: "set", path, data: JSON.stringify(misses(100_000)) },
      { op: "set", path, data: JSON.stringify([...misses(2_000), 7]) },
      { op: "get", path },
      { op: "set", path, data: "[1]" },
    ]);
    let served = 0;
    while (!client.received.some(({ id }) => id === ids[0])) {
      await other.ask({ op: "exists", path });
      // Reads keep no session, and on a busy machine the check outlasts their timeout.
      if (++served % 100 === 0) for (const one of [client, other]) await one.ask({ op: "ping" });
    }
    const [refused, long, read, last] = await Promise.all(ids.map((id) => client.reply(id)));
    expect(refused!["error"]).toMatchObject({ code: "SCHEMA", path });
    expect(refused!["error"].message).toContain("schemaStepsMax");
    expect(served).toBeGreaterThan(5);
    expect([long!["stat"].version, read!["stat"].version, last!["stat"].version]).toEqual([
      1, 1, 2,
    ]);
    await other.cut();
  });

  test("[V24] check long values of many clients at once, and again if the policy changes", async () => {
    const list = { items: { anyOf: [{ const: "a" }, { const: "b" }, { type: "integer" }] } };
    const top = await bound({ none: true });
    const numbers = Array.from({ length: 60_000 }, (_, at) => at);
    const policy = {
      path: `/copse/history${top}`,
      data: JSON.stringify({ schema: { "*": list } }),
    };
    const ids = client.sendAll([
      { op: "set", ...policy },
      { op: "create", path: `${top}/bad`, data: JSON.stringify([...numbers, null]) },
      { op: "create", path: `${top}/good`, data: JSON.stringify(numbers) },
    ]);
    const replies = await Promise.all(ids.map((id) => client.reply(id)));
    expect(replies.map(codeOf)).toEqual([undefined, "SCHEMA", undefined]);
    const writers = await Promise.all(Array.from({ length: 12 }, () => RawClient.connect(hub.url)));
    const set = { op: "set", path: `${top}/good`, data: JSON.stringify(numbers) };
    // Clients that leave during their checks must free their places.
    for (const leaver of writers.splice(0, 6)) {
      leaver.sendAll([set]);
      await leaver.ask({ op: "ping" });
      await leaver.cut();
    }
    for (const reply of await Promise.all(writers.map((writer) => writer.ask(set))))
      expect(codeOf(reply)).toBeUndefined();
  });

  test("[V23] check a write that gets its permission from an earlier one", async () => {
    const top = await bound({ "*": port });
    const path = `${top}/a`;
    const acl = (...perms: string[]): object[] => [{ scheme: "world", id: "anyone", perms }];
    await client.ask({ op: "create", path, acl: acl("read", "admin") });
    const set = { op: "set", path, data: misfit };
    expect(codeOf(await client.ask(set))).toBe("NO_AUTH");
    const ops = [{ op: "setAcl", path, acl: acl("read", "write") }, set];
    expect((await client.ask({ op: "multi", ops }))["error"]).toMatchObject({
      code: "SCHEMA",
      index: 1,
    });
  });

  test("[V23] are read again if a policy changes during a write", async () => {
    const top = await bound({ a: true });
    const path = `${top}/a`;
    const data = JSON.stringify({ schema: { a: port } });
    // In one turn, so the data is checked before the new policy applies.
    const ids = client.sendAll([
      { op: "set", path: `/copse/history${top}`, data },
      { op: "create", path, data: misfit },
      { op: "create", path, data: '{"port":1}' },
    ]);
    const [set, refused, done] = await Promise.all(ids.map((id) => client.reply(id)));
    expect([codeOf(set!), codeOf(refused!), codeOf(done!)]).toEqual([
      undefined,
      "SCHEMA",
      undefined,
    ]);
    expect((await client.ask({ op: "get", path })).data).toBe('{"port":1}');
    await hub.stop();
    hub = { ...(await startHub({}, hub.data)), data: hub.data, destroy: hub.destroy };
    client = await RawClient.connect(hub.url);
    expect(codeOf(await client.ask({ op: "set", path, data: misfit }))).toBe("SCHEMA");
  });
});

test("[V22] counts in a row can't expand a new pattern without limit", async () => {
  await bound({ ".": { pattern: "^(?:[a-z]{1,63}-){2,127}.{0,2048}$" } });
  const reply = await setSchema("/expanded", { ".": { pattern: "a{70000}".repeat(8) } });
  expect(codeOf(reply)).toBe("BAD_ARGUMENTS");
});
