/** Observers of an election know its leader. */

import type { Copse } from "@copse/client";
import { election, observeLeader, type Term } from "@copse/recipes/election";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { clientsOf, ghosts, quiet } from "../../support/recipe-clients.ts";

describe("an election with observers", () => {
  it("shows the leader, each change, and that there is none", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 3);
    const [a, b, watcher] = clients as [Copse, Copse, Copse];
    const leaders = observeLeader(watcher, "/e");
    expect((await leaders.next()).value).toBeNull();
    const [one, two] = [election(a, "/e", { data: "a" }), election(b, "/e", { data: "b" })];
    const first = (await one.next()).value as Term;
    expect((await leaders.next()).value).toEqual({
      path: first.path,
      data: "a",
      token: first.token,
    });
    const second = two.next();
    const change = leaders.next();
    await quiet(clients);
    await first.resign();
    expect((await change).value).toMatchObject({
      data: "b",
      token: ((await second).value as Term).token,
    });
    const gone = leaders.next();
    await two.return();
    expect((await gone).value).toBeNull();
    await one.return();
    const last = leaders.next();
    await quiet(clients);
    await watcher.close();
    expect(await last).toEqual({ value: undefined, done: true });
    expect(ghosts(hub, "/e")).toEqual([]);
  });

  it.each([
    ["a leader", true],
    ["no leader", false],
  ])("E14: an observer of %s fails when it loses the right to see it", async (_, hasLeader) => {
    const hub = new TestEnsemble();
    const [admin, watcher] = (await clientsOf(hub, 2)) as [Copse, Copse];
    if (hasLeader) await election(admin, "/e").next();
    const leaders = observeLeader(watcher, "/e");
    await leaders.next();
    const next = leaders.next().catch((error) => error);
    await quiet([admin, watcher]);
    const allow = [{ scheme: "world", id: "anyone", perms: ["read", "admin"] }];
    const rules = [{ path: "/", allow }];
    await admin.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "deny", rules }));
    expect(await hub.until(next)).toMatchObject({ code: "NO_AUTH" });
  });

  it("wakes no observer if a candidate leaves", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 6);
    const held = election(clients[0]!, "/e");
    await held.next();
    const observers = clients.slice(4).map((copse) => observeLeader(copse, "/e"));
    for (const observer of observers) await observer.next();
    const pending = observers.map((observer) => observer.next());
    await quiet(clients);
    const looks = (): number => hub.member().figures.requests.get("children") ?? 0;
    const before = looks();
    const others = clients.slice(1, 4).map((copse) => election(copse, "/e").next());
    await quiet(clients);
    expect(looks() - before).toBe(0);
    await held.return();
    await Promise.all(pending);
    await others[0];
  });
});

it.each([
  ["resigns after each batch of 300 ms", 300, true, 34],
  ["ends its turn after each batch of 300 ms", 300, false, 34],
  ["resigns after each batch of 10 ms", 10, true, 1_000],
  ["spins", 0, false, 17],
])(
  "E2: the terms in ten seconds of a leader that %s",
  { tags: "ci" },
  async (_what, ms, resigns, expected) => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    let terms = 0;
    void (async () => {
      for await (const term of election(copse, "/e")) {
        terms++;
        await new Promise<void>((resolve) => hub.after(ms, resolve));
        if (resigns) await term.resign();
      }
    })();
    await hub.advance(9_999);
    expect(terms).toBe(expected);
  },
);
