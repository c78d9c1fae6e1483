/** Which txns the state machine applies, repeats, postpones and refuses. */
import { describe, expect, it, vi } from "vitest";
import type { Proof } from "../src/access/identities.ts";
import { isReapable, type TxnResult, unusedContainerMs } from "../src/apply.ts";
import { noEnsemble } from "../src/ensemble.ts";
import { txnFormat } from "../src/formats.ts";
import { noteOf } from "../src/note-znodes.ts";
import { repliesMax, replyUnitsMax } from "../src/session-table.ts";
import type { ConfigureTxn, Txn } from "../src/txn.ts";
import { Applying, openTxn } from "./applying.ts";

const create = { op: "create", path: "/x" };
const ann = { scheme: "token", id: "sso:ann" };
const format = txnFormat.identities;
const proofOf = (others: Partial<Proof> = {}): Proof => ({
  identities: [ann],
  subject: "ann",
  ...others,
});
const asAnn = (others: Partial<Proof> = {}) => ({ format, proofs: [proofOf(others)] });
const onlyAnn = { acl: [{ ...ann, perms: ["read", "write"] }] };

/** Members store and compare the text of a refusal, so it is part of the format. */
function refusalOf({ outcome, code, reply }: TxnResult): string {
  return outcome === "refused"
    ? `${code}: ${/"message":"([^"]*)"/.exec(reply!.text)?.[1]}`
    : outcome;
}

const expired = "SESSION_EXPIRED: the session is expired or unknown";
const moved = "SESSION_MOVED: the session has a newer connection";

describe("a write", () => {
  it("is applied once, until its reply is acknowledged and also afterwards", () => {
    const hub = new Applying();
    const [first, second] = [1, 2].map((id) =>
      hub.txnOf({ ...create, sequential: true }, { id, after: id - 1 }),
    );
    expect(hub.apply(second!)).toMatchObject({ outcome: "overtaken", reply: null, changes: [] });
    const replies = [first!, second!].map((txn) => hub.apply(txn).reply);
    expect([first!, second!].map((txn) => hub.apply(txn).reply)).toEqual(replies);
    expect(refusalOf(hub.apply({ ...first!, print: 0 }))).toBe(
      "BAD_ARGUMENTS: the id belongs to another request",
    );
    expect(hub.write(create, { ack: 1 })).toMatchObject({ outcome: "done", author: { id: "a" } });
    expect([first!, second!].map((txn) => refusalOf(hub.apply(txn)))).toEqual([
      "OUTCOME_UNKNOWN: the reply to this id is no longer kept; the request is not executed",
      "repeated",
    ]);
    const session = hub.tree.sessions.get("a")!;
    session.acknowledge(3);
    expect([hub.apply({ ...first!, id: 3 }).code, session.replyUnits]).toEqual([
      "OUTCOME_UNKNOWN",
      0,
    ]);
    expect(hub.tree.root.numChildren).toBe(4);
  });

  it("needs each guard to be readable and to be the same znode", () => {
    const hub = new Applying();
    const czxid = hub.create("/lock");
    const closed = hub.create("/closed", onlyAnn, { format });
    const guardedBy = (path: string, czxid: number): string =>
      refusalOf(hub.write({ ...create, sequential: true }, { guards: [{ path, czxid }] }));
    const gone = "GUARD_FAILED: the guarding znode is gone";
    const denied = "NO_AUTH: a guard needs the permission to read";
    expect([
      guardedBy("/lock", czxid),
      guardedBy("/lock", czxid - 1),
      guardedBy("/none", czxid),
    ]).toEqual(["done", gone, gone]);
    expect([guardedBy("/closed", closed), guardedBy("/copse/rules", 1)]).toEqual([denied, denied]);
    const guards = [{ path: "/copse/rules", czxid: 1 }];
    expect(refusalOf(hub.write(create, { guards, isWorldAdmin: true }))).toBe(gone);
  });

  it("is an admin's only if its txn says that grants to everyone count", () => {
    const hub = new Applying();
    const numbered = { ...create, counter: 5 };
    const codes = [{}, { isWorldAdmin: true as const }].map(
      (others) => hub.write(numbered, { ...others, format: txnFormat.queues }).code,
    );
    expect(codes).toEqual(["NO_AUTH", null]);
  });

  it("has the identities that are valid by the later of two clocks, and its certificate's", () => {
    const hub = new Applying();
    hub.create("/x", onlyAnn, { format });
    hub.apply(openTxn("c", asAnn({ expiresAt: 100 })));
    const set = (others: object): string | null =>
      hub.write({ op: "set", path: "/x", data: "" }, { format, ...others }).code;
    expect([set({ session: "c", wall: 99 }), set({ session: "c", wall: 100 })]).toEqual([
      null,
      "NO_AUTH",
    ]);
    expect([set({}), set({ certificate: proofOf() })]).toEqual(["NO_AUTH", null]);
    hub.time = 100;
    expect(set({ session: "c", wall: 99 })).toBe("NO_AUTH");
  });
});

describe("a session", () => {
  it("keeps its newest replies up to their count and length, and always the last", () => {
    const { sessions } = new Applying().tree;
    const keptOf = (id: string, sizes: readonly number[]): number[] => {
      const session = sessions.get(id)!;
      return sizes.map((units) => {
        session.remember({ id: session.lastId + 1, print: 0, reply: { units } as never });
        return session.replies.length;
      });
    };
    expect(keptOf("a", Array(repliesMax + 1).fill(1)).slice(-3)).toEqual([
      repliesMax - 1,
      repliesMax,
      repliesMax,
    ]);
    expect(keptOf("b", [replyUnitsMax - 1, 1, 1, replyUnitsMax + 1])).toEqual([1, 2, 2, 1]);
    expect(() => sessions.get("b")!.remember({ id: 4 } as never)).toThrow("rising ids");
  });

  it("is restored with its subject and its revocation", () => {
    const session = new Applying().tree.sessions.get("a")!;
    const held = { generation: 2, lastId: 7, replies: [] };
    session.restore({ ...held, subject: "ann", isRevoked: true });
    expect(session).toMatchObject({ ...held, subject: "ann", isRevoked: true });
    session.restore(held);
    expect(session).toMatchObject({ subject: null, isRevoked: false });
  });

  it("moves only with its secret, and its earlier connection is fenced", () => {
    const hub = new Applying();
    const czxid = hub.create("/x", { ephemeral: true });
    const move = openTxn("a", { kind: "move", connection: "d" });
    expect(
      [{ secretHash: "other" }, { session: "none" }].map((one) =>
        refusalOf(hub.apply({ ...move, ...one })),
      ),
    ).toEqual([expired, expired]);
    const own = { session: "a", generation: 1 };
    const late: Txn[] = [
      hub.txnOf(create),
      { kind: "close", ...own },
      { kind: "expire", ...own },
      { kind: "skip", ...own, path: "/x", czxid, format: txnFormat.skips },
    ];
    hub.apply(move);
    for (const txn of late) expect(refusalOf(hub.apply(txn))).toBe(moved);
    // Builds without names of connections can't tell a repetition.
    expect([1, 2].map(() => hub.apply({ ...move, connection: "" }).outcome)).toEqual([
      "done",
      "done",
    ]);
    expect(hub.apply({ kind: "close", session: "a", generation: 4 }).outcome).toBe("done");
    expect(hub.tree.find("/x")).toBeUndefined();
    for (const txn of late) expect(refusalOf(hub.apply(txn))).toBe(expired);
  });

  it("expires unless it has written since the decision, which older builds don't date", () => {
    const hub = new Applying();
    hub.write(create);
    const expire = { kind: "expire", session: "a", generation: 1 } as const;
    const dated = { ...expire, term: 1, lastId: 0 };
    expect(
      [dated, { ...dated, term: 2, lastId: 1 }, expire, dated].map((txn) =>
        refusalOf(hub.apply(txn)),
      ),
    ).toEqual([
      "SESSION_MOVED: the session has been active since the expiry was decided",
      "SESSION_MOVED: the session has been active since the expiry was decided",
      "done",
      expired,
    ]);
  });

  it("that is revoked can neither write nor move, and can be evicted", () => {
    const hub = new Applying();
    hub.tree.sessions.get("a")!.isRevoked = true;
    const evict = { kind: "evict", session: "a", format } as const;
    const txns = [
      hub.txnOf(create),
      openTxn("a", { kind: "move", connection: "d" }),
      { ...evict, session: "b" },
      evict,
      evict,
    ];
    expect(txns.map((txn) => refusalOf(hub.apply(txn)))).toEqual([
      expired,
      expired,
      expired,
      "done",
      expired,
    ]);
  });

  it("has one subject for life, and a subject has a limit of sessions", () => {
    const hub = new Applying();
    const limited = { ...asAnn(), sessionsMax: 1 };
    const move = { kind: "move", connection: "d" } as const;
    const txns = [
      openTxn("c", {
        format: txnFormat.stricterChecks,
        proofs: [proofOf(), proofOf({ subject: "bob" })],
      }),
      openTxn("c", limited),
      openTxn("d", limited),
      openTxn("a", { ...limited, ...move }),
      openTxn("c", { ...asAnn({ subject: "bob" }), ...move }),
      openTxn("c", { ...limited, ...move }),
    ];
    expect(txns.map((txn) => hub.apply(txn).code)).toEqual([
      "AUTH_FAILED",
      null,
      "QUOTA_EXCEEDED",
      "QUOTA_EXCEEDED",
      "AUTH_FAILED",
      null,
    ]);
  });

  it("loses an identity when that has expired, and notes the zxid only of real changes", () => {
    const hub = new Applying();
    const other = { scheme: "digest", id: "u:p" };
    const opened = hub.apply(
      openTxn("c", { ...asAnn({ expiresAt: 100 }), identities: [other] }),
    ).zxid;
    const session = hub.tree.sessions.get("c")!;
    hub.apply(openTxn("c", { kind: "move", connection: "d", ...asAnn({ expiresAt: 200 }) }));
    const lapse = { kind: "lapse", session: "c", wall: 200, format } as const;
    expect(
      [
        { ...lapse, wall: 199 },
        { ...lapse, session: "none" },
      ].map((txn) => refusalOf(hub.apply(txn))),
    ).toEqual(["BAD_VERSION: no identity of this session has expired", expired]);
    expect(session.identitiesZxid).toBe(opened);
    const bob = { scheme: "token", id: "sso:bob" };
    const swapped = hub.apply(
      openTxn("c", {
        kind: "move",
        connection: "e",
        ...asAnn({ expiresAt: 200, identities: [bob] }),
      }),
    );
    expect(session.identitiesZxid).toBe(swapped.zxid);
    const { zxid } = hub.apply(lapse);
    expect(session).toMatchObject({ identities: [other], identitiesZxid: zxid, subject: "ann" });
  });

  it("of the first format keeps its identities unchecked", () => {
    const hub = new Applying();
    const identities = Array.from({ length: 65 }, (_, at) => ({ scheme: "digest", id: `${at}:p` }));
    hub.apply(openTxn("c", { identities: [...identities, ...identities], proofs: [proofOf()] }));
    expect(hub.tree.sessions.get("c")!.identities).toHaveLength(130);
    const { identitiesZxid } = hub.tree.sessions.get("c")!;
    hub.apply(openTxn("c", { kind: "move", connection: "d" }));
    expect(hub.tree.sessions.get("c")).toMatchObject({ generation: 2, identitiesZxid });
  });
});

describe("the hub's own txns", () => {
  it("skip only the ephemeral that they name, and reap only what is due", () => {
    const hub = new Applying();
    const [own, brief] = [
      hub.create("/own", { ephemeral: true }),
      hub.create("/brief", { ttl: 10 }),
    ];
    const skip = {
      kind: "skip",
      session: "a",
      generation: 1,
      path: "/own",
      czxid: own,
      format: txnFormat.skips,
    } as const;
    const reap = { kind: "reap", path: "/brief", czxid: brief } as const;
    const [noSkip, noReap] = ["skip", "reap"].map((what) => `NO_NODE: there is nothing to ${what}`);
    const results = (...txns: Txn[]): string[] => txns.map((txn) => refusalOf(hub.apply(txn)));
    expect(results({ ...skip, czxid: 1 }, { ...skip, session: "b" }, skip, skip)).toEqual([
      noSkip,
      noSkip,
      "done",
      noSkip,
    ]);
    hub.time = 11;
    expect(results(reap)).toEqual([noReap]);
    hub.time = 12;
    expect(results({ ...reap, czxid: 1 }, reap, reap)).toEqual([noReap, "done", noReap]);
  });

  it("reap an empty container at once if it was used, and otherwise late", () => {
    const hub = new Applying();
    for (const path of ["/unused", "/used", "/full"]) hub.create(path, { container: true });
    for (const path of ["/used/x", "/full/x", "/plain"]) hub.create(path);
    hub.write({ op: "delete", path: "/used/x" });
    const reapable = (time: number): string[] =>
      ["/unused", "/used", "/full", "/plain"].filter((path) =>
        isReapable(hub.tree.find(path)!, time),
      );
    expect([reapable(1 + unusedContainerMs), reapable(2 + unusedContainerMs)]).toEqual([
      ["/used"],
      ["/unused", "/used"],
    ]);
  });

  it("of hashes and of the history's size take no zxid", () => {
    const hub = new Applying();
    const txns: Txn[] = [
      { kind: "hash", format: txnFormat.draining },
      { kind: "shed", until: 1, format: txnFormat.history },
    ];
    for (const txn of txns)
      expect(hub.apply(txn)).toMatchObject({ outcome: "repeated", zxid: 2, author: null });
  });

  function configure(table: object, others: Partial<ConfigureTxn> = {}): ConfigureTxn {
    const limits = { ephemerals: 5, recursiveDeletes: 5 };
    return { kind: "configure", table: { ...noEnsemble, version: 1, ...table }, limits, ...others };
  }

  it("configure only the present version, and set the root's ACL only at the founding", () => {
    const hub = new Applying();
    const rootAcl = (perm: string) => ({
      rootAcl: [{ scheme: "world", id: "anyone", perms: [perm] }],
    });
    const stale = "BAD_VERSION: the configuration has changed";
    const txns = [
      configure({}, rootAcl("read")),
      configure({}),
      configure({ version: 2 }),
      configure({ leader: "1" }, rootAcl("write")),
    ];
    expect(txns.map((txn) => refusalOf(hub.apply(txn)))).toEqual(["done", stale, stale, "done"]);
    expect([hub.tree.root.acl.items, hub.tree.limits.ephemerals]).toEqual([
      rootAcl("read").rootAcl,
      5,
    ]);
    hub.apply(configure({}, { config: "old" }));
    expect(hub.tree.find("/copse/config")!.value).toMatchObject({ json: '"old"', isBase64: false });
    expect(new Applying().apply(txns[0]!).changes).toMatchObject([
      { path: "/" },
      { path: "/copse/config" },
    ]);
  });

  it("of a migration postpone all others until it ends", () => {
    const hub = new Applying();
    hub.apply(configure({}));
    const step = (migration?: object): Txn =>
      configure({ migration }, { format: txnFormat.migrations });
    const txns = [
      step({ to: "etcd" }),
      hub.txnOf(create),
      step({ to: "etcd" }),
      configure({}, { config: "old" }),
      step({ to: "etcd", ticket: "t" }),
      step({ to: "raft", ticket: "t" }),
      step(),
      hub.txnOf(create),
    ];
    expect(txns.map((txn) => hub.apply(txn).outcome).join(" ")).toBe(
      "repeated overtaken overtaken overtaken repeated repeated repeated done",
    );
  });
});

describe("what a member has decided for a write", () => {
  it("about schemas counts only while they are the same, or the write is proposed again", () => {
    const hub = new Applying();
    const own = { format: txnFormat.schemas, isWorldAdmin: true } as const;
    const czxid = hub.create("/copse/history/x", { data: '{"schema":{".":true}}' }, own);
    const txn = hub.txnOf({ ...create, data: "1" }, own);
    const checkedWith = (version: number): string =>
      hub.apply({ ...txn, schemas: { zxid: czxid, policies: [["/x", czxid, version]] } }).outcome;
    expect([hub.apply(txn).outcome, checkedWith(1), checkedWith(0)]).toEqual([
      "overtaken",
      "overtaken",
      "done",
    ]);
  });

  it("about its creator's budget is applied", () => {
    const hub = new Applying();
    const own = { format, budget: { creator: "ann", znodes: 1 } };
    expect([1, 2].map(() => hub.write({ ...create, sequential: true }, own).code)).toEqual([
      null,
      "QUOTA_EXCEEDED",
    ]);
  });
});

it("a lock is broken only if another session deletes its place", () => {
  const hub = new Applying();
  const note = vi.spyOn(hub.tree.brokenLocks, "note");
  for (const session of ["a", "b"]) {
    const path = `/${session}/lock-0000000001`;
    hub.create(path, { ephemeral: true });
    hub.write({ op: "delete", path }, { session });
  }
  expect(note.mock.calls.map(([{ path }]) => path)).toEqual(["/b/lock-0000000001"]);
});

it("[L5] no other refusal than that of a create keeps a lock's folder", () => {
  const hub = new Applying();
  const own = { format: txnFormat.rooms };
  hub.write({ op: "acquire", path: "/l/lock-" }, own);
  expect(hub.write({ op: "set", path: "/l", data: "", version: 9 }, own).code).toBe("BAD_VERSION");
  expect(hub.tree.transientFolders).toBe(1);
});

it("the end of a session counts as a crash of its job only in the format that has notes", () => {
  const counts = [{}, { format: txnFormat.jobNotes }].map((others) => {
    const hub = new Applying();
    hub.create("/q/jobs/job-0000000001");
    hub.create("/q/leases/job-0000000001", { ephemeral: true });
    hub.write({ op: "set", path: "/q/jobs/job-0000000001", data: "taken" });
    hub.apply({ kind: "close", session: "a", generation: 1, ...others });
    return noteOf(hub.tree.find("/q/jobs/job-0000000001")!).crashes ?? 0;
  });
  expect(counts).toEqual([0, 1]);
});

it("a used room is reaped below a policy without versions only in the format that allows it", () => {
  const hub = new Applying();
  const own = { format: txnFormat.unrecordedRooms, isWorldAdmin: true } as const;
  hub.create("/copse/history/r", { data: '{"versions":0}' }, own);
  hub.create("/r", {}, own);
  const czxid = hub.create("/r/room", { room: true, parents: false }, own);
  hub.create("/r/room/x", { ephemeral: true }, own);
  hub.write({ op: "delete", path: "/r/room/x" }, own);
  const reap = { kind: "reap", path: "/r/room", czxid } as const;
  expect([reap, { ...reap, format: own.format }].map((txn) => hub.apply(txn).code)).toEqual([
    "NO_NODE",
    null,
  ]);
});

it("only a txn that sheds history changes it", () => {
  const hub = new Applying();
  const shed = vi.spyOn(hub.tree.history, "shed");
  hub.apply({ kind: "hash", format: txnFormat.draining });
  hub.apply({ kind: "shed", until: 7, format: txnFormat.history });
  expect(shed.mock.calls).toEqual([[7]]);
});

it("a refused create keeps no folder in a log from before that rule", () => {
  const hub = new Applying();
  const own = { format: txnFormat.queues };
  hub.write({ op: "acquire", path: "/l/lock-" }, own);
  expect(hub.write({ op: "create", path: "/l" }, own).code).toBe("NODE_EXISTS");
  expect(hub.tree.transientFolders).toBe(1);
});
