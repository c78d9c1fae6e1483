/** The reader's parts under orders of events that a simulated hub does not produce. */

import { afterEach, expect, it, vi } from "vitest";
import { readAnswer } from "../src/reader/answers.ts";
import { claimPreload, isPreloadOutdated } from "../src/reader/browser-cache.ts";
import { FollowedZnode } from "../src/reader/followed.ts";
import { ReaderLink } from "../src/reader/link.ts";
import { ZnodePoll } from "../src/reader/poll.ts";
import { RequestPool } from "../src/reader/request-pool.ts";
import { ReaderStatus } from "../src/reader/status.ts";
import { LinkSubscription } from "../src/reader/subscription.ts";
import type { ClientPorts } from "../src/transport/transport.ts";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const ignore = (): void => {};
const versionOf = (mzxid: number) => ({ stat: { mzxid, mtime: mzxid } as never, data: `${mzxid}` });

function portsWith(more: Partial<ClientPorts>) {
  const timers = new Set<{ ms: number; run: () => void }>();
  const after = (ms: number, run: () => void) => {
    const timer = { ms, run };
    timers.add(timer);
    return () => void timers.delete(timer);
  };
  return { timers, ports: { now: () => 0, random: () => 0, after, ...more } as ClientPorts };
}

it.each([
  [200, "text/html"],
  [502, "text/plain"],
])("an answer %i of %s is no value, even with a hub's tag", async (status, type) => {
  const headers = { etag: '"7-abcdefgh"', "content-type": type };
  await expect(readAnswer(new Response("Log in", { status, headers }), ignore)).rejects.toThrow(
    "unexpected answer",
  );
});

it("a preload answers one request, and one without timings is not outdated", () => {
  const href = "http://127.0.0.1/preloaded";
  vi.stubGlobal("document", { querySelectorAll: () => [{ href }] });
  vi.spyOn(performance, "getEntriesByName").mockReturnValue([
    { requestStart: 0, transferSize: 0 } as never,
  ]);
  expect([claimPreload(href), claimPreload(href), isPreloadOutdated(href)]).toEqual([
    true,
    false,
    false,
  ]);
});

it("an older cached version does not replace the hub's", () => {
  const znode = new FollowedZnode("/a", portsWith({}).ports);
  znode.show(versionOf(7));
  znode.assume(versionOf(6));
  expect([znode.held?.data, znode.access]).toEqual(["7", "granted"]);
});

it("a link is probed once at a time, and a late message starts no timer after its close", () => {
  const sent: string[] = [];
  let socket!: Parameters<ClientPorts["transport"]>[1];
  const { ports, timers } = portsWith({
    transport: (_url, events) => {
      socket = events;
      return { send: (text) => void sent.push(JSON.parse(text).op), close: ignore };
    },
  });
  const link = new ReaderLink("", ports, { opened: ignore, heard: ignore, lost: ignore });
  socket.opened();
  socket.received('{"id":1}');
  link.probe();
  link.probe();
  link.close();
  socket.received('{"event":"alive"}');
  expect([sent, timers.size]).toEqual([["connect", "ping"], 0]);
});

it.each([false, true])(
  "after news, a poll asks again at once, unless a listener stops it: %s",
  async (stops) => {
    const { ports, timers } = portsWith({
      // Like React Native's, it has no stream.
      fetch: async (url) => {
        const body = JSON.stringify({ ...versionOf(8), after: url.split("=")[1], cursor: "next" });
        return {
          headers: new Headers({ "copse-cursor": "next" }),
          text: async () => body,
        } as Response;
      },
    });
    const znode = new FollowedZnode("/a", ports);
    znode.show(versionOf(7));
    znode.endFirstGet();
    const host = {
      endpoints: ["ws://127.0.0.1/v1"],
      ports,
      pool: new RequestPool(),
      polled: ignore,
    };
    const poll = new ZnodePoll(znode, host, 0);
    znode.observers.add({ state: () => stops && poll.stop(), changes: ignore, failed: ignore });
    await new Promise(setImmediate);
    expect([znode.held?.data, [...timers].map(({ ms }) => ms)]).toEqual(["8", stops ? [] : [0]]);
  },
);

it("a closed reader stays closed", () => {
  const status = new ReaderStatus("");
  status.enter("closed");
  status.fail("", "late", 0);
  expect(status.get().state).toBe("closed");
});

function subscribed() {
  const znode = new FollowedZnode("/a", portsWith({}).ports);
  znode.show(versionOf(7));
  const link = { subscriptions: new Map(), send: vi.fn() };
  const onRefused = vi.fn();
  const subscription = new LinkSubscription(znode, link as never, onRefused);
  return { znode, link, onRefused, subscription, reply: link.send.mock.lastCall![1] };
}

it("a subscription that was stopped before its reply unsubscribes, and shows nothing", () => {
  const { znode, link, subscription, reply } = subscribed();
  subscription.stop();
  reply({ sub: 1, nodes: [versionOf(8)] });
  expect([link.send.mock.lastCall, znode.held?.data]).toEqual([
    [{ op: "unsubscribe", sub: 1 }],
    "7",
  ]);
});

it("a refused subscription leaves its znode to HTTP", () => {
  const { onRefused, reply } = subscribed();
  reply({ error: { code: "QUOTA_EXCEEDED" } });
  expect(onRefused).toHaveBeenCalledOnce();
});

it("neither an incomplete state nor a delta of another version is shown", () => {
  const { znode, link, reply } = subscribed();
  reply({ sub: 1, nodes: [], more: true, zxid: 9 });
  const change = {
    change: "changed",
    stat: versionOf(9).stat,
    delta: { of: 8, from: 0, to: 1, text: "9" },
  };
  expect(() => link.subscriptions.get(1)(change)).toThrow("unexpected delta");
  expect(znode.held?.data).toBe("7");
});

async function pollOnce(response: Response, stops = false) {
  const { ports, timers } = portsWith({ fetch: async () => response });
  const znode = new FollowedZnode("/a", ports);
  const host = { endpoints: ["ws://127.0.0.1/v1"], ports, pool: new RequestPool(), polled: ignore };
  const poll = new ZnodePoll(znode, host, 0);
  if (stops) poll.stop();
  await new Promise(setImmediate);
  return { access: znode.access, timers: timers.size, isDownloading: poll.isDownloading };
}

it.each([
  ['{"error":{"code":"NO_AUTH"}}', "denied"],
  ["Log in to the proxy", "unknown"],
])("after a 401 with %s, access is %s, and the poll tries again", async (body, access) => {
  expect(await pollOnce(new Response(body, { status: 401 }))).toMatchObject({ access, timers: 1 });
});

it("an answer that arrives after the poll has stopped starts no timer", async () => {
  expect(await pollOnce(new Response("late"), true)).toMatchObject({
    timers: 0,
    isDownloading: false,
  });
});
