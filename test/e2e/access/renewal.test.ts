/** A client renews its token before it ends, or reports why it can't. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type AuthReason,
  type Copse,
  type Credential,
  connect,
  hostPorts,
  isCopseError,
} from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { Issuer } from "../../support/issuer.ts";

/** In seconds. The notice comes after half of it, and the rest must outlast a stall of the test. */
const shortLife = 8;

let issuer: Issuer;
let hub: Hub;
const clients: Copse[] = [];

beforeAll(async () => {
  issuer = await Issuer.start();
  const file = join(temporaryFolder("renewal"), "identity.json");
  writeFileSync(
    file,
    JSON.stringify({ issuers: [issuer.settings()], admins: ["claim acme:role=operator"] }),
  );
  hub = await startHub({ identityFile: file });
});
afterAll(async () => {
  for (const client of clients) await client.close();
  await hub.destroy();
  await issuer.stop();
});

async function client(auth: (ask: { reason: AuthReason }) => Promise<string>): Promise<Copse> {
  const one = await connect(hub.url, {
    auth: async (ask): Promise<Credential[]> => [{ scheme: "token", credential: await auth(ask) }],
  });
  clients.push(one);
  return one;
}

test("renews before the end, without an effect on locks, stores and identities", async () => {
  const asked: AuthReason[] = [];
  const ada = await client(({ reason }) => {
    asked.push(reason);
    return issuer.token({ expiresIn: shortLife });
  });
  await ada.create("/app/title", "one", { parents: true });
  const seen: string[] = [];
  const off = ada.store("/app/title").subscribe((text) => seen.push(text));
  const held = await lock(ada, "/locks/a");
  expect(ada.identities.get()).toContainEqual({ scheme: "token", id: "acme:ada" });
  await expect.poll(() => asked.length).toBeGreaterThanOrEqual(4);
  expect(asked[0]).toBe("connect");
  expect(new Set(asked.slice(1))).toEqual(new Set(["expiring"]));
  expect(held.signal.aborted).toBe(false);
  expect(ada.state).toBe("connected");
  await ada.set("/app/title", "two");
  await expect.poll(() => seen.at(-1)).toBe("two");
  off();
  await held.close();
});

test("with a refused token asks for another once, and then reports the error", async () => {
  const asked: AuthReason[] = [];
  const refused = client(({ reason }) => {
    asked.push(reason);
    return issuer.token({ expiresIn: -10, issuedAgo: 60 });
  });
  await expect(refused).rejects.toMatchObject({ code: "AUTH_FAILED", reason: "expired" });
  expect(asked).toEqual(["connect", "refused"]);
});

test("with a token of another subject gets a new session, and the old one ends at once", async () => {
  let sub = "ada";
  const one = await client(() => issuer.token({ sub, expiresIn: shortLife }));
  const { sessionId, sessionSignal } = one;
  await one.create("/mine", "x", { ephemeral: true });
  const root = await client(() => issuer.token({ sub: "root", claims: { roles: ["operator"] } }));
  const deleted = root.changes("/mine").next();
  await root.sync();
  sub = "bob";
  await expect.poll(() => one.state === "connected" && one.sessionId !== sessionId).toBe(true);
  expect(sessionSignal.aborted).toBe(true);
  expect(one.identities.get()).toContainEqual({ scheme: "token", id: "acme:bob" });
  // Its timeout is 30 s.
  expect((await deleted).value).toMatchObject({ kind: "deleted", path: "/mine" });
});

test("asks once, even if this host's clock is an hour ahead", async () => {
  let asked = 0;
  const ahead = await connect(hub.url, {
    ports: { ...hostPorts, wallNow: () => Date.now() + 3_600_000 },
    auth: async () => [
      { scheme: "token", credential: await issuer.token({ expiresIn: 60 * ++asked }) },
    ],
  });
  clients.push(ahead);
  for (let read = 0; read < 20; read++) await ahead.exists("/");
  expect(asked).toBe(1);
});

test("explains permissions, logs out, and is revoked by an admin", async () => {
  const root = await client(() => issuer.token({ sub: "root", claims: { roles: ["operator"] } }));
  const ada = await client(() => issuer.token({ sub: "eve" }));
  await root.create("/secret", "x", {
    acl: [{ perms: ["read"], scheme: "token", id: "acme:somebody" }],
  });
  expect(await ada.explain("/secret", "read")).toMatchObject({ allowed: false });
  expect(await root.explain("/secret", "read", { as: ["token acme:somebody"] })).toMatchObject({
    allowed: true,
  });
  const refused = new Promise<void>((resolve) => {
    let refusals = 0;
    ada.status.subscribe(({ reason, nextTryMs }) => {
      if (nextTryMs !== null && reason?.includes("AUTH_FAILED") && ++refusals === 3) resolve();
    });
  });
  await root.revoke("token acme:eve");
  expect(await root.revoked()).toMatchObject([{ identity: "token acme:eve" }]);
  // New tokens are refused for a moment, and accepted after that.
  await refused;
  expect(ada.state).not.toBe("closed");
  await root.revoke("token acme:eve", { before: 0 });
  await ada.connected();
  await root.logout();
  await expect
    .poll(() => root.state !== "connected" || root.identities.get().length > 0)
    .toBe(true);
});

test("a lock rejects if rules hide the clients before it", async () => {
  const root = await client(() => issuer.token({ sub: "boss", claims: { roles: ["operator"] } }));
  const own = { perms: ["read", "create", "delete"], scheme: "token", id: "acme:carl" };
  const hidden = { path: "/queue/lock-0000000000", allow: [] };
  await root.create("/queue");
  await root.create("/queue/lock-", "", { sequential: true });
  const rules = [
    hidden,
    { path: "/queue", allow: [own] },
    {
      path: "/queue/{place}",
      allow: [{ perms: ["create", "delete"], scheme: "token", id: "acme:carl" }],
    },
    { path: "/queue/lock-0000000001", allow: [own] },
  ];
  await root.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "deny", rules }));
  const carl = await client(() => issuer.token({ sub: "carl" }));
  const error = await lock(carl, "/queue").catch((caught: unknown) => caught);
  expect(isCopseError(error, "NO_AUTH")).toBe(true);
  await root.delete("/copse/rules");
});
