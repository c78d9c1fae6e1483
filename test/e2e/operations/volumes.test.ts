/** Data directories and folders that another user owns, or that are away for a while. */
// @module-tag ci

import { execSync } from "node:child_process";
import {
  chmodSync,
  chownSync,
  cpSync,
  mkdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { FileDisk } from "@copse/server";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUseAsRoot } from "../../support/machine.ts";
import {
  command,
  freePort,
  killAll,
  Process,
  copse as run,
  serve,
  until,
} from "../../support/processes.ts";

afterEach(killAll);

it("a member serves again once its directory is back, and has lost nothing", async () => {
  const top = temporaryFolder("moved");
  const [data, away] = [join(top, "data"), join(top, "away")];
  const hub = await serve(data, await freePort());
  const copse = await connect(hub.url);
  const held = await lock(copse, "/lock");
  renameSync(data, away);
  await hub.process.printed(/data directory was deleted/);
  const written = copse.create("/meanwhile", "1", { timeoutMs: 10_000 });
  renameSync(away, data);
  await written;
  expect(held.isHeld).toBe(true);
  await hub.process.printed(/data directory is back/);
  await until(async () => (await fetch(`${hub.page}/readyz`)).ok);
  await hub.process.kill9();
  await serve(data, hub.port);
  expect((await copse.get("/meanwhile")).data).toBe("1");
  await copse.close();
});

it("each operation of the disk waits for the same files, and a copy won't do", async () => {
  const top = temporaryFolder("moved");
  const [data, away] = [join(top, "data"), join(top, "away")];
  mkdirSync(data);
  const disk = new FileDisk(data);
  const bytes = Buffer.from("ab");
  await new Promise((done) => disk.commit("1.wal", bytes, done));
  for (const name of ["old", "new.tmp"])
    await new Promise((done) => disk.append(name, bytes, true, done));
  const underWay = new Promise((done) => disk.append("first", bytes, true, done));
  renameSync(data, away);
  const all = Promise.all([
    underWay,
    new Promise((done) => disk.remove("old", done)),
    new Promise((done) => disk.rename("new.tmp", "new.snap", done)),
    new Promise((done) => disk.commit("2.wal", bytes, done)),
    new Promise((done) => disk.readLater("1.wal", 0, 2, done)),
  ]);
  cpSync(away, data, { recursive: true });
  await until(async () => disk.isLost() && disk.stalledMs === 0);
  expect(disk.isLost()).toBe(true);
  renameSync(data, join(top, "copy"));
  renameSync(away, data);
  await expect.poll(() => disk.isLost()).toBe(false);
  expect(await all).toEqual([null, null, null, null, null]);
  expect([disk.list(), disk.size("first")]).toEqual([["1.wal", "2.wal", "first", "new.snap"], 2]);
  await disk.close();
});

it("a commit that is under way is not acknowledged while its file is lost", async () => {
  const top = temporaryFolder("moved");
  const [data, away] = [join(top, "data"), join(top, "away")];
  mkdirSync(data);
  const disk = new FileDisk(data);
  await new Promise((done) => disk.commit("1.wal", Buffer.from("a"), done));
  const results: unknown[] = [];
  disk.commit("1.wal", Buffer.from("b"), (error) => results.push(error));
  renameSync(data, away);
  expect(disk.isLost()).toBe(true);
  await until(async () => disk.stalledMs === 0);
  // Each further look checks whether the files are back.
  expect(disk.isLost()).toBe(true);
  await new Promise((done) => setImmediate(done));
  expect(results).toEqual([]);
  renameSync(away, data);
  await expect.poll(() => disk.isLost()).toBe(false);
  expect([results, String(disk.read("1.wal", 0, 3))]).toEqual([[null], "ab\0"]);
  await disk.close();
});

/** A copy of the command that user 1000 may run, in a folder that it returns as `top`. */
function commandOfUser() {
  const top = temporaryFolder("owned");
  for (const part of ["bin", "dist", "package.json"])
    cpSync(join(command, "../..", part), join(top, part), { recursive: true });
  for (const folder of [top, join(top, "..")]) chmodSync(folder, statSync(folder).mode | 0o055);
  const user = ["--reuid=1000", "--regid=1000", "--clear-groups", process.execPath];
  const serveAsUser = (...flags: string[]) =>
    new Process("setpriv", [...user, "bin/copse.js", "serve", ...flags], { cwd: top });
  return { top, serveAsUser };
}

it.each([
  ["SIGTERM", /acknowledged.json|\d+\.(wal|snap)/],
  ["SIGKILL", /lock.sock/],
] as const)("after a run as root that %s ends, names the file and chown", async (signal, file) => {
  if (!mayUseAsRoot("another user", ["setpriv", "util-linux"])) return;
  const { top, serveAsUser } = commandOfUser();
  const [data, port] = [join(top, "data"), await freePort()];
  mkdirSync(data);
  chownSync(data, 1000, 1000);
  const flags = ["--data", data, "--listen", `127.0.0.1:${port}`];
  const first = serveAsUser(...flags);
  await first.printed(/copse serves/);
  first.child.kill("SIGTERM");
  await first.exited;
  const ofRoot = await serve(data, port);
  await run(ofRoot.url, "create", "/by-root");
  const beside = serveAsUser(...flags);
  await beside.exited;
  expect(beside.err).toContain("in use by another process");
  ofRoot.process.child.kill(signal);
  await ofRoot.process.exited;

  const refused = serveAsUser(...flags);
  expect(await refused.exited).not.toBe(0);
  const [, foreign, chown] = /(\S+) belongs to root.*(chown -R .*)/.exec(refused.err) ?? [];
  expect(foreign).toMatch(file);
  execSync(chown!);
  await serveAsUser(...flags).printed(/copse serves/);
  expect((await run(ofRoot.url, "ls", "/")).out).toContain("by-root");
});

it.each([
  ["--data", "", 0o755, 1],
  ["--data", "/below", 0o755, 1],
  ["--config", "/copse.json", 0o700, 2],
])("%s DIR%s of root: names the owner, our user and the remedy", async (flag, name, mode, code) => {
  if (!mayUseAsRoot("another user", ["setpriv", "util-linux"])) return;
  const { top, serveAsUser } = commandOfUser();
  mkdirSync(join(top, "volume"), { mode });
  const hub = serveAsUser(flag, `volume${name}`);
  await hub.printed(/volume belongs to root, and copse runs as user 1000.*chown -R 1000:1000 /);
  expect(await hub.exited).toBe(code);
});

it.each(["1.wal", "2.wal"])("the files aren't back while %s has an older content", async (name) => {
  const top = temporaryFolder("moved");
  const [data, away] = [join(top, "data"), join(top, "away")];
  mkdirSync(data);
  const disk = new FileDisk(data);
  const contents: Buffer[] = [];
  for (const segment of ["1.wal", "1.wal", "2.wal", "2.wal"]) {
    await new Promise((done) => disk.commit(segment, Buffer.from("ab"), done));
    if (segment === name) contents.push(readFileSync(join(data, name)));
  }
  renameSync(data, away);
  expect(disk.isLost()).toBe(true);
  renameSync(away, data);
  for (const content of contents) {
    writeFileSync(join(data, name), content);
    disk.isLost();
    await new Promise((done) => setImmediate(done));
    expect(disk.isLost()).toBe(content === contents[0]);
  }
  await disk.close();
});

it("a backup is restored beside itself and lost+found, but never over a hub's data", async () => {
  const volume = temporaryFolder("volume");
  const backup = join(volume, "copse.snap");
  mkdirSync(join(volume, "lost+found"));
  const { url, page } = await serve(temporaryFolder("saved"), await freePort());
  await fetch(`${page}/v1/znodes/kept`, { method: "PUT", body: "1" });
  await run(url, "snapshot", "save", backup);
  const restore = () => run(url, "snapshot", "restore", backup, "--data", volume);
  expect(await restore()).toMatchObject({ code: 0 });
  expect(await restore()).toMatchObject({ code: 1, err: expect.stringContaining("not empty") });
  const hub = await serve(volume, await freePort());
  expect(await (await fetch(`${hub.page}/v1/znodes/kept`)).text()).toBe("1");
  expect(statSync(backup).size).toBeGreaterThan(0);
});
