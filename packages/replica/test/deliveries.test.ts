/** Messages to clients leave in slices, so that large ones don't delay short ones. */
import { type Chunk, chunk, chunksOf, closeCode, LongText } from "@copse/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Agenda } from "../src/agenda.ts";
import { Deliveries, SendQueue } from "../src/connections/deliveries.ts";

type Effect = { readonly connection: number; readonly chunk?: Chunk };

/** @param deliveryMs the time that each connection takes */
function opened(
  deliveriesMax: number,
  deliveryMs = 0,
): {
  agenda: Agenda;
  perform: (effects: readonly Effect[]) => void;
  seen: string[];
  backlogs: number[];
} {
  const seen: string[] = [];
  const backlogs: number[] = [];
  const deliver = (connection: number, chunks: readonly { text: unknown }[]): number => {
    seen.push(...chunks.map(({ text }) => `${connection}:${text}`), `${connection}|`);
    return connection;
  };
  const close = (connection: number): number => seen.push(`${connection}x`);
  const gateway = { deliver, close, unsent: () => 0, authenticate: () => {} };
  const agenda = new Agenda();
  const deliveries = new Deliveries(gateway, deliveriesMax, agenda, {
    now: () => backlogs.length * deliveryMs,
  });
  const boxes = new Map<number, SendQueue>();
  const perform = (effects: readonly Effect[]): void => {
    for (const { connection, chunk } of effects) {
      const box =
        boxes.get(connection) ?? new SendQueue(connection, (bytes) => backlogs.push(bytes));
      boxes.set(connection, box);
      if (chunk === undefined) {
        deliveries.close(box, closeCode.sessionMoved, "");
        boxes.delete(connection);
      } else deliveries.add(box, chunk);
    }
    agenda.finish();
  };
  return { agenda, perform, seen, backlogs };
}

const send = (connection: number, text: string): Effect => ({
  connection,
  chunk: chunk(text),
});

describe("the deliveries", () => {
  it("send to a limited number of connections per turn: everything for each, the longest wait first", () => {
    const { agenda, perform, seen, backlogs } = opened(2);
    perform([send(1, "a"), send(2, "b"), send(3, "c"), send(1, "d")]);
    agenda.send();
    expect(seen).toEqual(["1:a", "1:d", "1|", "2:b", "2|"]);
    expect([agenda.needsTurn, backlogs]).toEqual([true, [1, 2]]);
    perform([send(1, "e"), send(3, "f")]);
    agenda.send();
    expect(seen.slice(5)).toEqual(["3:c", "3:f", "3|", "1:e", "1|"]);
    expect(agenda.needsTurn).toBe(false);
  });

  it("end a turn when its time is over", () => {
    const { agenda, perform, backlogs } = opened(1_024, 0.05);
    perform(Array.from({ length: 300 }, (_, connection) => send(connection, "a")));
    const counts = [1, 2, 3].map(() => {
      agenda.send();
      return backlogs.length;
    });
    expect(counts).toEqual([96, 192, 288]);
  });

  it("end a turn after a large message, and send short ones before it", () => {
    const { agenda, perform, seen } = opened(100);
    const large = (connection: number): Effect => send(connection, "x".repeat(5_000_000));
    perform([large(1), large(3), send(2, "b")]);
    agenda.send();
    expect(seen.filter((one) => one.endsWith("|"))).toEqual(["2|", "1|"]);
    // Half a megabyte goes before five, too.
    perform([large(4), send(5, "z".repeat(500_000))]);
    agenda.send();
    expect(seen.filter((one) => one.endsWith("|")).slice(2)).toEqual(["5|", "3|"]);
    // A large message has its turn, however many short ones there are.
    perform(Array.from({ length: 200 }, (_, at) => send(10 + at, "y".repeat(60_000))));
    agenda.send();
    expect(seen.at(-1)).toBe("4|");
  });

  it("split a long message over several turns, and close after the last piece", () => {
    const { agenda, perform, seen, backlogs } = opened(100);
    const pieces = ["a", "b", "c"].map((letter) => letter.repeat(200_000));
    const long = chunksOf(new LongText(pieces, 600_000));
    const effects = long.map((piece): Effect => ({ connection: 1, chunk: piece }));
    perform([send(1, "x"), ...effects, send(1, "y"), send(2, "z")]);
    const short = (): string[] => seen.map((one) => one.slice(0, 3));
    agenda.send();
    expect(short()).toEqual(["2:z", "2|", "1:x", "1|", "1:a", "1|", "1:b", "1|"]);
    expect(backlogs).toEqual([2, 200_002]);
    perform([{ connection: 1 }]);
    expect(short().slice(8)).toEqual(["1:c", "1|", "1:y", "1|", "1x"]);
    expect(agenda.needsTurn).toBe(false);
  });

  it("close after earlier messages, and keep the order of each connection", async () => {
    const effect = fc.record({ connection: fc.integer({ min: 1, max: 4 }), isClose: fc.boolean() });
    await fc.assert(
      fc.property(
        fc.array(fc.array(effect, { maxLength: 6 }), { maxLength: 8 }),
        fc.integer({ min: 1, max: 3 }),
        (turns, deliveriesMax) => {
          const { agenda, perform, seen } = opened(deliveriesMax);
          const wanted = new Map<number, string[]>();
          let count = 0;
          for (const turn of turns) {
            perform(
              turn.map(({ connection, isClose }) => {
                const text = String(++count);
                const list = wanted.get(connection) ?? [];
                wanted.set(connection, [
                  ...list,
                  isClose ? `${connection}x` : `${connection}:${text}`,
                ]);
                return isClose ? { connection } : send(connection, text);
              }),
            );
            agenda.send();
          }
          while (agenda.needsTurn) agenda.send();
          for (const [connection, list] of wanted) {
            expect(
              seen.filter((one) => one.startsWith(String(connection)) && !one.endsWith("|")),
            ).toEqual(list);
          }
        },
      ),
    );
  });
});
