import { expect, it } from "vitest";
import type { Connection } from "../src/connections/connection.ts";
import { Floods } from "../src/figures/floods.ts";

/** Each call is a new connection. */
function throttle(floods: Floods, name: string, times: number, heardAt = 0): void {
  const identities = [
    { scheme: "digest", id: "ada:hash" },
    { scheme: "token", id: "hub:billing" },
  ];
  const connection = { name, address: "127.0.0.1", heardAt, caller: { identities } };
  for (let done = 0; done < times; done++)
    floods.throttled(connection as unknown as Connection, null);
}

it("adds up a client's connections, names its token, and forgets it after a quiet minute", () => {
  const floods = new Floods();
  throttle(floods, "importer", 99);
  throttle(floods, "neighbour", 1);
  expect(floods.shown).toEqual([]);
  throttle(floods, "importer", 1);
  floods.tick(59_000);
  expect(floods.shown).toMatchObject([
    { name: "importer", identity: "token hub:billing", refusals: 100 },
  ]);
  floods.tick(60_000);
  expect(floods.shown).toEqual([]);
});

it("keeps a fixed number of clients, and the worst among them", () => {
  const floods = new Floods();
  throttle(floods, "worst", 500);
  for (let count = 0; count < 100; count++) throttle(floods, `other-${count}`, 100);
  expect(floods.shown).toHaveLength(32);
  expect(floods.shown[0]).toMatchObject({ name: "worst", refusals: 500 });
});

it("doesn't add up rare refusals", () => {
  const floods = new Floods();
  for (let now = 0; now < 3_600_000; now += 50_000) {
    floods.tick(now);
    throttle(floods, "bursty", 10, now);
    expect(floods.shown).toEqual([]);
  }
});
