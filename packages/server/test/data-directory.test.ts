/** What a start does with the files that it finds. */
import * as fs from "node:fs";
import { join } from "node:path";
import { recoverAlone } from "@copse/server";
import { expect, it } from "vitest";
import { startHub, temporaryFolder } from "../../../test/support/hub.ts";

it("a start and a recovery remove the hub's leftovers, and keep a user's files", async () => {
  const data = temporaryFolder("shared");
  await (await startHub({}, data)).stop();
  const index = "7".padStart(16, "0");
  const leftovers = ["removed-9.tmp", `${index}.snap.1.tmp`, `${index}.wal.3.end.tmp`];
  const kept = ["copse.snap", "draft.tmp", "notes", "notes.1.end"];
  const names = [...leftovers, ...kept];
  for (const name of names) fs.writeFileSync(join(data, name), name, { mode: 0o755 });
  await (await startHub({}, data)).stop();
  await recoverAlone(data);
  expect.soft(names.filter((name) => fs.existsSync(join(data, name)))).toEqual(kept);
  expect(fs.statSync(join(data, "notes")).mode & 0o777).toBe(0o700);
});

it("a stale lock is replaced although its path is as long as a socket's may be", async () => {
  const data = `${temporaryFolder("long")}/`.padEnd(103 - "/lock.sock".length, "d");
  const [lock, stale] = [join(data, "lock.sock"), join(data, "stale")];
  const hub = await startHub({}, data);
  await expect(startHub({}, data)).rejects.toThrow("in use");
  fs.linkSync(lock, stale);
  await hub.stop();
  fs.renameSync(stale, lock);
  await (await startHub({}, data)).destroy();
});
