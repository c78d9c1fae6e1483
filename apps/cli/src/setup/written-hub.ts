/**
 * A folder that `init` has written, found by the settings of any one of its members. Commands
 * change the files of all members that are there, and say where each change must be copied.
 *
 * Invariants: a file is replaced by a rename, because a running member reloads it. It keeps its
 * owner, because the service's user must still read it after `sudo`.
 */
import * as fs from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { ConfigError, type GivenSettings, type OwnKey, ownKeysOf, signToken } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { readConfigFile } from "../settings/config-file.ts";
import type { SharedFlags } from "../terminal.ts";
import { jsonIn, textOf } from "../text-files.ts";
import { proxyFiles, withMembers } from "./host-files.ts";
import { ignoredByGit, jsonOf, settingsFile } from "./hub-folder.ts";
import { ownIssuer } from "./roles.ts";

export interface WrittenMember {
  readonly id: string;
  readonly config: string;
  readonly folder: string;
  /** With absolute paths. */
  readonly settings: GivenSettings;
  readonly identity: string;
}

/** The name in the history and the audit log of what a command does with the folder's key. */
const folderUser = "init-folder";
const folderTokenMs = 600_000;

export class WrittenHub {
  readonly own: WrittenMember;
  /** Those with a folder here, including `own`. */
  readonly members: readonly WrittenMember[];
  /** Has the proxy's block, and the folders of further members. */
  readonly top: string;

  /** @throws UsageError */
  constructor(config: string) {
    this.own = memberOf(config);
    const { folder } = this.own;
    const parent = join(folder, "..");
    // Another hub may lie beside this one, but it shares no secret with it.
    const secrets = secretsIn(folder);
    const membersIn = (top: string): WrittenMember[] =>
      [top, ...namesIn(top).map((name) => join(top, name))]
        .filter(
          (other) => resolve(other) !== resolve(folder) && fs.existsSync(join(other, settingsFile)),
        )
        .filter((other) => secretsIn(other).some((secret) => secrets.includes(secret)))
        .map((other) => memberOf(join(other, settingsFile)));
    const beside = this.own.settings.peers === undefined ? [] : membersIn(parent);
    const isBelow =
      beside.length > 0 || (this.own.settings.peers !== undefined && proxyFileIn(parent) !== null);
    this.top = isBelow ? parent : folder;
    const others = isBelow ? beside : membersIn(folder);
    this.members = [this.own, ...others].sort((one, other) => Number(one.id) - Number(other.id));
  }

  /** The newest first. @throws UsageError */
  keysOf({ identity }: WrittenMember = this.own): readonly OwnKey[] {
    try {
      return ownKeysOf(identity, ownIssuer);
    } catch (error) {
      throw usageErrorOf(error);
    }
  }

  /**
   * Completes the flags with the hub's address, and with an admin's token for a few minutes:
   * whoever reads the folder can sign one anyway.
   */
  async access(shared: SharedFlags): Promise<SharedFlags> {
    const url =
      shared.isUrlGiven === true ? shared.url : (this.own.settings.advertise ?? shared.url);
    if (shared.credentials.length > 0 || shared.tokenFile !== undefined) return { ...shared, url };
    const terms = { issuer: ownIssuer, subject: folderUser, roles: ["admin"], withOldestKey: true };
    const credential = await signToken(this.own.identity, {
      ...terms,
      lifetimeMs: folderTokenMs,
    }).catch((error: unknown) => Promise.reject(usageErrorOf(error)));
    return { ...shared, url, credentials: [{ scheme: "token", credential }] };
  }

  /** Returns the file of the proxy's block if it has changed. @throws UsageError */
  changeProxy(change: Parameters<typeof withMembers>[1]): string | null {
    const file = proxyFileIn(this.top);
    if (file === null) return null;
    const text = withMembers(textOf(file), change);
    if (text === null) throw new UsageError(`${file} has no list of members: change it by hand`);
    return replaceFile(file, text) ? file : null;
  }
}

export function usageErrorOf(error: unknown): unknown {
  return error instanceof ConfigError ? new UsageError(error.message) : error;
}

/** @throws UsageError */
export function memberOf(config: string): WrittenMember {
  const settings = readConfigFile(config);
  if (settings.identity === undefined)
    throw new UsageError(`${config} names no identity file: copse init writes both`);
  const identity = resolve(settings.identity);
  return { id: settings.id ?? "1", config, folder: dirname(config), settings, identity };
}

function proxyFileIn(folder: string): string | null {
  return (
    Object.values(proxyFiles)
      .map((name) => join(folder, name))
      .find((file) => fs.existsSync(file)) ?? null
  );
}

function namesIn(folder: string): readonly string[] {
  try {
    return fs.readdirSync(folder);
  } catch {
    // It is no folder of this hub if its user may not read it.
    return [];
  }
}

function secretsIn(folder: string): readonly string[] {
  return namesIn(folder)
    .filter((name) => /^(token|peer).*secret/.test(name))
    .map((name) => textOf(join(folder, name)));
}

/** Returns false if the file has this text already. @throws UsageError */
export function replaceFile(file: string, text: string | Buffer): boolean {
  const temporary = join(dirname(file), `.${basename(file)}.part`);
  try {
    const before = fs.statSync(file, { throwIfNoEntry: false });
    if (before !== undefined && fs.readFileSync(file).equals(Buffer.from(text))) return false;
    fs.mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    const mode = before?.mode ?? (basename(file).includes("secret") ? 0o600 : 0o644);
    fs.writeFileSync(temporary, text, { mode, flush: true });
    const { uid, gid } = before ?? fs.statSync(dirname(file));
    if (process.getuid?.() === 0) fs.chownSync(temporary, uid, gid);
    fs.renameSync(temporary, file);
    return true;
  } catch (error) {
    throw new UsageError(`${file} can't be written: ${(error as NodeJS.ErrnoException).code}`);
  }
}

/** Returns false if `change` has left it as it was. @throws UsageError */
export function editJson<Content extends object>(
  file: string,
  change: (content: Content) => void,
): boolean {
  const content = jsonIn(textOf(file), file) as Content;
  const before = JSON.stringify(content);
  change(content);
  return JSON.stringify(content) !== before && replaceFile(file, jsonOf(content));
}

/** Returns false if it had all lines of today's `init`. */
export function completeGitignore(folder: string): boolean {
  const file = join(folder, ".gitignore");
  const lines = fs.existsSync(file) ? textOf(file).trimEnd().split(/\r?\n/) : [];
  return replaceFile(file, `${[...new Set([...lines, ...ignoredByGit])].join("\n")}\n`);
}

/** The parts of identity.json that commands change. */
export interface IdentityContent {
  issuers: {
    name: string;
    keys: { secretFiles: string[] };
    claims?: { role?: string | { values?: string[] } };
  }[];
  schemas?: Record<string, readonly string[]>;
}

export function ownIssuerIn({ issuers }: IdentityContent): IdentityContent["issuers"][number] {
  return issuers.find(({ name }) => name === ownIssuer)!;
}
