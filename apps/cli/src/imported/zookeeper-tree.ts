/** The tree of a ZooKeeper server. Everything that a copy lacks is named. */
import { isUtf8 } from "node:buffer";
import { existsSync } from "node:fs";
import type { AclItem } from "@copse/client";
import { withLivingTtl } from "@copse/client/internal";
import { absolutePath, relativePath } from "@copse/client/path";
import type { CarriedZnode } from "@copse/client/subtree";
import { quotaIn, readDataFiles, type SourceZnode, ZookeeperSource } from "@copse/zookeeper";
import { UsageError } from "../exit-code.ts";
import { textOfAclItem } from "../terminal/acl-text.ts";
import { note, progress, shellWord } from "../terminal/terminal.ts";
import { noteNeededSettings } from "./needed-settings.ts";

export interface SourceFlags {
  /** zookeeper://HOST:PORT,HOST:PORT/PATH, or a data directory */
  readonly from: string;
  readonly logDir?: string;
  readonly allowIncomplete?: boolean;
}

export interface ZookeeperTree {
  readonly top: string;
  /** Parents first, without ZooKeeper's own znodes. */
  readonly znodes: readonly SourceZnode[];
  /** As copse stores them, by the path that they limit. */
  readonly quotas: ReadonlyMap<string, string>;
  readonly zxid: bigint;
  /** False if the server applied txns while it was read. */
  readonly isOneMoment: boolean;
}

const quotaRoot = "/zookeeper/quota";
const defaultPort = 2_181;
/** Schemes that copse has, too. */
const schemes: ReadonlySet<string | undefined> = new Set(["world", "digest", "ip", "x509", "sasl"]);

/** If nothing is left of an ACL, it must not become open. No password has this digest. */
const noGrant: AclItem = { perms: ["read"], scheme: "digest", id: `nobody:${"A".repeat(27)}=` };

/** @throws UsageError */
export async function zookeeperTree(flags: SourceFlags): Promise<ZookeeperTree> {
  const { from } = flags;
  let source: ZookeeperSource | null = null;
  try {
    if (existsSync(from)) return treeInFiles(flags);
    source = await openZookeeper(from);
    return await treeOnServer(source, topOf(from));
  } catch (error) {
    throw new UsageError(`${from} can't be read: ${(error as Error).message}`);
  } finally {
    source?.close();
  }
}

/** @throws Error */
export async function treeOnServer(source: ZookeeperSource, top: string): Promise<ZookeeperTree> {
  if (source.isReadOnly) note("warning: the server has no quorum, so it may lack newer changes");
  else await source.sync();
  const { zxid } = source;
  const all: SourceZnode[] = [];
  try {
    for await (const znode of source.read(top))
      if (all.push(znode) % 1_000 === 0) progress(`read ${all.length}`);
  } finally {
    progress("");
  }
  if (all.length === 0) throw new Error(`it has no znode ${top}`);
  try {
    if (top !== "/") for await (const znode of source.read(quotaRoot)) all.push(znode);
  } catch (error) {
    note(`its quotas are unknown: ${(error as Error).message}`);
  }
  return { ...treeOf(all, top), zxid: source.zxid, isOneMoment: source.zxid === zxid };
}

function treeInFiles({ from, logDir, allowIncomplete = false }: SourceFlags): ZookeeperTree {
  const { znodes, zxid, fault } = readDataFiles(from, logDir);
  const missing = `${fault}: changes after zxid 0x${zxid.toString(16)} are missing`;
  if (fault !== null && !allowIncomplete)
    throw new Error(
      `${missing}. If zoo.cfg has a dataLogDir, pass it with --log-dir. --allow-incomplete copies the state at that zxid`,
    );
  if (fault !== null) note(missing);
  return { ...treeOf([...znodes], "/"), zxid, isOneMoment: true };
}

function treeOf(
  all: readonly SourceZnode[],
  top: string,
): Pick<ZookeeperTree, "top" | "znodes" | "quotas"> {
  const znodes = all.filter(({ path }) => !isSystemPath(path));
  const used = new Set(znodes.flatMap(({ acl }) => acl.map(({ scheme }) => scheme)));
  const refused = [...used].filter((scheme) => !schemes.has(scheme));
  if (refused.length > 0)
    note(
      `left out grants of schemes that copse does not have: ${refused.join(", ")}. Only admins reach a znode without other grants`,
    );
  noteNeededSettings(znodes);
  const quotas = new Map<string, string>();
  for (const { path, data } of all) {
    const [, limited] = /^\/zookeeper\/quota(.+)\/zookeeper_limits$/.exec(path) ?? [];
    if (limited === undefined || (top !== "/" && !`${limited}/`.startsWith(`${top}/`))) continue;
    const quota = quotaIn(String(data));
    if (quota === null) note(`left out the quota of ${limited}, which can't be read: ${data}`);
    else if (quota !== "{}") quotas.set(limited, quota);
  }
  return { top, znodes, quotas };
}

/**
 * Names what an import into a running hub lacks.
 * @param to the path of the copy
 */
export function noteUnimported({ top, znodes, quotas }: ZookeeperTree, to: string): void {
  const acl = znodes.find(({ path }) => path === "/")?.acl;
  if (acl?.some(({ scheme, perms }) => scheme === "world" && perms.length === 5) === false)
    note(
      `left out the ACL of the root. To set it: copse setacl ${shellWord(to)} ${grantsOf(acl).map(textOfAclItem).join(" ")}`,
    );
  for (const [limited, quota] of quotas) {
    const flags = Object.entries(JSON.parse(quota) as object).map(
      ([name, bound]) => ` --${name.replace(/[A-Z]/, "-$&").toLowerCase()} ${bound}`,
    );
    const path = absolutePath(to, relativePath(top, limited));
    note(
      `left out the quota of ${limited}. To set it: copse quota set ${shellWord(path)}${flags.join("")}`,
    );
  }
  note(
    "versions, times and zxids begin anew, which breaks programs that remember them, and fencing tokens. A new hub can keep them: copse import --from SOURCE --data DIR",
  );
}

/** The items that copse has, too. */
export function grantsOf(acl: readonly AclItem[]): readonly AclItem[] {
  const known = acl.filter(({ scheme, perms }) => schemes.has(scheme) && perms.length > 0);
  return known.length > 0 ? known : [noGrant];
}

export function isSystemPath(path: string): boolean {
  return `${path}/`.startsWith("/zookeeper/");
}

/**
 * Connects to the first server that answers, with the digest in ZOOKEEPER_AUTH.
 * @throws UsageError for another URL
 */
export async function openZookeeper(from: string): Promise<ZookeeperSource> {
  const reasons = new Set<string>();
  for (const { hostname, port } of placeOf(from).servers) {
    try {
      const host = hostname.replace(/^\[|\]$/g, "");
      const credential = process.env["ZOOKEEPER_AUTH"] ?? null;
      return await ZookeeperSource.open(host, Number(port || defaultPort), credential);
    } catch (error) {
      const { message, code } = error as NodeJS.ErrnoException;
      // The error for a name with several addresses has no message.
      reasons.add(message || `${code} ${hostname}`);
    }
  }
  throw new Error([...reasons].join("; "));
}

export function topOf(from: string): string {
  return placeOf(from).top;
}

function placeOf(from: string): { readonly servers: readonly URL[]; readonly top: string } {
  const [, list = "", path = ""] = /^zookeeper:\/\/([^/]+)(.*)$/.exec(from) ?? [];
  const urls = list.split(",").map((server) => `zookeeper://${server.trim()}`);
  if (!urls.every((url) => URL.canParse(url) && new URL(url).hostname !== ""))
    throw new UsageError(
      `--from must be zookeeper://HOST:PORT/PATH or a data directory, not ${from}`,
    );
  const top = decodeURIComponent(path).replace(/\/$/, "") || "/";
  return { servers: urls.map((url) => new URL(url)), top };
}

export function toCarriedZnode(
  { path, data, acl, isEphemeral, isContainer, ttl, stat, counter }: SourceZnode,
  top: string,
): CarriedZnode {
  const timed = ttl === undefined ? {} : { ttl, mtime: stat.mtime };
  const lasting = isContainer === true ? { container: true } : timed;
  return withLivingTtl({
    path: relativePath(top, path),
    data: data === null || !isUtf8(data) ? data : data.toString("utf8"),
    // The root's ACL belongs to the hub.
    kind: path === "/" ? {} : { acl: grantsOf(acl), ...lasting },
    ...(counter > 0 ? { counter } : {}),
    ...(isEphemeral ? { isEphemeral } : {}),
  });
}
