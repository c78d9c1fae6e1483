/** The requests of readers: cursors, shared caches and kept answers. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import type { ServerConfig } from "@copse/server";
import { describe, expect, it, onTestFinished } from "vitest";
import { AddressTurns } from "../../packages/server/src/clients/over-http/address-turns.ts";
import { FinishedReads } from "../../packages/server/src/clients/over-http/finished-reads.ts";
import { systemRequestClock } from "../../packages/server/src/clients/over-http/ports.ts";
import type { ZnodeCall } from "../../packages/server/src/clients/over-http/znode-call.ts";
import { nativeUws, startHub, temporaryFolder } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { transports } from "../support/transports.ts";
import { asSuper, forVisitors } from "../support/visitors.ts";

it("[N11] keeps at most 16 MiB of answers", () => {
  const reads = new FinishedReads(systemRequestClock);
  const read = { headers: {}, body: Buffer.alloc(1_048_576) };
  const calls = Array.from({ length: 40 }, (_, at) => ({ path: `/${at}` }) as ZnodeCall);
  for (const call of calls) reads.findOrMake(call, null, () => read);
  expect(calls.filter((call) => reads.find(call, null)).length).toBeLessThanOrEqual(16);
});

it("[N11] addresses take turns, and each request gets one", async () => {
  const turns = new AddressTurns(systemRequestClock);
  const order: string[] = [];
  const ask = async (address: string): Promise<void> => {
    await turns.enter(address);
    order.push(address);
  };
  // All of these are one network.
  const busy = Array.from({ length: 500 }, (_, at) => `2001:db8::${at + 1}`);
  await Promise.all([...busy, ...Array(20).fill("192.0.2.1")].map(ask));
  expect(order.indexOf("192.0.2.1")).toBe(8);
  expect(order.lastIndexOf("192.0.2.1")).toBeLessThan(48);
  expect(order.filter((address) => busy.includes(address))).toEqual(busy);
});

it("[N11] addresses still take turns after a full queue has emptied", async () => {
  const turns = new AddressTurns(systemRequestClock);
  const burst = (length: number) => Array.from({ length }, () => turns.enter("192.0.2.1"));
  await Promise.all(burst(20_000));
  expect(burst(20).at(-1)).toBeInstanceOf(Promise);
});

describe.each(transports)("by %s", (transport) => {
  async function start(settings: Partial<ServerConfig> = {}) {
    const uws = transport === "uws" ? await nativeUws() : null;
    const hub = await startHub({ ...forVisitors, uws, ...settings });
    const admin = await connect(hub.url, asSuper);
    onTestFinished(() => admin.close().then(hub.destroy));
    await admin.create("/a", "one");
    const get = (path: string, headers = {}) =>
      fetch(`http://127.0.0.1:${hub.port}/v1/znodes${path}`, { headers });
    const after = async (cursor: string) => (await get(`/a?after=${cursor}`)).json();
    return { hub, admin, get, after };
  }
  const slotOf = (cursor: string): number => Number(cursor.split(".")[1]);
  const inSlot = (cursor: string, slot: number): string => cursor.replace(/\d+$/, `${slot}`);

  it("[N9] a cursor waits for a change, a deletion or a creation, and never repeats", async () => {
    const { hub, admin, after } = await start();
    const first = await after("");
    expect(first).toMatchObject({ after: "", data: "one", stat: await admin.exists("/a") });
    // The present slot may end at any moment.
    const cursors = [inSlot(first.cursor, slotOf(first.cursor) + 2)];
    for (const text of ["two", undefined, "three", undefined]) {
      const answer = after(cursors.at(-1)!);
      await expect.poll(() => hub.member.figures.watches).toBe(2);
      await (text ? admin.update("/a", () => text) : admin.delete("/a"));
      const { data, stat, cursor } = await answer;
      expect([data, stat === null]).toEqual([text, !text]);
      cursors.push(cursor);
    }
    expect(new Set(cursors).size).toBe(5);
  });

  it("[N9] a past slot gets no data again, and a foreign cursor the present data", async () => {
    const { get, after } = await start();
    const { cursor } = await after("");
    const same = await after(inSlot(cursor, 0));
    expect([same.unchanged, same.data]).toEqual([true, undefined]);
    const restored = await after(`99999-abc.${slotOf(cursor)}`);
    expect(restored.data).toBe("one");
    expect(slotOf(restored.cursor)).toBeGreaterThan(slotOf(cursor));
    expect((await get("/a?after=")).headers.get("cache-control")).toBe("private, no-cache");
  });

  it("[N9] a value that is no cursor is ignored, and its answer is not shared", async () => {
    const { get } = await start({ sharedCacheMs: 1_000 });
    const texts = ["1767027600000", "0.5", "2026-12-29T17:00", "junk", "%0d%0aX:%20y"];
    for (const text of [...texts, "1&after=2", "&after=2"]) {
      const answer = await get(`/a?after=${text}`);
      expect([answer.status, await answer.text()]).toEqual([200, "one"]);
      expect(answer.headers.get("copse-cursor")).toBeNull();
      expect(answer.headers.get("cache-control")).toBe("private, no-cache");
      expect((await get(`/none?after=${text}`)).status).toBe(404);
    }
  });

  it("[N10] only what everyone may read is public", async () => {
    const { admin, get } = await start({ sharedCacheMs: 1_500 });
    await admin.create("/office", "x", {
      acl: [{ scheme: "ip", id: "127.0.0.1", perms: ["read"] }],
    });
    const [shared, own] = ["public, max-age=2", "private, no-cache"];
    const cases = [
      ["/a?after=", {}, `${shared}, stale-if-error=86400`],
      ["/none?after=1-a.0", {}, shared],
      ["/a", {}, own],
      ["/office?after=", {}, own],
      ["/copse/config?after=", {}, own],
      ["/a?after=", { Authorization: `Basic ${btoa("ann:secret")}` }, own],
    ] as const;
    for (const [path, sent, wanted] of [...cases, ...cases]) {
      const { status, headers } = await get(path, sent);
      expect([path, status, headers.get("cache-control")]).toEqual([path, 200, wanted]);
    }
  });

  it.each(["/a", "/a?after="])(
    "[N11] %s is kept for 500 pages, until data or rights change",
    { tags: "ci" },
    async (path) => {
      const { admin, get } = await start({ handshakes: { perSecond: 1, burst: 20 } });
      for (let page = 0; page < 500; page++)
        expect(await (await get(path)).text()).toContain("one");
      await admin.set("/a", "two");
      expect(await (await get(path)).text()).toContain("two");
      await admin.update("/copse/rules", () => '{"version":1,"otherwise":"deny","rules":[]}');
      expect((await get(path)).status).toBe(401);
      await admin.delete("/copse/rules");
      const Authorization = `Basic ${btoa("ann:secret")}`;
      await admin.auth({ scheme: "digest", credential: "ann:secret" });
      await admin.setAcl("/a", [{ scheme: "auth", id: "", perms: ["read"] }]);
      expect((await get(path, { Authorization })).status).toBe(200);
      const { status, headers } = await get(path);
      expect([status, headers.get("www-authenticate")!.includes("Basic")]).toEqual([
        401,
        path === "/a",
      ]);
    },
  );

  it("[N11] kept answers go on after 64 MiB have been sent", { tags: "ci" }, async () => {
    const { admin, get } = await start({ handshakes: { perSecond: 0.01, burst: 6 } });
    await admin.set("/a", "x".repeat(1_000_000));
    for (let page = 0; page < 80; page++) {
      const answer = await get("/a", { "Accept-Encoding": "identity" });
      expect((await answer.arrayBuffer()).byteLength, `page ${page}`).toBe(1_000_000);
    }
  });

  it("[N11] an office of 500 pages gets all its answers at one time", {
    tags: "ci",
  }, async () => {
    const { get } = await start();
    await get("/a");
    const texts = Array.from({ length: 500 }, async () => (await get("/a")).text());
    expect(await Promise.all(texts)).toEqual(Array(500).fill("one"));
  });

  it("[N11] a hub that admits no visitors gives them no kept answer", async () => {
    const issuer = await Issuer.start();
    onTestFinished(() => issuer.stop());
    const identityFile = join(temporaryFolder("kept"), "identity.json");
    writeFileSync(identityFile, JSON.stringify({ issuers: [issuer.settings()] }));
    const { get } = await start({ anonymous: "deny", identityFile });
    expect((await get("/a", { Authorization: `Bearer ${await issuer.token()}` })).status).toBe(200);
    expect((await get("/a")).status).toBe(401);
  });

  it("[N11] a development hub gives no kept answer to a forwarded client", async () => {
    const hub = await startHub({ uws: transport === "uws" ? await nativeUws() : null });
    onTestFinished(hub.destroy);
    const url = `http://127.0.0.1:${hub.port}/v1/znodes/a?after=`;
    expect((await fetch(url)).status).toBe(200);
    expect((await fetch(url, { headers: { "X-Forwarded-For": "192.0.2.1" } })).status).toBe(401);
  });

  it("[C2] a wildcard in an origin matches one leftmost label", async () => {
    const { get } = await start({ origins: ["https://*.Preview.example.com/"] });
    expect((await get("/a", { Origin: "https://pr-7.preview.example.com" })).status).toBe(200);
    for (const Origin of [
      ...["", "a.b.", "*.", ".", "evil"].map((start) => `https://${start}preview.example.com`),
      ...[":444", ".example.org"].map((end) => `https://a.preview.example.com${end}`),
      "http://a.preview.example.com",
      "https://example.com",
    ])
      expect([Origin, (await get("/a", { Origin })).status]).toEqual([Origin, 403]);
  });
});

it("[N11] the first eight requests of an address don't wait for a turn", async () => {
  const turns = new AddressTurns(systemRequestClock);
  const waits = Array.from({ length: 9 }, () => turns.enter("192.0.2.1"));
  expect(waits.findIndex((wait) => wait !== null)).toBe(8);
  await waits[8];
});

it.each([
  ["follow", true],
  ["deny", undefined],
] as const)(
  "[P7] with anonymous %s, explain says of an open znode that public is %s",
  async (anonymous, expected) => {
    const hub = await startHub({ ...forVisitors, anonymous });
    const admin = await connect(hub.url, asSuper);
    onTestFinished(() => admin.close().then(hub.destroy));
    await admin.create("/open");
    expect((await admin.explain("/open", "read")).public).toBe(expected);
  },
);
