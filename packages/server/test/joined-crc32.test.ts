import { crc32 } from "node:zlib";
import { BufferText } from "@copse/buffers";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { crc32Of, joinedCrc32 } from "../src/disk/joined-crc32.ts";

it("joins the checksums of two parts to that of the whole", async () => {
  await fc.assert(
    fc.property(fc.uint8Array(), fc.uint8Array({ maxLength: 2_000 }), (one, other) => {
      const whole = crc32(Buffer.concat([one, other]));
      expect(joinedCrc32(crc32(one), crc32(other), other.length)).toBe(whole);
    }),
  );
  const long = Buffer.alloc(70_000_001, "long");
  expect(joinedCrc32(7, crc32(long), long.length)).toBe(crc32(long, 7));
});

it("uses the checksums of kept texts, also beside other text and non-ASCII", () => {
  const kept = new BufferText(Buffer.alloc(5_000, "k"));
  for (const texts of [[kept], ["a", kept, "b", kept], ["é", kept], ["ab", "c"]])
    expect(crc32Of(Buffer.from(texts.join("")), texts)).toBe(crc32(texts.join("")));
});
