/**
 * Clients of real members lose no acknowledged write, session or lock when members are killed,
 * stopped or restarted.
 */
import { connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { isRegisterLinearizable } from "../../simulation/checkers/linearizability.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { ensembleOf, readInto, Writer } from "../../support/ensemble-clients.ts";
import { killAll, until } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";
import { expectRollingRestart } from "../../support/rolling-restart.ts";

afterEach(killAll);

describe("three members", () => {
  it("accept any request on any member, and all show the result", { tags: "ci" }, async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const clients = await Promise.all(ensemble.urls.map((url) => connect(url)));
    for (const [at, client] of clients.entries()) await client.create(`/from-${at}`, `${at}`);
    for (const client of clients) {
      await client.sync();
      expect((await client.children("/")).children).toEqual([
        "copse",
        "from-0",
        "from-1",
        "from-2",
      ]);
    }
    const members = await ensembleOf(clients[0]!);
    expect(members.map(({ role }) => role).sort()).toEqual(["follower", "follower", "leader"]);
    expect(members.every(({ state }) => state === "up")).toBe(true);
    const shown = await Promise.all(ensemble.urls.map((url) => RawClient.connect(`${url}/v1`)));
    expect(shown.map(({ session }) => session["role"] as string).sort()).toEqual(
      // An edge reports its own role; on etcd there are none.
      process.env["COPSE_EDGES"] === undefined || process.env["COPSE_ORDER"] === "etcd"
        ? ["follower", "follower", "leader"]
        : ["observer", "observer", "observer"],
    );
    for (const { port } of ensemble.members)
      expect((await fetch(`http://127.0.0.1:${port}/readyz`)).status).toBe(200);
    for (const client of clients) await client.close();
  });

  it("lose no acknowledged write when the leader is killed under load, and continue", {
    tags: "ci",
  }, async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const clients = await Promise.all([0, 1, 2].map(() => connect(ensemble.urls)));
    for (let at = 0; at < 3; at++) await clients[0]!.create(`/r${at}`, null);
    await clients[0]!.create("/q", null);
    const writers = clients.map((client, at) => new Writer(client, `/r${at}`, `w${at}`));
    const reader = await connect(ensemble.urls);
    let isOver = false;
    const reading = (async () => {
      while (!isOver)
        for (const [at, writer] of writers.entries())
          await readInto(writer.history, reader, `/r${at}`);
    })();
    const appended: string[] = [];
    const appending = (async () => {
      for (let count = 0; !isOver; count++) {
        await reader.create("/q/item-", `${count}`, { sequential: true });
        appended.push(`${count}`);
      }
    })();
    for (let round = 0; round < 3; round++) {
      await until(async () =>
        writers.every(({ acknowledged }) => acknowledged.length > (round + 1) * 30),
      );
      const leader = await ensemble.leader();
      await leader.process.kill9();
      const before = writers.map(({ acknowledged }) => acknowledged.length);
      await until(async () =>
        writers.every(({ acknowledged }, at) => acknowledged.length > before[at]! + 20),
      );
      await ensemble.restart(leader);
    }
    isOver = true;
    for (const writer of writers) await writer.stop();
    await Promise.all([reading, appending]);
    for (const [at, writer] of writers.entries()) {
      await readInto(writer.history, reader, `/r${at}`);
      expect(isRegisterLinearizable(writer.history)).toBe(true);
    }
    const { children } = await reader.children("/q");
    const items = await Promise.all(
      children.map(async (name) => (await reader.get(`/q/${name}`)).data),
    );
    expect(items).toEqual(appended);
    for (const client of [...clients, reader]) await client.close();
  });

  it("keep sessions and return no old data when a stopped leader continues", {
    tags: "ci",
  }, async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const leader = await ensemble.leader();
    const others = ensemble.members.filter((member) => member !== leader);
    const live = await connect(
      others.map(({ url }) => url),
      { sessionTimeoutMs: 4_000 },
    );
    await live.create("/alive", null, { ephemeral: true });
    await live.create("/value", "old");
    const onLeader = await connect(leader.url, { readOnly: true });
    expect((await onLeader.get("/value", { linearizable: true })).data).toBe("old");
    leader.process.child.kill("SIGSTOP");
    await live.set("/value", "new");
    // This leader does not know yet that it was replaced. It may answer late or never, but not
    // wrongly.
    const asked = onLeader.get("/value", { linearizable: true }).then(
      ({ data }) => data,
      () => "no answer",
    );
    await new Promise((resolve) => setTimeout(resolve, live.sessionTimeoutMs * 1.5));
    leader.process.child.kill("SIGCONT");
    expect(["new", "no answer"]).toContain(await asked);
    await until(
      async () =>
        (await onLeader.get("/value", { linearizable: true }).catch(() => null))?.data === "new",
    );
    expect(live.state).toBe("connected");
    expect(await live.exists("/alive")).not.toBeNull();
    await live.close();
    await onLeader.close();
  });

  it("restart one after the other while a session holds a lock, and a subscriber misses nothing", {
    tags: "ci",
  }, async () => {
    const ensemble = await EnsembleProcesses.start(3);
    await expectRollingRestart(ensemble);
  });
});

describe("five members", () => {
  it("continue when two are killed, including the leader", { tags: "ci" }, async () => {
    const ensemble = await EnsembleProcesses.start(5);
    const client = await connect(ensemble.urls);
    await client.create("/a", "0");
    const leader = await ensemble.leader();
    const other = ensemble.members.find((member) => member !== leader)!;
    await Promise.all([leader.process.kill9(), other.process.kill9()]);
    for (let count = 1; count <= 50; count++) await client.set("/a", String(count));
    expect((await client.get("/a", { linearizable: true })).stat.version).toBe(50);
    await client.close();
  });
});
