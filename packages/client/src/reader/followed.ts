/**
 * A znode that a reader follows, over HTTP or over its WebSocket, but never both at once.
 *
 * Invariant: `held` is replaced only by a later version, or by what the hub has confirmed after
 * `held` was written. So a cache or a lagging member can't turn it back, but a restore arrives.
 */
import type { Stat } from "@copse/protocol";
import { callListener } from "../following/listener.ts";
import type { LiveZnode, Observer } from "../following/subscriptions.ts";

export interface ZnodeVersion {
  /** Null for a missing znode. */
  readonly stat: Stat | null;
  readonly data?: string | null | undefined;
  /** For a missing znode: when it was missing. */
  readonly zxid?: number;
}

export interface FollowedZnode {
  readonly path: string;
  readonly observers: Set<Observer>;
  held?: ZnodeVersion | undefined;
  /** How often the hub went back. Its tags may then recur, but URLs that a cache knows must not. */
  restores?: number;
  /** Undefined until the hub has answered. */
  isDenied?: boolean | undefined;
  /** True while the WebSocket leaves it to its first GET. */
  isNew?: boolean;
  /** Ends its requests or its subscription. Undefined while it has neither. */
  stop?: (() => void) | undefined;
}

/** Zxids alone can't tell, because each cluster counts its own. */
export function isAtLeast({ stat, zxid }: ZnodeVersion, held: ZnodeVersion | undefined): boolean {
  if (!held) return true;
  if (stat && held.stat && stat.mtime < held.stat.mtime) return false;
  return (stat?.mzxid ?? zxid!) >= (held.stat?.mzxid ?? held.zxid!);
}

/** The first part of a cursor (SPEC.md, N9). */
export function tagOf({ stat, zxid }: ZnodeVersion): string {
  return stat ? `${stat.mzxid}-${stat.mtime.toString(36)}` : `${zxid}-`;
}

/** @param version undefined if the znode may not be read */
export function show(followed: FollowedZnode, version?: ZnodeVersion): void {
  if (version && !isAtLeast(version, followed.held))
    followed.restores = (followed.restores ?? 0) + 1;
  followed.held = version ?? followed.held;
  followed.isDenied = !version;
  for (const observer of [...followed.observers]) tell(followed, observer);
}

export function tell({ path, held, isDenied, observers }: FollowedZnode, observer: Observer): void {
  if (isDenied === undefined || !observers.has(observer)) return;
  const { stat, data = null } = held ?? {};
  // A store only asks whether there are bytes.
  const znode = {
    stat,
    data,
    bytes: !data && stat?.dataLength ? new Uint8Array() : null,
  } as LiveZnode;
  callListener(() => observer.state(new Map(znode.stat ? [[path, znode]] : []), 0, isDenied));
}

const pauseMsMin = 1_000;
const pauseMsMax = 30_000;

/** Doubles with each failure. The jitter spreads a crowd that has failed together. */
export function pauseMs(failures: number, random: number): number {
  return Math.min(pauseMsMax, pauseMsMin * 2 ** failures) * (1 - random / 2);
}
