// @module-tag ci

import { expect, it } from "vitest";
import { logText } from "../src/serving/log-text.ts";

const textOf = (fields: object, isVerbose = false): string =>
  logText(JSON.stringify({ level: 40, time: 0, member: "1", ...fields }), isVerbose).slice(9);

it("a client's name can't add a line or control the terminal", () => {
  expect(textOf({ msg: "a\nb", name: "\u001b[2J\u009b" })).toBe(
    'warn  [1] a\\nb  name="\\u001b[2J\\u009b"\n',
  );
});

it("an error has its stack below the message", () => {
  expect(textOf({ msg: "failed", err: { stack: "Error: no\n    at f" } })).toBe(
    "warn  [1] failed\n  Error: no\n      at f\n",
  );
});

it("the level debug keeps all fields and notes", () => {
  const note = { event: "ws-transport", msg: "any words", term: 2 };
  expect(textOf(note)).toBe("");
  expect(textOf(note, true)).toBe("warn  [1] any words  event=ws-transport term=2\n");
});
