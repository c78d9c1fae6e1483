/** The configuration can be a folder of files, with `apply` and `export --dir`. */
// @module-tag ci

import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { history } from "@copse/client/history";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, type ServedHub, serve } from "../../support/processes.ts";

let hub: ServedHub;
let client: Copse;
const run = (...args: string[]): ReturnType<typeof copse> => copse(hub.url, ...args);
const overwrite = ["--on-drift", "overwrite"];

function folderOf(
  files: Readonly<Record<string, string | Uint8Array>>,
  folder = temporaryFolder("files"),
): string {
  for (const [name, data] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), data);
  }
  return folder;
}

async function valuesAt(top: string): Promise<Record<string, string | null>> {
  const found: Record<string, string | null> = {};
  for (const line of (await run("export", top, "--format", "1")).out.trimEnd().split("\n")) {
    const { path, data = null, data64 } = JSON.parse(line);
    found[path] = data64 === undefined ? data : `base64 ${data64}`;
  }
  return found;
}

beforeAll(async () => {
  hub = await serve(temporaryFolder("folders"), await freePort(), "--log-level", "error");
  client = await connect(hub.url);
});
afterAll(async () => {
  await client?.close();
  killAll();
});

it("applies a folder as one txn, with the subject of the commit as the reason", async () => {
  await run("history", "on", "/config");
  const folder = folderOf({
    "web.yaml": "theme: dark # in winter\nlimits: [1, 2]\n",
    "api.json": '{\n  "port": 80\n}\n',
    "mail.env": "export HOST=mail.example\nNAME='a b'\n",
    "motd.txt": "welcome\r\n",
    "proxy.conf": "listen 80;\n",
    "logo.bin": new Uint8Array([0, 255, 10]),
    "teams/.json": '["ann"]',
    "teams/blue.txt": "1",
    ".gitignore": "x",
  });
  const git = (...args: string[]): unknown =>
    expect(spawnSync("git", ["-C", folder, ...args]).status).toBe(0);
  git("init", "-q");
  git("add", ".");
  git("-c", "user.name=a", "-c", "user.email=a@b.example", "commit", "-qm", "Ticket 7: winter");
  const dry = await run("apply", folder, "--to", "/config", "--dry-run");
  expect(dry.out).toContain('+++ /config/web\n+ {\n+   "theme": "dark",\n');
  expect(await client.exists("/config")).toBeNull();
  const { code, out } = await run("apply", folder, "--to", "/config");
  expect([code, out.split("\n").length]).toEqual([0, 10]);
  expect(await valuesAt("/config")).toEqual({
    ".": null,
    api: '{\n  "port": 80\n}',
    logo: "base64 AP8K",
    mail: '{"HOST":"mail.example","NAME":"a b"}',
    motd: "welcome",
    "proxy.conf": "listen 80;\n",
    teams: '["ann"]',
    "teams/blue": "1",
    web: '{"theme":"dark","limits":[1,2]}',
  });
  const { changes } = await history(client, "/config", { scope: "tree" });
  expect(new Set(changes.map(({ zxid }) => zxid)).size).toBe(1);
  expect(new Set(changes.map(({ why }) => why))).toEqual(new Set(["Ticket 7: winter"]));
});

it("keeps equal data, and deletes only with --prune", async () => {
  await client.set("/config/api", '{"port":80}');
  await client.create("/config/other", "x");
  const folder = folderOf({ "api.json": '{ "port": 80 }', "web.json": '{"theme":"light"}' });
  expect((await run("apply", folder, "--to", "/config", "--force")).out).toBe(
    "changed /config/web\n",
  );
  const again = await run("apply", folder, "--to", "/config");
  expect([again.out, again.err]).toEqual(["", `/config already matches ${folder}\n`]);
  const pruned = await run("apply", folder, "--to", "/config", "--prune", ...overwrite);
  expect(pruned.out).toContain("deleted /config/other\n");
  expect(Object.keys(await valuesAt("/config")).sort()).toEqual([".", "api", "web"]);
});

it("keeps each digit of long numbers, and applies a change of the last one", async () => {
  const folder = folderOf({
    "api.json": '{ "id": 9007199254740993 }',
    "web.yaml": "id: 9007199254740993\nlimits: [1, 0x10, 2.50]\n",
  });
  expect(await run("apply", folder, "--to", "/long")).toMatchObject({ code: 0 });
  expect(await valuesAt("/long")).toEqual({
    ".": null,
    api: '{ "id": 9007199254740993 }',
    web: '{"id":9007199254740993,"limits":[1,16,2.50]}',
  });
  writeFileSync(join(folder, "api.json"), '{"id":9007199254740992}');
  const dry = await run("apply", folder, "--to", "/long", "--dry-run", ...overwrite);
  expect(dry.out).toContain('-   "id": 9007199254740993\n+   "id": 9007199254740992\n');
  expect((await run("apply", folder, "--to", "/long", ...overwrite)).out).toBe(
    "changed /long/api\n",
  );
});

it("stores YAML's 1.0 as it is spelled, also over a 1, which is no drift", async () => {
  await run("history", "on", "/rate");
  await run("apply", folderOf({ "flags.yaml": "rate: 1" }), "--to", "/rate");
  await run("apply", folderOf({ "flags.yaml": "rate: 1.0" }), "--to", "/rate");
  expect((await client.get("/rate/flags")).data).toBe('{"rate":1.0}');
});

it("leaves alone what other clients write meanwhile", async () => {
  await client.create("/busy");
  // So many that reading them takes a moment.
  const many = Array.from({ length: 5_000 }, (_, at) => `/busy/${at}`);
  await client.multi(many.map((path) => ({ op: "create", path, data: "x" }) as const));
  const folder = folderOf({ "setting.txt": "new" });
  const applying = run("apply", folder, "--to", "/busy");
  let isOver = false;
  const over = applying.finally(() => {
    isOver = true;
  });
  const written: string[] = [];
  while (!isOver) {
    const name = `new-${written.length}`;
    await client.create(`/busy/${name}`);
    await client.set("/busy", name);
    written.push(name);
  }
  expect(await over).toMatchObject({ code: 0, out: "created /busy/setting\n" });
  const { children } = await client.children("/busy");
  expect(written.filter((name) => !children.includes(name))).toEqual([]);
  expect((await client.get("/busy")).data).toBe(written.at(-1));
});

it("exports a folder that gives the same tree again", async () => {
  const values = {
    "/own": "top",
    "/own/a.json": "{ not json",
    "/own/.hidden": "1\n",
    "/own/100%25": "",
    "/own/list": "[1, 2]",
    "/own/list/0": "20",
    "/own/empty": null,
    "/own/bytes": new Uint8Array([200, 10]),
  };
  for (const [path, data] of Object.entries(values)) await client.create(path, data);
  const folder = join(temporaryFolder("written"), "new");
  expect(await run("export", "/own", "--dir", folder)).toMatchObject({ code: 0, out: "" });
  expect(readFileSync(join(folder, "list.json"), "utf8")).toBe("[1, 2]\n");
  expect(readdirSync(folder)).toContain("%2Ehidden.txt");
  const before = await valuesAt("/own");
  expect((await run("apply", folder, "--to", "/own", "--prune")).out).toBe("");
  await client.delete("/own", { recursive: true });
  await run("apply", folder, "--to", "/own");
  expect(await valuesAt("/own")).toEqual(before);
  rmSync(join(folder, "bytes.bin"));
  await client.delete("/own/bytes");
  writeFileSync(join(folder, "new.txt"), "1");
  expect((await run("export", "/own", "--dir", folder)).err).toContain(
    "new.txt has no matching znode",
  );
});

it("exports again into the same folder after values have become text, JSON, bytes or nothing", async () => {
  const values = ['{"a":1}', "text", new Uint8Array([255]), null, "text again"];
  const folder = temporaryFolder("again");
  await client.create("/again/a", null, { parents: true });
  for (const value of values) {
    await client.set("/again/a", value);
    await client.set("/again", value);
    const { code, err } = await run("export", "/again", "--dir", folder, "--force");
    expect([value, code, err]).toEqual([value, 0, expect.stringMatching(/^exported 2 .*\n$/)]);
    const again = await run("apply", folder, "--to", "/again", "--prune");
    expect([value, again.code, again.out]).toEqual([value, 0, ""]);
  }
});

it("reports the file, the line and the column of an error, and writes nothing", async () => {
  const faults: [string, string, RegExp][] = [
    ["a.yaml", "a: 1\nb: [\n", /a\.yaml is not YAML: line/],
    ["a.json", '{\n "a": 1,\n}', /a\.json is not JSON: line 3/],
    ["a.txt", "x", /a\.txt are the same znode|the same znode/],
  ];
  for (const [name, text, message] of faults) {
    const folder = folderOf({ "a.yml": "1", [name]: text, "b.txt": "new" });
    if (!name.endsWith(".txt")) rmSync(join(folder, "a.yml"));
    const { code, err } = await run("apply", folder, "--to", "/faults");
    expect([code, err]).toEqual([2, expect.stringMatching(message)]);
  }
  expect(await run("apply", "/no/folder", "--to", "/faults")).toMatchObject({ code: 2 });
  expect(await client.exists("/faults")).toBeNull();
});

it("prunes with a folder without values only if a flag allows it, and never at an empty path", async () => {
  await client.create("/pruned/a", "1", { parents: true });
  for (const files of [{}, { ".gitkeep": "", "sub/.gitkeep": "" }])
    expect(
      await run("apply", folderOf(files), "--to", "/pruned", "--prune", ...overwrite),
    ).toMatchObject({
      code: 2,
      err: expect.stringContaining("--allow-empty"),
    });
  const unset = await run("apply", folderOf({ "a.txt": "1" }), "--to", "", "--prune");
  expect([unset.code, unset.err]).toEqual([2, expect.stringContaining("the path is empty")]);
  expect(await client.exists("/pruned/a")).not.toBeNull();
  const allowed = await run(
    "apply",
    folderOf({}),
    "--to",
    "/pruned",
    "--prune",
    ...overwrite,
    "--allow-empty",
  );
  expect(allowed.out).toBe("deleted /pruned/a\n");
});

it("reads YAML and .env files as their own tools do, and names what it skips", async () => {
  const aliases = Array.from({ length: 101 }, () => "- *a\n").join("");
  const folder = folderOf({
    "merged.yaml": "base: &b {a: 1, b: 2}\nlive: {b: 3, <<: [*b, {a: 0, c: 4}], '<<': 5}\n",
    "several.yml": "a: 1\n---\nb: 2\n---\n",
    "closed.yaml": "a: 1\n---\n",
    "aliases.yaml": `- &a 1\n${aliases}`,
    "WEB.YAML": "# old Mac\ra: 1\rb: 'no'\r",
    "vars.env": 'A=1\n   \nB=2\nC="{\\"id\\":1}"\n#OLD=x',
    "icon.ico": new Uint8Array([65, 0, 66, 0, 10, 0]),
    ".env.production": "A=1",
    ".gitlab-ci.yml": "a: 1",
    ".env/bin/python": "",
  });
  const { code, err } = await run("apply", folder, "--to", "/real");
  expect([code, err.replaceAll(`${folder}/`, "").trimEnd().split("\n")]).toEqual([
    0,
    [
      "skipped .env: its name begins with a dot",
      "skipped .env.production: its name begins with a dot",
      "skipped .gitlab-ci.yml: its name begins with a dot",
      "several.yml has 2 documents: its value is a list of them",
    ],
  ]);
  expect(await valuesAt("/real")).toEqual({
    ".": null,
    merged: '{"base":{"a":1,"b":2},"live":{"b":3,"a":1,"c":4,"<<":5}}',
    several: '[{"a":1},{"b":2}]',
    closed: '{"a":1}',
    aliases: JSON.stringify(new Array(102).fill(1)),
    WEB: '{"a":1,"b":"no"}',
    vars: JSON.stringify({ A: "1", B: "2", C: '{\\"id\\":1}' }),
    "icon.ico": "A\0B\0\n\0",
  });
});

it("keeps the formats and comments of the files that exist when it exports", async () => {
  const files = {
    "same.yaml": "a:    1.50 # kept\n",
    "web.yaml": "# top\nbase: &b {a: 1}\nlive:\n  <<: *b\n  theme: dark # why\n  old: 1\n",
    "several.yaml": "a: 1\n---\nb: 2 # two\n",
    "mail.env": "# mail\nexport HOST=a\nOLD=1\n",
    "proxy.conf": "listen 80;\n",
    "teams/.yml": "- ann\n",
    "other.env": "A=1\n",
  };
  const folder = folderOf(files);
  symlinkSync("proxy.conf", join(folder, "linked.conf"));
  await run("apply", folder, "--to", "/formats");
  for (const [name, data] of Object.entries({
    web: '{"base":{"a":1},"live":{"a":1,"theme":"no","id":9007199254740993}}',
    several: '[{"a":1},{"b":3}]',
    mail: '{"HOST":"b #1","KEY":"x\\ny"}',
    "proxy.conf": "listen 81;\n",
    teams: '["ann","bob"]',
    other: '{"A":1}',
  }))
    await client.set(`/formats/${name}`, data);
  const { code, err } = await run("export", "/formats", "--dir", folder, "--force");
  expect([code, err]).toEqual([0, expect.stringMatching(/other\.json replaces .*other\.env/)]);
  const wanted = {
    "same.yaml": files["same.yaml"],
    "web.yaml":
      '# top\nbase: &b {a: 1}\nlive:\n  <<: *b\n  theme: "no" # why\n  id: 9007199254740993\n',
    "several.yaml": "a: 1\n---\nb: 3 # two\n",
    "mail.env": "# mail\nexport HOST='b #1'\nKEY=\"x\\ny\"\n",
    "proxy.conf": "listen 81;\n",
    "linked.conf": "listen 80;\n",
    "teams/.yml": "- ann\n- bob\n",
  };
  for (const [name, text] of Object.entries(wanted))
    expect([name, readFileSync(join(folder, name), "utf8")]).toEqual([name, text]);
  expect(await run("apply", folder, "--to", "/formats", "--prune")).toMatchObject({
    code: 0,
    out: "",
  });
});

it("exports each value and name unchanged, or refuses before the first file", async () => {
  const values = {
    cr: "a\r",
    mark: "\ufeffa",
    zero: "a\0b",
    a: "{}",
    "a.json/b": "1",
    "B.YML": "",
  };
  for (const [name, data] of Object.entries(values))
    await client.create(`/odd/${name}`, data, { parents: true });
  const folder = temporaryFolder("odd");
  expect(await run("export", "/odd", "--dir", folder)).toMatchObject({ code: 0 });
  await run("apply", folder, "--to", "/odd-copy");
  expect(await valuesAt("/odd-copy")).toEqual({ ".": null, "a.json": null, ...values });
  await client.create(`/odd/${"z".repeat(252)}`, "1");
  const empty = temporaryFolder("odd");
  const { code, err } = await run("export", "/odd", "--dir", empty);
  expect([code, err, readdirSync(empty)]).toEqual([2, expect.stringContaining("255 bytes"), []]);
});

it("names a link that leads nowhere or back, and the file of a value that the hub refuses", async () => {
  for (const [target, words] of [
    ["missing", "a link to nothing"],
    [".", "a link to a folder that contains it"],
  ] as const) {
    const folder = folderOf({});
    symlinkSync(target, join(folder, "link"));
    const { code, err } = await run("apply", folder, "--to", "/links");
    expect([code, err]).toEqual([2, expect.stringContaining(words)]);
  }
  const large = folderOf({ "a.txt": "1", "large.txt": "x".repeat(1_100_000) });
  expect((await run("apply", large, "--to", "/links")).err).toMatch(/TOO_LARGE.*large\.txt/);
});

it("shows one changed flag among 1 000 equal objects as two lines", async () => {
  const flags = (on: number): string =>
    JSON.stringify(Array.from({ length: 1_000 }, (_, at) => ({ on: at === on, rollout: 0 })));
  await run("history", "on", "/flags");
  await client.create("/flags", flags(-1));
  await client.set("/flags", flags(500));
  const began = performance.now();
  const { out } = await run("diff", "/flags");
  // It takes a fraction of a second. A search of all pairs of equal lines takes over 25 s.
  expect(performance.now() - began).toBeLessThan(20_000);
  expect(out.match(/^[-+] .*/gm)).toEqual(['-     "on": false,', '+     "on": true,']);
});

describe.concurrent("a folder", () => {
  it("has every name of a .env file, and is refused for each line that dotenv would skip or cut", async () => {
    const lines = [
      "Logging:Level=warn",
      "hosts[0]=a",
      "export GRÖSSE = 3",
      "PASSWORD=abc#123",
      "words",
    ];
    const fine = [
      'KEY="one',
      "two=2",
      'three\\nfour" # comment',
      "A=1 # comment",
      "B: 'x#y'",
      "A=2",
    ];
    const folder = folderOf({ "app.env": [...lines, ...fine].join("\n") });
    const { err } = await run("apply", folder, "--to", "/env");
    expect(err.match(/(?<=app\.env: )line \d+/g)).toEqual(["line 4", "line 5", "line 9"]);
    expect(err).not.toContain("abc");
    folderOf({ "app.env": [...lines.slice(0, 3), ...fine.slice(0, -1)].join("\n") }, folder);
    await run("apply", folder, "--to", "/env");
    expect(JSON.parse((await client.get("/env/app")).data!)).toEqual({
      ...{ "Logging:Level": "warn", "hosts[0]": "a", GRÖSSE: "3" },
      ...{ KEY: "one\ntwo=2\nthree\nfour", A: "1", B: "x#y" },
    });
    await client.set("/env/app", (await client.get("/env/app")).data!.replace("warn", "info"));
    await run("export", "/env", "--dir", folder, "--force");
    expect(readFileSync(join(folder, "app.env"), "utf8")).toMatch(
      /^Logging:Level=info\nhosts\[0\]=a\n/,
    );
  });

  it("that df677e91 has applied changes nothing with --prune", async () => {
    const files = {
      ".eslintrc.json": "{}",
      ".web.schema.json": "{}",
      "NOTES.TXT": "a",
      "web.env": "B=1\nA=2",
    };
    const folder = folderOf(files);
    // What that release has stored for them.
    const stored = {
      ".eslintrc": "{}",
      ".web.schema": "{}",
      "NOTES.TXT": "a",
      web: '{"A":"2","B":"1"}',
    };
    for (const [name, data] of Object.entries(stored))
      await client.create(`/older/${name}`, data, { parents: true });
    const apply = () => run("apply", folder, "--to", "/older", "--prune", ...overwrite);
    expect(await apply()).toMatchObject({ code: 0, out: "" });
    folderOf({ "NOTES.TXT": "b", "NEW.TXT": "c" }, folder);
    expect((await apply()).out).toBe("created /older/NEW\nchanged /older/NOTES.TXT\n");
  });

  it("is compared by --dry-run for a client that may only read", async () => {
    const acl = [{ perms: ["read"], scheme: "world", id: "anyone" }];
    await client.create("/closed");
    await client.create("/closed/web", "1", { acl });
    await client.setAcl("/closed", acl);
    expect(
      await run(
        "apply",
        folderOf({ "web.txt": "2" }),
        "--to",
        "/closed",
        "--dry-run",
        ...overwrite,
      ),
    ).toMatchObject({
      code: 0,
      out: expect.stringContaining("- 1\n+ 2\n"),
      err: expect.stringContaining("no verdict"),
    });
  });
});

it("exports through a link to a folder only while both znodes of a file agree", async () => {
  const folder = folderOf({ "staging/a.txt": "1" });
  symlinkSync("staging", join(folder, "prod"));
  for (const name of ["staging", "prod"])
    await client.create(`/twins/${name}/a`, "2", { parents: true });
  expect((await run("export", "/twins", "--dir", folder, "--force")).code).toBe(0);
  await client.set("/twins/prod/a", "3");
  expect((await run("export", "/twins", "--dir", folder, "--force")).code).toBe(2);
  expect(readFileSync(join(folder, "staging/a.txt"), "utf8")).toBe("2\n");
});

it("says that --dir writes no --file", async () => {
  await client.create("/both", "1");
  const folder = folderOf({});
  const { code, err } = await run(
    "export",
    "/both",
    "--dir",
    folder,
    "--file",
    join(folder, "all"),
  );
  expect([code, err]).toEqual([2, expect.stringContaining("either --dir or --file")]);
});

it("says how to accept a deletion", { tags: "ci" }, async () => {
  await run("history", "on", "/accepted");
  const folder = folderOf({ "a.txt": "1" });
  await run("apply", folder, "--to", "/accepted");
  await client.delete("/accepted/a");
  expect((await run("apply", folder, "--to", "/accepted", "--on-drift", "fail")).err).toContain(
    "delete the znode's file",
  );
  expect((await run("export", "/accepted", "--dir", folder)).err).toContain("delete it");
});
