/** One worker's view of the workers, the keys, their locks and their crashes. */
import { type Change, type Copse, CopseError, type LiveZnode, type Observer } from "@copse/client";
import { nameOf, parentOf } from "@copse/client/path";
import { keepObserving } from "../waiting/observing.ts";
import { type ListedWorker, workerIn } from "./workers.ts";

type FleetFolder = "workers" | "keys" | "owners" | "crashes";

export interface FleetEvents {
  changed(): void;
  keyDeleted(key: string): void;
  /** A worker has vanished together with its locks. */
  crashed(): void;
  /** @param error undefined if the folder can be read again */
  refused(folder: string, error: unknown): void;
}

export class FleetView {
  readonly #path: string;
  readonly #partitions: number | undefined;
  readonly #events: FleetEvents;
  readonly #znodes: Partial<Record<FleetFolder, ReadonlyMap<string, LiveZnode>>> = {};
  /** Lists of thousands, which are made again only after their folder has changed. */
  #keys: ReadonlySet<string> | undefined;
  #claims: Map<string | null, Set<string>> | undefined;
  readonly #places: Map<string, readonly LiveZnode[]> = new Map();
  readonly #stops: (() => void)[];
  /** The zxids of the latest deletions of either kind. */
  readonly #deletions = { workers: new Set<number>(), owners: new Set<number>() };

  constructor(copse: Copse, path: string, partitions: number | undefined, events: FleetEvents) {
    this.#path = path;
    this.#partitions = partitions;
    this.#events = events;
    const folders: FleetFolder[] = ["workers", "owners", "crashes"];
    if (partitions === undefined) folders.push("keys");
    this.#stops = folders.map((folder) => this.#follow(copse, folder));
  }

  close(): void {
    for (const stop of this.#stops) stop();
  }

  get size(): number {
    return this.#partitions ?? this.#znodes.keys?.size ?? 0;
  }

  get workers(): readonly ListedWorker[] {
    return this.#below("workers").flatMap(workerIn);
  }

  /** Null until the keys and their locks are known. */
  get keys(): ReadonlySet<string> | null {
    const length = this.#partitions;
    const { owners, keys } = this.#znodes;
    if (owners === undefined || (length ?? keys) === undefined) return null;
    const names = (): string[] =>
      length === undefined
        ? this.#below("keys").map(({ path }) => nameOf(path))
        : Array.from({ length }, (_, key) => String(key));
    this.#keys ??= new Set(names());
    return this.#keys;
  }

  /** The keys by the session of their last place, or by null. Read `keys` first. */
  get claims(): ReadonlyMap<string | null, ReadonlySet<string>> {
    if (this.#claims === undefined) {
      this.#claims = new Map();
      for (const key of this.keys ?? []) this.#noteClaim(key, true);
    }
    return this.#claims;
  }

  #noteClaim(key: string, isAdded: boolean): void {
    if (this.#claims === undefined || !this.#keys?.has(key)) return;
    const session = this.lastPlaceOf(key)?.ephemeralOwner ?? null;
    const keys = this.#claims.get(session) ?? new Set();
    if (isAdded) this.#claims.set(session, keys.add(key));
    else if (keys.delete(key) && keys.size === 0) this.#claims.delete(session);
  }

  /** The last place in the key's lock: its next owner, or else its owner. */
  lastPlaceOf(key: string): LiveZnode["stat"] | undefined {
    return this.#places.get(key)?.at(-1)?.stat;
  }

  /** @param znode null if it was deleted */
  #notePlace(path: string, znode: LiveZnode | null): void {
    if (!nameOf(path).startsWith("lock-")) return;
    const key = nameOf(parentOf(path));
    const places = (this.#places.get(key) ?? []).filter((other) => other.path !== path);
    if (znode !== null && znode.stat.ephemeralOwner !== null) places.push(znode);
    places.sort((one, other) => one.stat.czxid - other.stat.czxid);
    this.#noteClaim(key, false);
    if (places.length === 0) this.#places.delete(key);
    else this.#places.set(key, places);
    this.#noteClaim(key, true);
  }

  child(folder: FleetFolder, name: string): LiveZnode | undefined {
    return this.#znodes[folder]?.get(`${this.#path}/${folder}/${name}`);
  }

  #below(folder: FleetFolder): LiveZnode[] {
    const top = `${this.#path}/${folder}`;
    return [...(this.#znodes[folder]?.values() ?? [])].filter(({ path }) => path !== top);
  }

  #follow(copse: Copse, folder: FleetFolder): () => void {
    const path = `${this.#path}/${folder}`;
    const events = this.#events;
    const failed = (error: unknown): void => {
      delete this.#znodes[folder];
      // Rules that were written for an older version may not allow it, and the keys still run.
      if (folder !== "crashes") events.refused(path, error);
    };
    const brief = folder === "keys" || folder === "owners";
    const options = {
      scope: folder === "owners" ? "tree" : "children",
      data: !brief,
      brief,
    } as const;
    let observed: ReadonlyMap<string, LiveZnode>;
    const observer: Observer = {
      state: (znodes, _zxid, isHidden) => {
        observed = znodes;
        if (isHidden || znodes.get(path)?.isDenied === true)
          return failed(new CopseError("NO_AUTH", `the ${folder} may not be read`, { path }));
        this.#znodes[folder] = znodes;
        this.#claims = undefined;
        if (folder === "keys") this.#keys = undefined;
        if (folder === "owners") {
          this.#places.clear();
          for (const [at, znode] of znodes) this.#notePlace(at, znode);
        }
        events.refused(path, undefined);
        events.changed();
      },
      changes: (changes) => {
        // The ACL that has denied the folder is deleted with it.
        const deletion = changes.find((one) => one.path === path && one.znode === null);
        if (deletion !== undefined && this.#znodes[folder] === undefined)
          observer.state(observed, deletion.zxid, false);
        if (folder === "keys") {
          if (changes.every(({ kind }) => kind === "changed")) return;
          this.#keys = undefined;
          this.#claims = undefined;
        }
        for (const change of changes) {
          if (folder === "owners") this.#notePlace(change.path, change.znode);
          if (change.kind === "deleted" && change.path !== path) this.#deleted(folder, change);
        }
        events.changed();
      },
      failed,
    };
    return keepObserving(copse, path, options, observer);
  }

  #deleted(folder: FleetFolder, { path, zxid }: Change): void {
    if (folder === "keys") this.#events.keyDeleted(nameOf(path));
    if (folder !== "workers" && folder !== "owners") return;
    const { workers, owners, [folder]: own } = this.#deletions;
    if (own.size >= deletionsMax) own.clear();
    own.add(zxid);
    if (workers.has(zxid) && owners.has(zxid)) this.#events.crashed();
  }
}

const deletionsMax = 1_000;
