/** The failures that every recipe must survive, in groups. */
import { lock } from "@copse/recipes/lock";
import { expect, vi } from "vitest";
import { nonsense } from "../../support/nonsense.ts";
import { ghosts } from "../../support/recipe-clients.ts";
import { aborted } from "../../support/worker-clients.ts";
import { type AppProcess, type Fault, never, type Rig, timeoutMs } from "./rig.ts";
import { grantOnly } from "./rules.ts";

const broken = new Error("the database is down");
const throwing: Fault = () => Promise.reject(broken);

/** Starts a process whose first calls have the fault. */
async function faulty(rig: Rig, fault: Fault): Promise<AppProcess> {
  rig.fault = fault;
  const process = rig.start();
  await rig.hub.advance(3_000);
  expect(rig.calls).toBeGreaterThan(0);
  return process;
}

async function outlives(rig: Rig, fault: Fault): Promise<void> {
  const process = await faulty(rig, fault);
  rig.fault = null;
  await rig.endSessions();
  await rig.recovers(process);
  await rig.hub.advance(60_000);
  await rig.recovers(process, 0);
  await rig.stops(process, 1_000);
}

/** Twice, because the second outage must be reported too. */
async function outage(
  rig: Rig,
  code: string,
  ms: number,
  begin: () => unknown,
  end: () => unknown,
): Promise<void> {
  const process = await rig.working();
  for (const _ of [1, 2]) {
    await begin();
    await rig.isPaced(ms);
    expect(process.errors, "X3: a report during the outage").not.toEqual([]);
    await end();
    await rig.hub.until(rig.admin.connected());
    await rig.recovers(process);
    rig.isLoud(process, code);
  }
}

async function allow(rig: Rig, scheme: "world" | "token", id: string): Promise<void> {
  const perms = ["read", "write", "create", "delete", "admin"] as const;
  await rig.admin.multi(
    rig.paths.map((path) => ({ op: "setAcl", path, acl: [{ scheme, id, perms }] })),
  );
}

export const failures: Record<string, Record<string, (rig: Rig) => Promise<void>>> = {
  "the function": {
    "throws at once, always": async (rig) => {
      const process = await faulty(rig, throwing);
      await rig.isPaced(60_000);
      expect(process.errors).toContain(broken);
      rig.isVisible("failing");
      expect((await rig.hub.until(lock(process.copse, "/other"))).isHeld, "X1").toBe(true);
      await rig.stops(process, 1_000);
    },
    "throws for ten minutes": async (rig) => {
      const process = await faulty(rig, throwing);
      await rig.isPaced(600_000);
      rig.fault = null;
      await rig.recovers(process);
    },
    "never settles": (rig) => outlives(rig, never),
    "returns long after the abort": (rig) =>
      outlives(rig, (signal) => aborted(signal).then(() => rig.sleep(40_000))),
    "crashes the process": async (rig) => {
      let process = await faulty(rig, (_signal, own) => {
        own.kill();
        return never();
      });
      for (let second = 0; second < 120; second++) {
        if (!process.isAlive) process = rig.start();
        await rig.hub.advance(1_000);
      }
      expect(rig.processes.length, "X4: crashes").toBeLessThan(15);
      rig.fault = null;
      await rig.recovers(process.isAlive ? process : rig.start(), 600_000);
    },
  },
  onError: {
    "throws itself": async (rig) => {
      const logged = vi.spyOn(console, "error").mockImplementation(() => {});
      const process = await rig.working();
      rig.isOnErrorBroken = true;
      rig.fault = throwing;
      rig.hub.kill("1");
      await rig.hub.advance(2 * timeoutMs);
      rig.hub.start("1");
      await rig.hub.advance(20_000);
      rig.fault = null;
      await rig.recovers(process);
      expect(logged).toHaveBeenCalled();
    },
  },
  "the process": {
    "gets SIGTERM": async (rig) => {
      const process = await rig.working();
      await rig.hub.until(process.recipe.close());
      await rig.hub.advance(100);
      expect([ghosts(rig.hub, "/app"), process.errors]).toEqual([[], []]);
      await rig.working();
    },
    "gets SIGTERM without a hub": async (rig) => {
      const process = await rig.working();
      rig.hub.kill("1");
      await rig.hub.advance(100);
      await rig.stops(process, timeoutMs);
    },
    "gets SIGTERM late in an outage": async (rig) => {
      const process = await rig.working();
      rig.hub.kill("1");
      await rig.hub.advance(2 * timeoutMs);
      await rig.stops(process, 1_000);
    },
    "blocks right after the start, until its session is lost": async (rig) => {
      const process = await rig.working();
      for (let microtasks = 0; microtasks < 4; microtasks++) {
        await rig.hub.until(process.recipe.close());
        Object.assign(process, { recipe: rig.adapter.start(process, rig) });
        for (let count = 0; count < microtasks; count++) await Promise.resolve();
        rig.hub.freeze(timeoutMs);
        await rig.hub.advance(3 * timeoutMs);
        await rig.recovers(process);
      }
    },
    "is killed": async (rig) => {
      (await rig.working()).kill();
      await rig.hub.advance(90_000);
      rig.isVisible("undone");
      await rig.working();
    },
    "is in a crash loop": async (rig) => {
      const healthy = await rig.working();
      for (let life = 0; life < 10; life++) {
        const process = rig.start();
        await rig.hub.advance(1_500);
        process.kill();
      }
      await rig.recovers(healthy, 3 * timeoutMs);
    },
    "is one of five that are replaced in turn": async (rig) => {
      for (const old of [1, 2, 3, 4, 5].map(() => rig.start())) {
        await rig.hub.advance(2_000);
        await rig.stops(old, 1_000);
        rig.start();
      }
      for (const other of rig.processes.slice(5, -1)) await rig.stops(other, 1_000);
      await rig.recovers(rig.processes.at(-1)!, timeoutMs);
      expect(rig.processes.flatMap(({ errors }) => errors)).toEqual([]);
    },
  },
  "the credentials": {
    expire: async (rig) => {
      rig.issueToken(15_000);
      const process = await rig.working();
      await rig.hub.advance(15_000);
      // A hub that admits no anonymous clients does this itself.
      rig.hub.dropConnections();
      await rig.isPaced(30_000);
      rig.issueToken();
      await rig.recovers(process);
      rig.isLoud(process, "AUTH_FAILED");
    },
    "are revoked": (rig) =>
      outage(
        rig,
        "AUTH_FAILED",
        30_000,
        async () => {
          await rig.admin.revoke("token sim:app", { before: rig.wall + 1 });
          rig.hub.dropConnections();
        },
        () => rig.issueToken(),
      ),
    "are revoked, and the connection stays": async (rig) => {
      await grantOnly(rig.admin, "app");
      const process = await rig.working();
      await rig.admin.revoke("token sim:app", { before: rig.wall + 1, keepSessions: true });
      await rig.isPaced(30_000);
      rig.issueToken();
      await rig.recovers(process);
    },
    "do not allow the path": (rig) =>
      outage(
        rig,
        "NO_AUTH",
        30_000,
        () => allow(rig, "token", "sim:other").then(() => rig.endSessions()),
        () => allow(rig, "world", "anyone"),
      ),
  },
  "a wrong rule": {
    "is in force for a while": async (rig) => {
      const process = await rig.working();
      for (const ms of [1_000, 3_000, 30_000]) {
        await grantOnly(rig.admin, "other");
        await rig.isPaced(ms);
        await grantOnly(rig.admin, "app");
        await rig.recovers(process);
      }
    },
    "is in force during the close": async (rig) => {
      const process = await rig.working();
      await grantOnly(rig.admin, "other");
      await rig.hub.until(process.recipe.close());
      await rig.isPaced(30_000);
      await grantOnly(rig.admin, "app");
      await rig.hub.advance(11_000);
      expect(ghosts(rig.hub, "/app"), "X12: nothing is left").toEqual([]);
    },
  },
  "the hub": {
    "is down at the start": async (rig) => {
      rig.hub.kill("1");
      const process = rig.start();
      await rig.isPaced(2 * timeoutMs);
      rig.isLoud(process, "UNAVAILABLE");
      rig.hub.start("1");
      await rig.hub.until(rig.admin.connected());
      await rig.recovers(process);
    },
    "is down for two session timeouts": (rig) =>
      outage(
        rig,
        "UNAVAILABLE",
        2 * timeoutMs,
        () => rig.hub.kill("1"),
        () => rig.hub.start("1"),
      ),
    // To its clients, a restored hub is another cluster with earlier data.
    "is restored": async (rig) => {
      const [allowing, strict] = [await rig.working({ allowClusterChange: true }), rig.start()];
      await rig.hub.advance(2_000);
      rig.hub.restart({ wiped: true });
      rig.holders.clear();
      await rig.hub.advance(timeoutMs);
      await rig.prepare();
      await rig.recovers(allowing);
      rig.isLoud(strict, "CLUSTER_CHANGED");
    },
    "has a full budget for a minute": (rig) =>
      outage(
        rig,
        "QUOTA_EXCEEDED",
        60_000,
        () =>
          rig.admin
            .create("/copse/quota/app", '{"count":0}', { parents: true })
            .then(() => rig.endSessions()),
        () => rig.admin.delete("/copse/quota/app"),
      ),
  },
  "the data": {
    "is deleted": async (rig) => {
      const process = await rig.working();
      await rig.admin.delete("/app", { recursive: true });
      await rig.isPaced(5_000);
      await rig.prepare();
      await rig.recovers(process);
    },
    "is overwritten": async (rig) => {
      const process = await rig.working();
      for (const data of [...nonsense(20), ""]) {
        await rig.admin.multi(rig.paths.map((path) => ({ op: "set", path, data })));
        if (data !== "" && data.length % 2 === 0) await rig.endSessions();
        await rig.isPaced(1_010);
      }
      await rig.prepare();
      await rig.recovers(process);
    },
    "has nonsense beside it": async (rig) => {
      const process = await rig.working();
      const { tree } = rig.hub.member();
      const folders = rig.paths.filter((path) => tree.find(path)!.kind.owner === null);
      for (const [at, data] of nonsense(5).entries())
        for (const folder of folders) await rig.admin.create(`${folder}/stray-${at}`, data);
      await rig.endSessions();
      await rig.isPaced(10_000);
      await rig.recovers(process);
    },
  },
};
