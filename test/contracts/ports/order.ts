/** The contract of every ordering engine with its member. */
import { Parts, payloadText } from "@copse/raft";
import type { Order, OrderEvent } from "@copse/replica";
import { expect, it } from "vitest";

export interface OrderUnderTest {
  readonly order: Order;
  readonly events: readonly OrderEvent[];
  settle(): Promise<void>;
  /** Crashes and reopens it, and returns the payloads that a member would replay. */
  crash(): Promise<readonly string[]>;
}

/** @param coordinates whether the engine decides about expiry itself */
export function orderContract(open: () => Promise<OrderUnderTest>, coordinates: boolean): void {
  const payloads = (events: readonly OrderEvent[]): string[] =>
    events.flatMap((event) =>
      event.kind === "entries"
        ? event.entries
            .map(({ payload }) => payloadText(payload))
            .filter((payload) => payload !== "")
        : [],
    );

  it("names a coordinator", async () => {
    const { events, settle } = await open();
    await settle();
    expect(events.filter((event) => event.kind === "coordinator").pop()).toMatchObject({
      member: "1",
      isHere: coordinates,
    });
  });

  it("returns an entry in parts as the same text", async () => {
    const { order, settle, events, crash } = await open();
    order.propose(new Parts(["first part, ", "é".repeat(10_000), " and the last"]));
    order.propose("another");
    await settle();
    const expected = [`first part, ${"é".repeat(10_000)} and the last`, "another"];
    expect(payloads(events)).toEqual(expected);
    expect(await crash()).toEqual(expected);
  });

  it("delivers entries asynchronously and once, in the order of their proposal, without gaps", async () => {
    const { order, events, settle } = await open();
    const proposed = Array.from({ length: 200 }, (_, at) => `{"n":${at}}`);
    const before = events.length;
    for (const payload of proposed) order.propose(payload);
    expect(payloads(events.slice(before))).toEqual([]);
    await settle();
    expect(payloads(events)).toEqual(proposed);
    const all = events.flatMap((event) => (event.kind === "entries" ? event.entries : []));
    const entries = all.slice(all.findIndex(({ payload }) => payload !== ""));
    for (const [at, { index, time, term }] of entries.entries()) {
      expect(index).toBe(entries[0]!.index + at);
      expect(time).toBeGreaterThan(0);
      expect(term).toBeGreaterThan(0);
    }
  });

  it("confirms a barrier after every earlier entry", async () => {
    const { order, events, settle } = await open();
    order.propose("{}");
    await settle();
    order.barrier(7, []);
    await settle();
    const own = events.filter(
      (event) => event.kind !== "entries" || event.entries.some(({ payload }) => payload !== ""),
    );
    expect(own.map(({ kind }) => kind).slice(-2)).toEqual(["entries", "confirmed"]);
    expect(own.at(-1)).toMatchObject({ ticket: 7 });
  });

  it("has all delivered entries after a crash, and no others", async () => {
    const { order, events, settle, crash } = await open();
    for (let at = 0; at < 20; at++) order.propose(`{"n":${at}}`);
    await settle();
    for (let at = 20; at < 30; at++) order.propose(`{"n":${at}}`);
    const given = payloads(events);
    const replayed = await crash();
    expect(replayed.slice(0, given.length)).toEqual(given);
    expect(replayed).toEqual(Array.from({ length: replayed.length }, (_, at) => `{"n":${at}}`));
  });
}
