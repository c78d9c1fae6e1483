/** The advice after a denied access. `e2e/operations/volumes` has it for a real other user. */
import { statSync } from "node:fs";
import { tmpdir } from "node:os";
import { expect, it } from "vitest";
import { ownershipAdvice } from "../src/disk/ownership.ts";

const folder = tmpdir();
const { uid } = statSync(folder);

it.each([
  ["another user is told to use chown", () => uid + 1, expect.stringContaining("chown -R")],
  ["the owner gets no advice", () => uid, null],
  ["Windows has no user ids, and gets no advice", undefined, null],
])("%s", (_, getuid, advice) => {
  const real = process.getuid;
  Object.assign(process, { getuid });
  try {
    expect(ownershipAdvice(folder)).toEqual(advice);
  } finally {
    Object.assign(process, { getuid: real });
  }
});
