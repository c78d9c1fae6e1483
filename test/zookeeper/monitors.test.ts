/** Monitors and Curator learn the state of an ensemble as they learn it from ZooKeeper. */
// @module-tag full

import { afterEach, expect, it } from "vitest";
import { hasZooKeeper, startZooKeeper } from "../conformance/zookeeper-server.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { copse, freePort, killAll, until } from "../support/processes.ts";
import { hasCurator, runJava } from "./java.ts";
import { askWord, creating, RawZookeeper, reading } from "./raw.ts";

afterEach(killAll);

const notServing = "This ZooKeeper instance is not currently serving requests\n";

async function startEnsemble(count: number): Promise<[EnsembleProcesses, number[]]> {
  const ports: number[] = [];
  while (ports.length < count) ports.push(await freePort());
  const flagsOf = (id: string): string[] => {
    const address = `127.0.0.1:${ports[Number(id) - 1]}`;
    return [
      "--zookeeper-listen",
      address,
      "--zookeeper-advertise",
      address,
      "--zookeeper-words",
      "*",
    ];
  };
  return [await EnsembleProcesses.start(count, { flagsOf }), ports];
}

it.runIf(hasCurator())(
  "[Z21] [Z22] Curator outlives the one member that it was given, and the last member reports no quorum",
  async () => {
    const [{ members }, ports] = await startEnsemble(3);
    for (const port of ports)
      await until(async () => (await askWord(port, "conf")).match(/;127/g)?.length === 3);
    const states = await Promise.all(ports.map((port) => askWord(port, "mntr")));
    expect(states.map((text) => /^zk_peer_state\t(.*)$/m.exec(text)?.[1]).sort()).toEqual([
      "following - broadcast",
      "following - broadcast",
      "leading - broadcast",
    ]);
    const curator = runJava(`${import.meta.dirname}/Learning.java`, `127.0.0.1:${ports[0]}`);
    await curator.printed(/learned \[1, 2, 3\]/);
    await members[0]!.process.kill9();
    curator.child.stdin?.end("\n");
    await curator.printed(/same session/);
    // A dead member keeps its address.
    await until(async () => (await askWord(ports[2]!, "conf")).includes(`;127.0.0.1:${ports[0]}`));
    await members[1]!.process.kill9();
    await until(async () => (await askWord(ports[2]!, "srvr")) === notServing);
    for (const word of ["stat", "mntr", "cons"])
      expect(await askWord(ports[2]!, word)).toBe(notServing);
    expect(await askWord(ports[2]!, "ruok")).toBe("imok");
  },
);

/** Figures of ZooKeeper's own parts, such as its processors and caches, are left out. */
const comparedFigures =
  /^zk_(version|\w+_state|synced_\w+|learners|quorum_size|pending_syncs|\w*uptime|observer_\w+|(avg|min|max)_latency|packets_\w+|(znode|watch|ephemerals)_count|(last|min|max)_(client_response|proposal)_size|\w+_file_descriptor_count|(global|local)_sessions|outstanding_requests|num_alive_connections|approximate_data_size)$/;
const ownSettings = ["initLimit", "syncLimit", "electionAlg"];

/** The form for a parser: names and their order, without numbers. */
async function formsAt(port: number): Promise<Record<string, unknown>> {
  const raw = new RawZookeeper(port);
  await raw.connect();
  await raw.ask(1, creating(`/${port}`, null, 1));
  await raw.ask(3, reading(`/${port}`, true));
  const forms: Record<string, unknown> = {};
  const linesOf = async (word: string): Promise<string[]> =>
    (await askWord(port, word))
      .replace(/(version[:=\t]).*/g, "$1")
      .replace(/0x[\da-f]+/g, "X")
      .replace(/-?\d+/g, "N")
      .split("\n");
  for (const word of [
    "ruok",
    "isro",
    "srvr",
    "stat",
    "cons",
    "wchs",
    "wchc",
    "wchp",
    "dirs",
    "crst",
    "srst",
  ])
    forms[word] = (await linesOf(word)).sort();
  forms["mntr"] = (await linesOf("mntr"))
    .filter((line) => comparedFigures.test(line.split("\t")[0]!))
    .sort();
  forms["conf"] = (await linesOf("conf"))
    .map((line) => line.replace(/Dir=.*/, "Dir="))
    .filter((line) => !ownSettings.includes(line.split("=")[0]!))
    .sort();
  raw.socket.destroy();
  return forms;
}

async function formsByMode(ports: readonly number[]): Promise<Record<string, unknown>> {
  const forms: Record<string, unknown> = {};
  for (const port of ports) {
    const mode = await until(async () => /Mode: (\w+)/.exec(await askWord(port, "srvr"))?.[1]);
    forms[mode] = await formsAt(port);
  }
  return forms;
}

it("[Z22] each word has ZooKeeper's form, in each role and without a quorum", {
  tags: "full",
}, async () => {
  if (!hasZooKeeper()) return;
  const settings: Record<string, unknown> = {
    initLimit: 300,
    syncLimit: 30,
    "4lw.commands.whitelist": "*",
  };
  for (const id of [1, 2, 3])
    settings[`server.${id}`] =
      `127.0.0.1:${await freePort()}:${await freePort()}${id === 3 ? ":observer" : ""}`;
  const real = await Promise.all([1, 2, 3].map((id) => startZooKeeper(3_600_000, settings, id)));
  const [ensemble, ports] = await startEnsemble(3);
  expect(await copse(ensemble.urls[0]!, "member", "demote", "3")).toMatchObject({ code: 0 });
  await until(async () => (await askWord(ports[2]!, "srvr")).includes("observer"));
  const withoutClients = (forms: object): unknown =>
    JSON.parse(JSON.stringify(forms).replace(/;N\.N\.N\.N:N/g, ""));
  const own = await formsByMode(ports);
  expect(Object.keys(own).sort()).toEqual(["follower", "leader", "observer"]);
  expect(withoutClients(own)).toEqual(
    withoutClients(await formsByMode(real.map(({ port }) => port))),
  );

  await real[1]!.stop();
  await ensemble.members[1]!.process.kill9();
  for (const at of [0, 2]) {
    for (const port of [real[at]!.port, ports[at]!])
      await until(async () => (await askWord(port, "srvr")) === notServing);
    for (const word of "ruok stat mntr conf cons wchs wchc wchp dump dirs crst srst".split(" "))
      expect([word, await askWord(ports[at]!, word)]).toEqual([
        word,
        await askWord(real[at]!.port, word),
      ]);
  }
});
