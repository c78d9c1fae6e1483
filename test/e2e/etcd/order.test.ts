/** Members on an etcd survive faults of etcd, and etcd keeps only the data that they need. */
// @module-tag full

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { connect, isCopseError } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { isRegisterLinearizable } from "../../simulation/checkers/linearizability.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { EnsembleProcesses, type MemberProcess, metric } from "../../support/ensemble.ts";
import { ensembleOf, readInto, Writer } from "../../support/ensemble-clients.ts";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  Process,
  serve,
  until,
} from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

process.env["COPSE_ORDER"] = "etcd";
const isHere = hasEtcd("order by etcd");

afterEach(killAll);

const ready = async ({ port }: MemberProcess): Promise<number> =>
  (await fetch(`http://127.0.0.1:${port}/readyz`)).status;

async function entriesIn(etcd: EtcdProcesses): Promise<number> {
  const key = Buffer.from("/copse/tested/log/entries/").toString("base64");
  const range_end = Buffer.from("/copse/tested/log/entries0").toString("base64");
  const answer = await fetch(`http://${etcd.members[0]!.endpoint}/v3/kv/range`, {
    method: "POST",
    body: JSON.stringify({ key, range_end, count_only: true }),
  });
  return Number(((await answer.json()) as { count?: string }).count ?? 0);
}

describe.runIf(isHere)("etcd", () => {
  it("may lose its leader under load, without a lost write or an old read", async () => {
    const ensemble = await EnsembleProcesses.start(2);
    const etcd = ensemble.etcd!;
    const client = await connect(ensemble.urls);
    await client.create("/r", null);
    const writer = new Writer(client, "/r", "w");
    const reader = await connect([...ensemble.urls].reverse());
    let isOver = false;
    const reading = (async () => {
      // A read may be refused during an election, which does not matter.
      while (!isOver) await readInto(writer.history, reader, "/r").catch(() => {});
    })();
    for (let round = 0; round < 2; round++) {
      const before = writer.acknowledged.length;
      await until(async () => writer.acknowledged.length > before + 50);
      const leader = (await until(() => etcd.leader()))!;
      await leader.process.kill9();
      const then = writer.acknowledged.length;
      await until(async () => writer.acknowledged.length > then + 50);
      await etcd.restart(leader);
    }
    isOver = true;
    await writer.stop();
    await reading;
    await readInto(writer.history, reader, "/r");
    expect(isRegisterLinearizable(writer.history)).toBe(true);
    for (const one of [client, reader]) await one.close();
  });

  it("whose log is damaged is the reason that a member gives", async () => {
    const etcd = await EtcdProcesses.start(1);
    const [key, value] = ["/copse/tested/trimmed", "1000"].map((text) =>
      Buffer.from(text).toString("base64"),
    );
    const body = JSON.stringify({ key, value });
    await fetch(`http://${etcd.endpoints}/v3/kv/put`, { method: "POST", body });
    const port = await freePort();
    const flags = ["--order", `etcd://${etcd.endpoints}`, "--cluster", "tested"];
    const hub = new Process(process.execPath, [
      ...[command, "serve", "--listen", `127.0.0.1:${port}`],
      ...flags,
    ]);
    await hub.printed(/can't be read: log entries were trimmed from etcd, and it has no snapshot/);
    const checks = await fetch(`http://127.0.0.1:${port}/readyz`);
    expect(await checks.text()).toContain(
      "log entries were trimmed from etcd, and it has no snapshot",
    );
  });

  it("that does not answer affects everyone except readers", async () => {
    const ensemble = await EnsembleProcesses.start(1);
    const [member] = ensemble.members as [MemberProcess];
    const writer = await connect(member.url, { sessionTimeoutMs: 60_000 });
    await writer.create("/a", "kept");
    const reader = await connect(member.url, { readOnly: true });
    await until(async () => (await ready(member)) === 200);
    for (const { process } of ensemble.etcd!.members) process.child.kill("SIGSTOP");
    await until(async () => (await ready(member)) === 503);
    expect((await reader.get("/a")).data).toBe("kept");
    const refused = await RawClient.connect(`${member.url}/v1`);
    expect(refused.session).toMatchObject({ error: { code: "UNAVAILABLE" } });
    for (const { process } of ensemble.etcd!.members) process.child.kill("SIGCONT");
    await until(async () => (await ready(member)) === 200);
    await writer.set("/a", "and changed");
    expect((await reader.get("/a", { linearizable: true })).data).toBe("and changed");
    await writer.close();
    await reader.close();
  });

  it("keeps what the members need, whatever is compacted, and no more", async () => {
    const ensemble = await EnsembleProcesses.start(2, {
      flags: EnsembleProcesses.config({ snapshotLogBytes: 200_000 }),
    });
    const etcd = ensemble.etcd!;
    const [first, second] = ensemble.members as [MemberProcess, MemberProcess];
    const client = await connect(first.url);
    // Nearly 1 MiB, which exceeds the limit of an etcd request when it is written as JSON.
    const large = "x".repeat(900_000) + "\u0001".repeat(140_000);
    await client.create("/large", large);
    const write = async (round: number): Promise<void> => {
      const values = Array.from({ length: 300 }, () => `${round} ${"x".repeat(1_000)}`);
      await Promise.all(values.map((value, at) => client.set(`/n${at}`, value)));
    };
    await client.multi(Array.from({ length: 300 }, (_, at) => ({ op: "create", path: `/n${at}` })));
    // When this stopped member continues, the entries and the history that it needs are gone.
    second.process.child.kill("SIGSTOP");
    for (let round = 0; round < 4; round++) await write(round);
    // Entries are deleted when two snapshots include them, and a stopped coordinator writes none.
    await until(async () => {
      await write(3);
      return (await entriesIn(etcd)) < 900;
    });
    const { revision } = JSON.parse(
      execFileSync("etcdctl", ["--endpoints", etcd.endpoints, "get", "/", "-w", "json"], {
        encoding: "utf8",
        env: { ...process.env, ETCDCTL_API: "3" },
      }),
    ).header as { revision: number };
    execFileSync("etcdctl", ["--endpoints", etcd.endpoints, "compact", String(revision)], {
      env: { ...process.env, ETCDCTL_API: "3" },
    });
    second.process.child.kill("SIGCONT");
    await write(4);
    await until(
      async () =>
        (await metric(second.port, "copse_zxid")) === (await metric(first.port, "copse_zxid")),
    );
    const reader = await connect(second.url);
    expect((await reader.get("/n299")).data).toMatch(/^4 x/);
    expect((await reader.get("/large")).data === large).toBe(true);
    expect(await copse(ensemble.urls.join(","), "hash")).toMatchObject({ code: 0 });
    await Promise.all(ensemble.members.map(({ process }) => process.kill9()));
    for (const member of ensemble.members) await ensemble.restart(member);
    // There is no coordinator until the leases of the dead members have ended.
    const newest = (): Promise<string | null> =>
      client.get("/n299", { linearizable: true }).then(
        ({ data }) => data,
        () => null,
      );
    await until(async () => (await newest())?.startsWith("4 x"));
    for (const one of [client, reader]) await one.close();
  });
});

describe.runIf(isHere)("the sessions of a member", () => {
  it("that has died have their full timeout, and then expire", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const [dying, ...others] = ensemble.members as [MemberProcess, MemberProcess, MemberProcess];
    const lost = await RawClient.connect(`${dying.url}/v1`, { timeout: 4_000 });
    await lost.ask({ op: "create", path: "/lost", ephemeral: true });
    const moving = await connect([dying.url, others[0].url], { sessionTimeoutMs: 4_000 });
    await moving.create("/kept", null, { ephemeral: true });
    const witness = await connect(others[1].url);
    const { czxid } = (await witness.exists("/lost"))!;
    const diedAt = performance.now();
    await dying.process.kill9();
    await until(async () => (await witness.exists("/lost")) === null);
    expect(czxid).toBeGreaterThan(0);
    expect(performance.now() - diedAt).toBeGreaterThan(4_000);
    expect(await witness.exists("/kept")).not.toBeNull();
    expect(moving.state).toBe("connected");
    await until(async () => (await ensembleOf(witness)).length === 2);
    await moving.close();
    await witness.close();
  });

  it("does not accept changes of its member list by operators", async () => {
    const ensemble = await EnsembleProcesses.start(1);
    const client = await connect(ensemble.urls);
    const refused = client.reconfig({ remove: ["1"] }).catch((error: unknown) => error);
    expect(isCopseError(await refused) && ((await refused) as { code: string }).code).toBe(
      "UNIMPLEMENTED",
    );
    await client.close();
  });
});

describe.runIf(isHere)("an etcd with access control", () => {
  it("accepts members with a certificate and a password, which need only the cluster's own keys", async () => {
    const authority = new CertificateAuthority();
    const [server, client] = [authority.sign("etcd", "localhost"), authority.sign("copse")];
    const etcd = await EtcdProcesses.start(
      1,
      "https",
      ...["--cert-file", server.cert, "--key-file", server.key],
      ...["--trusted-ca-file", server.ca, "--client-cert-auth"],
    );
    const proof = ["--cacert", client.ca, "--cert", client.cert, "--key", client.key];
    const control = (...args: string[]): string =>
      execFileSync("etcdctl", ["--endpoints", `https://${etcd.endpoints}`, ...proof, ...args], {
        encoding: "utf8",
        timeout: 60_000,
        env: { ...process.env, ETCDCTL_API: "3" },
      });
    control("user", "add", "root:secret");
    control("role", "add", "copse");
    control("role", "grant-permission", "copse", "--prefix=true", "readwrite", "/copse/locked/");
    control("user", "add", "copse:its password");
    control("user", "grant-role", "copse", "copse");
    control("auth", "enable");
    const folder = temporaryFolder("locked");
    writeFileSync(`${folder}/user`, "copse:its password\n");
    writeFileSync(`${folder}/stranger`, "copse:another\n");
    const flags = [
      ...["--order", `etcd://${etcd.endpoints}`, "--cluster", "locked"],
      ...["--etcd-ca", client.ca, "--etcd-cert", client.cert, "--etcd-key", client.key],
    ];
    const hub = await serve(
      folder,
      await freePort(),
      ...[...flags, "--etcd-user-file", `${folder}/user`],
    );
    const writer = await connect(hub.url);
    await writer.create("/a", "1");
    expect((await writer.get("/a", { linearizable: true })).data).toBe("1");
    await writer.close();
    const port = await freePort();
    const refused = ["--id", "2", "--etcd-user-file", `${folder}/stranger`];
    const stranger = await serve(folder, port, ...flags, ...refused);
    await stranger.process.printed(
      /a request to etcd at \S+ failed: .*invalid user ID or password/,
    );
    expect((await fetch(`http://127.0.0.1:${port}/readyz`)).status).toBe(503);
  });
});
