/** Sorts the znodes that a hub has shown into those that a copy carries, and the rest. */
import { CopseError } from "../errors.ts";
import type { LiveZnode } from "../following/subscriptions.ts";
import { parentOf, relativePath } from "../path.ts";
import type { AclItem } from "./acl.ts";
import type { CreateKind, Data } from "./call.ts";

/** A znode in an export or a copy. */
export interface CarriedZnode {
  /** Its path relative to the top of the subtree, which is ".". */
  readonly path: string;
  /** Its data. */
  readonly data: Data;
  /** The options with which it is created. */
  readonly kind?: Pick<CreateKind, "acl" | "ttl" | "mtime" | "container">;
  /** The ACL of descendants that are created without an ACL. */
  readonly defaultAcl?: readonly AclItem[];
  /** The number of its next sequential child. */
  readonly counter?: number;
  /** True if it belonged to a session. */
  readonly isEphemeral?: boolean;
  /** Its czxid, version and aversion at the time of reading. */
  readonly read?: string;
}

/** The result of `carrySubtree`. */
export interface SubtreeContents {
  /** The znodes to copy, parents first. */
  readonly znodes: readonly CarriedZnode[];
  /** The paths of the subtree's ephemerals. */
  readonly ephemerals: readonly string[];
  /** The paths of quotas, rules and history settings, which are left out. */
  readonly system: readonly string[];
}

/** @throws CopseError NO_AUTH if the data of a znode may not be read */
export function contentsOf(
  path: string,
  all: readonly LiveZnode[],
  ephemerals = false,
): SubtreeContents {
  const own = all.filter(({ path: at }) => !isSystem(at));
  const isLeftOut = ({ stat }: LiveZnode): boolean => !ephemerals && stat.ephemeralOwner !== null;
  const znodes = own.filter((znode) => !isLeftOut(znode)).map((znode) => carriedOf(path, znode));
  return {
    znodes,
    ephemerals: own.filter(isLeftOut).map(({ path: at }) => at),
    system: all
      .filter(({ path: at, data }) => at.startsWith("/copse/") && at !== "/copse/config" && data)
      .map(({ path: at }) => at),
  };
}

/** Returns a znode that is hidden, or has more children than the hub has shown. */
export function partlyHidden(top: string, znodes: readonly LiveZnode[]): string | undefined {
  const unseen = new Map(znodes.map(({ path, stat }) => [path, stat.numChildren]));
  if (!unseen.has(top)) return top;
  // The rules may hide /copse, which is never carried.
  if (top === "/" && !unseen.has("/copse")) unseen.set(top, unseen.get(top)! - 1);
  for (const { path } of znodes) {
    const parent = parentOf(path);
    if (path === top || isSystem(parent)) continue;
    if (!unseen.has(parent)) return parent;
    unseen.set(parent, unseen.get(parent)! - 1);
  }
  return [...unseen].find(([path, count]) => count > 0 && !isSystem(path))?.[0];
}

export function isSameData(one: Data, other: Data): boolean {
  if (!(one instanceof Uint8Array) || !(other instanceof Uint8Array))
    return (one ?? null) === (other ?? null);
  return one.length === other.length && one.every((byte, at) => byte === other[at]);
}

function isSystem(path: string): boolean {
  return path === "/copse" || path.startsWith("/copse/");
}

function carriedOf(top: string, { path, data, bytes, isDenied, stat }: LiveZnode): CarriedZnode {
  if (isDenied) throw new CopseError("NO_AUTH", "its data may not be read", { path });
  const kind = {
    ...(stat.ttl === undefined ? {} : { ttl: stat.ttl, mtime: stat.mtime }),
    ...(stat.container === true ? { container: true } : {}),
  };
  const own = stat.ephemeralOwner === null ? {} : { isEphemeral: true };
  return {
    path: relativePath(top, path),
    data: bytes ?? data,
    kind,
    ...own,
    read: `${stat.czxid} ${stat.version} ${stat.aversion}`,
  };
}
