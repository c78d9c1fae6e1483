/** The command's part of a team's work on flags: typos, git beside the inspector, and undo. */
// @module-tag ci

import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { openReader } from "@copse/client/reader";
import { defineFlags } from "@copse/openfeature/values";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { startTeam, type Team } from "../../support/team.ts";
import { inTerminal } from "../../support/terminal.ts";

let team: Team;
const tokens = { admin: "", editor: "", reader: "" };
const as = (role: keyof typeof tokens, ...words: string[]) =>
  copse(team.url, "--token", tokens[role], ...words);
const valueAt = async (path: string) => JSON.parse((await team.admin.get(path)).data!);

beforeAll(async () => {
  team = await startTeam();
  for (const role of ["admin", "editor", "reader"] as const)
    tokens[role] = await team.token("ada", role);
});
afterAll(async () => {
  await team.close();
  await killAll();
});

describe.each([
  ['{"share":20,"on":true,"off":false,"for":{"staff":true}}', 'such as {"staff":[true]}'],
  ['{"share":120,"on":true,"off":false}', "its share must be from 0 to 100"],
])("the invalid flag %s", (flag, correction) => {
  const data = `{"fine":true,"new-cart":${flag}}`;
  const refused = { code: 1, err: expect.stringContaining(correction) };

  it("is refused by set and create, unless it was there before", async () => {
    expect(await as("editor", "create", "/config/typo", data)).toMatchObject(refused);
    await as("editor", "create", "/config/typo", "{}");
    onTestFinished(() => team.admin.delete("/config/typo").then(() => {}));
    expect(await as("editor", "set", "/config/typo", data)).toMatchObject(refused);
    expect(await as("editor", "set", "/config/typo", "--merge", data)).toMatchObject(refused);
    expect((await as("editor", "set", "/config/typo", data, "--force")).code).toBe(0);
    expect((await as("editor", "set", "/config/typo", "--merge", '{"fine":false}')).code).toBe(0);
  });

  it("is refused by check and apply", async () => {
    const folder = temporaryFolder("typo");
    writeFileSync(join(folder, "flags.yaml"), data);
    const checked = await as("editor", "check", folder);
    expect(checked).toMatchObject({ code: 1, out: expect.stringContaining(correction) });
    expect(await as("editor", "apply", folder, "--to", "/config/strict")).toMatchObject(refused);
    expect(await team.admin.exists("/config/strict")).toBeNull();
  });

  it("is a problem in status while a visitor's store follows it", async () => {
    await team.admin.create("/config/seen", data);
    const reader = openReader(team.url);
    onTestFinished(() => reader.close().then(() => void team.admin.delete("/config/seen")));
    reader.store(defineFlags("/config/seen")).subscribe(() => {});
    const problem = /^error: \/config\/seen: .*flag new-cart/m;
    await until(async () => problem.test((await as("admin", "status")).out));
  });
});

describe("a colleague's change by hand, beside a pull request", () => {
  let count = 0;

  /** The hub has the first commit, and then the colleague's change. */
  async function repository(byHand: object, earlier?: readonly [string, string]) {
    const top = temporaryFolder("repository");
    const [folder, to] = [join(top, "config"), `/config/git-${++count}`];
    const file = join(folder, "flags.yaml");
    const git = (...words: string[]): void => {
      const person = ["-c", "user.name=Test", "-c", "user.email=test@example.com"];
      execFileSync("git", [...person, ...words], { cwd: top, stdio: "ignore" });
    };
    const commit = (from: string, into: string): void => {
      writeFileSync(file, readFileSync(file, "utf8").replace(from, into));
      git("commit", "-am", "Change a flag");
    };
    mkdirSync(folder);
    writeFileSync(file, "a: false\nb: false\nc: false\n");
    git("init", "-b", "main");
    git("add", "-A");
    git("commit", "-m", "Add the flags");
    const apply = (role: keyof typeof tokens, ...flags: string[]) =>
      as(role, "apply", folder, "--to", to, ...flags);
    await apply("admin");
    git("checkout", "-b", "work");
    if (earlier !== undefined) commit(...earlier);
    await as("editor", "set", `${to}/flags`, "--merge", JSON.stringify(byHand));
    const squash = (): void => {
      git("checkout", "main");
      git("merge", "--squash", "work");
      git("commit", "-m", "Switch b on");
    };
    return { folder, to, commit, squash, apply };
  }

  it("is refused until the folder contains it, also after a squash merge", async () => {
    const { folder, to, commit, squash, apply } = await repository({ a: true });
    commit("b: false", "b: true");
    expect((await apply("reader", "--dry-run")).code).toBe(4);
    expect((await apply("editor", "--on-drift", "fail")).code).toBe(4);
    await as("editor", "export", to, "--dir", folder);
    commit("b: false", "b: true");
    squash();
    expect((await apply("reader", "--dry-run")).code).toBe(0);
    expect((await apply("admin")).code).toBe(0);
    expect(await valueAt(`${to}/flags`)).toEqual({ a: true, b: true, c: false });
    commit("c: false", "c: true");
    expect((await apply("reader", "--dry-run")).code).toBe(0);
  });

  it("is refused if the folder contains only the later of two changes", async () => {
    const { to, commit, apply } = await repository({ a: true });
    await as("editor", "set", `${to}/flags`, "--merge", '{"c":true}');
    commit("b: false\nc: false", "b: true\nc: true");
    expect((await apply("editor", "--on-drift", "fail")).code).toBe(4);
    expect((await apply("reader", "--dry-run")).code).toBe(4);
  });

  it("passes once a pull request that began before it contains it", async () => {
    const { commit, apply } = await repository({ a: true }, ["b: false", "b: true"]);
    expect((await apply("reader", "--dry-run")).code).toBe(4);
    commit("a: false", "a: true");
    expect((await apply("reader", "--dry-run")).code).toBe(0);
  });

  it("is accepted after a typo was corrected", async () => {
    const { to, commit, apply } = await repository({ a: true });
    await as("editor", "set", `${to}/flags`, '{"a":true,', "--force");
    await as("editor", "set", `${to}/flags`, '{"a":true,"b":false,"c":false}');
    commit("a: false\nb: false", "a: true\nb: true");
    expect((await apply("editor", "--on-drift", "fail")).code).toBe(0);
  });

  it("is refused if the znode was created again without a key of the folder", async () => {
    const { to, commit, apply } = await repository({ a: true });
    await as("editor", "rm", `${to}/flags`);
    await as("editor", "create", `${to}/flags`, '{"a":true,"b":false}');
    commit("a: false", "a: true");
    expect((await apply("editor", "--on-drift", "fail")).code).toBe(4);
  });

  it("is refused if the folder has another value for that key", async () => {
    const { commit, apply } = await repository({ a: "some" });
    commit("a: false", "a: true");
    expect((await apply("editor", "--on-drift", "fail")).code).toBe(4);
  });
});

it("undo --merge reverts one flag after another has changed, and history names each", async () => {
  const path = "/config/gifts";
  await team.admin.create(path, '{"gift-wrap":false,"other":false}');
  const { mzxid } = await team.admin.set(path, '{"gift-wrap":true,"other":false}');
  await team.admin.set(path, '{"gift-wrap":true,"other":true}');
  const undo = (...flags: string[]) => as("editor", "undo", `${mzxid}`, path, ...flags);
  expect(await undo()).toMatchObject({ code: 4, err: expect.stringContaining("undo --merge") });
  expect((await undo("--merge", "--dry-run")).out).toContain("would revert 1 znode");
  expect(await valueAt(path)).toEqual({ "gift-wrap": true, other: true });
  expect((await undo("--merge", "--why", "too early")).out).toContain("reverted 1 znode");
  expect(await valueAt(path)).toEqual({ "gift-wrap": false, other: true });
  expect((await undo("--merge")).out).toBe("reverted 0 znodes\n");
  await team.admin.set(path, '{"gift-wrap":"maybe","other":true}');
  expect(await undo("--merge")).toMatchObject({ code: 4, err: expect.stringContaining("restore") });

  await team.admin.create("/config/pair", '{"a":1,"b":1}');
  await team.admin.multi([
    { op: "set", path: "/config/pair", data: '{"a":2,"b":1}' },
    { op: "create", path: "/config/added", data: "1" },
  ]);
  await team.admin.set("/config/pair", '{"a":2,"b":2}');
  const created = (await team.admin.get("/config/added")).stat.czxid;
  const refused = await as("editor", "undo", `${created}`, "/config", "--merge");
  expect(refused).toMatchObject({ code: 4, err: expect.stringContaining("only changed values") });

  const listed = inTerminal(["--url", team.url, "history", path], { COPSE_TOKEN: tokens.editor });
  await listed.exited;
  expect(listed.out).toMatch(/gift-wrap: on → off .* too early[\s\S]*gift-wrap: off → on/);
  expect((await as("editor", "history", path)).out).toContain("gift-wrap: on → off");
});

it("in a project whose copse dev has stopped, the error advises copse dev", async () => {
  const cwd = temporaryFolder("project");
  const dev = new Process(process.execPath, [command, "dev", "--port", `${await freePort()}`], {
    cwd,
  });
  await dev.printed(/inspector/i);
  dev.child.kill("SIGINT");
  await dev.exited;
  const read = new Process(process.execPath, [command, "ls", "/", "--timeout", "100"], { cwd });
  expect(await read.exited).toBe(5);
  expect(read.err).toContain("again with: copse dev");
  const write = new Process(process.execPath, [command, "set", "/a", "1"], { cwd });
  expect(await write.exited).toBe(5);
  expect(write.err).toContain("this project's hub is not running");
});
