/** A lost lock's signal is aborted at the first check after a pause, before any timer has run. */
import { election } from "@copse/recipes/election";
import { lock } from "@copse/recipes/lock";
import { multiLock } from "@copse/recipes/multi-lock";
import { writeLock } from "@copse/recipes/read-write-lock";
import { semaphore } from "@copse/recipes/semaphore";
import { workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble, testEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { quiet } from "../../support/recipe-clients.ts";

const timeoutMs = 9_000;

interface Lost {
  readonly signal: AbortSignal;
  readonly isHeld?: boolean;
  check?(): void;
  run?<T>(work: () => T): Promise<T>;
}

const kinds: Record<
  string,
  (copse: Awaited<ReturnType<TestEnsemble["connect"]>>) => Promise<Lost>
> = {
  "a lock": (copse) => lock(copse, "/lock"),
  "a lock that ends with the connection": (copse) => lock(copse, "/lock", { policy: "connection" }),
  "several locks": (copse) => multiLock(copse, ["/a", "/b"]),
  "a write lock": (copse) => writeLock(copse, "/rw"),
  "a lease": (copse) => semaphore(copse, "/leases", { permits: 2 }),
  "a term": async (copse) => (await election(copse, "/election").next()).value as Lost,
};

describe("after a pause longer than the session", () => {
  it.each(Object.entries(kinds))(
    "the first check of %s shows that it is lost",
    async (_name, take) => {
      const hub = new TestEnsemble();
      const copse = await hub.connect({ sessionTimeoutMs: timeoutMs });
      const held = await hub.until(take(copse));
      held.check?.();
      expect([held.signal.aborted, held.isHeld]).toEqual([false, true]);
      expect(await held.run?.(() => "done")).toBe("done");
      let isHeard = false;
      held.signal.addEventListener("abort", () => {
        isHeard = true;
      });
      hub.freeze(timeoutMs);
      expect(held.signal.aborted).toBe(true);
      expect([isHeard, held.isHeld, held.signal.reason.code]).toEqual([
        true,
        false,
        "SESSION_EXPIRED",
      ]);
      expect(() => held.check?.()).toThrow("SESSION_EXPIRED");
    },
  );

  it.each(["throwIfAborted", "reason", "state", "a call", "run"])(
    "%s shows the loss as well as aborted does",
    async (look) => {
      const hub = new TestEnsemble();
      const copse = await hub.connect({ sessionTimeoutMs: timeoutMs });
      const held = await hub.until(lock(copse, "/lock"));
      const { sessionId } = copse;
      hub.freeze(timeoutMs);
      let worked = false;
      if (look === "throwIfAborted")
        expect(() => held.signal.throwIfAborted()).toThrow("SESSION_EXPIRED");
      if (look === "reason") expect(held.signal.reason).toMatchObject({ code: "SESSION_EXPIRED" });
      if (look === "state") expect(copse.state).toBe("expired");
      if (look === "run") {
        await expect(
          held.run(() => {
            worked = true;
          }),
        ).rejects.toMatchObject({ code: "SESSION_EXPIRED" });
      }
      if (look === "a call") {
        const read = copse.exists("/");
        expect(copse.sessionId).toBeNull();
        await hub.advance(1_000);
        expect(await read).not.toBeNull();
        expect(copse.sessionId).not.toBe(sessionId);
      }
      expect([held.isHeld, worked]).toEqual([false, false]);
    },
  );

  it("work that has lost its lock returns no result", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: timeoutMs });
    const held = await hub.until(lock(copse, "/lock"));
    await expect(held.run(() => hub.freeze(timeoutMs))).rejects.toMatchObject({
      code: "SESSION_EXPIRED",
    });
  });

  it("a job of a client that is closed without a connection leaves no timer behind", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const { after } = copse.clock;
    const waiting = new Set<() => void>();
    const counted: typeof after = (ms, run) => {
      const cancel = after(ms, run);
      const end = (): void => {
        waiting.delete(end);
        cancel();
      };
      if (ms === 600_000) waiting.add(end);
      return end;
    };
    Object.assign(copse.clock, { after: counted });
    const queue = workQueue(copse, "/queue", { leaseMs: 600_000 });
    await queue.put("job");
    await queue.take();
    expect(waiting.size).toBe(1);
    hub.cutOff();
    await hub.until(copse.close());
    await expect.poll(() => waiting.size).toBe(0);
  });

  it("a job shows the end of its own lease", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: 30_000 });
    const queue = workQueue(copse, "/queue", { leaseMs: 2_000 });
    await hub.until(queue.put("job"));
    const job = await hub.until(queue.take());
    expect(job.signal.aborted).toBe(false);
    hub.freeze(2_000);
    expect([job.signal.aborted, job.signal.reason.code, copse.state]).toEqual([
      true,
      "TIMEOUT",
      "connected",
    ]);
  });
});

describe("signals of a long session", () => {
  it("keep nothing of released locks", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    let listeners = 0;
    const { sessionSignal } = copse;
    const [add, remove] = [sessionSignal.addEventListener, sessionSignal.removeEventListener];
    sessionSignal.addEventListener = (...given: Parameters<typeof add>) => {
      listeners++;
      add.apply(sessionSignal, given);
    };
    sessionSignal.removeEventListener = (...given: Parameters<typeof remove>) => {
      listeners--;
      remove.apply(sessionSignal, given);
    };
    for (let round = 0; round < 20; round++) await (await lock(copse, "/l")).close();
    await quiet([copse]);
    // Node keeps signals made by AbortSignal.any in this set.
    const kept = Object.getOwnPropertySymbols(sessionSignal).find(
      ({ description }) => description === "kDependantSignals",
    );
    const dependants =
      kept === undefined
        ? 0
        : ((sessionSignal as unknown as Record<symbol, Set<unknown> | undefined>)[kept]?.size ?? 0);
    expect([listeners, dependants]).toEqual([0, 0]);
  });
});

it("the reason of a lost lock has a stack, and that of a release has none", async () => {
  await using ensemble = await testEnsemble();
  const copse = await ensemble.connect();
  const [released, lost] = [await lock(copse, "/a"), await lock(copse, "/b")];
  await released.close();
  await ensemble.expireSession(copse);
  expect(released.signal.reason.stack).not.toMatch(/^\s+at /m);
  expect(lost.signal.reason.stack).toMatch(/^\s+at /m);
  expect(new Error().stack).toMatch(/^\s+at /m);
});
