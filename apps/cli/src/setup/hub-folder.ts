/**
 * The folder of a new hub: for each member its settings, secrets, identity file and first rules. A
 * member's folder names its files by relative paths, so it works wherever it is copied.
 *
 * Invariant: nothing is written if one of the files exists, or a data directory.
 */
import { randomBytes } from "node:crypto";
import { lstatSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { GivenSettings } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { proxyFileOf, unitOf } from "./host-files.ts";
import type { HubPlan, PlannedMember } from "./hub-plan.ts";
import { identityOf, rulesOf } from "./roles.ts";

export const settingsFile = "copse.json";
export const unitFile = "copse.service";
const tokenSecretFile = "token-secret";
const peerSecretFile = "peer-secret";
const dataFolder = "data";
const secretBytes = 32;

/** The settings that name none of the folder's files. */
export function placeOf(plan: HubPlan, member: PlannedMember): GivenSettings {
  const { url, origins, front, certificate, trustProxy, members } = plan;
  const { listen, adminListen, address, peer } = member;
  const peers = members.map((one, at) => `${at + 1}=${one.peer?.address}`).join(",");
  return {
    ...(peer && { id: String(members.indexOf(member) + 1) }),
    listen,
    advertise: front === "nowhere" && peer !== null ? `ws://${address}` : url.origin,
    origin: origins,
    adminListen,
    ...(trustProxy.length > 0 && { trustProxy }),
    // The proxy of `init` replaces the header, so its one address is always the client's.
    ...((front === "nginx" || front === "caddy") && { proxyHops: 1 }),
    ...(front === "certificate" && { tlsCert: certificate!.cert, tlsKey: certificate!.key }),
    ...(peer && { peers, peerListen: peer.listen }),
  };
}

/** @throws UsageError */
export function writeHubFolder(top: string, plan: HubPlan): void {
  const files = filesOf(plan);
  const data = plan.members.map(({ folder }) => join(folder, dataFolder));
  try {
    for (const name of [...files.keys(), ...data])
      if (lstatSync(join(top, name), { throwIfNoEntry: false }) !== undefined)
        throw new UsageError(
          `${join(top, name)} exists, and init never overwrites: name a new folder`,
        );
    for (const [name, text] of files) {
      const file = join(top, name);
      mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
      writeFileSync(file, text, { flag: "wx", mode: name.endsWith("-secret") ? 0o600 : 0o644 });
    }
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw code === undefined ? error : new UsageError(`${top} can't be written: ${code}`);
  }
}

/** Writes each list of texts on one line. */
function jsonOf(value: object): string {
  const oneLine = (list: string): string => list.replace(/,\n */g, ", ").replace(/\n */g, "");
  return `${JSON.stringify(value, null, 2).replace(/\[\n(?: *".*\n)+ *\]/g, oneLine)}\n`;
}

function filesOf(plan: HubPlan): ReadonlyMap<string, string> {
  const newSecret = (): string => `${randomBytes(secretBytes).toString("base64url")}\n`;
  const hasPeers = plan.members[0]!.peer !== null;
  const shared = {
    "identity.json": jsonOf(identityOf(plan.isPrivate, tokenSecretFile)),
    "rules.json": rulesOf(plan.isPrivate),
    [tokenSecretFile]: newSecret(),
    ...(hasPeers && { [peerSecretFile]: newSecret() }),
    ...(plan.front !== "nowhere" && { [unitFile]: unitOf(plan) }),
    ".gitignore": `/*-secret\n/${dataFolder}/\n`,
  };
  const files = new Map<string, string>();
  for (const member of plan.members) {
    const settings: GivenSettings = {
      ...placeOf(plan, member),
      relativeTo: "file",
      data: dataFolder,
      ...(hasPeers && { peerSecretFile }),
      identity: "identity.json",
      firstRules: "rules.json",
      firstHistory: ["/config"],
    };
    for (const [name, text] of Object.entries({ [settingsFile]: jsonOf(settings), ...shared }))
      files.set(join(member.folder, name), text);
  }
  const proxy = proxyFileOf(plan);
  if (proxy !== null) files.set(proxy.name, proxy.text);
  return files;
}
