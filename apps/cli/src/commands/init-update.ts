/** init --update: gives a folder of the previous release what `init` writes today. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { noteExistingData, settingTable } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { settingsFile } from "../setup/hub-folder.ts";
import { appRule } from "../setup/roles.ts";
import {
  completeGitignore,
  peersOf,
  WrittenHub,
  type WrittenMember,
  writePeers,
  writeRejoin,
} from "../setup/written-hub.ts";
import { print, printAll, type SharedFlags, shellWord } from "../terminal/terminal.ts";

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
    const { hadDataFile, data = settingTable.data.default } = member.settings;
    if (noteExistingData(hadDataFile!, data))
      changes.set(hadDataFile!, "so that the member notices a missing disk");
    if (completeGitignore(folder))
      changes.set(join(folder, ".gitignore"), "further keys, and what the member writes");
  }
  const commands = appCommands(hub.own);
  if (output === "json")
    return print(
      JSON.stringify({ changed: [...changes.keys()], ...(commands.length > 0 && { commands }) }),
    );
  const lines = [...changes].map(([file, what]) => `    ${file}: ${what}`);
  if (changes.size === 0) print(`${top} is up to date`);
  else printAll(["Changed these files. Copy each to its machine:", "", ...lines]);
  if (commands.length > 0)
    printAll([
      "",
      "A new hub has /app, a private place with a history, which workers and editors may change.",
      "Unless this hub has a /app already, these commands add it:",
      "",
      ...commands.map((command) => `    ${command}`),
      "",
      'To apply a folder there, copy the line of "/config" in "schemas" of each identity.json for "/app".',
    ]);
}

/** They add to the hub's present rules, which may differ from the folder's first rules. */
function appCommands({ config, settings: { firstRules } }: WrittenMember): readonly string[] {
  const hasRule =
    firstRules !== undefined &&
    existsSync(firstRules) &&
    readFileSync(firstRules, "utf8").includes(`"${appRule.path}"`);
  if (hasRule) return [];
  const flag = `--config ${shellWord(config)}`;
  const edit = `sed 's|"rules" *: *\\[|&${JSON.stringify(appRule)},|'`;
  return [
    `copse rules get ${flag} | ${edit} | copse rules set - --create-roots ${flag}`,
    `copse history on /app ${flag}`,
  ];
}
