/**
 * An ensemble with its own log loses its quorum, changes its members, and refuses foreign peers.
 */
// @module-tag ci

import { rmSync, writeFileSync } from "node:fs";
import { connect as connectSocket } from "node:net";
import { connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { EnsembleProcesses, type MemberProcess, metric, scrape } from "../../support/ensemble.ts";
import { ensembleOf, Writer } from "../../support/ensemble-clients.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, serve, until } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

afterEach(killAll);

describe("three members", () => {
  it("serve readers without a quorum, refuse sessions with UNAVAILABLE, and recover with the quorum", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const [last, ...others] = ensemble.members as [MemberProcess, MemberProcess, MemberProcess];
    const writer = await connect(ensemble.urls);
    await writer.create("/a", "kept");
    await until(async () => (await metric(last.port, "copse_zxid")) >= writer.zxid);
    const raw = await RawClient.connect(`${last.url}/v1`);
    for (const { process } of others) await process.kill9();
    expect(await raw.ask({ op: "get", path: "/a", linearizable: true })).toMatchObject({
      error: { code: "UNAVAILABLE" },
    });
    expect((await raw.closed).code).toBe(4503);
    expect((await fetch(`http://127.0.0.1:${last.port}/readyz`)).status).toBe(503);
    expect((await fetch(`http://127.0.0.1:${last.port}/healthz`)).status).toBe(200);
    const refused = await RawClient.connect(`${last.url}/v1`);
    expect(refused.session).toMatchObject({
      error: { code: "UNAVAILABLE" },
      cluster: raw.session["cluster"],
    });
    const reader = await connect(last.url, { readOnly: true });
    expect((await reader.get("/a")).data).toBe("kept");
    await ensemble.restart(others[0]!);
    await writer.set("/a", "and changed");
    await until(async () => (await reader.get("/a")).data === "and changed");
    await reader.close();
    await writer.close();
  });

  it("send an empty member a snapshot during writes; a wiped one gets instructions", async () => {
    const ensemble = await EnsembleProcesses.start(3, {
      flags: EnsembleProcesses.config({ snapshotLogBytes: 30_000, segmentBytes: 20_000 }),
    });
    const client = await connect(ensemble.urls);
    const wiped = await ensemble.follower();
    for (let at = 0; at < 300; at++) await client.create(`/n${at}`, "x".repeat(300));
    await wiped.process.kill9();
    rmSync(wiped.data, { recursive: true });
    for (let at = 0; at < 100; at++) await client.set(`/n${at}`, "y".repeat(300));
    await ensemble.restart(wiped);
    const [, why = ""] = await wiped.process.printed(/"why":"([^"]*an empty data directory[^"]*)"/);
    expect(why).toContain("start it with --rejoin");
    expect(why).toContain(`copse member remove ${wiped.id}, then copse member add ${wiped.id}`);
    expect(await metric(wiped.port, "copse_znodes")).toBe(3);
    const urls = ensemble.urls.join(",");
    expect((await copse(urls, "member", "remove", wiped.id)).code).toBe(0);
    const writer = new Writer(client, "/n0", "during");
    expect(
      await copse(urls, "member", "add", wiped.id, "--peer", ensemble.peerAddress(wiped.id)),
    ).toMatchObject({ code: 0 });
    await until(
      async () => (await ensembleOf(client)).find(({ id }) => id === wiped.id)?.role === "follower",
    );
    await writer.stop();
    await until(
      async () =>
        (await metric(wiped.port, "copse_zxid")) ===
        (await metric((await ensemble.leader()).port, "copse_zxid")),
    );
    // Also three of the system, and three for the first histories.
    expect(await metric(wiped.port, "copse_znodes")).toBe(306);
    await client.close();
  });

  it("let the command remove one while another is coming back", { tags: "full" }, async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const leader = await ensemble.leader();
    const [away, removed] = ensemble.members.filter((member) => member !== leader);
    const client = await connect(leader.url);
    away!.process.child.kill("SIGSTOP");
    await until(async () => (await ensembleOf(client)).some(({ state }) => state === "down"));
    let isOver = false;
    const removing = copse(leader.url, "member", "remove", removed!.id).finally(() => {
      isOver = true;
    });
    const refused = /NO_QUORUM_IN_NEW_CONFIG"} [1-9]/;
    await until(async () => isOver || refused.test(await scrape(leader.port)));
    away!.process.child.kill("SIGCONT");
    expect(await removing).toMatchObject({ code: 0 });
    await client.close();
  });

  it("are three again after one was alone, which keeps no log for others", {
    tags: "full",
  }, async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const leader = await ensemble.leader();
    const others = ensemble.members.filter((member) => member !== leader);
    for (const { id, process, data } of others) {
      expect((await copse(leader.url, "member", "remove", id)).code).toBe(0);
      await process.printed(/this member was removed from the ensemble/);
      await process.kill9();
      rmSync(data, { recursive: true });
    }
    const client = await connect(leader.url);
    for (let at = 0; at < 300; at++) await client.set("/", String(at));
    for (const member of others) {
      const { id } = member;
      await ensemble.restart(member);
      const add = ["member", "add", id, "--peer", ensemble.peerAddress(id)];
      expect(await copse(leader.url, ...add)).toMatchObject({ code: 0 });
      await until(
        async () => (await ensembleOf(client)).find((one) => one.id === id)?.state === "up",
      );
      await until(async () => (await metric(member.port, "copse_zxid")) >= client.zxid);
    }
    expect((await copse(others[0]!.url, "get", "/")).out).toBe("299\n");
    await client.close();
  });

  it("refuse unknown peers before anything changes", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const client = await connect(ensemble.urls);
    await client.create("/a", "1");
    const [host = "", port = ""] = ensemble.peerAddress("1").split(":");
    const frame = (text: string, length = Buffer.byteLength(text)): Buffer => {
      const head = Buffer.alloc(12);
      head.writeUInt32BE(length);
      return Buffer.concat([head, Buffer.from(text)]);
    };
    const say = (bytes: Buffer): Promise<string> =>
      new Promise((resolve) => {
        const socket = connectSocket({ host, port: Number(port) }, () => socket.write(bytes));
        let answer = "";
        socket.on("data", (chunk) => (answer += String(chunk)));
        socket.on("close", () => resolve(answer));
        socket.on("error", () => {});
      });
    for (const bytes of [
      Buffer.from("GET / HTTP/1.1\r\n\r\n"),
      frame("{}", 0xffff_ffff),
      frame('{"copse":"peer"}'),
      frame("null"),
      Buffer.alloc(4_000, 0xff),
    ]) {
      expect(await say(bytes)).toBe("");
    }
    expect((await client.get("/a", { linearizable: true })).data).toBe("1");
    await client.close();
  });
});

describe("a hub with data", () => {
  it("becomes an ensemble while it runs, and keeps its data, sessions and subscriptions", async () => {
    const folder = temporaryFolder("grow");
    const port = await freePort();
    const hub = await serve(`${folder}/1`, port, "--log-level", "warn");
    const client = await connect(hub.url);
    await client.create("/a", "0");
    await client.create("/alive", null, { ephemeral: true });
    const session = client.sessionId;
    const seen: string[] = [];
    (async () => {
      for await (const { data } of client.changes("/a")) seen.push(data ?? "");
    })().catch((error: unknown) => seen.push(String(error)));
    const hubPeer = `127.0.0.1:${await freePort()}`;
    const peers = [`1=${hubPeer}`];
    // An unreachable address is refused, and a wrong one can be corrected.
    const far = ["member", "add", "2", "--peer", "192.0.2.2:7281"];
    expect(await copse(hub.url, ...far)).toMatchObject({
      code: 2,
      err: expect.stringContaining("add --hub-peer HOST:PORT"),
    });
    expect((await copse(hub.url, ...far, "--hub-peer", "192.0.2.1:7281")).code).toBe(0);
    await hub.process.printed(/peer-listen: 192\.0\.2\.1:7281/);
    for (const id of ["2", "3"]) {
      const peer = `127.0.0.1:${await freePort()}`;
      peers.push(`${id}=${peer}`);
      const added = await copse(
        hub.url,
        "member",
        "add",
        id,
        "--peer",
        peer,
        "--hub-peer",
        hubPeer,
      );
      expect(added).toMatchObject({ code: 0 });
      expect(added.out).toContain("--join");
      const flags = [
        "--id",
        id,
        "--peer-listen",
        peer,
        "--peers",
        peers.join(","),
        "--join",
        "--log-level",
        "warn",
      ];
      await serve(`${folder}/${id}`, await freePort(), ...flags);
      await until(
        async () =>
          (await ensembleOf(client)).find((member) => member.id === id)?.role === "follower",
      );
      await client.set("/a", id);
    }
    // The client knew only the hub's address, and has learned the others.
    await hub.process.kill9();
    await client.set("/a", "without the hub");
    expect([client.sessionId, await client.exists("/alive")]).toEqual([
      session,
      expect.objectContaining({ ephemeralOwner: session }),
    ]);
    await until(async () => seen.length >= 3);
    expect(seen).toEqual(["2", "3", "without the hub"]);
    await client.close();
  });
});

describe("a shared secret", () => {
  it("is required to join", async () => {
    const folder = temporaryFolder("secret");
    writeFileSync(`${folder}/secret`, "correct horse battery staple\n");
    writeFileSync(`${folder}/other`, "wrong horse battery staple\n");
    const ensemble = await EnsembleProcesses.start(3, {
      flags: ["--peer-secret-file", `${folder}/secret`],
    });
    const client = await connect(ensemble.urls);
    await client.create("/a", "1");
    const stranger = await ensemble.follower();
    await stranger.process.kill9();
    const flags = [
      "--id",
      stranger.id,
      "--peer-listen",
      ensemble.peerAddress(stranger.id),
      "--peer-secret-file",
      `${folder}/other`,
    ];
    const peers = ensemble.members.map(({ id }) => `${id}=${ensemble.peerAddress(id)}`).join(",");
    const hub = await serve(stranger.data, stranger.port, ...flags, "--peers", peers);
    await hub.process.printed(/its secret does not match/);
    expect((await fetch(`${hub.page}/readyz`)).status).toBe(503);
    await client.set("/a", "2");
    await client.close();
  });
});
