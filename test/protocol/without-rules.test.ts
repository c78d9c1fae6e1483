/** An exposed hub without rules serves only admins. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { aclOnlyRules, type Hub, startHub, temporaryFolder } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

let issuer: Issuer;
beforeAll(async () => {
  issuer = await Issuer.start();
});
afterAll(() => issuer.stop());

const refused = { code: "UNAVAILABLE", message: expect.stringContaining("copse rules set") };

function startShop(origins: readonly string[] = ["https://shop.example"]): Promise<Hub> {
  const identityFile = join(temporaryFolder("shop"), "identity.json");
  const access = { admins: ["token acme:root"], anonymous: "follow" };
  writeFileSync(identityFile, JSON.stringify({ issuers: [issuer.settings()], ...access }));
  return startHub({ identityFile, origins, firstRules: null });
}

async function connectAs({ url }: Hub, sub: string, more: Message = {}): Promise<RawClient> {
  const auth = [{ scheme: "token", credential: await issuer.token({ sub }) }];
  return RawClient.connect(url, { auth, ...more });
}

it("[A21] refuses customers and visitors until an admin sets rules", async () => {
  const hub = await startShop();
  const admin = await connectAs(hub, "root");
  await admin.ask({ op: "create", path: "/flags", data: "1" });
  expect((await connectAs(hub, "ada")).session["error"]).toMatchObject(refused);
  const visitor = await RawClient.connect(hub.url, { readOnly: true });
  expect(visitor.session["error"]).toMatchObject(refused);
  expect((await fetch(`${hub.page}/v1/znodes/flags`)).status).toBe(503);
  const readiness = async (): Promise<string> => (await fetch(`${hub.page}/readyz`)).text();
  await expect.poll(readiness).toContain("this hub has no rules");

  await admin.ask(aclOnlyRules);
  const ada = await connectAs(hub, "ada");
  expect(await ada.ask({ op: "get", path: "/flags" })).toMatchObject({ data: "1" });
  expect((await fetch(`${hub.page}/v1/znodes/flags`)).status).toBe(200);
  expect((await fetch(`${hub.page}/readyz`)).status).toBe(200);
});

it("[A21] closes connections before they see what the removed rules have hidden", async () => {
  const hub = await startShop();
  const admin = await connectAs(hub, "root");
  const allow = [{ scheme: "world", id: "anyone", perms: ["read"] }];
  const data = JSON.stringify({ version: 1, otherwise: "deny", rules: [{ path: "/", allow }] });
  await admin.ask({ op: "create", path: "/copse/rules", data });
  await admin.ask({ op: "create", path: "/jobs", data: "hidden" });
  const visitor = await RawClient.connect(hub.url, { readOnly: true });
  const subscribed = await visitor.ask({ op: "subscribe", path: "/", scope: "tree" });
  expect(subscribed["error"]).toBeUndefined();
  await admin.ask({ op: "delete", path: "/copse/rules" });
  expect(await visitor.closed).toMatchObject({ code: 4503 });
  expect(visitor.frames.join()).not.toContain("jobs");
  expect(await admin.ask({ op: "get", path: "/jobs" })).toMatchObject({ data: "hidden" });
});

it("[A21] a hub that is not exposed needs no rules", async () => {
  expect((await connectAs(await startShop([]), "ada")).session["error"]).toBeUndefined();
});

it("[A15] a revocation keeps the later time, also if both are sent at once", async () => {
  const hub = await startShop([]);
  const admin = await connectAs(hub, "root");
  const revoke = (before: number): Promise<Message> =>
    admin.ask({ op: "revoke", identity: "token acme:ada", before });
  const times = async (): Promise<number[]> =>
    (await admin.ask({ op: "revoked" }))["list"].map(({ before }: Message) => before);
  const later = Date.now() + 30_000;
  await Promise.all([revoke(later), revoke(1_000)]);
  expect(await times()).toEqual([later]);
  expect((await connectAs(hub, "ada")).session["error"]).toMatchObject({ code: "AUTH_FAILED" });
  await revoke(later + 1);
  expect(await times()).toEqual([later + 1]);
  await revoke(0);
  expect(await times()).toEqual([]);
});
