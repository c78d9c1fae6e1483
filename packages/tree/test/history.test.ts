/**
 * The history of znodes equals a simple model, on a member that restarts from snapshots and on one
 * that does not.
 */
import { decodeWrite, isRefusal, noLimits, type Write } from "@copse/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { apply } from "../src/apply.ts";
import { digestOf } from "../src/digest.ts";
import { SnapshotLoader, SnapshotWriter } from "../src/snapshot.ts";
import { Tree } from "../src/tree.ts";
import { encodeOperation, printOf, type WriteTxn } from "../src/txn.ts";

const session = "s";

class Client {
  tree: Tree = new Tree();
  readonly other: Tree = new Tree();
  #id = 0;

  constructor() {
    const open = { session, secretHash: "", timeoutMs: 1_000, identities: [], connection: "c" };
    for (const tree of [this.tree, this.other]) apply(tree, { kind: "open", ...open }, 1, 1);
  }

  write(message: Record<string, unknown>, fields: Partial<WriteTxn> = {}): string | null {
    const write = decodeWrite(message, noLimits) as Write;
    if (isRefusal(write)) throw new Error(write.message);
    const txn: WriteTxn = {
      kind: "write",
      session,
      generation: 1,
      id: ++this.#id,
      after: this.#id - 1,
      ack: this.#id - 1,
      print: printOf(encodeOperation(write), []),
      // Authors change, because dropped changes may be between two of one author.
      address: `${this.#id % 3}`,
      guards: [],
      write,
      format: 10,
      isWorldAdmin: true,
      ...fields,
    };
    const { code, reply } = apply(this.tree, txn, this.#id, 1);
    expect(apply(this.other, txn, this.#id, 1).reply?.text).toBe(reply?.text);
    return code;
  }

  restart(): void {
    const writer = new SnapshotWriter(this.tree);
    const loader = new SnapshotLoader();
    for (let piece = writer.piece(200); piece !== null; piece = writer.piece(200))
      loader.add(piece);
    writer.close();
    this.tree = loader.finish();
    this.compare();
  }

  compare(): void {
    expect(digestOf(this.tree)).toBe(digestOf(this.other));
  }
}

interface Past {
  readonly zxid: number;
  readonly was: string | null;
  readonly is: string | null;
}

const paths = ["/a", "/a/b", "/a/b/c", "/a/d", "/e"] as const;
const step = fc.oneof(
  { weight: 8, arbitrary: fc.tuple(fc.constant("put"), fc.constantFrom(...paths), fc.nat(3)) },
  { weight: 3, arbitrary: fc.tuple(fc.constant("delete"), fc.constantFrom(...paths), fc.nat(0)) },
  { weight: 2, arbitrary: fc.tuple(fc.constant("undo"), fc.constantFrom(...paths), fc.nat(4)) },
  { weight: 1, arbitrary: fc.tuple(fc.constant("policy"), fc.constantFrom(...paths), fc.nat(4)) },
  { weight: 1, arbitrary: fc.tuple(fc.constant("forget"), fc.constantFrom(...paths), fc.nat(0)) },
  { weight: 1, arbitrary: fc.tuple(fc.constant("both"), fc.constantFrom(...paths), fc.nat(3)) },
  { weight: 1, arbitrary: fc.tuple(fc.constant("restart"), fc.constant("/a"), fc.nat(0)) },
);

/** The versions that a policy keeps, by brute force. */
class Model {
  readonly #policies: Map<string, number> = new Map();
  readonly past: Map<string, Past[]> = new Map();

  versionsAt(path: string): number {
    for (let at = path; at !== ""; at = at.slice(0, at.lastIndexOf("/")))
      if (this.#policies.has(at)) return this.#policies.get(at)!;
    return 0;
  }

  note(path: string, past: Past): void {
    this.past.set(path, [...(this.past.get(path) ?? []), past]);
    this.trim();
  }

  /** @param present the current data of the znode, or null */
  forget(path: string, present: string | null): void {
    const left = (data: string | null): string | null =>
      data === null || data === present ? data : "";
    const all = this.past.get(path) ?? [];
    this.past.set(
      path,
      all.map(({ zxid, was, is }) => ({ zxid, was: left(was), is: left(is) })),
    );
  }

  setPolicy(path: string, versions: number | null): void {
    if (versions === null) this.#policies.delete(path);
    else this.#policies.set(path, versions);
    this.trim();
  }

  trim(): void {
    for (const [path, all] of this.past) {
      const versions = this.versionsAt(path);
      this.past.set(path, versions === 0 ? [] : all.slice(-versions));
    }
  }
}

describe("the history of znodes", () => {
  it("keeps the same versions as a simple model, also over snapshots, and undo restores the old state", async () => {
    const run = (steps: readonly (readonly [string, string, number])[]): void => {
      const client = new Client();
      const model = new Model();
      const dataAt = (path: string): string | null =>
        client.tree.find(path) === undefined
          ? null
          : (client.tree.find(path)!.value?.json.slice(1, -1) ?? "");
      const changed = (write: () => string | null): void => {
        const before = new Map(paths.map((path) => [path, dataAt(path)] as const));
        if (write() !== null) return;
        for (const path of paths) {
          const [was, is] = [before.get(path)!, dataAt(path)];
          if (was !== is) model.note(path, { zxid: client.tree.zxid, was, is });
        }
      };
      for (const [kind, path, number] of steps) {
        const policy = `/copse/history${path}`;
        if (kind === "restart") client.restart();
        else if (kind === "delete") changed(() => client.write({ op: "delete", path }));
        else if (kind === "forget") {
          if (client.write({ op: "forget", path }) === null) model.forget(path, dataAt(path));
        } else if (kind === "both") {
          const op = dataAt(path) === null ? "create" : "set";
          const ops = [
            { op, path, data: `${number}` },
            { op: "set", path: "/e", data: `${number}` },
          ];
          changed(() => client.write({ op: "multi", ops }));
        } else if (kind === "put") {
          const op = dataAt(path) === null ? "create" : "set";
          changed(() => client.write({ op, path, data: `${number}` }));
        } else if (kind === "undo") {
          const newest = client.tree.history.newestOf(path);
          if (newest === undefined) continue;
          const { zxid, was } = newest;
          let code: string | null = null;
          changed(() => {
            code = client.write({ op: "undo", path, since: zxid - 1, until: zxid });
            return code;
          });
          if (code === null) expect(dataAt(path)).toBe(was?.value?.json.slice(1, -1) ?? null);
        } else if (number === 0) {
          if (client.write({ op: "delete", path: policy }) === null) model.setPolicy(path, null);
        } else {
          const op = client.tree.find(policy) === undefined ? "create" : "set";
          const data = JSON.stringify({ versions: number - 1 });
          const code = client.write({
            op,
            path: policy,
            data,
            ...(op === "create" && { parents: true }),
          });
          if (code === null) model.setPolicy(path, number - 1);
        }
        for (const at of paths) {
          const kept = client.tree.history.changesOf(at).map(({ zxid, was, is }) => ({
            zxid,
            was: was === null ? null : (was.value?.json.slice(1, -1) ?? ""),
            is: is === null ? null : (is.value?.json.slice(1, -1) ?? ""),
          }));
          expect(kept, `${kind} ${path} ${number}: ${at}`).toEqual(model.past.get(at) ?? []);
        }
      }
      client.compare();
      client.restart();
    };
    await fc.assert(
      fc.property(fc.array(step, { minLength: 5, maxLength: 60 }), (steps) =>
        run(steps as [string, string, number][]),
      ),
      { numRuns: 300 },
    );
  });

  it("frees dropped versions at different times on each member, with the same state", () => {
    const client = new Client();
    client.write({ op: "create", path: "/copse/history", data: '{"versions":2}', parents: true });
    const data = "x".repeat(1_000);
    for (let at = 0; at < 3; at++) client.write({ op: "create", path: `/${at}`, data: "" });
    for (let count = 0; count < 3_000; count++) {
      // Most writes change one znode; a txn with others keeps some of its changes for longer.
      const op = { op: "set", path: `/${count % 2}`, data: `${count}${data}` };
      const ops = [op, { op: "set", path: "/2", data: `${count}` }];
      expect(client.write(count % 500 === 7 ? { op: "multi", ops } : op)).toBeNull();
      if (count % 700 === 0) client.restart();
    }
    client.compare();
    expect([client.tree.history.count, client.other.history.count]).toEqual([6, 6]);
    // A policy with fewer bytes drops most versions, and the last policy all.
    client.write({ op: "set", path: "/copse/history", data: '{"bytes":3000}' });
    client.compare();
    expect(client.tree.history.bytes).toBeLessThanOrEqual(3_000);
    client.write({ op: "set", path: "/copse/history" });
    client.compare();
    expect([client.other.history.count, client.other.history.bytes]).toEqual([0, 0]);
  });
});

it.each(["", "a reason", undefined])("[V10] a restart keeps the reason %j", (why) => {
  const client = new Client();
  client.write({ op: "create", path: "/copse/history", data: "{}" });
  client.write({ op: "create", path: "/a" }, why === undefined ? {} : { why });
  client.restart();
});

it("[V15] an undo with a dropped change gets the same refusal after a restart", () => {
  const client = new Client();
  const aclWith = (...perms: string[]): object[] => [{ scheme: "world", id: "anyone", perms }];
  client.write({ op: "create", path: "/copse/history", data: '{"versions":1}' });
  const ops = [
    { op: "create", path: "/a", acl: aclWith("admin") },
    { op: "create", path: "/b" },
  ];
  client.write({ op: "multi", ops });
  const { zxid } = client.tree;
  client.write({ op: "setAcl", path: "/a", acl: aclWith("read", "write") });
  client.restart();
  const undo = { op: "undo", scope: "tree", since: zxid - 1, until: zxid };
  expect(client.write({ ...undo, path: "/" }, { format: 21 })).toBe("NO_HISTORY");
  expect(client.write({ ...undo, path: "/b" }, { format: 21 })).toBeNull();
});

it("[I8] a restart keeps the digest of a history with an ACL that was given twice", () => {
  const client = new Client();
  const acl = [{ scheme: "world", id: "anyone", perms: ["read", "write"] }];
  client.write({ op: "create", path: "/copse/history", data: "{}" });
  client.write({ op: "create", path: "/a", acl });
  client.restart();
  client.write({ op: "delete", path: "/a" });
  client.write({ op: "create", path: "/a", acl });
  client.restart();
});
