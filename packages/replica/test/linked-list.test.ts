/** The linked list behaves like a Set. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { Link, LinkedList } from "../src/linked-list.ts";

class Item extends Link<Item> {}

function itemsOf(list: LinkedList<Item>): Item[] {
  const items: Item[] = [];
  for (let item = list.first; item !== null; item = item.after) items.push(item);
  return items;
}

it("keeps the order of additions, with each item in one list at most", async () => {
  const step = fc.tuple(fc.boolean(), fc.nat(1), fc.nat(4));
  await fc.assert(
    fc.property(fc.array(step, { minLength: 30 }), (steps) => {
      const items = Array.from({ length: 5 }, () => new Item());
      const lists = [new LinkedList<Item>(), new LinkedList<Item>()];
      const sets = [new Set<number>(), new Set<number>()];
      for (const [isAdded, list, item] of steps) {
        for (const set of isAdded ? sets : [sets[list]!]) set.delete(item);
        if (isAdded) sets[list]!.add(item);
        lists[list]![isAdded ? "add" : "delete"](items[item]!);
        const numbers = lists.map((one) => itemsOf(one).map((found) => items.indexOf(found)));
        expect(numbers).toEqual(sets.map((set) => [...set]));
        expect(lists.map(({ size }) => size)).toEqual(sets.map(({ size }) => size));
      }
    }),
  );
});
