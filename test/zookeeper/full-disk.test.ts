// @module-tag ci

import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { mayInstall, mayUseAsRoot, smallDisk } from "../support/machine.ts";
import { freePort, killAll, oneProcess, Process, serve } from "../support/processes.ts";

afterEach(killAll);

const isHere =
  mayInstall("kazoo", ["/usr/lib/python3/dist-packages/kazoo/client.py"], "python3-kazoo") &&
  mayUseAsRoot("a full disk", ["mount", "mount"]);

it.runIf(isHere)(
  "kazoo keeps its session and its lock during a full disk, and writes again when there is space",
  async () => {
    const disk = smallDisk(32);
    const zookeeper = `127.0.0.1:${await freePort()}`;
    const flags = ["--zookeeper-listen", zookeeper, ...oneProcess];
    const hub = await serve(join(disk, "data"), await freePort(), ...flags);
    const program = new Process("/usr/bin/python3", [
      `${import.meta.dirname}/full_disk.py`,
      zookeeper,
    ]);
    await program.printed(/ready\n/);
    const filler = join(disk, "filler");
    writeFileSync(filler, Buffer.alloc(31 * 1_048_576 - 400_000));
    await hub.process.printed(/the disk is nearly full/);
    program.child.stdin?.end("\n");
    await program.printed(/waits\n/);
    rmSync(filler);
    expect([await program.exited, program.err]).toEqual([0, ""]);
    expect(program.out).toBe("ready\nrefused\nwaits\ngoes on\n");
    const copse = await connect(hub.url);
    expect([(await copse.get("/old")).data, (await copse.get("/new")).data]).toEqual([
      "less",
      "value",
    ]);
    await copse.close();
  },
);
