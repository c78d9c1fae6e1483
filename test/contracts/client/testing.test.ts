/** `@copse/testing` gives users an ensemble for their own tests. */

import { schedule } from "@copse/recipes/cron";
import { group } from "@copse/recipes/group";
import { lock } from "@copse/recipes/lock";
import { presence } from "@copse/recipes/presence";
import { services } from "@copse/recipes/service";
import { TestEnsemble, testEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";

describe("an ensemble for tests", () => {
  it("answers calls by itself, but time passes only on request", async () => {
    await using ensemble = await testEnsemble({ members: 3 });
    const from = ensemble.now();
    const copse = await ensemble.connect();
    await copse.create("/a", "1");
    expect((await copse.get("/a", { linearizable: true })).data).toBe("1");
    expect(ensemble.now()).toBe(from);
    let hasRung = false;
    ensemble.after(1_000, () => {
      hasRung = true;
    });
    await ensemble.advance(999);
    expect(hasRung).toBe(false);
    await ensemble.advance(1);
    expect(hasRung).toBe(true);
  });

  it("elects another leader when one is killed or cut off, and accepts it again later", async () => {
    await using ensemble = await testEnsemble({ members: 3 });
    const copse = await ensemble.connect();
    await copse.create("/a", "1");
    const first = ensemble.leader!;
    ensemble.kill(first);
    await ensemble.until(copse.set("/a", "2"));
    const second = ensemble.leader!;
    expect(second).not.toBe(first);
    ensemble.start(first);
    await ensemble.advance(2_000);
    expect(ensemble.member(first).tree.zxid).toBe(ensemble.member(second).tree.zxid);
    const others = ensemble.members.filter((id) => id !== second);
    ensemble.partition([second], others);
    const reader = await ensemble.connect({ member: others[0]! });
    await ensemble.until(reader.set("/a", "3"));
    ensemble.heal();
    await ensemble.advance(5_000);
    expect((await ensemble.until(copse.get("/a", { linearizable: true }))).data).toBe("3");
    expect(() => ensemble.kill("9")).toThrow("there is no member 9");
  });

  it("checks data by the JSON Schemas of policies, like a server", async () => {
    await using ensemble = await testEnsemble();
    const copse = await ensemble.connect();
    const policy = JSON.stringify({ schema: { port: { type: "integer", maximum: 65_535 } } });
    await copse.create("/copse/history/app", policy, { parents: true });
    await copse.create("/app");
    await expect(copse.create("/app/port", "70000")).rejects.toMatchObject({ code: "SCHEMA" });
    await copse.create("/app/port", "80");
  });

  it("expires one session, and no other", async () => {
    await using ensemble = new TestEnsemble();
    const [one, other] = [
      await ensemble.connect({ sessionTimeoutMs: 10_000 }),
      await ensemble.connect({ sessionTimeoutMs: 10_000 }),
    ];
    const held = await lock(one, "/lock");
    const { sessionId } = other;
    const next = lock(other, "/lock");
    await ensemble.expireSession(one);
    expect(held.signal.aborted).toBe(true);
    expect((await next).token).toBeGreaterThan(held.token);
    expect([one.state, other.sessionId]).toEqual(["connected", sessionId]);
    await expect(one.create("/x", null, { guard: held.guard })).rejects.toMatchObject({
      code: "GUARD_FAILED",
    });
  });

  it("accepts the passwords of users, whose znodes others can't read", async () => {
    await using ensemble = new TestEnsemble();
    const credential = "ann:secret";
    const ann = await ensemble.connect({ auth: () => [{ scheme: "digest", credential }] });
    const acl = [{ scheme: "auth", id: "", perms: ["read"] }] as const;
    await ann.create("/private", "mine", { acl });
    const other = await ensemble.connect();
    await expect(other.get("/private")).rejects.toMatchObject({ code: "NO_AUTH" });
    await ensemble.until(other.auth({ scheme: "digest", credential }));
    expect((await other.get("/private")).data).toBe("mine");
  });

  it("reports a wait that never ends", { tags: "ci" }, async () => {
    await using ensemble = new TestEnsemble();
    const [one, other] = [await ensemble.connect(), await ensemble.connect()];
    await lock(one, "/lock");
    await expect(ensemble.until(lock(other, "/lock"))).rejects.toThrow(
      "not settled within 600000 simulated",
    );
  });
});

it("a seed decides the names of the recipes' znodes", async () => {
  const namesOf = async (seed: number) => {
    const hub = await testEnsemble({ seed });
    const copse = await hub.connect();
    const names = [
      (await group(copse, "/group").join()).id,
      (await services(copse).register("pay", { url: "a" })).id,
      (await presence(copse, "/room", { user: "Ann" })).id,
      (await lock(copse, "/lock", { naming: "curator" })).path,
    ];
    await hub.close();
    return names;
  };
  const first = await namesOf(1);
  expect(await namesOf(1)).toEqual(first);
  expect(new Set([...first, ...(await namesOf(2))]).size).toBe(8);
});

it("a simulated hub refuses a token that it can't read", async () => {
  await using ensemble = await testEnsemble();
  const refused = ensemble.client({ token: "abc" });
  await ensemble.advance(100);
  expect(refused.status.get().reason).toMatch(/AUTH_FAILED/);
  await ensemble.connect({ token: JSON.stringify({ sub: "ann", iat: 1e12, exp: 2e12 }) });
});

it("a timer with the delay NaN runs at once, as on a real clock", async () => {
  await using ensemble = await testEnsemble();
  const rung: number[] = [];
  for (const ms of [5, Number.NaN]) ensemble.after(ms, () => rung.push(ms));
  await ensemble.advance(5);
  expect(rung).toEqual([Number.NaN, 5]);
});

it("an ensemble also closes a client that is cut off", async () => {
  const ensemble = await testEnsemble();
  const clients = [await ensemble.connect(), await ensemble.connect()];
  ensemble.cutOff(clients[0]);
  await ensemble.close();
  expect(clients.map(({ state }) => state)).toEqual(["closed", "closed"]);
});

it("a client of an unknown member is refused by name", async () => {
  await using ensemble = await testEnsemble();
  expect(() => ensemble.client({ member: "9" })).toThrow("there is no member 9");
  await ensemble.connect({ member: "1" });
});

it("elected waits for a leader that reaches a majority", async () => {
  await using ensemble = await testEnsemble({ members: 3 });
  const former = ensemble.leader!;
  const others = ensemble.members.filter((id) => id !== former);
  ensemble.partition([former], others);
  await ensemble.elected();
  expect(others).toContain(ensemble.leader);
});

it("the clock can start just before a nightly job", async () => {
  const startsAt = new Date("2027-03-01T02:59Z");
  await using ensemble = await testEnsemble({ startsAt });
  const copse = await ensemble.connect();
  const runs: string[] = [];
  const job = ({ at }: { at: Date }) => void runs.push(at.toISOString());
  schedule(copse, "/cron/nightly", "0 3 * * *", job);
  expect((await copse.create("/a")).stat.ctime - startsAt.getTime()).toBeLessThan(1_000);
  await ensemble.advance(55_000);
  expect(runs).toEqual([]);
  await ensemble.advance(10_000);
  expect(runs).toEqual(["2027-03-01T03:00:00.000Z"]);
});
