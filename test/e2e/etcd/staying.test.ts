/** A hub without etcd refuses to move. move.test.ts has the moves themselves. */
// @module-tag ci

import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, serve } from "../../support/processes.ts";

afterAll(killAll);

it("[O24] names its engine, and moves neither to that one nor to one that it can't use", async () => {
  const { url } = await serve(join(temporaryFolder("staying"), "data"), await freePort());
  for (const to of ["raft", "etcd"])
    expect((await copse(url, "move", "--to", to)).err).toContain("BAD_ARGUMENTS");
  expect(JSON.parse((await copse(url, "member", "list", "-o", "json")).out).order).toBe("raft");
  expect((await copse(url, "create", "/still", "writes")).code).toBe(0);
});
