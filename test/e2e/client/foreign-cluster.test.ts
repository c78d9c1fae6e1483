/** A client stays in its cluster, even if another cluster answers at its members' addresses. */
// @module-tag ci

import { connect, isCopseError } from "@copse/client";
import { election, observeLeader, type Term } from "@copse/recipes/election";
import { lock } from "@copse/recipes/lock";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, type ServedHub, serve } from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";

let other: ServedHub;
let relay: Relay;
let url: string;

beforeEach(async () => {
  const port = await freePort();
  other = await serve(temporaryFolder("other"), await freePort());
  // The advertised address is right on the hub's machine, but here another hub has it.
  await serve(temporaryFolder("own"), port, "--advertise", `ws://127.0.0.1:${other.port}`);
  relay = new Relay();
  relay.to = port;
  url = `ws://127.0.0.1:${await relay.listen()}`;
});
afterEach(async () => {
  relay.close();
  await killAll();
});

const lost = async (item: object | null): Promise<void> => {
  if (item === null || !("signal" in item)) return;
  const { signal } = item as Term;
  if (!signal.aborted)
    await new Promise((resolve) => signal.addEventListener("abort", resolve, { once: true }));
};

const refusedByOther = async (): Promise<number> => {
  const text = await (await fetch(`${other.page}/metrics`)).text();
  return Number(/^copse_upgrades_refused_total\{reason="cluster"\} (\d+)$/m.exec(text)?.[1] ?? 0);
};

describe("a client without a connection to its hub", () => {
  it("[C16] tries a learned address, is refused by another cluster there, and keeps its session", async () => {
    const client = await connect(url, { sessionTimeoutMs: 20_000 });
    const reader = await connect(url, { readOnly: true });
    await client.create("/mine", "own");
    const held = await lock(client, "/locks/a");
    const values: (string | undefined)[] = [];
    const store = reader.store("/mine");
    store.subscribe((value) => values.push(value));
    await store.ready();
    const session = client.sessionId;
    // The next attempt replaces this reason at once, so a poll of the status would miss it.
    const reasons: unknown[] = [];
    client.status.subscribe(({ reason }) => reasons.push(reason));
    relay.cut();
    await expect.poll(refusedByOther).toBeGreaterThan(0);
    await expect.poll(() => reasons.join()).toContain("421");
    expect(client.state).toBe("suspended");
    const write = client.set("/mine", "still own");
    relay.mend();
    await write;
    expect(held.signal.aborted).toBe(false);
    expect(client.sessionId).toBe(session);
    await expect.poll(() => store.get()).toBe("still own");
    expect(values).toEqual(["", "own", "still own"]);
    expect((await copse(`ws://127.0.0.1:${other.port}`, "get", "/mine")).code).not.toBe(0);
    await held.close();
    await Promise.all([client.close(), reader.close()]);
  });
});

describe("another cluster at a configured URL", () => {
  it("ends the client with an error, and gets no writes", async () => {
    const client = await connect(url);
    const loops = [
      () => client.changes("/mine"),
      () => client.watch("/mine"),
      () => election(client, "/election"),
      () => observeLeader(client, "/election"),
    ].map(async (open) => {
      for await (const item of open()) await lost(item);
    });
    relay.cut();
    await expect.poll(() => client.state).toBe("suspended");
    const write = client.create("/mine", "own");
    relay.to = other.port;
    relay.mend();
    await expect(write).rejects.toSatisfy((error) => isCopseError(error, "CLUSTER_CHANGED"));
    expect(client.state).toBe("closed");
    // These loops must throw, because a normal end would look like finished work.
    const late = client.changes("/mine").next();
    for (const loop of [...loops, late])
      await expect(loop).rejects.toMatchObject({ code: "CLUSTER_CHANGED" });
    await expect(client.get("/")).rejects.toMatchObject({ code: "CLUSTER_CHANGED" });
    expect((await copse(`ws://127.0.0.1:${other.port}`, "get", "/mine")).code).not.toBe(0);
  });

  it("is used with a new session if the application allows it", async () => {
    const client = await connect(url, { allowClusterChange: true });
    const held = await lock(client, "/locks/a");
    const session = client.sessionId;
    relay.cut();
    relay.to = other.port;
    await expect.poll(() => client.state).toBe("suspended");
    relay.mend();
    await expect.poll(() => held.signal.aborted).toBe(true);
    await client.connected();
    expect(client.sessionId).not.toBe(session);
    await client.create("/mine", "other");
    expect((await copse(`ws://127.0.0.1:${other.port}`, "get", "/mine")).out).toContain("other");
    await client.close();
  });
});
