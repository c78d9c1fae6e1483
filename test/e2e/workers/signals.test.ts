/** However a wrapped command is stopped, it gets one signal, and has its hub until it exits. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import {
  ProcessFamily,
  processesBelow,
  processOf,
} from "../../../apps/cli/src/supervising/process-tree.ts";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { command, freePort, Process, root } from "../../support/processes.ts";
import { sampled } from "../../support/sizes.ts";

const signals = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"] as const;
const wrappers = ["dev", "lock", "elect", "register"] as const;
/** Its cleanup takes long enough for a second signal to arrive, and ends with a write. */
const worker = `
  import { connect } from "${root}/packages/client/src/index.ts";
  import { startHub } from "${root}/packages/hub/src/index.ts";
  const { COPSE_URL, COPSE_ZNODE = "/" } = process.env;
  const copse = await connect(process.argv[2] ? (await startHub()).url : COPSE_URL);
  const got = [];
  for (const name of ${JSON.stringify(signals)})
    process.on(name, () => got.push(name) === 1 && setTimeout(cleanUp, 700));
  async function cleanUp() {
    await copse.set(COPSE_ZNODE, "still held");
    console.log("cleaned up after " + got + ".");
    process.exit(0);
  }
  console.log("ready " + process.ppid);`;

let hub: Hub;
let started = 0;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.destroy());

async function wrapped(
  wrapper: (typeof wrappers)[number],
  program = "node worker.mjs",
): Promise<string> {
  const name = `worker-${started++}`;
  const port = await freePort();
  const words = {
    dev: `--port ${port}`,
    lock: `/${name}`,
    elect: `/${name}`,
    register: `${name} http://127.0.0.1:${port} --linger 0`,
  };
  return `node '${command}' ${wrapper} ${words[wrapper]} -- ${program}`;
}

/** Runs a line in a real terminal; with `npmShell`, as a script of npm. */
async function inTerminal(line: string, npmShell?: string) {
  mayUse("a terminal", ["script", "bsdutils"]);
  const cwd = temporaryFolder("signals");
  writeFileSync(join(cwd, "worker.mjs"), worker);
  writeFileSync(join(cwd, "package.json"), JSON.stringify({ scripts: { start: line } }));
  const typed = npmShell === undefined ? line : `npm run start --silent --script-shell ${npmShell}`;
  // Like a user's shell, this one outlives the line, so the terminal stays open.
  const session = `trap : INT TERM HUP QUIT; ${typed}; echo "exit $?."; read line`;
  const env = { ...process.env, COPSE_URL: hub.url, SHELL: "/bin/sh" };
  const terminal = new Process("script", ["-qec", session, "/dev/null"], { cwd, env });
  onTestFinished(() => {
    const family = new ProcessFamily(terminal.child.pid);
    family.force(0);
    return family.ended();
  });
  const pid = Number((await terminal.printed(/ready (\d+)/))[1]);
  return {
    terminal,
    /** The number that the program has printed. */
    pid,
    pressCtrlC: () => terminal.child.stdin!.write("\u0003"),
    /** One by one, as systemd does. */
    signalAll: (signal: NodeJS.Signals) => {
      for (const one of processesBelow(terminal.child.pid!)) process.kill(one.pid, signal);
    },
    received: async () => (await terminal.printed(/cleaned up after (\S+)\./))[1],
    exitCode: async () => Number((await terminal.printed(/exit (\d+)\./))[1]),
  };
}

describe.each(sampled(wrappers, 1))("copse %s", (wrapper) => {
  it.each([undefined, "sh", "bash"])("adds nothing to Ctrl-C (npm's shell: %s)", async (shell) => {
    const run = await inTerminal(await wrapped(wrapper), shell);
    run.pressCtrlC();
    expect(await run.received()).toBe("SIGINT");
    if (shell === undefined) expect(await run.exitCode()).toBe(0);
  });

  for (const signal of signals) {
    const tier = { tags: signal === "SIGTERM" ? "ci" : "full" };

    it(`turns a ${signal} for itself into one SIGTERM`, tier, async () => {
      const run = await inTerminal(await wrapped(wrapper));
      process.kill(run.pid, signal);
      expect(await run.received()).toBe("SIGTERM");
      expect(await run.exitCode()).toBe(0);
    });

    it(`adds nothing to a ${signal} for all processes, under npm`, tier, async () => {
      const run = await inTerminal(await wrapped(wrapper), "bash");
      run.signalAll(signal);
      expect(await run.received()).toBe(signal);
    });
  }
});

it.each(signals)("the hub of startHub outlasts its app after a %s for both", async (signal) => {
  const run = await inTerminal("node worker.mjs own-hub");
  const both = processesBelow(run.pid);
  expect(both).toHaveLength(2);
  run.signalAll(signal);
  expect(await run.received()).toBe(signal);
  await expect.poll(() => both.filter(({ pid }) => processOf(pid))).toEqual([]);
});

it("a lock waits for a worker whose shell has died of Ctrl-C, and ends background jobs", async () => {
  const run = await inTerminal(await wrapped("lock", "sh -c 'sleep 100 & node worker.mjs & wait'"));
  const both = processesBelow(run.pid);
  run.pressCtrlC();
  expect(await run.received()).toBe("SIGINT");
  expect(await run.exitCode()).toBe(130);
  expect(both.filter(({ pid }) => processOf(pid))).toEqual([]);
});

it("a command that Ctrl-C doesn't reach gets SIGTERM", async () => {
  const run = await inTerminal(await wrapped("lock", "setsid node worker.mjs"));
  run.pressCtrlC();
  expect(await run.received()).toBe("SIGTERM");
});

it("a second Ctrl-C adds SIGTERM", async () => {
  const code = `process.on("SIGINT", () => setTimeout(console.log, 1500, "staying"));
    process.stdin.resume(); console.log("ready 0")`;
  const run = await inTerminal(await wrapped("lock", `node -e '${code}'`));
  run.pressCtrlC();
  await run.terminal.printed(/staying/);
  run.pressCtrlC();
  expect(await run.exitCode()).toBe(143);
});

it("the child of a leader that is killed ends before its term", async () => {
  const script = `trap "" TERM; sleep 100 & echo $COPSE_ZNODE ready $!; wait`;
  const line = await wrapped("elect", `sh -c '${script}'`);
  const run = await inTerminal(line.replace(" -- ", " --session-timeout 6s -- "));
  const [, place] = await run.terminal.printed(/(\S+) ready/);
  const client = await connect(hub.url);
  onTestFinished(() => client.close());
  process.kill(processOf(run.pid)!.parent, "SIGKILL");
  await expect.poll(() => client.exists(place!)).toBeNull();
  expect(processOf(run.pid)).toBeUndefined();
  expect(await run.exitCode()).toBe(137);
});
