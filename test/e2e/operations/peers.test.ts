/** A member reports peers that are down, and its own progress in catching up. */
// @module-tag full

import { afterEach, describe, expect, it } from "vitest";
import { EnsembleProcesses, metric } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";
import { Relay } from "../../support/relay.ts";

const cleanUps: (() => void)[] = [];

afterEach(async () => {
  await killAll();
  for (const cleanUp of cleanUps.splice(0).reverse()) cleanUp();
});

describe("a peer", () => {
  it("without a network is soon reported as down, with the reason in the log", async () => {
    const relays = [new Relay(), new Relay(), new Relay()];
    cleanUps.push(() => {
      for (const relay of relays) relay.close();
    });
    const ports = [await freePort(), await freePort(), await freePort()];
    const holes = [await relays[0]!.listen(), await relays[1]!.listen(), await relays[2]!.listen()];
    for (const [at, relay] of relays.entries()) relay.to = ports[at]!;
    const peers = holes.map((port, at) => `${at + 1}=127.0.0.1:${port}`).join(",");
    const start = async (id: number): Promise<{ process: Process; port: number }> => {
      const port = await freePort();
      const listen = [
        "--listen",
        `127.0.0.1:${port}`,
        "--peer-listen",
        `127.0.0.1:${ports[id - 1]}`,
      ];
      const process_ = new Process(process.execPath, [
        command,
        "serve",
        "--id",
        `${id}`,
        "--peers",
        peers,
        ...listen,
        "--data",
        temporaryFolder("hole"),
      ]);
      return { process: process_, port };
    };
    const members = await Promise.all([1, 2, 3].map(start));
    for (const { process: one } of members) await one.printed(/copse serves/);
    const stateOf = async (): Promise<string> => {
      const { out } = await copse(
        `ws://127.0.0.1:${members[1]!.port}`,
        "member",
        "list",
        "-o",
        "json",
      );
      return (
        (JSON.parse(out) as { members: { id: string; state: string }[] }).members.find(
          ({ id }) => id === "1",
        )?.state ?? ""
      );
    };
    await until(async () => (await stateOf()) === "up");
    // The others connect to the first. Without a link, it connects to them, which must fail, too.
    relays[0]!.swallow();
    for (const relay of relays.slice(1)) relay.swallowNew();
    await expect.poll(stateOf, { interval: 500 }).toBe("down");
    const logs = (): string => members.map(({ process: one }) => one.err).join("");
    // The end that notices first closes the link, which informs the other.
    await expect
      .poll(logs)
      .toMatch(/"peer":"[123]","why":"it has sent nothing for 1500 ms","msg":"link lost"/);
  });
});

describe("a starting member", () => {
  it("is ready when it has the others' data, and reports its progress until then", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const away = await ensemble.follower();
    away.process.child.kill("SIGKILL");
    await away.process.exited;
    const leader = await ensemble.leader();
    const client = await RawClient.connect(`${leader.url}/v1`);
    for (let batch = 0; batch < 20; batch++) {
      const ids = client.sendAll(
        Array.from({ length: 500 }, () => ({ op: "set", path: "/", data: "x".repeat(500) })),
      );
      await client.reply(ids.at(-1)!);
    }
    const { zxid } = await client.ask({ op: "sync" });
    await ensemble.restart(away);
    await until(async () => {
      const answer = await fetch(`http://127.0.0.1:${away.port}/readyz`);
      const has = await metric(away.port, "copse_zxid");
      if (answer.status !== 200) return false;
      expect(has).toBeGreaterThan(zxid - 501);
      return true;
    });
    client.socket.close();
  });
});
