import type { Txn, TxnResult } from "@copse/tree";
import { expect, it } from "vitest";
import { RecentChanges } from "../src/following/recent-changes.ts";
import { clientOf } from "../src/sessions/timing.ts";

const zxids = (recent: RecentChanges): number[] => recent.after(0, true).map(({ zxid }) => zxid);

interface Noted {
  readonly path?: string;
  readonly count?: number;
  readonly isEphemeral?: boolean;
  readonly txn?: Txn;
  readonly author?: unknown;
}

function note(recent: RecentChanges, zxid: number, noted: Noted = {}): void {
  const { path = "/n", count = 1, isEphemeral = false, author = null } = noted;
  const { txn = { kind: "reap", path, czxid: 1 } } = noted;
  const changes = Array.from({ length: count }, () => ({ kind: "deleted", path, isEphemeral }));
  recent.note(txn, { changes, zxid, author } as unknown as TxnResult, zxid * 10);
}

it("keeps the newest changes, at most two thousand, also of one large txn", () => {
  const recent = new RecentChanges(0, () => "");
  for (let zxid = 1; zxid <= 5_000; zxid++) note(recent, zxid);
  expect(zxids(recent)).toEqual(Array.from({ length: 2_000 }, (_, at) => at + 3_001));
  expect(recent.since(false)).toBe(30_000);
  note(recent, 5_001, { path: "/m", count: 100_000 });
  expect([...new Set(zxids(recent))]).toEqual([5_001]);
  expect(zxids(recent)).toHaveLength(2_000);
  expect(recent.after(5_001, true)).toEqual([]);
});

it("keeps a change of configuration, however often locks change", () => {
  const recent = new RecentChanges(0, () => "");
  note(recent, 1, { path: "/config" });
  for (let zxid = 2; zxid <= 5_000; zxid++) note(recent, zxid, { isEphemeral: true });
  note(recent, 5_001, { path: "/config" });
  expect(recent.after(0, false).map(({ zxid }) => zxid)).toEqual([1, 5_001]);
  expect(zxids(recent).slice(0, 2)).toEqual([1, 3_001]);
  expect([recent.since(false), recent.since(true)]).toEqual([0, 30_000]);
});

it("names the client of a session that the txn has ended", () => {
  const recent = new RecentChanges(0, ({ connection }) => clientOf(connection));
  const author = { identities: [], connection: "2.token.billing 1.2" };
  note(recent, 1, { txn: { kind: "close", session: "s", generation: 1 }, author });
  expect(recent.after(0, true)[0]?.name).toBe("billing 1.2");
});

it("keeps fewer changes if paths or names of callers are long", () => {
  const long = new RecentChanges(0, () => "");
  for (let zxid = 1; zxid <= 5_000; zxid++) note(long, zxid, { path: `/${"x".repeat(4_095)}` });
  expect(zxids(long)).toHaveLength(256);

  const identities = Array.from({ length: 64 }, (_, at) => ({
    scheme: "token",
    id: `acme:${at}`.padEnd(1_024, "x"),
  }));
  const named = new RecentChanges(0, () => "n".repeat(128));
  const txn: Txn = { kind: "close", session: "s", generation: 1 };
  for (let zxid = 1; zxid <= 100; zxid++) note(named, zxid, { txn, author: { identities } });
  expect(zxids(named)).toHaveLength(Math.floor(1_048_576 / (64 * 1_024 + 128 + 2)));
});

it("keeps deletions that many changes of their parents follow, and admits the gap", () => {
  const recent = new RecentChanges(0, () => "");
  const changes = ["deleted", "children"].flatMap((kind) =>
    Array.from({ length: 2_100 }, (_, at) => ({ kind, path: `/${at}/n`, isEphemeral: false })),
  );
  const txn: Txn = { kind: "reap", path: "/", czxid: 1 };
  recent.note(txn, { changes, zxid: 1, author: null } as unknown as TxnResult, 10);
  expect(zxids(recent)).toHaveLength(2_000);
  expect(recent.since(false)).toBe(10);
});
