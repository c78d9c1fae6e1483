/** An operator with a full disk moves a segment of the log away, and leaves a link. */
// @module-tag ci

import { readdirSync, renameSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { startHub, temporaryFolder } from "../../support/hub.ts";
import { RawClient } from "../../support/raw-client.ts";

it("the hub follows the link, and doesn't start while the link is broken", async () => {
  const first = await startHub();
  const writer = await RawClient.connect(first.url);
  for (let count = 0; count < 30; count++) await writer.ask({ op: "set", path: "/", data: "" });
  await first.stop();
  const segments = readdirSync(first.data).filter((name) => name.endsWith(".wal"));
  const newest = join(first.data, segments.sort().at(-1)!);
  const moved = join(temporaryFolder("elsewhere"), "moved");
  renameSync(newest, moved);
  symlinkSync(moved, newest);
  for (const version of [31, 32]) {
    const hub = await startHub({}, first.data);
    const reply = await (await RawClient.connect(hub.url)).ask({ op: "set", path: "/", data: "" });
    await hub.stop();
    expect(reply["stat"]).toMatchObject({ version });
  }
  renameSync(moved, `${moved}.unmounted`);
  await expect(startHub({}, first.data)).rejects.toThrow(".wal");
});
