/**
 * A hub limits the memory of each client and address. Each case once used gigabytes, or stopped the
 * process.
 *
 * The hub has a small heap, which uncounted memory would exhaust.
 */
// @module-tag ci

import { once } from "node:events";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { EnsembleProcesses, metric } from "../../support/ensemble.ts";
import { killAll, serve } from "../../support/processes.ts";
import { type Message, RawClient } from "../../support/raw-client.ts";
import { frame, upgraded } from "../../support/raw-socket.ts";
import { transports } from "../../support/transports.ts";
import { expectServed, heapMiB, MiB, small } from "../small-hub.ts";

afterEach(killAll);

/**
 * The reason for the refusal. `ws` also counts incomplete frames, and may close the connection
 * earlier.
 */
function refusalOf(client: RawClient, id: number): Promise<unknown> {
  return client.reply(id).then(
    ({ error }) => error?.code as unknown,
    async () => (await client.closed).code,
  );
}

describe("requests after a connect that waits", () => {
  it("count with their received size, and close the connection past its limit", {
    tags: "full",
  }, async () => {
    // As objects, they would take twice the heap.
    const world = await small({ limits: { receivedBytes: 16 * MiB } });
    const padding = "[".repeat(20).concat("]".repeat(20)).concat(",").repeat(6_000).slice(0, -1);
    for (let at = 0; at < 2; at++) {
      const client = await RawClient.open(`${world.hub.url}/v1`);
      client.send({ id: 1, op: "connect", timeout: 120_000, lastZxid: Number.MAX_SAFE_INTEGER });
      for (let id = 2; id < 200 && client.socket.readyState === 1; id++)
        client.sendText(`{"id":${id},"op":"get","path":"/","x":[${padding}]}`);
      expect((await client.closed).code).toBe(4429);
    }
    expect(await world.memory()).toBeLessThan(heapMiB * 2);
    await expectServed(world);
  });

  it("[C13] [C14] have a limit over all connections: large requests get an error, small ones don't", async () => {
    const world = await small({ budgets: { receivedBytes: 20 * MiB } });
    const held: RawClient[] = [];
    for (let at = 0; at < 12; at++) {
      const client = await RawClient.connect(`${world.hub.url}/v1`, { readOnly: true });
      client.send({
        id: 10,
        op: "get",
        path: "/",
        atLeast: Number.MAX_SAFE_INTEGER,
        padding: "x".repeat(2 * MiB - 1_000),
      });
      held.push(client);
    }
    expect(["THROTTLED", 4429]).toContain(await refusalOf(held.at(-1)!, 10));
    expect(await metric(world.port, "copse_received_bytes")).toBeLessThan(24 * MiB);
    const other = await RawClient.connect(`${world.hub.url}/v1`);
    other.send({ id: 20, op: "set", path: "/witness", data: "x".repeat(MiB / 2) });
    expect(["THROTTLED", 4429]).toContain(await refusalOf(other, 20));
    await expectServed(world);
    for (const client of held) await client.cut();
    await expect.poll(() => metric(world.port, "copse_received_bytes")).toBeLessThan(MiB);
    expect(
      (await world.witness.ask({ op: "set", path: "/witness", data: "x".repeat(MiB / 2) }))[
        "error"
      ],
    ).toBeUndefined();
  });
});

describe("a reply", () => {
  it("[C18] counts while it is built: a list that is too large is refused, but can be read in pages", async () => {
    const world = await small();
    const long = `/${"x".repeat(3_900)}`;
    for (let at = 0; at < 6_000; at += 500) {
      const ops = Array.from({ length: 500 }, (_, next) => ({
        op: "create",
        path: `${long}${String(at + next).padStart(6, "0")}`,
        ephemeral: true,
      }));
      expect((await world.witness.ask({ op: "multi", ops }))["error"]).toBeUndefined();
    }
    expect((await world.witness.ask({ op: "ephemerals" }))["error"]).toMatchObject({
      code: "TOO_LARGE",
    });
    let count = 0;
    for (let after: string | undefined; ;) {
      const { paths, more } = await world.witness.ask({ op: "ephemerals", limit: 1_000, after });
      count += (paths as string[]).length;
      after = (paths as string[]).at(-1);
      if (more !== true) break;
    }
    expect(count).toBe(6_000);
    await expectServed(world);
  });

  it("[C13] [C15] waits a limited time for a reader, which is then closed", {
    tags: "full",
  }, async () => {
    const world = await small({ budgets: { unsentBytes: 32 * MiB, stallMs: 6_000 } });
    await world.witness.ask({ op: "create", path: "/large", data: "x".repeat(MiB) });
    const readers = await Promise.all(
      Array.from({ length: 40 }, async () => {
        const socket = await upgraded(world.port);
        socket.write(frame(1, Buffer.from('{"id":1,"op":"connect","readOnly":true}')));
        await once(socket, "data");
        socket.pause();
        for (let id = 2; id < 60; id++)
          socket.write(frame(1, Buffer.from(`{"id":${id},"op":"get","path":"/large"}`)));
        return socket;
      }),
    );
    await expect.poll(() => metric(world.port, "copse_unsent_bytes")).toBeGreaterThan(8 * MiB);
    expect(await metric(world.port, "copse_unsent_bytes")).toBeLessThan(150 * MiB);
    await expectServed(world);
    // On a busy machine, some are closed because they do not answer a ping.
    await expect.poll(() => metric(world.port, "copse_connections")).toBe(1);
    expect(await metric(world.port, 'copse_over_budget_total{budget="stallMs"}')).toBeGreaterThan(
      0,
    );
    await expect.poll(() => metric(world.port, "copse_unsent_bytes")).toBe(0);
    for (const socket of readers) socket.destroy();
  });

  const requests = [
    {
      name: "values",
      names: 0,
      asked: { op: "read", ops: Array(2).fill({ op: "get", path: "/large/value" }) },
    },
    // 5 MB in thousands of replies, of which the kernel would buffer half for each reader.
    { name: "names", names: 20, asked: { op: "children", path: "/large" } },
    {
      name: "the state of a subscription, and its changes",
      names: 0,
      asked: { op: "subscribe", path: "/large/value", scope: "node", data: true },
    },
  ];
  it.each(requests)(
    "[C13] of $name is not sent to many clients that don't read, however small their requests are",
    { tags: "full" },
    async ({ names, asked }) => {
      const world = await small({ budgets: { unsentBytes: 32 * MiB, stallMs: 6_000 } });
      await world.witness.ask({ op: "create", path: "/large" });
      const data64 = Buffer.alloc(MiB).toString("base64");
      await world.witness.ask({ op: "create", path: "/large/value", data64 });
      for (let at = 0; at < names; at++) {
        const name = `${at}-`.padEnd(250, "n");
        const ops = Array.from({ length: 1_000 }, (_, next) => ({
          op: "create",
          path: `/large/${name}${next}`,
        }));
        await world.witness.ask({ op: "multi", ops });
      }
      const readers = await Promise.all(
        Array.from({ length: 150 }, async () => {
          const socket = await upgraded(world.port);
          socket.on("error", () => {});
          socket.write(frame(1, Buffer.from('{"id":1,"op":"connect","readOnly":true}')));
          socket.pause();
          socket.write(frame(1, Buffer.from(JSON.stringify({ id: 2, ...asked }))));
          return socket;
        }),
      );
      const unsent = (): Promise<number> => metric(world.port, "copse_unsent_bytes");
      await expect.poll(unsent).toBeGreaterThan(16 * MiB);
      for (let round = 0; round < 3; round++)
        await world.witness.ask({ op: "set", path: "/large/value", data64 });
      expect(await unsent()).toBeLessThan(48 * MiB);
      await expectServed(world);
      await expect.poll(unsent).toBe(0);
      const client = await RawClient.connect(`${world.hub.url}/v1`);
      expect(await client.ask({ op: "get", path: "/large/value" })).not.toHaveProperty("error");
      for (const socket of readers) socket.destroy();
    },
  );

  it("that waits for room does not show later writes", { tags: "full" }, async () => {
    const world = await small({ budgets: { unsentBytes: 8 * MiB, stallMs: 1_000 } });
    const data = "x".repeat(MiB);
    await world.witness.ask({ op: "create", path: "/large", data });
    const read = { id: 2, op: "read", ops: Array(15).fill({ op: "get", path: "/large" }) };
    const deaf = await Promise.all(
      Array.from({ length: 4 }, async () => {
        const socket = await upgraded(world.port);
        socket.on("error", () => {}).pause();
        socket.write(frame(1, Buffer.from('{"id":1,"op":"connect","readOnly":true}')));
        socket.write(frame(1, Buffer.from(JSON.stringify(read))));
        return socket;
      }),
    );
    await expect.poll(() => metric(world.port, "copse_unsent_bytes")).toBeGreaterThan(8 * MiB);
    const client = await RawClient.connect(`${world.hub.url}/v1`);
    const get = { op: "get", path: "/large" };
    const ids = client.sendAll([get, get, { op: "set", path: "/large", data: "next" }, get]);
    expect(await world.witness.ask({ op: "get", path: "/witness" })).toMatchObject({
      data: "here",
    });
    expect(client.received.some(({ id }) => id === ids[0])).toBe(false);
    await client.reply(ids[3]!);
    const got = ids.map((id) => client.received.find((reply) => reply["id"] === id)!["data"]);
    expect(got.map((text) => text?.length)).toEqual([MiB, MiB, undefined, 4]);
    for (const socket of deaf) socket.destroy();
  });

  for (const transport of transports) {
    it(`to a transport's ping does not pile up if it is not read (${transport})`, async () => {
      const world = await small({}, "--transport", transport);
      const socket = await upgraded(world.port);
      const gone = new Promise((resolve) => socket.once("close", resolve));
      socket.on("error", () => {});
      socket.write(frame(1, Buffer.from('{"id":1,"op":"connect","readOnly":true}')));
      socket.pause();
      const pings = Buffer.concat(Array.from({ length: 500 }, () => frame(9, Buffer.alloc(125))));
      let isGone = false;
      void gone.then(() => {
        isGone = true;
      });
      for (let sent = 0; sent < 200 * MiB && !isGone; sent += pings.length) {
        if (!socket.write(pings))
          await Promise.race([new Promise((resolve) => socket.once("drain", resolve)), gone]);
      }
      await gone;
      expect(await world.memory()).toBeLessThan(heapMiB * 2);
      await expectServed(world);
    });
  }
});

describe("ACLs", () => {
  it("are stored once and written once, however many znodes and changes use them", async () => {
    const world = await small({ snapshotLogBytes: MiB });
    const acl = Array.from({ length: 100 }, (_, at) => ({
      perms: ["read", "create"],
      scheme: "digest",
      id: `u${at}:${"\u0001".repeat(500)}`,
    }));
    const everyone = [
      { perms: ["read", "write", "create", "delete", "admin"], scheme: "world", id: "anyone" },
    ];
    const ops = [
      { op: "create", path: "/closed", acl: [...acl.slice(1), ...everyone] },
      ...Array.from({ length: 1_500 }, (_, at) => ({ op: "create", path: `/closed/${at}` })),
    ];
    expect((await world.witness.ask({ op: "multi", ops }))["error"]).toBeUndefined();
    expect(await metric(world.port, "copse_acl_bytes")).toBeLessThan(2 * MiB);
    for (let at = 0; at < 3; at++)
      await world.witness.ask({ op: "set", path: "/witness", data: "y".repeat(MiB - 100) });
    await world.witness.ask({ op: "set", path: "/witness", data: "here" });
    await expect.poll(() => metric(world.port, "copse_snapshots_total")).toBeGreaterThan(1);
    const snapshots = readdirSync(world.data).filter((name) => name.endsWith(".snap"));
    const sizes = snapshots.flatMap(
      (name) => statSync(join(world.data, name), { throwIfNoEntry: false })?.size ?? [],
    );
    expect(Math.max(...sizes)).toBeLessThan(8 * MiB);
    await world.hub.process.kill9();
    const again = await serve(world.data, world.port, "--log-level", "error");
    const client = await RawClient.connect(`${again.url}/v1`);
    expect(await client.ask({ op: "count", path: "/closed" })).toMatchObject({ count: 1_500 });
    expect(((await client.ask({ op: "getAcl", path: "/closed" }))["acl"] as Message[]).length).toBe(
      100,
    );
  });
});

async function hoard(
  url: string,
): Promise<{ readonly session: Message; readonly error: Message | undefined }> {
  const client = await RawClient.connect(`${url}/v1`);
  const { id, secret } = client.session["session"];
  const path = `/${"x".repeat(3_000)}`;
  const ops = Array.from({ length: 300 }, () => ({ op: "create", path, sequential: true }));
  const { error } = await client.ask({ op: "multi", ops });
  await client.cut();
  return { session: { id, secret }, error };
}

describe("unacknowledged replies", () => {
  it("[C13] count for their address, but a session may always keep a few", async () => {
    const world = await small({ budgets: { replyBytesPerAddress: 8 * MiB } });
    const refusals: (Message | undefined)[] = [];
    for (let at = 0; at < 14; at++) refusals.push((await hoard(world.hub.url)).error);
    expect(refusals.slice(0, 8)).toEqual(Array(8).fill(undefined));
    expect(refusals.at(-1)).toMatchObject({ code: "QUOTA_EXCEEDED" });
    expect(
      await world.witness.ask({ op: "set", path: "/witness", data: "here" }),
    ).not.toHaveProperty("error");
    await expectServed(world);
  });

  it("count at the member that their session moves to", async () => {
    const ensemble = await EnsembleProcesses.start(3, {
      flags: EnsembleProcesses.config({ budgets: { replyBytesPerAddress: 4 * MiB } }),
    });
    const [from, to] = ensemble.urls as [string, string];
    const hoarded = [];
    for (let at = 0; at < 4; at++) hoarded.push(await hoard(from));
    expect((await hoard(to)).error).toBeUndefined();
    for (const { session } of hoarded) {
      const client = await RawClient.connect(`${to}/v1`, { session });
      expect(client.session).not.toHaveProperty("error");
      await client.cut();
    }
    expect((await hoard(to)).error).toMatchObject({ code: "QUOTA_EXCEEDED" });
  });
});

describe("a long read of a closed connection", () => {
  it("takes no memory from others, even if its client does not answer the close", async () => {
    const world = await small({}, "--transport", "ws");
    const ops = Array.from({ length: 2_000 }, (_, at) => ({ op: "create", path: `/pages/${at}` }));
    await world.witness.ask({ op: "create", path: "/pages" });
    await world.witness.ask({ op: "multi", ops });
    const list = { op: "children", path: "/pages", stats: true };
    const read = Buffer.from(JSON.stringify({ id: 2, op: "read", ops: Array(40).fill(list) }));
    let gone = 0;
    const sockets = await Promise.all(
      Array.from({ length: 16 }, async () => {
        const socket = await upgraded(world.port);
        socket.on("error", () => {}).once("close", () => gone++);
        socket.write(frame(1, Buffer.from('{"id":1,"op":"connect","readOnly":true}')));
        return socket;
      }),
    );
    for (const socket of sockets)
      socket.write(Buffer.concat([frame(1, read), frame(1, Buffer.from("x"))]));
    // They are closed before the second answer, but their sockets remain for a while.
    for (let asked = 0; asked < 2; asked++) {
      const { children } = await world.witness.ask({ op: "children", path: "/pages" });
      expect(children).toHaveLength(2_000);
    }
    expect(gone).toBe(0);
    for (const socket of sockets) socket.destroy();
  });
});

describe("watches and subscriptions", () => {
  it("[C13] count for their address, and deep ones of a subtree only with the size of their paths", async () => {
    const world = await small({ budgets: { followedBytesPerAddress: 8 * MiB } });
    const client = await RawClient.connect(`${world.hub.url}/v1`);
    const deep = (at: number): string => `/${at}${"/a".repeat(254)}`;
    const before = await world.memory();
    let armed = 0;
    let refusal: Message | undefined;
    while (refusal === undefined && armed < 50_000) {
      const recursive = Array.from({ length: 500 }, (_, next) => deep(armed + next));
      refusal = (await client.ask({ op: "restoreWatches", since: 0, recursive }))["error"] as
        | Message
        | undefined;
      if (refusal === undefined) armed += 500;
    }
    expect(refusal).toMatchObject({
      code: "QUOTA_EXCEEDED",
      message: expect.stringContaining("an address"),
    });
    expect(armed).toBeGreaterThan(2_000);
    expect(await world.memory()).toBeLessThan(before + 64);
    expect(await metric(world.port, "copse_followed_bytes")).toBeLessThanOrEqual(8 * MiB);
    const subscribe = async (): Promise<Message> =>
      client.ask({ op: "subscribe", path: deep(0), scope: "node" });
    for (let at = 0; at < 2_000; at++) if ((await subscribe())["error"] !== undefined) break;
    expect((await subscribe())["error"]).toMatchObject({ code: "QUOTA_EXCEEDED", path: deep(0) });
    expect(
      await client.ask({ op: "removeWatch", path: deep(0), mode: "recursive" }),
    ).not.toHaveProperty("error");
    expect(
      await client.ask({ op: "addWatch", path: "/witness", mode: "persistent" }),
    ).not.toHaveProperty("error");
    await world.witness.ask({ op: "set", path: "/witness", data: "here" });
    await client.until(({ event, path }) => event === "changed" && path === "/witness");
    await client.cut();
    await expect.poll(() => metric(world.port, "copse_followed_bytes")).toBe(0);
    await expectServed(world);
  });
});

describe("a heap that is nearly full", () => {
  it("[C17] refuses writes that need more memory, with a reason, and survives", async () => {
    const world = await small();
    let made = 0;
    const fill = async (): Promise<unknown> => {
      for (;;) {
        const value = { path: `/fill-${made}`, data: "x".repeat(MiB) };
        const { error } = await world.witness.ask({ op: "create", ...value });
        if (error !== undefined) return error;
        expect(++made).toBeLessThan(2 * heapMiB);
      }
    };
    expect(await fill()).toMatchObject({ code: "QUOTA_EXCEEDED" });
    await world.hub.process.printed(/the heap is nearly full/);
    // The first refusal may be due to garbage, and a collection makes room again.
    const whileFull = (look: () => Promise<unknown>): ReturnType<typeof expect.poll> =>
      expect.poll(async () => {
        await fill();
        return look();
      });
    await whileFull(() => metric(world.port, "copse_heap_pressed")).toBe(1);
    await whileFull(async () => {
      const ready = await fetch(`${world.hub.page}/readyz`);
      return [ready.status, await ready.text()];
    }).toEqual([200, expect.stringContaining("heap: nearly full")]);
    expect(await world.witness.ask({ op: "get", path: "/witness" })).toMatchObject({
      data: "here",
    });
    expect(
      (await world.witness.ask({ op: "set", path: "/witness", data: "ok" }))["error"],
    ).toBeUndefined();
    for (let at = 0; at < made; at++)
      await world.witness.ask({ op: "delete", path: `/fill-${at}` });
    await expect
      .poll(
        async () =>
          (
            await world.witness.ask({
              op: "create",
              path: "/small-",
              sequential: true,
              data: "x".repeat(100_000),
            })
          )["error"]?.code as unknown,
      )
      .toBeUndefined();
  });
});

describe("an ACL", () => {
  it("[C14] has a size limit, also if auth means many identities", async () => {
    const { hub, witness } = await small();
    const client = await RawClient.connect(`${hub.url}/v1`);
    for (let user = 0; user < 30; user++) {
      expect(
        (
          await client.ask({
            op: "auth",
            scheme: "digest",
            credential: `${"u".repeat(4_000)}${user}:x`,
          })
        )["error"],
      ).toBeUndefined();
    }
    const permissions = ["read", "write", "create", "delete", "admin"];
    const perms = (of: number): string[] => permissions.filter((_, at) => (of & (1 << at)) !== 0);
    const items = Array.from({ length: 100 }, (_, at) => ({
      scheme: "auth",
      id: `i${at}`,
      perms: perms(1 + (at % 31)),
    }));
    const ops = Array.from({ length: 200 }, (_, at) => ({
      op: "create",
      path: `/z${at}`,
      acl: items,
    }));
    const [{ error }, one] = [
      await client.ask({ op: "multi", ops }),
      await client.ask({ op: "create", path: "/one", acl: items.slice(0, 1) }),
    ];
    expect([error, one["error"]]).toMatchObject([
      { code: "TOO_LARGE", index: 0, path: "/z0" },
      { code: "TOO_LARGE", path: "/one" },
    ]);
    const usual = await RawClient.connect(`${hub.url}/v1`);
    for (const user of ["ann", "bob"])
      await usual.ask({ op: "auth", scheme: "digest", credential: `${user}:x` });
    expect(
      (await usual.ask({ op: "create", path: "/usual", acl: items }))["error"],
    ).toBeUndefined();
    expect((await usual.ask({ op: "getAcl", path: "/usual" }))["acl"]).toHaveLength(62);
    expect(await witness.ask({ op: "get", path: "/witness" })).toMatchObject({ data: "here" });
  });

  it("[A8] can't contain half a character", async () => {
    const { hub } = await small();
    const client = await RawClient.connect(`${hub.url}/v1`);
    client.sendText(`{"id":90,"op":"auth","scheme":"digest","credential":"\\ud800x:y"}`);
    expect((await client.reply(90))["error"]).toMatchObject({ code: "BAD_ARGUMENTS" });
  });
});
