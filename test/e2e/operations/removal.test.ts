/** A removed member learns of its removal, serves no clients, and can join again. */
// @module-tag ci

import { afterEach, describe, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { copse, killAll, until } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";
import { sampled } from "../../support/sizes.ts";

afterEach(killAll);

const readiness = async (port: number): Promise<string> => {
  const answer = await fetch(`http://127.0.0.1:${port}/readyz`);
  return `${answer.status} ${await answer.text()}`;
};

describe("a member that was removed", () => {
  // The others don't connect to the one with the lowest id, and it connects to none while it has a
  // link.
  it.each(sampled(["1", "3"], 1))("knows it, also after a restart: member %s", async (id) => {
    const ensemble = await EnsembleProcesses.start(3);
    const removed = ensemble.members[Number(id) - 1]!;
    const others = ensemble.members
      .filter((member) => member !== removed)
      .map(({ url }) => url)
      .join(",");
    await until(async () => (await readiness(removed.port)).startsWith("200"));
    const reader = await RawClient.connect(`${removed.url}/v1`, { readOnly: true });
    expect((await copse(others, "member", "remove", id)).code).toBe(0);
    expect((await reader.closed).code).toBe(4503);
    const isOut = async (): Promise<void> => {
      await until(async () =>
        (await readiness(removed.port)).startsWith(
          "503 not ready: this member was removed from the ensemble",
        ),
      );
      for (const members of [{}, { readOnly: true }]) {
        const stranger = await RawClient.open(`${removed.url}/v1`);
        expect(await stranger.ask({ op: "connect", ...members })).toMatchObject({
          error: { code: "UNAVAILABLE", message: expect.stringContaining("copse member add") },
        });
        expect((await stranger.closed).code).toBe(4503);
      }
      await removed.process.printed(
        /this member was removed from the ensemble, and serves no clients/,
      );
    };
    await isOut();
    expect((await copse(others, "set", "/", "newer")).code).toBe(0);
    await removed.process.kill9();
    await ensemble.restart(removed);
    await isOut();
    expect(
      (await copse(others, "member", "add", id, "--peer", ensemble.peerAddress(id))).code,
    ).toBe(0);
    await until(async () => (await readiness(removed.port)).startsWith("200"));
    expect((await copse(removed.url, "get", "/")).out.trim()).toBe("newer");
  });
});
