/** Readers share a lock, and a writer holds it alone. */

import type { Copse } from "@copse/client";
import { readLock, writeLock } from "@copse/recipes/read-write-lock";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { contend } from "../../support/contention.ts";
import { clientsOf, ghosts, peek, quiet } from "../../support/recipe-clients.ts";

describe("a read-write lock", () => {
  it("is shared by readers, and exclusive for a writer, in the order of the queue", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 5);
    const [a, b, c, d, e] = clients as [Copse, Copse, Copse, Copse, Copse];
    const [one, two] = [await readLock(a, "/rw"), await readLock(b, "/rw")];
    const write = writeLock(c, "/rw");
    await quiet(clients);
    const late = readLock(d, "/rw");
    const [hasWritten, hasRead] = [peek(write), peek(late)];
    await quiet(clients);
    await one.close();
    await quiet(clients);
    // A reader that came after the writer does not overtake it.
    expect([hasWritten(), hasRead()]).toEqual([null, null]);
    await two.close();
    const writer = await write;
    await quiet(clients);
    expect(hasRead()).toBeNull();
    expect(writer.token).toBeGreaterThan(two.token);
    await expect(hub.until(readLock(e, "/rw", { waitMs: 1 }))).rejects.toMatchObject({
      code: "TIMEOUT",
    });
    await writer.close();
    await (await late).close();
    await quiet(clients);
    expect(await a.exists("/rw")).toBeNull();
  });

  it("wakes all readers after a writer, and only the next writer after a reader", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 9);
    const looks = (): number => hub.member().figures.requests.get("children") ?? 0;
    const writer = await writeLock(clients[0]!, "/rw");
    const readers = clients.slice(1, 5).map((copse) => readLock(copse, "/rw"));
    await quiet(clients);
    const waiting = clients.slice(5).map((copse) => writeLock(copse, "/rw"));
    await quiet(clients);
    const before = looks();
    await writer.close();
    const held = await Promise.all(readers);
    await quiet(clients);
    const writers = waiting.map(peek);
    const holding = (): boolean[] => writers.map((look) => look() !== null);
    for (const reader of held.slice(0, 3)) await reader.close();
    await quiet(clients);
    expect(holding()).toEqual([false, false, false, false]);
    await held[3]!.close();
    await waiting[0];
    await quiet(clients);
    expect([holding(), looks() - before]).toEqual([[true, false, false, false], 0]);
  });
});

describe("under cuts, lost sessions and restarts", () => {
  it("a write lock never has more than 1 holders with live signals, and no token comes twice", {
    tags: "ci",
  }, async () => {
    const { hub, mostAtOnce, tokens } = await contend({
      speeds: [0.95, 1, 1.02, 1.05],
      rounds: 40,
      holdMs: 40,
      take: (copse) => writeLock(copse, "/shared"),
    });
    expect(mostAtOnce).toBe(1);
    expect(tokens.length).toBeGreaterThan(20);
    expect(new Set(tokens).size).toBe(tokens.length);
    expect(tokens).toEqual([...tokens].sort((a, b) => a - b));
    expect(ghosts(hub, "/shared")).toEqual([]);
  });
});

describe("a writer that becomes a reader", () => {
  it("lets in the readers after it, but no waiting writer, and keeps its token", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 4);
    const [a, b, c, d] = clients as [Copse, Copse, Copse, Copse];
    const writer = await writeLock(a, "/rw");
    const early = readLock(b, "/rw");
    await quiet(clients);
    const waiting = writeLock(c, "/rw");
    await quiet(clients);
    const late = readLock(d, "/rw");
    const [hasRead, hasWritten, hasReadLate] = [peek(early), peek(waiting), peek(late)];
    const reader = await writer.downgrade();
    await quiet(clients);
    expect([hasRead() === null, hasWritten(), hasReadLate()]).toEqual([false, null, null]);
    expect([writer.signal.aborted, reader.signal.aborted, reader.token]).toEqual([
      true,
      false,
      writer.token,
    ]);
    await expect(a.create("/x", null, { guard: writer.guard })).rejects.toMatchObject({
      code: "GUARD_FAILED",
    });
    await a.create("/x", null, { guard: reader.guard });
    await reader.close();
    await hasRead()!.close();
    const next = await waiting;
    expect(next.token).toBeGreaterThan(reader.token);
    await next.close();
    await (await late).close();
    await expect(next.downgrade()).rejects.toMatchObject({ code: "CLOSED" });
    expect(ghosts(hub, "/rw")).toEqual([]);
  });
});
