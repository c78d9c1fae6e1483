/** One write at a time on three members: cold and warm, at the leader and at a follower. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { connect as dial } from "node:net";
import { join } from "node:path";
import { connect } from "copse/client";
import { statusOf } from "./systems.js";

const count = 2_000;
const warmingCount = 10_000;
const median = (times) => times.toSorted((one, other) => one - other)[times.length >> 1];

export async function leads(system, port) {
  if (system === "zookeeper") return (await statusOf(port)).includes("Mode: leader");
  if (system === "etcd")
    return /^etcd_server_is_leader 1/m.test(
      await (await fetch(`http://127.0.0.1:${port}/metrics`)).text(),
    );
  const copse = await connect(`ws://127.0.0.1:${port}`, { readOnly: true });
  const { stats } = await copse.calls.read({ op: "stats" }, {});
  await copse.close();
  return stats.leader === stats.member;
}

async function startFloor(folder) {
  const members = [];
  const start = async (...ports) => {
    members.push(
      fork(join(import.meta.dirname, "floor.js"), [
        join(folder, `floor-${members.length}`),
        ...ports,
      ]),
    );
    return (await once(members.at(-1), "message"))[0];
  };
  const socket = dial({
    host: "127.0.0.1",
    port: await start(await start(), await start()),
    noDelay: true,
  });
  return {
    async time(writes) {
      const from = performance.now();
      for (let at = 0; at < writes; at++) {
        socket.write("w");
        await once(socket, "data");
      }
      return (performance.now() - from) / writes;
    },
    end: () => members.map((member) => member.kill("SIGKILL")),
  };
}

/** Returns the lines of a table, with mean times. Warm rounds alternate between the systems. */
export async function measureLoneWrites(systems, { begin, port, rounds }) {
  const hubs = [];
  for (const [at, system] of systems.entries()) {
    const hub = await begin(system, 3, port + at * 200);
    const roles = await Promise.all(hub.ports.map((one) => leads(system, one)));
    const time = async (isLeader, writes) => {
      const ports = [hub.ports[roles.indexOf(isLeader)]];
      const task = { work: "set", connections: 1, isInTurn: true, count: writes, ports };
      return 1_000 / (await hub.run(task)).opsPerSecond;
    };
    hubs.push({ ...hub, system, time, cold: await time(true, count), leader: [], follower: [] });
    for (const isLeader of [true, false]) await time(isLeader, warmingCount / 2);
  }
  const floor = await startFloor(hubs[0].folder);
  await floor.time(warmingCount);
  const floors = [];
  for (let round = 0; round < rounds; round++) {
    floors.push(await floor.time(count));
    for (const { time, leader, follower } of hubs) {
      leader.push(await time(true, count));
      follower.push(await time(false, count));
    }
  }
  floor.end();
  for (const { end } of hubs) await end();
  const line = (name, ...times) => [name, ...times.map((ms) => ms?.toFixed(2) ?? "")];
  return [
    ["a lone set on 3 members, ms", "first 2 000", "at the leader", "at a follower", "× the floor"],
    line("the floor", undefined, median(floors), undefined, 1),
    ...hubs.map(({ system, cold, leader, follower }) =>
      line(system, cold, median(leader), median(follower), median(leader) / median(floors)),
    ),
  ];
}
