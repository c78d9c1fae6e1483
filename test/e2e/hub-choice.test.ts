/** A command acts on the hub that its user means. */

import { afterAll, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { command, copse, killAll, Process } from "../support/processes.ts";
import { startWritten, tokenFrom } from "../support/written-hub.ts";

afterAll(killAll);

it("--config wins over the environment of another hub", async () => {
  const [production, staging] = await Promise.all([startWritten(), startWritten()]);
  const [token, own] = await Promise.all(
    [production, staging].map(({ config }) => tokenFrom(config, "ada", "admin")),
  );
  const onStaging = async (words: string, COPSE_TOKEN = token) => {
    const env = { ...process.env, COPSE_URL: production.url, COPSE_TOKEN };
    const run = new Process(
      process.execPath,
      [command, ...words.split(" "), "--timeout", "30s", "--config", staging.config],
      { env },
    );
    expect([await run.exited, run.err]).toEqual([0, expect.stringContaining("not COPSE_URL")]);
    return run.out;
  };
  await onStaging("revoke me");
  expect(await onStaging("revoked")).toContain("hub:me");
  expect((await copse(production.url, "--token", token!, "revoked")).out).toBe(
    "nothing is revoked\n",
  );
  expect(await onStaging("member list")).toContain(staging.url);
  expect(await onStaging("whoami", own)).toContain("hub:ada");
  await Promise.all(
    [`snapshot save ${temporaryFolder("saved")}/one`, "time step", "quota list"].map((words) =>
      onStaging(words),
    ),
  );
});
