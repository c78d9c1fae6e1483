/**
 * Generated schemas and values, and every op with the rights of a stranger, each get an answer from
 * a real hub, while another client is served.
 */
// @module-tag ci

import { ops } from "@copse/protocol";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, type ServedHub, serve, until } from "../support/processes.ts";
import { type Message, RawClient } from "../support/raw-client.ts";
import { seed } from "../support/seed.ts";
import { sized } from "../support/sizes.ts";

const runs = { seed, numRuns: sized(250, 1_500), endOnFailure: true };

let hub: ServedHub;
let admin: RawClient;
let witnessing: Promise<number>;
let isOver = false;
const data = temporaryFolder("generated");

const all = ["read", "write", "create", "delete", "admin"];
const connect = async (name: string): Promise<RawClient> => {
  const auth = [{ scheme: "digest", credential: `${name}:secret` }];
  return (await RawClient.connect(`${hub.url}/v1`, { auth })).answering();
};
const putPolicy = (schema: string): Promise<Response> =>
  fetch(`${hub.page}/v1/znodes/copse/history/a`, {
    method: "PUT",
    body: `{"schema":{".":${schema}}}`,
    headers: { Authorization: `Basic ${btoa("admin:secret")}` },
  });

beforeAll(async () => {
  console.log(`generated requests: again with COPSE_SEED=${seed}`);
  hub = await serve(data, await freePort(), "--log-level", "error");
  admin = await connect("admin");
  for (const path of ["/a", "/open", "/copse/history", "/private", "/private/classified"])
    await admin.ask({ op: "create", path, data: "{}" });
  const digest = (await admin.ask({ op: "whoami" }))["identities"][0];
  const rules = [
    { path: "/**", allow: [{ ...digest, perms: all }] },
    { path: "/open/**", allow: [{ scheme: "world", id: "anyone", perms: all }] },
  ];
  const document = JSON.stringify({ version: 1, otherwise: "deny", rules });
  await admin.ask({ op: "create", path: "/copse/rules", data: document });
  const witness = await connect("admin");
  witnessing = (async () => {
    let served = 0;
    for (; !isOver; served++) {
      const reply = await witness.ask({ op: "set", path: "/private", data: `${served}` });
      expect(reply["error"]).toBeUndefined();
      witness.received.length = 0;
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    return served;
  })();
});
afterAll(killAll);

it("[V22] the schemas that ended a member get an answer, and a stranger's are not compiled", async () => {
  const cases = [
    ['{"$schema":"http://json-schema.org/draft-04/schema#"}', "1", undefined],
    ['{"enum":[{"a":1}]}', '{"valueOf":1}', "SCHEMA"],
    ['{"$async":true,"type":"string"}', "1", "SCHEMA"],
  ] as const;
  for (const [schema, value, code] of cases) {
    expect((await putPolicy(schema)).ok).toBe(true);
    expect((await admin.ask({ op: "set", path: "/a", data: value }))["error"]?.code).toBe(code);
  }
  const deep = `${'{"not":'.repeat(1_500)}{}${"}".repeat(1_500)}`;
  expect((await putPolicy(deep)).status).toBe(400);
  const body = `{"schema":{".":${deep}}}`;
  const stranger = await fetch(`${hub.page}/v1/znodes/copse/history/open`, { method: "PUT", body });
  expect((await stranger.json()).error.code).toBe("NO_AUTH");
});

const key = fc.constantFrom("a", "b", "", "__proto__", "valueOf", "constructor", "\ud800", "0");
const json = fc.jsonValue({ maxDepth: 3, stringUnit: "binary" });
const { schema } = fc.letrec<{ schema: unknown; entry: [string, unknown] }>((tie) => {
  const keyword = (names: string, value: fc.Arbitrary<unknown>): fc.Arbitrary<[string, unknown]> =>
    fc.tuple(
      fc.constantFrom(...names.split(" ")),
      fc.oneof({ arbitrary: value, weight: 20 }, json),
    );
  const reference = fc.constantFrom(
    "#",
    "#/$defs/a",
    "#/items",
    "#a",
    "a.json",
    "urn:x",
    "#/%",
    "//[",
  );
  return {
    schema: fc.oneof({ maxDepth: 4 }, fc.boolean(), {
      arbitrary: fc.array(tie("entry"), { maxLength: 3 }).map(Object.fromEntries),
      weight: 5,
    }),
    entry: fc.oneof(
      keyword("not if then else items contains additionalProperties propertyNames", tie("schema")),
      keyword("unevaluatedItems unevaluatedProperties additionalItems", tie("schema")),
      keyword(
        "allOf anyOf oneOf prefixItems items",
        fc.array(tie("schema"), { minLength: 1, maxLength: 2 }),
      ),
      keyword(
        "properties patternProperties dependencies $defs",
        fc.dictionary(key, tie("schema"), { maxKeys: 2 }),
      ),
      keyword("$ref $id id $dynamicRef $recursiveRef", reference),
      keyword("$anchor $dynamicAnchor", key),
      keyword("$async $recursiveAnchor uniqueItems nullable exclusiveMaximum", fc.boolean()),
      keyword("minimum multipleOf maxLength minItems minContains maxProperties", fc.nat(3)),
      keyword("required enum", fc.array(key)),
      keyword("const default", json),
      keyword(
        "pattern",
        fc.string({ unit: fc.constantFrom(...String.raw`a^$()[]{}?*|\spPk<=!1-u`) }),
      ),
      keyword("type", fc.constantFrom("object", "array", "string", "integer")),
      keyword(
        "$schema",
        fc.constantFrom(
          "http://json-schema.org/draft-04/schema#",
          "https://json-schema.org/draft/2019-09/schema",
        ),
      ),
    ),
  };
});

it("[M14] generated schemas and values are accepted or refused", async () => {
  const seen = new Set<string>();
  const values = fc.array(fc.oneof(json, fc.dictionary(key, json)), { minLength: 3, maxLength: 6 });
  const property = fc.property(schema, values, async (generated, written) => {
    const policy = JSON.stringify({ schema: { ".": generated } });
    const ids = admin.sendAll([
      { op: "set", path: "/copse/history/a", data: policy },
      ...written.map((value) => ({ op: "set", path: "/a", data: JSON.stringify(value) })),
    ]);
    for (const id of ids) seen.add((await admin.reply(id))["error"]?.code ?? "done");
    admin.received.length = 0;
    expect(hub.process.err + hub.process.out).not.toContain("request-failed");
  });
  await fc.assert(property, runs);
  expect([...seen].sort()).toEqual(["BAD_ARGUMENTS", "SCHEMA", "done"]);
});

const path = fc.constantFrom(
  ...["/", "/open", "/open/a", "/private", "/private/none", "/copse", "/copse/rules"],
  ...["/copse/history", "/copse/history/a", "/copse/history/open", "/copse/quota/private"],
);
const small = fc.integer({ min: 0, max: 12 });
const single = (op: fc.Arbitrary<string>): fc.Arbitrary<Message> =>
  fc.record(
    {
      op,
      path,
      since: small,
      until: fc.oneof(small, fc.constant(1e9)),
      scope: fc.constantFrom("node", "tree"),
      mode: fc.constant("recursive"),
      perm: fc.constantFrom(...all),
      acl: fc.constant([{ scheme: "world", id: "anyone", perms: all }]),
      contains: fc.constant("a"),
      identity: fc.constant("token a:b"),
      session: fc.constant("none"),
      data: fc
        .oneof(
          json,
          schema.map((one) => ({ schema: { ".": one } })),
        )
        .map((value) => JSON.stringify(value)),
      recursive: fc.boolean(),
      parents: fc.boolean(),
      version: fc.constantFrom(-1, 0, 7),
    },
    {
      requiredKeys: [
        "op",
        "path",
        "since",
        "until",
        "scope",
        "mode",
        "perm",
        "contains",
        "identity",
        "session",
      ],
    },
  );

it("[P3] no op of a stranger fails inside, changes a hidden znode, or reveals its name", async () => {
  const stranger = await connect("stranger");
  const hidden = (): Promise<unknown> =>
    admin
      .ask({
        op: "read",
        ops: ["/private/classified", "/copse/rules", "/copse/history/a"].map((at) => ({
          op: "get",
          path: at,
        })),
      })
      .then(({ results }) => results);
  const before = await hidden();
  const inner = fc.constantFrom("create", "set", "delete", "setAcl", "check", "get", "children");
  // The others end the connection, and `stranger.ts` tries them.
  for (const op of Object.keys(ops).filter((name) => !/^(connect|close|auth)$/.test(name))) {
    const parts = fc.array(single(inner), { maxLength: 2 });
    const property = fc.property(single(fc.constant(op)), parts, async (request, more) => {
      // `data` is a switch for these.
      const fields = /^(subscribe|history|restoreWatches)$/.test(op) ? { data: null } : {};
      // Reads do not keep a session, and only a silent client is asked for a ping (SPEC S8, S9).
      stranger.sendAll([{ op: "ping" }]);
      const { error } = await stranger.ask({ ...request, ops: more, ...fields });
      expect(error?.code).not.toBe("INTERNAL");
      expect(JSON.stringify(stranger.received.splice(0))).not.toContain("classified");
    });
    await fc.assert(property, { ...runs, numRuns: runs.numRuns / 10 });
  }
  expect(await hidden()).toEqual(before);
});

it("[M14] another client was served all the time, and the last policy survives a start", async () => {
  isOver = true;
  expect(await witnessing).toBeGreaterThan(10);
  await hub.process.kill9();
  hub = await serve(data, await freePort(), "--log-level", "error");
  // The port opens first. Thousands of policies in the log take seconds to apply.
  await until(async () => (await fetch(`${hub.page}/readyz`)).ok);
  admin = await connect("admin");
  const { error } = await admin.ask({ op: "set", path: "/a", data: "1" });
  expect([undefined, "SCHEMA"]).toContain(error?.code);
});
