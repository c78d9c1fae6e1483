/**
 * The command accepts paths, times, URLs and values as people type and pipe them, and warns of
 * mistakes.
 */
// @module-tag full

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect, defineNode } from "@copse/client";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  copseWith,
  freePort,
  killAll,
  Process,
  type ServedHub,
  serve,
} from "../../support/processes.ts";

let hub: ServedHub;
const folder = temporaryFolder("typed");

beforeAll(async () => {
  hub = await serve(join(folder, "data"), await freePort());
});
afterAll(killAll);

describe("a value", () => {
  it("is written to a file unchanged, and can be read back", async () => {
    const file = join(folder, "value");
    for (const bytes of [
      Buffer.from("no end of line"),
      Buffer.from([0xff, 0xfe, 0]),
      Buffer.from(""),
    ]) {
      writeFileSync(file, bytes);
      await copse(hub.url, "set", "/exact", "--create", "--force", "--file", file);
      writeFileSync(file, "other");
      expect((await copse(hub.url, "get", "/exact", "--file", file)).out).toBe("");
      expect(readFileSync(file)).toEqual(bytes);
    }
  });

  it("of JSON is stored without a byte-order mark, and read with one", async () => {
    const file = join(folder, "marked");
    for (const encoding of ["utf8", "utf16le"] as const) {
      writeFileSync(file, Buffer.from('\ufeff{"a":1}', encoding));
      const { err } = await copse(hub.url, "set", "/marked", "--create", "--file", file);
      expect(err).toContain("without its byte-order mark; --exact");
      expect((await copse(hub.url, "get", "/marked")).out).toBe('{"a":1}\n');
    }
    const client = await connect(hub.url);
    await copse(hub.url, "create", "/marked/exact", "--file", file, "--exact");
    expect((await client.get("/marked/exact")).bytes).toEqual(new Uint8Array(readFileSync(file)));
    await client.set("/marked", '\ufeff{"a":2}');
    expect((await client.get(defineNode<{ a: number }>("/marked"))).value).toEqual({ a: 2 });
    await client.close();
    // The mark of other text is part of the user's data.
    writeFileSync(file, "\ufefftext");
    await copse(hub.url, "set", "/marked", "--file", file, "--force");
    expect((await copse(hub.url, "get", "/marked")).out).toBe("\ufefftext\n");
  });

  it("that empties a znode, or replaces JSON with other text, needs --force", async () => {
    await copse(hub.url, "set", "/config", '{"a":1}', "--create");
    const text = await copse(hub.url, "set", "/config", "{a:1}");
    expect(text).toMatchObject({ code: 1, err: expect.stringContaining("/config holds JSON") });
    const empty = await copseWith("", hub.url, "set", "/config", "-");
    expect(empty).toMatchObject({ code: 1, err: expect.stringContaining("new value is empty") });
    const forced = await copse(hub.url, "set", "/config", "", "--force");
    expect(forced.out).toBe("/config has version 1\n");
    for (const value of ["", "text", "more text", '{"a":1}', "5"])
      expect((await copse(hub.url, "set", "/config", value)).err).toBe("");
  });
});

describe("a path", () => {
  it("is the same with and without slashes at its ends", async () => {
    await copse(hub.url, "create", "typed/path", "x", "--parents");
    for (const path of ["typed/path", "/typed/path/", "/typed/path"])
      expect((await copse(hub.url, "get", path)).out).toBe("x\n");
    expect((await copse(hub.url, "ls", "typed")).out).toBe("path\n");
    expect((await copse(hub.url, "ls", "/")).out).toContain("typed\n");
  });
});

describe("a time", () => {
  it("is milliseconds, or has a unit, in flags and in files", async () => {
    const ttl = async (...flags: string[]): Promise<unknown> => {
      const { out } = await copse(
        hub.url,
        "-o",
        "json",
        "create",
        "/ttl-",
        "--sequential",
        ...flags,
      );
      return JSON.parse(out).stat?.ttl;
    };
    expect(await ttl("--ttl", "1500ms")).toBe(1_500);
    expect(await ttl("--ttl", "1.5h", "--timeout", "5s")).toBe(5_400_000);
    expect(await copse(hub.url, "--timeout", "soon", "ls")).toMatchObject({
      code: 2,
      err: expect.stringContaining("or a time such as 5s"),
    });
    const file = join(folder, "config.json");
    const config = {
      data: join(folder, "timed"),
      listen: `127.0.0.1:${await freePort()}`,
      timeoutMsMax: "1m",
      budgets: { stallMs: "45s" },
    };
    writeFileSync(file, JSON.stringify(config));
    const served = new Process(command, ["serve", "--config", file]);
    const [, port] = await served.printed(/copse serves ws:\S+:(\d+)/);
    const client = await connect(`ws://127.0.0.1:${port}`, { sessionTimeoutMs: 300_000 });
    expect(client.sessionTimeoutMs).toBe(60_000);
    await client.close();
    const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    expect(metrics).toContain('copse_budget{budget="stallMs"} 45000');
    writeFileSync(file, JSON.stringify({ ...config, reapMs: "soon" }));
    const wrong = new Process(command, ["check-config", file]);
    expect(await wrong.exited).toBe(2);
    expect(wrong.err).toContain("reapMs: must be milliseconds, or a time such as 5s");
  });
});

describe("a command under a lock", () => {
  it("may be copse itself, with the credentials of the lock's holder", async () => {
    const inner = [process.execPath, command, "set", "/under", "x", "--create"];
    const outer = await copse(
      hub.url,
      "lock",
      "/locks/a",
      "--",
      "env",
      `COPSE_URL=${hub.url}`,
      ...inner,
    );
    expect(outer).toMatchObject({ code: 0, out: "/under has version 0\n" });
  });
});

describe("a missing or wrong value", () => {
  it.each(["COPSE_URL", "COPSE_TOKEN", "COPSE_AUTH", "COPSE_SUPER", "COPSE_TOKEN_FILE"])(
    "is named if %s is empty",
    async (name) => {
      const env = { ...process.env, COPSE_URL: hub.url, [name]: "" };
      const asked = new Process(command, ["ls"], { env });
      expect(await asked.exited).toBe(2);
      expect(asked.err).toContain(`${name}, is empty: give a value, or leave it out`);
    },
  );

  it.each([
    [undefined, "undefined"],
    ["", '""'],
    ["127.0.0.1:7181", '"127.0.0.1:7181"'],
    ["localhost:7181", '"localhost:7181"'],
    [["ws://a", null], "null"],
    [[], "an empty list"],
  ])("is named if connect is given %j", async (urls, named) => {
    await expect(connect(urls as string)).rejects.toThrow(
      `connect needs URLs such as "ws://127.0.0.1:7181", but got ${named}`,
    );
  });

  it("does not include URLs with commas between them", async () => {
    const client = await connect(`${hub.url}, ${hub.url}/`);
    expect(client.state).toBe("connected");
    await client.close();
  });

  it("shows its error code once, also if one error wraps another", async () => {
    const client = await connect(hub.url);
    const error = await client.get("/none").catch((reason: unknown) => reason as Error);
    await client.close();
    const { CopseError } = await import("@copse/client");
    expect((error as Error).message).toBe("NO_NODE: the znode does not exist (/none)");
    expect(new CopseError("NO_NODE", (error as Error).message, { path: "/none" }).message).toBe(
      "NO_NODE: the znode does not exist (/none)",
    );
    const { err } = await copse(hub.url, "-o", "json", "get", "/none");
    expect(JSON.parse(err)).toEqual({
      error: { code: "NO_NODE", path: "/none", message: "the znode does not exist (/none)" },
    });
  });
});
