/**
 * One connection never blocks the server for long. Each case once blocked it for seconds.
 *
 * The member itself measures its turns. The goal is 20 ms; `pnpm bench --strangers` shows the
 * current values.
 */
// @module-tag full

import { readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { EnsembleProcesses, figureIn, metric, scrape } from "../../support/ensemble.ts";
import { openIdentityFile, temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, type ServedHub, serve } from "../../support/processes.ts";
import { type Message, RawClient } from "../../support/raw-client.ts";
import { frame, upgraded } from "../../support/raw-socket.ts";

/** Milliseconds: five times the goal, and as much again for a garbage collection. */
const turnMsMax = 200;
/** Milliseconds without a garbage collection, for the shortest of some rounds. */
const workMsMax = 100;

let port: number;
let hub: ServedHub;
let witness: RawClient;

beforeAll(async () => {
  port = await freePort();
  hub = await serve(temporaryFolder("turns"), port, "--log-level", "error");
  witness = await RawClient.connect(`${hub.url}/v1`, {
    auth: [{ scheme: "digest", credential: "owner:secret" }],
    timeout: 120_000,
  });
});
afterAll(killAll);

const stranger = (): Promise<RawClient> => RawClient.connect(`${hub.url}/v1`, { timeout: 60_000 });

/**
 * In seconds. Each scrape returns the longest turn since the one before it, so all of them count.
 */
let longestSeconds = 0;

async function figure(name: string): Promise<number> {
  const text = await scrape(port);
  longestSeconds = Math.max(longestSeconds, figureIn(text, "copse_turn_max_seconds"));
  return figureIn(text, name);
}

/** Milliseconds that the member was ready and had no core, because other processes used them. */
function waitedMs(): number {
  const [, nanoseconds] = readFileSync(`/proc/${hub.process.child.pid}/schedstat`, "utf8").split(
    " ",
  );
  return Number(nanoseconds) / 1e6;
}

/** Less all time without a core, so that a busy machine makes no turn too long. */
async function longestTurn(work: () => Promise<void>): Promise<number> {
  await figure("copse_turn_max_seconds");
  longestSeconds = 0;
  const waited = waitedMs();
  await work();
  await figure("copse_turn_max_seconds");
  return longestSeconds * 1_000 - (waitedMs() - waited);
}

async function fill(top: string, count: number, members: Message = {}): Promise<void> {
  for (let at = 0; at < count; at += 2_000) {
    const ops = Array.from({ length: Math.min(2_000, count - at) }, (_, next) => ({
      op: "create",
      path: `${top}/${at + next}`,
      ...members,
    }));
    expect((await witness.ask({ op: "multi", ops }))["error"]).toBeUndefined();
  }
}

describe("a frame of many requests", () => {
  it("of subscriptions over 100 000 hidden znodes is handled in slices, and others are served in between", async () => {
    const acl = [{ perms: ["read", "create", "delete", "admin"], scheme: "auth", id: "" }];
    await witness.ask({ op: "create", path: "/hidden", acl });
    await fill("/hidden", 100_000, { acl });
    const client = await stranger();
    const longest = await longestTurn(async () => {
      const ids = client.sendAll(
        Array.from({ length: 400 }, (_, at) =>
          at % 2 === 0
            ? { op: "subscribe", path: "/hidden", scope: "tree" }
            : { op: "unsubscribe", sub: 1 },
        ),
      );
      for (let asked = 0; asked < 20; asked++)
        expect(await witness.ask({ op: "exists", path: "/hidden" })).toHaveProperty("stat");
      await client.reply(ids.at(-1)!);
    });
    expect(longest).toBeLessThan(turnMsMax);
    await client.cut();
  });

  it("of reads and lists lets other clients in between", async () => {
    await witness.ask({ op: "create", path: "/locks" });
    await fill("/locks", 20_000, { ephemeral: true });
    for (let at = 0; at < 20_000; at += 2_000) {
      const ops = Array.from({ length: 2_000 }, () => ({
        op: "create",
        path: "/locks/lock-",
        ephemeral: true,
        sequential: true,
      }));
      await witness.ask({ op: "multi", ops });
    }
    const client = await stranger();
    const longest = await longestTurn(async () => {
      for (const request of [
        { op: "queues" },
        { op: "children", path: "/locks", stats: true, limit: 100 },
        { op: "search", path: "/", contains: "no such" },
      ]) {
        const ids = client.sendAll(Array.from({ length: 500 }, () => request));
        await witness.ask({ op: "exists", path: "/" });
        await client.reply(ids.at(-1)!);
        client.received.length = 0;
      }
      const own = witness.sendAll(
        Array.from({ length: 200 }, () => ({ op: "ephemerals", limit: 1_000 })),
      );
      await witness.reply(own.at(-1)!);
    });
    expect(longest).toBeLessThan(turnMsMax);
    expect((await client.ask({ op: "queues" }))["queues"]).toMatchObject([
      { path: "/locks", size: 20_000 },
    ]);
    await client.cut();
  });
});

describe("a multi of 10 000 sets", () => {
  it("is read, applied and answered in separate turns, after the events of its changes", async () => {
    const client = await stranger();
    for (const path of ["/batch", "/other"]) {
      await witness.ask({ op: "create", path });
      await client.ask({ op: "get", path, watch: true });
    }
    const changed = (path: string): Promise<Message> =>
      client.until((message) => message["event"] === "changed" && message["path"] === path);
    const ops = Array.from({ length: 10_000 }, (_, at) => ({
      op: "set",
      path: "/batch",
      data: `${at}`.padEnd(40),
    }));
    const longest = await longestTurn(async () => {
      const asked = client.ask({ op: "multi", ops });
      const own = await changed("/batch");
      await witness.ask({ op: "set", path: "/other", data: "next" });
      const reply = await asked;
      const later = await changed("/other");
      const { zxid, results } = reply as unknown as {
        zxid: number;
        results: { stat: { version: number; mzxid: number } }[];
      };
      expect(results.map(({ stat }) => stat.version)).toEqual(ops.map((_, at) => at + 1));
      expect(results.every(({ stat }) => stat.mzxid === zxid)).toBe(true);
      const order = [own, reply, later].map((message) => client.received.indexOf(message));
      expect(order).toEqual(order.toSorted((a, b) => a - b));
    });
    expect(longest).toBeLessThan(turnMsMax);
    await client.cut();
  });
});

describe("a list of 60 000 children", () => {
  it("is written in slices, with the state of its request, and others go before it", async () => {
    await witness.ask({ op: "create", path: "/long" });
    await fill("/long", 60_000);
    const clients = await Promise.all(Array.from({ length: 10 }, stranger));
    const longest = await longestTurn(async () => {
      const lists = clients.flatMap((client) =>
        Array.from({ length: 3 }, () => client.ask({ op: "children", path: "/long" })),
      );
      const stats = clients.map((client) =>
        client.ask({ op: "children", path: "/long", stats: true, limit: 10_000 }),
      );
      await witness.ask({ op: "delete", path: "/long/7" });
      for (const list of await Promise.all(lists)) {
        const names = list["children"] as string[];
        const { numChildren } = list["stat"] as { numChildren: number };
        expect(names).toHaveLength(numChildren);
        expect(new Set(names).size).toBe(numChildren);
      }
      for (const page of await Promise.all(stats))
        expect(page).toMatchObject({ more: true, stat: { numChildren: expect.any(Number) } });
    });
    expect(longest).toBeLessThan(turnMsMax);
    for (const client of clients) await client.cut();
  });

  it("waits while many others are written, and never shows a change before its event", async () => {
    const changed = Array.from({ length: 12 }, (_, at) => `${at + 100}`);
    const clients = await Promise.all(Array.from({ length: 24 }, stranger));
    for (const client of clients)
      for (const name of changed)
        await client.ask({ op: "exists", path: `/long/${name}`, watch: true });
    const lists = clients.map((client) => client.ask({ op: "children", path: "/long" }));
    for (const name of changed) await witness.ask({ op: "delete", path: `/long/${name}` });
    for (const [at, client] of clients.entries()) {
      const list = await lists[at]!;
      const names = new Set(list["children"] as string[]);
      await client.ask({ op: "exists", path: "/", sync: true });
      const listed = client.received.indexOf(list);
      for (const name of changed) {
        const told = client.received.findIndex(({ path }) => path === `/long/${name}`);
        expect(told).not.toBe(-1);
        expect(told < listed, `${name} of ${at}`).toBe(!names.has(name));
      }
      await client.cut();
    }
  });
});

describe("long replies", () => {
  it("are sent in pieces, with others in between", async () => {
    await witness.ask({ op: "create", path: "/names" });
    const name = (at: number): string => `${at}-${"n".repeat(250)}`;
    for (let at = 0; at < 40_000; at += 1_000) {
      const ops = Array.from({ length: 1_000 }, (_, next) => ({
        op: "create",
        path: `/names/${name(at + next)}`,
      }));
      await witness.ask({ op: "multi", ops });
    }
    await witness.ask({ op: "create", path: "/value", data: "v".repeat(60_000) });
    const clients = await Promise.all(Array.from({ length: 12 }, stranger));
    const longest = await longestTurn(async () => {
      const lists = clients.map((client) => client.ask({ op: "children", path: "/names" }));
      for (const list of await Promise.all(lists)) expect(list["children"]).toHaveLength(40_000);
      const gets = clients.map(async (client) => {
        const ids = client.sendAll(
          Array.from({ length: 100 }, () => ({ op: "get", path: "/value" })),
        );
        await client.reply(ids.at(-1)!);
      });
      await Promise.all(gets);
    });
    expect(longest).toBeLessThan(turnMsMax);
    await witness.ask({ op: "delete", path: "/names", recursive: true });
    for (const client of clients) await client.cut();
  });
});

describe("an ACL of 100 networks", () => {
  it("is parsed once, not at each check", async () => {
    const acl = [
      ...Array.from({ length: 98 }, (_, at) => ({
        perms: ["read"],
        scheme: "ip",
        id: `2001:db8:${at.toString(16)}::/48`,
      })),
      { perms: ["read"], scheme: "ip", id: "127.0.0.1/32" },
    ];
    await witness.ask({ op: "create", path: "/networks", acl });
    const client = await stranger();
    const longest = await longestTurn(async () => {
      const { results } = await client.ask({
        op: "read",
        ops: Array.from({ length: 10_000 }, () => ({ op: "exists", path: "/networks" })),
      });
      expect(results).toHaveLength(10_000);
      expect((results as Message[])[9_999]).toHaveProperty("stat");
    });
    expect(longest).toBeLessThan(turnMsMax);
    await client.cut();
  });
});

describe("deep paths", () => {
  it("have a limit, and cost only the znodes on their way", async () => {
    const client = await stranger();
    expect(
      (await client.ask({ op: "create", path: "/x".repeat(257), parents: true }))["error"],
    ).toMatchObject({ code: "BAD_ARGUMENTS" });
    const deep = `/deep${"/x".repeat(250)}`;
    expect(
      (await client.ask({ op: "create", path: deep, parents: true }))["error"],
    ).toBeUndefined();
    await client.ask({ op: "create", path: "/copse/quota", parents: true });
    await client.ask({ op: "create", path: "/copse/quota/deep", data: '{"count":1000000}' });
    const follower = await stranger();
    await follower.ask({ op: "addWatch", path: "/", mode: "recursive" });
    await follower.ask({ op: "subscribe", path: "/deep", scope: "tree", data: false });
    const longest = await longestTurn(async () => {
      const ops = Array.from({ length: 3_000 }, (_, at) => ({
        op: "create",
        path: `${deep}/${at}`,
      }));
      expect((await client.ask({ op: "multi", ops }))["error"]).toBeUndefined();
    });
    // A txn near its limit runs in one piece, which once took 15 s.
    expect(longest).toBeLessThan(5 * turnMsMax);
    await follower.cut();
    await client.cut();
  });
});

describe("large writes, sent together", () => {
  it("are applied in separate turns", async () => {
    const client = await stranger();
    await witness.ask({ op: "create", path: "/paths" });
    const tops = Array.from({ length: 400 }, (_, at) => `/paths/${at}`);
    const creates = tops.map((top) => ({
      op: "create",
      path: `${top}${"/x".repeat(240)}`,
      parents: true,
    }));
    const deletes = tops.map((path) => ({ op: "delete", path, recursive: true }));
    for (const writes of [creates, deletes]) {
      const longest = await longestTurn(async () => {
        const ids = client.sendAll(writes);
        expect(await client.reply(ids.at(-1)!)).not.toHaveProperty("error");
      });
      expect(longest).toBeLessThan(turnMsMax);
    }
    await client.cut();
  });
});

describe("slow readers with many subscriptions", () => {
  it("keep no old state in memory, and slow down no writes", async () => {
    await witness.ask({ op: "create", path: "/many", data: "" });
    await fill("/many", 2_000, { data: "x".repeat(600) });
    const sockets = await Promise.all(
      Array.from({ length: 60 }, async () => {
        const socket = await upgraded(port);
        socket.on("error", () => {});
        socket.pause();
        socket.write(frame(1, Buffer.from('{"id":1,"op":"connect","readOnly":true}')));
        const asked = Array.from({ length: 30 }, (_, at) => ({
          id: at + 2,
          op: "subscribe",
          path: "/many",
          scope: "tree",
        }));
        socket.write(frame(1, Buffer.from(JSON.stringify(asked))));
        return socket;
      }),
    );
    await expect.poll(() => figure("copse_subscriptions")).toBeGreaterThanOrEqual(60);
    const longest = await longestTurn(async () => {
      for (let round = 0; round < 3; round++) {
        const ops = Array.from({ length: 2_000 }, (_, at) => ({
          op: "set",
          path: `/many/${at}`,
          data: `${round}`.repeat(600),
        }));
        expect((await witness.ask({ op: "multi", ops }))["error"]).toBeUndefined();
      }
    });
    // One txn of 2 000 sets, which once took 20 s.
    expect(longest).toBeLessThan(turnMsMax);
    expect(await figure("copse_aside_bytes")).toBeLessThan(80_000_000);
    for (const socket of sockets) socket.destroy();
    await expect.poll(() => figure("copse_aside_bytes")).toBe(0);
  });
});

describe("subscriptions", () => {
  it("[C9] to trees are limited to 1 000 per connection, because one change may affect all", async () => {
    const client = await stranger();
    await witness.ask({ op: "create", path: "/alike/other", parents: true });
    const subscribe = { op: "subscribe", path: "/alike", scope: "tree" };
    const other = { ...subscribe, path: "/alike/other" };
    const asked = Array.from({ length: 1_001 }, (_, at) => (at % 2 === 0 ? subscribe : other));
    const replies = await Promise.all(asked.map((message) => client.ask(message)));
    expect(replies.filter(({ error }) => error === undefined)).toHaveLength(1_000);
    expect(replies.at(-1)).toMatchObject({ error: { code: "QUOTA_EXCEEDED", path: "/alike" } });
    const longest = await longestTurn(async () => {
      for (let at = 0; at < 50; at++) await witness.ask({ op: "set", path: "/alike/other" });
    });
    expect(longest).toBeLessThan(turnMsMax);
    expect(await client.ask({ ...subscribe, scope: "node" })).not.toHaveProperty("error");
    await client.ask({ op: "unsubscribe", sub: 1 });
    expect(await client.ask(subscribe)).toMatchObject({ sub: 1 });
    await client.cut();
  });
});

describe("a value of a mebibyte", () => {
  const bytes = 1_048_576;
  const zeros = Buffer.alloc(bytes);
  const path = "/value/large";
  const read = { op: "read", ops: Array.from({ length: 15 }, () => ({ op: "get", path })) };

  it.each([
    {
      name: "text",
      data: "text".repeat(bytes / 4),
      sent: { data: "text".repeat(bytes / 4) },
    },
    {
      name: "text in base64",
      data: "text".repeat(bytes / 4),
      sent: { data64: Buffer.alloc(bytes, "text").toString("base64") },
    },
    {
      name: "zeros, which JSON writes six times as long",
      data: zeros.toString(),
      sent: { data64: zeros.toString("base64") },
    },
  ])("is written, read and followed in short turns: $name", async ({ data, sent }) => {
    const client = await stranger();
    const follower = await stranger();
    await witness.ask({ op: "create", path, parents: true });
    await follower.ask({ op: "subscribe", path, scope: "node", data: true });
    // The shortest of some rounds, because Node compiles the code during the first ones.
    const least = async (work: () => Promise<void>): Promise<number> => {
      const longest: number[] = [];
      for (let round = 0; round < 5; round++)
        // The figures are updated ten times a second.
        longest.push(await longestTurn(() => work().then(() => pause(200))));
      return Math.min(...longest);
    };
    const set = await least(async () => {
      const { zxid } = await client.ask({
        op: "set",
        path,
        data,
        ...sent,
        ...("data64" in sent ? { data: undefined } : {}),
      });
      const change = await follower.until((message) => message["zxid"] === zxid);
      expect(change["data"] === data).toBe(true);
    });
    const got = await least(async () => {
      expect((await client.ask({ op: "get", path }))["data"] === data).toBe(true);
    });
    const many = await least(async () => {
      const { results, error } = await client.ask(read);
      const isAll = (results as Message[] | undefined)?.every((result) => result["data"] === data);
      // Fifteen values with six bytes per character exceed a frame.
      expect(isAll ?? (error as Message)["code"]).toBe(
        data === zeros.toString() ? "TOO_LARGE" : true,
      );
    });
    for (const turn of [set, got, many]) expect(turn).toBeLessThan(workMsMax);
    await witness.ask({ op: "delete", path });
    await client.cut();
    await follower.cut();
  });
});

describe("a closed connection's watches", () => {
  it("are removed in slices", async () => {
    const client = await stranger();
    for (let at = 0; at < 100_000; at += 500) {
      client.sendAll(
        Array.from({ length: 500 }, (_, next) => ({
          op: "exists",
          path: `/w/${at + next}`,
          watch: true,
        })),
      );
      await client.ask({ op: "exists", path: "/" });
      client.received.length = 0;
    }
    await expect.poll(() => figure("copse_watches")).toBe(100_000);
    const longest = await longestTurn(async () => {
      await client.cut();
      await expect.poll(() => figure("copse_watches")).toBe(0);
    });
    expect(longest).toBeLessThan(turnMsMax);
  });
});

describe("clients without an identity", () => {
  it("have hundreds of subscriptions per connection, if the hub is open to strangers", async () => {
    const own = await freePort();
    const outside = await serve(
      temporaryFolder("subscriptions"),
      own,
      "--log-level",
      "error",
      "--identity",
      openIdentityFile(),
      "--origin",
      "https://app.example.com",
      ...EnsembleProcesses.config({}),
    );
    const client = await RawClient.connect(`${outside.url}/v1`);
    const ids = client.sendAll(
      Array.from({ length: 501 }, () => ({ op: "subscribe", path: "/", scope: "node" })),
    );
    expect((await client.reply(ids[499]!))["error"]).toBeUndefined();
    expect((await client.reply(ids[500]!))["error"]).toMatchObject({ code: "QUOTA_EXCEEDED" });
    expect(await metric(own, 'copse_over_budget_total{budget="subscriptionsAnonymous"}')).toBe(1);
  });
});

describe("restored watches", () => {
  it("[W6] can be thousands in one request, or deep, in short turns", async () => {
    const client = await stranger();
    const asked = [
      { persistent: Array.from({ length: 10_000 }, (_, at) => `/restored/${at}`) },
      // Each of these gets an event, because its znode is missing.
      { data: Array.from({ length: 5_000 }, (_, at) => `/restored/${at}`) },
      { recursive: Array.from({ length: 1_500 }, (_, at) => `/${at}${"/a".repeat(254)}`) },
    ];
    const longest: number[] = [];
    for (const paths of asked) {
      longest.push(
        await longestTurn(async () => {
          expect(await client.ask({ op: "restoreWatches", since: 0, ...paths })).not.toHaveProperty(
            "error",
          );
        }),
      );
    }
    for (const turn of longest) expect(turn).toBeLessThan(turnMsMax);
    await client.cut();
  });
});

describe("a txn of very many events", () => {
  it("[W7] costs its changes plus its watchers, not their product: persistent watches get one resync", async () => {
    await witness.ask({ op: "create", path: "/crowd", parents: true });
    const watchers = await Promise.all(
      Array.from({ length: 300 }, () => RawClient.connect(`${hub.url}/v1`, { readOnly: true })),
    );
    for (const watcher of watchers)
      expect(
        (await watcher.ask({ op: "addWatch", path: "/crowd", mode: "recursive" }))["error"],
      ).toBeUndefined();
    const [first, second] = watchers as [RawClient, RawClient];
    await second.ask({ op: "addWatch", path: "/crowd", mode: "persistent" });
    await first.ask({ op: "get", path: "/crowd", watch: true });
    const ops = Array.from({ length: 10_000 }, (_, at) => ({
      op: "set",
      path: "/crowd",
      data: String(at),
    }));
    const longest = await longestTurn(async () => {
      const { zxid, error } = await witness.ask({ op: "multi", ops });
      expect(error).toBeUndefined();
      const resync = { event: "resync", path: "/crowd", zxid };
      for (const watcher of watchers)
        expect(await watcher.until(({ event }) => event === "resync")).toEqual(resync);
      for (const watcher of watchers) await watcher.ask({ op: "get", path: "/crowd" });
      expect(first.events).toEqual([{ event: "changed", path: "/crowd", zxid }, resync]);
      expect(second.events).toEqual([resync]);
    });
    expect(longest).toBeLessThan(2 * turnMsMax);
    await witness.ask({ op: "set", path: "/crowd", data: "next" });
    expect(await second.until(({ event }) => event === "changed")).toMatchObject({
      path: "/crowd",
    });
    for (const watcher of watchers) await watcher.cut();
  });
});
