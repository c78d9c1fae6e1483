/** `copse set --merge` changes the keys that it names, and loses no write of another client. */
// @module-tag ci

import { once } from "node:events";
import { writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { command, copse, copseWith, Process } from "../../support/processes.ts";

const rolloutFlags = ["--rollout", "--min", "0", "--hold", "1ms", "--steps", "50"];
let hub: Hub;
let other: Copse;
let made = 0;

beforeAll(async () => {
  hub = await startHub();
  other = await connect(hub.url);
});
afterAll(async () => {
  await other.close();
  await hub.destroy();
});

async function stored(data: string | Uint8Array | null): Promise<string> {
  return (await other.create(`/value-${made++}`, data)).path;
}
const dataAt = async (path: string): Promise<string | null> => (await other.get(path)).data;
const merge = (...args: string[]): ReturnType<typeof copse> =>
  copse(hub.url, "set", "--merge", ...args);

/** Returns the URL of a proxy that runs `rival` ahead of the command's first writes. */
async function raced(rival: () => Promise<unknown>, times = 1): Promise<string> {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  server.on("connection", (near) => {
    const far = new WebSocket(hub.url, near.protocol || undefined);
    let sent: Promise<unknown> = once(far, "open");
    near.on("message", (frame) => {
      const isRaced = /"op":"(set|create|rollout)"/.test(String(frame)) && times-- > 0;
      sent = sent.then(() => isRaced && rival()).then(() => far.send(String(frame)));
    });
    far.on("message", (frame) => near.send(String(frame)));
    near.on("close", () => far.close());
    far.on("close", () => near.close());
  });
  await once(server, "listening");
  onTestFinished(() => server.close());
  return `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

describe("a feature flag", () => {
  const share = '{"banner":{"share":50,"on":{"text":"Sale"},"off":null}}';
  const variants = '{"banner":{"variants":{"on":true,"off":false},"defaultVariant":"off"}}';

  it.each([
    [share, '{"share":0,"on":{"text":"Sale"},"off":null}', 'null deletes its "off"'],
    ["{}", '{"share":5,"on":null,"off":1}', 'null deletes its "on"'],
    [variants, '{"defaultVariant":null}', 'null deletes its "defaultVariant"'],
    [share, '{"text":"Sale"}', "keep its share"],
    [share, '{"text":"Sale"}', '"share":0,"for":null'],
    [share, '{"text":"Sale","description":"for all"}', "keep its share"],
    [variants, '{"share":50,"on":true,"off":false}', "keep its variants"],
  ])("in %s needs --force for %s", async (before, flag, words) => {
    const path = await stored(before);
    const { code, out, err } = await merge(path, `{"banner":${flag}}`);
    expect([code, out]).toEqual([1, ""]);
    expect(err).toMatch(new RegExp(`the flag "banner" .*${words}`));
    expect((await merge(path, `{"banner":${flag}}`, "--force")).out).toContain("has version 1");
  });

  it.each([
    [share, '{"share":0}', '{"share":0,"on":{"text":"Sale"},"off":null}'],
    [share, '{"share":100,"on":{"text":"New"}}', '{"share":100,"on":{"text":"New"},"off":null}'],
    [share, '{"share":null,"on":null,"off":null,"text":"Sale"}', '{"text":"Sale"}'],
    [share, "true", "true"],
    ['{"banner":{"share":5,"off":1}}', '{"off":null}', '{"share":5}'],
  ])("in %s accepts %s", async (before, flag, after) => {
    const path = await stored(before);
    expect((await merge(path, `{"banner":${flag}}`)).err).toBe("");
    expect(await dataAt(path)).toBe(`{"banner":${after}}`);
  });
});

it("changes one key, with its reason in the history, and under the hub's schema", async () => {
  const path = await stored('{\n  "id": 9007199254740993,\n  "on": false\n}');
  const schema = { required: ["id"], properties: { on: { type: "boolean" } } };
  await other.create(`/copse/history${path}`, JSON.stringify({ schema: { ".": schema } }), {
    parents: true,
  });
  expect(await merge(path, '{"on":true}', "--why", "it works")).toEqual({
    code: 0,
    out: `${path} has version 1\n`,
    err: "",
  });
  expect((await copse(hub.url, "history", path)).out).toContain("it works");
  expect(await merge(path, '{"id":null}')).toMatchObject({
    code: 1,
    err: expect.stringContaining("SCHEMA"),
  });
  expect(await dataAt(path)).toBe('{\n  "id": 9007199254740993,\n  "on": true\n}');
});

it("twenty concurrent merges lose no key, also if they create the znode", async () => {
  const keys = Array.from({ length: 20 }, (_, at) => `flag-${at}`);
  const runs = keys.map((key) => merge("/many/flags", JSON.stringify({ [key]: true }), "--create"));
  expect((await Promise.all(runs)).map(({ code }) => code)).toEqual(keys.map(() => 0));
  expect(Object.keys(JSON.parse((await dataAt("/many/flags"))!)).sort()).toEqual(keys.sort());
});

describe.each([[[]], [rolloutFlags]])("with the flags %j", (flags) => {
  const run = (url: string, ...args: string[]): ReturnType<typeof copse> =>
    copse(url, "set", "--merge", ...args, ...flags);

  it("it retries after the write of another client", async () => {
    const path = await stored('{"a":1}');
    const url = await raced(() => other.set(path, '{"a":1,"b":2}'));
    expect((await run(url, path, '{"c":3}')).code).toBe(0);
    expect(await dataAt(path)).toBe('{"a":1,"b":2,"c":3}');
  });

  it("it merges into the znode that another client has created first", async () => {
    const path = `/value-${made++}`;
    const url = await raced(() => other.create(path, '{"b":2}'));
    expect((await run(url, path, '{"c":3}', "--create")).code).toBe(0);
    expect(await dataAt(path)).toBe('{"b":2,"c":3}');
  });

  it("it doesn't retry with --version", async () => {
    const path = await stored('{"a":1}');
    const url = await raced(() => other.set(path, '{"b":2}'));
    const { code, err } = await run(url, path, '{"c":3}', "--version", "0");
    expect([code, err]).toEqual([4, expect.stringContaining("BAD_VERSION")]);
    expect(await dataAt(path)).toBe('{"b":2}');
  });

  it("it doesn't write to a znode that was created again with the same version", async () => {
    const path = await stored('{"a":1}');
    const url = await raced(() => other.delete(path).then(() => other.create(path, '{"b":2}')));
    const { code, err } = await run(url, path, '{"c":3}', "--create");
    expect([code, err]).toEqual([4, expect.stringContaining("created again")]);
    expect(await dataAt(path)).toBe('{"b":2}');
  });
});

it("never applies the patch to another version than that of --version", async () => {
  const path = await stored('{"a":1}');
  const url = await raced(() => other.set(path, '{"b":2}'));
  expect((await copse(url, "set", "--merge", path, '{"c":3}', "--version", "1")).code).toBe(4);
  expect((await merge(path, '{"c":3}', "--version", "0")).code).toBe(0);
  expect(await dataAt(path)).toBe('{"a":1,"c":3}');
});

it("gives up if another client is always faster", { tags: "full" }, async () => {
  const path = await stored("{}");
  const url = await raced(() => other.set(path, "{}"), Number.POSITIVE_INFINITY);
  const { code, err } = await copse(url, "set", "--merge", path, '{"c":3}');
  expect([code, err]).toEqual([4, expect.stringContaining("all 100 attempts")]);
});

it("creates a missing znode only with --create, and without the nulls", async () => {
  const { code, err } = await merge("/new/flags", '{"a":1,"b":null}');
  expect([code, err]).toEqual([3, expect.stringContaining("--create")]);
  expect((await merge("/new/flags", '{"a":1,"b":null}', "--create")).code).toBe(0);
  expect(await dataAt("/new/flags")).toBe('{"a":1}');
});

it.each([
  ["[1]", "{}", 1, "the stored value is an array"],
  [null, "{}", 1, "the stored value is empty"],
  [Uint8Array.of(255), "{}", 1, "the stored value is not UTF-8"],
  ["{}", "null", 2, "the patch is null"],
  ["{}", "{a:1}", 2, "the patch is not JSON: line 1, column 2"],
])("refuses the value %j with the patch %s", async (data, patch, code, cause) => {
  const path = await stored(data);
  expect(await merge(path, patch)).toEqual({ code, out: "", err: expect.stringContaining(cause) });
  expect((await other.exists(path))?.version).toBe(0);
});

describe("a patch file", () => {
  const text = '{\r\n\t"city": "Zürich"\r\n}\r\n';
  const file = join(temporaryFolder("merge"), "patch.json");

  it.each([
    ["UTF-8 with a byte-order mark", Buffer.from(`\ufeff${text}`)],
    ["UTF-16", Buffer.from(`\ufeff${text}`, "utf16le")],
    ["big-endian UTF-16", Buffer.from(`\ufeff${text}`, "utf16le").swap16()],
  ])("may be %s with Windows' line ends", async (_, bytes) => {
    const path = await stored('{"a":1}');
    writeFileSync(file, bytes);
    expect(await merge(path, "--file", file)).toMatchObject({ code: 0, err: "" });
    expect(await dataAt(path)).toBe('{"a":1,"city":"Zürich"}');
  });

  it("may be standard input", async () => {
    const path = await stored('{"a":1}');
    expect((await copseWith(text, hub.url, "set", "--merge", path, "-")).code).toBe(0);
    expect(await dataAt(path)).toBe('{"a":1,"city":"Zürich"}');
  });

  it("is refused in Latin-1, and with --exact", async () => {
    writeFileSync(file, text, "latin1");
    const { code, err } = await merge("/", "--file", file);
    expect([code, err]).toEqual([2, expect.stringContaining(`${file} is not UTF-8 text (line 2`)]);
    expect((await merge("/", "{}", "--exact")).err).toContain("cannot be used with");
  });
});

describe("set without --merge", () => {
  async function inTerminal(...args: string[]): Promise<string> {
    mayUse("a terminal", ["script", "bsdutils"]);
    const words = [process.execPath, command, "--url", hub.url, "--timeout", "30s", "set", ...args];
    const line = words.map((word) => `'${word}'`).join(" ");
    const run = new Process("script", ["-qec", line, "/dev/null"]);
    expect(await run.exited).toBe(0);
    return run.out;
  }

  it.each([[[]], [rolloutFlags]])("%j names the removed keys in a terminal", async (flags) => {
    const path = await stored(JSON.stringify({ a: 1, b: 2, "\u009b2J": 3 }));
    expect(await inTerminal(path, '{"a":2}', ...flags)).toContain(
      `warning: this has removed "b", "\\u009b2J" from ${path}; set --merge`,
    );
  });

  it("says nothing if no key is removed, to a script, or without the permission to read", async () => {
    const path = await stored('{"a":1}');
    expect(await inTerminal(path, '{"a":2,"b":2}')).not.toContain("warning");
    expect(await copse(hub.url, "set", path, '{"c":3}')).toMatchObject({ code: 0, err: "" });
    await other.setAcl(path, [{ perms: ["write"], scheme: "world", id: "anyone" }]);
    expect(await inTerminal(path, "{}")).toBe(`${path} has version 3\r\n`);
    expect((await merge(path, "{}")).code).toBe(6);
  });
});
