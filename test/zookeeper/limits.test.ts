/** A ZooKeeper client gets only a number for a refusal, so the hub must say which limit it met. */
// @module-tag ci

import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { openIdentityFile } from "../support/hub.ts";
import { copse, killAll } from "../support/processes.ts";
import { creating, patientSession, reading } from "./raw.ts";
import { exposing, hubWith, trusting } from "./secured.ts";

afterEach(killAll);

const [create, exists] = [1, 3];

/** Returns the number of watches that were set. */
async function watch(port: number, count: number): Promise<number> {
  const raw = await patientSession(port);
  for (let at = 0; at < count; at++) raw.send(exists, reading(`/${at}`, true));
  let set = 0;
  for (let at = 0; at < count; at++) if ((await raw.next())?.error === -101) set++;
  return set;
}

it("[Z34] the log and the diagnosis name the setting of each limit", async () => {
  const limits = { watches: 2, dataBytes: 10, ephemerals: 1, pathDepth: 3, frameBytes: 70_000 };
  const [hub, port] = await hubWith(...EnsembleProcesses.config({ limits }));
  // Fewer refusals are only notes.
  for (let round = 0; round < 5; round++) {
    expect(await watch(port, 3)).toBe(2);
    const raw = await patientSession(port);
    for (const path of ["/a", "/b", "/a/b/c/d"]) await raw.ask(create, creating(path, null, 3));
    await raw.ask(create, creating("/c", Buffer.alloc(11)));
    raw.send(create, creating("/c", Buffer.alloc(70_000)));
    expect(await raw.next()).toBeNull();
  }
  for (const name in limits) await hub.process.printed(new RegExp(`"setting":"limits.${name}"`));
  const { out } = await copse(hub.url, "status");
  for (const name in limits) expect(out).toContain(`limits.${name}`);
});

it("[Z34] the diagnosis notes a single lost watch", async () => {
  const [hub, port] = await hubWith(...EnsembleProcesses.config({ limits: { watches: 2 } }));
  expect(await watch(port, 3)).toBe(2);
  expect(await copse(hub.url, "status")).toMatchObject({
    code: 0,
    out: expect.stringMatching(/note: .* refused 1 time.*\n.*limits.watches/),
  });
});

it("only the member's memory limits the watches of a trusted client", {
  tags: "full",
}, async () => {
  const budgets = { followedBytes: 40_000_000, followedBytesPerAddress: 1_000 };
  const [hub, port] = await hubWith(
    ...exposing,
    ...trusting,
    ...EnsembleProcesses.config({ budgets }),
  );
  expect(await watch(port, 140_000)).toSatisfy((set: number) => set > 110_000 && set < 140_000);
  await hub.process.printed(/"setting":"budgets.followedBytes"/);
});

it("a stranger keeps its limit of watches", { tags: "full" }, async () => {
  const rate = { requestsBurst: 1_000_000 };
  const config = EnsembleProcesses.config({
    budgets: { ...rate, followedBytesPerAddress: 60_000_000 },
    classes: { anonymous: rate },
  });
  const [hub, port] = await hubWith(...exposing, "--identity", openIdentityFile(), ...config);
  expect(await watch(port, 100_001)).toBe(100_000);
  await hub.process.printed(/"setting":"limits.watches"/);
});

it("[Z30] the budget of an address limits the watches of a stranger", async () => {
  const config = EnsembleProcesses.config({ budgets: { followedBytesPerAddress: 1_000 } });
  const [hub, port] = await hubWith(...exposing, "--identity", openIdentityFile(), ...config);
  expect(await watch(port, 10)).toBeLessThan(10);
  await hub.process.printed(/"setting":"budgets.followedBytesPerAddress"/);
});
