/** The log explains changes of the ensemble and refused clients, and never blocks the member. */
// @module-tag full

import { spawn } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { aclOnlyRulesFile, openIdentityFile, temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  oneProcess,
  Process,
  serve,
  until,
} from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

afterEach(killAll);

interface Line {
  readonly event?: string;
  readonly member: string;
  readonly cluster?: string;
  readonly term?: number;
  readonly session?: string;
  readonly id?: number;
  readonly name?: string;
  readonly msg: string;
}

const linesOf = (text: string): Line[] =>
  text
    .split("\n")
    .filter((line) => line.startsWith("{"))
    .map((line) => JSON.parse(line) as Line);

it("contains one write on all members under the same name, and changes of leader and members", async () => {
  const ensemble = await EnsembleProcesses.start(3, {
    flags: ["--log-level", "debug", ...oneProcess],
  });
  const client = await connect(ensemble.urls);
  await client.create("/followed", "x");
  const session = client.sessionId!;
  const seen = (kind: string): Line[] =>
    ensemble.members
      .flatMap(({ process }) => linesOf(process.err))
      .filter((line) => line.event === kind && line.session === session);
  await until(async () => seen("applied").length >= 3);
  const [proposed] = seen("proposed");
  const applied = seen("applied").filter(({ id }) => id === proposed!.id);
  expect(applied.map(({ member }) => member).sort()).toEqual(["1", "2", "3"]);
  expect(new Set(applied.map(({ cluster }) => cluster)).size).toBe(1);
  expect(applied.every(({ term }) => (term ?? 0) > 0)).toBe(true);
  const leader = await ensemble.leader();
  expect(linesOf(leader.process.err).some(({ event }) => event === "elected")).toBe(true);
  const removed = await ensemble.follower();
  const others = ensemble.members
    .filter((member) => member !== removed)
    .map(({ url }) => url)
    .join(",");
  expect((await copse(others, "member", "remove", removed.id)).code).toBe(0);
  await leader.process.printed(/"event":"member-removed"/);
  await client.close();
});

it("names clients that connect, are refused, or read too slowly", async () => {
  const port = await freePort();
  const hub = await serve(temporaryFolder("named"), port, "--log-level", "debug");
  const client = await connect(hub.url, { name: "billing worker" });
  // The member writes its first histories as a client.
  const others = ["", "copse serve"];
  const lines = (kind: string): Line[] =>
    linesOf(hub.process.err).filter(({ event, name }) => event === kind && !others.includes(name!));
  await expect(client.get("/missing")).rejects.toMatchObject({ code: "NO_NODE" });
  const session = client.sessionId!;
  await until(async () => lines("refused").length > 0);
  expect(lines("client-connected")).toMatchObject([{ session, name: "billing worker" }]);
  expect(lines("refused")).toMatchObject([{ session, code: "NO_NODE", path: "/missing" }]);
  const slow = await RawClient.connect(`${hub.url}/v1`, { name: "slow page" });
  await slow.ask({ op: "subscribe", path: "/", scope: "tree" });
  slow.socket.pause();
  const data = "x".repeat(1_000_000);
  for (let written = 0; lines("congested").length === 0; written++) {
    expect(written).toBeLessThan(200);
    await client.set("/", data);
  }
  expect(lines("congested")).toMatchObject([
    { name: "slow page", session: slow.session["session"].id },
  ]);
  await client.close();
  await until(async () => lines("session-closed").length > 0);
  expect(lines("session-closed")).toMatchObject([{ session, name: "billing worker" }]);
  slow.socket.terminate();
});

it("names clients that are refused without a credential, and the setting that accepts them", async () => {
  const data = temporaryFolder("refused");
  const before = await serve(data, await freePort());
  expect(await copse(before.url, "create", "/from-before")).toMatchObject({ code: 0 });
  await copse(before.url, "rules", "set", aclOnlyRulesFile);
  before.process.child.kill("SIGTERM");
  await before.process.exited;
  const exposed = ["--origin", "https://app.example.com"];
  const hub = await serve(data, await freePort(), ...exposed);
  const [started] = await hub.process.printed(/.*clients without a credential are refused.*/);
  expect(started).toContain('"because":["origin"]');
  expect(started).toContain('identity` file with {\\"anonymous\\":\\"session\\"}');
  // The root is open from an earlier start, but the hub now requires credentials.
  await hub.process.printed(/any client with a credential may create, change and delete/);
  for (let count = 0; count < 2; count++)
    expect((await copse(hub.url, "ls", "/")).err).toContain("AUTH_FAILED");
  await hub.process.printed(/refused a client without a credential: `anonymous`/);
  expect(hub.process.err.split('"event":"not-let-in"')).toHaveLength(2);
  hub.process.child.kill("SIGTERM");
  await hub.process.exited;

  const open = await serve(data, await freePort(), ...exposed, "--identity", openIdentityFile());
  expect((await copse(open.url, "ls", "/")).out).toContain("from-before");
  await open.process.printed(/any client may create, change and delete/);
  expect(open.process.err).not.toContain("without a credential");
});

it("blocks no member if nothing reads it", async () => {
  const port = await freePort();
  const flags = [
    "--data",
    temporaryFolder("stalled"),
    "--listen",
    `127.0.0.1:${port}`,
    "--log-level",
    "debug",
  ];
  const child = spawn(process.execPath, [command, "serve", ...flags], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  try {
    const exited = new Promise((resolve) => child.once("exit", resolve));
    // Standard error is an unread pipe with a buffer of about 64 KiB.
    child.stderr.pause();
    await new Promise<void>((resolve) => child.stdout.once("data", () => resolve()));
    const client = await connect(`ws://127.0.0.1:${port}`);
    for (let count = 0; count < 2_000; count++) await client.set("/", String(count));
    expect((await client.get("/")).data).toBe("1999");
    await client.close();
    child.kill("SIGTERM");
    expect(await exited).toBe(0);
  } finally {
    child.kill("SIGKILL");
  }
});

it("may fill its disk, like other output, and the member still serves", async () => {
  const [data, port] = [temporaryFolder("full"), await freePort()];
  const full = openSync("/dev/full", "w");
  const flags = ["--data", data, "--listen", `127.0.0.1:${port}`];
  const child = spawn(process.execPath, [command, "serve", ...flags], {
    stdio: ["ignore", full, full],
  });
  try {
    const url = `ws://127.0.0.1:${port}`;
    const client = await connect(url, { connectTimeoutMs: 30_000 });
    await client.create("/a", "b");
    await client.close();
    // A command with lost output has failed, and reports it in one line.
    const list = new Process(process.execPath, [command, "--url", url, "ls", "/"], {
      stdio: ["ignore", full, "pipe"],
    });
    expect(await list.exited).toBe(1);
    expect(list.err).toMatch(/^copse: the output can't be written: ENOSPC[^\n]*\n$/);
    expect(child.exitCode).toBe(null);
  } finally {
    child.kill("SIGKILL");
    closeSync(full);
  }
});
