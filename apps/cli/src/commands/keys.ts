/**
 * key rotate and key retire: the key that signs the hub's own tokens.
 *
 * Invariant: no identity file names a key that its folder lacks, so a member that runs from the
 * folder can reload it at any moment.
 */
import { existsSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { UsageError } from "../exit-code.ts";
import { newSecret, pathWithin } from "../setup/hub-folder.ts";
import { currentMembers, currentPeerIds } from "../setup/removed-members.ts";
import { recordedTokens } from "../setup/token-record.ts";
import {
  completeGitignore,
  editJson,
  type IdentityContent,
  ownIssuerIn,
  replaceFile,
  WrittenHub,
  type WrittenMember,
} from "../setup/written-hub.ts";
import { note, print, printAll, type SharedFlags, shellWord } from "../terminal/terminal.ts";

export function rotateKey(config: string, { output }: SharedFlags): void {
  const hub = new WrittenHub(config);
  const folders = foldersOf(hub);
  const taken = hub.members.flatMap((member) =>
    hub.keysOf(member).map(({ file }) => basename(file)),
  );
  // It ends like the first key, so a .gitignore for that key covers it on every machine.
  const nameOf = (count: number): string => `token-${count}-secret`;
  const isTaken = (name: string): boolean =>
    hub.members.some(({ identity }) => existsSync(join(dirname(identity), name)));
  let count = 1 + Math.max(...taken.map((name) => Number(/\d+/.exec(name)?.[0] ?? 1)));
  while (isTaken(nameOf(count))) count++;
  const [name, secret] = [nameOf(count), newSecret()];
  for (const identity of new Set(hub.members.map((member) => member.identity))) {
    completeGitignore(dirname(identity));
    replaceFile(join(dirname(identity), name), secret);
    editJson<IdentityContent>(identity, (content) =>
      ownIssuerIn(content).keys.secretFiles.unshift(name),
    );
  }
  if (output === "json") return print(JSON.stringify({ added: name, folders }));
  printAll([
    `Added the key ${name}. It signs all new tokens, and the old tokens still work.`,
    "",
    ...copySteps(hub, ({ identity }) => `${name} and ${basename(identity)}`),
    "",
    "Then give every client a new token (copse token list shows them), and run:",
    "",
    `    copse key retire --config ${shellWord(config)}`,
  ]);
}

export function retireKeys(config: string, { output }: SharedFlags): void {
  const hub = new WrittenHub(config);
  const folders = foldersOf(hub);
  const [newest, ...older] = hub.keysOf();
  const plans = hub.members.map((member) => ({ member, keys: hub.keysOf(member) }));
  // After an interrupted rotation, the newest key of one folder is an old key of another.
  const other = plans.find(({ keys }) => keys[0]!.fingerprint !== newest!.fingerprint);
  if (other !== undefined)
    throw new UsageError(
      `the members differ in their newest key (${newest!.file}, ${other.keys[0]!.file}), so nothing was retired: run copse key rotate again`,
    );
  if (plans.every(({ keys }) => keys.length === 1))
    throw new UsageError("there is only one key: copse key rotate adds another first");
  const tokens = recordedTokens(hub).filter(({ expiresAt }) => Date.parse(expiresAt) > Date.now());
  for (const { member, keys } of plans) {
    editJson<IdentityContent>(member.identity, (content) => {
      ownIssuerIn(content).keys.secretFiles.splice(1);
    });
    // A file elsewhere may have other uses.
    for (const { file } of keys.slice(1))
      if (file !== keys[0]!.file && pathWithin(member.folder, file) !== null)
        rmSync(file, { force: true });
  }
  const retired = older.map(({ file }) => basename(file));
  const renewed = new Set(
    tokens.filter(({ key }) => key === newest!.fingerprint).map(({ name }) => name),
  );
  const ended = tokens.filter(({ key }) => older.some(({ fingerprint }) => fingerprint === key));
  const without = [...new Set(ended.map(({ name }) => name))].filter((name) => !renewed.has(name));
  if (without.length > 0) note(`warning: no new token was created for ${without.join(", ")}`);
  if (output === "json") return print(JSON.stringify({ retired, folders }));
  printAll([
    `Retired ${retired.join(", ") || "the old key"}. A member that has read the change refuses its tokens, and ends their sessions.`,
    "",
    ...copySteps(hub, ({ identity }) => basename(identity)),
    "",
    "Then delete the old key there.",
  ]);
}

function foldersOf(hub: WrittenHub): readonly string[] {
  return currentMembers(hub).map(({ folder }) => folder);
}

/** An installed folder has only one member, but its settings name the others. */
function copySteps(hub: WrittenHub, filesOf: (member: WrittenMember) => string): string[] {
  const { own, peers } = hub;
  const members = currentMembers(hub);
  const step = (from: WrittenMember, to: string): string =>
    `    ${filesOf(from)} from ${from.folder} to ${to}`;
  const elsewhere = currentPeerIds(hub).filter((id) => !members.some((member) => member.id === id));
  const steps = [
    ...members.map((member) => step(member, `member ${member.id}`)),
    ...elsewhere.map((id) => step(own, `member ${id}`)),
    ...(peers.size === 0 ? [step(own, "any other member that copse member list shows")] : []),
  ];
  return [
    "Copy these files to each member that does not run from its folder here. It needs no restart.",
    "",
    ...steps,
    "",
    "copse member status names each member whose keys still differ.",
  ];
}
