/** Which changes to a data directory count as a loss. */
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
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
