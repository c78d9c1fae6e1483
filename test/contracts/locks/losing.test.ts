/** Each recipe that holds something, in each way of losing it (X6 of the recipes' SPEC.md). */
import { type ClientPorts, Copse, type Guard } from "@copse/client";
import { testEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { ownPorts } from "../../support/own-ports.ts";
import { aborted } from "../../support/worker-clients.ts";
import * as recipes from "../generated/this-build.ts";

interface Holding {
  readonly signal: AbortSignal;
  readonly guard: Guard | readonly Guard[];
}
type Hold = (held: Holding) => Promise<unknown>;
type Start = (copse: Copse, options: { policy?: "connection" }, hold: Hold) => unknown;

const timeoutMs = 6_000;
const onError = () => {};
const using = (hold: Hold) => async (held: (Holding & { close(): Promise<void> }) | null) => {
  await hold(held!);
  await held!.close();
};

const holders: Record<string, Start> = {
  lock: (copse, options, hold) => recipes.lock(copse, "/x", options).then(using(hold)),
  tryLock: (copse, options, hold) => recipes.tryLock(copse, "/x", options).then(using(hold)),
  withLock: (copse, options, hold) => recipes.withLock(copse, "/x", options, hold).catch(onError),
  multiLock: (copse, options, hold) =>
    recipes.multiLock(copse, ["/x", "/y"], options).then(using(hold)),
  readLock: (copse, options, hold) => recipes.readLock(copse, "/x", options).then(using(hold)),
  writeLock: (copse, options, hold) => recipes.writeLock(copse, "/x", options).then(using(hold)),
  downgrade: async (copse, options, hold) =>
    (await recipes.writeLock(copse, "/x", options)).downgrade().then(using(hold)),
  semaphore: (copse, options, hold) =>
    recipes.semaphore(copse, "/x", { ...options, permits: 1 }).then(using(hold)),
  "semaphore after a wait": async (copse, options, hold) => {
    const first = await recipes.semaphore(copse, "/x", { permits: 1 });
    copse.clock.after(10, first.close);
    await recipes.semaphore(copse, "/x", { ...options, permits: 1 }).then(using(hold));
  },
  election: async (copse, options, hold) => {
    for await (const term of recipes.election(copse, "/x", { ...options, onError }))
      await hold(term);
  },
  schedule: (copse, options, hold) =>
    recipes.schedule(copse, "/x", "* * * * * *", hold, { ...options, onError }),
  own: (copse, options, hold) =>
    recipes.own(copse, "/x", { ...options, partitions: 1, onError }, (_, owned) => hold(owned)),
  "a job of work": async (copse, _, hold) => {
    await recipes.workQueue(copse, "/x").put("");
    recipes.workQueue(copse, "/x").work(hold, { onError });
  },
  "a job of take": async (copse, _, hold) => {
    await recipes.workQueue(copse, "/x").put("");
    await recipes.workQueue(copse, "/x").take().then(using(hold));
  },
};

async function holding(start: Start, options = {}, until = aborted) {
  const hub = await testEnsemble();
  const other = await hub.connect();
  const link = ownPorts(other.clock as ClientPorts, 1);
  const copse = new Copse(["ws://member-1"], { ports: link.ports, sessionTimeoutMs: timeoutMs });
  const { signal, guard } = await hub.until(
    new Promise<Holding>((resolve) =>
      start(copse, options, (held) => {
        resolve(held);
        return until(held.signal);
      }),
    ),
  );
  const write = (client = copse) => hub.until(client.set("/", "", { guard }));
  await write();
  expect(signal.aborted).toBe(false);
  return { hub, other, link, signal, write, path: [guard].flat().at(-1)!.path };
}

describe.each(Object.entries(holders))("X6: %s", (name, start) => {
  it.each([0, 1])("is lost when another client deletes it (%i reconnects)", async (count) => {
    const { hub, other, signal, write, path } = await holding(start);
    if (count > 0) hub.dropConnections();
    await hub.advance(500);
    expect(signal.aborted).toBe(false);
    await other.delete(path);
    await hub.advance(10);
    expect(signal.aborted).toBe(true);
    await expect(write()).rejects.toThrow("GUARD_FAILED");
  });

  // Work queues have no such option.
  if (!name.startsWith("a job"))
    it("is lost with its connection, if that is its policy", async () => {
      const { hub, signal, write } = await holding(start, { policy: "connection" });
      hub.dropConnections();
      await hub.advance(10);
      expect(signal.aborted).toBe(true);
      await hub.advance(500);
      await expect(write()).rejects.toThrow("GUARD_FAILED");
    });

  it.each(["cutOff", "freeze"] as const)("is lost before the hub frees it, by %s", async (how) => {
    const { hub, other, link, signal, write } = await holding(start);
    link[how]();
    await hub.advance(0.7 * timeoutMs);
    await write(other);
    expect(signal.aborted).toBe(true);
    link.cutOff();
    await hub.advance(timeoutMs);
    link.heal();
    await expect(write()).rejects.toThrow("GUARD_FAILED");
  });
});

it("E5: a run that ends before it hears of its broken lock does not store its end", async () => {
  let finish = () => {};
  const until = () => new Promise<void>((resolve) => (finish = resolve));
  const { hub, other, link, path } = await holding(holders["schedule"]!, {}, until);
  const ended = async () => JSON.parse((await other.get("/x")).data!).ended;
  const before = await ended();
  link.cutOff();
  await other.delete(path);
  finish();
  await hub.advance(10);
  link.heal();
  await hub.advance(100);
  expect(await ended()).toBe(before);
});

describe("E13: withLock", () => {
  it.each([
    [
      "a break",
      {},
      (_: Copse, other: Copse, path: string) => other.delete(path),
      "SESSION_EXPIRED",
    ],
    ["holdMs", { holdMs: 100 }, () => {}, "TIMEOUT"],
    ["the client's close", {}, (copse: Copse) => void copse.close(), "CLOSED"],
  ])("rejects with the function's result after %s", async (_, options, lose, code) => {
    const hub = await testEnsemble();
    const [copse, other] = [await hub.connect(), await hub.connect()];
    const running = recipes.withLock(copse, "/x", options, async ({ path, signal }) => {
      await lose(copse, other, path);
      await aborted(signal);
      return "billed";
    });
    expect(await hub.until(running.catch((error) => error))).toMatchObject({
      code: "OUTCOME_UNKNOWN",
      retryable: false,
      result: "billed",
      cause: { code },
    });
  });

  it("resolves if the function releases the lock itself", async () => {
    const copse = await (await testEnsemble()).connect();
    const early = recipes.withLock(copse, "/x", (held) => held.close().then(() => "billed"));
    expect(await early).toBe("billed");
  });

  it("resolves if the function releases the lock, and then closes the client", async () => {
    const copse = await (await testEnsemble()).connect();
    const early = recipes.withLock(copse, "/x", async (held) => {
      await held.close();
      await copse.close();
      return "billed";
    });
    expect(await early).toBe("billed");
  });
});
