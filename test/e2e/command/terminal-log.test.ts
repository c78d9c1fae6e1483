/** `serve` logs text in a terminal, and JSON for programs. */
// @module-tag ci

import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, serve } from "../../support/processes.ts";
import { inTerminal } from "../../support/terminal.ts";

afterEach(killAll);

async function logInTerminal(...flags: string[]): Promise<string> {
  const place = ["--data", temporaryFolder("log"), "--listen", `127.0.0.1:${await freePort()}`];
  const hub = inTerminal(["serve", ...place, ...flags]);
  try {
    await hub.printed(/copse serves/);
    await hub.printed(/this member leads now/);
    return hub.out;
  } finally {
    // A hub survives the end of its terminal, so it gets a Ctrl-C.
    hub.child.stdin!.on("error", () => {}).write("\u0003");
    await hub.exited;
  }
}

it("a member and its edges print text in a terminal, without notes on unused features", async () => {
  const log = await logInTerminal("--edges", "1");
  expect(log).toMatch(/^\d\d:\d\d:\d\d info {2}\[1\] serving {2}port=\d+ transport=ws /m);
  expect(log).toContain("[edge-m1-1] serving");
  expect(log).not.toMatch(/"msg"|uWebSockets|password/);
});

it.each(["--log-format json", "-o json"])("%s keeps JSON in a terminal", async (flags) => {
  expect(await logInTerminal(...flags.split(" "))).toContain('"msg":"serving"}');
});

it("a pipe gets JSON with every note", async () => {
  const hub = await serve(temporaryFolder("log"), await freePort());
  await hub.process.printed(/"msg":"\/v1\/znodes serves a password/);
});
