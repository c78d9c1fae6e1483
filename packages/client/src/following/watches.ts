/**
 * Persistent watches: one on the server for each path and mode.
 *
 * After a reconnect the server repeats events, and delivered ones are skipped. If the connection
 * breaks again meanwhile, some may be delivered twice.
 */

import type { Reply, WatchEvent } from "@copse/protocol";
import type { WireRequest } from "@copse/protocol/internal";
import { type CopseError, errorOf } from "../errors.ts";
import { parentOf } from "../path.ts";
import { callListener } from "./listener.ts";

/** What a watch covers: one znode (`persistent`), or its whole subtree (`recursive`). */
export type WatchMode = "persistent" | "recursive";

export interface WatchListener {
  hear(event: WatchEvent): void;
  failed(error: CopseError): void;
}

type WatchSender = (message: WireRequest, onReply: (reply: Reply) => void) => void;
type WatchCall = (message: WireRequest) => Promise<Reply>;

/** Well below the frame limit. */
const pathsPerRestore = 200;

interface WatchPosition {
  readonly zxid: number;
  readonly heard: Map<string, number>;
}

export class Watches {
  /** True after a logout or a reconnect, because the hub may not report what it has withheld. */
  mayHaveMissed = false;
  readonly #listeners: Record<WatchMode, Map<string, Set<WatchListener>>> = {
    persistent: new Map(),
    recursive: new Map(),
  };
  /** The count of each event with the newest zxid. */
  #position: WatchPosition = { zxid: 0, heard: new Map() };
  #restoring: {
    readonly from: WatchPosition;
    readonly repeated: Map<string, number>;
    missing: number;
  } | null = null;
  readonly #request: WatchCall;
  readonly #later: (run: () => void) => void;

  constructor(request: WatchCall, later: (run: () => void) => void) {
    this.#request = request;
    this.#later = later;
  }

  add(path: string, mode: WatchMode, listener: WatchListener): () => void {
    const byPath = this.#listeners[mode];
    const listeners = byPath.get(path) ?? new Set();
    if (listeners.size === 0) {
      byPath.set(path, listeners);
      this.#set(mode, path, () => {});
    }
    listeners.add(listener);
    return () => {
      if (!listeners.delete(listener) || listeners.size > 0 || byPath.get(path) !== listeners)
        return;
      byPath.delete(path);
      // A failure also means that the watch is gone.
      this.#request({ op: "removeWatch", path, mode }).catch(() => {});
    };
  }

  dispatch(event: WatchEvent): void {
    if (!this.#noteEvent(event)) return;
    this.#notifyListeners("persistent", event.path, event);
    if (event.event === "resync") return this.#notifyListeners("recursive", event.path, event);
    if (event.event === "childrenChanged" || this.#listeners.recursive.size === 0) return;
    for (let above = event.path; ; above = parentOf(above)) {
      this.#notifyListeners("recursive", above, event);
      if (above === "/") return;
    }
  }

  restore(seenZxid: number, send: WatchSender): void {
    const from = this.#restoring?.from ?? this.#position;
    const since = Math.max(seenZxid, from.zxid - 1);
    const restoring = { from, repeated: new Map(since < from.zxid ? from.heard : []), missing: 0 };
    this.#restoring = restoring;
    // The hub sends an event once for each request, and it reaches the watches of both modes.
    const all = (["persistent", "recursive"] as const).flatMap((mode) =>
      [...this.#listeners[mode].keys()].map((path) => [mode, path] as const),
    );
    for (let at = 0; at < all.length; at += pathsPerRestore) {
      restoring.missing++;
      const batch = all.slice(at, at + pathsPerRestore);
      const paths: Record<WatchMode, string[]> = { persistent: [], recursive: [] };
      for (const [mode, path] of batch) paths[mode].push(path);
      send({ op: "restoreWatches", since, ...paths }, ({ error }) => {
        if (--restoring.missing === 0) this.#restoring = null;
        if (error)
          for (const [mode, path] of batch) this.#onRefusal(mode, path, errorOf(error, path));
      });
    }
    if (restoring.missing === 0) this.#restoring = null;
  }

  /** Another cluster's zxids are unrelated. */
  begin(): void {
    this.#position = { zxid: 0, heard: new Map() };
    this.#restoring = null;
    for (const mode of ["persistent", "recursive"] as const) {
      for (const path of this.#listeners[mode].keys()) this.#setAgain(mode, path);
    }
  }

  /** The client has a new identity, which may show changes that were hidden. */
  loggedIn(zxid: number): void {
    if (!this.mayHaveMissed) return;
    for (const mode of ["persistent", "recursive"] as const)
      for (const path of this.#listeners[mode].keys())
        if (this.#position.zxid !== zxid || !this.#position.heard.has(`resync ${path}`))
          this.#notifyListeners(mode, path, { event: "resync", path, zxid });
  }

  /** False if it was delivered before. */
  #noteEvent({ event, path, zxid }: WatchEvent): boolean {
    const what = `${event} ${path}`;
    const restoring = this.#restoring;
    const times = (zxid === restoring?.from.zxid && restoring.repeated.get(what)) || 0;
    if (times > 0) {
      restoring!.repeated.set(what, times - 1);
      return false;
    }
    if (zxid > this.#position.zxid) this.#position = { zxid, heard: new Map() };
    if (zxid === this.#position.zxid)
      this.#position.heard.set(what, (this.#position.heard.get(what) ?? 0) + 1);
    return true;
  }

  #set(mode: WatchMode, path: string, done: (reply: Reply) => void): void {
    this.#request({ op: "addWatch", path, mode }).then(done, (error) =>
      this.#onRefusal(mode, path, error),
    );
  }

  /** Events may be missing. */
  #setAgain(mode: WatchMode, path: string): void {
    this.#set(mode, path, ({ zxid }) =>
      this.#notifyListeners(mode, path, { event: "resync", path, zxid }),
    );
  }

  #onRefusal(mode: WatchMode, path: string, error: CopseError): void {
    const listeners = this.#listeners[mode].get(path);
    if (listeners === undefined) return;
    if (error.retryable)
      return this.#later(() => {
        if (this.#listeners[mode].get(path) === listeners) this.#setAgain(mode, path);
      });
    this.#listeners[mode].delete(path);
    for (const listener of [...listeners]) callListener(() => listener.failed(error));
  }

  #notifyListeners(mode: WatchMode, path: string, event: WatchEvent): void {
    for (const listener of [...(this.#listeners[mode].get(path) ?? [])])
      callListener(() => listener.hear(event));
  }
}
