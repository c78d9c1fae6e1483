/**
 * A file that is replaced, checked and reloaded.
 *
 * Invariants:
 * - A reader sees a whole file, with the mode and the owner that it had. A new file with a value
 *   is private.
 * - A check such as `nginx -t` reads the file in its place. The last good file waits beside it
 *   meanwhile, and returns if the check fails, or at the next start after a crash.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  accessSync,
  chmodSync,
  chownSync,
  constants,
  existsSync,
  lstatSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import type { Socket } from "node:net";
import { basename, dirname, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { UsageError } from "../exit-code.ts";
import { privateMode } from "../files/whole-files.ts";
import { ProcessFamily } from "../supervising/process-tree.ts";

export interface FileCommands {
  readonly check?: string;
  readonly reload?: string;
}

/** A check that names this variable runs before the file is replaced. */
const newFileVariable = "COPSE_NEW_FILE";
const commandMsMax = 30_000;
const outputLengthMax = 2_000;
/** A daemon that the command has started keeps its output open. */
const outputMsMax = 200;

/** Also for a link whose target is missing. `statSync` throws for a loop of links. */
function targetOf(file: string): string {
  const lenient = { throwIfNoEntry: false } as const;
  if (statSync(file, lenient) !== undefined) return realpathSync(file);
  if (lstatSync(file, lenient) === undefined) return resolve(file);
  return targetOf(resolve(realpathSync(dirname(file)), readlinkSync(file)));
}

export class FollowedFile {
  readonly #file: string;
  readonly #staged: string;
  readonly #lastGood: string;
  /** Exists while a file is checked in its place, and there is no last good one. */
  readonly #unchecked: string;
  /** Exists from a replacement until its reload has succeeded, also across a restart. */
  readonly #unloaded: string;
  readonly #commands: FileCommands;
  readonly #standIn: string | undefined;
  readonly #firstMode: number;

  /**
   * @param isPublic true if other users may read a new file
   * @param standIn takes the place of a last good file if the first check fails
   */
  constructor(given: string, commands: FileCommands, isPublic: boolean, standIn?: string) {
    // A link stays a link.
    const file = targetOf(given);
    if (statSync(file, { throwIfNoEntry: false })?.isFile() === false)
      throw new UsageError(`--file: ${given} is not a regular file`);
    try {
      accessSync(dirname(file), constants.W_OK);
    } catch {
      throw new UsageError(`--file: the folder ${dirname(file)} is missing or can't be written`);
    }
    this.#file = file;
    this.#commands = commands;
    this.#standIn = standIn;
    this.#firstMode = isPublic ? 0o666 : privateMode;
    // These names match neither `*` nor `*.conf`.
    this.#staged = join(dirname(file), `.${basename(file)}.new`);
    this.#lastGood = join(dirname(file), `.${basename(file)}.good`);
    this.#unloaded = join(dirname(file), `.${basename(file)}.reload`);
    if (existsSync(this.#lastGood)) renameSync(this.#lastGood, file);
    this.#unchecked = join(dirname(file), `.${basename(file)}.unchecked`);
    if (existsSync(this.#unchecked))
      for (const left of [file, this.#unloaded, this.#unchecked]) rmSync(left, { force: true });
  }

  get exists(): boolean {
    return existsSync(this.#file);
  }

  /** The end of the file's lines, if it has several, or only this line. */
  newlineOfList(line: string): string | undefined {
    const lines = this.exists ? readFileSync(this.#file, "utf8").split(/(\r?\n)/, 4) : [];
    return lines.length > 3 || lines[0] === line ? lines[1] : undefined;
  }

  /** Does nothing if the file has this content already. @throws Error of the check or the disk */
  async replace(content: Uint8Array): Promise<void> {
    const before = this.exists ? readFileSync(this.#file) : null;
    if (before?.equals(content)) return;
    const wasLoaded = !existsSync(this.#unloaded);
    const { check } = this.#commands;
    const isCheckedInPlace = check !== undefined && !check.includes(newFileVariable);
    try {
      const lastGood = before ?? this.#standIn;
      if (isCheckedInPlace && lastGood !== undefined)
        renameSync(this.#stage(lastGood), this.#lastGood);
      else if (isCheckedInPlace) writeFileSync(this.#unchecked, "", { flag: "wx" });
      this.#stage(content);
      if (wasLoaded) writeFileSync(this.#unloaded, "", { flag: "wx" });
      if (!isCheckedInPlace) await this.#check();
      renameSync(this.#staged, this.#file);
      if (isCheckedInPlace) await this.#check();
      rmSync(this.#lastGood, { force: true });
    } catch (error) {
      if (existsSync(this.#lastGood)) renameSync(this.#lastGood, this.#file);
      else if (before === null) rmSync(this.#file, { force: true });
      rmSync(this.#staged, { force: true });
      if (wasLoaded) rmSync(this.#unloaded, { force: true });
      throw error;
    } finally {
      rmSync(this.#unchecked, { force: true });
    }
  }

  /** Returns false if no reload was due. */
  async reload(): Promise<boolean> {
    if (!existsSync(this.#unloaded)) return false;
    const failure = await this.#failureOf(this.#commands.reload);
    if (failure !== null) throw new Error(`the reload ${failure}`);
    rmSync(this.#unloaded, { force: true });
    return true;
  }

  async #check(): Promise<void> {
    const failure = await this.#failureOf(this.#commands.check);
    if (failure !== null) throw new Error(`the check ${failure}`);
  }

  #stage(content: Uint8Array | string): string {
    const staged = this.#staged;
    const present = statSync(this.#file, { throwIfNoEntry: false });
    rmSync(staged, { force: true });
    const mode = present ? privateMode : this.#firstMode;
    writeFileSync(staged, content, { flag: "wx", mode, flush: true });
    if (present === undefined) return staged;
    // Only root can give a file away, but its owner can choose among its own groups.
    if (process.getuid?.() === 0) chownSync(staged, present.uid, present.gid);
    else if (process.getgroups?.().includes(present.gid)) chownSync(staged, -1, present.gid);
    chmodSync(staged, present.mode);
    return staged;
  }

  async #failureOf(command: string | undefined): Promise<string | null> {
    if (command === undefined) return null;
    const env = { ...process.env, COPSE_FILE: this.#file, [newFileVariable]: this.#staged };
    // In a group of its own, so that the time limit ends all its processes.
    const detached = process.platform !== "win32";
    const child = spawn(command, { shell: true, env, detached, stdio: ["ignore", "pipe", "pipe"] });
    let output = "";
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text: string) => {
        output = (output + text).slice(-outputLengthMax);
      });
    const closed = new Promise((done) => child.once("close", done));
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      if (detached) process.kill(-child.pid!, "SIGKILL");
      else new ProcessFamily(child.pid).ask();
    }, commandMsMax);
    const [code, signal] = await once(child, "exit").finally(() => clearTimeout(timer));
    await Promise.race([closed, sleep(outputMsMax)]);
    for (const stream of [child.stdout, child.stderr]) (stream as Socket).unref();
    if (code === 0) return null;
    const how = isLate
      ? `took more than ${commandMsMax / 1_000} s`
      : `failed with ${code ?? signal}`;
    return [how, output.trim().replace(/\s+/g, " ")].filter(Boolean).join(": ");
  }
}
