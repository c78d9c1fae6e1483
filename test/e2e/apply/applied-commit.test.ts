/** What the hub remembers of `apply`, with the roles of `copse init`. */
// @module-tag ci

import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join, relative } from "node:path";
import { type Copse, connect } from "@copse/client";
import { startHub } from "@copse/hub";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, root } from "../../support/processes.ts";
import { Repository } from "../../support/repository.ts";
import { copseOffline, startWritten, tokenFrom } from "../../support/written-hub.ts";
import { killedRollout } from "./killed-rollout.ts";

let url: string;
let admin: Copse;
const tokens = { admin: "", deployer: "", editor: "", reader: "" };
type Role = keyof typeof tokens;
const as = (role: Role, ...words: string[]) => copse(url, "--token", tokens[role], ...words);
const dataAt = async (path: string) => (await admin.get(path).catch(() => undefined))?.data;

beforeAll(async () => {
  const hub = await startWritten();
  url = hub.url;
  for (const role of Object.keys(tokens) as Role[])
    tokens[role] = await tokenFrom(hub.config, role, role);
  admin = await connect(url, { token: tokens.admin });
});
afterAll(async () => {
  await admin.close();
  killAll();
});

let count = 0;
async function deployed(files: Record<string, string>) {
  const [repository, to] = [new Repository(files), `/config/site-${++count}`];
  const apply = (...flags: string[]) =>
    as("deployer", "apply", repository.folder, "--to", to, ...flags);
  expect((await apply()).code).toBe(0);
  return { repository, to, apply };
}

it("shows all three values of a key, and keep applies the other keys", async () => {
  const { repository, to, apply } = await deployed({ "web.yaml": "a: 1\nb: 1\n" });
  await admin.set(`${to}/web`, '{"a":2,"b":1}');
  repository.commit({ "web.yaml": "a: 3\nb: 3\n" });
  const err = expect.stringContaining("a: applied 1, file 3, hub 2");
  expect(await apply()).toMatchObject({ code: 4, err });
  await apply("--on-drift", "keep");
  expect(await dataAt(`${to}/web`)).toBe('{"a":2,"b":3}');
  expect((await apply()).code).toBe(4);
});

it("outside git, a kept hotfix stays drift, and the other keys don't", async () => {
  const folder = temporaryFolder("plain");
  const apply = (text: string, ...flags: string[]) => {
    writeFileSync(join(folder, "web.json"), text);
    return as("editor", "apply", folder, "--to", "/config/plain", ...flags);
  };
  await apply('{"a":1,"b":1}');
  await admin.set("/config/plain/web", '{"a":2,"b":1}');
  await apply('{"a":1,"b":2}', "--on-drift", "keep");
  expect((await apply('{"a":1,"b":3}')).code).toBe(4);
  expect((await apply('{"a":2,"b":3}')).code).toBe(0);
});

it("is no value of the subtree", async () => {
  const { to, apply } = await deployed({ "a.txt": "1" });
  expect((await admin.children(to)).children).toEqual(["a"]);
  expect(await apply("--prune")).toMatchObject({ code: 0, out: "" });
});

it("refuses an old commit unless it may overwrite, and a dry run only warns", async () => {
  const { repository, to, apply } = await deployed({ "a.txt": "1" });
  repository.commit({ "a.txt": "2" });
  await apply();
  repository.git("checkout", "HEAD~");
  const err = expect.stringContaining("doesn't descend");
  expect(await apply()).toMatchObject({ code: 4, err });
  expect(await apply("--dry-run", "--strict")).toMatchObject({ code: 0, err });
  await apply("--on-drift", "overwrite");
  expect(await dataAt(`${to}/a`)).toBe("1");
});

it("says what a shallow clone must fetch", async () => {
  const { repository, to } = await deployed({ "a.txt": "1" });
  repository.commit({ "a.txt": "2" });
  const clone = temporaryFolder("shallow");
  repository.git("clone", "--depth", "1", `file://${repository.top}`, clone);
  const apply = () => as("deployer", "apply", join(clone, "config"), "--to", to);
  expect(await apply()).toMatchObject({ code: 4, err: expect.stringContaining("--unshallow") });
  repository.git("-C", clone, "fetch", "--unshallow");
  expect((await apply()).code).toBe(0);
});

it("takes uncommitted files as a change by hand", async () => {
  const { repository, apply } = await deployed({ "a.txt": "1" });
  repository.write({ "a.txt": "2" });
  expect((await apply()).code).toBe(0);
  repository.git("checkout", ".");
  expect((await apply()).code).toBe(4);
});

it("keeps a hotfix that takes back an editor's apply, which stores no commit", async () => {
  const { repository, to, apply } = await deployed({ "a.txt": "1" });
  repository.commit({ "a.txt": "2" });
  expect((await as("editor", "apply", repository.folder, "--to", to)).code).toBe(0);
  await admin.set(`${to}/a`, "1");
  expect((await apply()).code).toBe(4);
});

it("doesn't count a commit whose apply was killed before its values", async () => {
  const { repository, to, apply } = await deployed({ "a.txt": "1" });
  repository.commit({ "a.txt": "2" });
  await killedRollout(url, tokens.deployer, repository.folder, to);
  expect(await apply()).toMatchObject({ code: 0, out: `changed ${to}/a\n` });
});

it("finds the base behind links, and after the folder has moved", async () => {
  const { repository, to, apply } = await deployed({ "../shared/a.txt": "1", "own.txt": "1" });
  symlinkSync("../shared/a.txt", join(repository.folder, "file.txt"));
  symlinkSync("../shared", join(repository.folder, "folder"));
  repository.commit({});
  await apply();
  repository.git("mv", "config", "values");
  repository.commit({ "../shared/a.txt": "2" });
  const moved = await as("deployer", "apply", join(repository.top, "values"), "--to", to);
  expect(moved).toMatchObject({ code: 0, out: `changed ${to}/file\nchanged ${to}/folder/a\n` });
});

it("remembers the commit of each subtree that parallel jobs apply", async () => {
  const repository = new Repository({ "a.txt": "1" });
  const tops = ["a", "b", "c", "d"].map((name) => `parallel-${name}`);
  const jobs = tops.map((top) =>
    as("deployer", "apply", repository.folder, "--to", `/config/${top}`),
  );
  expect((await Promise.all(jobs)).map(({ code }) => code)).toEqual([0, 0, 0, 0]);
  const { schema } = JSON.parse((await dataAt("/copse/history/config"))!);
  expect(tops.filter((top) => !(`${top}/.copse-apply` in schema))).toEqual([]);
});

it("applies values and schemas to a top whose commit the caller may not store", async () => {
  const repository = new Repository({
    "config/from-root.json": "1",
    "config/.from-root.schema.json": '{"type":"number"}',
  });
  const err = expect.stringContaining("doesn't remember this commit");
  const applied = await as("deployer", "apply", repository.folder, "--to", "/");
  expect(applied).toMatchObject({ code: 0, out: "created /config/from-root\n", err });
});

it("remembers the commit of a deployer from whom the rules hide a subfolder", async () => {
  await admin.create("/config/team/hidden", "secret", { parents: true });
  const before = (await dataAt("/copse/rules"))!;
  onTestFinished(async () => void (await admin.set("/copse/rules", before)));
  const document = JSON.parse(before) as { rules: { path: string }[] };
  const rules = document.rules.flatMap((rule) =>
    rule.path === "/config/**"
      ? ["/config", "/config/team", "/config/team/shown/**"].map((path) => ({ ...rule, path }))
      : rule,
  );
  await admin.set("/copse/rules", JSON.stringify({ ...document, rules }));
  const repository = new Repository({ "shown/a.txt": "1" });
  const apply = () => as("deployer", "apply", repository.folder, "--to", "/config/team", "--prune");
  expect((await apply()).code).toBe(0);
  repository.commit({ "shown/a.txt": "2" });
  await apply();
  repository.git("checkout", "HEAD~");
  expect(await apply()).toMatchObject({ code: 4, err: expect.stringContaining("doesn't descend") });
  expect(await dataAt("/config/team/hidden")).toBe("secret");
});

it("applies values if the policy has no room for another commit", async () => {
  const schema = { filler: { const: "x".repeat(65_400) } };
  await admin.create("/copse/history/config/full", JSON.stringify({ schema }));
  const { folder } = new Repository({ "a.txt": "1" });
  const err = expect.stringContaining("doesn't remember this commit");
  const applied = await as("deployer", "apply", folder, "--to", "/config/full");
  expect(applied).toMatchObject({ code: 0, err });
});

it("startHub with a config applies no file that git ignores", async () => {
  const { top, folder } = new Repository({
    "../.gitignore": ".env\n*.local.yaml\n",
    "a.txt": "1",
    ".env": "KEY=secret",
    "db.local.yaml": "key: secret",
  });
  await copseOffline("init", join(top, "hub"), "--listen", `127.0.0.1:${await freePort()}`);
  const hub = await startHub({ config: join(top, "hub/copse.json"), apply: folder });
  onTestFinished(() => hub.close());
  const exported = await copse(hub.url, "tree", "/config", "--data");
  expect(exported).toMatchObject({ code: 0, out: expect.not.stringContaining("secret") });
});

describe("a subtree with a stored commit", () => {
  const owned = { code: 4, err: expect.stringMatching(/belongs to the folder config\/.*--force/) };
  const applyFrom = (folder: string, to: string, ...flags: string[]) =>
    as("deployer", "apply", folder, "--to", to, ...flags);
  function copyOf(folder: string): string {
    const copy = temporaryFolder("copy");
    cpSync(folder, copy, { recursive: true });
    return copy;
  }

  it("refuses a second folder, until --force gives the subtree to it", async () => {
    const { repository, to, apply } = await deployed({ "a.txt": "1", "../live/a.txt": "2" });
    const live = join(repository.top, "live");
    expect(await applyFrom(live, to)).toMatchObject(owned);
    expect(await applyFrom(live, to, "--force")).toMatchObject({ out: `changed ${to}/a\n` });
    expect((await apply()).err).toContain("belongs to the folder live/");
  });

  it("refuses a copy outside git, until --force leaves it without an owner", async () => {
    const { repository, to, apply } = await deployed({ "a.txt": "1" });
    const copy = copyOf(repository.folder);
    repository.commit({ "a.txt": "2" });
    await apply();
    expect(await applyFrom(copy, to)).toMatchObject(owned);
    await applyFrom(copy, to, "--force");
    expect(await dataAt(`${to}/a`)).toBe("1");
    expect((await applyFrom(copy, to)).code).toBe(0);
  });

  it("keeps a hotfix from a new owner", async () => {
    const { repository, to } = await deployed({ "a.txt": "1", "../live/a.txt": "2" });
    await admin.set(`${to}/a`, "hotfix");
    for (const folder of [join(repository.top, "live"), copyOf(repository.folder)])
      expect((await applyFrom(folder, to, "--force")).err).toContain("hub hotfix");
    expect(await dataAt(`${to}/a`)).toBe("hotfix");
  });

  it("refuses a nested --to with one of its znodes, from git or from a copy", async () => {
    const { repository, to } = await deployed({ "team/a.txt": "1" });
    const team = join(repository.folder, "team");
    for (const folder of [team, copyOf(team)])
      expect(await applyFrom(folder, `${to}/team`)).toMatchObject(owned);
  });

  it("shares a nested folder with another repository, but no znode", async () => {
    const { repository, to, apply } = await deployed({ "team/a.txt": "1" });
    const inner = new Repository({ "b.txt": "1" });
    expect((await applyFrom(inner.folder, `${to}/team`)).code).toBe(0);
    expect((await apply()).code).toBe(0);
    expect(await apply("--prune")).toMatchObject(owned);
    repository.commit({ "team/b.txt": "2" });
    expect(await apply()).toMatchObject(owned);
  });

  it("gives a nested znode to the folder that has taken it with --force", async () => {
    const { to, apply } = await deployed({ "team/a.txt": "1" });
    const inner = new Repository({ "a.txt": "2" });
    await applyFrom(inner.folder, `${to}/team`, "--force");
    inner.commit({ "a.txt": "3" });
    expect((await applyFrom(inner.folder, `${to}/team`)).out).toBe(`changed ${to}/team/a\n`);
    expect(await apply()).toMatchObject(owned);
  });
});

describe("a znode whose file was removed some commits ago", () => {
  async function leftOver() {
    const made = await deployed({ "a.txt": "1", "b.txt": "1" });
    rmSync(join(made.repository.folder, "a.txt"));
    for (const b of ["2", "3"]) {
      made.repository.commit({ "b.txt": b });
      await made.apply();
    }
    return made;
  }

  it("is no drift if the file returns, even for a reader", async () => {
    const { repository, to, apply } = await leftOver();
    repository.commit({ "a.txt": "2" });
    expect((await as("reader", "apply", repository.folder, "--to", to, "--dry-run")).code).toBe(0);
    expect((await apply()).out).toBe(`changed ${to}/a\n`);
  });

  it("is pruned, but not after it was created again by hand", async () => {
    const { to, apply } = await leftOver();
    expect((await apply("--prune")).out).toBe(`deleted ${to}/a\n`);
    await admin.create(`${to}/a`, "1");
    expect((await apply("--prune")).code).toBe(4);
  });

  it("keeps a hotfix", async () => {
    const { repository, to, apply } = await leftOver();
    await admin.set(`${to}/a`, "hotfix");
    repository.commit({ "a.txt": "2" });
    expect((await apply()).err).toContain("applied 1, file 2, hub hotfix");
  });
});

describe("a commit that doesn't descend from the applied commit", () => {
  const applyIn = (clone: string, to: string, ...flags: string[]) =>
    as("deployer", "apply", join(clone, "config"), "--to", to, ...flags);

  it("is stored if it has the same files, also in a clone without the applied commit", async () => {
    const { repository, to } = await deployed({ "a.txt": "1" });
    repository.git("commit", "--amend", "-m", "Squashed");
    expect((await applyIn(repository.clone(), to)).code).toBe(0);
    repository.commit({ "a.txt": "2" });
    expect((await applyIn(repository.clone(), to)).out).toBe(`changed ${to}/a\n`);
  });

  it("doesn't move the base back if it is an ancestor with the same files", async () => {
    const { repository, apply } = await deployed({ "a.txt": "1" });
    for (const a of ["2", "1"]) repository.commit({ "a.txt": a });
    await apply();
    repository.git("checkout", "main~2");
    expect((await apply()).code).toBe(0);
    repository.git("checkout", "main~");
    expect((await apply()).err).toContain("doesn't descend");
  });

  it("is outdated if only the target of a link has changed", async () => {
    const { repository, apply } = await deployed({ "../shared.txt": "1", "own.txt": "1" });
    symlinkSync("../shared.txt", join(repository.folder, "a.txt"));
    for (const text of ["1", "2"]) repository.commit({ "../shared.txt": text });
    await apply();
    repository.git("checkout", "main~");
    expect((await apply()).err).toContain("doesn't descend");
  });

  it("needs --force, which still protects a hotfix", async () => {
    const { repository, to, apply } = await deployed({ "a.txt": "1", "b.txt": "1" });
    await admin.set(`${to}/b`, "hotfix");
    repository.write({ "a.txt": "2" });
    repository.git("commit", "-a", "--amend", "-m", "Rewritten");
    expect(await apply()).toMatchObject({ code: 4, err: expect.stringContaining("pass --force") });
    expect(await apply("--force")).toMatchObject({
      code: 4,
      err: expect.stringContaining("hub hotfix"),
    });
    expect((await apply("--force", "--on-drift", "keep")).out).toBe(`changed ${to}/a\n`);
  });
});

it("doesn't take a hotfix for the write of a killed rollout", async () => {
  const { repository, to, apply } = await deployed({ "a.txt": "1", "b.txt": "1" });
  repository.commit({ "a.txt": "2", "b.txt": "2" });
  await killedRollout(url, tokens.deployer, repository.folder, to);
  await admin.set(`${to}/a`, "2");
  expect(await apply()).toMatchObject({ code: 0, out: `changed ${to}/b\n` });
});

it("counts a commit whose apply died between its values and its confirmation", async () => {
  const { repository, to, apply } = await deployed({ "a.txt": "1" });
  repository.commit({ "a.txt": "2" });
  await killedRollout(url, tokens.deployer, repository.folder, to);
  // The same txn as that of the killed job, and no record.
  await as("editor", "apply", repository.folder, "--to", to);
  repository.commit({ "a.txt": "3" });
  expect(await apply()).toMatchObject({ code: 0, out: `changed ${to}/a\n` });
});

it("continues from a record of 0.17, which has other folders and no final newlines", async () => {
  const [repository, to] = [new Repository({ "hosts.list": "a\nb\n" }), "/config/upgraded"];
  const commit = repository.git("rev-parse", "HEAD");
  await admin.create(`${to}/hosts.list`, "a\nb", { parents: true });
  const others = [{ commit, folder: "live/" }];
  const record = {
    commit,
    folder: "config/",
    zxid: admin.zxid,
    others,
    witness: to,
    stamp: "missing",
    previous: null,
  };
  await admin.create(
    `/copse/history${to}`,
    JSON.stringify({ schema: { ".copse-apply": { const: record } } }),
  );
  const apply = () => as("deployer", "apply", repository.folder, "--to", to);
  expect(await apply()).toMatchObject({ code: 0, out: `changed ${to}/hosts.list\n` });
  await admin.set(`${to}/hosts.list`, "a\nb");
  expect((await apply()).code).toBe(4);
});

it("accepts a hotfix that was copied into a file with a final newline", async () => {
  const { repository, to, apply } = await deployed({ "hosts.list": "a\n" });
  await admin.set(`${to}/hosts.list`, "b");
  repository.commit({ "hosts.list": "b\n" });
  expect((await apply()).code).toBe(0);
});

it("advises a dry run without a stored commit to apply main, and not to export", async () => {
  const [repository, to] = [new Repository({ "a.txt": "2" }), "/config/unknown"];
  await admin.create(`${to}/a`, "1", { parents: true });
  const { err } = await as("reader", "apply", repository.folder, "--to", to, "--dry-run");
  expect(err).toContain("Apply your main branch once");
  expect(err).not.toContain("export");
});

describe("a flag that was switched off in the inspector", () => {
  const share = (percent: number) => `{"cart":{"share":${percent},"on":true,"off":false}}`;
  const off = (percent: number) => ({
    cart: {
      variants: { on: true, off: false },
      defaultVariant: "off",
      metadata: { share: percent },
    },
  });

  it.each([
    [share(10), '{"share":50}', '"on" and "off"'],
    [share(10), '{"shar":50,"on":true,"off":false}', '"share"'],
    [JSON.stringify(off(10)), '{"variants":{"on":true}}', '"defaultVariant"'],
  ])("is not halved by an apply: %s to %s", async (before, after, lost) => {
    const { repository, to, apply } = await deployed({ "flags.json": before });
    repository.commit({ "flags.json": `{"cart":${after}}` });
    for (const run of [await apply("--dry-run"), await apply()])
      expect(run).toMatchObject({ code: 4, err: expect.stringContaining(`a valid ${lost}.`) });
    expect(JSON.parse((await dataAt(`${to}/flags`))!)).toEqual(JSON.parse(before));
    // The advice of the message.
    await admin.set(`${to}/flags`, `{"cart":${after}}`);
    expect((await apply()).code).toBe(0);
  });

  it("is not replaced by a list, unlike a value without flags", async () => {
    const files = { "flags.json": share(10), "limits.json": '{"a":1}' };
    const { repository, apply } = await deployed(files);
    repository.commit({ "limits.json": "[]" });
    expect((await apply()).code).toBe(0);
    repository.commit({ "flags.json": "[]" });
    expect(await apply()).toMatchObject({ code: 4, err: expect.stringContaining("holds flags") });
  });

  it("stays off with keep and gets the new share, and a plain false accepts it", async () => {
    const { repository, to, apply } = await deployed({ "flags.json": share(10) });
    await admin.set(`${to}/flags`, JSON.stringify(off(10)));
    repository.commit({ "flags.json": share(50) });
    expect((await apply()).code).toBe(4);
    await apply("--on-drift", "keep");
    expect(JSON.parse((await dataAt(`${to}/flags`))!)).toEqual(off(50));
    repository.commit({ "flags.json": '{"cart":true}' });
    expect((await apply()).code).toBe(4);
    repository.commit({ "flags.json": '{"cart":false}' });
    expect((await apply()).code).toBe(0);
  });
});

it("never applies a file that git ignores, unless it ignores the whole folder", async () => {
  const files = {
    "../.gitignore": ".env\n*.local.yaml\ndist\n",
    "a.txt": "1",
    "../dist/b.txt": "2",
  };
  const secrets = { ".env": "KEY=secret", "db.local.yaml": "key: secret" };
  const { repository, to } = await deployed({ ...files, ...secrets });
  expect([await dataAt(to), await dataAt(`${to}/db.local`)]).toEqual([null, undefined]);
  await as("deployer", "apply", join(repository.top, "dist"), "--to", `${to}/built`);
  expect(await dataAt(`${to}/built/b`)).toBe("2");
});

describe("never applies a file that git ignores", () => {
  const files = { "../.gitignore": ".env\n*.local.yaml\n", "a.txt": "1" };
  const secrets = {
    ".env": "KEY=secret",
    "db.local.yaml": "key: secret",
    "deep/x.local.yaml": "a: secret",
  };
  async function expectOnlyTracked(folder: string): Promise<void> {
    const to = `/config/site-${++count}`;
    const err = expect.stringContaining("db.local.yaml: git ignores it");
    expect(await as("deployer", "apply", folder, "--to", to)).toMatchObject({ code: 0, err });
    expect(await dataAt(`${to}/shared/a`)).toBe("1");
    expect((await as("admin", "export", to)).out).not.toContain("secret");
  }

  it("behind a link in the same repository", async () => {
    const { top, folder } = new Repository({ ...files, ...secrets });
    mkdirSync(join(top, "site"));
    symlinkSync(folder, join(top, "site/shared"));
    symlinkSync(join(folder, ".env"), join(top, "site/keys.env"));
    await expectOnlyTracked(join(top, "site"));
  });

  it("behind a link from a folder outside git", async () => {
    const outside = temporaryFolder("outside");
    symlinkSync(new Repository({ ...files, ...secrets }).folder, join(outside, "shared"));
    await expectOnlyTracked(outside);
  });

  it("in a submodule", async () => {
    const inner = new Repository({ "../.gitignore": ".env\n*.local.yaml\n", "../a.txt": "1" });
    const outer = new Repository({ "b.txt": "2" });
    const shared = join(outer.folder, "shared");
    outer.git(
      "-c",
      "protocol.file.allow=always",
      "submodule",
      "add",
      inner.top,
      relative(outer.top, shared),
    );
    outer.commit({ "shared/.env": "KEY=secret", "shared/db.local.yaml": "key: secret" });
    await expectOnlyTracked(outer.folder);
  });
});

it("fails if it may not store a schema, except in a reader's dry run", async () => {
  const { repository, to, apply } = await deployed({ "a.json": "1" });
  repository.commit({ "a.json": "2", ".a.schema.json": '{"type":"number"}' });
  const words = ["apply", repository.folder, "--to", to];
  expect((await as("editor", ...words)).code).toBe(6);
  expect((await as("reader", ...words, "--dry-run")).code).toBe(0);
  expect((await apply()).out).toBe(`changed ${to}/a\n`);
});

it("runs the guide's workflow", async () => {
  const guide = readFileSync(join(root, "apps/docs/git.md"), "utf8");
  const [compare, deploy] = [...guide.matchAll(/npx --no -- copse (apply .*)/g)].map(
    ([, line]) => line!,
  );
  const repository = new Repository({ "shop.yaml": "banner: Winter\nlimit: 1\n" });
  expect(guide.match(/setup-node@.*\n.*node-version: 26/g)).toHaveLength(2);
  const job = (role: Role, line: string) =>
    as(role, ...line.split(" ").map((word) => (word === "config" ? repository.folder : word)));
  const codes = async () => [
    (await job("reader", compare!)).code,
    (await job("deployer", deploy!)).code,
  ];
  expect(await codes()).toEqual([0, 0]);
  await admin.set("/config/shop", '{"banner":"Winter","limit":0}');
  repository.commit({ "shop.yaml": "banner: Spring\nlimit: 1\n" });
  expect(await codes()).toEqual([4, 4]);
  repository.commit({ "shop.yaml": "banner: Spring\nlimit: 0\n" });
  expect(await codes()).toEqual([0, 0]);
});

describe("an export", () => {
  it("refuses to overwrite an uncommitted edit, but leaves one in another file", async () => {
    const { repository, to } = await deployed({ "a.txt": "1" });
    await admin.set(`${to}/a`, "2");
    repository.write({ "a.txt": "edited", "new.txt": "1" });
    const words = ["export", to, "--dir", repository.folder];
    expect((await as("editor", ...words)).code).toBe(4);
    repository.git("checkout", ".");
    expect((await as("editor", ...words)).code).toBe(0);
    const modes = ["a.txt", "new.txt"].map((name) => statSync(join(repository.folder, name)).mode);
    expect(modes[0]).toBe(modes[1]);
  });

  it("is whole and private, or leaves the former file", async () => {
    const folder = temporaryFolder("backup");
    const file = join(folder, "all");
    writeFileSync(file, "former");
    expect((await as("editor", "export", "/", "--file", file)).code).toBe(6);
    expect(readFileSync(file, "utf8")).toBe("former");
    for (const words of [
      ["export", "/"],
      ["get", "/config"],
    ]) {
      expect((await as("admin", ...words, "--file", file)).code).toBe(0);
      expect([statSync(file).mode & 0o777, readdirSync(folder)]).toEqual([0o600, ["all"]]);
      rmSync(file);
    }
  });
});

it("refuses to revoke a certificate", async () => {
  expect((await as("admin", "revoke", "x509 CN=ann")).code).toBe(2);
});
