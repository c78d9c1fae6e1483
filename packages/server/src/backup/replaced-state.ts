/** Moves a stopped member's state into its data directory, or out of it. */
import * as fs from "node:fs";
import { join, resolve } from "node:path";
import { type SnapshotPlace, SnapshotStore } from "@copse/log";
import { firstPlace } from "@copse/replica";
import { lockDirectory } from "../disk/data-directory.ts";
import { FileDisk } from "../disk/file-disk.ts";
import { writeElsewhere, writeIdentity } from "../disk/identity.ts";
import { engineOf, replaceFiles } from "../disk/replacement.ts";
import { systemRandom } from "../system-clock.ts";

/**
 * Marks the log as moved to etcd, and moves the old one aside.
 * @throws ConfigError if another process uses the directory
 */
export async function leaveDirectory(directory: string, member: string): Promise<void> {
  const path = resolve(directory);
  if (engineOf(path) === "etcd") return;
  fs.mkdirSync(path, { recursive: true, mode: 0o700 });
  const release = await lockDirectory(path, systemRandom.token);
  try {
    await replaceFiles(path, "move", (folder) => writeElsewhere(folder, member));
  } finally {
    await release();
  }
}

/**
 * Lets a member continue from a state that all voters have.
 * @param pieces its snapshot
 * @throws ConfigError if another process uses the directory
 */
export async function enterDirectory(
  directory: string,
  member: string,
  voters: readonly string[],
  pieces: AsyncIterable<string>,
): Promise<void> {
  const path = resolve(directory);
  fs.mkdirSync(path, { recursive: true, mode: 0o700 });
  const release = await lockDirectory(path, systemRandom.token);
  const token = systemRandom.token();
  try {
    await replaceFiles(path, "move", async (folder) => {
      await copyState(folder, token, firstPlace(voters), pieces);
      writeIdentity(folder, { directory: token, cluster: null, member, isRestored: true });
    });
  } finally {
    await release();
  }
}

/** @returns the file, for `copse snapshot restore` */
export async function keepState(
  directory: string,
  member: string,
  pieces: AsyncIterable<string>,
): Promise<string> {
  const time = new Date().toISOString().replace(/[:.]/g, "-");
  const folder = join(resolve(directory), `kept-${member}-${time}`);
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
  await copyState(folder, systemRandom.token(), firstPlace([member]), pieces);
  return join(folder, fs.readdirSync(folder).find((name) => name.endsWith(".snap"))!);
}

async function copyState(
  folder: string,
  token: string,
  place: SnapshotPlace,
  pieces: AsyncIterable<string>,
): Promise<void> {
  const disk = new FileDisk(folder);
  const { promise: failed, reject: fail } = Promise.withResolvers<never>();
  const copy = async (): Promise<void> => {
    const file = new SnapshotStore(disk, [], null, token, fail).create(place);
    for await (const piece of pieces)
      await new Promise<void>((resolve) => file.add(piece, resolve));
    await new Promise<void>((resolve) => file.finish(() => resolve()));
  };
  try {
    await Promise.race([copy(), failed]);
  } finally {
    await disk.close();
  }
}
