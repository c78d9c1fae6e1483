/** Commands that read a folder which the rules of `copse init` hide from them. */
// @module-tag ci

import { existsSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterAll, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, killAll, Process } from "../../support/processes.ts";
import { startWritten, tokenFrom } from "../../support/written-hub.ts";

afterAll(killAll);

it("each names the missing right", async () => {
  const { config, url } = await startWritten();
  const admin = await connect(url, { token: await tokenFrom(config, "root", "admin") });
  const file = join(temporaryFolder("denied"), "upstream");
  const isRefused = async (...words: string[]): Promise<void> =>
    expect
      .soft(await copse(url, ...words), words[0])
      .toMatchObject({ code: 6, err: expect.stringMatching(/needs the permissions? to/) });
  for (const name of ["tree", "export", "owners"]) await isRefused(name, "/jobs");
  await isRefused("services", "pay");
  expect((await copse(url, "rollouts")).err).toContain("no rollout runs");
  for (const path of ["/jobs", "/config"]) {
    await admin.calls.write({ op: "rollout", path, data: "new", salt: "s" } as never, {});
    await isRefused("rollouts");
  }
  await admin.close();
  expect((await copse(url, "tree", "/config/none")).err).toContain("NO_NODE");
  const watch = [command, "--url", url, "watch", "/jobs", "--scope", "tree"];
  await new Process(process.execPath, watch).printed(/needs the permission to read/);
  await isRefused("follow", "/services/pay", "--file", file, "--format", "nginx");
  expect(existsSync(file)).toBe(false);
});
