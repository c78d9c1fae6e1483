/** A command of `lock` or `elect` has ended before another client can take its place. */
// @module-tag ci

import { readFileSync } from "node:fs";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { type Hub, startHub } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { missing } from "../../support/missing.ts";
import { nonsense } from "../../support/nonsense.ts";
import { command, copse, killAll, Process, until } from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";

let hub: Hub;
let client: Copse;
const relay = new Relay();
let advertise: string;
let direct: string;

beforeAll(async () => {
  // Otherwise a wrapper would learn the way around the relay.
  advertise = `ws://127.0.0.1:${await relay.listen()}`;
  hub = await startHub({ advertise });
  relay.to = hub.port;
  direct = `ws://127.0.0.1:${hub.port}`;
  client = await connect(direct);
});
afterAll(async () => {
  killAll();
  relay.close();
  await client.close();
  await hub.destroy();
});

async function wrap(words: string, script: string) {
  if (process.platform !== "linux") missing("the processes of a command", "Linux");
  relay.mend();
  const flags = ["--url", advertise, "--session-timeout", "6s"];
  const wrapper = new Process(process.execPath, [
    command,
    ...words.split(" "),
    ...flags,
    "--",
    "sh",
    "-c",
    script,
  ]);
  await wrapper.printed(/ready/);
  const pids = wrapper.out.match(/\d+/g)!.map(Number);
  const living = () => pids.filter(isAlive);
  onTestFinished(() => {
    for (const pid of living()) process.kill(pid, "SIGKILL");
  });
  return { wrapper, living };
}

function isAlive(pid: number): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, "utf8").includes(") Z ");
  } catch {
    return false;
  }
}

/** A shell, its child and an orphan, which all ignore SIGTERM. */
const stubborn = "trap '' TERM; (sleep 100 & echo $!); sleep 100 & echo $! $$ ready; wait";

it.each(["is killed", "loses the hub"])("all processes end if the wrapper %s", async (how) => {
  const { wrapper, living } = await wrap("lock /stubborn", stubborn);
  expect(living()).toHaveLength(3);
  if (how === "is killed") wrapper.child.kill("SIGKILL");
  else relay.swallow();
  await (await lock(client, "/stubborn", { waitMs: 30_000 })).close();
  expect(living()).toEqual([]);
});

it("a script's trap runs, and --restart campaigns again after each loss", {
  tags: "full",
}, async () => {
  const script = "trap 'echo cleaned; exit' TERM; sh -c 'echo $$ ready; exec sleep 100'";
  const { wrapper } = await wrap("elect /again --restart", script);
  relay.cut();
  await wrapper.printed(/cleaned/);
  relay.mend();
  await wrapper.printed(/cleaned.*ready/s);
  await client.delete("/again", { recursive: true });
  await wrapper.printed(/(cleaned.*ready.*){2}/s);
  await wrapper.kill9();
  expect(wrapper.out.match(/cleaned/g)).toHaveLength(3);
});

it.each(["SIGTERM", "SIGHUP"])(
  "%s for a program below a shell ends its child first",
  async (signal) => {
    const program = "sleep 100 >/dev/null 2>&1 & echo $$ $! ready; wait";
    const { living } = await wrap("lock /migrate", `sh -c '${program}'; exit $?`);
    process.kill(living()[0]!, signal);
    await (await lock(client, "/migrate")).close();
    expect(living()).toEqual([]);
  },
);

it.each([0, 1, 141, 255])("a script that exits with %i keeps its daemon", async (code) => {
  const script = "sleep 100 >/dev/null 2>&1 & cat /proc/$PPID/task/$PPID/children; echo $! ready";
  const { wrapper, living } = await wrap("lock /daemon", `${script}; exit ${code}`);
  expect(await wrapper.exited).toBe(code);
  // The guard is one of the wrapper's children.
  await until(async () => living().length <= 1);
  expect(wrapper.out).toContain(`${living()[0]} ready`);
});

it.each([0, 1])("a leader's script that exits with %i leaves no worker", async (code) => {
  const script = `sleep 100 >/dev/null 2>&1 & echo $! ready; exit ${code}`;
  const { wrapper, living } = await wrap("elect /forking", script);
  expect([await wrapper.exited, living()]).toEqual([code, []]);
});

it("a leader that is stopped leaves no worker that has detached itself", async () => {
  const script = "(setsid sh -c 'echo $$ ready; exec sleep 100 >/dev/null 2>&1' &); sleep 100";
  const { wrapper, living } = await wrap("elect /detached", script);
  expect(living()).toHaveLength(1);
  wrapper.child.kill("SIGTERM");
  await wrapper.exited;
  expect(living()).toEqual([]);
});

it("a killed command's child ends, although it has an environment of its own", async () => {
  const script = "env -i sleep 100 >/dev/null 2>&1 & sleep 2; echo $! ready; kill -9 $$";
  const { wrapper, living } = await wrap("lock /own-environment", script);
  expect([await wrapper.exited, living()]).toEqual([137, []]);
});

it("a command can use its terminal", async () => {
  mayUse("a terminal", ["script", "bsdutils"]);
  const line = `'${process.execPath}' '${command}' --url ${direct} lock /tty -- sh -c 'echo ready; read word </dev/tty; echo got $word'`;
  const terminal = new Process("script", ["-qec", line, "/dev/null"]);
  await terminal.printed(/ready/);
  terminal.child.stdin!.write("yes\n");
  expect([await terminal.exited, terminal.out]).toEqual([0, expect.stringContaining("got yes")]);
});

it("owners, cron and locks show any nonsense as text", async () => {
  await client.create("/odd/workers", '{"recipe":"own","partitions":1e15}', { parents: true });
  await Promise.all(
    nonsense().flatMap((data, at) => [
      client.create(`/odd/cron-${at}`, data),
      client.create(`/odd/workers/lock-`, data, { ephemeral: true, sequential: true }),
    ]),
  );
  for (const [words, shown] of [
    ["owners /odd", /100000 without.*1 failing on .* such as 0: broken/s],
    ["cron", / failed +2001\S+ +broken/],
    ["locks /odd", /holds/],
  ] as const) {
    const { code, out } = await copse(direct, ...words.split(" "));
    expect([code, out.includes("\u001b"), out]).toEqual([0, false, expect.stringMatching(shown)]);
  }
});
