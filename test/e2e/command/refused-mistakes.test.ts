/** The command refuses what it knows is wrong, and accepts the nearest healthy input. */
// @module-tag ci

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { restore } from "@copse/client/history";
import { lock } from "@copse/recipes/lock";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { withEnoughTime } from "../../support/enough-time.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { command, copse, killAll, Process } from "../../support/processes.ts";
import { sampled } from "../../support/sizes.ts";
import { inTerminal } from "../../support/terminal.ts";

let hub: Hub;
let client: Copse;
const run = (line: string, ...more: string[]) => copse(hub.url, ...line.split(" "), ...more);
const exists = async (path: string) => (await client.exists(path)) !== null;

function folderWith(name: string, text: string): string {
  const folder = temporaryFolder("mistake");
  writeFileSync(join(folder, name), text);
  return folder;
}

beforeAll(async () => {
  hub = await startHub();
  client = await connect(hub.url);
  await run("history on /kept");
});
afterAll(async () => {
  await client.close();
  await hub.destroy();
  killAll();
});

it.each([
  [
    "a.json",
    '{"a":1,\n"a":2}',
    /a\.json: line 2: the key a occurs twice/,
    '{"a":{"a":1},"//":1,"//":2}',
  ],
  ["a.yaml", "maintenance: off", /a\.yaml: line 1.*write false, or "off"/, "on: false"],
  ["a.yaml", "zip: 01234", /line 1.*"01234"/, "price: 1.10"],
  ["a.yaml", "commit: 7041e25", /line 1.*"7041e25"/, "most: 1e6"],
  ["a.yaml", "phone: +4930123456", /"\+4930123456"/, "offset: +2"],
  ["a.yaml", "colour: #ff8800", /write "#ff8800"/, "colour: # none yet"],
  ["a.yaml", "", /write \{\} or null/, "null"],
  ["a.env", "COLOUR=#ff8800", /line 1.*COLOUR='…'/, "COLOUR='#ff8800' # orange"],
  ["a.env", "A=1\nwords", /line 2: write NAME=VALUE/, "A=1\n# words"],
  ["a.env", 'A="open', /never closed/, 'A="one\ntwo"'],
])("check refuses %s with %j", async (name, text, message, healthy) => {
  const err = expect.stringMatching(message);
  expect(await run("check", folderWith(name, text))).toMatchObject({ code: 2, err });
  expect(await run("check", folderWith(name, healthy))).toMatchObject({ code: 0, err: "" });
});

it.each([
  ["a.json", "16777216 bytes", () => `"${"x".repeat(50e6)}"`],
  ["a.yaml", "4194304 characters", () => "- 1\n".repeat(2e6)],
  ["a.json", "500 levels", () => "[".repeat(10_000) + "]".repeat(10_000)],
  ["a.yaml", "500 levels", () => `${"- ".repeat(10_000)}1`],
])("check refuses %s over the limit of %s", async (name, limit, textOf) => {
  const err = expect.stringMatching(`${name}.*${limit}`);
  expect(await run("check", folderWith(name, textOf()))).toMatchObject({ code: 2, err });
});

it("--strict fails for a warning", async () => {
  const folder = temporaryFolder("latin");
  writeFileSync(join(folder, "a.conf"), Buffer.from("Grüße\n", "latin1"));
  for (const line of ["check", "apply --to /strict"]) {
    expect((await run(`${line} --strict`, folder)).code).toBe(1);
    expect((await run(line, folder)).code).toBe(0);
  }
});

it("export --dir keeps comments and merges after a change below an anchor", async () => {
  const text = "# top\nbase: &b\n  a: 1 # why\n  b: 1\nlive:\n  <<: *b\n  c: 1 # own\n";
  const folder = folderWith("web.yaml", text);
  await client.create("/anchor/web", '{"base":{"a":2,"b":1},"live":{"a":1,"b":1,"c":1}}', {
    parents: true,
  });
  await run("export /anchor --force --dir", folder);
  expect(readFileSync(join(folder, "web.yaml"), "utf8")).toBe(
    `${text.replace("a: 1", "a: 2")}  a: 1\n`,
  );
});

it.each(["rm -r /tenants/", "set /tenants/ 1", "create /tenants/new/", "history off /tenants/"])(
  "%s is refused",
  async (line) => {
    await run("set /tenants/a 1 --create");
    expect(await run(line)).toMatchObject({ code: 2, err: expect.stringContaining("ends with /") });
    expect((await run("ls /tenants/")).out).toBe("a\n");
  },
);

it("rm -r of the root, as from /$ID, deletes nothing", async () => {
  await run("set /stays 1 --create");
  expect([(await run("rm -r / --force")).code, await exists("/stays")]).toEqual([2, true]);
});

it("rm -r of a held lock needs --force", async () => {
  await lock(client, "/held/lock");
  expect((await run("rm -r /held")).code).toBe(4);
  expect((await run("rm -r /held --force")).code).toBe(0);
});

it("the advice about a held lock quotes its path", async () => {
  await lock(client, "/a b");
  expect((await run("lock --wait 0", "/a b", "--", "true")).err).toContain("copse locks '/a b'");
});

it("restore of a deleted folder needs --tree", async () => {
  const { stat } = await client.create("/kept/folder/a", "1", { parents: true });
  await client.delete("/kept/folder", { recursive: true });
  const line = `restore /kept/folder --at ${stat.mzxid}`;
  expect(await run(line)).toMatchObject({ code: 2, err: expect.stringContaining("--tree") });
  await run(`${line} --tree`);
  expect(await exists("/kept/folder/a")).toBe(true);
});

it("diff prints one changed flag of 2 000 with a little context", async () => {
  const flags = (on: number) =>
    JSON.stringify(
      Object.fromEntries(Array.from({ length: 2e3 }, (_, at) => [`f${at}`, at === on])),
    );
  await client.create("/kept/flags", flags(-1), { parents: true });
  await client.set("/kept/flags", flags(900));
  expect((await run("diff /kept/flags")).out.trimEnd().split("\n")).toHaveLength(12);
});

it("a program under a lock keeps its COPSE_TOKEN", async () => {
  const env = { ...process.env, COPSE_URL: hub.url };
  const words = ["lock", "/token", "--", "sh", "-c", 'echo "[$COPSE_TOKEN] $COPSE_FENCING_TOKEN"'];
  const held = new Process(process.execPath, [command, ...words], { env });
  await held.exited;
  expect(held.out).toMatch(/^\[\] \d+\n$/);
});

describe("in a terminal", () => {
  const typed = (line: string) => inTerminal(["--url", hub.url, ...line.split(" ")]);
  async function answered(line: string, question: RegExp, answer: string) {
    const asking = typed(line);
    await asking.printed(question);
    asking.child.stdin!.write(`${answer}\n`);
    return asking.exited;
  }

  it("set asks before it drops flags", async () => {
    await client.create("/flags", '{"a":true,"b":true}');
    expect(await typed('set /flags {"a":false,"b":true}').exited).toBe(0);
    const [line, question] = ['set /flags {"a":true}', /removes the flags "b".*\[y\/N\]/s];
    expect(await answered(line, question, "n")).toBe(1);
    expect((await client.get("/flags")).data).toContain('"b"');
    expect(await answered(line, question, "y")).toBe(0);
  });

  it("rm -r asks unless it can be undone", async () => {
    for (const top of ["/lost", "/kept/tree"])
      await client.create(`${top}/a`, "1", { parents: true });
    expect(await typed("rm -r /kept/tree").exited).toBe(0);
    await answered("rm -r /lost", /"a".*\[y\/N\]/s, "");
    expect(await exists("/lost/a")).toBe(true);
  });

  it("get shows escape codes, which a pipe gets as they are", async () => {
    await client.create("/escape", "\u001b[2J");
    const shown = typed("get /escape");
    await shown.exited;
    expect(shown.out).toBe("\\u001b[2J\r\n");
    expect((await run("get /escape")).out).toBe("\u001b[2J\n");
  });
});

describe("at a member without a quorum", () => {
  let url: string;
  const cases = folderWith(
    "cases.json",
    '[{"identity":[],"perm":"read","path":"/a","expected":true}]',
  );
  const reads = [
    ...["get /a", "export /a", "history /a", "diff /a", "search 1", "getacl /a", "explain read /a"],
    ...["rules get", "rules check CASES", "schema get /a", "quota list", "revoked", "session list"],
    ...["locks", "locks --reservations", "jobs /a", "owners /a", "cron", "services", "rollouts"],
  ];
  const read = (line: string, ...more: string[]) =>
    copse(
      url,
      ...line.split(" ").map((word) => word.replace("CASES", join(cases, "cases.json"))),
      ...more,
    );

  beforeAll(async () => {
    const [last, ...others] = (await EnsembleProcesses.start(3)).members;
    url = last!.url;
    await read("history on /a");
    await read("create /a 1");
    for (const name of ["workers", "jobs"]) await read(`create /a/${name}`);
    await read("schema set /a", join(folderWith("a.json", "{}"), "a.json"));
    for (const member of others) await member.process.kill9();
  });

  it.each(sampled(reads))("%s fails, unless it accepts stale values", async (line) => {
    const refused = await withEnoughTime(
      (ms) => read(line, "--timeout", `${ms}`),
      /no answer yet|Is a hub running|The hub at/,
    );
    expect(refused).toMatchObject({ code: 5, err: expect.stringContaining("--stale") });
    expect(await read(line, "--stale")).toMatchObject({ code: 0 });
  });

  it.each(["member list", "whoami", "time"])("%s still describes that member", async (line) => {
    expect(await read(line)).toMatchObject({ code: 0 });
  });
});

describe("restore", () => {
  let before: number;
  beforeAll(async () => {
    before = (await client.create("/kept/earlier")).stat.czxid;
    await client.create("/kept/later", "1");
    await client.set("/kept/later", "2");
  });

  it.each([["--why=a mistake"], ["--tree"]])(
    "refuses a zxid at which the znode didn't exist %s",
    async (...flags) => {
      const refused = await run(`restore /kept/later --at ${before}`, ...flags);
      expect(refused).toMatchObject({ code: 2, err: expect.stringContaining(`--at v${before}`) });
      expect(await exists("/kept/later")).toBe(true);
    },
  );

  it("refuses that zxid in a program too", async () => {
    await expect(restore(client, "/kept/later", before)).rejects.toMatchObject({
      code: "BAD_ARGUMENTS",
    });
  });

  it("takes the zxid that has created the znode", async () => {
    await run(`restore /kept/later --at ${before + 1}`);
    expect((await client.get("/kept/later")).data).toBe("1");
  });

  it("deletes a newer znode below a folder that existed", async () => {
    const { czxid } = (await client.create("/kept/former")).stat;
    await client.create("/kept/former/new");
    await run(`restore /kept/former --tree --at ${czxid}`);
    expect(await exists("/kept/former/new")).toBe(false);
  });
});
