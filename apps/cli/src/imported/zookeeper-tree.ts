/** The tree of a ZooKeeper server. */
import { isUtf8 } from "node:buffer";
import { existsSync } from "node:fs";
import type { AclItem } from "@copse/client";
import { relativePath } from "@copse/client/path";
import type { CarriedZnode } from "@copse/client/subtree";
import { readDataFiles, type SourceZnode, ZookeeperSource } from "@copse/zookeeper";
import { UsageError } from "../exit-code.ts";
import { note, progress } from "../terminal.ts";

const defaultPort = 2_181;
/** Schemes that copse has, too. */
const schemes: ReadonlySet<string | undefined> = new Set(["world", "digest", "ip", "x509"]);

/** If nothing is left of an ACL, it must not become open. */
const noGrant: AclItem = { perms: [], scheme: "world", id: "anyone" };

/**
 * Uses the digest in ZOOKEEPER_AUTH.
 * @param from zookeeper://HOST:PORT/PATH, or a data directory
 * @throws UsageError
 */
export async function zookeeperTree(from: string): Promise<readonly CarriedZnode[]> {
  const top = existsSync(from) ? "/" : topOf(from);
  const refused = new Set<string>();
  const znodes: CarriedZnode[] = [];
  let source: ZookeeperSource | null = null;
  try {
    if (!existsSync(from)) source = await openZookeeper(from);
    for await (const znode of source?.read(top) ?? znodesIn(from)) {
      // ZooKeeper's system znodes.
      if (`${znode.path}/`.startsWith("/zookeeper/")) continue;
      for (const { scheme } of znode.acl) if (!schemes.has(scheme)) refused.add(`${scheme}`);
      znodes.push(toCarriedZnode(znode, top));
      if (znodes.length % 1_000 === 0) progress(`read ${znodes.length}`);
    }
  } catch (error) {
    throw new UsageError(`${from} can't be read: ${(error as Error).message}`);
  } finally {
    source?.close();
    progress("");
  }
  if (znodes.length === 0) throw new UsageError(`${from} has no znode ${top}`);
  if (refused.size > 0)
    note(`left out grants of schemes that copse does not have: ${[...refused].join(", ")}`);
  return znodes;
}

function znodesIn(folder: string): Iterable<SourceZnode> {
  const { znodes, zxid, damaged } = readDataFiles(folder);
  if (damaged !== null)
    note(`${damaged} is damaged: changes after zxid 0x${zxid.toString(16)} are missing`);
  return znodes;
}

/** @throws UsageError for another URL */
export function openZookeeper(from: string): Promise<ZookeeperSource> {
  const { hostname, port } = placeOf(from);
  return ZookeeperSource.open(hostname, port, process.env["ZOOKEEPER_AUTH"] ?? null);
}

export function topOf(from: string): string {
  return placeOf(from).pathname || "/";
}

function placeOf(from: string): { hostname: string; port: number; pathname: string } {
  const url = URL.canParse(from) ? new URL(from) : null;
  if (url?.protocol !== "zookeeper:" || url.hostname === "")
    throw new UsageError(
      `--from must be zookeeper://HOST:PORT/PATH or a data directory, not ${from}`,
    );
  const pathname = decodeURIComponent(url.pathname).replace(/\/$/, "");
  return { hostname: url.hostname, port: Number(url.port || defaultPort), pathname };
}

export function toCarriedZnode(
  { path, data, acl, isEphemeral, isContainer, ttl, counter }: SourceZnode,
  top: string,
): CarriedZnode {
  const known = acl.filter(({ scheme }) => schemes.has(scheme));
  const lasting = isContainer === true ? { container: true } : ttl === undefined ? {} : { ttl };
  return {
    path: relativePath(top, path),
    data: data === null || !isUtf8(data) ? data : data.toString("utf8"),
    // The root's ACL belongs to the hub.
    kind: path === "/" ? {} : { acl: known.length > 0 ? known : [noGrant], ...lasting },
    ...(counter > 0 ? { counter } : {}),
    ...(isEphemeral ? { isEphemeral } : {}),
  };
}
