/** A semaphore admits a limited number of holders, in order. */

import type { Copse } from "@copse/client";
import { semaphore } from "@copse/recipes/semaphore";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { contend, type Holder } from "../../support/contention.ts";
import { clientsOf, ghosts, quiet } from "../../support/recipe-clients.ts";

describe("a semaphore", () => {
  it("admits a limited number of clients, and the next one for each that leaves, in order", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 6);
    const order: number[] = [];
    const leases = clients.map(async (copse, at) => {
      const lease = await semaphore(copse, "/s", { permits: 2 });
      order.push(at);
      return lease;
    });
    await quiet(clients);
    expect(order).toEqual([0, 1]);
    for (let at = 0; at < 6; at++) {
      await (await leases[at]!).close();
      await quiet(clients);
      expect(order).toEqual(Array.from({ length: Math.min(6, at + 3) }, (_, number) => number));
    }
    const tokens = (await Promise.all(leases)).map(({ token }) => token);
    expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => a - b));
    expect(await clients[0]!.exists("/s")).toBeNull();
  });

  it("wakes only the first in the queue after a release", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 12);
    const first = await semaphore(clients[0]!, "/s", { permits: 1 });
    const others = clients.slice(1).map((copse) => semaphore(copse, "/s", { permits: 1 }));
    await quiet(clients);
    const looks = (): number => hub.member().figures.requests.get("children") ?? 0;
    const before = looks();
    await first.close();
    await others[0];
    await quiet(clients);
    // The new holder and the next in line, however many wait.
    expect(looks() - before).toBeLessThanOrEqual(4);
  });

  it("fails after its time limit, leaves nothing behind, and refuses invalid options", async () => {
    const hub = new TestEnsemble();
    const [one, two] = (await clientsOf(hub, 2)) as [Copse, Copse];
    const lease = await semaphore(one, "/s", { permits: 1 });
    await expect(hub.until(semaphore(two, "/s", { permits: 1, waitMs: 1 }))).rejects.toMatchObject({
      code: "TIMEOUT",
    });
    await expect(semaphore(two, "/s", { permits: 0 })).rejects.toThrow(RangeError);
    await quiet([one, two]);
    expect(await one.exists("/s/queue")).toBeNull();
    await lease.close();
    await (await semaphore(two, "/s", { permits: 1 })).close();
  });
});

describe("under cuts, lost sessions and restarts", () => {
  const kinds: readonly {
    name: string;
    most: number;
    holdMs: number;
    take: (copse: Copse) => Promise<Holder>;
  }[] = [
    {
      name: "a semaphore of one",
      most: 1,
      holdMs: 250,
      take: (copse) => semaphore(copse, "/shared", { permits: 1 }),
    },
    {
      name: "a semaphore of two",
      most: 2,
      holdMs: 250,
      take: (copse) => semaphore(copse, "/shared", { permits: 2 }),
    },
  ];
  for (const { name, most, holdMs, take } of kinds) {
    it(`${name} never has more than ${most} holders with live signals, and no token comes twice`, {
      tags: "ci",
    }, async () => {
      const { hub, mostAtOnce, tokens } = await contend({
        speeds: [0.95, 1, 1.02, 1.05],
        rounds: 40,
        holdMs,
        take,
      });
      expect(mostAtOnce).toBe(most);
      expect(tokens.length).toBeGreaterThan(20);
      expect(new Set(tokens).size).toBe(tokens.length);
      if (most === 1) expect(tokens).toEqual([...tokens].sort((a, b) => a - b));
      expect(ghosts(hub, "/shared")).toEqual([]);
    });
  }
});
