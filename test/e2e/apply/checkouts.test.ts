/** `apply` stores only the commit's files, however they were checked out. */
// @module-tag ci

import { spawnSync } from "node:child_process";
import { readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { history } from "@copse/client/history";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { command, copse, killAll, Process } from "../../support/processes.ts";
import { Repository } from "../../support/repository.ts";

let hub: Hub;
let client: Copse;
let to: string;
let count = 0;
const apply = (folder: string, ...flags: string[]) =>
  copse(hub.url, "apply", folder, "--to", to, ...flags);
const names = async () => (await client.children(to)).children;
const refusal = (words: RegExp) => ({ code: 2, err: expect.stringMatching(words) });
const withSecret = {
  "../.gitignore": "*.local.yaml\n",
  "a.txt": "1",
  "db.local.yaml": "key: secret",
};

function folderOf(files: Readonly<Record<string, string | Buffer>>): string {
  const folder = temporaryFolder("files");
  for (const [name, data] of Object.entries(files)) writeFileSync(join(folder, name), data);
  return folder;
}

/** The hub runs in this process, so the test must not block. */
async function succeed(
  program: string,
  words: readonly string[],
  options: object = {},
): Promise<void> {
  const run = new Process(program, words, options);
  expect(await run.exited, run.err).toBe(0);
}

function addHook({ top }: Repository, name: string, folder: string): void {
  const line = `"${process.execPath}" "${command}" --url ${hub.url} apply "${folder}" --to ${to}`;
  writeFileSync(join(top, ".git/hooks", name), `#!/bin/sh\n${line}\n`, { mode: 0o755 });
}

beforeAll(async () => {
  hub = await startHub();
  client = await connect(hub.url);
  await copse(hub.url, "history", "on", "/config");
});
beforeEach(() => {
  to = `/config/site-${++count}`;
});
afterAll(async () => {
  killAll();
  await client.close();
  await hub.destroy();
});

it("skips a bare .env and the backups of editors, also outside git", async () => {
  await apply(
    folderOf({ ".env": "KEY=secret", "a.yaml~": "1", "#a.yaml#": "1", "web.env": "A=1" }),
  );
  expect((await client.get(to)).data).toBeNull();
  expect(await names()).toEqual(["web"]);
});

it("stores the commit beside an untracked .env", async () => {
  const repository = new Repository({ "a.txt": "1" });
  repository.write({ ".env": "KEY=secret" });
  await apply(repository.folder);
  expect((await client.get(to)).data).toBeNull();
  expect((await copse(hub.url, "schema", "get", `${to}/.copse-apply`)).out).toContain(
    repository.git("rev-parse", "HEAD"),
  );
});

it("skips ignored files in a post-receive hook", async () => {
  const repository = new Repository(withSecret);
  addHook(repository, "post-receive", repository.folder);
  await succeed("git", ["-C", repository.clone(), "push", "origin", "main:pushed"]);
  expect(await names()).toEqual(["a"]);
});

it("skips ignored files in a worktree's hook, and refuses a worktree without its repository", async () => {
  const [repository, tree] = [new Repository(withSecret), temporaryFolder("worktree")];
  repository.git("worktree", "add", tree);
  writeFileSync(join(tree, "config/db.local.yaml"), "key: secret");
  addHook(repository, "post-checkout", "config");
  await succeed("git", ["-C", tree, "checkout", "-b", "other"]);
  expect(await names()).toEqual(["a"]);
  rmSync(join(repository.top, ".git"), { recursive: true });
  expect(await apply(join(tree, "config"))).toMatchObject(refusal(/git has failed/));
});

it("skips ignored files in the work tree of a bare repository", async () => {
  const [repository, tree] = [new Repository(withSecret), temporaryFolder("site")];
  const bare = repository.clone("--bare");
  const options = { cwd: bare, env: { ...process.env, GIT_DIR: ".", GIT_WORK_TREE: tree } };
  spawnSync("git", ["checkout", "-f", "main"], options);
  writeFileSync(join(tree, "config/db.local.yaml"), "key: secret");
  await succeed(
    process.execPath,
    [command, "--url", hub.url, "apply", join(tree, "config"), "--to", to],
    options,
  );
  expect(await names()).toEqual(["a"]);
});

const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${"a".repeat(64)}\nsize 9\n`;

it.each([
  ["a pointer of Git LFS", pointer, /logo\.bin .*git lfs pull/],
  ["a locked file of git-crypt", "\0GITCRYPT\0ciphertext", /logo\.bin .*git-crypt unlock/],
])("refuses %s, and doesn't export over it", async (_, text, words) => {
  const { folder } = new Repository({ "logo.bin": text });
  expect(await apply(folder)).toMatchObject(refusal(words));
  await client.create(`${to}/logo`, "plain", { parents: true });
  expect(await copse(hub.url, "export", to, "--dir", folder)).toMatchObject(refusal(words));
});

it("takes a text that only quotes a pointer", async () => {
  expect((await apply(folderOf({ "help.txt": `For example:\n${pointer}` }))).code).toBe(0);
});

it("refuses a submodule until it is checked out", async () => {
  const [inner, outer] = [new Repository({ "../a.txt": "1" }), new Repository({ "b.txt": "2" })];
  const allowed = ["-c", "protocol.file.allow=always", "submodule"];
  outer.git(...allowed, "add", inner.top, "config/shared");
  outer.commit({});
  const clone = outer.clone();
  for (const folder of ["config", "config/shared"])
    expect(await apply(join(clone, folder))).toMatchObject(refusal(/shared is a submodule/));
  outer.git("-C", clone, ...allowed, "update", "--init");
  expect((await apply(join(clone, "config"))).out).toContain(`${to}/shared/a`);
});

it("takes a submodule's files without its .git, but not its emptied or missing folder", async () => {
  const [inner, outer] = [new Repository({ "../a.txt": "1" }), new Repository({ "b.txt": "2" })];
  outer.git("-c", "protocol.file.allow=always", "submodule", "add", inner.top, "config/shared");
  outer.commit({});
  const shared = join(outer.folder, "shared");
  rmSync(join(shared, ".git"));
  expect((await apply(outer.folder)).out).toContain(`${to}/shared/a`);
  for (const gone of [join(shared, "a.txt"), shared]) {
    rmSync(gone, { recursive: true });
    expect(await apply(outer.folder, "--prune")).toMatchObject(refusal(/shared is a submodule/));
  }
});

it("refuses an empty submodule behind a link", async () => {
  const [inner, outer] = [new Repository({ "../a.txt": "1" }), new Repository({ "b.txt": "2" })];
  outer.git("-c", "protocol.file.allow=always", "submodule", "add", inner.top, "vendor");
  symlinkSync("../vendor", join(outer.folder, "shared"));
  outer.commit({});
  expect(await apply(join(outer.clone(), "config"))).toMatchObject(
    refusal(/vendor is a submodule/),
  );
  expect((await apply(outer.folder)).out).toContain(`${to}/shared/a`);
});

it("prunes a file that was removed behind a link, but not a znode that was created by hand", async () => {
  const repository = new Repository({ "c.txt": "1", "../all/a.txt": "1", "../all/b.txt": "1" });
  symlinkSync("../all", join(repository.folder, "shared"));
  repository.commit({});
  await apply(repository.folder);
  repository.git("rm", "all/b.txt");
  repository.commit({});
  expect((await apply(repository.folder, "--prune")).out).toBe(`deleted ${to}/shared/b\n`);
  await client.create(`${to}/shared/hotfix`, "1");
  expect((await apply(repository.folder, "--prune")).code).toBe(4);
});

it("refuses a sparse checkout only if it lacks a part of the folder", async () => {
  const repository = new Repository({ "a/a.txt": "1", "b/b.txt": "1", "../src/c.txt": "1" });
  repository.git("sparse-checkout", "set", "config");
  expect((await apply(repository.folder)).code).toBe(0);
  repository.git("sparse-checkout", "set", "config/a");
  expect(await apply(repository.folder, "--prune")).toMatchObject(refusal(/b\.txt .*sparse/));
  expect(await copse(hub.url, "check", repository.folder)).toMatchObject(refusal(/sparse/));
});

it.each(["outside git", "untracked", "ignored as a whole"])(
  "checks the repositories that a folder links to or contains, if it is %s",
  async (kind) => {
    const sparse = new Repository({ "a/a.txt": "1", "b/b.txt": "1" });
    const ignores = { "../.gitignore": kind === "untracked" ? "" : "config/\n" };
    const folder =
      kind === "outside git" ? folderOf({}) : new Repository({ ...ignores, ".keep": "" }).folder;
    symlinkSync(sparse.folder, join(folder, "linked"));
    sparse.git("sparse-checkout", "set", "config/a");
    expect(await apply(folder)).toMatchObject(refusal(/b\.txt .*sparse/));
    sparse.git("sparse-checkout", "set", "config");
    const outer = new Repository({ "c.txt": "1" });
    const allowed = ["-c", "protocol.file.allow=always", "submodule"];
    outer.git(...allowed, "add", sparse.top, "config/shared");
    outer.commit({});
    const clone = join(folder, "deep/clone");
    outer.git("clone", outer.top, clone);
    expect(await copse(hub.url, "check", folder)).toMatchObject(refusal(/shared is a submodule/));
    outer.git("-C", clone, ...allowed, "update", "--init");
    expect((await apply(folder)).out).toContain(`${to}/linked/b/b`);
  },
);

it("doesn't check a repository behind a link that git ignores", async () => {
  const sparse = new Repository({ "a/a.txt": "1", "b/b.txt": "1" });
  sparse.git("sparse-checkout", "set", "config/a");
  const { folder } = new Repository({ "../.gitignore": "linked\n", "c.txt": "1" });
  symlinkSync(sparse.folder, join(folder, "linked"));
  await apply(folder);
  expect(await names()).toEqual(["c"]);
});

it("takes an edit that git was told to overlook as uncommitted", async () => {
  const repository = new Repository({ "a.txt": "1" });
  repository.git("update-index", "--skip-worktree", "config/a.txt");
  await apply(repository.folder);
  repository.write({ "a.txt": "2" });
  expect((await apply(repository.folder)).err).toContain("counts as a change by hand");
});

it.each([
  ["hosts.list", "a\n"],
  ["key.pem", "a\r\nb"],
  ["map.geojson", "\ufeff{}\n\n"],
])("%s arrives byte for byte through get --file and follow", async (name, text) => {
  await apply(folderOf({ [name]: text }));
  const [got, followed] = ["got", "followed"].map((one) => join(temporaryFolder("files"), one));
  await copse(hub.url, "get", `${to}/${name}`, "--file", got!);
  const words = [command, "--url", hub.url, "follow", `${to}/${name}`, "--file", followed!];
  await new Process(process.execPath, words).printed(/updated/);
  expect(readFileSync(got!, "utf8")).toBe(text);
  expect(readFileSync(followed!, "utf8")).toBe(text);
});

it.each(["hosts", "hosts.txt"])("%s is stored without its final newline", async (name) => {
  await apply(folderOf({ [name]: "a\n" }));
  expect((await client.get(`${to}/hosts`)).data).toBe("a");
});

it("takes the subject of a signed commit with a tab as the reason", async () => {
  const repository = new Repository({ "a.txt": "1" });
  const key = join(temporaryFolder("key"), "key");
  repository.commit({ "a.txt": "2" }, "Raise\tit");
  const signature = "gpgsig -----BEGIN SSH SIGNATURE-----\n -----END SSH SIGNATURE-----\n";
  writeFileSync(
    key,
    repository.git("cat-file", "commit", "HEAD").replace("\n\n", `\n${signature}\n`),
  );
  repository.git("reset", repository.git("hash-object", "-t", "commit", "-w", key));
  repository.git("config", "log.showSignature", "true");
  await apply(repository.folder);
  expect((await history(client, `${to}/a`)).changes[0]?.why).toBe("Raise it");
});

it("prunes after the folder's last file was deleted, but not for a mistyped folder", async () => {
  const repository = new Repository({ "a.txt": "1" });
  await apply(repository.folder);
  repository.git("rm", "config/a.txt");
  repository.commit({});
  const flags = ["--prune", "--allow-empty"];
  expect((await apply(`${repository.folder}s`, ...flags, "--force")).code).toBe(2);
  expect((await apply(repository.folder, ...flags)).out).toBe(`deleted ${to}/a\n`);
  repository.commit({ "a.txt": "2" });
  expect((await apply(repository.folder, ...flags)).out).toBe(`created ${to}/a\n`);
});
