/** `explain` predicts a real request, for each role of `copse init`. */
// @module-tag ci

import { type Copse, connect, isCopseError, type Permission } from "@copse/client";
import { joinPath } from "@copse/client/path";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { roles } from "../../../apps/cli/src/setup/roles.ts";
import { copse, killAll } from "../../support/processes.ts";
import { sized } from "../../support/sizes.ts";
import { startWritten, tokenFrom } from "../../support/written-hub.ts";

const clients = new Map<string, Copse>();
let admin: Copse;
let config: string;
let url: string;

beforeAll(async () => {
  ({ config, url } = await startWritten("--private"));
  for (const role of Object.keys(roles))
    clients.set(role, await connect(url, { token: await tokenFrom(config, "pay", role) }));
  admin = clients.get("admin")!;
});
afterAll(async () => {
  await Promise.all([...clients.values()].map((client) => client.close()));
  killAll();
});

const all = ["read", "write", "create", "delete", "admin"] as const;
const requests: Record<Permission, (client: Copse, path: string) => Promise<unknown>> = {
  read: (client, path) => client.get(path),
  write: (client, path) => client.set(path, "new"),
  create: (client, path) => client.create(path),
  delete: (client, path) => client.delete(path),
  admin: (client, path) => client.setAcl(path, [{ scheme: "world", id: "anyone", perms: all }]),
};

async function isAllowed(request: Promise<unknown>): Promise<boolean> {
  try {
    await request;
    return true;
  } catch (error) {
    if (isCopseError(error, "NO_AUTH")) return false;
    throw error;
  }
}

async function predicted(role: string, path: string, perm: Permission): Promise<boolean> {
  const as = ["token hub:pay", `claim hub:role=${role}`];
  return (await admin.explain(path, perm, { as })).allowed;
}

it.each(Object.keys(roles))("[P7] agrees with the requests of the role %s", async (role) => {
  const tops = ["/config", "/app", "/locks", "/jobs", "/services/pay", "/services/mail", "/other"];
  const grantees = fc.constantFrom(
    { scheme: "world", id: "anyone" },
    { scheme: "issuer", id: "hub" },
    { scheme: "token", id: "hub:pay" },
    ...["editor", role].map((name) => ({ scheme: "claim", id: `hub:role=${name}` })),
  );
  const perms = fc.oneof(fc.constant([...all]), fc.subarray([...all], { minLength: 1 }));
  let count = 0;
  const property = fc.asyncProperty(
    fc.constantFrom(...tops),
    fc.constantFrom(...all),
    fc.tuple(grantees, perms),
    async (top, perm, [grantee, granted]) => {
      const acl = [{ ...grantee, perms: granted }];
      const folder = joinPath(top, `${role}-${count++}`);
      const path = joinPath(folder, "znode");
      await admin.create(folder, null, { parents: true });
      await admin.setAcl(folder, acl);
      if (perm !== "create") await admin.create(path, "old", { acl });
      const answer = await predicted(role, path, perm);
      expect(answer).toBe(await isAllowed(requests[perm](clients.get(role)!, path)));
    },
  );
  await fc.assert(property, { numRuns: sized(60, 1_000) });

  const path = "/copse/history/config";
  const { data, stat } = await admin.get(path);
  const policy = JSON.stringify({ ...JSON.parse(data!), schema: { [role]: true } });
  expect(await predicted(role, path, "write")).toBe(
    await isAllowed(clients.get(role)!.set(path, policy, { version: stat.version })),
  );
});

it.each([
  [["claim hub:role=admin"], "allowed"],
  [["maria", "deployer"], "allowed"],
  [["hub:maria", "role editor"], "allowed"],
  [["token maria", "reader"], "refused"],
])("the command answers for %j: %s", async (identities, verdict) => {
  const as = identities.flatMap((one) => ["--as", one]);
  const { out } = await copse(url, "explain", "write", "/config", ...as, "--config", config);
  expect(out).toMatch(new RegExp(`^${verdict}: `));
});

it("[P7] says that a revocation names an identity, until it is lifted", async () => {
  const answerFor = async (name: string): Promise<string> => {
    const as = ["--as", name, "--as", "editor"];
    return (await copse(url, "explain", "write", "/config", ...as, "--config", config)).out;
  };
  await admin.revoke("token hub:gone");
  expect(await answerFor("gone")).toMatch(/^allowed: .*a revocation names token hub:gone/);
  expect(await answerFor("maria")).not.toContain("revocation");
  await admin.revoke("token hub:gone", { before: 0 });
  expect(await answerFor("gone")).not.toContain("revocation");
});
