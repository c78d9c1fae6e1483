/** Containers may run with a user id without a name and a home. */
// @module-tag ci

import { once } from "node:events";
import { chownSync, cpSync, existsSync, mkdirSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUseAsRoot } from "../../support/machine.ts";
import { freePort, killAll, Process, root } from "../../support/processes.ts";

afterEach(killAll);

const uid = 54_321;

it.runIf(mayUseAsRoot("a nameless user"))(
  "serves, respects another user's lock, and names the secret it needs",
  async () => {
    const folder = temporaryFolder("nameless");
    for (const part of ["package.json", "bin/copse.js", "dist"])
      cpSync(join(root, "apps/cli", part), join(folder, part), { recursive: true });
    mkdirSync(join(folder, "data"));
    for (const path of [folder, join(folder, "data")]) chownSync(path, uid, uid);
    const serve = (...flags: string[]): Process => {
      const args = [join(folder, "bin/copse.js"), "serve", ...flags];
      return new Process(process.execPath, args, {
        uid,
        cwd: folder,
        env: { XDG_STATE_HOME: undefined },
      });
    };
    const [port, peer] = [await freePort(), await freePort()];
    const alone = serve("--data", "data", "--listen", `127.0.0.1:${port}`);
    await alone.printed(/copse serves ws:/);
    alone.child.kill("SIGTERM");
    expect(await alone.exited).toBe(0);
    const lock = createServer().listen(join(folder, "data/lock.sock"));
    await once(lock, "listening");
    const second = serve("--data", "data", "--listen", `127.0.0.1:${port}`);
    await second.printed(/in use by another process/);
    expect(existsSync(join(folder, "data/lock.sock"))).toBe(true);
    lock.close();
    const peers = ["--peers", `1=127.0.0.1:${peer},2=127.0.0.1:1,3=127.0.0.1:2`, "--id", "1"];
    const member = serve("--data", "data/of-three", "--listen", `127.0.0.1:${port}`, ...peers);
    expect(await member.exited).not.toBe(0);
    expect(member.out + member.err).toContain("this user has no home folder");
  },
);
