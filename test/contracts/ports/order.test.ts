import { EtcdOrder } from "@copse/etcd";
import { recover, SnapshotStore, Wal } from "@copse/log";
import type { MemberStats } from "@copse/protocol";
import { emptyConfiguration, payloadText } from "@copse/raft";
import {
  decodePeerMessages,
  defaultElectionTimes,
  defaultRaftSizes,
  EdgeOrder,
  encodePeerMessages,
  Feeder,
  KnownEdges,
  nothingRelayed,
  type Order,
  type OrderEvent,
  orderedEntry,
  type PeerMessage,
  RaftOrder,
  StateTime,
} from "@copse/replica";
import { afterAll, beforeAll, describe, expect, onTestFinished } from "vitest";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { memoryDisk } from "../../support/memory-disk.ts";
import { killAll, until } from "../../support/processes.ts";
import { settled } from "../../support/settled.ts";
import { type OrderUnderTest, orderContract } from "./order.ts";

interface Alone extends OrderUnderTest {
  readonly order: RaftOrder;
  onEvent: (event: OrderEvent) => void;
  readonly given: () => number;
}

/** Raft with one voter, like in a single hub. */
async function alone(): Promise<Alone> {
  const disk = memoryDisk();
  const directory = "d";
  const onError = (error: Error): void => {
    throw error;
  };
  const clock = { now: () => 1, wall: () => Date.now() };
  const events: OrderEvent[] = [];
  let waiting: (() => void)[] = [];
  const under: { onEvent: Alone["onEvent"] } = { onEvent: () => {} };
  const order: RaftOrder = new RaftOrder(
    { id: 1, boot: "b", times: defaultElectionTimes, sizes: defaultRaftSizes },
    {
      wal: new Wal(disk, [], 0, { directory, nextIndex: 1, onError }),
      store: new SnapshotStore(disk, [], null, directory, onError),
      clock,
      time: new StateTime(clock, { time: 0 }),
      random: () => 0,
      deliver: (event) => {
        events.push(event);
        under.onEvent(event);
      },
      send: () => {},
      defer: (run) => waiting.push(run),
      restorer: () => ({ add: () => {}, install: () => {} }),
    },
    {
      hardState: { term: 0, vote: 0, commit: 0 },
      base: { index: 0, term: 0 },
      configuration: { ...emptyConfiguration, voters: [1] },
      entries: [],
    },
  );
  order.connect({ touch: () => true, isReadable: () => true, writeSnapshot: () => {} });
  const settle = async (): Promise<void> => {
    for (let turn = 0; turn < 5; turn++) {
      order.flush();
      await settled();
      for (const run of waiting.splice(0)) run();
    }
    order.flush();
    waiting = [];
  };
  await settle();
  const crash = async (): Promise<readonly string[]> => {
    disk.crash();
    return recover(disk, directory, () => {})
      .entries.map((entry) => payloadText(orderedEntry(entry).payload))
      .filter((payload) => payload !== "");
  };
  const given = (): number =>
    events.flatMap((event) => (event.kind === "entries" ? event.entries : [])).at(-1)?.index ?? 0;
  return Object.assign(under, { order, events, settle, crash, given });
}

const facts = {
  url: "",
  peer: "",
  directory: "",
  cluster: "",
  isFounded: true,
  version: 0,
  founders: [],
  time: 0,
};

/** An edge that follows raft with one voter, over encoded messages. */
async function edge(): Promise<OrderUnderTest> {
  const member = await alone();
  const clock = { now: () => 1, wall: () => Date.now() };
  const events: OrderEvent[] = [];
  const travelled = (message: PeerMessage): readonly PeerMessage[] =>
    decodePeerMessages(encodePeerMessages([message]));
  const feeder = new Feeder({
    order: member.order,
    edges: new KnownEdges("1"),
    clock,
    send: (name, message) =>
      edges
        .get(name)
        ?.forEach((one) => void travelled(message).forEach((came) => void one.receive("1", came))),
    defer: (run) => run(),
    live: {
      open: () => {
        throw new Error("all entries are recent");
      },
    },
    tree: {
      get index() {
        return member.given();
      },
    },
    time: { told: 1 },
    proposals: { isReadable: () => true },
    ensemble: { relayed: nothingRelayed },
    observed: { stalledMs: 0, stats: () => ({ member: "1" }) as MemberStats },
    readiness: { behindMs: 0 },
  });
  const edges = new Map<string, EdgeOrder[]>();
  const begin = (name: string, heard: OrderEvent[]): EdgeOrder => {
    const order = new EdgeOrder({
      id: name,
      boot: "b",
      clock,
      time: new StateTime(clock, { time: 0 }),
      deliver: (event) => heard.push(event),
      send: (_to, message) =>
        void travelled(message).forEach((came) => void feeder.receive(name, came)),
      defer: (run) => run(),
      restorer: () => ({ add: () => {}, install: () => {} }),
      zxid: () => 0,
      outside: null,
      leaveFeeder: () => {},
    });
    edges.set(name, [order]);
    feeder.up({ ...facts, member: name });
    order.linked({ ...facts, member: "1" });
    return order;
  };
  member.onEvent = (event) =>
    event.kind === "confirmed" ? feeder.confirmed(event.ticket) : feeder.ordered(event);
  const settleWith = async (order: EdgeOrder): Promise<void> => {
    for (let turn = 0; turn < 3; turn++) {
      order.flush();
      await member.settle();
      feeder.flush();
      order.flush();
    }
  };
  const order = begin("edge-a", events);
  for (const event of member.events) member.onEvent(event);
  const crash = async (): Promise<readonly string[]> => {
    const again: OrderEvent[] = [];
    await settleWith(begin("edge-b", again));
    return again
      .flatMap((event) =>
        event.kind === "entries" ? event.entries.map(({ payload }) => payloadText(payload)) : [],
      )
      .filter((payload) => payload !== "");
  };
  const settle = (): Promise<void> => settleWith(order);
  await settle();
  return { order, events, settle, crash };
}

/** A member on etcd; each test has its own cluster there. */
async function fed(etcd: EtcdProcesses, cluster: string): Promise<OrderUnderTest> {
  const orders: EtcdOrder[] = [];
  onTestFinished(async () => {
    for (const order of orders) await order.stop();
  });
  const clock = { now: () => performance.now(), wall: () => Date.now() };
  const begin = (member: string, events: OrderEvent[]): EdgeOrder => {
    const time = new StateTime(clock, { time: 0 });
    const outside = new EtcdOrder({
      access: { endpoints: etcd.endpoints.split(","), tls: null, user: null },
      ...{ cluster, member, snapshotBytes: Number.POSITIVE_INFINITY, compacts: false },
      warn: (message) => expect.fail(message),
    });
    orders.push(outside);
    const order: EdgeOrder = new EdgeOrder({
      ...{ id: member, boot: "b", clock, time, outside: "etcd" },
      deliver: (event) => events.push(event),
      send: (to, message) => outside.send(to, [message]),
      defer: (run) => run(),
      restorer: () => ({ add: () => {}, install: () => {} }),
      zxid: () => 0,
      leaveFeeder: () => {},
    });
    order.connect({ touch: () => true, isReadable: () => true, writeSnapshot: () => {} });
    outside.start({
      submit: (input) => {
        if (input.kind === "peer-up") order.linked(input.facts);
        if (input.kind === "peer")
          for (const message of input.messages) order.receive(input.member, message);
        order.flush();
      },
      facts: () => ({ ...facts, member }),
      time: () => time.now(),
      readState: () => expect.fail("no snapshot is wanted"),
    });
    return order;
  };
  const events: OrderEvent[] = [];
  const order = begin("1", events);
  const payloadsOf = (heard: readonly OrderEvent[]): string[] =>
    heard
      .flatMap((event) => (event.kind === "entries" ? event.entries : []))
      .map(({ payload }) => payloadText(payload))
      .filter((payload) => payload !== "");
  let [proposed, asked] = [0, 0];
  const settle = async (): Promise<void> => {
    order.flush();
    await until(async () => {
      const isLed = events.some((event) => event.kind === "coordinator" && event.isHere);
      const confirmed = events.filter(({ kind }) => kind === "confirmed").length;
      return isLed && payloadsOf(events).length === proposed && confirmed === asked;
    });
  };
  const crash = async (): Promise<readonly string[]> => {
    const again: OrderEvent[] = [];
    begin("2", again);
    await until(async () => payloadsOf(again).length >= payloadsOf(events).length);
    return payloadsOf(again);
  };
  await settle();
  const counted: Order = {
    propose: (payload) => {
      proposed++;
      order.propose(payload);
    },
    barrier: (ticket, touched) => {
      asked++;
      order.barrier(ticket, touched);
    },
    trim: () => order.trim(),
    configuration: () => order.configuration(),
  };
  return { order: counted, events, settle, crash };
}

describe("raft with one voter", () => orderContract(alone, true));
describe("an edge of raft with one voter", () => orderContract(edge, false));
describe.runIf(hasEtcd("the contract of order on etcd"))("an etcd that runs already", () => {
  let etcd: EtcdProcesses;
  let clusters = 0;
  beforeAll(async () => {
    etcd = await EtcdProcesses.start(1);
  });
  afterAll(killAll);
  orderContract(() => fed(etcd, `contract-${++clusters}`), true);
});
