/** What a hub and `copse lock` do with the less common signals. */
// @module-tag full

import { afterEach, describe, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, serve } from "../../support/processes.ts";

afterEach(killAll);

/** Resolves to the exit code, or "alive" after five times the allowed duration of a stop. */
async function exitCodeOf(process: Process, ms = 10_000): Promise<number | null | "alive"> {
  return Promise.race([
    process.exited,
    new Promise<"alive">((resolve) => setTimeout(() => resolve("alive"), 5 * ms).unref()),
  ]);
}

describe("a signal", () => {
  it("with other uses elsewhere neither stops the hub nor opens a debugger; SIGTERM right after the start stops it", async () => {
    const hub = await serve(temporaryFolder("signals"), await freePort());
    for (const signal of ["SIGHUP", "SIGUSR1", "SIGUSR2"] as const) hub.process.child.kill(signal);
    expect((await copse(hub.url, "ls", "/")).code).toBe(0);
    expect(hub.process.err).not.toContain("Debugger");
    hub.process.child.kill("SIGTERM");
    expect(await exitCodeOf(hub.process)).toBe(0);
    const early = new Process(process.execPath, [
      command,
      "serve",
      "--data",
      temporaryFolder("early"),
      "--listen",
      `127.0.0.1:${await freePort()}`,
    ]);
    early.child.kill("SIGTERM");
    expect(await exitCodeOf(early)).not.toBe("alive");
  });

  it("SIGHUP to a lock's holder stops its command and releases the lock", async () => {
    const hub = await serve(temporaryFolder("hangup"), await freePort());
    const holder = new Process(process.execPath, [
      command,
      "--url",
      hub.url,
      "lock",
      "/l",
      "--",
      "sh",
      "-c",
      "echo held; exec sleep 600",
    ]);
    await holder.printed(/held/);
    holder.child.kill("SIGHUP");
    expect(await exitCodeOf(holder)).not.toBe("alive");
    expect((await copse(hub.url, "ls", "/l")).out).toBe("");
  });
});
