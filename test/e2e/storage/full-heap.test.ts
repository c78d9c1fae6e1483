/** A hub with a full heap refuses writes that need memory, and can restart. */
// @module-tag ci

import { readdirSync } from "node:fs";
import { connect, isCopseError } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, serveBy, until } from "../../support/processes.ts";

afterEach(killAll);

const heap = ["--max-old-space-size=120"];
const value = JSON.stringify(Array.from({ length: 1_200 }, (_, at) => ({ at, name: "hello" })));

it("starts again with as much data as its heap can hold, from its log and from a snapshot", {
  timeout: 180_000,
}, async () => {
  const data = temporaryFolder("full-heap");
  const port = await freePort();
  const flags = ["--log-level", "error", "--edges", "0"];
  let hub = await serveBy(heap, data, port, ...flags);
  const client = await connect(hub.url, { sessionTimeoutMs: 60_000 });
  await client.create("/big");
  let made = 0;
  const fill = async (): Promise<string> => {
    for (;;) {
      const results = await Promise.allSettled(
        Array.from({ length: 10 }, (_, at) => client.create(`/big/${made + at}`, value)),
      );
      made += 10;
      for (const result of results)
        if (result.status === "rejected" && isCopseError(result.reason)) return result.reason.code;
    }
  };
  expect(await fill()).toBe("QUOTA_EXCEEDED");
  expect(made).toBeGreaterThan(1_500);
  // An operator can make room, with the command and over HTTP.
  expect((await copse(hub.url, "rm", "/big/0")).code).toBe(0);
  expect((await fetch(`${hub.page}/v1/znodes/big/1`, { method: "DELETE" })).status).toBe(204);
  for (const signal of ["SIGKILL", "SIGTERM", "SIGKILL"] as const) {
    const { stat } = await client.get("/big");
    hub.process.child.kill(signal);
    await hub.process.exited;
    hub = await serveBy(heap, data, port, ...flags);
    await client.connected();
    // A linearizable read is answered after the whole log was applied.
    expect((await client.get("/big", { linearizable: true })).stat).toEqual(stat);
    // The next start uses the snapshot that this one writes.
    if (signal === "SIGTERM") continue;
    await until(async () => readdirSync(data).filter((name) => name.endsWith(".snap")).length > 1);
  }
  await client.close();
});
