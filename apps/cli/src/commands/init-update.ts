/** init --update: gives a folder of the previous release what `init` writes today. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { UsageError } from "../exit-code.ts";
import { settingsFile } from "../setup/hub-folder.ts";
import {
  completeGitignore,
  peersOf,
  WrittenHub,
  writePeers,
  writeRejoin,
} from "../setup/written-hub.ts";
import { print, printAll, type SharedFlags, shellWord } from "../terminal.ts";

export function updateFolder(top: string, { output }: SharedFlags): void {
  const below = existsSync(join(top, ".")) ? readdirSync(top).sort() : [];
  const config = ["", ...below]
    .map((name) => join(top, name, settingsFile))
    .find((file) => existsSync(file));
  if (config === undefined) throw new UsageError(`${top} is not a folder of copse init`);
  const hub = new WrittenHub(config);
  // It refuses a folder without the hub's own issuer, before anything is written.
  for (const member of hub.members) hub.keysOf(member);
  const older = hub.members.find(({ settings }) => settings.hadDataFile === undefined);
  if (older !== undefined)
    throw new UsageError(
      `${older.config} has no hadDataFile, so it is older than 0.16: run copse init ${shellWord(top)} --update with release 0.16 first`,
    );
  const changes = new Map<string, string>();
  const proxy = hub.changeProxy((addresses) => addresses);
  if (proxy !== null) changes.set(proxy, "how the proxy chooses a member. Reload the proxy");
  for (const member of hub.members) {
    const { config: file, folder } = member;
    const added: string[] = [];
    if (peersOf(member).size <= 1 && hub.peers.size > 1 && writePeers(member, hub.peers))
      added.push("its peers, so that it never founds a second hub");
    if (writeRejoin(member))
      added.push("`rejoin`, so that the hub replaces it if it loses its data");
    if (added.length > 0) changes.set(file, `${added.join("; ")}. Restart the member`);
    if (completeGitignore(folder))
      changes.set(join(folder, ".gitignore"), "further keys, and what the member writes");
  }
  if (output === "json") return print(JSON.stringify({ changed: [...changes.keys()] }));
  if (changes.size === 0) return print(`${top} is up to date`);
  const lines = [...changes].map(([file, what]) => `    ${file}: ${what}`);
  printAll(["Changed these files. Copy each to its machine:", "", ...lines]);
}
