import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { link, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { removeFile } from "../src/disk/removal.ts";

const folder = mkdtempSync(join(tmpdir(), "copse-removal-"));
afterAll(() => rmSync(folder, { recursive: true }));

const file = join(folder, "removed-1.tmp");
const MB = 1_000_000;

it("shortens a large file step by step", async () => {
  writeFileSync(file, Buffer.alloc(40 * MB));
  const sizes: number[] = [];
  await removeFile(file, () => {
    sizes.push(statSync(file).size / MB);
    return false;
  });
  expect(sizes.length).toBeGreaterThan(3);
  expect(sizes[0]).toBe(40);
  expect(sizes.every((size, at) => at === 0 || size < sizes[at - 1]!)).toBe(true);
  expect(readdirSync(folder)).toEqual([]);
});

it("deletes small files, missing files, and the rest of a large one if time is short", {
  tags: "ci",
}, async () => {
  writeFileSync(file, "small");
  await removeFile(file, () => false);
  await removeFile(file, () => false);
  writeFileSync(file, Buffer.alloc(400 * MB));
  const from = performance.now();
  await removeFile(file, () => performance.now() - from > 20);
  expect(readdirSync(folder)).toEqual([]);
});

it.each([link, symlink])("leaves a file whole under its other name: %o", async (addName) => {
  const kept = join(folder, "kept.snap");
  writeFileSync(kept, Buffer.alloc(5 * MB));
  await addName(kept, file);
  await removeFile(file, () => false);
  expect(readdirSync(folder)).toEqual(["kept.snap"]);
  expect(statSync(kept).size).toBe(5 * MB);
  rmSync(kept);
});
