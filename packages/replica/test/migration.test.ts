/** Each move to another engine uses its own copy of the data. */
import { apply, type Migration as Moving, Tree } from "@copse/tree";
import { expect, it } from "vitest";
import { EngineMove } from "../src/ensemble/migration.ts";
import { beginAnew } from "../src/snapshots/stored-state.ts";

function coordinating() {
  const tree = { ensemble: { version: 1 } as { version: number; migration?: Moving }, limits: {} };
  const coordinator = { isHere: true, term: 1, isHereIn: () => true };
  const copies: ((ticket: string | null) => void)[] = [];
  const decided: unknown[] = [];
  const state = {
    tree,
    coordinator,
    proposals: { add: ({ table }: { table: unknown }) => decided.push(table) },
    live: { open: () => null },
    trace: null,
    migrator: { to: "etcd", prepare: (_: unknown, done: never) => copies.push(done) },
    defer: (run: () => void) => run(),
  };
  return { tree, coordinator, copies, decided, migration: new EngineMove(state as never) };
}

it("starts a copy for a move that follows another within one entry", () => {
  const { tree, copies, decided, migration } = coordinating();
  tree.ensemble = { version: 2, migration: { to: "etcd" } };
  migration.look();
  migration.look();
  copies[0]!(null);
  expect([copies.length, decided]).toEqual([1, [{ version: 2 }]]);
  // One entry cancels the first move and starts the next.
  tree.ensemble = { version: 3, migration: { to: "etcd" } };
  migration.look();
  copies[1]!("there");
  expect(decided[1]).toEqual({ version: 3, migration: { to: "etcd", ticket: "there" } });
});

it("ignores the copy of an earlier move, which lacks later writes", () => {
  const { tree, copies, decided, migration } = coordinating();
  tree.ensemble = { version: 2, migration: { to: "etcd" } };
  migration.look();
  tree.ensemble = { version: 2 };
  migration.look();
  tree.ensemble = { version: 3, migration: { to: "etcd" } };
  migration.look();
  copies[0]!("old");
  expect([copies.length, decided]).toEqual([2, []]);
});

it.each([false, true])("a restored state has no sessions (saved during a move: %s)", (isMoving) => {
  const tree = new Tree();
  const born = { session: "s", secretHash: "", timeoutMs: 1_000, identities: [], connection: "c" };
  apply(tree, { kind: "open", ...born }, 1, 1);
  if (isMoving) tree.ensemble = { ...tree.ensemble, migration: { to: "etcd" } };
  expect(beginAnew({ tree, place: { index: 1, term: 1 } }, "new")).toBe(1);
  expect(tree.sessions.size).toBe(0);
});

it("copies again in a new term, and ignores the copy of the earlier one", () => {
  const { tree, coordinator, copies, decided, migration } = coordinating();
  tree.ensemble = { version: 2, migration: { to: "etcd" } };
  migration.look();
  coordinator.term = 3;
  migration.look();
  copies[0]!("old");
  copies[1]!("new");
  expect(decided).toEqual([{ version: 2, migration: { to: "etcd", ticket: "new" } }]);
});
