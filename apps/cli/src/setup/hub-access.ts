/**
 * The address and the credentials for a command with `--config`.
 *
 * Invariant: the environment never leads it to another hub. A shell often has production's
 * variables while its user works on staging, so they count only if they belong to this hub. Flags
 * always count.
 */
import { resolve } from "node:path";
import {
  ConfigError,
  checkIdentityFile,
  type GivenIdentity,
  type GivenSettings,
  isOwnToken,
  settingTable,
  signToken,
} from "@copse/server";
import { readConfigFile } from "../settings/config-file.ts";
import { note, type SharedFlags, tokenIn } from "../terminal/terminal.ts";
import { ownIssuer } from "./roles.ts";
import { directUrlsOf, usageErrorOf, WrittenHub } from "./written-hub.ts";

/** The name in the history and the audit log of what a command does with the folder's key. */
const folderUser = "init-folder";
const folderTokenMs = 600_000;

/**
 * @param flags from the command line alone
 * @param all with the environment
 * @throws UsageError
 */
export async function accessTo(
  config: string,
  flags: SharedFlags,
  all: SharedFlags,
): Promise<SharedFlags> {
  const settings = readConfigFile(config);
  const identity = settings.identity === undefined ? null : resolve(settings.identity);
  const isSignedHere =
    identity === null || hasCredential(flags)
      ? null
      : await isOwnToken(identity, ownIssuer, tokenOf(all)).catch(withoutOwnKey);
  // A token that was exported with the URL goes there anyway, and another hub refuses it.
  const mayTunnel = isSignedHere === true;
  const isUrlOwn =
    all.isUrlGiven === true &&
    (flags.isUrlGiven === true || isOfHub(all.url, config, settings, mayTunnel));
  const isUrlForeign = all.isUrlGiven === true && !isUrlOwn;
  const url = isUrlOwn ? all.url : urlOf(settings);
  if (isUrlForeign && flags.output === "text")
    note(`using ${url} of ${config}, not COPSE_URL; --url overrides both`);
  if (hasCredential(flags)) return { ...flags, url };
  if (identity !== null && isSignedHere === null && !hasCredential(all) && flags.output === "text")
    noteIfUnusable(identity);
  if (isSignedHere === null) return { ...(isUrlForeign ? flags : all), url };
  if (isSignedHere) {
    // The signature says nothing about the passwords beside the token.
    const credentials = all.credentials.filter(({ scheme }) => !isUrlForeign || scheme === "token");
    return { ...all, credentials, url };
  }
  // A password, or a token of another issuer, that was exported together with this hub's URL.
  const isForThisHub =
    isUrlOwn && flags.isUrlGiven !== true && hostOf(all.url) === hostOf(urlOf(settings));
  if (isForThisHub && hasCredential(all)) return { ...all, url };
  return { ...flags, url, newToken: await adminTokens(identity!, folderUser) };
}

/** Whoever has the key can sign an admin's token anyway. @throws UsageError */
export async function adminTokens(
  identity: string | GivenIdentity,
  subject: string,
): Promise<() => Promise<string>> {
  const terms = {
    issuer: ownIssuer,
    subject,
    roles: ["admin"],
    withOldestKey: true,
    lifetimeMs: folderTokenMs,
  };
  const newToken = (): Promise<string> => signToken(identity, terms);
  // The client would only retry after such an error.
  await newToken().catch((error: unknown) => Promise.reject(usageErrorOf(error)));
  return newToken;
}

/** The hub runs with the former file, so the refusal that follows wouldn't name the cause. */
function noteIfUnusable(identity: string): void {
  try {
    checkIdentityFile(identity);
  } catch (error) {
    note(`copse: can't sign a token: ${(error as Error).message}`);
  }
}

function withoutOwnKey(error: unknown): null {
  if (error instanceof ConfigError) return null;
  throw error;
}

export function hasCredential({ credentials, tokenFile }: SharedFlags): boolean {
  return credentials.length > 0 || tokenFile !== undefined;
}

function tokenOf({ credentials, tokenFile }: SharedFlags): string {
  if (tokenFile === undefined)
    return credentials.find(({ scheme }) => scheme === "token")?.credential ?? "";
  try {
    return tokenIn(tokenFile);
  } catch {
    // It may be another hub's. If it is chosen for this one, the connect reports it.
    return "";
  }
}

export function urlOf({
  advertise,
  tlsCert,
  listen = settingTable.listen.default,
}: GivenSettings): string {
  const address = listen.replace(/^(0\.0\.0\.0|\[::\]):/, "127.0.0.1:");
  return advertise ?? `${tlsCert === undefined ? "ws" : "wss"}://${address}`;
}

function isOfHub(
  urls: string,
  config: string,
  settings: GivenSettings,
  mayTunnel: boolean,
): boolean {
  const members = settings.identity === undefined ? [] : new WrittenHub(config).members;
  const direct = members.flatMap((member) => directUrlsOf(member, mayTunnel));
  return areAmong(urls, [urlOf(settings), ...direct]);
}

/** A URL without TLS doesn't count for a URL with TLS, because the token would be readable. */
export function areAmong(urls: string, own: readonly string[]): boolean {
  const hasTls = (url: string): boolean => /^\s*(wss|https):/i.test(url);
  return urls
    .split(",")
    .every((url) =>
      own.some((one) => hostOf(one) === hostOf(url) && (hasTls(url) || !hasTls(one))),
    );
}

/** With the port and the path, because one proxy may serve several hubs. */
function hostOf(url: string): string {
  if (!URL.canParse(url)) return url;
  const { host, pathname } = new URL(url);
  return (
    host.replace(/^(localhost|\[::1\])(?=:|$)/, "127.0.0.1") + pathname.replace(/(\/v1)?\/?$/, "")
  );
}
