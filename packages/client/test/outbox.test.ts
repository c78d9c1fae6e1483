/** Requests leave in order and within the hub's limits, and writes keep their ids. */
import { describe, expect, it, vi } from "vitest";
import { CopseError } from "../src/errors.ts";
import { Outbox, type PendingRequest, type WireLimits } from "../src/session/outbox.ts";

const wide: WireLimits = { frameBytes: 1_000_000, requests: 1_000 };
const expired = new CopseError("SESSION_EXPIRED", "it is over");

class Sending {
  readonly outbox = new Outbox();
  /** "ID CODE OUTCOME" of the requests that have failed. */
  readonly failed: string[] = [];

  add(kind: PendingRequest["kind"], message: Record<string, unknown> = {}): PendingRequest {
    const pending = this.outbox.add(message, kind, (error) => {
      const { code, outcome } = error as CopseError;
      this.failed.push(`${pending.id} ${code} ${outcome}`);
    });
    return pending;
  }

  requests(limits: Partial<WireLimits> = {}, isEarly?: boolean): Record<string, unknown>[] {
    return this.outbox
      .flush(0, { ...wide, ...limits }, isEarly)
      .flatMap((frame) => JSON.parse(frame));
  }

  ids(limits: Partial<WireLimits> = {}, isEarly?: boolean): unknown[] {
    return this.requests(limits, isEarly).map(({ id }) => id);
  }
}

function withRequests(...kinds: PendingRequest["kind"][]): Sending {
  const sending = new Sending();
  for (const kind of kinds) sending.add(kind);
  return sending;
}

describe("after a lost connection", () => {
  it("unanswered requests are sent again with their ids, behind those that restore it", () => {
    const sending = withRequests("write", "restoring", "read", "write");
    const { outbox } = sending;
    expect([outbox.isEmpty, outbox.hasUnsent, outbox.isRestoring]).toEqual([false, true, true]);
    expect([sending.ids(), outbox.hasUnsent, outbox.find(4)?.isResent]).toEqual([
      [2, 1, 3, 4],
      false,
      false,
    ]);
    outbox.remove(1);
    sending.add("restoring");
    outbox.rewind();
    expect([outbox.isRestoring, outbox.bytesInFlight]).toEqual([false, 0]);
    expect(sending.add("restoring")).toMatchObject({ id: 6, isResent: false });
    expect([sending.ids(), outbox.find(4)?.isResent]).toEqual([[6, 3, 4], true]);
    const restoring = [3, 6, 4].map((id) => outbox.remove(id) && outbox.isRestoring);
    expect([restoring, outbox.isEmpty, outbox.bytesInFlight]).toEqual([
      [true, false, false],
      true,
      0,
    ]);
    expect(outbox.remove(4)).toBeUndefined();
  });

  it("reads and writes keep the order of their calls, whether they were sent or not", () => {
    const sending = withRequests("write", "read", "write", "read", "write");
    expect(sending.ids({ requests: 7 })).toEqual([1, 2, 3]);
    sending.outbox.rewind();
    sending.add("read");
    expect(sending.ids()).toEqual([1, 2, 3, 4, 5, 6]);
  });

  it("a write that was given up is sent again, but no read and nothing that was never sent", () => {
    const sending = withRequests("write", "read");
    sending.ids();
    sending.add("write");
    for (const pending of [...sending.outbox.requests]) sending.outbox.giveUp(pending);
    expect([sending.ids(), sending.outbox.find(2)?.id]).toEqual([[], 2]);
    sending.outbox.rewind();
    expect(sending.ids()).toEqual([1]);
  });
});

it("a write acknowledges the newest answered write of its session, and keeps its own id", () => {
  const sending = withRequests("write", "read");
  expect(sending.requests()).toEqual([{ id: 1 }, { id: 2 }]);
  for (const id of [1, 2]) sending.outbox.remove(id);
  sending.add("write", { id: 99 });
  sending.add("read");
  expect(sending.requests()).toEqual([{ id: 3, ack: 1 }, { id: 4 }]);
  sending.outbox.fail(expired, true);
  sending.add("write");
  expect(sending.requests()).toEqual([{ id: 5 }]);
});

it.each([true, false])(
  "the end of a session fails writes, and reads on request (%s)",
  (isForAll) => {
    const sending = withRequests("write", "read");
    sending.ids();
    sending.add("write", { ephemeral: true });
    sending.outbox.fail(expired, isForAll);
    const read = isForAll ? ["2 SESSION_EXPIRED none"] : [];
    expect(sending.failed).toEqual([
      "1 SESSION_EXPIRED unknown",
      ...read,
      "3 SESSION_EXPIRED none",
    ]);
    expect([sending.ids(), sending.outbox.hasEphemerals]).toEqual([isForAll ? [] : [2], false]);
  },
);

it.each([
  [1, [2, 3]],
  [2, [4, 5]],
  [7, [8, 9]],
])("waiting requests get ids above %i, which an earlier page has used", (lastId, ids) => {
  const sending = withRequests("read");
  sending.ids();
  sending.add("write");
  sending.add("write");
  sending.outbox.raise(lastId);
  expect([sending.ids(), sending.outbox.nextId()]).toEqual([ids, ids[1]! + 1]);
  expect([...sending.outbox.requests].map(({ id }) => id)).toEqual([1, ...ids]);
});

it.each([
  [{ op: "create" }, false],
  [{ op: "multi", ops: [{}] }, false],
  [{ op: "create", ephemeral: true }, true],
  [{ op: "acquire" }, true],
  [{ op: "takeJob" }, true],
  [{ op: "multi", ops: [{}, { ephemeral: true }] }, true],
])("%j may leave an ephemeral: %s", (message, hasEphemerals) => {
  const sending = new Sending();
  for (const one of [message, {}]) sending.add("write", one);
  expect(sending.outbox.hasEphemerals).toBe(hasEphemerals);
});

describe("the limits", () => {
  it("of requests and bytes hold back the rest until an answer comes, but never the first", () => {
    const sending = withRequests("read", "read", "read", "read", "read");
    expect(sending.ids({ requests: 1, receivedBytes: 0 })).toEqual([1]);
    expect(sending.ids({ receivedBytes: 2 * sending.outbox.bytesInFlight })).toEqual([]);
    expect(sending.ids({ requests: 6 })).toEqual([2]);
    sending.outbox.remove(1);
    expect(sending.ids({ requests: 6 })).toEqual([3]);
  });

  it("before the connect's reply let only subscriptions leave, up to the first other call", () => {
    const sending = new Sending();
    expect(sending.ids({}, true)).toEqual([]);
    for (const op of ["subscribe", "get", "subscribe"]) sending.add("read", { op });
    expect([sending.ids({}, true), sending.ids()]).toEqual([[1], [2, 3]]);
  });

  it("of a frame hold for any text, and small requests share a frame in their order", () => {
    const sending = new Sending();
    const messages = [1, 30, 30, 90, 1, 1].map((length) => ({
      ["long name".repeat(9)]: [null, -Number.MAX_VALUE, "\u0001".repeat(length)],
    }));
    for (const message of messages) sending.add("write", message);
    const frames = sending.outbox.flush(0, { ...wide, frameBytes: 680 });
    expect(frames.map((frame) => JSON.parse(frame).length ?? "alone")).toEqual([
      2,
      "alone",
      "alone",
      2,
    ]);
    expect(Math.max(...frames.map(({ length }) => length))).toBeLessThanOrEqual(680);
    expect(frames.flatMap((frame) => JSON.parse(frame))).toEqual(
      messages.map((message, at) => ({ id: at + 1, ...message })),
    );
  });

  it("of a frame are met with base64 if that is shorter, or the request fails unsent", () => {
    const sending = new Sending();
    const data = "\u0001".repeat(30);
    sending.add("write", { data, version: 1n, why: undefined, acl: null, ops: [] });
    sending.add("write", { data: "é".repeat(50) });
    sending.add("write", { data: "x".repeat(82) });
    sending.add("write", { version: 2n });
    expect(sending.requests({ frameBytes: 100 })).toEqual([
      { id: 1, data64: btoa(data), version: 1, acl: null, ops: [] },
      { id: 3, data: "x".repeat(82) },
      { id: 4, version: 2 },
    ]);
    expect([sending.failed, sending.outbox.find(2)]).toEqual([["2 TOO_LARGE none"], undefined]);
    sending.add("write", { version: 3n });
    expect(sending.requests()).toEqual([{ id: 5, version: 3 }]);
  });

  it("of pending requests refuse a call, but not the restoring of a connection", () => {
    const [outbox, settle] = [new Outbox(), vi.fn()];
    for (let count = 0; count < 100_000; count++) outbox.add({}, "read", settle);
    expect(() => outbox.add({}, "read", settle)).toThrow("OVERLOADED");
    expect(outbox.add({}, "restoring", settle).id).toBe(100_001);
  });
});

it.each([[""], [null], [-Number.MAX_VALUE], [{ a: {} }]])(
  "no frame is empty or too large, for any limit: %j",
  (value) => {
    const message = Object.fromEntries(Array.from({ length: 60 }, (_, at) => [`n${at}`, value]));
    const bytes = JSON.stringify({ id: 1, ...message }).length;
    for (let frameBytes = bytes; frameBytes < 3 * bytes; frameBytes += Math.ceil(bytes / 20)) {
      const sending = new Sending();
      for (let count = 0; count < 5; count++) sending.add("read", message);
      const lengths = sending.outbox.flush(0, { ...wide, frameBytes }).map(({ length }) => length);
      expect([Math.min(...lengths) >= bytes, Math.max(...lengths) <= frameBytes]).toEqual([
        true,
        true,
      ]);
    }
  },
);
