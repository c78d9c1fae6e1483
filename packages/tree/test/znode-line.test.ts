import { ByteWriter, madeValue } from "@copse/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { open } from "../src/access/acl.ts";
import { kindOf, Znode } from "../src/znode.ts";
import { ZnodeLines } from "../src/znode-line.ts";

const count = fc.constantFrom(0, 0, 0, 1, -(2 ** 31), 2 ** 31 - 1);
const time = fc.constantFrom(0, 7, 999, 1_000, 1_766_400_000_007, 1_766_400_000_999, 4e12);
const fields = fc.record({
  parent: fc.constantFrom("/a", '/"', "/é"),
  name: fc.constantFrom("x", "y-0000000001", 'é"', "\\"),
  zxids: fc.constantFrom([1, 1], [1, 9_007_199_254_740_991]),
  times: fc.tuple(time, time),
  version: count,
  aversion: count,
  owner: fc.constantFrom(null, "s", 's"'),
  data: fc.constantFrom(null, "", "text", '"é"'),
  acl: fc.constantFrom(0, 2),
  creator: fc.constantFrom(0, 3),
});

it("the text of a znode is the JSON of its fields, in this order", async () => {
  await fc.assert(
    fc.property(fc.array(fields, { minLength: 1, maxLength: 8 }), (all) => {
      const writer = new ByteWriter();
      const lines = new ZnodeLines(writer);
      const born = { value: null, acl: open, zxid: 1, time: 0, kind: kindOf(null, 0, false) };
      const parents = new Map(
        ["/a", '/"', "/é"].map((path) => [
          path,
          new Znode({ ...born, name: path.slice(1), parent: null, creator: null }),
        ]),
      );
      for (const one of all) {
        const { parent, name, zxids, times, version, aversion, owner, data, acl, creator } = one;
        const bytes = Buffer.byteLength(data ?? "");
        const znode = new Znode({
          ...{ name, parent: parents.get(parent)!, acl: open, zxid: zxids[0], time: times[0] },
          value: data === null ? null : madeValue(data, bytes, false),
          kind: kindOf(owner, 0, false),
          creator: null,
        });
        Object.assign(znode, { mzxid: zxids[1], mtime: times[1], version, aversion });
        const head = [`${parent}/${name}`, zxids[0], zxids[1], zxids[0], ...times];
        const counts = [version, 0, aversion, 0, owner ?? 0, 0, 0, acl];
        const value = data !== null ? [data, bytes, 0] : creator > 0 ? [null, 0, 0] : [null];
        const after = creator > 0 ? [creator] : [];
        lines.write(`${parent}/${name}`, znode, acl, creator);
        expect(writer.end()).toBe(JSON.stringify([...head, ...counts, ...value, ...after]));
      }
    }),
  );
});
