/** A subscription sends the state, then every change, without a gap, also to slow readers. */
import { connect } from "@copse/client";
import { defaultLimits } from "@copse/protocol";
import { openBudgets } from "@copse/replica";
import { Prng } from "@copse/testing/simulation";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type Hub, startHub } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";
import { asked, RecordedMember } from "../support/recorded-member.ts";

let hub: Hub;
let writer: RawClient;
let reader: RawClient;
let top: string;
let tests = 0;

beforeAll(async () => {
  hub = await startHub();
  writer = (await RawClient.connect(hub.url)).answering();
});
afterAll(async () => {
  await writer.cut();
  await hub.destroy();
});
beforeEach(async () => {
  top = `/u${++tests}`;
  await writer.ask({ op: "create", path: top, data: "top" });
  reader = await RawClient.connect(hub.url);
});

async function write(...messages: Message[]): Promise<Message[]> {
  const replies = [];
  for (const message of messages)
    replies.push(await writer.ask({ ...message, path: top + message["path"] }));
  return replies;
}

async function changes(client: RawClient = reader): Promise<string[]> {
  await client.ask({ op: "sync" });
  const shown = client.events
    .filter((event) => "change" in event)
    .map((event) => `${event["change"]} ${event["path"].slice(top.length) || "."}`);
  client.received.length = 0;
  return shown;
}

class Mirror {
  readonly znodes = new Map<string, Message>();
  zxid = 0;
  resets = 0;
  isWhole = false;
  #isArriving = false;

  take(message: Message): void {
    if ("nodes" in message) {
      if (!this.#isArriving || message["reset"] === true) this.znodes.clear();
      if (message["reset"] === true) this.resets++;
      for (const node of message["nodes"]) this.znodes.set(node["path"], node);
      this.#isArriving = message["more"] === true;
      this.isWhole = !this.#isArriving;
    } else if ("change" in message) {
      expect(this.isWhole).toBe(true);
      const { path, change } = message;
      if (change === "deleted") {
        expect(this.znodes.delete(path)).toBe(true);
      } else if (change === "created" || change === "changed")
        this.znodes.set(path, { path, data: message["data"], stat: message["stat"] });
      else this.znodes.set(path, { ...this.znodes.get(path)!, stat: message["stat"] });
    }
    expect(message["zxid"]).toBeGreaterThanOrEqual(this.zxid);
    this.zxid = message["zxid"];
  }

  static of(client: RawClient, sub: number): Mirror {
    const mirror = new Mirror();
    for (const message of client.received) {
      if (message["sub"] !== sub || message["resumed"] === true) continue;
      mirror.take(message);
    }
    return mirror;
  }

  async matches(client: RawClient, path: string): Promise<void> {
    const { sub } = await client.ask({ op: "subscribe", path, scope: "tree" });
    await client.until(
      (message) => message["sub"] === sub && "nodes" in message && message["more"] !== true,
    );
    const fresh = Mirror.of(client, sub);
    expect([...this.znodes].sort()).toEqual([...fresh.znodes].sort());
  }
}

describe("the state and its changes", () => {
  it("[U1] [U8] come in order: parents first, siblings sorted; sub is the smallest free number", async () => {
    await write(
      { op: "create", path: "/b", data: "b" },
      { op: "create", path: "/a" },
      { op: "create", path: "/a/x" },
      { op: "create", path: "/a-" },
    );
    const tree = await reader.ask({ op: "subscribe", path: top, scope: "tree" });
    expect(tree).toMatchObject({ sub: 1, resumed: false });
    expect(
      tree["nodes"].map((node: Message) => [node["path"].slice(top.length), node["data"]]),
    ).toEqual([
      ["", "top"],
      ["/a", undefined],
      ["/a/x", undefined],
      ["/a-", undefined],
      ["/b", "b"],
    ]);
    const children = await reader.ask({
      op: "subscribe",
      path: top,
      scope: "children",
      data: false,
    });
    expect(children["nodes"].map((node: Message) => Object.keys(node))).toEqual(
      Array(4).fill(["path", "stat"]),
    );
    expect(children["sub"]).toBe(2);
    expect((await reader.ask({ op: "subscribe", path: top, scope: "node" }))["nodes"]).toHaveLength(
      1,
    );
    await reader.ask({ op: "unsubscribe", sub: 2 });
    expect(await reader.ask({ op: "subscribe", path: `${top}/none`, scope: "tree" })).toMatchObject(
      { sub: 2, nodes: [] },
    );
    expect((await reader.ask({ op: "unsubscribe", sub: 9 }))["error"].code).toBe("BAD_ARGUMENTS");
  });

  it("[U2] are sent as ops first, then each parent's new stat once", async () => {
    await reader.ask({ op: "subscribe", path: top, scope: "tree" });
    await write(
      { op: "create", path: "/a", data: "1" },
      { op: "set", path: "/a", data: "2" },
      {
        op: "setAcl",
        path: "/a",
        acl: [{ perms: ["read", "create", "delete"], scheme: "world", id: "anyone" }],
      },
      { op: "create", path: "/a/b" },
      { op: "delete", path: "/a/b" },
      { op: "set", path: "/a", version: 77 },
    );
    await writer.ask({
      op: "multi",
      ops: [
        { op: "create", path: `${top}/x` },
        { op: "create", path: `${top}/x/y` },
        { op: "create", path: `${top}/z` },
      ],
    });
    await reader.ask({ op: "sync" });
    const created = reader.events.find((event) => event["change"] === "created")!;
    expect(created).toMatchObject({
      sub: 1,
      path: `${top}/a`,
      data: "1",
      stat: { version: 0, dataLength: 1 },
    });
    expect(reader.events.find((event) => event["change"] === "deleted")).toEqual({
      sub: 1,
      zxid: expect.any(Number),
      change: "deleted",
      path: `${top}/a/b`,
    });
    expect(reader.events.find((event) => event["change"] === "acl")).toMatchObject({
      stat: { aversion: 1 },
    });
    expect(await changes()).toEqual([
      "created /a",
      "children .",
      "changed /a",
      "acl /a",
      "created /a/b",
      "children /a",
      "deleted /a/b",
      "children /a",
      "created /x",
      "created /x/y",
      "created /z",
      "children .",
      "children /x",
    ]);
  });

  it("[U8] follow the scope, also if its znode is missing at first", async () => {
    for (const scope of ["node", "children", "tree"])
      await reader.ask({ op: "subscribe", path: `${top}/a`, scope, data: scope !== "children" });
    await write(
      { op: "create", path: "/a", data: "x" },
      { op: "create", path: "/a/b" },
      { op: "create", path: "/a/b/c" },
      { op: "delete", path: "/a", recursive: true },
    );
    await reader.ask({ op: "sync" });
    const of = (sub: number): string[] =>
      reader.events
        .filter((event) => event["sub"] === sub)
        .map((event) => `${event["change"]} ${event["path"].slice(top.length)}`);
    expect(of(1)).toEqual(["created /a", "children /a", "deleted /a"]);
    expect(of(2)).toEqual([
      "created /a",
      "created /a/b",
      "children /a",
      "children /a/b",
      "deleted /a/b",
      "deleted /a",
    ]);
    expect(of(3)).toEqual([
      "created /a",
      "created /a/b",
      "children /a",
      "created /a/b/c",
      "children /a/b",
      "deleted /a/b/c",
      "deleted /a/b",
      "deleted /a",
    ]);
    expect(
      reader.events.filter((event) => event["sub"] === 2).some((event) => "data" in event),
    ).toBe(false);
  });

  it("[U3] with one zxid come in one frame, or in several with more", async () => {
    await reader.ask({ op: "subscribe", path: top, scope: "tree" });
    const create =
      (data: string) =>
      (_: unknown, at: number): Message => ({
        op: "create",
        path: `${top}/${data.length}-${at}`,
        data,
      });
    const small = await writer.ask({ op: "multi", ops: Array.from({ length: 50 }, create("s")) });
    const large = await writer.ask({
      op: "multi",
      ops: Array.from({ length: 19 }, create("x".repeat(100_000))),
    });
    await reader.ask({ op: "sync" });
    const framesOf = (zxid: number): Message[][] =>
      reader.frames
        .map((frame) =>
          [JSON.parse(frame)]
            .flat()
            .filter((message) => message.sub === 1 && message.zxid === zxid && "change" in message),
        )
        .filter((found) => found.length > 0);
    expect(framesOf(small["zxid"]).map((found) => found.length)).toEqual([51]);
    const frames = framesOf(large["zxid"]);
    expect(frames.length).toBeGreaterThan(1);
    expect(frames.flat()).toHaveLength(20);
    for (const [at, found] of frames.entries()) {
      const isLast = at === frames.length - 1;
      expect(found.every((message) => (message["more"] === true) === !isLast)).toBe(true);
      expect(JSON.stringify(found).length).toBeLessThan(1_100_000);
    }
  });
});

describe("large states and slow readers", () => {
  it("[U4] a large state comes in pieces with one zxid, writes and reads continue, and no change is lost", {
    tags: "ci",
  }, async () => {
    const count = 12_000;
    const nameOf = (at: number): string => `${top}/n${String(at).padStart(5, "0")}`;
    for (let at = 0; at < count; at += 500) {
      await writer.ask({
        op: "multi",
        ops: Array.from({ length: 500 }, (_, i) => ({
          op: "create",
          path: nameOf(at + i),
          data: "x".repeat(800),
        })),
      });
    }
    // The client receives a few pieces and then reads nothing, so that the writes come before the
    // rest.
    reader.socket.pause();
    const [id] = reader.sendAll([{ op: "subscribe", path: top, scope: "tree" }]);
    await expect.poll(() => hub.member.figures.subscriptions).toBeGreaterThan(0);
    for (let at = 0; at < count; at += 70) {
      const path = nameOf(count - 1 - at);
      writer.sendAll([
        at % 3 === 0
          ? { op: "delete", path }
          : at % 3 === 1
            ? { op: "set", path, data: "new" }
            : { op: "create", path: `${path}-` },
      ]);
      if (at % 700 === 0) await writer.ask({ op: "sync" });
    }
    await writer.ask({ op: "sync" });
    reader.socket.resume();
    const first = await reader.reply(id!);
    expect(first["more"]).toBe(true);
    const { sub } = first;
    await reader.ask({ op: "get", path: top });
    await writer.ask({ op: "sync" });
    await reader.until(
      (message) => message["sub"] === sub && "nodes" in message && message["more"] !== true,
    );
    await reader.ask({ op: "sync" });
    const all = reader.received.filter((message) => message["sub"] === sub && "nodes" in message);
    const pieces = all.slice(0, all.findIndex((message) => message["more"] !== true) + 1);
    expect(pieces.length).toBeGreaterThan(3);
    expect(new Set(pieces.map((piece) => piece["zxid"])).size).toBe(1);
    const paths = pieces.flatMap((piece) => piece["nodes"].map((node: Message) => node["path"]));
    expect(paths).toHaveLength(count + 1);
    expect(paths).toEqual([...paths].sort());
    await Mirror.of(reader, sub).matches(reader, top);
  });

  it("[U4] a reader without a session gets a large state once, although a znode is hidden", {
    tags: "ci",
  }, async () => {
    const member = new RecordedMember();
    for (let ticks = 1; ticks < 30; ticks++) await member.give(ticks * 100, { kind: "tick" });
    for (const connection of [1, 2]) {
      await member.give(3_000, { kind: "opened", connection, address: "127.0.0.1" });
      await member.give(
        3_000,
        asked(connection, { id: 1, op: "connect", readOnly: connection > 1 }),
      );
    }
    const acl = [{ perms: ["read"], scheme: "digest", id: "ann:hash" }];
    const ops = Array.from({ length: 3_000 }, (_, at) => ({
      ...{ op: "create", path: `/n${at}`, data: "x".repeat(500) },
    }));
    await member.give(3_000, asked(1, { id: 2, op: "create", path: "/hidden", acl }));
    await member.give(3_000, asked(1, { id: 3, op: "multi", ops }));
    await member.give(3_000, asked(2, { id: 2, op: "subscribe", path: "/", scope: "tree" }));
    await member.give(3_000, asked(1, { id: 4, op: "set", path: "/", data: "changed" }));
    for (let ticks = 31; ticks < 50; ticks++) await member.give(ticks * 100, { kind: "tick" });
    const sent = member.sent.join("\n");
    expect(sent).toMatch(/"change":"changed","path":"\/"/);
    expect(sent).not.toContain('"reset":true');
  });

  it("[U6] a client that does not read is reset, others stay fast, and its state is right in the end", {
    tags: "ci",
  }, async () => {
    const { sub } = await reader.ask({ op: "subscribe", path: top, scope: "tree" });
    const quick = await RawClient.connect(hub.url);
    const fast = await quick.ask({ op: "subscribe", path: top, scope: "tree" });
    reader.socket.pause();
    const rounds = 120;
    for (let at = 0; at < rounds; at++)
      await writer.ask({ op: "set", path: top, data: String(at).padEnd(500_000, "x") });
    await quick.until(
      (message) =>
        message["sub"] === fast["sub"] && String(message["data"]).startsWith(`${rounds - 1}x`),
    );
    const versions = quick.received
      .filter((message) => message["change"] === "changed")
      .map((message) => message["stat"].version);
    expect(versions).toEqual(Array.from({ length: rounds }, (_, at) => at + 1));
    reader.socket.resume();
    await reader.until((message) => message["reset"] === true);
    await reader.ask({ op: "sync" });
    const mirror = Mirror.of(reader, sub);
    expect(mirror.resets).toBeGreaterThan(0);
    expect(
      reader.received.filter((message) => message["change"] === "changed").length,
    ).toBeLessThan(rounds);
    expect(mirror.znodes.get(top)!["stat"].version).toBe(rounds);
    await quick.cut();
  });

  it("[U6] a ping after dropped changes does not hide the loss", { tags: "ci" }, async () => {
    const { sub } = await reader.ask({ op: "subscribe", path: top, scope: "node" });
    reader.socket.pause();
    for (let at = 0; at < 30; at++)
      await writer.ask({ op: "set", path: top, data: String(at).padEnd(900_000, "x") });
    const [ping] = reader.sendAll([{ op: "ping" }]);
    await writer.ask({ op: "sync" });
    reader.socket.resume();
    const { zxid } = await reader.reply(ping!);
    const before = reader.received.slice(
      0,
      reader.received.findIndex((message) => message["id"] === ping),
    );
    const newest = before
      .filter((message) => message["sub"] === sub && message["zxid"] <= zxid)
      .pop()!;
    expect(newest["reset"] === true || newest["stat"].version === 30).toBe(true);
  });

  it("a client that reads nothing but sends requests has a limited backlog", {
    tags: "ci",
  }, async () => {
    await writer.ask({ op: "set", path: top, data: "x".repeat(1_000_000) });
    // It sends no ping, so its session has to last until it has read 120 MB.
    await reader.cut();
    reader = await RawClient.connect(hub.url, { timeout: 60_000 });
    expect(reader.session["session"].timeout).toBe(60_000);
    reader.socket.pause();
    reader.sendAll(Array.from({ length: 120 }, () => ({ op: "get", path: top })));
    const before = process.memoryUsage().rss;
    for (let at = 0; at < 50; at++) await writer.ask({ op: "sync" });
    expect(process.memoryUsage().rss - before).toBeLessThan(80_000_000);
    reader.socket.resume();
    await reader.until((message) => message["id"] === 121);
    expect(
      reader.received.filter((message) => String(message["data"]).length === 1_000_000),
    ).toHaveLength(120);
  });
});

describe("since", () => {
  it("[U5] sends the missed changes before any other reply, and no state", async () => {
    const { zxid } = await reader.ask({ op: "subscribe", path: top, scope: "tree" });
    await reader.cut();
    await write(
      { op: "create", path: "/a", data: "1" },
      { op: "set", path: "/a", data: "2" },
      { op: "delete", path: "/a" },
    );
    const again = await RawClient.connect(hub.url);
    const ids = again.sendAll([
      { op: "subscribe", path: top, scope: "tree", since: zxid },
      { op: "sync" },
    ]);
    await again.reply(ids[1]!);
    expect(again.received.map((message) => message["change"] ?? message["id"])).toEqual([
      1,
      ids[0],
      "created",
      "children",
      "changed",
      "deleted",
      "children",
      ids[1],
    ]);
    const reply = again.received.find((message) => message["id"] === ids[0])!;
    expect(reply).toMatchObject({ resumed: true, sub: 1 });
    expect(reply).not.toHaveProperty("nodes");
    await write({ op: "create", path: "/b" });
    again.received.length = 0;
    await write({ op: "set", path: "/b" });
    expect(await changes(again)).toEqual(["changed /b"]);
    await again.cut();
  });

  it("[U1] [U5] sends the newest state if a missed change was hidden, and nothing older after it", async () => {
    const perms = ["read", "write", "create", "delete", "admin"];
    const hidden = [{ perms, scheme: "ip", id: "192.0.2.1" }];
    const open = [{ perms, scheme: "world", id: "anyone" }];
    const owner = await RawClient.connect(hub.url, {
      auth: [{ scheme: "digest", credential: "owner:secret" }],
    });
    const own = [{ perms, scheme: "auth", id: "" }];
    await owner.ask({ op: "create", path: `${top}/p`, acl: own });
    const { zxid: since } = await reader.ask({ op: "sync" });
    const path = `${top}/p/x`;
    await owner.ask({ op: "create", path, data: "hidden", acl: hidden });
    await owner.ask({ op: "delete", path });
    await owner.ask({ op: "create", path, data: "1", acl: open });
    for (const data of ["2", "3"]) await owner.ask({ op: "set", path, data });
    await reader.ask({ op: "subscribe", path, scope: "node", data: true, since });
    await owner.ask({ op: "set", path, data: "4" });
    await reader.ask({ op: "sync" });
    const told = reader.events.map((event) => event["data"] ?? event["nodes"][0]["data"]);
    expect(told).toEqual(["3", "4"]);
    await owner.cut();
  });

  it("[U5] works after a restart, and sends the state if the history is too short", {
    tags: "ci",
  }, async () => {
    const limits = { ...defaultLimits, historyChanges: 20 };
    const own = await startHub({ limits, snapshotLogBytes: 2_000 });
    let client = await RawClient.connect(own.url);
    await client.ask({ op: "create", path: "/h" });
    const { zxid: early } = await client.ask({ op: "sync" });
    for (let at = 0; at < 40; at++) await client.ask({ op: "set", path: "/h", data: String(at) });
    const { zxid: late } = await client.ask({ op: "sync" });
    for (let at = 40; at < 45; at++) await client.ask({ op: "set", path: "/h", data: String(at) });
    await own.stop();
    const again = await startHub({ limits }, own.data);
    client = await RawClient.connect(again.url);
    expect(
      await client.ask({ op: "subscribe", path: "/", scope: "tree", since: late }),
    ).toMatchObject({ resumed: true });
    expect(
      client.events.filter((event) => event["path"] === "/h").map((event) => event["data"]),
    ).toEqual(["40", "41", "42", "43", "44"]);
    expect(
      await client.ask({ op: "subscribe", path: "/", scope: "tree", since: early }),
    ).toMatchObject({
      resumed: false,
      nodes: expect.any(Array),
    });
    await client.cut();
    await again.destroy();
  });
});

describe("visibility", () => {
  it("[U10] sends long text as differences, if the client wants them", {
    tags: "ci",
  }, async () => {
    const wanting = await RawClient.connect(hub.url, { deltas: true });
    const live = await connect(hub.url);
    const shown = live.store(top);
    for (const client of [wanting, reader])
      await client.ask({ op: "subscribe", path: top, scope: "node" });
    await new Promise<void>((resolve) => void shown.subscribe((data) => data && resolve()));
    const random = new Prng(1);
    const letters = ["a", "é", '"', "\\", "\n", "𝄞", "🌳", "𝄟"];
    const some = (count: number): string =>
      Array.from({ length: count }, () => random.pick(letters)).join("");
    let [text, known, deltas, bytes] = ["top", "top", 0, 0];
    for (let at = 0; at < 200; at++) {
      const [from, to] = [random.below(text.length), random.below(text.length)];
      const isNew = text.length < 6_000 || random.chance(0.05);
      const changed = text.slice(0, Math.min(from, to)) + some(3) + text.slice(Math.max(from, to));
      // Never cuts a surrogate pair.
      text = isNew ? some(9_000) : changed.isWellFormed() ? changed : `${text}${some(1)}`;
      if (random.chance(0.02)) await write({ op: "delete", path: "" }, { op: "create", path: "" });
      await write({ op: "set", path: "", data: text });
      await Promise.all([wanting.ask({ op: "sync" }), reader.ask({ op: "sync" })]);
      for (const event of wanting.received.splice(0)) {
        const { data, delta } = event as Message;
        if (data !== undefined) known = data;
        if (delta === undefined) continue;
        known = known.slice(0, delta.from) + delta.text + known.slice(delta.to);
        deltas++;
        bytes += JSON.stringify(event).length;
      }
      expect(known).toBe(text);
      expect(reader.received.splice(0).some((event) => "delta" in event)).toBe(false);
    }
    expect(deltas).toBeGreaterThan(50);
    expect(bytes / deltas).toBeLessThan(5_000);
    await expect.poll(() => shown.get()).toBe(text);
    await live.close();
    await wanting.cut();
  });

  it("[U9] does not repeat data that the client has, unless they are old or hidden from it", async () => {
    const begin = async (known: number, knownTime: number): Promise<Message> => {
      const client = await RawClient.connect(hub.url);
      const reply = await client.ask({
        op: "subscribe",
        path: top,
        scope: "node",
        known,
        knownTime,
      });
      await client.cut();
      return reply["nodes"][0];
    };
    const { data, stat } = (await reader.ask({ op: "get", path: top })) as Message;
    expect(await begin(stat.mzxid, stat.mtime)).toEqual({ path: top, stat });
    for (const [known, time] of [
      [stat.mzxid, stat.mtime - 1],
      [stat.mzxid - 1, stat.mtime],
    ] as const)
      expect(await begin(known, time)).toEqual({ path: top, data, stat });
    await reader.ask({
      ...{ op: "subscribe", path: top, scope: "node" },
      ...{ known: stat.mzxid, knownTime: stat.mtime },
    });
    await write({ op: "set", path: "", data: "newer" });
    await reader.ask({ op: "sync" });
    expect(reader.events.at(-1)).toMatchObject({ change: "changed", data: "newer" });
    const { stat: newer } = (await reader.ask({ op: "get", path: top })) as Message;
    await write({
      op: "setAcl",
      path: "",
      acl: [{ perms: ["admin"], scheme: "world", id: "anyone" }],
    });
    expect(await begin(newer.mzxid, newer.mtime)).toMatchObject({ path: top, denied: true });
  });

  const digest = { scheme: "digest", credential: "eve:pw" };
  const own = (perms: string[]): Message[] => [{ perms, scheme: "auth", id: "" }];
  const open = { perms: ["read"], scheme: "world", id: "anyone" };

  it("[U7] needs the parent's permission too, also directly below it", async () => {
    const all = ["read", "write", "create", "delete", "admin"];
    const eve = await RawClient.connect(hub.url, { auth: [digest] });
    await eve.ask({ op: "create", path: `${top}/dir`, acl: [{ ...open, perms: all }] });
    await eve.ask({ op: "create", path: `${top}/dir/a`, data: "hidden", acl: own(all) });
    const { sub, nodes } = await reader.ask({
      op: "subscribe",
      path: `${top}/dir/a`,
      scope: "node",
    });
    expect(nodes).toMatchObject([{ denied: true }]);
    await eve.ask({ op: "setAcl", path: `${top}/dir`, acl: own(all) });
    expect(await reader.until((message) => message["reset"] === true)).toMatchObject({
      sub,
      nodes: [],
    });
    await eve.cut();
  });

  it("[U7] hides unreadable znodes and data, and restarts when permissions change", async () => {
    const eve = await RawClient.connect(hub.url, { auth: [digest] });
    const all = ["read", "write", "create", "delete", "admin"];
    await eve.ask({ op: "create", path: `${top}/dark`, data: "hidden", acl: own(all) });
    await eve.ask({ op: "create", path: `${top}/dark/deep`, data: "deeper", acl: own(all) });
    const { sub, nodes } = await reader.ask({ op: "subscribe", path: top, scope: "tree" });
    expect(
      nodes.map((node: Message) => [node["path"].slice(top.length), node["data"], node["denied"]]),
    ).toEqual([
      ["", "top", undefined],
      ["/dark", undefined, true],
    ]);
    await eve.ask({ op: "set", path: `${top}/dark`, data: "hidden 2" });
    await eve.ask({ op: "set", path: `${top}/dark/deep`, data: "deeper 2" });
    await reader.ask({ op: "sync" });
    expect(reader.events).toMatchObject([
      { sub, change: "changed", path: `${top}/dark`, denied: true },
    ]);
    await eve.ask({ op: "setAcl", path: `${top}/dark`, acl: [...own(all), open] });
    const reset = await reader.until((message) => message["reset"] === true);
    expect(
      reset["nodes"].map((node: Message) => [
        node["path"].slice(top.length),
        node["data"],
        node["denied"],
      ]),
    ).toEqual([
      ["", "top", undefined],
      ["/dark", "hidden 2", undefined],
      ["/dark/deep", undefined, true],
    ]);
    reader.received.length = 0;
    await reader.ask({ op: "auth", ...digest });
    const again = await reader.until((message) => message["reset"] === true);
    expect(again["nodes"].map((node: Message) => node["data"])).toEqual([
      "top",
      "hidden 2",
      "deeper 2",
    ]);
    expect(reader.frames.slice(0, 2).join("")).not.toContain("hidden");
    await eve.ask({ op: "delete", path: `${top}/dark`, recursive: true });
    await eve.cut();
  });
});

/** Connection 1 has created `/large`, whose state has about twenty pieces. */
async function withLargeFolder(member = new RecordedMember()): Promise<RecordedMember> {
  await member.withClients({}, {}, {});
  const data = "x".repeat(8_000);
  const create = (at: number) => ({ op: "create", path: `/large/${at}`, data, parents: true });
  await member.call(1, { op: "multi", ops: Array.from({ length: 180 }, (_, at) => create(at)) });
  return member;
}

it("[U6] a state is not read any further for a connection that is closed", async () => {
  const member = await withLargeFolder();
  const subscribe = { id: 100, op: "subscribe", path: "/large", scope: "tree" };
  await member.give(0, asked(2, [subscribe, { id: 101, op: "connect" }]));
  await member.give(0, asked(3, subscribe));
  for (let turns = 0; turns < 20; turns++) await member.give(0, { kind: "tick" });
  expect(member.sent).toContain("2 closed with 4400");
  expect(member.sent.findLast((line) => line.includes('"/large/99"'))).toMatch(/^3 /);
  expect(member.member.tree.views).toBe(1);
  await member.give(0, { kind: "closed", connection: 2 });
  expect(member.member.tree.views).toBe(0);
});

const subscribing = (length: number) =>
  asked(
    2,
    Array.from({ length }, (_, at) => ({
      id: 100 + at,
      op: "subscribe",
      path: "/large",
      scope: "tree",
    })),
  );

it("[U4] [U6] the reply to another client waits for one piece of many long states", async () => {
  const member = await withLargeFolder();
  await member.give(0, subscribing(9));
  member.sent.length = 0;
  member.member.submit(asked(3, { id: 100, op: "exists", path: "/" }));
  await new Promise(setImmediate);
  expect(member.received(3)).toMatchObject([{ id: 100 }]);
  expect(member.sent.filter((line) => line.includes('"nodes"'))).toHaveLength(1);
});

it.each(["/a", "/copse/history/a", "/copse/quota/a"])(
  "[P5] new rules hide and show %s",
  async (path) => {
    const rulesFor = (...paths: string[]): Message => {
      const allow = [{ perms: ["read"], scheme: "world", id: "anyone" }];
      const rules = paths.map((path) => ({ path, allow }));
      return {
        path: "/copse/rules",
        data: JSON.stringify({ version: 1, otherwise: "deny", rules }),
      };
    };
    const admin = { auth: [{ scheme: "super", credential: "super" }] };
    const member = await new RecordedMember().withClients(admin, {});
    await member.call(1, { op: "create", path, data: "{}", parents: true });
    await member.call(2, { op: "subscribe", path, scope: "node" });
    await member.call(1, { op: "create", ...rulesFor("/b") });
    expect(member.received(2).at(-1)).toMatchObject({ reset: true, denied: true });
    await member.call(1, { op: "set", path, data: "{ }" }, { op: "set", ...rulesFor("/a") });
    expect(member.received(2).at(-1)).toMatchObject({ reset: true, nodes: [{ data: "{ }" }] });
  },
);

it.each([
  ["/copse/rollout/%2Fa", 0],
  ["/copse/canary/%2Fa", 0],
  ["/copse/history/a", 1],
])("[U7] [Y13] the ACL of its znode hides and shows %s", async (path, left) => {
  const member = await new RecordedMember().withClients(
    { auth: [{ scheme: "super", credential: "super" }] },
    {},
  );
  const allow = (at: string, ...perms: string[]) =>
    member.call(1, { op: "setAcl", path: at, acl: [{ perms, scheme: "world", id: "anyone" }] });
  await allow("/", "read");
  await member.call(1, { op: "create", path: "/a", data: "stable" });
  await member.call(1, { op: "create", path: "/copse/history/a", data: "{}", parents: true });
  await member.call(1, { op: "rollout", path: "/a", data: "canary", salt: "s" });
  expect((await member.call(2, { op: "subscribe", path, scope: "node" }))["nodes"]).toHaveLength(1);
  await allow("/a", "write");
  expect(member.received(2).at(-1)).toMatchObject({ reset: true, denied: true });
  await allow("/a", "read");
  expect(member.received(2).at(-1)).not.toHaveProperty("denied");
  expect(member.received(2).at(-1)!["nodes"]).toHaveLength(left);
});

it("[C13] only a long state waits while others have too many unsent bytes", async () => {
  const budgets = { ...openBudgets, unsentBytes: 50_000 };
  const member = await withLargeFolder(new RecordedMember(0, ["1"], { budgets }));
  const subscribe = (scope: string) => ({ op: "subscribe", path: "/large", scope });
  member.member.submit(asked(2, { id: 100, ...subscribe("tree") }));
  await member.give(
    0,
    asked(
      3,
      ["node", "tree"].map((scope, at) => ({ id: 100 + at, ...subscribe(scope) })),
    ),
  );
  const replyTo = (id: number) => member.sent.find((line) => line.startsWith(`3 {"id":${id},`));
  expect(replyTo(100)).toContain('"path":"/large"');
  expect(replyTo(101)).toContain('"nodes":[]');
});

it("[U7] [A9] below an unreadable folder, exactly the readable znodes are sent", async () => {
  const member = await new RecordedMember().withClients({});
  const acl = [{ perms: ["create"], scheme: "world", id: "anyone" }];
  for (const path of ["/a", "/a/closed"]) await member.call(1, { op: "create", path, acl });
  await member.call(1, { op: "create", path: "/a/open", data: "x" });
  const { nodes } = await member.call(1, { op: "subscribe", path: "/a", scope: "children" });
  expect(nodes).toMatchObject([
    { path: "/a", denied: true },
    { path: "/a/open", data: "x" },
  ]);
});

it("[U7] [U10] a denied subscriber gets neither the data nor the delta of the one before it", async () => {
  const auth = [{ scheme: "super", credential: "super" }];
  const member = await new RecordedMember().withClients({ auth, deltas: true }, { deltas: true });
  for (const connection of [1, 2])
    await member.call(connection, { op: "subscribe", path: "/a", scope: "node" });
  const acl = [{ perms: ["write"], scheme: "world", id: "anyone" }];
  await member.call(1, { op: "create", path: "/a", acl, data: "x".repeat(5_000) });
  await member.call(1, { op: "set", path: "/a", data: `${"x".repeat(5_000)}secret` });
  expect(member.received(1).at(-2)).toMatchObject({ delta: { text: "secret" } });
  expect(member.received(2).at(-1)).toMatchObject({ change: "changed", denied: true });
  expect(JSON.stringify(member.received(2).slice(1))).not.toMatch(/secret|xxx/);
});

it.each([
  [{ op: "set", path: "/a" }, true],
  [{ op: "setAcl", path: "/a", acl: [{ perms: ["write"], scheme: "world", id: "anyone" }] }, false],
  [{ op: "auth", scheme: "digest", credential: "ann:pw" }, false],
])("[U5] [U7] after %j, a subscription below is resumed: %s", async (request, resumed) => {
  const member = await new RecordedMember().withClients({});
  const acl = [{ perms: ["write"], scheme: "world", id: "anyone" }];
  await member.call(1, { op: "create", path: "/a" });
  const { zxid: since } = await member.call(1, { op: "create", path: "/a/b", acl });
  await member.call(1, request);
  const reply = await member.call(1, { op: "subscribe", path: "/a/b", scope: "node", since });
  expect(reply).toMatchObject({ resumed });
});

it.each([
  { states: 1, units: 150_000, writes: 60, resets: 0 },
  { states: 8, units: 21_000, writes: 400, resets: 8 },
])(
  "[U6] $states long states arrive under heavy writes",
  { tags: "ci" },
  async ({ states, units, writes, resets }) => {
    const member = await withLargeFolder();
    member.member.submit(subscribing(states));
    for (let id = 100; id < 100 + writes; id++) {
      const data = `${id}`.repeat(units / 3);
      member.member.submit(asked(1, { id, ack: id - 20, op: "set", path: "/", data }));
      await new Promise(setImmediate);
    }
    expect(member.sent.filter((line) => line.includes('"reset":true')).length).toBe(resets);
  },
);
