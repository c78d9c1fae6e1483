/** A hub whose disk fills up. */
// @module-tag full

import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { metric } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUseAsRoot, smallDisk } from "../../support/machine.ts";
import {
  freePort,
  killAll,
  oneProcess,
  type Process,
  serve,
  until,
} from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

const cleanUps: (() => void)[] = [];

afterEach(async () => {
  await killAll();
  for (const cleanUp of cleanUps.splice(0).reverse()) cleanUp();
});

/** Resolves to the exit code, or "alive" after five times the allowed duration of a stop. */
async function exitCodeOf(process: Process, ms = 10_000): Promise<number | null | "alive"> {
  return Promise.race([
    process.exited,
    new Promise<"alive">((resolve) => setTimeout(() => resolve("alive"), 5 * ms).unref()),
  ]);
}

describe("a full disk", () => {
  it("ends the process, with data and audit log on one disk, and does not block a stop", async () => {
    if (!mayUseAsRoot("a full disk", ["mount", "mount"])) return;
    const disk = smallDisk(3);
    const hub = await serve(
      join(disk, "data"),
      await freePort(),
      "--audit-file",
      join(disk, "audit"),
    );
    const client = await RawClient.connect(`${hub.url}/v1`);
    for (let at = 0; at < 60; at++)
      client.sendAll([{ op: "create", path: `/n${at}`, data: "x".repeat(100_000) }]);
    expect(await exitCodeOf(hub.process, 2_000)).toBe(1);
    expect(hub.process.err).toContain("ENOSPC");
  });

  it("refuses larger writes in time, allows others, and allows all when there is space", async () => {
    if (!mayUseAsRoot("a full disk", ["mount", "mount"])) return;
    const disk = smallDisk(32);
    const hub = await serve(join(disk, "data"), await freePort(), ...oneProcess);
    const client = await RawClient.connect(`${hub.url}/v1`);
    await client.ask({ op: "create", path: "/old", data: "value" });
    const filler = join(disk, "filler");
    writeFileSync(filler, Buffer.alloc(31 * 1_048_576 - 400_000));
    await hub.process.printed(/the disk is nearly full/);
    expect(await client.ask({ op: "create", path: "/new" })).toMatchObject({
      error: { code: "QUOTA_EXCEEDED", message: expect.stringContaining("disk") },
    });
    expect(await client.ask({ op: "set", path: "/old", data: "a longer value" })).toMatchObject({
      error: { code: "QUOTA_EXCEEDED" },
    });
    expect((await client.ask({ op: "set", path: "/old", data: "less" })).error).toBeUndefined();
    expect((await client.ask({ op: "get", path: "/old" }))["data"]).toBe("less");
    const answer = await fetch(`http://127.0.0.1:${hub.port}/readyz?verbose`);
    expect([answer.status, await answer.text()]).toEqual([
      200,
      expect.stringContaining("[!] space: "),
    ]);
    expect(await metric(hub.port, "copse_disk_pressed")).toBe(1);
    expect((await client.ask({ op: "delete", path: "/old" })).error).toBeUndefined();
    rmSync(filler);
    await hub.process.printed(/the disk has room again/);
    expect((await client.ask({ op: "create", path: "/new" })).error).toBeUndefined();
    // A session needs no space to begin or to end.
    expect((await RawClient.connect(`${hub.url}/v1`)).session["error"]).toBeUndefined();
  });

  it("of the audit log stops the hub, or loses counted lines, depending on the setting", async () => {
    if (!mayUseAsRoot("a full disk", ["mount", "mount"])) return;
    const write = async (url: string): Promise<void> => {
      const client = await RawClient.connect(`${url}/v1`);
      for (let at = 0; at < 20; at++)
        await client.ask({ op: "set", path: "/", data: `${at}` }).catch(() => {});
      client.socket.close();
    };
    const full = (): string => {
      const disk = smallDisk(1);
      writeFileSync(join(disk, "filler"), "x".repeat(1_048_576 - 4_096));
      return join(disk, "audit");
    };
    const strict = await serve(temporaryFolder("strict"), await freePort(), "--audit-file", full());
    await Promise.race([
      until(() =>
        write(strict.url).then(
          () => false,
          () => true,
        ),
      ),
      strict.process.exited,
    ]);
    expect(await exitCodeOf(strict.process, 2_000)).toBe(1);
    expect(strict.process.err).toContain("the audit log can't be written");
    const lax = await serve(
      temporaryFolder("lax"),
      await freePort(),
      "--audit-file",
      full(),
      "--audit-on-error",
      "drop",
    );
    await until(async () => {
      await write(lax.url);
      return (await metric(lax.port, "copse_audit_dropped_total")) > 0;
    });
    expect(lax.process.err).toContain("lines of the audit log are lost");
    lax.process.child.kill("SIGTERM");
    expect(await exitCodeOf(lax.process)).toBe(0);
  });
});
