/** Members accept peers only with the secret, and bad messages of a peer stop no member. */
// @module-tag full

import { createHmac } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { connect as dial, type Socket } from "node:net";
import { join } from "node:path";
import { connect } from "@copse/client";
import { message } from "@copse/raft";
import { encodePeerMessages } from "@copse/replica";
import { afterEach, describe, expect, it } from "vitest";
import {
  checksum,
  encodePeerFrame,
  PeerFrameReader,
  peerFrameBytesMax,
  sealer,
} from "../../../packages/server/src/peers/peer-frame.ts";
import { EnsembleProcesses, metric } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, freePort, killAll, Process, serve } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

afterEach(killAll);

const secret = "a secret that these members share";

function secretFile(text: string): string {
  const file = join(temporaryFolder("secret"), "secret");
  writeFileSync(file, text);
  return file;
}

function dialed(address: string): Promise<Socket> {
  const [host = "", port = ""] = address.split(":");
  return new Promise((resolve, reject) => {
    const socket = dial(Number(port), host, () => resolve(socket));
    socket.on("error", reject);
  });
}

interface Said {
  readonly nonce?: string;
  readonly proof?: string;
  readonly facts?: object;
  readonly refused?: string;
}

async function meet(
  address: string,
  asMember: string,
  to: string,
  proveWith: string,
  directory = "stranger",
): Promise<{ socket: Socket; said: Said[]; seal: ReturnType<typeof sealer> }> {
  const socket = await dialed(address);
  const said: Said[] = [];
  const reader = new PeerFrameReader();
  let heard: () => void = () => {};
  socket.on("data", (chunk: Buffer) => {
    try {
      reader.push(chunk, (text) => {
        said.push(JSON.parse(String(text)) as Said);
        reader.bytesMax = peerFrameBytesMax;
        heard();
      });
    } catch {
      // Later messages are encrypted.
    }
  });
  socket.on("close", () => heard());
  socket.on("error", () => {});
  const say = (words: object): void =>
    void socket.write(encodePeerFrame(JSON.stringify(words), checksum));
  const next = async (count: number): Promise<void> => {
    while (said.length < count && !socket.destroyed) {
      await new Promise<void>((resolve) => {
        heard = resolve;
      });
    }
  };
  say({ copse: "peer", from: asMember, to, nonce: "n", formats: { peer: [2, 2], txn: [1, 23] } });
  await next(1);
  const nonces = `n ${said[0]?.nonce ?? ""}`;
  const hmac = (purpose: string): Buffer =>
    createHmac("sha256", proveWith)
      .update(`copse peer ${purpose} ${asMember} ${to} ${nonces}`)
      .digest();
  const facts = {
    member: asMember,
    url: `ws://member-${asMember}`,
    peer: "",
    directory,
    cluster: "",
    isFounded: true,
    version: 0,
    founders: [],
  };
  say({ proof: hmac("proof dialer").toString("base64"), facts });
  await next(2);
  if (said[1]?.facts !== undefined) say({ welcome: true });
  return { socket, said, seal: sealer(hmac("key"), "dialer") };
}

describe("on loopback, without a configured secret", () => {
  it("members share a generated secret of their user, and a local process without it is refused", async () => {
    const state = temporaryFolder("state");
    const before = process.env["XDG_STATE_HOME"];
    process.env["XDG_STATE_HOME"] = state;
    const ensemble = await EnsembleProcesses.start(3);
    if (before === undefined) delete process.env["XDG_STATE_HOME"];
    else process.env["XDG_STATE_HOME"] = before;
    const file = join(state, "copse", "peer-secret");
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(readFileSync(file, "utf8").trim().length).toBeGreaterThanOrEqual(32);
    expect(readdirSync(join(state, "copse"))).toEqual(["peer-secret"]);
    const { said, socket } = await meet(ensemble.peerAddress("1"), "99", "1", "");
    expect(said[0]?.proof).toBeUndefined();
    expect(said[1]?.refused).toContain("its secret does not match");
    socket.destroy();
    await (await connect(ensemble.urls)).close();
  });
});

describe("a secret", () => {
  it("is required beyond loopback, and refused if it is empty or short", async () => {
    const refusalOf = async (...flags: string[]): Promise<string> => {
      const folder = temporaryFolder("refused");
      const port = await freePort();
      const child = new Process(process.execPath, [
        command,
        "serve",
        "--data",
        folder,
        "--listen",
        `127.0.0.1:${port}`,
        "--log-level",
        "error",
        ...flags,
      ]);
      expect(await child.exited).not.toBe(0);
      return child.err;
    };
    const peers = [
      "--peers",
      "1=0.0.0.0:1,2=192.0.2.1:1",
      "--peer-listen",
      `0.0.0.0:${await freePort()}`,
    ];
    expect(await refusalOf(...peers)).toContain("--peer-secret-file");
    for (const text of ["", "\n", "fifteen bytes!!"])
      expect(await refusalOf("--peer-secret-file", secretFile(text))).toContain("peer-secret-file");
  });

  it("is proved by the dialling member first, so that the other one reveals nothing useful for a guess", async () => {
    const ensemble = await EnsembleProcesses.start(3, {
      away: 1,
      flags: ["--peer-secret-file", secretFile(secret)],
    });
    const wrong = await meet(ensemble.peerAddress("1"), "2", "1", "another secret altogether");
    expect(wrong.said[0]).not.toHaveProperty("proof");
    expect(wrong.said[1]).toEqual({ refused: "its secret does not match" });
    // In format 1 the acceptor proves first, so that format is refused.
    const socket = await dialed(ensemble.peerAddress("1"));
    const reader = new PeerFrameReader();
    const answer = new Promise<Said>((resolve) =>
      socket.on("data", (chunk: Buffer) =>
        reader.push(chunk, (text) => resolve(JSON.parse(String(text)) as Said)),
      ),
    );
    socket.write(
      encodePeerFrame(
        JSON.stringify({
          copse: "peer",
          from: "4",
          to: "1",
          nonce: "n",
          formats: { peer: [1, 1], txn: [1, 2] },
        }),
        checksum,
      ),
    );
    expect(await answer).not.toHaveProperty("proof");
    expect((await answer).refused).toContain("its peer format is 1 to 1");
    socket.destroy();
    wrong.socket.destroy();
  });

  it("can be changed in a running ensemble, one member at a time", async () => {
    const [older, newer] = ["the older secret of them all", "the newer secret of them all"];
    const file = secretFile(older);
    const ensemble = await EnsembleProcesses.start(3, { flags: ["--peer-secret-file", file] });
    const client = await connect(ensemble.urls);
    for (const text of [`${older}\n${newer}\n`, `${newer}\n${older}\n`, `${newer}\n`]) {
      writeFileSync(file, text);
      for (const member of ensemble.members) {
        await member.process.kill9();
        await ensemble.restart(member);
        await ensemble.leader();
        await expect
          .poll(
            async () =>
              (await client.ensemble({ linearizable: true } as object).catch(() => null))?.[
                "members"
              ],
          )
          .toEqual(ensemble.members.map(({ id }) => expect.objectContaining({ id, state: "up" })));
      }
    }
    await client.create("/still", "here");
    await client.close();
  });
});

describe("an unreadable log entry", () => {
  it("is refused by the leader, and stops no member, also not at its next start", async () => {
    const ensemble = await EnsembleProcesses.start(3, {
      flags: ["--peer-secret-file", secretFile(secret)],
    });
    const leader = await ensemble.leader();
    const follower = await ensemble.follower();
    await follower.process.kill9();
    const identity = JSON.parse(readFileSync(join(follower.data, "identity.json"), "utf8")) as {
      directory: string;
    };
    const { socket, seal, said } = await meet(
      ensemble.peerAddress(leader.id),
      follower.id,
      leader.id,
      secret,
      identity.directory,
    );
    expect(said[1]).toHaveProperty("facts");
    const entries = [
      "#x:1 not JSON at all",
      '#x:2 {"format":99,"txns":[]}',
      '#x:3 {"format":3,"txns":[{"kind":"open"}]}',
      '#x:4 {"format":3,"txns":[{"kind":"constructor"}]}',
    ];
    const proposals = entries.map(
      (payload) => ({ kind: "normal", payload, change: null }) as const,
    );
    const term = await metric(leader.port, "copse_term");
    const znodes = await metric(leader.port, "copse_znodes");
    const propose = message("propose", {
      from: Number(follower.id),
      to: Number(leader.id),
      term,
      proposals,
    });
    socket.write(
      encodePeerFrame(encodePeerMessages([{ kind: "raft", message: propose, touched: [] }]), seal),
    );
    await expect
      .poll(() => metric(leader.port, "copse_proposals_unreadable_total"))
      .toBe(entries.length);
    socket.destroy();
    await ensemble.restart(follower);
    const client = await connect(ensemble.urls);
    await client.create("/after", "x");
    for (const { port } of ensemble.members)
      await expect.poll(() => metric(port, "copse_znodes")).toBe(znodes + 1);
    await client.close();
  });
});

describe("strangers on the peers' port", () => {
  it("that send single bytes have a time limit, and keep no member out", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const address = ensemble.peerAddress("1");
    const sockets = await Promise.all(Array.from({ length: 80 }, () => dialed(address)));
    let left = sockets.length;
    for (const socket of sockets) {
      socket.on("error", () => {});
      socket.on("close", () => left--);
      socket.on("end", () => socket.destroy());
    }
    const drip = setInterval(() => {
      for (const socket of sockets) if (!socket.destroyed) socket.write(Buffer.from([0]));
    }, 250);
    // Connections past the limit of an address are closed at once, the others after the time limit.
    await expect.poll(() => left).toBe(0);
    clearInterval(drip);
    const follower = ensemble.members[2]!;
    await follower.process.kill9();
    await ensemble.restart(follower);
    await expect
      .poll(() => fetch(`http://127.0.0.1:${follower.port}/readyz`).then(({ status }) => status))
      .toBe(200);
    // The log has their number, not a line for each.
    expect(ensemble.members[0]!.process.err.split("refused a peer").length).toBeLessThan(8);
  });
});

describe("files", () => {
  it("are readable only by their owner, also those of older builds", async () => {
    const folder = join(temporaryFolder("files"), "data");
    mkdirSync(folder, { mode: 0o755 });
    writeFileSync(join(folder, "notes.txt"), "x", { mode: 0o644 });
    const hub = await serve(
      folder,
      await freePort(),
      "--log-level",
      "error",
      ...EnsembleProcesses.config({ snapshotLogBytes: 10_000 }),
    );
    const client = await RawClient.connect(`${hub.url}/v1`);
    for (let at = 0; at < 20; at++)
      await client.ask({ op: "create", path: `/n-${at}`, data: "x".repeat(2_000) });
    await expect
      .poll(() => readdirSync(folder).filter((name) => name.endsWith(".snap")).length)
      .toBeGreaterThan(0);
    expect(statSync(folder).mode & 0o777).toBe(0o700);
    for (const name of readdirSync(folder)) {
      // The hub may delete an old snapshot at any moment.
      const stat = statSync(join(folder, name), { throwIfNoEntry: false });
      if (stat?.isFile()) expect([name, stat.mode & 0o077]).toEqual([name, 0]);
    }
  });
});
