import { expect, it } from "vitest";
import { Agenda } from "../src/agenda.ts";
import { Waits } from "../src/answers/waits.ts";
import { Budgets, openBudgets } from "../src/connections/budgets.ts";
import { Connection } from "../src/connections/connection.ts";
import { Account } from "../src/connections/ledger.ts";
import { ReceivedFrame } from "../src/connections/received-frame.ts";
import { type SlotRun, unfinished } from "../src/connections/slot.ts";
import { Turn } from "../src/connections/turn.ts";
import { UnansweredRequests } from "../src/connections/unanswered.ts";
import type { Order } from "../src/order/order.ts";
import { Tally } from "../src/tally.ts";

function begun(most = 1_000) {
  const total = new Account();
  const requests = new UnansweredRequests(new Account(total), most);
  const ask = (...ids: number[]) => {
    const frame = new ReceivedFrame(JSON.stringify(ids.map((id) => ({ id, op: "ping" }))), false);
    requests.receive(frame);
    const beyond = requests.count(frame, true);
    requests.inbox.shift();
    requests.settle(frame);
    return beyond;
  };
  return { requests, ask, held: () => total.receivedBytes };
}

it("forgets a request when it is answered, in any order", () => {
  const { requests, ask, held } = begun();
  const left = new Set<number>();
  ask(1);
  left.add(1);
  let next = 2;
  for (let round = 0; round < 500; round++) {
    const ids = Array.from({ length: 1 + (round % 4) }, () => next++);
    expect(ask(...ids)).toBeNull();
    for (const id of ids) left.add(id);
    for (const id of [...left].slice(1).filter((_, at) => at % 3 !== round % 3 || left.size > 40)) {
      requests.answered(id);
      left.delete(id);
    }
    expect([requests.size, requests.ids]).toEqual([left.size, [...left]]);
  }
  for (const id of left) requests.answered(id);
  expect([requests.size, requests.ids, requests.bytes, held()]).toEqual([0, [], 0, 0]);
});

it("refuses the id of an unanswered request, also below a higher one", () => {
  const { requests, ask } = begun();
  expect([ask(5), ask(3), ask(9)]).toEqual([null, null, null]);
  for (const id of [5, 3, 9])
    expect(ask(id)?.reason).toBe("the id is in use by an unanswered request");
  requests.answered(3);
  expect(ask(3)).toBeNull();
});

it("allows as many requests as its limit", () => {
  const { requests, ask } = begun(3);
  expect([ask(1), ask(2, 3)]).toEqual([null, null]);
  expect(ask(4)?.reason).toBe("too many unanswered requests");
  requests.answered(2);
  expect(ask(5)).toBeNull();
});

it("counts each kind of write among those that a later turn answers", () => {
  const writes =
    "create set setAcl delete multi reconfig stepTime logout revoke endSession undo forget".split(
      " ",
    );
  const messages = [...writes, "get", "subscribe", "ping"].map((op, at) => ({ id: at + 1, op }));
  expect(new ReceivedFrame(JSON.stringify(messages), false).writesLeft).toBe(writes.length);
});

it("[C13] a request that waits is freed if its connection closes", () => {
  const waits = new Waits({} as Order, new Agenda());
  const connection = { isClosed: false };
  let looks = 0;
  const isOver = (): boolean => ++looks < 0;
  const never = (): never => expect.fail("the connection is closed");
  waits.until(connection, isOver, 1, 40_000, never, never);
  connection.isClosed = true;
  waits.tick(250, 1);
  looks = 0;
  waits.tick(50_000, 1);
  expect(looks).toBe(0);
});

it("[M5] an event is sent before the answer of a read that begins again", () => {
  const sent: string[] = [];
  const connection = new Connection(1, { address: "192.0.2.1" }, { kind: "ready" }, 0, {
    deliveries: {
      add: (_outbox, { text }) => void sent.push(String(text)),
      close: () => {},
      unsent: () => 0,
    },
    budgets: new Budgets(openBudgets),
    turn: new Turn({ now: () => 0, wall: () => 0 }),
    trace: null,
    tally: new Tally(),
    intake: { later: () => {}, noteBacklog: () => {} },
    limits: { requests: 10 },
  });
  const answers: ReturnType<SlotRun>[] = [unfinished, null];
  const slot = connection.enqueue(1, () => answers.shift()!);
  const tell = (zxid: number): void =>
    connection.sendEvent((events) => events.watch("changed", "/a", zxid));
  tell(7);
  expect(sent).toEqual([]);
  connection.pump();
  tell(8);
  connection.answer(slot, { body: connection.replies.body(8, "") });
  expect(sent.map((text) => /"zxid":(\d)/.exec(text)![1])).toEqual(["7", "8", "8"]);
  expect(sent[2]).toContain('"id":1');
});
