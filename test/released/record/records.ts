/**
 * The records of releases: what each one stores, and what the newest one accepts and prints.
 *
 * A record is made once, from a build of that release, and is never edited. Tests compare it with
 * this build, so they need neither the release nor the history of the repository.
 */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";

export const records = join(import.meta.dirname, "../records");

export const releases = (): string[] => readdirSync(records).sort();

export function recorded(commit: string, name: string): string {
  const bytes = readFileSync(join(records, commit, name));
  return String(name.endsWith(".gz") ? gunzipSync(bytes) : bytes);
}

/** In base64, by their paths below the folder. */
export function filesIn(folder: string): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const files = names.filter((name) => statSync(join(folder, name)).isFile());
  return Object.fromEntries(
    files.map((name) => [name, readFileSync(join(folder, name), "base64")]),
  );
}

export function restoreFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes, "base64");
  }
}
