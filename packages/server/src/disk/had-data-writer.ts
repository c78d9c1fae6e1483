/**
 * Keeps the file `had-data` up to date while the member runs.
 *
 * Invariant: the file is replaced as a whole, by one write at a time.
 */
import { rename, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import type { Member } from "@copse/replica";
import type { FaultSource, MemberFault } from "../fault.ts";
import type { ServerConfig } from "../settings/config.ts";
import { noteText, readNote } from "./had-data.ts";
import { hadDataFilesOf, needsHadData } from "./had-data-place.ts";
import { makeFolder, syncFolder } from "./sync-folder.ts";

/** Each write is synced, and may share its disk with the log. */
const pauseMs = 500;

export class HadDataWriter implements FaultSource {
  readonly #config: ServerConfig;
  readonly #member: Member;
  readonly #directory: string;
  readonly #file: string | undefined;
  /** After a crash, a member learns only later how much of its log is committed. */
  readonly #notedIndex: number;
  #written: string | null = null;
  #triedAt = Number.NEGATIVE_INFINITY;
  #writing: Promise<void> | null = null;
  faults: readonly MemberFault[] = [];

  constructor(config: ServerConfig, member: Member, directory: string) {
    this.#config = config;
    this.#member = member;
    this.#directory = directory;
    [this.#file] = hadDataFilesOf(config);
    const note = this.#file === undefined ? null : readNote(this.#file);
    this.#notedIndex = note?.directory === directory ? note.index : 0;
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
    const { cluster } = this.#member;
    if (cluster === "" || !needsHadData(this.#config)) return;
    const index = Math.max(this.#notedIndex, this.#member.order.durablyCommitted);
    const text = noteText({ cluster, directory: this.#directory, index });
    if (text === this.#written) return;
    this.#triedAt = performance.now();
    this.#writing = this.#write(text).catch((error: Error) => this.#fail(error.message));
    await this.#writing;
    this.#writing = null;
  }

  async #write(text: string): Promise<void> {
    const file = this.#file;
    if (file === undefined) throw new Error("this user has no state folder outside the data");
    const isFirst = this.#written === null;
    if (isFirst && file !== this.#config.hadDataFile) makeFolder(dirname(file));
    await writeFile(`${file}.tmp`, text, { flush: true });
    await rename(`${file}.tmp`, file);
    // Later, a rename that a power cut undoes only leaves an earlier entry.
    if (isFirst) syncFolder(dirname(file));
    this.#written = text;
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
