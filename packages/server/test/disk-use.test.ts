import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { startHub } from "../../../test/support/hub.ts";
import { freePort } from "../../../test/support/processes.ts";
import { diskUse } from "../src/disk/disk-use.ts";

it("keeps its last measurement if the next one fails", { tags: "ci" }, async () => {
  const folder = mkdtempSync(join(tmpdir(), "copse-use-"));
  writeFileSync(join(folder, "1.wal"), "four");
  const use = diskUse(folder);
  rmSync(folder, { recursive: true });
  await new Promise((resolve) => setTimeout(resolve, 600));
  expect(use()).toMatchObject({ logBytes: 4, freeBytes: expect.any(Number) });
});

it("an edge has no disk, so a reserve refuses none of its writes", { tags: "ci" }, async () => {
  const peerListen = `127.0.0.1:${await freePort()}`;
  const both = { peerSecret: "s".repeat(16), diskReserveBytes: 1_000 };
  const hub = await startHub({ ...both, peerListen });
  const edge = await startHub({ ...both, member: "edge-a", of: [peerListen] });
  await expect.poll(() => edge.member.isServing).toBe(true);
  for (const { page, port } of [hub, edge]) {
    const response = await fetch(`${page}/v1/znodes/${port}`, { method: "PUT", body: "1" });
    expect(response.ok, await response.text()).toBe(true);
  }
  await edge.destroy();
  await hub.destroy();
});
