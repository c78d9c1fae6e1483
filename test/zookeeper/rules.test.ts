/** The rules of packages/zookeeper/SPEC.md that no client library shows. */
// @module-tag ci

import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { createConnection } from "node:net";
import { text } from "node:stream/consumers";
import { connect } from "@copse/client";
import { defaultLimits } from "@copse/protocol";
import { type JuteWriter, reservedXid } from "@copse/zookeeper";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { metric } from "../support/ensemble.ts";
import { type Hub, startHub, temporaryFolder, zookeeperOn } from "../support/hub.ts";
import { notesIn } from "../support/job-notes.ts";
import { freePort, until } from "../support/processes.ts";
import { creating, ownerIn, RawZookeeper, reading, setting } from "./raw.ts";

const op = {
  ...{ create: 1, delete: 2, exists: 3, getData: 4, setData: 5, getAcl: 6, setAcl: 7 },
  ...{ getChildren: 8, sync: 9, ping: 11, multi: 14, checkWatches: 17, removeWatches: 18 },
  ...{ auth: 100, setWatches: 101, sasl: 102, ephemerals: 103, count: 104, addWatch: 106 },
  ...{ setWatches2: 105, whoAmI: 107, close: -11 },
};
const superDigest = `super:${createHash("sha1").update("super:top").digest("base64")}`;

let hub: Hub;
let port: number;
const clients: RawZookeeper[] = [];

async function start(settings: Parameters<typeof startHub>[0] = {}): Promise<void> {
  port = await freePort();
  const zookeeper = zookeeperOn(port, { words: ["ruok", "srvr", "mntr", "cons"], superDigest });
  hub = await startHub({ zookeeper, ...settings });
  // After a slow start, a hub refuses clients until it leads.
  await until(async () => hub.member.isServing);
}

async function client(...greeting: Parameters<RawZookeeper["connect"]>): Promise<RawZookeeper> {
  const raw = new RawZookeeper(port);
  clients.push(raw);
  expect((await raw.connect(...greeting))?.timeoutMs).toBeGreaterThan(0);
  return raw;
}

beforeEach(() => start());
afterEach(async () => {
  for (const { socket } of clients.splice(0)) socket.destroy();
  await hub.destroy();
});

const proving = (credential: string) => (output: JuteWriter) => {
  output.int(0);
  output.text("digest");
  output.text(credential);
};
const path = (text: string) => (output: JuteWriter) => output.text(text);

describe("a session", () => {
  it("[Z5] leaves no note of a crash if it is closed with the lease of a job", async () => {
    const worker = await client();
    for (const at of ["/jobs", "/leases", "/jobs/job-0000000000"])
      await worker.ask(op.create, creating(at, null));
    await worker.ask(op.create, creating("/leases/job-0000000000", null, 1));
    await worker.ask(op.setData, setting("/jobs/job-0000000000", "taken"));
    await worker.ask(op.close);
    expect(notesIn(hub.member.tree)).toEqual([]);
  });

  it("[Z2] is resumed with its id and password, and expired with another", async () => {
    const first = new RawZookeeper(port);
    const session = (await first.connect())!;
    expect(session.id).toBeGreaterThan(0n);
    expect(session.id).toBeLessThan(2n ** 62n);
    await first.ask(op.create, creating("/e", null, 1));
    const wrong = await new RawZookeeper(port).connect({
      session: { id: session.id, password: Buffer.alloc(16, 7) },
    });
    expect(wrong).toEqual({ timeoutMs: 0, id: 0n, password: Buffer.alloc(16), isReadOnly: false });
    expect(first.isClosed).toBe(false);
    first.socket.destroy();
    const again = new RawZookeeper(port);
    expect(await again.connect({ session })).toMatchObject({ id: session.id });
    const { body } = await again.ask(op.exists, reading("/e"));
    expect(ownerIn(body)).toBe(session.id);
    clients.push(again);
  });

  it("[Z3] of copse's own protocol is a number that no session here has", async () => {
    const copse = await connect(hub.url);
    await copse.create("/theirs", null, { ephemeral: true });
    const { body } = await (await client()).ask(op.exists, reading("/theirs"));
    const hash = createHash("sha256").update(copse.sessionId!).digest().readBigUInt64BE();
    expect(ownerIn(body)).toBe(2n ** 62n + (hash >> 2n));
    await copse.close();
  });

  it("[Z6] of another ensemble has expired, whatever zxid the client has seen", async () => {
    const session = { id: 0x1000_0000_0000_0001n, password: Buffer.alloc(16, 1) };
    const raw = new RawZookeeper(port);
    expect(await raw.connect({ session, lastZxid: 0x5_0000_0007n })).toMatchObject({ id: 0n });
    const same = new RawZookeeper(port);
    expect(await same.connect({ session, lastZxid: -1n })).toMatchObject({ id: 0n });
  });

  it("[Z7] has both handshakes", async () => {
    const [old, newer] = [new RawZookeeper(port), new RawZookeeper(port)];
    expect((await old.connect({ acceptsReadOnly: null }))?.isReadOnly).toBeNull();
    expect((await newer.connect({ acceptsReadOnly: true }))?.isReadOnly).toBe(false);
    clients.push(old, newer);
  });

  it("[Z4] lives as long as it reads", async () => {
    await hub.destroy();
    await start({ timeoutMsMin: 3_000 });
    const raw = await client({ timeoutMs: 3_000 });
    const until = performance.now() + 8_000;
    while (performance.now() < until) {
      expect((await raw.ask(op.exists, reading("/"))).error).toBe(0);
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    expect(await raw.next()).toBeNull();
  });
});

describe("a request", () => {
  it("[Z10] that is unknown is refused, and the connection stays", async () => {
    const raw = await client();
    for (const operation of [13, 20, -10, 500]) expect((await raw.ask(operation)).error).toBe(-6);
    const sasl = await raw.ask(op.sasl, (output) => output.buffer(Buffer.from("x")));
    expect([sasl.error, sasl.body.buffer()]).toEqual([-115, null]);
    expect((await raw.ask(op.exists, reading("/"))).error).toBe(0);
  });

  it("[Z11] create2 in a multi gets a stat, and create gets none", async () => {
    const raw = await client();
    const { body } = await raw.ask(14, (output) => {
      for (const type of [1, 15, -1]) {
        output.int(type);
        output.boolean(type === -1);
        output.int(-1);
        if (type !== -1) creating(`/${type}`, null)(output);
      }
    });
    for (const type of [1, 15])
      expect([body.int(), body.boolean(), body.int(), body.text()]).toEqual([
        type,
        false,
        0,
        `/${type}`,
      ]);
    expect(body.long()).toBeGreaterThan(0n);
  });

  it("[Z21] checks and removes a watch on /zookeeper/config", async () => {
    const raw = await client();
    await raw.ask(op.getData, reading("/zookeeper/config", true));
    const errors: number[] = [];
    for (const operation of [17, 18, 18]) {
      const { error } = await raw.ask(operation, (output) => {
        output.text("/zookeeper/config");
        output.int(3);
      });
      errors.push(error);
    }
    expect(errors).toEqual([0, 0, -121]);
  });

  it("[Z12] keeps any number, and an event has -1 and the zxid of its txn", async () => {
    const raw = await client();
    await raw.ask(op.create, creating("/a", null));
    expect((await raw.ask(op.getData, reading("/a", true), -77)).xid).toBe(-77);
    raw.send(op.setData, (output) => {
      output.text("/a");
      output.buffer(null);
      output.int(-1);
    });
    const event = (await raw.next())!;
    const { body, xid, zxid, error } = event;
    expect([xid, error, body.int(), body.int(), body.text()]).toEqual([-1, 0, 3, 3, "/a"]);
    expect((await raw.next())!.zxid).toBe(zxid);
  });

  it("restores as many watches as a packet can contain, and counts its bytes once", async () => {
    const raw = await client();
    const paths = Array.from({ length: 95_000 }, (_, at) => `/watched/${at}`.padEnd(16, "x"));
    const restored = await raw.ask(
      op.setWatches,
      (output) => {
        output.long(0);
        output.list([], () => {});
        output.list(paths, (path) => output.text(path));
        output.list([], () => {});
      },
      reservedXid.setWatches,
    );
    expect(restored).toMatchObject({ xid: reservedXid.setWatches, error: 0 });
  });

  it("[Z13] has bytes as data, null or empty, and paths that ZooKeeper allows", async () => {
    const raw = await client();
    for (const [at, data] of [null, Buffer.alloc(0), Buffer.from([0, 255, 128])].entries()) {
      await raw.ask(op.create, creating(`/d${at}`, data));
      expect((await raw.ask(op.getData, reading(`/d${at}`))).body.buffer()).toEqual(data);
    }
    for (const wrong of ["/a\u0001", "/\u{1f600}", "/\ufff1", "x", ""])
      expect((await raw.ask(op.create, creating(wrong, null))).error).toBe(-8);
    // Such names may exist: clients of this wire don't see them.
    const copse = await connect(hub.url);
    await raw.ask(op.getChildren, reading("/", true));
    await copse.create("/\u{1f600}", null);
    await copse.close();
    const event = (await raw.next())!;
    expect(event.xid).toBe(reservedXid.event);
    const { body } = await raw.ask(op.getChildren, reading("/"));
    expect(body.list(() => body.text())).toEqual(["copse", "d0", "d1", "d2", "zookeeper"]);
    expect(await metric(hub.port, "copse_zookeeper_names_hidden_total")).toBe(1);
  });

  it("[Z16] above the limit of data gets an error, one above that of packets closes", async () => {
    const raw = await client();
    const large = Buffer.alloc(1_100_000, "x");
    expect((await raw.ask(op.create, creating("/large", large))).error).toBe(-8);
    raw.send(op.create, creating("/larger", Buffer.alloc(3_000_000)));
    expect(await raw.next()).toBeNull();
  });

  it("[Z25] may be one of 50 000 that are sent at once, each answered in order", async () => {
    const raw = await client();
    await raw.ask(op.create, creating("/n", Buffer.from("x")));
    const first = raw.send(op.exists, reading("/n"));
    for (let sent = 1; sent < 50_000; sent++)
      raw.send(sent % 10 === 0 ? op.getData : op.exists, reading("/n"));
    for (let at = 0; at < 50_000; at++) {
      const reply = (await raw.next())!;
      expect([reply.xid, reply.error]).toEqual([first + at, 0]);
    }
  });
});

it("[Z1] [Z8] a session has its number as text, and keeps only its newest reply", async () => {
  const raw = new RawZookeeper(port);
  const { id } = (await raw.connect())!;
  for (let at = 0; at < 20; at++) await raw.ask(op.create, creating(`/n${at}`, null));
  const held = hub.member.tree.sessions.get(`0x${id.toString(16)}`)!;
  expect(held.replies).toHaveLength(1);
  clients.push(raw);
});

it("[Z29] ephemerals are found by the start of their paths", async () => {
  const raw = await client();
  for (const name of ["/a", "/ab", "/b"]) await raw.ask(op.create, creating(name, null, 1));
  const { body } = await raw.ask(op.ephemerals, path("/a"));
  expect(body.list(() => body.text())).toEqual(["/a", "/ab"]);
});

describe("watches", () => {
  it("[Z26] are set again after a reconnect, those that missed a change fire", async () => {
    const raw = await client();
    const { zxid } = await raw.ask(op.create, creating("/a", null));
    await raw.ask(op.create, creating("/a/b", null));
    const many = Array.from({ length: 30_000 }, (_, at) => `/none-${at}`);
    raw.send(
      op.setWatches,
      (output) => {
        output.long(zxid);
        output.list([], () => {});
        output.list(many, (one) => output.text(one));
        output.list(["/a"], (one) => output.text(one));
      },
      reservedXid.setWatches,
    );
    const event = (await raw.next())!;
    expect([event.xid, event.zxid, event.body.int()]).toEqual([-1, -1, 4]);
    expect(await raw.next()).toMatchObject({ xid: reservedXid.setWatches, error: 0 });
    await raw.ask(op.create, creating("/none-29999", null));
    expect((await raw.next()) ?? null).not.toBeNull();
  });

  it("[Z26] that are persistent get no missed events, however long their client was away", async () => {
    await hub.destroy();
    await start({ limits: { ...defaultLimits, historyChanges: 5 } });
    const writer = await client();
    const { zxid } = await writer.ask(op.create, creating("/a", null));
    for (let at = 0; at < 20; at++) await writer.ask(op.create, creating(`/a/${at}`, null));
    for (const since of [zxid, zxid + 19]) {
      const raw = await client();
      raw.send(
        op.setWatches2,
        (output) => {
          output.long(since);
          for (const paths of [[], [], [], ["/a"], ["/"]])
            output.list(paths, (one) => output.text(one));
        },
        reservedXid.setWatches,
      );
      expect(await raw.next()).toMatchObject({ xid: reservedXid.setWatches, error: 0 });
      await writer.ask(op.create, creating(`/a/new-${since}`, null));
      expect(await raw.next()).toMatchObject({ xid: reservedXid.event });
    }
  });

  it("[Z27] end the connection if an event can't be sent", async () => {
    const [raw, writer] = [await client(), await client()];
    await writer.ask(op.create, creating("/a", null));
    await raw.ask(op.addWatch, (output) => {
      output.text("/a");
      output.int(1);
    });
    const setAcl = async (at: string, perms: number): Promise<void> => {
      await writer.ask(op.setAcl, (output) => {
        output.text(at);
        output.list([["auth", "", 31] as const, ["world", "anyone", perms] as const], (one) => {
          output.int(one[2]);
          output.text(one[0]);
          output.text(one[1]);
        });
        output.int(-1);
      });
    };
    await writer.ask(op.auth, proving("ann:secret"), reservedXid.auth);
    await setAcl("/", 15); // All but admin, which may read everything.
    await setAcl("/a", 30);
    await writer.ask(op.setData, (output) => {
      output.text("/a");
      output.buffer(Buffer.from("hidden"));
      output.int(-1);
    });
    await setAcl("/a", 31);
    expect(await raw.next()).toBeNull();
  });

  it("[Z28] of several kinds may be on one path, and can be checked and removed", async () => {
    const raw = await client();
    await raw.ask(op.exists, reading("/a", true));
    const added = await raw.ask(op.addWatch, (output) => {
      output.text("/a");
      output.int(1);
    });
    expect([added.error, added.body.int()]).toEqual([0, 0]);
    const about = (type: number) => (output: JuteWriter) => {
      output.text("/a");
      output.int(type);
    };
    for (const [operation, type, error] of [
      [op.checkWatches, 2, 0],
      [op.checkWatches, 5, 0],
      [op.checkWatches, 1, -121],
      [op.removeWatches, 2, 0],
      [op.checkWatches, 2, -121],
      [op.removeWatches, 3, 0],
      [op.removeWatches, 3, -121],
    ] as const)
      expect([type, (await raw.ask(operation, about(type))).error]).toEqual([type, error]);
  });
});

describe("access", () => {
  it("[Z18] has ZooKeeper's schemes, and its super", async () => {
    const raw = await client();
    await raw.ask(op.auth, proving("ann:secret"), reservedXid.auth);
    const auth = (output: JuteWriter): void =>
      output.list([31], (perms) => {
        output.int(perms);
        output.text("auth");
        output.text("");
      });
    expect((await raw.ask(op.create, creating("/own", null, 0, auth))).error).toBe(0);
    const other = await client();
    expect((await other.ask(op.getData, reading("/own"))).error).toBe(-102);
    expect((await other.ask(op.create, creating("/x", null, 0, auth))).error).toBe(-114);
    await other.ask(op.auth, proving("super:top"), reservedXid.auth);
    const { error, body } = await other.ask(op.getAcl, path("/own"));
    const id = `ann:${createHash("sha1").update("ann:secret").digest("base64")}`;
    expect([error, body.list(() => [body.int(), body.text(), body.text()])]).toEqual([
      0,
      [[31, "digest", id]],
    ]);
  });

  it("[Z19] needs an accepted identity, if the hub demands one", async () => {
    await hub.destroy();
    const identityFile = `${temporaryFolder("identity")}/identity.json`;
    writeFileSync(identityFile, '{"anonymous":"deny"}');
    await start({ identityFile });
    const raw = new RawZookeeper(port);
    const session = (await raw.connect())!;
    expect(session.timeoutMs).toBeGreaterThan(0);
    expect((await raw.ask(op.ping, undefined, reservedXid.ping)).error).toBe(0);
    expect((await raw.ask(op.exists, reading("/"))).error).toBe(-102);
    expect((await raw.ask(op.auth, proving("ann:x"), reservedXid.auth)).error).toBe(0);
    expect((await raw.ask(op.exists, reading("/"))).error).toBe(-102);
    expect(await new RawZookeeper(port).connect({ session })).toMatchObject({ id: 0n });
    expect((await raw.ask(op.auth, proving("super:top"), reservedXid.auth)).error).toBe(0);
    expect((await raw.ask(op.create, creating("/e", null, 1))).error).toBe(0);
    expect(ownerIn((await raw.ask(op.exists, reading("/e"))).body)).toBe(session.id);
    const words = createConnection(port, "127.0.0.1", () => words.end("cons"));
    expect(await text(words)).toContain(`sid=0x${BigInt.asUintN(64, session.id).toString(16)},`);
    clients.push(raw);
  });
});
