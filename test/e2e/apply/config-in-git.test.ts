/** `copse apply` beside people: changes by hand, dry runs, and schemas as files. */
// @module-tag ci

import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { history } from "@copse/client/history";
import { pino } from "pino";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { command, copse, Process, until } from "../../support/processes.ts";

let hub: Hub;
let ada: Copse;
const run = (...args: string[]): ReturnType<typeof copse> => copse(hub.url, ...args);
const dataOf = async (path: string): Promise<string | null | undefined> =>
  (await ada.get(path).catch(() => undefined))?.data;

function write(folder: string, files: Readonly<Record<string, string>>): string {
  for (const [name, data] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), data);
  }
  return folder;
}

function folderOf(files: Readonly<Record<string, string>>): string {
  return write(temporaryFolder("files"), files);
}

function commit(folder: string, subject: string): string {
  const person = ["-c", "user.name=Test", "-c", "user.email=test@example.com"];
  for (const args of [
    ["init", "-q"],
    ["add", "-A"],
    [...person, "commit", "-qm", subject],
  ])
    execFileSync("git", args, { cwd: folder });
  return folder;
}

beforeAll(async () => {
  hub = await startHub();
  ada = await connect(hub.url, { auth: () => [{ scheme: "digest", credential: "ada:pw" }] });
  await ada.create("/copse/history/h", "{}", { parents: true });
});
afterAll(async () => {
  await ada.close();
  await hub.destroy();
});

it("names each change by hand that it would overwrite, and --on-drift chooses", async () => {
  const repository = temporaryFolder("drift");
  const folder = join(repository, "config");
  const apply = (...flags: string[]) => run("apply", folder, "--to", "/h/d", "--prune", ...flags);
  commit(write(repository, { "config/flag.yaml": "on: false" }), "Add the flag");
  write(folder, {
    "flag.yaml": "on: true",
    "gone/a.txt": "1",
    "title.txt": "old",
    "old/a.txt": "",
  });
  commit(repository, "Switch it on");
  expect(await apply("--on-drift", "fail")).toMatchObject({ code: 0 });

  await ada.set("/h/d/flag", '{"on":false}', { why: "checkout is down" });
  await ada.delete("/h/d/gone", { recursive: true });
  await ada.create("/h/d/old/mine", "1");
  rmSync(join(folder, "old"), { recursive: true });
  commit(write(repository, { "config/title.txt": "new" }), "Another title");
  const failed = await apply("--on-drift", "fail");
  expect(failed).toMatchObject({ code: 4, out: "" });
  expect(failed.err.match(/^\S+ was \w+/gm)).toEqual([
    "/h/d/flag was changed",
    "/h/d/gone was deleted",
    "/h/d/gone/a was deleted",
    "/h/d/old/mine was created",
  ]);
  expect(failed.err).toMatch(
    /flag was changed outside apply, by digest:ada at .*: checkout is down/,
  );
  expect(await dataOf("/h/d/title")).toBe("old");

  expect((await apply("--on-drift", "keep")).out).toBe("deleted /h/d/old/a\nchanged /h/d/title\n");
  // The hotfix goes into git, and a later commit switches the flag on again, on purpose.
  commit(write(repository, { "config/flag.yaml": "on: false" }), "Keep it off");
  await apply("--on-drift", "keep");
  commit(write(repository, { "config/flag.yaml": "on: true" }), "It is repaired");
  const { code, err } = await apply("--on-drift", "overwrite");
  expect([code, err.match(/^\S+(?= was)/gm)]).toEqual([
    0,
    ["/h/d/gone", "/h/d/gone/a", "/h/d/old/mine"],
  ]);
  expect(err).toContain("overwriting these 3 changes");
  expect([await dataOf("/h/d/flag"), await dataOf("/h/d/old")]).toEqual(['{"on":true}', undefined]);

  await ada.create("/plain/title", "1", { parents: true });
  expect((await run("apply", folder, "--to", "/plain")).code).toBe(4);
});

it("--dry-run ends as the real run does, and writes nothing", async () => {
  const policy = { schema: { web: { properties: { limit: { type: "number" } } } } };
  await ada.create("/copse/history/t", JSON.stringify(policy));
  await ada.create("/t/web", '{"limit":1}', { parents: true });
  const { mzxid } = await ada.set("/t/web", '{"limit":2}');
  await ada.set("/t/web", '{"limit":3}');
  await ada.create("/t/closed", "1", { acl: [{ perms: ["read"], scheme: "world", id: "anyone" }] });
  const applying = (files: Record<string, string>, to = "/t"): string[] => [
    ...["apply", write(temporaryFolder("dry"), files), "--to", to, "--on-drift", "overwrite"],
  ];
  const refused: readonly (readonly [args: string[], code: number])[] = [
    [applying({ "web.yaml": "limit: many" }), 1],
    [applying({ "closed.txt": "2" }), 6],
    [["undo", String(mzxid)], 4],
  ];
  for (const [args, code] of refused) {
    const [tried, real] = await Promise.all([run(...args, "--dry-run"), run(...args)]);
    expect([real.code, tried.code, tried.err]).toEqual([code, code, real.err]);
  }
  const good = await run(...applying({ "a/b.txt": "1" }, "/t/new/top"), "--dry-run");
  expect([good.code, await dataOf("/t/new")]).toEqual([0, undefined]);
});

it("a schema is a file beside its value; a file without the dot stays a znode", async () => {
  const limitIs = (type: string): string => `properties: { limit: { type: ${type} } }`;
  const folder = write(temporaryFolder("schemas"), {
    "web.yaml": "limit: many",
    ".web.schema.yaml": limitIs("number"),
    "web.schema.json": "{}",
    "teams/a.json": "[]",
    "teams/.%2A.schema.json": '{"type":"object"}',
  });
  const apply = (...flags: string[]) => run("apply", folder, "--to", "/h/s", ...flags);
  const checked = await copse("ws://127.0.0.1:9", "check", folder);
  expect(checked).toMatchObject({ code: 1, err: expect.stringContaining("json is a znode") });
  expect(checked.out).toMatch(
    /a\.json does not fit.*\n\/limit must be number; .*web\.yaml does not/,
  );

  write(folder, { "web.yaml": "limit: 1", "teams/a.json": "{}" });
  expect((await apply()).err).toContain("stored the schema of /h/s/web");
  expect(await dataOf("/h/s/web.schema")).toBe("{}");
  await expect(ada.create("/h/s/teams/b", "1")).rejects.toMatchObject({ code: "SCHEMA" });

  // One commit changes the schema and its value. If the values fail, the former schema stays.
  write(folder, { "web.yaml": "limit: many", ".web.schema.yaml": limitIs("string") });
  expect((await apply("--dry-run")).code).toBe(0);
  await ada.create("/copse/quota/h/s", '{"bytes":1}', { parents: true });
  expect((await apply()).err).toContain("QUOTA_EXCEEDED");
  await ada.delete("/copse/quota/h/s");
  await ada.set("/h/s/web", '{"limit":1}');
  expect((await apply()).out).toBe("changed /h/s/web\n");
  expect(JSON.parse((await dataOf("/copse/history/h"))!)).not.toHaveProperty("versions");
});

it("schema set, get and remove; forget", async () => {
  await ada.create("/h/key", '"secret"');
  await ada.set("/h/key", '"replaced"');
  const file = join(write(temporaryFolder("schema"), { "s.json": '{"type":"object"}' }), "s.json");
  expect((await run("schema", "set", "/h/key", file)).err).toContain(
    "/h/key stays, but does not fit",
  );
  expect((await run("-o", "json", "schema", "get", "/h/key")).out).toBe('{"type":"object"}\n');
  const long = JSON.stringify({ schema: { a: { description: "x".repeat(70_000) } } });
  await expect(ada.create("/copse/history/long", long)).rejects.toThrow("at most 65536 characters");
  expect((await run("schema", "remove", "/h/key")).code).toBe(0);
  await ada.set("/h/key", "1");
  expect((await run("forget", "/h/key", "--why", "leaked")).code).toBe(0);
  expect(JSON.stringify((await history(ada, "/h/key")).changes)).not.toContain("secret");
});

describe.concurrent("drift", () => {
  it("is also a rollout by hand, and a znode without data", async () => {
    const folder = folderOf({ "flag.txt": "on" });
    const apply = () => run("apply", folder, "--to", "/h/hand", "--prune", "--on-drift", "fail");
    expect((await apply()).code).toBe(0);
    const words = [
      "--url",
      hub.url,
      ..."set /h/hand/flag off --rollout --min 0 --steps 50 --hold 1s".split(" "),
    ];
    const hotfix = new Process(process.execPath, [command, ...words]);
    // As after `| head -1`: the rollout goes on without a reader of its output.
    for (const stream of [hotfix.child.stdout, hotfix.child.stderr]) stream!.destroy();
    expect([await hotfix.exited, await dataOf("/h/hand/flag")]).toEqual([0, "off"]);
    await ada.create("/h/hand/maintenance");
    const err = expect.stringMatching(
      /flag was changed outside.*\n.*\n.*maintenance was created outside/,
    );
    expect(await apply()).toMatchObject({ code: 4, err });
  });

  it("is found after the hotfix has left the history", async () => {
    await ada.create("/copse/history/lost", "{}", { parents: true });
    const folder = commit(folderOf({ "flags.txt": "on", "web.txt": "1" }), "Begin");
    const apply = () => run("apply", folder, "--to", "/lost", "--on-drift", "fail");
    expect((await apply()).code).toBe(0);
    await ada.set("/lost/flags", "off");
    await ada.create("/lost/neighbour");
    for (let at = 0; at < 45; at++) await ada.set("/lost/neighbour", `${at}`.padEnd(400_000));
    commit(write(folder, { "web.txt": "2" }), "Raise it");
    const [applied, listed] = await Promise.all([apply(), run("history", "/lost/flags")]);
    expect(applied).toMatchObject({
      code: 4,
      err: expect.stringMatching(
        /flags was changed outside apply\n +applied on, file on, hub off\n.*this change/,
      ),
    });
    expect(listed).toMatchObject({
      out: "",
      err: expect.stringMatching(/^the history is incomplete[^\n]*\n$/),
    });
    expect(await dataOf("/lost/flags")).toBe("off");
  });

  it("is not apply's own write that has left the history, even without git", async () => {
    await ada.create("/copse/history/own", '{"bytes":5000}', { parents: true });
    const apply = (files: Record<string, string>) =>
      run("apply", folderOf(files), "--to", "/own", "--on-drift", "fail");
    await apply({ "a.txt": "1", "b.txt": "1" });
    await ada.set("/own/b", "hotfix");
    for (let at = 0; at < 20; at++) await ada.create(`/own/${at}`, "x".repeat(1_000));
    expect(await apply({ "a.txt": "2" })).toEqual({ code: 0, out: "changed /own/a\n", err: "" });
    expect(await apply({ "b.txt": "2" })).toMatchObject({
      code: 4,
      err: expect.stringContaining("what apply last wrote there is unknown"),
    });
  });

  it("another order of YAML keys is a change, also of keys that are numbers", async () => {
    await ada.create("/order/menu", '{"top":{"home":1,"shop":2}}', { parents: true });
    await ada.create("/order/codes", '[{"404":2,"500":1,"other":0}]');
    const folder = folderOf({
      "menu.yaml": "top: { shop: 2, home: 1 }",
      "codes.yaml": "- { other: 0, 500: 1, 404: 2 }",
    });
    expect((await run("apply", folder, "--to", "/order", "--on-drift", "overwrite")).out).toBe(
      "changed /order/codes\nchanged /order/menu\n",
    );
    expect(await dataOf("/order/menu")).toBe('{"top":{"shop":2,"home":1}}');
  });

  it("export --dir names the committed change that it overwrites, and no other file", async () => {
    await ada.create("/copse/history/both", "{}", { parents: true });
    const folder = commit(
      folderOf({ "web.yaml": "limit: 1\nsale: true\n", "fixed.txt": "1" }),
      "Begin",
    );
    await run("apply", folder, "--to", "/both");
    await ada.set("/both/web", '{"limit":1,"sale":false}');
    await ada.set("/both/fixed", "2");
    commit(write(folder, { "web.yaml": "limit: 2\nsale: true\n" }), "Raise the limit");
    const { code, err } = await run("export", "/both", "--dir", folder);
    expect([code, err.match(/warning/g)?.length]).toEqual([0, 1]);
    expect(err).toMatch(
      /web\.yaml had a change.*Raise the limit.*\n +- +"limit": 1,\n +\+ +"limit": 2,\n$/,
    );
  });

  it.each([
    ["an edit", '{"limit":2}'],
    ["an edit that apply would refuse", '{"limit":2,}'],
  ])("outside git, export --dir overwrites %s only with --force", async (name, text) => {
    const top = `/loose-${name.length}`;
    await ada.create(`${top}/web`, '{"limit":1}', { parents: true });
    const folder = folderOf({ "web.json": text });
    const inFile = () => readFileSync(join(folder, "web.json"), "utf8");
    const err = expect.stringMatching(/web\.json .*--force/);
    expect(await run("export", top, "--dir", folder)).toMatchObject({ code: 4, err });
    expect(inFile()).toBe(text);
    await run("export", top, "--dir", folder, "--force");
    expect(inFile()).toBe('{"limit":1}\n');
  });

  it("outside git, export --dir adds files beside those that match", async () => {
    for (const name of ["a", "b"]) await ada.create(`/matching/${name}`, "1", { parents: true });
    expect((await run("export", "/matching", "--dir", folderOf({ "a.txt": "1" }))).code).toBe(0);
  });

  it.each(["acl", "default"] as const)(
    "export --dir drops a znode's %s only with --no-acls",
    async (kind) => {
      const [top, folder] = [`/guarded-${kind}`, temporaryFolder("guarded")];
      const acl = [{ perms: ["read", "admin"], scheme: "auth", id: "" }] as const;
      await ada.create(`${top}/key`, "secret", { parents: true });
      await ada.multi([{ op: "setAcl", path: `${top}/key`, [kind]: acl }]);
      const words = ["--auth", "ada:pw", "export", top, "--dir", folder];
      expect(await run(...words)).toMatchObject({
        code: 2,
        err: expect.stringContaining("--no-acls"),
      });
      expect((await run(...words, "--no-acls")).code).toBe(0);
    },
  );
});

describe.concurrent("a schema", () => {
  const schemaOf = (property: (at: number) => object): string =>
    JSON.stringify({
      properties: Object.fromEntries(
        Array.from({ length: 200 }, (_, at) => [`p${at}`, property(at)]),
      ),
    });

  it("of 80 kB with descriptions is accepted by check and apply, and a longer one by neither", async () => {
    const described = schemaOf(() => ({ type: "number", description: "words ".repeat(65) }));
    const folder = folderOf({ "web.json": "{}", ".web.schema.json": described });
    const tooLong = folderOf({
      ".web.schema.json": schemaOf((at) => ({ const: `${at}`.padEnd(400) })),
    });
    const codes = await Promise.all(
      [folder, tooLong].flatMap((one, at) => [
        run("check", one),
        run("apply", one, "--to", `/long${at}`),
      ]),
    );
    expect(codes.map(({ code }) => code)).toEqual([0, 0, 2, 2]);
    await expect(ada.set("/long0/web", '{"p1":""}')).rejects.toMatchObject({ code: "SCHEMA" });
    expect((await run("apply", folder, "--to", "/long0")).err).not.toContain("schema");
  });

  it("[V22] with a maximum that draft-07 ignores gets a warning: from the command, and in the log", async () => {
    const $schema = "http://json-schema.org/draft-07/schema#";
    const schema = {
      $schema,
      definitions: { port: {} },
      $ref: "#/definitions/port",
      maximum: 65_535,
    };
    const file = join(folderOf({ "s.json": JSON.stringify(schema) }), "s.json");
    const lines: string[] = [];
    const logger = pino({ level: "warn" }, { write: (line) => lines.push(line) });
    let own = await startHub({ logger });
    expect((await copse(own.url, "schema", "set", "/port", file)).err).toContain(
      "/maximum is ignored",
    );
    const warnings = () => lines.filter((line) => /history\/port.*maximum is ignored/.test(line));
    await until(async () => warnings().length === 1);
    await own.stop();
    own = await startHub({ logger }, own.data);
    await until(async () => warnings().length === 2);
    await own.destroy();
  });
});

it("takes a znode with a TTL as drift, but no container without data", async () => {
  await ada.create("/h/ttl/maintenance", "on", { ttl: 3_600_000, parents: true });
  await ada.create("/h/ttl/empty", null, { container: true });
  await run("apply", folderOf({ "a.txt": "1" }), "--to", "/h/ttl", "--prune", "--on-drift", "keep");
  expect((await ada.children("/h/ttl")).children).toEqual(["a", "maintenance"]);
});

it("history on names a subtree whose own policy keeps no versions", async () => {
  await ada.create("/copse/history/wide/off", '{"versions":0}', { parents: true });
  await ada.create("/copse/history/wide/on", "{}");
  expect((await run("history", "on", "/wide")).err).toMatch(/^\/wide\/off keeps no versions.*\n$/);
});

it("names the policy that hides a wildcard schema", async () => {
  await ada.create("/copse/history/teams/a", '{"schema":{"other":true}}', { parents: true });
  await ada.create("/copse/history/teams/b", '{"schema":{"web":true}}');
  await ada.create("/copse/history/teams/c", "{}");
  const file = join(folderOf({ "s.json": "{}" }), "s.json");
  const { err } = await run("schema", "set", "/teams/*/web", file);
  expect(err).toMatch(/^warning: .* does not apply in \/teams\/a,.*\n$/);
});

it("schema set succeeds above a znode that may not be read", async () => {
  await ada.create("/shut");
  await ada.create("/shut/key", "1", { acl: [{ scheme: "ip", id: "192.0.2.1", perms: ["read"] }] });
  const file = join(folderOf({ "s.json": "{}" }), "s.json");
  expect(await run("schema", "set", "/shut", file)).toMatchObject({ code: 0 });
});

it("a dry run refuses the steps that its rollout would refuse", async () => {
  await ada.create("/steps/a", "1", { parents: true });
  const words = [
    "apply",
    folderOf({ "a.txt": "2" }),
    "--to",
    "/steps",
    "--rollout",
    "--dry-run",
    "--on-drift",
    "overwrite",
  ];
  expect((await run(...words, "--steps", "50,10")).code).toBe(2);
  expect((await run(...words, "--steps", "10,50")).code).toBe(0);
});

it("a dry run refuses a second rollout of a znode", async () => {
  await ada.create("/second/a", "1", { parents: true });
  const line = `set /second/a 2 --rollout --min 0 --url ${hub.url}`;
  const first = new Process(process.execPath, [command, ...line.split(" ")]);
  await first.printed(/1 %/);
  const words = [
    "apply",
    folderOf({ "a.txt": "3" }),
    "--to",
    "/second",
    "--rollout",
    "--on-drift",
    "overwrite",
  ];
  const runs = await Promise.all([run(...words), run(...words, "--dry-run")]);
  first.child.kill("SIGINT");
  await first.exited;
  expect(runs.map(({ code }) => code)).toEqual([4, 4]);
});

it("cuts a long subject between characters", async () => {
  const folder = commit(folderOf({ "a.txt": "1" }), `a${"🌳".repeat(600)}`);
  expect((await run("apply", folder, "--to", "/subject")).code).toBe(0);
});
