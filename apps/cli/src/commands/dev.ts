/**
 * dev: a hub with lasting data, a folder that is applied at each save, and the user's command.
 *
 * Invariant: the hub outlives the command, so that the command can close its sessions.
 */

import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ConfigError } from "@copse/server";
import { SavedFiles } from "../applying/saved-files.ts";
import { exitCode, UsageError } from "../exit-code.ts";
import { listFolder } from "../folders/folder-listing.ts";
import { type AppHub, isInUse, startAppHub } from "../serving/app-hub.ts";
import { announceDevHub } from "../settings/dev-address.ts";
import { portDefault } from "../setup/hub-plan.ts";
import { supervise } from "../supervising/supervision.ts";
import { interruptSignal, print } from "../terminal/terminal.ts";
import { applyFolder } from "./apply.ts";

export interface DevFlags {
  readonly apply?: string;
  readonly data?: string;
  readonly port?: number;
}

const dataDefault = ".copse/dev";
/**
 * A watcher kills the app at each save, and the next process needs its locks. A living client on
 * this machine reconnects within a tenth of a second.
 */
const lostSessionMs = 750;
/** They belong to another hub, and this hub would refuse them. */
const credentials = /^COPSE_(TOKEN|TOKEN_FILE|AUTH|SUPER)$/;

export async function dev(command: readonly string[], flags: DevFlags): Promise<void> {
  const { apply } = flags;
  // A mistyped folder fails before any data is written.
  if (apply !== undefined) listFolder(apply);
  const hub = await start(flags).catch((error: unknown) => {
    throw error instanceof ConfigError ? new UsageError(error.message) : error;
  });
  const interrupt = interruptSignal();
  let stopApplying: (() => Promise<void>) | undefined;
  try {
    if (flags.data === undefined) writeFileSync(join(hub.data, ".gitignore"), "*\n");
    announceDevHub(hub.url);
    if (apply !== undefined) stopApplying = await new SavedFiles(apply, hub, applyFolder).follow();
    print(`copse serves ${hub.url}, the inspector is at ${hub.page}/`);
    if (interrupt.aborted) process.exitCode = exitCode.interrupted;
    else if (command.length === 0) await once(interrupt, "abort");
    else process.exitCode = await run(command, hub.url, interrupt);
  } finally {
    await stopApplying?.();
    await hub.stop();
  }
}

/** Prefers the usual port, where open pages and other commands find the hub again. */
async function start({ port, data = dataDefault }: DevFlags): Promise<AppHub> {
  if (data === "") throw new UsageError("--data is empty: give a value, or leave it out");
  const rest = { lostSessionMs, isForDevelopment: true };
  try {
    return await startAppHub({ data, port: port ?? portDefault }, rest);
  } catch (error) {
    if (port !== undefined || !isInUse(error, "listen")) throw error;
    return startAppHub({ data }, rest);
  }
}

function run(command: readonly string[], url: string, interrupt: AbortSignal): Promise<number> {
  const inherited = Object.entries(process.env).filter(([name]) => !credentials.test(name));
  // Vite shows a page only the variables with its prefix.
  const env = { ...Object.fromEntries(inherited), COPSE_URL: url, VITE_COPSE_URL: url };
  const child = supervise(command, { env });
  interrupt.addEventListener("abort", child.stop);
  return child.ended;
}
