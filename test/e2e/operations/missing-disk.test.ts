/** An empty data directory may be a disk that isn't mounted. */
// @module-tag ci

import * as fs from "node:fs";
import { join } from "node:path";
import { describeSnapshot } from "@copse/server";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUseAsRoot } from "../../support/machine.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  Process,
  serve,
  until,
} from "../../support/processes.ts";
import { copseOffline, serveFolder } from "../../support/written-hub.ts";

afterEach(killAll);

const address = async (): Promise<string> => `127.0.0.1:${await freePort()}`;

it("[O26] a single member of init founds no second hub until an operator says so", async () => {
  const top = join(temporaryFolder("missing-disk"), "hub");
  const [config, data] = [join(top, "copse.json"), join(top, "data")];
  const backup = join(top, "saved.snap");
  await copseOffline("init", top, "--listen", await address());
  const first = await serveFolder(config);
  await copseOffline("create", "/kept", "1", "--config", config);
  await copseOffline("snapshot", "save", backup, "--config", config);
  await first.kill9();
  fs.rmSync(data, { recursive: true });

  const refused = new Process(process.execPath, [command, "serve", "--config", config]);
  expect(await refused.exited).toBe(2);
  expect(refused.err).toMatch(/Is its disk mounted\?.*copse snapshot restore.*had-data/s);
  const named = new Process(process.execPath, [
    command,
    "serve",
    "--config",
    config,
    "--data",
    data,
  ]);
  expect(await named.exited).toBe(2);
  expect(fs.readdirSync(data)).toEqual([]);
  await (await serveFolder(config, "--data", join(top, "other"))).kill9();

  await copseOffline("snapshot", "restore", backup, "--data", data);
  const restored = await serveFolder(config);
  expect((await copseOffline("get", "/kept", "--config", config)).out.trim()).toBe("1");
  await restored.kill9();

  for (const name of ["data", "had-data"]) fs.rmSync(join(top, name), { recursive: true });
  await serveFolder(config);
  expect(fs.existsSync(join(top, "had-data"))).toBe(true);
});

it("[O26] members of init found no second hub if all start without their disks", async () => {
  const top = join(temporaryFolder("missing-disks"), "hub");
  const members = [await address(), await address()];
  await copseOffline("init", top, "--members", members.join());
  const folders = members.map((one) => join(top, one.replace(":", "-")));
  const peers = [await address(), await address()];
  const flagsOf = (at: number): string[] => [
    ...["--peers", `1=${peers[0]},2=${peers[1]}`, "--peer-listen", peers[at]!],
  ];
  const running = await Promise.all(
    folders.map((folder, at) => serveFolder(join(folder, "copse.json"), ...flagsOf(at))),
  );
  await until(async () => folders.every((folder) => fs.existsSync(join(folder, "had-data"))));
  await Promise.all(running.map((member) => member.kill9()));
  for (const folder of folders) fs.rmSync(join(folder, "data"), { recursive: true });
  fs.rmSync(join(folders[1]!, "had-data"));
  const empty = await Promise.all(
    folders.map(async (folder, at) => {
      const words = ["--config", join(folder, "copse.json"), "--admin-listen", await address()];
      return new Process(process.execPath, [command, "serve", ...words, ...flagsOf(at)]);
    }),
  );
  await empty[0]!.printed(/Are all disks mounted\? .*copse snapshot restore/);
  await empty[1]!.printed(/Member 1 knows that the hub had data/);
});

it("an empty hub keeps the backups of another, and is a problem until they are moved", async () => {
  const top = temporaryFolder("other-backups");
  const backups = join(top, "backups");
  const flags = ["--snapshot-every", "1s", "--snapshot-keep", "1", "--snapshot-to", backups];
  const saved = (): string[] => fs.readdirSync(backups).filter((name) => name.endsWith(".snap"));
  const start = async (data: string, saves: number): ReturnType<typeof serve> => {
    const hub = await serve(join(top, data), await freePort(), ...flags, "--log-level", "info");
    await until(async () => hub.process.err.split("saved a snapshot").length > saves);
    return hub;
  };
  const real = await start("real", 1);
  // It makes the first piece of a snapshot longer than the first read.
  fs.writeFileSync(join(top, "large"), "x".repeat(500_000));
  expect((await copse(real.url, "create", "/a", "--file", join(top, "large"))).code).toBe(0);
  const isLarge = (name: string): boolean =>
    (fs.statSync(join(backups, name), { throwIfNoEntry: false })?.size ?? 0) > 500_000;
  await until(async () => saved().length === 1 && saved().every(isLarge));
  expect((await copse(real.url, "status")).code).toBe(0);
  await real.process.kill9();
  const old = saved();
  const backup = join(top, old[0]!);

  const damaged = join(backups, "copse-20200101T000000Z-7-1.snap");
  fs.writeFileSync(damaged, "");
  // The third save shows that the second has finished its rotation.
  const empty = await start("empty", 3);
  expect(saved()).toEqual(expect.arrayContaining(old));
  expect(fs.existsSync(damaged)).toBe(false);
  expect(saved().length).toBeLessThanOrEqual(old.length + 2);
  expect(await copse(empty.url, "status")).toMatchObject({
    code: 1,
    out: expect.stringContaining("founded empty beside the backups of another hub"),
  });
  for (const name of old) fs.renameSync(join(backups, name), join(top, name));
  await until(async () => (await copse(empty.url, "status")).code === 0);
  await empty.process.kill9();

  // The backups of the empty hub are no reason to doubt the real one.
  const returned = await start("real", 1);
  expect(await copse(returned.url, "status")).toMatchObject({ code: 0 });
  await returned.process.kill9();

  await copseOffline("snapshot", "restore", backup, "--data", join(top, "restored"));
  const restored = await start("restored", 1);
  expect((await copse(restored.url, "status")).code).toBe(0);
  await restored.process.kill9();
  const clusters = saved().map((name) => describeSnapshot(join(backups, name)).cluster);
  expect(new Set(clusters).size).toBe(3);
});

it("root restores and recovers for the owner of the member's folder", async () => {
  if (!mayUseAsRoot("files of another user")) return;
  const top = temporaryFolder("owner");
  const hub = await serve(join(top, "first"), await freePort());
  await copse(hub.url, "snapshot", "save", join(top, "saved.snap"));
  const data = join(top, "member/data");
  fs.mkdirSync(join(top, "member"));
  fs.chownSync(join(top, "member"), 1_234, 1_234);
  const owners = (): Set<number> =>
    new Set([".", ...fs.readdirSync(data)].map((name) => fs.statSync(join(data, name)).uid));
  const other = join(top, "member/other");
  await copseOffline("snapshot", "restore", join(top, "saved.snap"), "--data", other);
  expect(fs.statSync(other).uid).toBe(0);
  fs.writeFileSync(join(top, "member/copse.json"), "{}");
  await copseOffline("snapshot", "restore", join(top, "saved.snap"), "--data", data);
  expect(owners()).toEqual(new Set([1_234]));
  await copseOffline("recover", "--data", data, "--alone");
  expect(owners()).toEqual(new Set([1_234]));
});
