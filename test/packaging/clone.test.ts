/**
 * A fresh clone installs only what each command needs, and its packed files install without a
 * network. The tests share one clone, and run in order.
 */
// @module-tag full

import { existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { blockedHolder } from "../support/blocked-holder.ts";
import { pastedFrom } from "../support/guide-code.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayUseAsRoot } from "../support/machine.ts";
import { documentedLine, useNpm12 } from "../support/packs.ts";
import { freePort, killAll, Process, root } from "../support/processes.ts";
import { runIn, userEnv } from "../support/user-project.ts";

const megabytesMax = 250;
const buildMsMax = 500_000;
const npm12 = useNpm12();
const canUnshare = mayUseAsRoot("an installation without a network", ["unshare", "util-linux"]);
const clone = temporaryFolder("clone");
const shell = (line: string, cwd = clone) => runIn(cwd, "sh", "-ec", line);
const megabytes = async () => Number.parseInt(await shell("du -sm node_modules"), 10);

/** Runs the README's examples against `npm start`, and returns the steps that the start printed. */
async function start(): Promise<string[]> {
  const address = `127.0.0.1:${await freePort()}`;
  const line = `${documentedLine("README.md", /^npm start/m)} -- --listen ${address}`;
  const hub = new Process("sh", ["-c", line], { cwd: clone, env: userEnv, detached: true });
  try {
    await hub.printed(/ws:\/\//, buildMsMax);
    const code = pastedFrom(readFileSync(join(root, "README.md"), "utf8"), "js", `ws://${address}`);
    writeFileSync(join(clone, "try.mjs"), `${code}\nawait reader.close();`);
    expect(await shell("node try.mjs; rm try.mjs")).toContain("charging with fencing token");
  } finally {
    if (hub.child.exitCode === null) process.kill(-hub.child.pid!, "SIGKILL");
    await hub.exited;
  }
  return hub.err.match(/^copse: .* …$/gm) ?? [];
}

beforeAll(() => shell(`git clone --quiet "${root}" .`));
afterAll(killAll);

it("npm start installs only what the build needs", async () => {
  expect(await start()).toContain("copse: installing dependencies …");
  expect(await megabytes()).toBeLessThan(megabytesMax);
});

it("npm start replaces the modules of another major version of pnpm", async () => {
  await shell(`sed -i -e 's/pnpm@[0-9]*/pnpm@10/' -e 's|store/v[0-9]*|store/v10|' node_modules/.modules.yaml
    touch pnpm-lock.yaml`);
  expect(await start()).toContain("copse: installing dependencies …");
});

describe.runIf(canUnshare)("with an empty cache and no network", () => {
  beforeAll(() => shell(documentedLine("apps/docs/install.md", /^.* release:pack packs/m)));

  it.each([
    ["--offline", "."],
    ["-g", "global/lib"],
  ])("the guide's line with %s installs the packed files", async (flag, top) => {
    const app = temporaryFolder("offline");
    writeFileSync(join(app, "package.json"), "{}");
    symlinkSync(join(clone, "packs"), join(app, "packs"));
    const line = documentedLine(
      "apps/docs/install.md",
      new RegExp(`npm install ${flag} .*\\*\\.tgz`),
    );
    const empty = "npm_config_cache=cache npm_config_prefix=global";
    // npm retries for minutes if it wants the network.
    await shell(`${npm12}; ${empty} timeout -s KILL 300 unshare -n ${line}`, app);
    const command = join(app, flag === "-g" ? "global/bin" : "node_modules/.bin", "copse");
    const listen = `127.0.0.1:${await freePort()}`;
    const hub = new Process(command, ["serve", "--listen", listen], { cwd: app, env: userEnv });
    await hub.printed(/ws:\/\//);
    const code = `${blockedHolder} console.log(await holdBlocked("ws://${listen}"));`;
    const words = ["--input-type=module", "--eval", code];
    expect(await runIn(join(app, top), process.execPath, ...words)).toBe("held");
  });
});

it("another command fetches the tools, and npm start keeps them", async () => {
  expect(await megabytes()).toBeLessThan(megabytesMax);
  await shell("npm run format");
  expect(await start()).toEqual([]);
  await shell("touch package.json");
  // The build reads the version from that file.
  const [first, ...others] = await start();
  expect(first).toBe("copse: installing dependencies and tools …");
  expect(others.filter((line) => !line.startsWith("copse: building"))).toEqual([]);
  for (const tool of ["biome", "vitest", "copse"])
    expect(existsSync(join(clone, "node_modules/.bin", tool)), tool).toBe(true);
});
