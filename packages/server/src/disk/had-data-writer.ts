/**
 * Keeps the file `had-data` up to date while the member runs.
 *
 * Invariants:
 * - The file is replaced as a whole, by one write at a time.
 * - It vouches only for data that has been checked against the former note, and has all
 *   revocations that this member has kept.
 */
import { rename, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { setTimeout as after } from "node:timers/promises";
import type { Member } from "@copse/replica";
import type { FaultSource, MemberFault } from "../fault.ts";
import type { ServerConfig } from "../settings/config.ts";
import { type DataNote, noteOf, noteText, refuseOlderLog, withOtherHubs } from "./had-data.ts";
import { hadDataFilesOf, needsHadData, temporaryOf } from "./had-data-place.ts";
import { makeFolder, syncFolder } from "./sync-folder.ts";

/** Each write is synced, and may share its disk with the log. */
const pauseMs = 500;
const lookMs = 5;

export class HadDataWriter implements FaultSource {
  readonly #config: ServerConfig;
  readonly #member: Member;
  readonly #directory: string;
  readonly #file: string | undefined;
  /** What the file said when this member started, even if it names another directory. */
  readonly #found: DataNote | null;
  /** After a crash, a member learns only later how much of its log is committed. */
  readonly #noted: DataNote | null;
  readonly #kept: { readonly isPending: boolean };
  readonly #isNeeded: boolean;
  #isChecked: boolean;
  #written: string | null = null;
  #triedAt = Number.NEGATIVE_INFINITY;
  #writing: Promise<void> | null = null;
  faults: readonly MemberFault[] = [];

  constructor(
    config: ServerConfig,
    member: Member,
    directory: string,
    kept: { readonly isPending: boolean },
  ) {
    this.#config = config;
    this.#member = member;
    this.#directory = config.outside?.place ?? directory;
    this.#kept = kept;
    this.#isNeeded = needsHadData(config);
    this.#isChecked = config.outside === null;
    [this.#file] = hadDataFilesOf(config);
    this.#found = noteOf(config);
    this.#noted = this.#found?.directory === directory ? this.#found : null;
  }

  /**
   * Waits until the member has applied an external engine's log up to `index`.
   * @throws ConfigError if that log is older than the note
   */
  async check(index: number): Promise<void> {
    if (this.#isChecked) return;
    while (this.#member.tree.index < index) await after(lookMs, undefined, { ref: false });
    refuseOlderLog(this.#config, this.#member, this.#found);
    this.#isChecked = true;
  }

  /** True if no file names other data, as far as this member can change that. */
  get hasNoted(): boolean {
    return this.#written !== null || this.#file === undefined;
  }

  look(): void {
    if (this.#writing === null && performance.now() - this.#triedAt >= pauseMs) void this.flush();
  }

  async flush(): Promise<void> {
    while (this.#writing !== null) await this.#writing;
    const { cluster, tree } = this.#member;
    if (cluster === "" || !this.#isNeeded || !this.#isChecked || this.#kept.isPending) return;
    const stored = this.#config.outside === null ? this.#member.order.durablyCommitted : 0;
    const index = Math.max(this.#noted?.index ?? 0, stored);
    const zxid = Math.max(this.#noted?.zxid ?? 0, tree.zxid);
    const note = { cluster, directory: this.#directory, index, zxid };
    if (noteText(note) === this.#written) return;
    this.#triedAt = performance.now();
    this.#writing = this.#write(note).catch((error: Error) => this.#fail(error.message));
    await this.#writing;
    this.#writing = null;
  }

  async #write(note: DataNote): Promise<void> {
    const file = this.#file;
    if (file === undefined) throw new Error("this user has no state folder outside the data");
    const isFirst = this.#written === null;
    if (isFirst && file !== this.#config.hadDataFile) makeFolder(dirname(file));
    const temporary = temporaryOf(file, this.#config);
    const text = noteText(withOtherHubs(this.#config, { ...note, time: Date.now() }));
    await writeFile(temporary, text, { flush: true });
    await rename(temporary, file);
    // Later, a rename that a power cut undoes only leaves an earlier entry.
    if (isFirst) syncFolder(dirname(file));
    this.#written = noteText(note);
    this.faults = [];
  }

  #fail(why: string): void {
    const text = `the file had-data can't be written, so this member would not notice a missing disk: ${why}`;
    const remedy =
      "Set `hadDataFile` to a writable file outside the data's disk, and restart the member.";
    if (this.faults.length === 0) this.#config.logger.warn(`${text}. ${remedy}`);
    this.faults = [{ subject: "Missing disk unnoticed", text, remedy }];
  }
}
