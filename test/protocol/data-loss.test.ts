/** What clients hear from a member whose data directory has vanished. */
import { renameSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { startHub } from "../support/hub.ts";
import { RawClient } from "../support/raw-client.ts";

it("a member without its data directory tells a new client why it is refused", {
  tags: "ci",
}, async () => {
  const hub = await startHub();
  await RawClient.connect(hub.url);
  renameSync(hub.data, `${hub.data}-away`);
  onTestFinished(() => {
    renameSync(`${hub.data}-away`, hub.data);
    return hub.destroy();
  });
  await expect.poll(() => hub.member.checks.map(({ name }) => name)).toContain("data");
  expect((await RawClient.connect(hub.url)).session["error"]).toMatchObject({
    code: "UNAVAILABLE",
    message: expect.stringContaining("data directory was deleted"),
  });
});
