/** Which changes to a data directory count as a loss. */
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { FileDisk } from "../src/disk/file-disk.ts";
import { NeededFiles } from "../src/disk/needed-files.ts";

it("a link to the moved directory is no loss, but a copy in its place is", () => {
  const top = fs.mkdtempSync(join(tmpdir(), "copse-needed-"));
  const [data, moved] = [join(top, "data"), join(top, "moved")];
  fs.mkdirSync(data);
  const fd = fs.openSync(join(data, "1.wal"), "w");
  onTestFinished(() => {
    fs.closeSync(fd);
    fs.rmSync(top, { recursive: true });
  });
  const needed = new NeededFiles(data, []);
  needed.committingTo("1.wal", fd);
  fs.renameSync(data, moved);
  fs.symlinkSync(moved, data);
  expect(needed.areLost).toBe(false);
  fs.unlinkSync(data);
  fs.cpSync(moved, data, { recursive: true });
  expect(needed.areLost).toBe(true);
});

it("a snapshot may be deleted while another one is left", () => {
  const data = fs.mkdtempSync(join(tmpdir(), "copse-needed-"));
  onTestFinished(() => fs.rmSync(data, { recursive: true }));
  const names = ["1.snap", "2.snap"];
  for (const name of names) fs.writeFileSync(join(data, name), "");
  const needed = new NeededFiles(data, names);
  const losses = names.map((name) => {
    fs.rmSync(join(data, name));
    return needed.areLost;
  });
  expect(losses).toEqual([false, true]);
});

it("an error of the disk just after a loss waits until the files are back", async () => {
  const data = fs.mkdtempSync(join(tmpdir(), "copse-needed-"));
  onTestFinished(() => fs.rmSync(data, { recursive: true }));
  const identity = join(data, "identity.json");
  fs.writeFileSync(identity, "{}");
  const disk = new FileDisk(data);
  const errors: unknown[] = [];
  fs.mkdirSync(join(data, "unwritable"));
  disk.append("unwritable", Buffer.from("x"), false, (error) => errors.push(error));
  fs.renameSync(identity, `${identity}.away`);
  await new Promise(setImmediate);
  expect(errors).toEqual([]);
  fs.renameSync(`${identity}.away`, identity);
  await expect.poll(() => disk.isLost()).toBe(false);
  expect(errors).toMatchObject([{ code: "EISDIR" }]);
  await disk.close();
});
