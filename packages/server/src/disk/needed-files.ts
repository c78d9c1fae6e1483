/**
 * The files that a restart needs. The system keeps a deleted file alive while it is open, so writes
 * to it succeed, and only a look at its name shows that they are lost.
 *
 * Invariant: only a missing or replaced file is a loss. Any other error may pass.
 */
import { fstatSync, statSync } from "node:fs";
import { join } from "node:path";
import { identityFile } from "./identity.ts";

export class NeededFiles {
  readonly #directory: string;
  readonly #inode: number | undefined;
  readonly #hasIdentity: boolean;
  /** Any of them leads to the present state, together with the log. */
  readonly #snapshots: Set<string> = new Set();
  #segment: { readonly name: string; readonly inode: number } | null = null;

  constructor(directory: string, names: readonly string[]) {
    this.#directory = directory;
    this.#inode = statSync(directory, { throwIfNoEntry: false })?.ino;
    this.#hasIdentity = names.includes(identityFile);
    for (const name of names) this.added(name);
  }

  added(name: string): void {
    if (name.endsWith(".snap")) this.#snapshots.add(name);
  }

  committingTo(name: string, fd: number): void {
    if (this.#segment?.name !== name) this.#segment = { name, inode: fstatSync(fd).ino };
  }

  /** Call it before the member itself removes or renames a file. */
  dropped(name: string): void {
    this.#snapshots.delete(name);
    if (this.#segment?.name === name) this.#segment = null;
  }

  get areLost(): boolean {
    return (
      (this.#hasIdentity && this.#isGone(identityFile)) ||
      (this.#segment !== null && this.#isGone(this.#segment.name, this.#segment.inode)) ||
      (this.#snapshots.size > 0 && [...this.#snapshots].every((name) => this.#isGone(name)))
    );
  }

  /** A copy doesn't count, because it may lack the last writes. */
  get areBack(): boolean {
    const { name, inode } = this.#segment ?? { name: ".", inode: this.#inode };
    try {
      return statSync(join(this.#directory, name)).ino === inode && !this.areLost;
    } catch {
      return false;
    }
  }

  #isGone(name: string, inode?: number): boolean {
    try {
      const { ino } = statSync(join(this.#directory, name));
      return inode !== undefined && ino !== inode;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      return code === "ENOENT" || code === "ENOTDIR";
    }
  }
}
