/** What commands do while a hub or some of its members are down. */
// @module-tag ci

import { existsSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { TestEnsemble } from "@copse/testing";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { startHub, temporaryFolder } from "../../../test/support/hub.ts";
import { freePort, until } from "../../../test/support/processes.ts";
import { findSecondHubs } from "../src/reading/second-hubs.ts";
import { downloadSnapshot } from "../src/reading/snapshot-download.ts";
import { withClient } from "../src/terminal/terminal.ts";

afterEach(() => void vi.restoreAllMocks());

it("a member without a majority gives no snapshot, which could lack writes", async () => {
  const hub = new TestEnsemble({ members: 3 });
  const copse = await hub.connect({ readOnly: true });
  const { member } = await copse.stats();
  for (const id of hub.members) if (id !== member) hub.kill(id);
  const notes = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const file = join(temporaryFolder("snapshot"), "a.snap");
  let outcome: unknown;
  downloadSnapshot(copse, file, 0).then(
    () => (outcome = "saved"),
    (error: unknown) => (outcome = error),
  );
  // The command pauses in real time, and the hub runs in simulated time.
  await until(() => hub.advance(1_000).then(() => outcome));
  expect(outcome).toMatchObject({ code: "UNAVAILABLE" });
  expect(existsSync(file)).toBe(false);
  expect(notes.mock.calls.join()).toContain("trying again");
  await hub.close();
});

it("the download of a snapshot is not retried after a final error", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.close();
  const notes = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const file = join(temporaryFolder("snapshot"), "a.snap");
  await expect(downloadSnapshot(copse, file, 0)).rejects.toMatchObject({ code: "CLOSED" });
  expect(notes.mock.calls.join()).not.toContain("trying again");
});

it("a member that is down counts as a second hub only if the own cluster is known", async () => {
  const [own, other] = [await startHub(), await startHub()];
  const copse = await connect(own.url);
  onTestFinished(async () => {
    await copse.close();
    await Promise.all([own.destroy(), other.destroy()]);
  });
  const up = { id: "1", role: "leader", state: "up", url: own.url, zxid: 0 } as const;
  const down = { id: "2", role: "follower", state: "down", url: other.url, zxid: 0 } as const;
  // On a busy machine, a probe may time out.
  await expect
    .poll(async () => findSecondHubs([{ ...up, stats: await copse.stats() }, down]))
    .toEqual(["2"]);
  expect(await findSecondHubs([up, down])).toEqual([]);
});

it("a connected command outlasts an outage that is longer than --timeout", async () => {
  const port = await freePort();
  let hub = await startHub({ port });
  onTestFinished(() => hub.destroy());
  const shared = { url: hub.url, output: "text", credentials: [], waitMs: 30_000 } as const;
  const running = withClient(shared, { readOnly: true }, async (copse) => {
    await hub.stop();
    await until(async () => copse.state !== "connected");
    const now = performance.now.bind(performance);
    vi.spyOn(performance, "now").mockImplementation(() => now() + shared.waitMs);
    hub = await startHub({ port }, hub.data);
    await copse.sync();
  });
  await expect(running).resolves.toBeUndefined();
  await hub.stop();
});
