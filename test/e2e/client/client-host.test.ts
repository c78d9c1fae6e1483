/** A client survives a blocked event loop, a stopped process, and a change of network. */
// @module-tag ci

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { type Copse, connect, hostPorts } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { metric } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  Process,
  root,
  type ServedHub,
  serve,
  until,
} from "../../support/processes.ts";

let hub: ServedHub;
const children: ChildProcess[] = [];

beforeAll(async () => {
  hub = await serve(temporaryFolder("host"), await freePort());
});
afterAll(async () => {
  for (const child of children) child.kill("SIGKILL");
  await killAll();
});

function block(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

describe("a lock's signal", () => {
  it("is aborted at the first check after the event loop was blocked for longer than the session", async () => {
    const client = await connect(hub.url, { sessionTimeoutMs: 4_000, pingThread: false });
    const held = await lock(client, "/locks/blocked");
    held.check();
    block(4_500);
    expect([held.signal.aborted, held.isHeld, client.state]).toEqual([true, false, "expired"]);
    expect(() => held.signal.throwIfAborted()).toThrow("SESSION_EXPIRED");
    await client.connected();
    await client.close();
  });

  it("is aborted at the first check after SIGSTOP, while another client holds the lock", async () => {
    // Checks the signal in each turn, before any timer of the client, and prints the first result
    // after a pause.
    const script = `
      import { connect } from "copse/client";
      import { lock } from "copse/recipes/lock";
      const client = await connect(${JSON.stringify(hub.url)}, { sessionTimeoutMs: 4_000 });
      const held = await lock(client, "/locks/stopped");
      let last = performance.now();
      console.log("held");
      for (;;) {
        for (let at = 0; at < 1e5; at++) {
          const now = performance.now();
          if (now - last > 2_000) {
            console.log(held.signal.aborted ? "lost" : "HELD");
            process.exit(0);
          }
          last = now;
        }
        await new Promise(setImmediate);
      }`;
    const child: ChildProcess = spawn(process.execPath, ["--input-type=module", "-e", script], {
      cwd: `${root}/test`,
      stdio: ["ignore", "pipe", "inherit"],
    });
    children.push(child);
    const closed = once(child, "close");
    const lines = createInterface({ input: child.stdout! })[Symbol.asyncIterator]();
    expect((await lines.next()).value).toBe("held");
    child.kill("SIGSTOP");
    const other = await connect(hub.url);
    const next = await lock(other, "/locks/stopped");
    child.kill("SIGCONT");
    expect((await lines.next()).value).toBe("lost");
    await closed;
    await next.close();
    await other.close();
  });
});

describe("a connection after a possible change of network", () => {
  it("gets one ping at once, and no second one while it waits", async () => {
    let wake = (): void => {};
    const ports = {
      ...hostPorts,
      onWake: (look: () => void) => {
        wake = look;
        return () => {};
      },
    };
    const client: Copse = await connect(hub.url, { sessionTimeoutMs: 60_000, ports });
    const pings = (): Promise<number> =>
      metric(hub.port, 'copse_requests_total{op="ping"}').then((count) => count || 0);
    const before = await pings();
    wake();
    wake();
    await client.sync();
    expect(await pings()).toBe(before + 1);
    await client.close();
  });
});

describe("a mebibyte of text with many escapes", () => {
  it.each(["\n", '"', "\\", "\u0001"])("is stored like any other: %j", async (unit) => {
    const client = await connect(hub.url);
    const text = unit.repeat(1_048_576);
    await client.create("/escapes", text, { ephemeral: true });
    expect((await client.get("/escapes")).data === text).toBe(true);
    expect((await client.set("/escapes", text)).dataLength).toBe(1_048_576);
    await client.multi([{ op: "set", path: "/escapes", data: text }]);
    await expect(client.set("/escapes", `${text}x`)).rejects.toMatchObject({ code: "TOO_LARGE" });
    expect((await client.get("/escapes")).data === text).toBe(true);
    await client.close();
  });
});

it("a command waits for a hub that is down, unless it has --reconnect-timeout", {
  tags: "full",
}, async () => {
  const [data, port] = [temporaryFolder("down"), await freePort()];
  const own = await serve(data, port);
  const run = (...args: string[]) =>
    new Process(process.execPath, [command, "--url", own.url, ...args]);
  await copse(own.url, "create", "/a", "old");
  const watching = run("watch", "/a");
  const poll = ["subscribers", "/a", "--until", "100", "--wait", "1h"];
  const polling = run("--reconnect-timeout", "2s", ...poll);
  const following = run("watch", "/a", "--reconnect-timeout", "2s");
  // A connection is not enough: a watch that begins after the write prints nothing.
  await until(async () => (await metric(port, "copse_subscriptions")) === 2);
  await until(async () => (await metric(port, 'copse_requests_total{op="subscribers"}')) > 0);
  await own.process.kill9();
  for (const impatient of [polling, following]) {
    expect(await impatient.exited).toBe(5);
    expect(impatient.err).toMatch(/no new one in 2000 ms: .*ECONNREFUSED/);
  }
  // The write always comes before the reconnect, so the watch has to catch up.
  watching.child.kill("SIGSTOP");
  await serve(data, port);
  await copse(own.url, "set", "/a", "new");
  watching.child.kill("SIGCONT");
  await watching.printed(/new/);
});

describe("a program that exits without awaiting its calls", () => {
  it.each([
    ["before process.exit", "write(); process.exit(0);"],
    ["in its exit listener", 'process.on("exit", write); process.exit(0);'],
  ])("has sent them all: %s", async (name, end) => {
    const client = await connect(hub.url);
    const path = `/${name.replaceAll(" ", "-")}`;
    await client.create(path);
    const script = `
      import { connect } from "copse/client";
      const client = await connect(${JSON.stringify(hub.url)});
      const write = () => ["a", "b", "c"].map((name) => client.create("${path}/" + name));
      ${end}`;
    const program = new Process(process.execPath, ["--input-type=module", "-e", script], {
      cwd: `${root}/test`,
    });
    expect(await program.exited).toBe(0);
    await expect.poll(() => client.count(path), { timeout: 20_000 }).toBe(3);
    await client.close();
  });
});
