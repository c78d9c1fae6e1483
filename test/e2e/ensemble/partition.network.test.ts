/** Members lose their network. Packets are dropped, and no connection is refused or closed. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, expect, it } from "vitest";
import { metric } from "../../support/ensemble.ts";
import { type Host, Hosts } from "../../support/hosts.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUseAsRoot } from "../../support/machine.ts";
import { command, killAll, Process, until } from "../../support/processes.ts";

let hosts: Hosts | null = null;

afterEach(() => {
  killAll();
  hosts?.remove();
  hosts = null;
});

const ports = { clients: 7181, peers: 7281 };

function startMember(host: Host, id: number, peers: string, folder: string): Process {
  const flags = [
    ...["--id", `${id}`, "--data", `${folder}/${id}`, "--insecure", "--edges", "0"],
    ...["--listen", `${host.address}:${ports.clients}`],
    ...["--peer-listen", `${host.address}:${ports.peers}`, "--peers", peers],
    ...["--peer-secret-file", `${folder}/secret`],
  ];
  const [program, ...args] = [...host.enter, process.execPath, command, "serve", ...flags];
  return new Process(program!, args);
}

async function startMembers(): Promise<readonly Host[]> {
  hosts = new Hosts(3);
  const folder = temporaryFolder("partition");
  writeFileSync(`${folder}/secret`, "a secret of thirty-two letters ok", { mode: 0o600 });
  const peers = hosts.all.map(({ address }, at) => `${at + 1}=${address}:${ports.peers}`).join();
  const members = hosts.all.map((host, at) => startMember(host, at + 1, peers, folder));
  await Promise.all(members.map((member) => member.printed(/copse serves ws:/)));
  return hosts.all;
}

const urlOf = ({ address }: Host): string => `ws://${address}:${ports.clients}`;

it("sessions, locks and readers leave an isolated leader, which later receives the missed writes", {
  timeout: 180_000,
}, async () => {
  if (!mayUseAsRoot("a network that breaks", ["ip", "iproute2"])) return;
  const all = await startMembers();
  const coordinates = ({ address }: Host): Promise<number> =>
    metric(ports.clients, "copse_coordinates", address).catch(() => 0);
  const leaderAmong = (some: readonly Host[]): Promise<Host> =>
    until(async () => {
      for (const host of some) if ((await coordinates(host)) === 1) return host;
      return undefined;
    });
  const leader = await leaderAmong(all);
  const others = all.filter((host) => host !== leader);
  const urls = [leader, ...others].map(urlOf);

  const [worker, reader] = [await connect(urls), await connect(urls, { readOnly: true })];
  const held = await lock(worker, "/locks/a");
  const { sessionId } = worker;
  await worker.create("/n", "before");
  hosts!.cut(leader);
  const next = await leaderAmong(others);
  await worker.set("/n", "after");
  await until(async () => (await reader.get("/n")).data === "after");
  expect([worker.sessionId, held.signal.aborted]).toEqual([sessionId, false]);
  // A client on the isolated host gets no answer that seems current.
  const [program, ...args] = [
    ...[...leader.enter, process.execPath, command, "--url", urlOf(leader)],
    ...["--timeout", "2s", "set", "/n", "lost"],
  ];
  expect(await new Process(program!, args).exited).not.toBe(0);

  hosts!.mend(leader);
  const back = await connect(urlOf(leader));
  expect((await back.get("/n", { linearizable: true })).data).toBe("after");
  expect(await coordinates(next)).toBe(1);
  await held.close();
  await Promise.all([worker, reader, back].map((client) => client.close()));
});

it("a leader that only clients can reach has no effect, until it learns of the new one", async () => {
  if (!mayUseAsRoot("a network that parts", ["ip", "iproute2"])) return;
  const all = await startMembers();
  const client = await connect(all.map(urlOf));
  await client.create("/n", "before");
  const { leader } = (await client.ensemble()) as { leader: string };
  const away = all[Number(leader) - 1]!;
  const others = all.filter((host) => host !== away);
  const reader = await connect(urlOf(away), { readOnly: true });
  for (const other of others) hosts!.part(away, other);
  await client.set("/n", "during");
  const seen = await reader.get("/n", { linearizable: true }).then(
    ({ data }) => data,
    () => "no answer",
  );
  expect(["during", "no answer"]).toContain(seen);
  for (const other of others) hosts!.join(away, other);
  await until(async () => (await reader.get("/n")).data === "during");
  await client.set("/n", "after");
  const isCurrent = async (): Promise<boolean> =>
    (await reader.get("/n", { linearizable: true }).catch(() => null))?.data === "after";
  await until(isCurrent);
  await Promise.all([client, reader].map((one) => one.close()));
});
