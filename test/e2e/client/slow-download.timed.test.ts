/**
 * A download on a line of 8 Mbit/s, which lasts longer than a client waits for a pong.
 *
 * It runs alone: a hub that gets no CPU for a second is silent, and the client rightly leaves it.
 */
// @module-tag full

import { readFileSync } from "node:fs";
import { connect } from "@copse/client";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { killAll } from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";
import { sized } from "../../support/sizes.ts";
import { startWritten, tokenFrom } from "../../support/written-hub.ts";

const tenants = sized(30_000, 100_000);
const sessionTimeoutMs = 6_000;
const pathOf = (at: number): string => `/config/tenants/t${String(at).padStart(6, "0")}`;

afterAll(() => killAll());

it("keeps a client connected while its pong waits behind a download", async () => {
  const line = new Relay();
  onTestFinished(() => line.close());
  const port = await line.listen();
  const { config } = await startWritten();
  line.to = Number(JSON.parse(readFileSync(config, "utf8")).listen.split(":")[1]);
  line.downloadBytesPerSecond = 1_000_000;
  const token = await tokenFrom(config, "admin", "admin");
  const writer = await connect(`ws://127.0.0.1:${line.to}`, { token });
  await writer.delete("/copse/history/config");
  await writer.create("/config/tenants");
  for (let first = 0; first < tenants; first += 5_000) {
    const paths = Array.from({ length: 5_000 }, (_, at) => pathOf(first + at));
    await writer.multi(paths.map((path) => ({ op: "create", path }) as const));
  }
  await writer.close();

  const reader = await connect(`ws://127.0.0.1:${port}`, {
    token,
    readOnly: true,
    sessionTimeoutMs,
  });
  onTestFinished(() => reader.close());
  const startedAt = performance.now();
  const size = await new Promise((resolve, failed) => {
    reader.observe(
      "/config/tenants",
      { scope: "children" },
      { state: (znodes) => resolve(znodes.size), changes: () => {}, failed },
    );
  });
  expect(size).toBe(tenants + 1);
  // The ping is sent after a third of the timeout, and its pong is due a sixth later.
  expect(performance.now() - startedAt).toBeGreaterThan(sessionTimeoutMs / 2);
  expect(line.connections).toBe(1);
});
