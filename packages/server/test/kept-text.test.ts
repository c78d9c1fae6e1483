import { valueOfBytes } from "@copse/protocol";
import { expect, it } from "vitest";
import { BufferText, keepTexts } from "../src/kept-text.ts";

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

it("makes values from the bytes of long texts that need no escapes, and only of those", () => {
  keepTexts();
  const long = "text ".repeat(1_000);
  expect(valueOfBytes(Buffer.from(long))).toMatchObject({ json: `"${long}"`, bytes: 5_000 });
  for (const other of ["short", `${long}"`, `${long}\\`, `${long}\n`, `${long}é`])
    expect([other, valueOfBytes(Buffer.from(other))]).toEqual([other, null]);
});
