/** The guide's sign-out, on a hub from `copse init`. */
// @module-tag ci

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "copse/client";
import { afterAll, expect, it } from "vitest";
import { killAll, root } from "../support/processes.ts";
import { startWritten, tokenFrom } from "../support/written-hub.ts";

afterAll(killAll);

it("ends the user's session, and public values stay live", async () => {
  const { config, url } = await startWritten();
  const token = await tokenFrom(config, "ada", "admin");
  const admin = await connect(url, { token });
  await admin.create("/config/title", "before", { parents: true });
  const snippet = readFileSync(join(root, "apps/docs/snippets/sign-out.ts"), "utf8");
  const folder = join(root, "test/.artifacts/sign-out");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "page.ts"), snippet.replace("ws://127.0.0.1:7181", url));
  const page: typeof import("../../apps/docs/snippets/sign-out.ts") = await import(
    /* @vite-ignore */ join(folder, "page.ts")
  );
  const title = page.reader.store("/config/title");
  title.subscribe(() => {});
  await title.ready();

  const user = page.signIn(token);
  await user.create("/config/present", null, { ephemeral: true });
  await page.signOut();
  expect([user.state, await admin.exists("/config/present")]).toEqual(["closed", null]);
  await admin.set("/config/title", "after");
  await expect.poll(() => title.get()).toBe("after");

  expect(await page.signIn(token).whoami()).toContainEqual({ scheme: "token", id: "hub:ada" });
  await Promise.all([page.signOut(), page.reader.close(), admin.close()]);
});
