/**
 * Runs a user's command on this terminal, and ends it when its wrapper must. It knows no hub, and
 * handles no signals: the wrapper decides what comes before `stop`.
 *
 * Invariants:
 * - The command does not outlive its wrapper. A guard process waits on a pipe that closes when the
 *   wrapper dies. On Windows, Node's job object does that.
 * - A command that got a signal together with its wrapper gets no second one while it cleans up.
 * - A command that exits by itself keeps the daemons that it has started, except with
 *   `leavesNothing`. One that is killed had no chance to stop its processes, so they are ended.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { isSea } from "node:sea";
import type { Writable } from "node:stream";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { spawn as spawnCommand } from "cross-spawn";
import { UsageError } from "../exit-code.ts";
import { note, repeatedInterrupt } from "../terminal/terminal.ts";
import { marksVariable, ProcessFamily } from "./process-tree.ts";
import { exitCodeOf, type SignalWitness, startWitness } from "./signal-witness.ts";

export interface SupervisionOptions {
  readonly env?: NodeJS.ProcessEnv;
  /** From SIGTERM to SIGKILL, after `kill`. Default 5 000. */
  readonly graceMs?: number;
  /** Ends the processes that the command leaves, however it exits. Default false. */
  readonly leavesNothing?: boolean;
}

export interface SupervisedCommand {
  /**
   * The exit code, as a shell gives it. After `stop` or `kill`, it waits for all processes.
   * @throws UsageError if there is no such command
   */
  readonly ended: Promise<number>;
  /**
   * Sends SIGTERM to the command, and after its exit to what it has left, unless they got the
   * wrapper's signal themselves. It has no time limit.
   */
  stop(): void;
  /** Sends SIGTERM to all its processes, and SIGKILL after `graceMs`. It may follow `stop`. */
  kill(): void;
}

/** The hidden command that runs `endOrphans`. */
export const guardCommand = "end-orphans";
/** The wrapper may have used up most of its time before it died. */
const orphanGraceMsMax = 1_000;
/** systemd signals the processes of a service one after the other. */
const signalSpreadMs = 100;
/** Until SIGTERM follows another signal, which the command may not take as an order to stop. */
const otherSignalMsMax = 30_000;
const lastSignal = 31;
/** A healthy script passes it on, as from `yes | head`. */
const brokenPipe = exitCodeOf("SIGPIPE");
const shell = "/bin/sh";
/** A shell waits at almost no cost, and becomes copse only if the second line never comes. */
const guardScript = 'read pid; read over || echo "$pid" | "$@"';

export function supervise(
  [program = "", ...args]: readonly string[],
  { env = process.env, graceMs = 5_000, leavesNothing = false }: SupervisionOptions = {},
): SupervisedCommand {
  const mark = randomUUID();
  const guard = startGuard(mark, Math.min(graceMs / 2, orphanGraceMsMax));
  const witness = startWitness();
  const marks = `${env[marksVariable] ?? ""} ${mark}`.trim();
  let child: ChildProcess;
  try {
    // On Windows, `npm` and `vite` are batch files, which Node itself neither finds nor runs.
    child = spawnCommand(program, args, {
      stdio: "inherit",
      env: { ...env, [marksVariable]: marks },
    });
  } catch (error) {
    // Node emits only some errors, and throws others, such as ENOTDIR.
    guard?.end("\nover\n");
    const fault = program === "" ? new UsageError("the name of the command is empty") : error;
    return { ended: witness().then(() => Promise.reject(fault)), stop: () => {}, kill: () => {} };
  }
  guard?.write(`${child.pid ?? ""}\n`);
  const exited = new Promise<number>((resolve, reject) => {
    child.once("error", (error: NodeJS.ErrnoException) =>
      reject(isUnknown(program, error) ? new UsageError(`${program}: no such command`) : error),
    );
    child.once("exit", (code, killed) => resolve(code ?? exitCodeOf(killed!)));
  });
  const family = new ProcessFamily(child.pid, mark);
  family.track(exited);
  const ending = new CommandEnding(child, family, witness, graceMs);
  return {
    ended: ending.after(exited, leavesNothing).finally(() => guard?.end("over\n")),
    stop: () => ending.stop(),
    kill: () => ending.kill(),
  };
}

class CommandEnding {
  readonly #child: ChildProcess;
  readonly #family: ProcessFamily;
  readonly #witness: SignalWitness;
  readonly #graceMs: number;
  #isOver = false;
  /** Null until the command must end. Resolves when it has its first signal. */
  #signalled: Promise<void> | null = null;

  constructor(child: ChildProcess, family: ProcessFamily, witness: SignalWitness, graceMs: number) {
    this.#child = child;
    this.#family = family;
    this.#witness = witness;
    this.#graceMs = graceMs;
  }

  /** Resolves to the exit code when no process is left that must end. */
  async after(exited: Promise<number>, leavesNothing: boolean): Promise<number> {
    try {
      const code = await exited;
      // A shell or npm reports a killed child only by this code.
      const isOfSignal = code > 128 && code <= 128 + lastSignal;
      const wasKilled = isOfSignal && code !== brokenPipe;
      if (isOfSignal) await sleep(signalSpreadMs);
      // The exit may arrive before the wrapper's own copy of the signal.
      if (this.#signalled === null && (await this.#witness()) !== null) this.stop();
      if (this.#signalled === null && (wasKilled || leavesNothing)) this.kill();
      if (this.#signalled === null) return code;
      await this.#signalled;
      await this.#family.ended(() => this.#family.terminateOthers());
      if (leavesNothing) {
        // Only now, because the program may stop its daemons itself.
        this.#family.force(this.#graceMs);
        await this.#family.ended();
      }
      return code;
    } finally {
      this.#isOver = true;
      await this.#witness();
    }
  }

  stop(): void {
    if (!this.#isOver) this.#signalled ??= this.#signalOnce();
  }

  kill(): void {
    if (this.#isOver) return;
    this.#signalled ??= Promise.resolve();
    this.#family.force(this.#graceMs);
    // Without `ps`, the family finds nobody.
    if (this.#isRunning) this.#family.ask();
    setTimeout(() => this.#child.kill("SIGKILL"), this.#graceMs).unref();
    void this.#family.ended();
  }

  get #isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  async #signalOnce(): Promise<void> {
    await sleep(signalSpreadMs);
    const shared = await this.#witness();
    if (shared !== null) this.#family.received(shared);
    if (this.#isRunning) this.#family.ask();
    if (shared !== null) void this.#insistLater();
  }

  async #insistLater(): Promise<void> {
    // The abort only shortens the pause.
    await sleep(otherSignalMsMax, null, { signal: repeatedInterrupt, ref: false }).catch(() => {});
    this.#family.stopSparing();
    if (this.#isRunning) this.#family.ask();
  }
}

function startGuard(mark: string, graceMs: number): Writable | undefined {
  if (process.platform === "win32") return undefined;
  const copse = isSea() ? [process.execPath] : [process.execPath, process.argv[1]!];
  const waiting = existsSync(shell) ? [shell, "-c", guardScript, "copse-guard"] : [];
  const [program, ...args] = [...waiting, ...copse, guardCommand, mark, String(graceMs)];
  // In a session of its own, Ctrl-C and a kill of the process group do not reach it.
  const guard = spawn(program!, args, { detached: true, stdio: ["pipe", "ignore", "ignore"] });
  guard.on("error", ({ message }) => note(`copse: the command has no guard: ${message}`));
  // A guard that was killed needs no message.
  guard.stdin?.on("error", () => {});
  guard.unref();
  return guard.stdin;
}

/** Reads the wrapper's lines until its pipe closes. */
export async function endOrphans(mark: string, graceMs: number): Promise<void> {
  // A short mark would be found in the environment of any process.
  if (!/^[\da-f-]{36}$/.test(mark)) throw new UsageError(`only copse itself runs ${guardCommand}`);
  const [pid, over] = (await text(process.stdin)).split("\n");
  if (over) return;
  const family = new ProcessFamily(Number(pid) > 1 ? Number(pid) : undefined, mark);
  family.force(graceMs);
  family.ask();
  await family.ended();
}

/** If PATH has a folder that the user may not read, a failed search ends with EACCES. */
function isUnknown(program: string, { code }: NodeJS.ErrnoException): boolean {
  if (code !== "EACCES" || program.includes("/")) return code === "ENOENT";
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  return !folders.some((folder) => existsSync(join(folder, program)));
}
