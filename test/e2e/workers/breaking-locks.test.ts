/** The commands that list and break locks and sessions. */
// @module-tag full

import { readFileSync } from "node:fs";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, describe, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import {
  copse,
  freePort,
  killAll,
  oneProcess,
  type ServedHub,
  serve,
  until,
} from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

afterEach(killAll);

const started = async (...flags: string[]): Promise<ServedHub> =>
  serve(temporaryFolder("tools"), await freePort(), "--log-level", "warn", ...oneProcess, ...flags);

describe("locks and sessions", () => {
  it("can be listed and broken, with their holders; a busy lock has its own exit code", async () => {
    const audit = `${temporaryFolder("audit")}/log`;
    const hub = await started("--audit-file", audit);
    const client = await connect(hub.url, { name: "billing worker" });
    const held = await lock(client, "/locks/a");
    const busy = await copse(hub.url, "lock", "/locks/a", "--wait", "200", "true");
    expect([busy.code, busy.err]).toEqual([4, expect.stringContaining("is held")]);
    const shown = JSON.parse((await copse(hub.url, "-o", "json", "locks", "/locks")).out) as {
      path: string;
      places: { czxid: number; session: string }[];
    }[];
    expect(shown).toMatchObject([
      {
        path: "/locks/a",
        places: [{ czxid: held.token, session: client.sessionId, client: "billing worker" }],
      },
    ]);
    expect((await copse(hub.url, "locks")).out).toMatch(
      /\/locks\/a +lock-\d+ +holds +\d+ +billing worker/,
    );
    await until(async () =>
      /"op":"create".*"name":"billing worker"/.test(readFileSync(audit, "utf8")),
    );
    expect(
      await copse(hub.url, "unlock", "/locks/a", "--token", String(held.token + 1)),
    ).toMatchObject({ code: 4 });
    expect(held.signal.aborted).toBe(false);
    expect(await copse(hub.url, "unlock", "/locks/a", "--token", String(held.token))).toMatchObject(
      { code: 0, out: expect.stringMatching(/^broke \/locks\/a\/\S+: session \S+ is told\n$/) },
    );
    await until(async () => held.signal.aborted);
    expect(
      await copse(hub.url, "lock", "/locks/a", "--wait", "5000", "--", "sh", "-c", "kill -TERM $$"),
    ).toMatchObject({ code: 143 });
    const id = client.sessionId!;
    expect((await copse(hub.url, "session", "list")).out).toMatch(
      new RegExp(`${id}.*billing worker.*127\\.0\\.0\\.1`),
    );
    for (const name of ["x".repeat(129), "red \u001b[31m", "two\nlines", "\ud800"]) {
      const odd = await RawClient.open(`${hub.url}/v1`);
      expect([name, await odd.ask({ op: "connect", name })]).toMatchObject([
        name,
        { error: { code: "BAD_ARGUMENTS" } },
      ]);
    }
    expect(await copse(hub.url, "session", "kill", id)).toMatchObject({ code: 0 });
    // An id may begin with a dash, like a flag.
    const reader = await connect(hub.url, { readOnly: true, name: "a reader" });
    const row = /(connection-\S+) +reads .*a reader/;
    const [, readerId = ""] = row.exec((await copse(hub.url, "session", "list")).out)!;
    expect(await copse(hub.url, "session", "kill", readerId)).toMatchObject({ code: 0 });
    expect((await copse(hub.url, "session", "list")).out).not.toContain(`${readerId} `);
    await reader.close();
    expect(await copse(hub.url, "session", "kill", "-abcdefghijklmnopqrstu")).toMatchObject({
      err: expect.stringContaining("SESSION_EXPIRED"),
    });
    expect((await copse(hub.url, "session", "list")).out).not.toContain(id);
    await client.close().catch(() => {});
  });
});
