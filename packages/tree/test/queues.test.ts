/** The index of queues agrees with a plain list of places. */
import { valueIn } from "@copse/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { QueuedZnode } from "../src/queues.ts";
import { Applying } from "./applying.ts";

const lanes = ["lock", "candidate", "read", "write"] as const;
type Lane = (typeof lanes)[number];
const numbered = (prefix: string, number: number): string =>
  prefix + String(number).padStart(10, "0");

function conflicts(one: string, other: string): boolean {
  const isShared = (lane: string): boolean => lane === "read" || lane === "write";
  return isShared(one) && isShared(other) ? one === "write" || other === "write" : one === other;
}

class Queueing extends Applying {
  readonly queues = this.tree.queues;
  #count = 0;

  join(prefix: string): QueuedZnode {
    const path = numbered(prefix, this.#count++);
    this.create(path, { ephemeral: true });
    return this.queues.placeOf(this.tree.find(path)!)!;
  }

  leave({ path }: QueuedZnode): void {
    this.write({ op: "delete", path });
  }
}

const pathsOf = (places: Iterable<QueuedZnode>): string =>
  [...places].map(({ path }) => String(path)).join();

it("a place is granted exactly when no conflicting place is ahead of it", async () => {
  const step = fc.oneof(
    fc.constantFrom<Lane>(...lanes, "read", "write"),
    fc.constantFrom<Lane>("read", "write"),
    fc.nat(9),
  );
  const property = fc.property(fc.array(step, { maxLength: 25, size: "max" }), (steps) => {
    const hub = new Queueing();
    let list: QueuedZnode[] = [];
    const blocked = (): QueuedZnode[] =>
      list.filter(({ lane }, at) => list.slice(0, at).some((ahead) => conflicts(ahead.lane, lane)));
    for (const step of steps) {
      if (typeof step === "string") list.push(hub.join(`/q/${step}-`));
      else if (step < list.length) {
        const [left, before] = [list[step]!, blocked()];
        hub.leave(left);
        list = list.filter((place) => place !== left);
        const granted = before.filter((place) => place !== left && !blocked().includes(place));
        expect(pathsOf(left.queue.grantedBy(left))).toBe(pathsOf(granted));
      }
      const queue = hub.queues.at("/q");
      expect([hub.queues.size, queue?.size ?? 0].join()).toBe(
        [Math.min(list.length, 1), list.length].join(),
      );
      if (queue === undefined) continue;
      expect(hub.queues.contended.has(queue) || list.length === 1).toBe(true);
      expect({
        first: pathsOf(queue.places(3)),
        blocked: pathsOf(list.filter((place) => queue.isBlocked(place))),
        blockers: lanes.map((lane) => queue.blockerOf(lane)?.path),
        waiter: queue.longestWaiter?.path,
        lane: pathsOf(queue.from(list[0]!)),
      }).toEqual({
        first: pathsOf(list.slice(0, 3)),
        blocked: pathsOf(blocked()),
        blockers: lanes.map((lane) => list.findLast((place) => conflicts(place.lane, lane))?.path),
        waiter: blocked().find(({ lane }) => lane !== "candidate")?.path,
        lane: pathsOf(list.filter(({ lane }) => lane === list[0]!.lane)),
      });
    }
  });
  await fc.assert(property, { numRuns: 60 });
});

it.each([
  ["/q/lock-0000000001", "lock"],
  ["/q/lock-12345678901", "lock"],
  ["/q/lock-01234567890", undefined],
  ["/q/lock-1", undefined],
  ["/q/lock-0000000001x", undefined],
  ["/q/a\u2028lock-0000000001", undefined],
  ["/q/other-0000000001", undefined],
  ["/lock-0000000001", undefined],
  ["/q/leases/job-0000000001", "job"],
  ["/q/leases/job-0000000001@key", "job"],
  ["/q/job-0000000001", undefined],
  ["/q/rlock__0000000001", "foreign"],
  ["/q/rlock__x-0000000001", undefined],
  [`/q/_c_${"a1-".repeat(12)}-read-0000000001`, "foreign"],
  [`/q/${"a1".repeat(16)}__lock__0000000001`, "foreign"],
  [`/q/_c_${"a".repeat(36)}-lock-0000000001`, "lock"],
  [`/q/x${"a1".repeat(16)}__lock__0000000001`, undefined],
])("the ephemeral %s is in the lane %s, and a persistent znode in none", (path, lane) => {
  for (const ephemeral of [true, false]) {
    const hub = new Queueing();
    hub.create(path, { ephemeral });
    const place = hub.queues.placeOf(hub.tree.find(path)!);
    expect([place?.lane, place?.queue.isBlocked(place) ?? false]).toEqual([
      ephemeral ? lane : undefined,
      false,
    ]);
    hub.write({ op: "delete", path });
    expect([hub.queues.size, hub.queues.contended.size]).toEqual([0, 0]);
  }
});

it("places are in the order of their numbers, also beyond ten digits, and queues in that of paths", () => {
  const hub = new Queueing();
  const paths = ["/b/write-9999999999", "/b/read-10000000000", "/a/lock-0000000001"];
  for (const path of paths) hub.create(path, { ephemeral: true });
  expect([...hub.queues.after(null)].map((queue) => pathsOf(queue.places(9)))).toEqual([
    paths[2],
    paths.slice(0, 2).join(),
  ]);
});

describe("a semaphore", () => {
  it("admits as many waiters as permits are free", () => {
    const hub = new Queueing();
    const waiters = [1, 2, 3].map(() => hub.join("/s/queue/lock-"));
    const admitted = (permits: number): string =>
      pathsOf(hub.queues.admitted(waiters[0]!.queue, permits));
    expect(admitted(2)).toBe(pathsOf(waiters.slice(0, 2)));
    const [first, second] = [1, 2].map(() => hub.join("/s/leases/lease-"));
    expect([1, 2, 3].map(admitted)).toEqual(["", "", waiters[0]!.path]);
    expect([first!.queue.isBlocked(second!), first!.queue.grantedBy(first!)]).toEqual([false, []]);
  });

  it("counts the wait of its first waiter, and of those that left without a permit", () => {
    const hub = new Queueing();
    const { queue } = hub.join("/s/leases/lease-");
    const waiter = hub.join("/s/queue/lock-");
    hub.time = 101;
    expect(hub.queues.waitMsMax(101)).toBe(100);
    hub.leave(waiter);
    expect([queue.givenUp(101), hub.queues.waitMsMax(500)]).toEqual([
      { count: 1, since: 1, until: 101 },
      100,
    ]);
    const [lucky, lease] = [hub.join("/s/queue/lock-"), hub.join("/s/leases/lease-")];
    hub.leave(lucky);
    expect(queue.givenUp(101)?.count).toBe(1);
    hub.leave(lease);
    expect(queue.givenUp(101)).toBeNull();
  });
});

it.each([
  ["/q/lock-", 2],
  ["/q/candidate-", 0],
  ["/q/takers/lock-", 0],
])(
  "of the places %s, %i count as waiters that gave up, until the holder changes",
  (prefix, count) => {
    const hub = new Queueing();
    const [holder, ...waiters] = [1, 2, 3, 4].map(() => hub.join(prefix));
    const { queue } = holder!;
    hub.time = 11;
    for (const waiter of waiters.slice(1)) hub.leave(waiter);
    expect([queue.givenUp(600_010)?.count ?? 0, queue.givenUp(600_011), queue.heldSince]).toEqual([
      count,
      null,
      1,
    ]);
    expect([hub.queues.waitMsMax(21), hub.queues.elections.has(queue)]).toEqual([
      count * 10,
      prefix === "/q/candidate-",
    ]);
    hub.leave(holder!);
    expect([queue.givenUp(11), queue.heldSince, queue.waitMs(21)]).toEqual([null, 11, 0]);
  },
);

it("the folders of jobs and workers are known as long as they exist", () => {
  const hub = new Queueing();
  const sizes = (): number[] =>
    [hub.queues.jobFolders, hub.queues.workerFolders, hub.queues.cronFolders].map(
      ({ size }) => size,
    );
  for (const path of ["/q/jobs", "/r/jobs", "/q/workers"]) hub.create(path);
  expect(sizes()).toEqual([2, 1, 0]);
  hub.write({ op: "delete", path: "/q", recursive: true });
  expect(sizes()).toEqual([1, 0, 0]);
});

it("only a queue that has had two places, or is in front of a semaphore, can have a waiter", () => {
  const hub = new Queueing();
  const [alone, beside, turn] = ["/s/other/lock-", "/s/leases/lock-", "/t/queue/lock-"].map(
    (prefix) => hub.join(prefix),
  );
  expect([...hub.queues.contended]).toEqual([turn!.queue]);
  expect([alone!.queue.longestWaiter, turn!.queue.longestWaiter]).toEqual([undefined, undefined]);
  hub.leave(hub.join("/s/queue/lock-"));
  expect(beside!.queue.givenUp(1)).toBeNull();
});

it("a lease that leaves grants no lock in its folder, and one from the turn's own txn is its permit", () => {
  const hub = new Queueing();
  const [lease] = ["/q/lease-", "/q/write-"].map((prefix) => hub.join(prefix));
  hub.leave(lease!);
  expect(lease!.queue.grantedBy(lease!)).toEqual([]);
  const paths = ["/s/queue/lock-0000000001", "/s/leases/lease-0000000001"];
  hub.write({
    op: "multi",
    ops: paths.map((path) => ({ op: "create", path, ephemeral: true, parents: true })),
  });
  hub.write({ op: "delete", path: paths[0] });
  expect(hub.queues.at("/s/leases")!.givenUp(1)).toBeNull();
});

describe("a znode is known as a cron job", () => {
  const state = '{"begun":"2027-01-01T00:00:00.000Z","ended":"2027-01-01T00:00:00.000Z"}';
  const known = (hub: Queueing): string =>
    [...hub.queues.cronFolders].map(({ name }) => name).join();

  it("if it is created with a state within the limit, until it is deleted", () => {
    const hub = new Queueing();
    const all = {
      cron: state,
      full: state.padEnd(16_384),
      large: state.padEnd(16_385),
      word: '"begun"',
    };
    for (const [name, data] of Object.entries(all)) hub.create(`/${name}`, { data });
    expect(known(hub)).toBe("cron,full");
    hub.write({ op: "delete", path: "/cron" });
    expect(known(hub)).toBe("full");
  });

  it("if it has a state when its last candidate leaves", () => {
    const hub = new Queueing();
    const places = ["/cron/candidate-", "/election/candidate-", "/lock/lock-"].map((prefix) =>
      hub.join(prefix),
    );
    for (const path of ["/cron", "/lock"]) hub.write({ op: "set", path, data: state });
    for (const place of places) hub.leave(place);
    expect(known(hub)).toBe("cron");
  });

  it("with data beside the heap only if it has had children, because reading that is slow", () => {
    const hub = new Queueing();
    const json = JSON.stringify(state);
    const kept = {
      data: { bytes: state.length, isBase64: false },
      length: json.length,
      toString: () => json,
    };
    const znode = { name: "cron", value: valueIn(kept as never), dataLength: state.length };
    for (const creations of [0, 1]) hub.queues.count({ ...znode, creations } as never, 1);
    expect([...hub.queues.cronFolders]).toMatchObject([{ creations: 1 }]);
  });
});
