/** OpenFeature's remote evaluation protocol, on both transports. */
import { request } from "node:http";
import { json } from "node:stream/consumers";
import { connect } from "@copse/client";
import type { ServerConfig } from "@copse/server";
import { pino } from "pino";
import { describe, expect, it, onTestFinished } from "vitest";
import { EvaluationQueue } from "../../packages/server/src/clients/ofrep/evaluation-queue.ts";
import { FlagTables } from "../../packages/server/src/clients/ofrep/flag-tables.ts";
import { UnsentAnswers } from "../../packages/server/src/clients/ofrep/unsent-answers.ts";
import { nativeUws, startHub } from "../support/hub.ts";
import { transports } from "../support/transports.ts";
import { asSuper, forVisitors } from "../support/visitors.ts";

const sides = { on: true, off: false };
const flags = {
  plain: "text",
  "a/b c": 1,
  half: { share: 50, ...sides, for: { plan: ["pro"], org: ["9007199254740993"] } },
  large: { variants: { large: 50 }, defaultVariant: "large", metadata: { team: "web", list: [] } },
  unchosen: { variants: { large: 50 }, defaultVariant: null, state: "ENABLED" },
  disabled: { share: 100, ...sides, state: "DISABLED" },
  invalid: { share: 110, ...sides },
};
const evaluate = "/ofrep/v1/evaluate/flags";
const ann = { targetingKey: "ann" };
const basic = (login: string) => ({ Authorization: `Basic ${btoa(login)}` });

describe.each(transports)("by %s", (transport) => {
  async function start(settings: Partial<ServerConfig> = {}) {
    const uws = transport === "uws" ? await nativeUws() : null;
    const hub = await startHub({ ...forVisitors, uws, ...settings });
    const admin = await connect(hub.url, asSuper);
    onTestFinished(() => admin.close().then(hub.destroy));
    await admin.create("/config/flags", JSON.stringify(flags), { parents: true });
    const origin = `http://127.0.0.1:${hub.port}`;
    const send = (path: string, body: string, headers = {}) =>
      fetch(origin + path, { method: "POST", body, headers });
    const post = (path: string, context: unknown = ann, headers = {}) =>
      send(path, JSON.stringify({ context }), headers);
    const told = async (asked: Promise<Response>) => [
      (await asked).status,
      await (await asked).json(),
    ];
    return { hub, admin, origin, send, post, told };
  }
  const failed = (errorCode: string) => expect.objectContaining({ errorCode });

  it("[N19] evaluates one flag", async () => {
    const { post, told } = await start();
    const of = (key: string, context: object = ann) =>
      told(post(`${evaluate}/${encodeURIComponent(key)}`, context));
    const variant = "";
    expect(await of("a/b c")).toEqual([200, { key: "a/b c", value: 1, reason: "STATIC", variant }]);
    expect(await of("half", { plan: "pro" })).toEqual([
      200,
      { key: "half", value: true, reason: "TARGETING_MATCH", variant: "on" },
    ]);
    expect(await of("large")).toEqual([
      200,
      { key: "large", value: 50, reason: "STATIC", variant: "large", metadata: { team: "web" } },
    ]);
    expect(await of("disabled")).toEqual([200, { key: "disabled", reason: "DISABLED", variant }]);
    expect(await of("unchosen")).toEqual([200, { key: "unchosen", reason: "STATIC", variant }]);
    expect(await of("invalid")).toEqual([400, failed("PARSE_ERROR")]);
    expect(await of("toString")).toEqual([404, failed("FLAG_NOT_FOUND")]);
    for (const targetingKey of [undefined, "", " ", null, false, {}])
      expect(await of("half", { targetingKey })).toEqual([400, failed("TARGETING_KEY_MISSING")]);
  });

  it("[N19] compares every digit of a long number", async () => {
    const { send } = await start();
    const reasonFor = async (org: string) =>
      (await (await send(`${evaluate}/half`, `{"context":{"targetingKey":7,"org":${org}}}`)).json())
        .reason;
    expect(await reasonFor("9007199254740993")).toBe("TARGETING_MATCH");
    expect(await reasonFor("9007199254740995")).toBe("SPLIT");
  });

  it("[N19] the base names the znode, whose present version counts", async () => {
    const { admin, post, told } = await start();
    const other = () => told(post(`/v1/flags/shop/my%20flags/${evaluate}/a`));
    expect(await other()).toEqual([404, failed("FLAG_NOT_FOUND")]);
    await admin.create("/shop/my flags", '{"a":1}', { parents: true });
    expect(await other()).toMatchObject([200, { value: 1 }]);
    await admin.set("/shop/my flags", '{"a":');
    expect(await other()).toEqual([400, failed("PARSE_ERROR")]);
    for (const base of ["/", "/v1"])
      expect((await post(`${base}${evaluate}/plain`)).status).toBe(200);
    for (const path of ["/a//b", "/%", "/copse/rules"])
      expect(await told(post(`/v1/flags${path}${evaluate}`))).toEqual([400, failed("GENERAL")]);
  });

  it("[N20] evaluates all flags, and an invalid flag fails alone", async () => {
    const { admin, post } = await start();
    const levels = { nested: 1_000, deep: 1_100, deepest: 50_000 };
    const lists = Object.entries(levels).map(
      ([key, count]) => `"${key}":${"[".repeat(count)}${"]".repeat(count)}`,
    );
    await admin.set("/config/flags", `${JSON.stringify(flags).slice(0, -1)},${lists}}`);
    const each = Object.keys({ ...flags, ...levels }).map(async (key) =>
      (await post(`${evaluate}/${encodeURIComponent(key)}`)).json(),
    );
    const all = (await (await post(evaluate)).json()).flags as Record<string, unknown>[];
    expect(JSON.stringify(all)).toBe(JSON.stringify(await Promise.all(each)));
    expect(all.filter((one) => "errorCode" in one).map(({ key }) => key)).toEqual([
      "invalid",
      "deep",
      "deepest",
    ]);
  });

  it("[N20] gives each context its own answer, whichever came before", async () => {
    const { admin, post } = await start();
    const more = { ...flags, größe: { share: 100, on: "😀", off: "", for: { plan: ["pro"] } } };
    await admin.set("/config/flags", JSON.stringify(more));
    const pro = { ...ann, plan: "pro" };
    for (const context of [ann, ann, pro, {}, { targetingKey: "bob" }, pro, ann]) {
      const each = Object.keys(more).map(async (key) =>
        (await post(`${evaluate}/${encodeURIComponent(key)}`, context)).json(),
      );
      expect((await (await post(evaluate, context)).json()).flags).toEqual(await Promise.all(each));
    }
  });

  it("[N20] answers 304 until the flags or the context change", async () => {
    const { admin, post } = await start();
    const known = { "If-None-Match": (await post(evaluate)).headers.get("etag")! };
    expect((await post(evaluate, ann, known)).status).toBe(304);
    expect((await post(evaluate, { ...ann, plan: "pro" }, known)).status).toBe(200);
    await admin.set("/config/flags", "{}");
    expect((await (await post(evaluate, ann, known)).json()).flags).toEqual([]);
  });

  it("[N21] the stream tells of each change, and begins with an event", async () => {
    const { admin, origin, post } = await start();
    const [{ endpoint }] = (await (await post(evaluate)).json()).eventStreams;
    const answer = await fetch(origin + endpoint.requestUri);
    const events = answer.body!.pipeThrough(new TextDecoderStream()).getReader();
    const next = async () => JSON.parse(/^data: (.*)/m.exec((await events.read()).value!)![1]!);
    expect(await next()).toMatchObject({ type: "refetchEvaluation" });
    const stat = await admin.set("/config/flags", "{}");
    expect(await next()).toEqual({ type: "refetchEvaluation", etag: `${stat.mzxid}` });
    await admin.delete("/config/flags");
    const { etag } = await next();
    expect((await (await post(`${evaluate}?flagConfigEtag=${etag}`)).json()).flags).toEqual([]);
    await events.cancel();
  });

  it("[N21] [N22] private flags need the right to read, and have no stream", {
    tags: "ci",
  }, async () => {
    const { hub, admin, origin, post } = await start();
    // The first request makes the member keep the flags.
    expect((await post(evaluate)).status).toBe(200);
    const auth = () => [{ scheme: "digest", credential: "ann:secret" }];
    const reader = await connect(hub.url, { auth, readOnly: true });
    const [own] = (await reader.whoami()).filter(({ scheme }) => scheme === "digest");
    await reader.close();
    await admin.setAcl("/config/flags", [{ ...own!, perms: ["read"] }]);
    const refused = await post(`${evaluate}/plain`);
    expect([refused.status, refused.headers.get("www-authenticate")]).toEqual([
      401,
      'Bearer realm="copse"',
    ]);
    expect((await post(`${evaluate}/plain`, ann, basic("bob:secret"))).status).toBe(403);
    expect((await post(`${evaluate}/plain`, ann, { Authorization: "Bearer a.b.c" })).status).toBe(
      401,
    );
    expect(Object.keys(await (await post(evaluate, ann, basic("ann:secret"))).json())).toEqual([
      "flags",
    ]);
    expect((await fetch(`${origin}/ofrep/v1/events`)).status).toBe(403);
  });

  it("[N22] accepts only known origins, hosts and methods", async () => {
    const { hub, origin, post } = await start({ origins: ["https://app.example.com"] });
    const Origin = "https://app.example.com";
    const { headers } = await fetch(origin + evaluate, { method: "OPTIONS", headers: { Origin } });
    expect(headers.get("access-control-allow-methods")).toContain("POST");
    expect(
      (await post(evaluate, ann, { Origin })).headers.get("access-control-expose-headers"),
    ).toContain("ETag");
    expect((await post(evaluate, ann, { Origin: "https://other.example.com" })).status).toBe(403);
    expect((await fetch(origin + evaluate)).status).toBe(405);
    const target = { host: "127.0.0.1", port: hub.port, path: evaluate, method: "POST" };
    const status = await new Promise((resolve) =>
      request({ ...target, headers: { Host: "other.example.com" } }, (answer) =>
        resolve(answer.resume().statusCode),
      ).end(),
    );
    expect(status).toBe(421);
  });

  it("[N23] refuses an invalid or long context, and neither repeats nor logs it", async () => {
    const logged: string[] = [];
    const logger = pino({ level: "trace" }, { write: (line) => void logged.push(line) });
    const { hub, send, told } = await start({ logger });
    const long = (key: string, units: number) =>
      JSON.stringify({ context: { [key]: "hunter2".padEnd(units) } });
    const bodies = ["hunter2", '{"targetingKey":"hunter2"}', '{"context":["hunter2"]}'];
    for (const body of [...bodies, long("targetingKey", 1_025), long("name", 16_384)]) {
      const answer = await told(send(evaluate, body));
      expect(answer).toEqual([400, failed("INVALID_CONTEXT")]);
      expect(JSON.stringify(answer)).not.toContain("hunter2");
    }
    for (const body of ["", "{}", long("targetingKey", 1_024), long("name", 16_000)])
      expect((await send(evaluate, body)).status).toBe(200);
    const unfinished = request({
      host: "127.0.0.1",
      port: hub.port,
      path: evaluate,
      method: "POST",
    });
    unfinished.write(" ".repeat(20_000));
    expect(
      await new Promise((resolve) => unfinished.on("response", (answer) => resolve(json(answer)))),
    ).toEqual(failed("INVALID_CONTEXT"));
    unfinished.destroy();
    expect(logged.join()).not.toContain("hunter2");
  });
});

it("[N22] parses each version once, and drops the oldest flags beyond 64 MiB", () => {
  const tables = new FlagTables();
  const stat = { mzxid: 1, mtime: 1 } as Parameters<FlagTables["find"]>[1];
  const data = JSON.stringify({ a: "a".repeat(1_000_000) });
  const first = tables.findOrMake("/first", stat, data);
  expect(tables.findOrMake("/first", stat, data)).toBe(first);
  for (const name of "abcde") tables.findOrMake(`/${name}`, stat, data);
  expect([tables.find("/first", stat), tables.find("/e", stat)]).toEqual([
    undefined,
    expect.anything(),
  ]);
});

describe("[N23] the queue of evaluations", () => {
  function start() {
    const state = { now: 0, turns: [] as (() => void)[], done: [] as string[] };
    const queue = new EvaluationQueue({
      now: () => state.now,
      afterTurn: (run) => state.turns.push(run),
    });
    function* steps(name: string, ms: number): Generator<void> {
      for (let left = ms; left > 0; left--) yield void state.now++;
      state.done.push(name);
    }
    return { state, run: (address: string, ms: number) => queue.run(address, steps(address, ms)) };
  }

  it("takes one slice in each turn, and lets addresses alternate", () => {
    const { state, run } = start();
    for (const address of ["192.0.2.1", "192.0.2.1", "192.0.2.1", "192.0.2.2"]) run(address, 10);
    const slices = [state.now];
    for (let turn = state.turns.shift(); turn !== undefined; turn = state.turns.shift()) {
      const before = state.now;
      turn();
      slices.push(state.now - before);
    }
    expect(Math.max(...slices)).toBe(4);
    expect(state.done).toEqual(["192.0.2.1", "192.0.2.2", "192.0.2.1", "192.0.2.1"]);
  });

  it("refuses only an address with many waiting evaluations", () => {
    const { run } = start();
    const queued = Array.from({ length: 1_100 }, () => run("192.0.2.1", 10));
    expect(queued.indexOf(null)).toBe(1_024);
    expect(run("192.0.2.2", 10)).not.toBeNull();
  });
});

it("[N23] unsent answers hold up only the address that doesn't read them", () => {
  const unsent = new UnsentAnswers();
  unsent.count("192.0.2.1", 70_000_000);
  unsent.count("192.0.2.2", 1_000);
  expect([unsent.isOver("192.0.2.1"), unsent.isOver("192.0.2.2")]).toEqual([true, false]);
  unsent.count("192.0.2.1", -10_000_000);
  expect(unsent.isOver("192.0.2.1")).toBe(false);
});
