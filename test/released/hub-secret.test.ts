/** Tokens and running members depend on the keys that a hub derives from its secret. */
// @module-tag ci

import { join } from "node:path";
import { runnerImport } from "vite";
import { expect, it } from "vitest";
import { root } from "../support/processes.ts";

it("a secret gives the same keys as in 0.10", async () => {
  process.env["COPSE_HUB_SECRET"] = "s3cret-1".repeat(4);
  const { module } = await runnerImport<{ secretFolder(): unknown }>(
    join(root, "apps/cli/src/setup/hub-secret.ts"),
  );
  expect(module.secretFolder()).toMatchObject({
    identity: { secrets: ["OkQkwGzkbrm6lgyXvhFktuIJQqtIA1js3iNWq0kz2o4"] },
    peerSecret: "UgMaL8HMbQ_6XIG1YCLoxmZ-5j79ZBSYLXTdKkn3wKo",
  });
});
