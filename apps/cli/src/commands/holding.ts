/**
 * lock and elect. The command gets the fencing token in COPSE_TOKEN and the znode in COPSE_ZNODE,
 * and SIGTERM if the lock or term is lost.
 */

import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { constants } from "node:os";
import { delimiter, join } from "node:path";
import { isCopseError } from "@copse/client";
import { election } from "@copse/recipes/election";
import { lock } from "@copse/recipes/lock";
import { exitCode, HeldError, UsageError } from "../exit-code.ts";
import { endProcesses, processesBelow, type RunningProcess } from "../process-tree.ts";
import { interruptSignal, note, print, type SharedFlags, withClient } from "../terminal.ts";

let isChildRunning = false;

interface HeldLock {
  readonly path: string;
  readonly token: number;
  readonly signal: AbortSignal;
}

export async function holdLock(
  path: string,
  command: readonly string[],
  options: { wait?: number },
  shared: SharedFlags,
): Promise<void> {
  const signal = interruptSignal(() => isChildRunning);
  await withClient(shared, {}, async (copse) => {
    const held = await lock(copse, path, {
      waitMs: options.wait,
      signal,
      data: `${process.pid}`,
    }).catch((error: unknown) => {
      if (!isCopseError(error, "TIMEOUT")) throw error;
      // A timeout has a cause if the hub has not answered.
      throw error.cause ?? new HeldError(`${path} is held: copse locks ${path} shows by whom`);
    });
    try {
      await whileHeld(held, command, signal, shared, "locked");
    } finally {
      await held.close();
    }
  });
}

export async function campaign(
  path: string,
  command: readonly string[],
  options: { data?: string; once?: boolean },
  shared: SharedFlags,
): Promise<void> {
  const signal = interruptSignal(() => isChildRunning);
  await withClient(shared, {}, async (copse) => {
    for await (const term of election(copse, path, {
      data: options.data ?? `${process.pid}`,
      signal,
    })) {
      await whileHeld(term, command, signal, shared, "leading");
      if (signal.aborted || options.once === true || command.length > 0) return;
    }
  });
}

/** COPSE_TOKEN is the fencing token, so the credential of that name moves to another variable. */
function heldEnvironment(env: NodeJS.ProcessEnv, path: string, token: number): NodeJS.ProcessEnv {
  const { COPSE_TOKEN: credential, ...others } = env;
  return {
    ...others,
    ...(credential === undefined ? {} : { COPSE_CREDENTIAL: credential }),
    COPSE_TOKEN: String(token),
    COPSE_ZNODE: path,
  };
}

export function restoreCredential(env: NodeJS.ProcessEnv): void {
  if (env["COPSE_ZNODE"] === undefined || !/^\d+$/.test(env["COPSE_TOKEN"] ?? "")) return;
  delete env["COPSE_TOKEN"];
  if (env["COPSE_CREDENTIAL"] !== undefined) env["COPSE_TOKEN"] = env["COPSE_CREDENTIAL"];
}

async function whileHeld(
  { path, token, signal: lost }: HeldLock,
  command: readonly string[],
  signal: AbortSignal,
  shared: SharedFlags,
  word: string,
): Promise<void> {
  const [program, ...args] = command;
  if (program === undefined) {
    print(
      shared.output === "json"
        ? JSON.stringify({ path, token })
        : `${word}: ${path}, token ${token}`,
    );
    const either = AbortSignal.any([signal, lost]);
    if (!either.aborted)
      await new Promise((resolve) => either.addEventListener("abort", resolve, { once: true }));
    if (lost.aborted && !signal.aborted) note("lost");
    // A campaign goes on, and may lead again.
    process.exitCode = lost.aborted && !signal.aborted ? exitCode.unavailable : exitCode.done;
    return;
  }
  const child = spawn(program, args, {
    stdio: "inherit",
    env: heldEnvironment(process.env, path, token),
  });
  isChildRunning = true;
  let below: readonly RunningProcess[] = [];
  const stop = (): void => {
    if (child.pid !== undefined) below = [...below, ...processesBelow(child.pid)];
    child.kill("SIGTERM");
  };
  lost.addEventListener("abort", stop, { once: true });
  signal.addEventListener("abort", stop, { once: true });
  await new Promise<void>((resolve, reject) => {
    child.once("error", (error: NodeJS.ErrnoException) =>
      reject(isUnknown(program, error) ? new UsageError(`${program}: no such command`) : error),
    );
    child.once("exit", (code, killed) => {
      isChildRunning = false;
      process.exitCode = lost.aborted ? exitCode.unavailable : (code ?? signalCode(killed));
      resolve();
    });
  });
  await endProcesses(below);
  if (lost.aborted) note(`stopped ${program}, because the lock or leadership was lost`);
}

function signalCode(signal: NodeJS.Signals | null): number {
  return signal === null ? exitCode.done : 128 + constants.signals[signal];
}

/** If PATH has a folder that the user may not read, a failed search ends with EACCES. */
function isUnknown(program: string, { code }: NodeJS.ErrnoException): boolean {
  if (code !== "EACCES" || program.includes("/")) return code === "ENOENT";
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  return !folders.some((folder) => existsSync(join(folder, program)));
}
