import { expect, it } from "vitest";
import { JuteWriter } from "../src/jute.ts";

const writes: Record<string, readonly [(output: JuteWriter) => void, string]> = {
  true: [(output) => output.boolean(true), "01"],
  false: [(output) => output.boolean(false), "00"],
  int: [(output) => output.int(-2), "fffffffe"],
  long: [(output) => output.long(2 ** 32 + 5), "0000000100000005"],
  buffer: [(output) => output.buffer(Uint8Array.of(7, 8)), "000000020708"],
  text: [(output) => output.text("é"), "00000002c3a9"],
};

it.each(Object.entries(writes))("%s is written while the packet grows", (_, [write, hex]) => {
  for (let before = 0; before < 600; before++) {
    const output = new JuteWriter();
    output.buffer(new Uint8Array(before));
    write(output);
    expect([before, output.packet().toString("hex", 8 + before)]).toEqual([before, hex]);
  }
});
