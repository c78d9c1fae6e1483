/** The page on reservations: its requests with curl, and its store in Verrou's own suite. */
// @module-tag full

import { rejects } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "copse/client";
import { reservations } from "copse/recipes/reservations";
import { afterAll, assert, expect, it } from "vitest";
import { blocksIn } from "../support/guide-code.ts";
import { startHub } from "../support/hub.ts";
import { mayUse } from "../support/machine.ts";
import { peerLibraries } from "../support/peer-libraries.js";
import { Process, root } from "../support/processes.ts";

const blocks = blocksIn(readFileSync(join(root, "apps/docs/recipes/options.md"), "utf8"));
const codeIn = (wanted: string) => blocks.find(({ language }) => language === wanted)!.code;
const load = peerLibraries();
const hub = await startHub();
const copse = await connect(hub.url);
afterAll(() => copse.close().then(hub.destroy));

it("curl shares a reservation with the recipe", async () => {
  mayUse("the page's requests", ["curl", "curl"]);
  const run = () =>
    new Process("bash", ["-c", codeIn("text").replace("7181", `${hub.port}`)]).exited;
  const seats = reservations(copse, "/locks/seats");
  expect(await run()).toBe(0);
  const token = await seats.take("12A", { owner: "ann", ttlMs: 30_000 });
  expect(await run()).not.toBe(0);
  expect(await seats.get("12A")).toEqual({ owner: "ann", token });
});

/** These expect a free key at most 200 ms after its time, and T1 allows a second. */
const needExactExpiry = [
  "exists returns false if lock is expired",
  "custom ttl should be used",
  "able to acquire a lock that is expired",
  "extend extends the lock ttl",
];

it("the store passes Verrou's suite, except where that needs an exact expiry", async () => {
  const file = join(root, "test/.artifacts/peer-libraries/store.mjs");
  writeFileSync(file, codeIn("js"));
  const { copseStore } = load(file);
  const cases = new Map<string, () => Promise<unknown>>();
  const tools = {
    assert: { ...assert, rejects: (run: never, message: string) => rejects(run, { message }) },
  };
  const test = (title: string, run: (given: object) => Promise<unknown>) => {
    cases.set(title, () => run(tools));
    return {
      throws: (_: string, type: never) => cases.set(title, () => rejects(run(tools), type)),
    };
  };
  let folders = 0;
  const createStore = () => copseStore(copse, `/verrou/${folders}`);
  load("@verrou/core/test_suite").registerStoreTestSuite({ test, createStore });
  const failed: string[] = [];
  for (const [title, run] of cases) {
    folders++;
    await run().catch(() => failed.push(title));
  }
  console.log(
    `${cases.size - failed.length} of ${cases.size} cases pass; not: ${failed.join("; ")}`,
  );
  expect(cases.size).toBe(25);
  expect(failed.filter((title) => !needExactExpiry.includes(title))).toEqual([]);
});
