import { BufferText, bufferKeeper } from "@copse/buffers";
import { valueOfBytes } from "@copse/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";

it("finds every character below a space, wherever it is", () => {
  for (let length = 4_096; length < 4_113; length++) {
    const bytes = Buffer.alloc(length, " ~");
    expect([length, new BufferText(bytes).hasControls]).toEqual([length, false]);
    for (let at = 0; at < length; at += at < 32 || at > length - 33 ? 1 : 97) {
      const altered = Buffer.from(bytes);
      altered[at] = (at * 7) % 32;
      expect([length, at, new BufferText(altered).hasControls]).toEqual([length, at, true]);
    }
  }
});

const anyText = fc.string({
  unit: fc.oneof(
    fc.string({ unit: "binary", maxLength: 1 }),
    fc.constantFrom(...'a é€"\\\n\t\u001f\u0080\ufeff'),
  ),
  maxLength: 60,
  size: "max",
});

it("has the length and the characters of its string", async () => {
  await fc.assert(
    fc.property(anyText, fc.boolean(), (any, isFiltered) => {
      const text = [...any].filter((one) => !isFiltered || one >= " ").join("");
      const kept = new BufferText(Buffer.from(text));
      const hasControls = [...text].some((one) => one < " ");
      expect([kept.length, String(kept), kept.hasControls]).toEqual([
        text.length,
        text,
        hasControls,
      ]);
    }),
    { numRuns: 1_000 },
  );
});

it("makes the literal of JSON.stringify from long data, unless it needs \\u", async () => {
  await fc.assert(
    fc.property(anyText, (end) => {
      const text = "text ".repeat(1_000) + end;
      const [json, bytes] = [JSON.stringify(text), Buffer.from(text)];
      const value = valueOfBytes(bytes, bufferKeeper);
      if (json.includes("\\u00")) expect(value).toBeNull();
      else expect(value).toMatchObject({ json, bytes: bytes.length, isBase64: false });
    }),
  );
  const bytes = Buffer.alloc(5_000, 0xff);
  expect(valueOfBytes(bytes, bufferKeeper)).toMatchObject({
    json: `"${bytes.toString("base64")}"`,
    isBase64: true,
  });
  expect(valueOfBytes(Buffer.from("short"), bufferKeeper)).toBeNull();
});
