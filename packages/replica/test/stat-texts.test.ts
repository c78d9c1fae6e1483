/** The cached stat of a znode is always current. */
import { madeValue } from "@copse/protocol";
import { aclOf, apply, open, statOf, Tree, type WriteTxn } from "@copse/tree";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { StatTexts, statTextsMax } from "../src/reads/stat-texts.ts";

const paths = ["/a", "/b", "/a/c", "/a/d"];
const path = fc.constantFrom(...paths);
const plain = {
  isEphemeral: false,
  isSequential: false,
  isContainer: false,
  ttl: null,
  acl: null,
  parents: false,
} as const;
const single = fc.oneof(
  path.map((at) => ({ op: "create", path: at, value: null, ...plain }) as const),
  fc.record({ path, data: fc.string({ maxLength: 3 }) }).map(({ path: at, data }) => ({
    op: "set" as const,
    path: at,
    value: madeValue(data, Buffer.byteLength(data), false),
    version: -1,
  })),
  path.map((at) => ({ op: "delete", path: at, version: -1, isRecursive: true }) as const),
  fc.record({ path, isOpen: fc.boolean() }).map(({ path: at, isOpen }) => {
    const acl = isOpen ? open : aclOf([{ perms: ["read"], scheme: "world", id: "anyone" }]);
    return { op: "setAcl", path: at, acl: acl.items, version: -1 } as const;
  }),
);
const writes = fc.array(
  fc.oneof(
    single,
    fc.array(single, { maxLength: 4 }).map((ops) => ({ op: "multi", ops }) as const),
  ),
  { maxLength: 40 },
);

it("returns the current stat after every txn", async () => {
  await fc.assert(
    fc.property(writes, (given) => {
      const tree = new Tree();
      const texts = new StatTexts();
      apply(
        tree,
        {
          kind: "open",
          session: "s",
          secretHash: "",
          timeoutMs: 1,
          identities: [],
          connection: "c",
        },
        1,
        1,
      );
      for (const [at, write] of given.entries()) {
        const txn: WriteTxn = {
          kind: "write",
          session: "s",
          generation: 1,
          id: at + 1,
          after: at,
          ack: at,
          print: 0,
          address: "",
          guards: [],
          write,
        };
        apply(tree, txn, at, 1);
        for (const one of paths) {
          const znode = tree.find(one);
          if (znode !== undefined)
            expect(JSON.parse(String(texts.of(one, znode)))).toEqual(statOf(znode));
        }
      }
    }),
    { numRuns: 300 },
  );
});

it("is emptied when it is full", () => {
  const tree = new Tree();
  const texts = new StatTexts();
  const root = tree.find("/")!;
  const first = texts.of("/0", root);
  for (let number = 1; number <= statTextsMax; number++) texts.of(`/${number}`, root);
  expect(texts.size).toBe(1);
  expect(texts.of("/0", root)).toBe(first);
});
