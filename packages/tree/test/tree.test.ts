/**
 * The same log gives the same state, a snapshot is complete, and a failed multi changes nothing.
 * Histories are random; fast-check prints the seed of a failure.
 */
import { decodeWrite, madeValue, noLimits, type Value } from "@copse/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { apply, type TxnResult } from "../src/apply.ts";
import { digestOf } from "../src/digest.ts";
import { replyUnitsMax } from "../src/session-table.ts";
import { SnapshotLoader, SnapshotWriter } from "../src/snapshot.ts";
import { Tree } from "../src/tree.ts";
import { decodeTxns, type Txn, type WriteTxn } from "../src/txn.ts";
import { nextVersion, pathOf, statOf, type Znode } from "../src/znode.ts";
import { entryOf, writeTxn } from "./write-txn.ts";

type Wire = WriteTxn["write"];
const text = (data: string): Value => madeValue(data, Buffer.byteLength(data), false);

const names = ["a", "b", "a-", "c", 'é"'];
const path = fc
  .array(fc.constantFrom(...names), { minLength: 1, maxLength: 3 })
  .map((segments) => `/${segments.join("/")}`);
const version = fc.constantFrom(-1, -1, -1, 0, 1);
const closed = [{ perms: ["read"], scheme: "world", id: "anyone" }];
const single = fc.oneof(
  fc
    .record({
      path,
      data: fc.string({ maxLength: 5 }),
      flags: fc.constantFrom("", "", "ephemeral", "sequential", "parents", "container"),
    })
    .map(
      ({ path: at, data, flags }) =>
        ({
          op: "create",
          path: at,
          value: data === "" ? null : text(data),
          isEphemeral: flags === "ephemeral",
          isSequential: flags === "sequential",
          isContainer: flags === "container",
          ttl: null,
          acl: null,
          parents: flags === "parents",
        }) as const,
    ),
  fc
    .record({ path, data: fc.string({ maxLength: 5 }), version })
    .map(
      ({ path: at, data, version: v }) =>
        ({ op: "set", path: at, value: text(data), version: v }) as const,
    ),
  fc
    .record({ path, version, isRecursive: fc.boolean() })
    .map(
      ({ path: at, version: v, isRecursive }) =>
        ({ op: "delete", path: at, version: v, isRecursive }) as const,
    ),
  path.map((at) => ({ op: "setAcl", path: at, acl: closed, version: -1 }) as const),
  fc
    .record({ path, version })
    .map(({ path: at, version: v }) => ({ op: "check", path: at, version: v }) as const),
);
const write: fc.Arbitrary<Wire> = fc.oneof(
  single.filter((op) => op.op !== "check") as fc.Arbitrary<Wire>,
  fc.array(single, { maxLength: 5 }).map((ops) => ({ op: "multi", ops }) as const),
);
const sessions = ["s0", "s1", "s2"];
const step = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({
      kind: fc.constant("write" as const),
      session: fc.constantFrom(...sessions),
      write,
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constantFrom("open" as const, "move" as const, "close" as const, "expire" as const),
      session: fc.constantFrom(...sessions),
    }),
  },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

const creation = (at: string): Step => ({
  kind: "write",
  session: "s0",
  write: {
    op: "create",
    path: at,
    value: null,
    isEphemeral: false,
    isSequential: false,
    isContainer: false,
    ttl: null,
    acl: null,
    parents: false,
  },
});

/** Turns steps into txns that fit the current tree: ids and generations of the sessions. */
function txnOf(tree: Tree, given: Step): Txn {
  const session = tree.sessions.get(given.session);
  const generation = session?.generation ?? 1;
  if (given.kind === "open" || given.kind === "move") {
    // Session ids are random, so a known one is never opened again.
    const kind = session === undefined ? "open" : "move";
    return {
      kind,
      session: given.session,
      secretHash: "h",
      timeoutMs: 5_000,
      identities: [],
      connection: `c${generation}`,
    };
  }
  if (given.kind !== "write") {
    const end = { session: given.session, generation };
    return given.kind === "close"
      ? { kind: "close", ...end }
      : { kind: "expire", ...end, term: 1, lastId: session?.lastId ?? 0 };
  }
  return writeTxn(tree, given.session, given.write);
}

function freshTree(): Tree {
  const tree = new Tree();
  for (const session of sessions)
    apply(
      tree,
      { kind: "open", session, secretHash: "h", timeoutMs: 5_000, identities: [], connection: "c" },
      1,
      1,
    );
  return tree;
}

/** The tree of a member that received a snapshot. */
function restored(tree: Tree): Tree {
  const writer = new SnapshotWriter(tree);
  const loader = new SnapshotLoader();
  for (let piece = writer.piece(500); piece !== null; piece = writer.piece(500)) loader.add(piece);
  writer.close();
  return loader.finish();
}

function run(
  tree: Tree,
  steps: readonly Step[],
  each: (applied: TxnResult, txn: Txn) => void = () => {},
): Txn[] {
  return steps.map((given, at) => {
    const txn = txnOf(tree, given);
    each(apply(tree, txn, 1_000 + at, 1), txn);
    return txn;
  });
}

function contents(tree: Tree): Map<string, string> {
  const all = new Map<string, string>();
  const visit = (znode: Znode): void => {
    all.set(
      pathOf(znode),
      JSON.stringify([statOf(znode), znode.value, znode.acl.items, znode.creations]),
    );
    for (const child of znode.children?.after(null) ?? []) visit(child);
  };
  visit(tree.root);
  return all;
}

function checkCounts(tree: Tree): void {
  const owned = new Map<string, string[]>(sessions.map((session) => [session, []]));
  let restricted = 0;
  const visit = (znode: Znode): number => {
    let below = 0;
    for (const child of znode.children?.after(null) ?? []) below += 1 + visit(child);
    expect(znode.descendants).toBe(below);
    expect(znode.numChildren).toBe(znode.children?.size ?? 0);
    if ((znode.acl.world & 1) === 0) restricted++;
    const { owner } = znode.kind;
    if (owner !== null) owned.get(owner)!.push(pathOf(znode));
    return below;
  };
  visit(tree.root);
  expect(tree.restricted).toBe(restricted);
  for (const [session, paths] of owned)
    expect([...(tree.sessions.get(session)?.ephemerals.after(null) ?? [])]).toEqual(paths.sort());
}

const steps = fc.array(step, { minLength: 1, maxLength: 120, size: "max" });

describe("apply", () => {
  it("is deterministic: the same log gives the same state and replies", async () => {
    await fc.assert(
      fc.property(steps, (given) => {
        const tree = freshTree();
        const bodies: string[] = [];
        const txns = run(tree, given, ({ reply }) => bodies.push(reply!.text));
        const replica = freshTree();
        const replayed = decodeTxns(entryOf(txns)).map(
          (txn, at) => apply(replica, txn, 1_000 + at, 1).reply!.text,
        );
        expect(replayed).toEqual(bodies);
        expect(digestOf(replica)).toBe(digestOf(tree));
        checkCounts(tree);
      }),
      { numRuns: 150 },
    );
  });

  it("numbers txns without gaps, and a failed txn changes nothing but the stored replies", async () => {
    await fc.assert(
      fc.property(steps, (given) => {
        const tree = freshTree();
        let zxid = tree.zxid;
        let before = contents(tree);
        run(tree, given, (applied) => {
          const after = contents(tree);
          expect(tree.zxid).toBe(applied.outcome === "done" ? zxid + 1 : zxid);
          if (applied.outcome !== "done") {
            expect(after).toEqual(before);
            expect(applied.changes).toEqual([]);
          }
          zxid = tree.zxid;
          before = after;
        });
      }),
      { numRuns: 100 },
    );
  });

  it("reports every change: a copy that applies the changes has the same state", async () => {
    await fc.assert(
      fc.property(steps, (given) => {
        const tree = freshTree();
        const copy = new Map(
          [...contents(tree).keys()].map((at) => [at, JSON.stringify(statOf(tree.find(at)!))]),
        );
        run(tree, given, ({ changes }) => {
          for (const { kind, path: at, stat } of changes) {
            if (kind === "deleted") expect(copy.delete(at)).toBe(true);
            else {
              expect(copy.has(at)).toBe(kind !== "created");
              copy.set(at, JSON.stringify(stat));
            }
          }
        });
        const state = new Map(
          [...contents(tree).keys()].map((at) => [at, JSON.stringify(statOf(tree.find(at)!))]),
        );
        expect([...copy].sort()).toEqual([...state].sort());
      }),
      { numRuns: 100 },
    );
  });

  it("returns the first reply for a repeated write, and refuses a write that does not fit its session", () => {
    const tree = freshTree();
    const create: WriteTxn = {
      ...(txnOf(tree, {
        kind: "write",
        session: "s0",
        write: { op: "set", path: "/copse", value: null, version: -1 },
      }) as WriteTxn),
    };
    const first = apply(tree, create, 1, 1);
    expect(apply(tree, create, 2, 1)).toMatchObject({ outcome: "repeated", reply: first.reply });
    expect(apply(tree, { ...create, print: 1 }, 2, 1).code).toBe("BAD_ARGUMENTS");
    expect(apply(tree, { ...create, generation: 0 }, 2, 1).code).toBe("SESSION_MOVED");
    expect(apply(tree, { ...create, id: 9, after: 7 }, 2, 1).outcome).toBe("overtaken");
    expect(apply(tree, { ...create, session: "none" }, 2, 1).code).toBe("SESSION_EXPIRED");
  });

  it("keeps the newest replies within a limit, also after a snapshot", () => {
    const tree = freshTree();
    const txns: Txn[] = [];
    const units: number[] = [];
    // Each reply repeats its path, so a hundred exceed the limit.
    const create = (number: number): Txn => {
      const txn = txnOf(tree, creation(`/${"é".repeat(3_000)}${number}`));
      units.push(apply(tree, txn, 1, 1).reply!.text.length);
      txns.push(txn);
      return txn;
    };
    for (let number = 0; number < 60; number++) create(number);
    const other = restored(tree);
    for (let number = 60; number < 120; number++) apply(other, create(number), 1, 1);
    expect(digestOf(other)).toBe(digestOf(tree));
    const outcomes = (of: Tree): string[] => txns.map((txn) => apply(of, txn, 1, 1).code ?? "kept");
    const kept = outcomes(tree);
    expect(outcomes(other)).toEqual(kept);
    expect([kept[0], kept[119]]).toEqual(["OUTCOME_UNKNOWN", "kept"]);
    const from = (at: number): number => units.slice(at).reduce((sum, size) => sum + size, 0);
    const dropped = units.findLastIndex((_, at) => from(at) > replyUnitsMax);
    expect(kept.lastIndexOf("OUTCOME_UNKNOWN")).toBe(dropped);
  });

  it("opens and moves a session once, however often the txn is repeated", () => {
    const tree = freshTree();
    const open: Txn = {
      kind: "open",
      session: "x",
      secretHash: "h",
      timeoutMs: 5_000,
      identities: [],
      connection: "c1",
    };
    expect([apply(tree, open, 1, 1).outcome, apply(tree, open, 1, 1).outcome]).toEqual([
      "done",
      "repeated",
    ]);
    expect(apply(tree, { ...open, connection: "c2" }, 1, 1).code).toBe("SESSION_EXPIRED");
    const move: Txn = { ...open, kind: "move", connection: "c3" };
    expect([apply(tree, move, 1, 1).outcome, apply(tree, move, 1, 1).outcome]).toEqual([
      "done",
      "repeated",
    ]);
    expect(tree.sessions.get("x")?.generation).toBe(2);
  });

  it("ends a session only in the term that decided it, and only if it wrote nothing since", () => {
    const tree = freshTree();
    const expire = { kind: "expire", session: "s0", generation: 1, term: 4, lastId: 0 } as const;
    expect(apply(tree, expire, 1, 5).code).toBe("SESSION_MOVED");
    apply(tree, txnOf(tree, creation("/a")), 1, 4);
    expect(apply(tree, expire, 1, 4).code).toBe("SESSION_MOVED");
    expect(apply(tree, { ...expire, lastId: 1 }, 1, 4).outcome).toBe("done");
    expect(tree.sessions.has("s0")).toBe(false);
  });

  it("never sets the time back", () => {
    const tree = freshTree();
    apply(tree, txnOf(tree, creation("/a")), 5_000, 1);
    apply(tree, txnOf(tree, creation("/b")), 3_000, 1);
    expect(tree.find("/b")!.ctime).toBe(5_000);
  });

  it("skips -1 when a version overflows", () => {
    expect([nextVersion(0), nextVersion(2 ** 31 - 1), nextVersion(-2)]).toEqual([1, -(2 ** 31), 0]);
  });
});

describe("snapshots", () => {
  it("contain the state of the moment when they were opened, whatever is written meanwhile", {
    tags: "ci",
  }, async () => {
    await fc.assert(
      fc.property(steps, steps, fc.integer({ min: 1, max: 400 }), (before, during, units) => {
        const tree = freshTree();
        run(tree, before);
        const digest = digestOf(tree);
        const { zxid } = tree;
        const writer = new SnapshotWriter(tree);
        const loader = new SnapshotLoader();
        let at = 0;
        for (let piece = writer.piece(units); piece !== null; piece = writer.piece(units)) {
          loader.add(piece);
          run(tree, during.slice(at, at + 7));
          at += 7;
        }
        writer.close();
        const loaded = loader.finish();
        expect(loaded.zxid).toBe(zxid);
        expect(digestOf(loaded)).toBe(digest);
        checkCounts(loaded);
      }),
      { numRuns: 200 },
    );
  });

  it.each<Step>([
    creation("/a"),
    { kind: "move", session: "s0" },
    { kind: "close", session: "s0" },
    { kind: "expire", session: "s0" },
  ])("contain a session as it was before a later txn of the kind $kind", (later) => {
    const tree = freshTree();
    const whole = new SnapshotWriter(tree).piece(1_000_000);
    const writer = new SnapshotWriter(tree);
    expect(apply(tree, txnOf(tree, later), 2, 1).outcome).toBe("done");
    expect(writer.piece(1_000_000)).toBe(whole);
  });

  it("lead to the same state as the original after further txns", async () => {
    await fc.assert(
      fc.property(steps, steps, (before, after) => {
        const tree = freshTree();
        run(tree, before);
        const loaded = restored(tree);
        run(tree, after);
        run(loaded, after);
        expect(digestOf(loaded)).toBe(digestOf(tree));
      }),
      { numRuns: 60 },
    );
  });

  it("are refused if they are cut or have another format", () => {
    expect(() => new SnapshotLoader().add('{"format":99}')).toThrow("format 99");
    const loader = new SnapshotLoader();
    expect(() => loader.finish()).toThrow();
    expect(() => decodeTxns('{"format":99,"txns":[]}')).toThrow("format 99");
  });
});

describe("a point-in-time reader", () => {
  it.each([0, 1, Number.POSITIVE_INFINITY])(
    "of %d levels sees one moment, in path order",
    async (levels) => {
      await fc.assert(
        fc.property(
          steps,
          steps,
          fc.constantFrom("/", "/a", "/a/b"),
          fc.integer({ min: 1, max: 5 }),
          (before, during, top, pieceSize) => {
            const tree = freshTree();
            run(tree, before);
            const isIn = (at: string): boolean => {
              if (at !== top && !at.startsWith(top === "/" ? "/" : `${top}/`)) return false;
              const depth =
                at === top
                  ? 0
                  : at
                      .slice(top.length)
                      .split("/")
                      .filter((name) => name !== "").length;
              return depth <= levels;
            };
            const expected = [...contents(tree)]
              .filter(([at]) => isIn(at))
              .map(([at]) => [at, JSON.stringify(statOf(tree.find(at)!))]);
            const reader = tree.read(top, levels, 10_000);
            const seen: [string, string][] = [];
            for (let at = 0, isDone = false; !isDone; at += 5) {
              let taken = 0;
              isDone = true;
              for (const { path: where, znode } of reader.rest()) {
                seen.push([where, JSON.stringify(statOf(znode))]);
                if (++taken === pieceSize) {
                  isDone = false;
                  break;
                }
              }
              run(tree, during.slice(at, at + 5));
            }
            reader.close();
            expect(seen).toEqual(expected);
          },
        ),
        { numRuns: 150 },
      );
    },
  );

  it("keeps no copies of znodes that are newer than its moment", () => {
    const tree = freshTree();
    run(tree, [creation("/a")]);
    const reader = tree.read("/", Number.POSITIVE_INFINITY, 10_000);
    run(tree, [creation("/a/first")]);
    const bytes = tree.asideBytes;
    for (let at = 0; at < 100; at++) run(tree, [creation(`/a/${at}`), creation(`/a/${at}/b`)]);
    expect(tree.find("/a")?.descendants).toBe(201);
    expect(tree.asideBytes).toBe(bytes);
    const paths = [...reader.rest()].map(({ path }) => path);
    expect(paths).toEqual(["/", "/a", "/copse", "/copse/config"]);
  });

  it("passes newer znodes once, however many pieces come before them", () => {
    const tree = freshTree();
    const names = Array.from({ length: 20 }, (_, at) => `/a/old${at}`);
    run(tree, ["/a", ...names].map(creation));
    const reader = tree.read("/a", 1, 10_000);
    for (const path of names) tree.detach(tree.find(path)!, path, tree.zxid);
    run(tree, ["/a/young1", "/a/young2"].map(creation));
    const last = tree.find("/a/young2")!;
    const { czxid } = last;
    let visits = 0;
    Object.defineProperty(last, "czxid", { get: () => ++visits && czxid });
    let pieces = 0;
    while (!reader.rest().next().done) pieces++;
    expect([pieces, visits]).toEqual([21, 1]);
  });

  it("reports that too much has changed ahead of it", () => {
    const tree = freshTree();
    const reader = tree.read("/", Number.POSITIVE_INFINITY, 3);
    for (const name of ["a", "b", "c", "d"]) run(tree, [creation(`/${name}`)]);
    expect(reader.isOverrun).toBe(true);
  });
});

it("a snapshot that is being written keeps its state when the tree adopts a newer one", () => {
  const [tree, newer] = [treeWithSession(), treeWithSession()];
  for (const one of [tree, newer])
    for (const at of ["/a", "/b", "/c"]) applyRequest(one, { op: "create", path: at, data: "1" });
  applyRequest(newer, { op: "delete", path: "/b" });
  applyRequest(newer, { op: "set", path: "/c", data: "2" });
  const whole = new SnapshotWriter(tree).piece(1_000_000);
  const writer = new SnapshotWriter(tree);
  const head = writer.piece(1);
  tree.adopt(newer);
  expect(`${head}\n${writer.piece(1_000_000)}`).toBe(whole);
  expect(new SnapshotWriter(tree).piece(1_000_000)).not.toContain('["/b"');
});

function treeWithSession(): Tree {
  const tree = new Tree();
  const born = { session: "s", secretHash: "", timeoutMs: 1_000, identities: [], connection: "c" };
  apply(tree, { kind: "open", ...born }, 1, 1);
  return tree;
}

/** Applies it as an entry of its own. */
function applyRequest(tree: Tree, request: Record<string, unknown>): TxnResult {
  const txn = writeTxn(tree, "s", decodeWrite(request, noLimits) as Wire);
  const result = apply(tree, { ...txn, format: 20 }, tree.time + 1, 1);
  tree.index++;
  return result;
}

it("[L5] a snapshot has the folder that a refused create has kept, also beside an older one", () => {
  const tree = treeWithSession();
  applyRequest(tree, { op: "acquire", path: "/locks/a/lock-" });
  const older = new SnapshotWriter(tree);
  expect(applyRequest(tree, { op: "create", path: "/locks/a" }).code).toBe("NODE_EXISTS");
  const transients = [older, new SnapshotWriter(tree)].map((writer) => {
    const loader = new SnapshotLoader();
    loader.add(writer.piece(1_000_000)!);
    return loader.finish().transientFolders;
  });
  expect(transients).toEqual([1, 0]);
});

it("[L23] [A15] a skip, an eviction and a reap delete only what they were decided for", () => {
  const tree = treeWithSession();
  const born = { secretHash: "", timeoutMs: 1_000, identities: [], connection: "d" };
  apply(tree, { kind: "open", session: "other", ...born }, 1, 1);
  const { zxid: czxid } = applyRequest(tree, { op: "acquire", path: "/l/lock-" });
  const { zxid } = applyRequest(tree, { op: "create", path: "/brief", ttl: 1 });
  const place = { path: "/l/lock-0000000000", czxid };
  const skip = { kind: "skip", session: "s", generation: 1, ...place, format: 18 } as const;
  const reap = { kind: "reap", path: "/brief", czxid: zxid } as const;
  const codeOf = (txn: Txn): string | null => apply(tree, txn, 100, 1).code;
  expect(codeOf({ ...skip, generation: 0 })).toBe("SESSION_MOVED");
  expect(codeOf({ ...skip, czxid: czxid - 1 })).toBe("NO_NODE");
  expect(codeOf({ ...skip, session: "other" })).toBe("NO_NODE");
  expect(codeOf({ kind: "evict", session: "s", format: 5 })).toBe("SESSION_EXPIRED");
  expect(codeOf({ ...reap, czxid })).toBe("NO_NODE");
  expect([skip, reap].map(codeOf)).toEqual([null, null]);
});
