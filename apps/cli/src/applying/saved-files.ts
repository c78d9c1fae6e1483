/**
 * Applies to /config only the files of a folder that were saved, so that changes from the inspector
 * stay in all other znodes. The data directory has the hashes of the applied files, so that this
 * also holds after a restart. For a hub in production it also has their values, by which the next
 * deploy tells a change by hand from a change of a file.
 *
 * The folder is polled, because events are lost on mounts of containers and when an editor
 * replaces a file. A save counts once two looks agree, so a half-written file is rarely read.
 */

import { createHash } from "node:crypto";
import { readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { absolutePath } from "@copse/client/path";
import { HeldError } from "../exit-code.ts";
import { bytesOf } from "../files/text-files.ts";
import { valueIn } from "../folders/file-values.ts";
import { type KnownPaths, listFolder } from "../folders/folder-listing.ts";
import { GitFolder, ignoredIn } from "../folders/git-folder.ts";
import { note, type SharedFlags } from "../terminal/terminal.ts";
import type { ApplyFlags } from "./apply-flags.ts";

export interface AppliedHub {
  readonly data: string;
  readonly cluster: string;
  access(): Promise<SharedFlags>;
}

export type ApplyFiles = (folder: string, flags: ApplyFlags, shared: SharedFlags) => Promise<void>;

/** The time and size of each file, or why the folder can't be listed. */
type FolderLook = ReadonlyMap<string, string> | string;

const top = "/config";
const recordFile = "applied.json";
const format = 1;
const lookMs = 100;
/** A large folder is looked at less often: the pause is this many times as long as a look. */
const pauseFactor = 20;

export class SavedFiles {
  readonly #folder: string;
  readonly #hub: AppliedHub;
  readonly #applyFiles: ApplyFiles;
  /** Hashes by the path below `top`; "" for a folder. */
  readonly #applied: Map<string, string>;
  /** Of the last start of an app, by path. Null if they are unknown. */
  #values: ReadonlyMap<string, Buffer> | null;

  constructor(folder: string, hub: AppliedHub, applyFiles: ApplyFiles) {
    this.#applyFiles = applyFiles;
    this.#folder = folder;
    this.#hub = hub;
    const { files = [], values } = readRecord(hub);
    this.#applied = new Map(files);
    this.#values = values
      ? new Map(values.map(([path, data]) => [path, Buffer.from(data, "base64")]))
      : null;
  }

  /** Applies the folder, except for changes by hand. If it has another owner, that is logged. */
  async deploy(): Promise<void> {
    const ignored = ignoredIn(this.#folder, GitFolder.at(this.#folder));
    const changed = this.#changed(() => false, ignored);
    const shared = { ...(await this.#hub.access()), why: "the app was started" };
    try {
      await this.#applyFiles(
        this.#folder,
        { to: top, onDrift: "keep", deployed: this.#values },
        shared,
      );
    } catch (error) {
      if (error instanceof HeldError) return note(`copse: ${error.message}`);
      throw error;
    }
    const { files } = listFolder(this.#folder, new Set(), ignored);
    this.#values = new Map(
      [...files].map(([path, place]) => [
        path,
        Buffer.from(valueIn(bytesOf(place.file), place).data),
      ]),
    );
    this.#save(changed);
  }

  /** Applies all changed files, or none. */
  async applyAll(): Promise<void> {
    await this.#apply(this.#changed(() => false));
  }

  /** Applies what is valid, now and at each save. Returns the function that stops it. */
  async follow(): Promise<() => Promise<void>> {
    let handled = this.#look();
    await this.#applyValid(() => false).catch(noteHeldBack);
    let isStopped = false;
    const loop = async (): Promise<void> => {
      for (let before = handled; !isStopped;) {
        const startedAt = performance.now();
        const now = this.#look();
        const pauseMs = Math.max(lookMs, pauseFactor * (performance.now() - startedAt));
        if (!isDeepStrictEqual(now, handled) && isDeepStrictEqual(now, before)) {
          await this.#applyValid((file) => isSaved(file, handled, now)).catch(noteHeldBack);
          handled = now;
        }
        before = now;
        await sleep(pauseMs);
      }
    };
    const ended = loop();
    return () => {
      isStopped = true;
      return ended;
    };
  }

  #look(): FolderLook {
    try {
      const { files, schemas } = listFolder(this.#folder);
      return new Map(
        [...files.values(), ...schemas.values()].map(({ file }) => {
          const { mtimeMs, size } = statSync(file);
          return [file, `${mtimeMs} ${size}`];
        }),
      );
    } catch (error) {
      return String(error);
    }
  }

  #changed(wasSaved: (file: string) => boolean, ignored?: KnownPaths): Map<string, string> {
    const { files, folders } = listFolder(this.#folder, new Set(), ignored);
    for (const path of this.#applied.keys()) {
      if (files.has(path) || folders.has(path)) continue;
      this.#applied.delete(path);
      note(
        `${absolutePath(top, path)} stays, although its file is gone: delete it in the inspector`,
      );
    }
    const changed = new Map<string, string>();
    for (const path of folders.keys()) if (!this.#applied.has(path)) changed.set(path, "");
    for (const [path, { file, ending }] of files) {
      const hash = createHash("sha256").update(ending).update(bytesOf(file)).digest("base64url");
      if (hash !== this.#applied.get(path) || wasSaved(file)) changed.set(path, hash);
    }
    return changed;
  }

  /** One invalid file does not hold back the others. */
  async #applyValid(wasSaved: (file: string) => boolean): Promise<void> {
    const faults = new Set<string>();
    const attempt = (files: readonly [string, string][]): Promise<void> =>
      this.#apply(new Map(files)).catch(async ({ message }: Error) => {
        if (files.length <= 1) return void faults.add(message);
        await attempt(files.slice(0, files.length >> 1));
        await attempt(files.slice(files.length >> 1));
      });
    await attempt([...this.#changed(wasSaved)]);
    for (const fault of faults) note(`copse: not applied: ${fault}`);
  }

  async #apply(changed: ReadonlyMap<string, string>): Promise<void> {
    const shared = { ...(await this.#hub.access()), why: "its file was saved" };
    const only = new Set(changed.keys());
    await this.#applyFiles(this.#folder, { to: top, onDrift: "overwrite", only }, shared);
    this.#values = null;
    this.#save(changed);
  }

  #save(changed: ReadonlyMap<string, string>): void {
    for (const [path, hash] of changed) this.#applied.set(path, hash);
    const { data, cluster } = this.#hub;
    const file = join(data, recordFile);
    const values = this.#values
      ?.entries()
      .map(([path, data]) => [path, data.toString("base64")])
      .toArray();
    const text = JSON.stringify({ format, cluster, files: [...this.#applied], values });
    writeFileSync(`${file}.tmp`, text, { mode: 0o600, flush: true });
    renameSync(`${file}.tmp`, file);
  }
}

function noteHeldBack({ message }: Error): void {
  note(`copse: no file is applied until you fix this: ${message}`);
}

function isSaved(file: string, before: FolderLook, now: FolderLook): boolean {
  return (
    typeof before !== "string" && typeof now !== "string" && before.get(file) !== now.get(file)
  );
}

/** Without a record of this cluster, as after a restore, all files count as changed. */
function readRecord({
  data,
  cluster,
}: AppliedHub): Partial<Record<"files" | "values", [string, string][]>> {
  try {
    const record = JSON.parse(readFileSync(join(data, recordFile), "utf8"));
    return record.format === format && record.cluster === cluster ? record : {};
  } catch {
    return {};
  }
}
