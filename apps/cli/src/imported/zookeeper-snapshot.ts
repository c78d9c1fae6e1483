/** The tree of a ZooKeeper server as the state of a snapshot, as if all its sessions had ended. */
import { isUtf8 } from "node:buffer";
import { parentOf } from "@copse/client/path";
import type { saveForeignTree } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { note } from "../terminal/terminal.ts";
import { refuseMaskedDigests } from "./masked-digests.ts";
import { grantsOf, type ZookeeperTree } from "./zookeeper-tree.ts";

type SavedTree = Parameters<typeof saveForeignTree>[0];

/** Half of the integers that JSON holds exactly: a million elections in ZooKeeper. */
const zxidMax = 2n ** 52n;

/** @throws UsageError */
export function savedTreeOf({ znodes, quotas, zxid: last, isOneMoment }: ZookeeperTree): SavedTree {
  if (last > zxidMax) throw new UsageError(`zxid 0x${last.toString(16)} is too large for copse`);
  if (znodes.some(({ path }) => `${path}/`.startsWith("/copse/")))
    throw new UsageError("ZooKeeper has a znode /copse, which copse reserves: delete it there");
  if (!isOneMoment)
    note("warning: ZooKeeper changed while it was read: stop its clients, or read its dataDir");
  const kept = znodes.filter(({ isEphemeral }) => !isEphemeral);
  for (const { path, acl } of kept) refuseMaskedDigests(path, acl);
  const ephemerals = znodes.filter(({ isEphemeral }) => isEphemeral);
  if (ephemerals.length > 0)
    note(`left out ${ephemerals.length} ephemerals: they belonged to sessions`);
  const zxid = Number(last) + 1;
  const emptied = new Set(ephemerals.map(({ path }) => parentOf(path)));
  // The root also has ZooKeeper's own znode.
  const children = new Map([["/", 1]]);
  for (const { path } of kept)
    if (path !== "/") children.set(parentOf(path), (children.get(parentOf(path)) ?? 0) + 1);
  const copies = kept.map(({ path, data, acl, stat, counter, ttl, isContainer }) => ({
    path,
    counter,
    acl: grantsOf(acl),
    ...dataOf(data),
    stat: {
      ...stat,
      pzxid: emptied.has(path) ? zxid : stat.pzxid,
      // Creations and deletions, as a 32-bit integer.
      cversion: (2 * counter - (children.get(path) ?? 0)) | 0,
      ...(ttl === undefined ? {} : { ttl }),
      ...(isContainer === true ? { container: true as const } : {}),
    },
  }));
  const limits = [...quotas].map(([path, data]) => ({ path: `/copse/quota${path}`, data }));
  return { znodes: [...copies, ...limits], zxid, time: Date.now() };
}

function dataOf(data: Buffer | null): { readonly data?: string; readonly data64?: string } {
  if (data === null) return {};
  return isUtf8(data) ? { data: data.toString() } : { data64: data.toString("base64") };
}
