/** Ensembles move between their own log and an etcd while clients use them. */
// @module-tag ci

import { setTimeout as after } from "node:timers/promises";
import { connect } from "@copse/client";
import { completeConfig, startOnEngine } from "@copse/server";
import { pino } from "pino";
import { afterEach, describe, expect, it } from "vitest";
import { etcdEngine } from "../../../apps/cli/src/serving/etcd-engine.ts";
import { isRegisterLinearizable } from "../../simulation/checkers/linearizability.ts";
import { EnsembleProcesses, type MemberProcess } from "../../support/ensemble.ts";
import { ensembleOf, readInto, Writer } from "../../support/ensemble-clients.ts";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, until } from "../../support/processes.ts";
import { isFull } from "../../support/sizes.ts";

const isHere = hasEtcd("moves to etcd and back");

afterEach(killAll);

const membersOf = async (url: string): Promise<{ order: string; members: unknown[] }> =>
  JSON.parse((await copse(url, "member", "list", "-o", "json")).out);

async function start(count: number): Promise<{ etcd: EtcdProcesses; ensemble: EnsembleProcesses }> {
  const etcd = await EtcdProcesses.start(1);
  const flags = ["--order", `raft,etcd://${etcd.endpoints}`, "--cluster", "moving"];
  return { etcd, ensemble: await EnsembleProcesses.start(count, { flags }) };
}

describe.runIf(isHere)("an ensemble that moves", () => {
  it.each(isFull ? [1, 3] : [1])(
    "[O24] keeps sessions, subscriptions and every acknowledged write: %i members",
    { timeout: 180_000 },
    async (count) => {
      const { ensemble } = await start(count);
      // A busy machine needs seconds for a move.
      const client = await connect(ensemble.urls, { sessionTimeoutMs: 60_000 });
      const { sessionId } = client;
      await client.create("/r", null);
      await client.create("/here", "me", { ephemeral: true });
      const seen: number[] = [];
      const watcher = await connect([...ensemble.urls].reverse(), { readOnly: true });
      const watching = (async () => {
        for await (const { data } of watcher.changes("/r"))
          if (data != null) seen.push(Number(data.slice("w-".length)));
      })();
      const writer = new Writer(client, "/r", "w");
      const url = ensemble.urls.join(",");
      const more = async (): Promise<void> => {
        const before = writer.acknowledged.length;
        await until(async () => writer.acknowledged.length > before + 20);
      };
      for (const to of ["etcd", "raft", "etcd"]) {
        await more();
        expect(await copse(url, "move", "--to", to)).toMatchObject({
          err: "",
          out: `${to} orders from now on\n`,
          code: 0,
        });
        await more();
        expect((await membersOf(url)).order).toBe(to);
        // Members that have not arrived yet can't move again.
        await until(async () => (await membersOf(url)).members.length === count);
      }
      await writer.stop();
      console.log(`longest write over three moves: ${Math.round(writer.longestMs)} ms, aim 1000`);
      await readInto(writer.history, client, "/r");
      expect(isRegisterLinearizable(writer.history)).toBe(true);
      const last = writer.acknowledged.at(-1)!;
      await until(async () => seen.at(-1) === last);
      expect(seen).toEqual([...new Set(seen)].sort((a, b) => a - b));
      expect(client.sessionId).toBe(sessionId);
      expect((await client.get("/here")).stat.ephemeralOwner).toBe(sessionId);
      expect(await copse(url, "hash")).toMatchObject({ code: 0 });
      for (const one of [client, watcher]) await one.close();
      await watching;
    },
  );

  it("does not return to etcd while it is still leaving it", { tags: "full" }, async () => {
    const { endpoints } = await EtcdProcesses.start(1);
    const etcd = await etcdEngine({
      access: { endpoints: [endpoints], tls: null, user: null },
      cluster: "slow",
      isFirst: true,
      hasDirectory: true,
      compacts: false,
    });
    const failures: Error[] = [];
    const config = completeConfig({
      dataDirectory: temporaryFolder("slow-move"),
      port: await freePort(),
      logger: pino({ level: "silent" }),
      onFatal: (error) => void failures.push(error),
    });
    // Longer than the time between two checks of whether the others have moved to etcd.
    const end = () => after(6_000).then(etcd.end);
    let startsOnEtcd = 0;
    const order: typeof etcd.order = (options) => {
      startsOnEtcd++;
      return etcd.order(options);
    };
    const hub = await startOnEngine(config, { ...etcd, end, order });
    const client = await connect(hub.url, { sessionTimeoutMs: 60_000 });
    await client.create("/a", "before");
    await client.reconfig({ order: "raft" });
    await client.set("/a", "after", { timeoutMs: 50_000 });
    expect([(await client.ensemble()).order, startsOnEtcd, failures]).toEqual(["raft", 1, []]);
    await client.close();
    await hub.stop();
  });

  it("stays and continues if etcd does not answer", { tags: "full" }, async () => {
    const { etcd, ensemble } = await start(3);
    const client = await connect(ensemble.urls);
    await client.create("/a", "before");
    etcd.members[0]!.process.child.kill("SIGSTOP");
    const moved = copse(ensemble.urls.join(","), "move", "--to", "etcd");
    await client.set("/a", "after");
    expect(await moved).toMatchObject({ code: 1 });
    expect((await moved).err).toContain("stays on raft");
    etcd.members[0]!.process.child.kill("SIGCONT");
    expect((await copse(ensemble.urls.join(","), "move", "--to", "etcd")).err).toBe("");
    expect((await client.get("/a")).data).toBe("after");
    const url = ensemble.urls.join(",");
    // Otherwise the member that is missing below could be one that has yet to arrive.
    await until(async () => (await membersOf(url)).members.length === 3);
    await ensemble.members[2]!.process.kill9();
    await until(async () => (await membersOf(url)).members.length === 2);
    expect((await copse(url, "move", "--to", "raft")).err).toContain("member 3 is down");
    await client.close();
  });

  it("includes a member that was cut off or down meanwhile", { tags: "full" }, async () => {
    const { ensemble } = await start(3);
    const leader = await ensemble.leader();
    const [asleep, other] = ensemble.members.filter((one) => one !== leader) as [
      MemberProcess,
      MemberProcess,
    ];
    const client = await connect([leader.url, other.url]);
    await client.create("/a", "before");
    // A move needs all members up, and the leader takes a moment to notice the stop.
    await until(async () => (await ensembleOf(client)).every(({ state }) => state === "up"));
    asleep.process.child.kill("SIGSTOP");
    await client.reconfig({ order: "etcd" });
    await client.set("/a", "after");
    expect((await membersOf(leader.url)).order).toBe("etcd");
    asleep.process.child.kill("SIGCONT");
    const late = await connect(asleep.url, { readOnly: true });
    await until(async () => (await late.get("/a").catch(() => null))?.data === "after");
    await other.process.kill9();
    await ensemble.restart(other);
    const again = await connect(other.url, { readOnly: true });
    await until(async () => (await again.get("/a").catch(() => null))?.data === "after");
    for (const one of [client, late, again]) await one.close();
  });
});
