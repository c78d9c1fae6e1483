/** A command acts on the hub that its user means. */
// @module-tag ci

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { accessTo } from "../../../apps/cli/src/setup/hub-access.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, killAll, Process } from "../../support/processes.ts";
import { copseOffline, startWritten, tokenFrom } from "../../support/written-hub.ts";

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
  await tokenFrom(staging.config, "me", "reader");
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

it("--config takes loopback for its member only with its data or its token", async () => {
  const top = join(temporaryFolder("copy"), "hub");
  await copseOffline("init", top, "--advertise", "wss://copse.example.com");
  const flags = { url: "", output: "json", waitMs: 1, credentials: [] } as const;
  const chosen = async (url: string) =>
    (await accessTo(join(top, "copse.json"), flags, { ...flags, url, isUrlGiven: true })).url;
  for (const url of ["ws://127.0.0.1:7181", "ws://copse.example.com"])
    expect(await chosen(url)).toBe("wss://copse.example.com");
  const config = join(top, "copse.json");
  const credential = await (await accessTo(config, flags, flags)).newToken!();
  const credentials = [{ scheme: "token", credential }] as const;
  const tunnel = { ...flags, url: "ws://127.0.0.1:7181", isUrlGiven: true, credentials };
  expect(await accessTo(config, flags, tunnel)).toEqual(tunnel);
  expect((await accessTo(config, { ...flags, credentials }, tunnel)).url).toContain("example.com");
  mkdirSync(join(top, "data"));
  expect(await chosen("ws://127.0.0.1:7181")).toBe("ws://127.0.0.1:7181");
});

it("--config needs a missing token file only if it comes with the hub's own URL", async () => {
  const top = join(temporaryFolder("missing"), "hub");
  await copseOffline("init", top, "--advertise", "wss://copse.example.com");
  const flags = { url: "", output: "json", waitMs: 1, credentials: [] } as const;
  const tokenFile = join(top, "none");
  const beside = (url: string) =>
    accessTo(join(top, "copse.json"), flags, { ...flags, url, isUrlGiven: true, tokenFile });
  expect(await beside("wss://other.example.com")).toHaveProperty("newToken");
  expect(await beside("wss://copse.example.com")).toMatchObject({ tokenFile });
});
