import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { jsonReplies, LongText, type Text } from "../src/index.ts";
import { ItemList } from "../src/text/long-text.ts";

const joined = (text: Text): string => (typeof text === "string" ? text : text.pieces.join(""));
const bytesOf = (text: Text): number =>
  typeof text === "string" ? Buffer.byteLength(text) : text.bytes;

describe("a list of items", () => {
  it("equals one join of its items, however long they are, and counts its bytes", async () => {
    const item = fc.tuple(fc.string({ unit: "binary", maxLength: 4 }), fc.constantFrom(1, 3e4));
    await fc.assert(
      fc.property(fc.array(item, { maxLength: 30 }), (given) => {
        const items = given.map(([text, times]) => text.repeat(times));
        const list = new ItemList();
        for (const text of items) list.add(text);
        const text = list.enclosed("<é", ">");
        expect(joined(text) === `<é${items.join(",")}>`).toBe(true);
        expect(bytesOf(text)).toBe(Buffer.byteLength(joined(text)));
        expect(list.count).toBe(items.length);
      }),
      { numRuns: 20 },
    );
  });

  it("stays one string if it is short", () => {
    const list = new ItemList();
    for (let at = 0; at < 1_000; at++) list.add(String(at));
    expect(typeof list.enclosed("[", "]")).toBe("string");
  });
});

describe("a long reply", () => {
  it("is JSON when its pieces are joined, also if it contains long results", () => {
    const children = jsonReplies.children();
    const names = Array.from({ length: 20_000 }, (_, at) => `${at}-${"n".repeat(60)}`);
    for (const name of names) children.add(name);
    const fields = children.end('{"version":0}', false);
    expect(fields).toBeInstanceOf(LongText);
    const read = jsonReplies.read();
    read.add(jsonReplies.exists(null));
    read.add(fields);
    read.addRefusal({ code: "NO_NODE", message: "no" });
    read.add(fields);
    const reply = jsonReplies.reply(7, jsonReplies.body(9, read.end())) as Text;
    const result = { children: names, stat: { version: 0 } };
    const error = { code: "NO_NODE", message: "no" };
    expect(JSON.parse(joined(reply))).toEqual({
      id: 7,
      zxid: 9,
      results: [{ stat: null }, result, { error }, result],
    });
    expect(bytesOf(reply)).toBe(Buffer.byteLength(joined(reply)));
  });
});
