/** The folder and the proxy's block for a member that joins or leaves a hub of `init`. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { isIP } from "node:net";
import { join, resolve } from "node:path";
import { type GivenSettings, isLoopback } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { bytesOf, jsonIn, textOf } from "../files/text-files.ts";
import { settingOf } from "../settings/settings.ts";
import { serviceOf } from "./host-files.ts";
import {
  dropInFile,
  jsonOf,
  newSecret,
  pathWithin,
  peerSecretFile,
  settingsFile,
  unitFile,
} from "./hub-folder.ts";
import {
  endpointOf,
  membersOf,
  type PlannedMember,
  privateNetworks,
  refusePublicPeer,
  toPeerPort,
} from "./hub-plan.ts";
import { currentMembers, recordJoining, recordRemoval } from "./removed-members.ts";
import {
  clientAddressesOf,
  completeGitignore,
  editJson,
  memberOf,
  peersOf,
  replaceFile,
  type WrittenHub,
  type WrittenMember,
  writePeers,
  writeRejoin,
} from "./written-hub.ts";

/** They belong to the first start of one member, or to one machine. */
const notCopied = ["found", "zookeeperAdvertise"];
const writtenByMember = ["auditFile", "hadDataFile"];

export interface JoiningMember extends PlannedMember {
  readonly id: string;
  readonly path: string;
}

/**
 * @param given HOST:PORT for clients; by default the peer's host, with the port that `init` gives
 * it
 * @throws UsageError
 */
export function joiningMemberOf(
  hub: WrittenHub,
  id: string,
  peer: string,
  given?: string,
): JoiningMember {
  // The command also changes the role of a member that has its folder already.
  const same = currentMembers(hub).find((one) => one.id === id && peersOf(one).get(id) === peer);
  const listen = given ?? same?.settings.listen;
  const { host, port } = endpointOf(peer, "--peer");
  if (same === undefined && hub.own.settings.peerTlsCert === undefined)
    refusePublicPeer(peer, "--peer");
  const usual = endpointOf(hub.own.settings.listen ?? "127.0.0.1:7181", "listen").port;
  const own = listen === undefined ? null : endpointOf(listen, "--listen");
  const clientPort = own?.port ?? (usual < 1_024 ? usual : port - toPeerPort);
  const [planned] = membersOf(clientPort === usual ? host : `${host}:${clientPort}`, usual);
  const path = same?.folder ?? join(hub.top, planned!.folder);
  const taken = existsSync(join(path, settingsFile)) ? memberOf(join(path, settingsFile)) : null;
  if (
    taken !== null &&
    !hub.members.some((member) => member.id === id && member.identity === taken.identity)
  )
    throw new UsageError(
      `${path} is the folder of member ${taken.id}: move it away, or use that id`,
    );
  // The files are copied after the ensemble has changed, which is too late to fail.
  const model = same ?? hub.own;
  for (const name of filesOf(hub, model).map((file) => pathWithin(model.folder, file)))
    if (name !== null) bytesOf(join(model.folder, name));
  const bound = planned!.listen.replace(/:\d+$/, "");
  const peerPlace = { address: peer, listen: same?.settings.peerListen ?? `${bound}:${port}` };
  // Clients may have another network than peers. A proxy can't dial another machine's loopback.
  const isReachable =
    own !== null &&
    !["0.0.0.0", "[::]"].includes(own.host) &&
    isLoopback(own.host) === isLoopback(host);
  const address = isReachable ? `${own.host}:${own.port}` : planned!.address;
  return { ...planned!, address, listen: listen ?? planned!.listen, peer: peerPlace, id, path };
}

/**
 * Writes the folder, and returns the next steps. A member's data stays as it is.
 * @param peers the addresses of all members for their peers, by id
 */
export function writeJoiningMember(
  hub: WrittenHub,
  joining: JoiningMember,
  peers: ReadonlyMap<string, string>,
): readonly string[] {
  const { id, path, address, listen, adminListen, peer } = joining;
  const isElsewhere = !isLoopback(endpointOf(address, "--peer").host);
  const lacking = isElsewhere
    ? hub.members.filter(({ settings }) => settings.peerSecretFile === undefined)
    : [];
  const secret = newSecret();
  for (const member of lacking) {
    replaceFile(join(member.folder, peerSecretFile), secret);
    editJson(member.config, (settings) => Object.assign(settings, { peerSecretFile }));
  }
  const current = currentMembers(hub);
  const others = current.filter((member) => member.id !== id);
  const changed = others.filter((member) => {
    // A member may reach another at an address that only its own settings have.
    const own = [...peersOf(member)].filter(([other]) => other !== id && peers.has(other));
    const isChanged = writePeers(member, new Map([...peers, ...own]));
    if (isChanged) writeRejoin(member);
    return isChanged;
  });
  const kept = current.find(({ folder }) => resolve(folder) === resolve(path));
  const model = memberOf((kept ?? hub.own).config);
  const written = jsonIn(textOf(model.config), model.config) as GivenSettings;
  const dropped = kept === undefined ? notCopied : ["found"];
  const copied = Object.entries(written).filter(([name]) => !dropped.includes(name));
  const settings: GivenSettings = {
    ...Object.fromEntries(copied),
    id,
    listen,
    adminListen: kept?.settings.adminListen ?? adminListen,
    // Without TLS, each member has its own address.
    ...(written.advertise?.startsWith("ws:") === true && { advertise: `ws://${address}` }),
    ...(isElsewhere && kept === undefined && trustOf(model, peers)),
    peers: [...peers].map((entry) => entry.join("=")).join(","),
    peerListen: peer!.listen,
    join: true,
    rejoin: kept?.settings.rejoin ?? true,
  };
  const outside: string[] = [];
  for (const file of filesOf(hub, model)) {
    const name = pathWithin(model.folder, file);
    if (name === null) outside.push(file);
    else {
      const source = join(model.folder, name);
      replaceFile(join(path, name), readFileSync(source), statSync(source).mode);
    }
  }
  completeGitignore(path);
  replaceFile(join(path, settingsFile), jsonOf(settings));
  recordJoining(hub, id, path);
  const former = addressesOf(hub, id);
  const proxy = hub.changeProxy((all) =>
    all.includes(address) ? all : [...all.filter((one) => !former.includes(one)), address],
  );
  const service = serviceOf(settings.name ?? null);
  const taken = (["zookeeperListen", "zookeeperTlsListen"] as const).filter((name) => {
    const at = model.id === id ? undefined : settings[name];
    return at !== undefined && !(isElsewhere && /^(0\.0\.0\.0|127\.|localhost:|\[::1?\])/.test(at));
  });
  return [
    ...lacking
      .filter((member) => current.includes(member))
      .map(
        (member) =>
          `Member ${member.id} had no secret for its peers. Copy ${peerSecretFile} and ${settingsFile} from ${member.folder} to it, and restart it.`,
      ),
    ...changed.map(
      (member) =>
        `${member.config} has the new list of peers. Copy it to member ${member.id}, unless that runs from this folder${peersOf(member).size > 1 ? "" : ": without the list, it would found a second hub if it lost its data"}.`,
    ),
    ...taken.map((name) => `Change ${name} in its settings: member ${model.id} has that address.`),
    ...outside.map((file) => `The new member also needs ${file}.`),
    `Install copse on its machine, copy ${path} there (for systemd, to /var/lib/${service}), and start it:`,
    "",
    `    copse serve --config ${join(path, settingsFile)}`,
    "",
    ...(proxy === null ? [] : [`Then give the proxy ${proxy} again, and reload it.`]),
  ];
}

/** Returns the file of the proxy's block if it has changed. */
export function dropMember(hub: WrittenHub, id: string): string | null {
  recordRemoval(hub, id);
  const former = addressesOf(hub, id);
  return hub.changeProxy((all) => all.filter((one) => !former.includes(one)));
}

/** A proxy beside a single member reaches other machines from the address of that machine. */
function trustOf(
  { id, settings: { trustProxy = [] } }: WrittenMember,
  peers: ReadonlyMap<string, string>,
): GivenSettings {
  if (trustProxy.length === 0 || !trustProxy.every((network) => isLoopback(network))) return {};
  const host = (peers.get(id) ?? "").replace(/:\d+$/, "").replace(/^\[|\]$/g, "");
  return { trustProxy: isIP(host) === 0 ? privateNetworks : [host], proxyHops: 1 };
}

/** The files that a member's settings name, and those that `init` has put beside them. */
function filesOf(hub: WrittenHub, model: WrittenMember): readonly string[] {
  const named = Object.entries(model.settings).flatMap(([name, file]) =>
    settingOf(name)?.value === "<file>" && !writtenByMember.includes(name) ? [String(file)] : [],
  );
  const beside = [unitFile, dropInFile, ".gitignore"].filter((name) =>
    existsSync(join(model.folder, name)),
  );
  return [...named, ...hub.keyFilesOf(model), ...beside];
}

/** The addresses that a proxy may have for the members with this id. */
function addressesOf({ members }: WrittenHub, id: string): readonly string[] {
  return members.filter((member) => member.id === id).flatMap(clientAddressesOf);
}
