/**
 * The data directory of a single member that has run for long: it took one lock after the other,
 * each write in an entry of its own, and was killed. Each build makes it once for a file.
 */
import { cpSync } from "node:fs";
import { connect } from "@copse/client";
import { withLock } from "@copse/recipes/lock";
import { temporaryFolder } from "./hub.ts";
import { command as builtCommand, freePort, Process } from "./processes.ts";
import { sized } from "./sizes.ts";

export interface OldHub {
  readonly data: string;
  /** Of the last lock. `/age` has it too. */
  readonly token: number;
}

/** Enough for a snapshot. */
const lockCount = sized(10_000, 100_000);

export async function serveBuild(command: string, data: string, port: number): Promise<Process> {
  // So that the previous release can open the files too.
  const flags = ["serve", "--data", data, "--listen", `127.0.0.1:${port}`, "--hold-format", "25"];
  const hub = new Process(process.execPath, [command, ...flags]);
  await hub.printed(/copse serves ws:/);
  return hub;
}

async function age(command: string): Promise<OldHub> {
  const [data, port] = [temporaryFolder("old-hub"), await freePort()];
  const hub = await serveBuild(command, data, port);
  const copse = await connect(`ws://127.0.0.1:${port}`);
  let token = 0;
  for (let at = 0; at < lockCount; at++)
    token = await withLock(copse, "/locks/a", (held) => held.token);
  await copse.create("/age", String(token));
  await copse.close();
  await hub.kill9();
  return { data, token };
}

/** Returns a function that gives a new copy at each call. */
export function oldHubs(command: string = builtCommand): () => Promise<OldHub> {
  let made: Promise<OldHub> | undefined;
  return async () => {
    made ??= age(command);
    const { data, token } = await made;
    const copy = temporaryFolder("old-hub");
    cpSync(data, copy, { recursive: true, filter: (path) => !path.endsWith(".sock") });
    return { data: copy, token };
  };
}
