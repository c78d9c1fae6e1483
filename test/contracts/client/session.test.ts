/** The client knows that its session is over before the server expires it. */

import { election } from "@copse/recipes/election";
import { lock } from "@copse/recipes/lock";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { contend } from "../../support/contention.ts";
import { peek } from "../../support/recipe-clients.ts";

const timeoutMs = 9_000;

const onError = (): void => {};

describe("a session", () => {
  it("lives as long as its client, also without requests", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: timeoutMs });
    const { sessionId, sessionSignal } = copse;
    await hub.advance(10 * timeoutMs);
    expect([copse.state, copse.sessionId, sessionSignal.aborted]).toEqual([
      "connected",
      sessionId,
      false,
    ]);
    expect(hub.member().figures.sessions).toBe(1);
  });

  it.each([0.9, 1, 1.1])(
    "that is cut off ends at the client before the server, clocks %d apart",
    async (speed) => {
      const hub = new TestEnsemble();
      const copse = await hub.connect({ sessionTimeoutMs: timeoutMs, speed });
      const { sessionSignal } = copse;
      await hub.advance(timeoutMs / 2);
      const from = hub.now();
      hub.cutOff();
      let lostAt = Number.POSITIVE_INFINITY;
      sessionSignal.addEventListener("abort", () => {
        lostAt = hub.now();
      });
      let goneAt = Number.POSITIVE_INFINITY;
      for (let at = 0; at < 3 * timeoutMs; at += 50) {
        await hub.advance(50);
        if (hub.member().figures.sessions === 0) goneAt = Math.min(goneAt, hub.now());
      }
      expect(lostAt).toBeLessThan(goneAt);
      expect(goneAt - from).toBeGreaterThan(timeoutMs - timeoutMs / 3);
      expect(goneAt - from).toBeLessThan(timeoutMs + 1_000);
    },
  );

  it("expires after its full timeout, and at most one tick later", async () => {
    for (const timeout of [1_000, 4_000, 7_777, 30_000]) {
      const hub = new TestEnsemble();
      await hub.connect({ sessionTimeoutMs: timeout });
      const sessions = hub.member().figures.sessions;
      hub.cutOff();
      const from = hub.now();
      while (hub.member().figures.sessions === sessions) await hub.advance(10);
      expect(hub.now() - from).toBeGreaterThanOrEqual(timeout - 10);
      expect(hub.now() - from).toBeLessThan(timeout + 1_000);
    }
  });

  it("survives a short cut, and keeps its lock", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: timeoutMs });
    const held = await lock(copse, "/lock");
    const { sessionId } = copse;
    hub.dropConnections();
    hub.cutOff();
    await hub.advance(timeoutMs / 3);
    hub.heal();
    await hub.advance(15_000);
    expect([copse.state, copse.sessionId, held.signal.aborted]).toEqual([
      "connected",
      sessionId,
      false,
    ]);
    await copse.set("/lock", "guarded", { guard: held.guard });
  });

  it("is replaced after it was lost, and waiting writes report an unknown outcome", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: timeoutMs });
    const states: string[] = [];
    copse.onState((state) => states.push(state));
    await copse.create("/e", null, { ephemeral: true });
    const { sessionId } = copse;
    hub.cutOff();
    const lost = copse.create("/lost").catch((error: unknown) => error);
    await hub.advance(2 * timeoutMs);
    hub.heal();
    await hub.advance(15_000);
    expect(await lost).toMatchObject({ code: "SESSION_EXPIRED", outcome: "unknown" });
    expect(states).toEqual(["suspended", "expired", "connected"]);
    expect(copse.sessionId).not.toBe(sessionId);
    expect(await copse.exists("/e")).toBeNull();
  });

  it("that its client closes without a connection leaves the outcome of sent writes unknown", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: timeoutMs });
    hub.cutOff(copse);
    const sent = copse.create("/sent").catch((error: unknown) => error);
    const read = copse.get("/sent").catch((error: unknown) => error);
    await hub.advance(timeoutMs / 2);
    expect(copse.state).toBe("suspended");
    const waiting = copse.create("/waiting").catch((error: unknown) => error);
    await copse.close();
    expect(await sent).toMatchObject({ code: "CLOSED", outcome: "unknown" });
    expect(await read).toMatchObject({ code: "CLOSED", outcome: "none" });
    expect(await waiting).toMatchObject({ code: "CLOSED", outcome: "none" });
  });

  it("that a reloaded page resumes still has its ephemerals, but not its locks", async () => {
    const hub = new TestEnsemble();
    let kept: { readonly id: string; readonly secret: string } | null = null;
    const keep = {
      load: () => kept,
      save: (session: typeof kept) => {
        kept = session;
      },
    };
    const before = await hub.connect({ keep });
    const { sessionId } = before;
    await lock(before, "/locks/a");
    const { path } = await before.create("/here", "", { ephemeral: true });
    const page = await hub.connect({ keep });
    expect(page.sessionId).toBe(sessionId);
    expect(await page.ephemerals()).toEqual([path]);
    expect((await lock(page, "/locks/a")).isHeld).toBe(true);
  });

  it("of a frozen page has ended at the first check after the pause, without a timer", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: timeoutMs });
    const { sessionSignal } = copse;
    hub.cutOff();
    hub.freeze(timeoutMs);
    expect(sessionSignal.aborted).toBe(true);
    expect(() => sessionSignal.throwIfAborted()).toThrow("SESSION_EXPIRED");
    expect(copse.state).toBe("expired");
  });

  it("continues if the server was paused, and gets a full timeout again", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: timeoutMs });
    hub.cutOff();
    hub.freeze(10 * timeoutMs);
    await hub.advance(300);
    expect(hub.member().figures.sessions).toBe(1);
    await hub.advance(timeoutMs - 1_000);
    expect(hub.member().figures.sessions).toBe(1);
    await hub.advance(2_000);
    expect(hub.member().figures.sessions).toBe(0);
    await copse.close();
  });

  it("has its full timeout again after a restart of the server", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: timeoutMs });
    await copse.create("/kept", "x", { ephemeral: true });
    await hub.advance(timeoutMs * 0.9);
    hub.restart();
    hub.cutOff();
    await hub.advance(timeoutMs - 500);
    expect(hub.member().figures.sessions).toBe(1);
    await hub.advance(1_500);
    expect(hub.member().figures.sessions).toBe(0);
    expect(hub.member().tree.find("/kept")).toBeUndefined();
  });
});

describe("a lock under faults", () => {
  it("never has two holders with live signals, and its tokens grow", { tags: "ci" }, async () => {
    const { hub, mostAtOnce, tokens } = await contend({
      speeds: [0.95, 1, 1.05],
      rounds: 60,
      holdMs: 40,
      take: (copse) => lock(copse, "/locks/x"),
    });
    expect(mostAtOnce).toBe(1);
    expect(tokens.length).toBeGreaterThan(50);
    expect(tokens).toEqual([...tokens].sort((a, b) => a - b));
    expect(new Set(tokens).size).toBe(tokens.length);
    expect(hub.member().tree.find("/locks")?.numChildren).toBe(0);
  });
});

it("X7: a client closes its ghost, but only after the full timeout", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const terms = election(copse, "/e", { onError });
  await terms.next();
  hub.kill("1");
  await hub.advance(22_000);
  hub.start("1");
  const next = peek(terms.next());
  await hub.advance(11_000);
  expect([copse.state, next()]).toEqual(["connected", null]);
  await hub.advance(1_000);
  expect([next()?.value?.isHeld, hub.member().figures.sessions]).toEqual([true, 1]);
});

it("a token causes no txn before it expires", async () => {
  await using hub = new TestEnsemble();
  await hub.connect({ token: JSON.stringify({ sub: "ada", iat: 1e12, exp: 1e12 + 3_600_000 }) });
  await hub.advance(5_000);
  const { index } = hub.member().figures;
  await hub.advance(5_000);
  expect(hub.member().figures.index).toBe(index);
});

function keeper() {
  let kept: { readonly id: string; readonly secret: string } | null = null;
  const save = (session: typeof kept): void => {
    kept = session;
  };
  return { load: () => kept, save };
}

it("a reloaded page can write before it has resumed its session", async () => {
  const hub = new TestEnsemble();
  const keep = keeper();
  for (const number of [0, 1, 2]) {
    const page = hub.client({ keep });
    const { path } = await page.create("/jobs/", "", { sequential: true, parents: true });
    expect(path).toBe(`/jobs/000000000${number}`);
    hub.cutOff(page);
  }
});

it("a page gets a new session if the kept session is over or another user's", async () => {
  const hub = new TestEnsemble();
  const keep = keeper();
  const load = async (sub: string) => {
    const page = hub.client({ keep, token: JSON.stringify({ sub, iat: 1e12, exp: 1.001e12 }) });
    await hub.until(page.create("/n-", "", { sequential: true, timeoutMs: 2_000 }));
    return page;
  };
  const ann = await load("ann");
  hub.cutOff(ann);
  const bob = await load("bob");
  expect(bob.sessionId).not.toBe(ann.sessionId);
  await bob.close();
  expect((await load("bob")).state).toBe("connected");
});

it("a client connects although its storage for `keep` is full", async () => {
  const hub = new TestEnsemble();
  const warned = vi.spyOn(console, "warn").mockImplementation(onError);
  onTestFinished(() => warned.mockRestore());
  const save = (): void => {
    throw new Error("full");
  };
  const copse = await hub.connect({ keep: { load: () => null, save } });
  expect([copse.state, warned.mock.calls.length]).toEqual(["connected", 1]);
});

it("a listener of the first identities can close the client", async () => {
  const hub = new TestEnsemble();
  const copse = hub.client();
  copse.addEventListener("identities", () => void copse.close());
  await hub.advance(100);
  expect([copse.state, copse.connectionSignal.aborted]).toEqual(["closed", true]);
  expect(hub.member().figures.sessions).toBe(0);
});
