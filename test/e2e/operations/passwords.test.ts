/** Logins hash a password as seldom as possible. */
// @module-tag full

import { afterEach, describe, expect, it } from "vitest";
import { metric } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, oneProcess, serve } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

afterEach(killAll);

describe("a login", () => {
  it("of four hundred clients with one password hashes it once, also when they return", async () => {
    const hub = await serve(temporaryFolder("logins"), await freePort(), ...oneProcess);
    const auth = [{ scheme: "digest", credential: "worker:secret" }];
    const clients = await Promise.all(
      Array.from({ length: 400 }, () =>
        RawClient.connect(`${hub.url}/v1`, { auth, timeout: 60_000 }),
      ),
    );
    expect(clients.filter(({ session }) => session["error"] !== undefined)).toEqual([]);
    const derived = await metric(hub.port, "copse_derivations_total");
    expect(derived).toBeLessThanOrEqual(2);
    const { id, secret } = clients[0]!.session["session"];
    expect(
      (await RawClient.connect(`${hub.url}/v1`, { auth, session: { id, secret } })).session,
    ).toMatchObject({ resumed: true });
    expect(await metric(hub.port, "copse_derivations_total")).toBe(derived);
    for (const { socket } of clients) socket.close();
  });

  it("of a session that has proved its password hashes nothing after a restart of the hub", async () => {
    const data = temporaryFolder("return");
    const port = await freePort();
    const auth = [{ scheme: "digest", credential: "worker:secret" }];
    const hub = await serve(data, port);
    const { session } = (await RawClient.connect(`${hub.url}/v1`, { auth })).session;
    await hub.process.kill9();
    await serve(data, port);
    const back = await RawClient.connect(`${hub.url}/v1`, {
      auth,
      session: { id: session.id, secret: session.secret },
    });
    expect(back.session).toMatchObject({
      resumed: true,
      identities: [{ scheme: "digest" }, { scheme: "scrypt" }],
    });
    expect(await metric(port, "copse_derivations_total")).toBe(0);
    // Without the session's secret, a client learns nothing.
    const thief = await RawClient.open(`${hub.url}/v1`);
    expect(
      await thief.ask({ op: "connect", auth, session: { id: session.id, secret: "x" } }),
    ).toMatchObject({
      error: { code: "SESSION_EXPIRED" },
    });
    expect(await metric(port, "copse_derivations_total")).toBe(1);
  });
});
