import type { MemberStats } from "@copse/protocol";
import { expect, it } from "vitest";
import type { Connection } from "../src/connections/connection.ts";
import { causeOf } from "../src/figures/refusal-causes.ts";
import { RefusedClients, withoutHiddenPaths } from "../src/figures/refused-clients.ts";

/** Each call is a new connection. */
function throttle(
  table: RefusedClients,
  name: string,
  times: number,
  kind = "authenticated",
): void {
  const identities = [
    { scheme: "digest", id: "ada:hash" },
    { scheme: "token", id: "hub:billing" },
  ];
  const connection = {
    who: { name, address: "127.0.0.1" },
    holder: { key: "", kind },
    caller: { identities },
  };
  for (let done = 0; done < times; done++)
    table.request(connection as unknown as Connection, { code: "THROTTLED", message: "" }, null);
}

it("adds up a client's connections, names its token, and forgets it after a quiet minute", () => {
  const table = new RefusedClients();
  throttle(table, "importer", 99);
  throttle(table, "neighbour", 1);
  expect(table.floods).toEqual([]);
  throttle(table, "importer", 1);
  table.tick(59_000);
  expect(table.floods).toMatchObject([
    { name: "importer", identity: "token hub:billing", refusals: 100 },
  ]);
  table.tick(60_000);
  expect(table.floods).toEqual([]);
});

it("keeps a fixed number of clients, and the worst among them", () => {
  const table = new RefusedClients();
  throttle(table, "worst", 500);
  for (let count = 0; count < 100; count++) throttle(table, `other-${count}`, 100);
  expect(table.floods).toHaveLength(32);
  expect(table.floods[0]).toMatchObject({ name: "worst", refusals: 500 });
});

it("doesn't add up rare refusals", () => {
  const table = new RefusedClients();
  for (let now = 0; now < 3_600_000; now += 50_000) {
    table.tick(now);
    throttle(table, "bursty", 10);
    expect(table.floods).toEqual([]);
  }
});

it("[I9] names no path that the rules hide from the admin", () => {
  const refused = [
    { cause: "quota", reason: "the quota of /hidden", path: "/hidden/a" },
    { cause: "quota", reason: "full", path: "/open", folder: "/hidden" },
    { cause: "rights", reason: "denied", path: "/open" },
  ];
  const stats = { refused, follows: { refused } } as unknown as MemberStats;
  const shown = withoutHiddenPaths(stats, (path) => path === "/open");
  expect(JSON.stringify(shown)).not.toContain("/hidden");
  expect(shown.refused![2]).toEqual(refused[2]);
});

it("[I9] lets no stranger displace a known client", () => {
  const table = new RefusedClients();
  throttle(table, "known", 100);
  for (let count = 0; count < 100; count++) throttle(table, `stranger-${count}`, 200, "anonymous");
  expect(table.floods).toHaveLength(33);
  expect(table.floods.filter(({ unproved }) => !unproved)).toMatchObject([{ name: "known" }]);
});

it.each([
  ["NO_NODE", null],
  ["NO_AUTH", "rights"],
  ["BAD_ARGUMENTS", "request"],
] as const)("[I9] the cause of %s is %s", (code, cause) => {
  expect(causeOf({ code, message: "" })).toBe(cause);
});

it("logs a limit only for a ZooKeeper client, which gets no message", () => {
  const told: unknown[] = [];
  const table = new RefusedClients();
  const trace = { tell: (event: unknown) => told.push(event) };
  table.connect({ trace } as unknown as Parameters<RefusedClients["connect"]>[0]);
  for (const [name, isZookeeper] of Object.entries({ kazoo: true, worker: false })) {
    const connection = { who: { name }, isZookeeper, holder: null, caller: { identities: [] } };
    table.overLimit(connection as unknown as Connection, "too slow");
  }
  expect(told).toMatchObject([{ kind: "over-limit", name: "kazoo" }]);
});
