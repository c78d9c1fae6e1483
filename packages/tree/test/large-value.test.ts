/** Large values have compatible log entries and fingerprints. */
import { crc32 } from "node:zlib";
import {
  ByteWriter,
  decodeWrite,
  isRefusal,
  noLimits,
  type SingleWrite,
  type Write,
} from "@copse/protocol";
import { describe, expect, it } from "vitest";
import { apply } from "../src/apply.ts";
import { isLarge, type LargeWrite, largePrintOf } from "../src/large-value.ts";
import { SnapshotLoader, SnapshotWriter, snapshotFormatOf } from "../src/snapshot.ts";
import { Tree } from "../src/tree.ts";
import { decodeTxns, printOf, type WriteTxn, writeAndPrint } from "../src/txn.ts";
import { entryOf, writeTxn } from "./write-txn.ts";

const text = "x".repeat(10_000);

function decoded(message: Record<string, unknown>): SingleWrite {
  const write = decodeWrite(message, noLimits);
  if (isRefusal(write)) throw new Error(write.message);
  return write as SingleWrite;
}

function largeTxn(
  tree: Tree,
  message: Record<string, unknown>,
  guards: WriteTxn["guards"] = [],
): WriteTxn & { readonly write: LargeWrite } {
  const txn = writeTxn(tree, "s", decoded(message) as WriteTxn["write"]);
  if (!isLarge(txn.write)) throw new Error("the value is not large");
  return {
    ...txn,
    write: txn.write,
    guards,
    print: largePrintOf(txn.write, guards, (json) => crc32(String(json))),
  };
}

function treeWithSession(): Tree {
  const tree = new Tree();
  const open = {
    kind: "open",
    session: "s",
    secretHash: "",
    timeoutMs: 1,
    identities: [],
    connection: "c",
  } as const;
  apply(tree, open, 1, 1);
  apply(
    tree,
    writeTxn(tree, "s", decoded({ op: "create", path: "/a" }) as WriteTxn["write"]),
    1,
    1,
  );
  return tree;
}

const asked = [
  { op: "set", path: "/a", data: text },
  { op: "set", path: "/a", data: `${text}é"\n` },
  { op: "set", path: "/a", version: 7, data: text },
  { op: "set", path: "/b", data: text },
  { op: "set", path: "/a", data: text.replace("x", "y") },
  { op: "set", path: "/a", data64: Buffer.alloc(8_000, 0xff).toString("base64") },
  { op: "create", path: "/a", data: text },
  { op: "create", path: '/,"data":#', data: text },
  { op: "create", path: "/a", data: text, sequential: true, parents: true, counter: 3 },
  {
    op: "create",
    path: "/a",
    data: text,
    ttl: 5,
    acl: [{ scheme: "world", id: "anyone", perms: ["read"] }],
  },
];

describe("large values", () => {
  it("are written to the log alone or with other txns", () => {
    const tree = treeWithSession();
    for (const message of asked) {
      const txn = largeTxn(tree, message, [{ path: "/g", czxid: 3 }]);
      const small = writeTxn(tree, "s", { op: "set", path: '/,"data":#', value: null, version: 1 });
      for (const txns of [[txn], [small, txn, txn, small]]) {
        expect(decodeTxns(entryOf(txns))).toEqual(txns);
      }
    }
  });

  it("have different fingerprints if the requests differ", () => {
    const tree = treeWithSession();
    const prints = [
      ...asked.map((message) => largeTxn(tree, message)),
      largeTxn(tree, asked[0]!, [{ path: "/g", czxid: 3 }]),
    ].map(({ print }) => print);
    expect(new Set(prints).size).toBe(prints.length);
    expect(prints.every((print) => Number.isSafeInteger(print) && print < 0)).toBe(true);
    expect(largeTxn(tree, { ...asked[0], ack: 9 }).print).toBe(prints[0]);
  });

  it("are recognized by a fingerprint of the text or of the checksum", () => {
    for (const isByText of [false, true]) {
      const tree = treeWithSession();
      const txn = largeTxn(tree, asked[0]!);
      const first = isByText ? { ...txn, print: writeTxn(tree, "s", txn.write).print } : txn;
      expect(apply(tree, first, 2, 1)).toMatchObject({ outcome: "done", code: null });
      expect(apply(tree, txn, 3, 1)).toMatchObject({ outcome: "repeated", code: null });
      const other = { ...largeTxn(tree, asked[4]!), id: txn.id, after: txn.after };
      expect(apply(tree, other, 3, 1)).toMatchObject({ outcome: "refused", code: "BAD_ARGUMENTS" });
    }
  });

  it("keep their fingerprints in a snapshot", () => {
    const tree = treeWithSession();
    const txn = largeTxn(tree, asked[0]!);
    apply(tree, txn, 2, 1);
    expect(snapshotFormatOf(tree)).toBe(5);
    const writer = new SnapshotWriter(tree);
    const loader = new SnapshotLoader();
    for (let piece = writer.piece(1_000); piece !== null; piece = writer.piece(1_000))
      loader.add(piece);
    expect(apply(loader.finish(), txn, 3, 1)).toMatchObject({ outcome: "repeated" });
  });
});

it("guards are in the fingerprint of a write, but not in its text", () => {
  const message = { op: "multi", ops: [{ op: "set", path: "/a", data: text }] };
  const write = decodeWrite(message, noLimits) as Write;
  const writer = new ByteWriter().text("left from an earlier write");
  for (const guards of [[], [{ path: "/ü", czxid: 7 }]]) {
    expect(writeAndPrint(write, guards, writer)).toBe(printOf(JSON.stringify(message), guards));
    expect(writer.end()).toBe(JSON.stringify(message));
  }
});
