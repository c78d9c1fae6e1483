/** The hub names the budget that is full, and the folder that uses most of it. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { defaultLimits } from "@copse/protocol";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

const issuer = await Issuer.start();
afterAll(() => issuer.stop());

async function started(settings: object) {
  const identityFile = join(temporaryFolder("identity"), "identity.json");
  const identity = { issuers: [issuer.settings()], admins: ["token acme:ada"] };
  writeFileSync(identityFile, JSON.stringify(identity));
  const hub = await startHub({ identityFile, ...settings });
  onTestFinished(() => hub.destroy());
  const auth = [{ scheme: "token", credential: await issuer.token() }];
  return async () => (await RawClient.connect(hub.url, { auth })).answering();
}

async function fill(client: RawClient, folder: string, count: number, ephemeral: boolean) {
  const create = { op: "create", path: `${folder}/n`, parents: true, sequential: true, ephemeral };
  for (let at = 0; at < count; at++) await client.ask(create);
}

const statsOf = async (client: RawClient): Promise<Message> =>
  (await client.ask({ op: "stats" }))["stats"];

it("[I11] an admin's ephemerals count against its own class, without other znodes", async () => {
  const login = await started({ classes: { admin: { ephemerals: 5 } } });
  const ada = await login();
  await fill(ada, "/stored", 6, false);
  await fill(ada, "/leak", 4, true);
  await ada.ask({ op: "create", path: "/copse/quota/stored", data: '{"count":0}', parents: true });
  expect((await statsOf(ada))["nearlyFull"]).toEqual([
    {
      budget: "classes.admin.ephemerals",
      of: "token acme:ada",
      used: 4,
      limit: 5,
      folder: "/leak",
    },
  ]);
});

it("[I9] the folder of a full session is found without the token's other sessions", async () => {
  const login = await started({ limits: { ...defaultLimits, ephemerals: 2 } });
  for (const other of [await login(), await login()]) await fill(other, "/others", 2, true);
  const ada = await login();
  await fill(ada, "/leak", 8, true);
  await expect
    .poll(async () => (await statsOf(ada))["refused"])
    .toMatchObject([{ cause: "quota", folder: "/leak" }]);
});
