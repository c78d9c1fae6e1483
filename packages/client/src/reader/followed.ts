/**
 * A znode that a reader follows, over HTTP or over its WebSocket, but never both at once.
 *
 * Invariant: `held` is replaced only by a later version, or by what the hub has confirmed after
 * `held` was written. So a cache or a lagging member can't turn it back, but a restore arrives.
 */
import type { Stat } from "@copse/protocol";
import { callListener } from "../following/listener.ts";
import type { LiveZnode, Observer } from "../following/subscriptions.ts";
import type { Clock } from "../transport/transport.ts";
import { StateTimer } from "./timing.ts";

export interface ZnodeVersion {
  /** Null for a missing znode. */
  readonly stat: Stat | null;
  readonly data?: string | null | undefined;
  /** For a missing znode: when it was missing. */
  readonly zxid?: number;
}

/** What keeps a znode up to date: a poll or a subscription. */
export interface ZnodeSource {
  /** True while an answer is arriving, which another source would have to download again. */
  readonly isDownloading?: boolean;
  /** The network may have changed, so a pause or an open request may be pointless. */
  hurry?(): void;
  stop(): void;
}

export class FollowedZnode {
  declare readonly path: string;
  readonly observers: Set<Observer> = new Set();
  /** Ends the wait for the first GET, or for a new observer. */
  declare readonly timer: StateTimer;
  held: ZnodeVersion | undefined;
  /** How often the hub went back. Its tags may then recur, but URLs that a cache knows must not. */
  restores = 0;
  /** What the hub has last said about the right to read. */
  access: "unknown" | "granted" | "denied" = "unknown";
  /** Which source it may have. The WebSocket leaves a new znode to its first GET. */
  route: "first-get" | "any" | "socket" = "first-get";
  source: ZnodeSource | undefined;

  constructor(path: string, clock: Clock) {
    this.timer = new StateTimer(clock);
    this.path = path;
  }

  stopSource(): void {
    this.source?.stop();
    this.source = undefined;
  }

  endFirstGet(): void {
    if (this.route === "first-get") this.route = "any";
  }

  /** Takes a version from a cache or a server's HTML, if it is later. The hub must confirm it. */
  assume(known: ZnodeVersion): void {
    if (this.held && isAtLeast(this.held, known)) return;
    this.stopSource();
    this.held = known;
    this.access = "unknown";
  }

  show(version: ZnodeVersion): void {
    if (!isAtLeast(version, this.held)) this.restores++;
    this.held = version;
    this.#announce("granted");
  }

  deny(): void {
    this.#announce("denied");
  }

  tell(observer: Observer): void {
    if (this.access === "unknown" || !this.observers.has(observer)) return;
    const isDenied = this.access === "denied";
    const { stat, data = null } = this.held ?? {};
    // A store only asks whether there are bytes.
    const bytes = !data && stat?.dataLength ? new Uint8Array() : null;
    const znodes = new Map<string, LiveZnode>();
    if (stat && !isDenied) znodes.set(this.path, { stat, data, bytes } as LiveZnode);
    callListener(() => observer.state(znodes, 0, isDenied));
  }

  #announce(access: "granted" | "denied"): void {
    this.access = access;
    for (const observer of [...this.observers]) this.tell(observer);
  }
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
