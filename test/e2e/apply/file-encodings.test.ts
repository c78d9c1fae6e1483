/** The command reads files as Windows, spreadsheets, editors and formatters save them. */
// @module-tag full

import { generateKeyPairSync } from "node:crypto";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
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
const folder = temporaryFolder("brought");

beforeAll(async () => {
  hub = await serve(join(folder, "data"), await freePort());
});
afterAll(killAll);

const utf8Mark = (text: string): Buffer => Buffer.from(`\ufeff${text}`);
const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, "utf16le");
const windows1252 = (text: string): Buffer => Buffer.from(text, "latin1");
let files = 0;

function saved(bytes: Buffer | string): string {
  const file = join(folder, `file-${files++}`);
  writeFileSync(file, bytes);
  return file;
}

async function run(...args: string[]): Promise<{ code: number | null; out: string; err: string }> {
  const process = new Process(command, args);
  return { code: await process.exited, out: process.out, err: process.err };
}

describe("a file of --config", () => {
  const config = '{\r\n  "data": "data-café",\r\n  "listen": "127.0.0.1:0"\r\n}';

  it.each([
    ["UTF-8 with a byte-order mark", utf8Mark],
    ["UTF-16", utf16],
  ])("is read as %s", async (_, save) => {
    const cwd = join(folder, `cwd-${files++}`);
    mkdirSync(cwd);
    const served = new Process(command, ["serve", "--config", saved(save(config))], { cwd });
    await served.printed(/copse serves/);
    expect(readdirSync(cwd)).toEqual(["data-café"]);
    await served.kill9();
  });

  it("that is not Unicode is refused with the position", async () => {
    const cwd = join(folder, `cwd-${files++}`);
    mkdirSync(cwd);
    const args = ["serve", "--config", saved(windows1252(config))];
    const refused = new Process(command, args, { cwd });
    expect(await refused.exited).toBe(2);
    expect(refused.err).toContain("is not UTF-8 text (line 2, column");
    expect(readdirSync(cwd)).toEqual([]);
  });
});

describe("an identity file", () => {
  const identity = '{"anonymous":"follow"}';
  const check = (bytes: Buffer | string): ReturnType<typeof run> =>
    run("check-config", saved(JSON.stringify({ identity: saved(bytes) })));

  it("may name a file of keys with a byte-order mark", async () => {
    const { publicKey } = generateKeyPairSync("rsa", { modulusLength: 2_048 });
    const keys = [{ ...publicKey.export({ format: "jwk" }), kid: "one" }];
    const issuer = {
      name: "own",
      issuer: "https://issuer.example",
      audience: "copse",
      keys: { jwksFile: saved(utf8Mark(JSON.stringify({ keys }))) },
      algorithms: ["RS256"],
    };
    expect(await check(JSON.stringify({ issuers: [issuer] }))).toMatchObject({ code: 0, err: "" });
  });

  it("is read as UTF-8 with a byte-order mark, and as UTF-16", async () => {
    expect(await check(utf8Mark(identity))).toMatchObject({ code: 0, err: "" });
    expect(await check(utf16(identity))).toMatchObject({ code: 0, err: "" });
  });

  it("that is damaged or not Unicode is refused with the cause", async () => {
    expect((await check('{\n  "anonymous": follow\n}')).err).toContain("line 2, column 16");
    const admins = await check(windows1252('{"admins":["token corp:josé"]}'));
    expect([admins.code, admins.err]).toEqual([2, expect.stringContaining("is not UTF-8 text")]);
  });
});

describe("rules and cases", () => {
  const rules = '{"version":1,"otherwise":"allow","rules":[{"path":"/café","allow":[]}]}';

  it("are read as UTF-8 with a byte-order mark, and as UTF-16", async () => {
    for (const save of [utf8Mark, utf16]) {
      expect((await copse(hub.url, "rules", "set", saved(save(rules)))).code).toBe(0);
      expect((await copse(hub.url, "rules", "get")).out).toBe(`${rules}\n`);
    }
    expect((await copse(hub.url, "rules", "check", saved(utf16("[]")))).code).toBe(0);
    await copse(hub.url, "rules", "remove");
  });

  it("are refused with the position of an error", async () => {
    for (const [name, bytes, words] of [
      ["set", windows1252(rules), "is not UTF-8 text (line 1, column 56)"],
      ["set", Buffer.from('{\n  "version": 1,\n}'), "is not JSON: line 3, column 1"],
      ["check", Buffer.from("[\n  {]"), "is not JSON: line 2, column 4"],
    ] as const) {
      const { code, err } = await copse(hub.url, "rules", name, saved(bytes));
      expect([code, err]).toEqual([2, expect.stringContaining(words)]);
    }
  });
});

describe("an import", () => {
  it("reads an export that an editor or a formatter has saved", async () => {
    await copse(hub.url, "create", "/from/café", "data", "--parents");
    const lines = (await copse(hub.url, "export", "/from")).out;
    const array = JSON.parse((await copse(hub.url, "-o", "json", "export", "/from")).out);
    for (const [at, bytes] of [
      utf8Mark(lines.replaceAll("\n", "\r\n")),
      utf16(lines),
      Buffer.from(JSON.stringify(array, null, 2)),
    ].entries()) {
      const { code, err } = await copse(hub.url, "import", `/to-${at}`, "--file", saved(bytes));
      expect([code, err]).toEqual([0, expect.stringContaining("imported 2 znodes")]);
      expect((await copse(hub.url, "export", `/to-${at}`)).out).toBe(lines);
    }
    const { code, err } = await copseWith(
      "",
      hub.url,
      "import",
      "/to-x",
      "--file",
      saved(windows1252(lines)),
    );
    expect([code, err]).toEqual([2, expect.stringContaining("is not UTF-8 text (line 3")]);
  });
});
