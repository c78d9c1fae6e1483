/** A snapshot may be ahead of the txns that are replayed over it. */
import { expect, it } from "vitest";
import { JuteReader, JuteWriter } from "../src/jute.ts";
import { FileState } from "../src/source/file-state.ts";

it("keeps the counter of a folder if the log ends after its create", () => {
  const state = FileState.empty();
  const create = (path: string, zxid: number): void => {
    const output = new JuteWriter();
    output.text(path);
    output.buffer(null);
    output.list([], () => {});
    output.boolean(false);
    output.int(1);
    state.apply(1, new JuteReader(output.packet().subarray(4)), { session: 1n, zxid, time: 0 });
  };
  create("/q", 1);
  create("/q/n-0000000000", 2);
  create("/q", 1);
  expect([...state.znodes()].find(({ path }) => path === "/q")?.counter).toBe(1);
});
