// @module-tag ci

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "copse/client";
import { type Attention, presence } from "copse/recipes/presence";
import { expect, it, onTestFinished } from "vitest";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { Issuer, type TokenOptions } from "../support/issuer.ts";
import {
  copse as command,
  freePort,
  killAll,
  Process,
  command as program,
  root,
} from "../support/processes.ts";

it("users of one tenant see each other, and each change of state", async () => {
  const issuer = await Issuer.start();
  const identityFile = join(temporaryFolder("presence"), "identity.json");
  writeFileSync(
    identityFile,
    JSON.stringify({ issuers: [issuer.settings()], admins: ["claim acme:role=operator"] }),
  );
  const hub = await startHub({ identityFile });
  const client = (token: TokenOptions): Promise<Copse> =>
    connect(hub.url, {
      auth: async () => [{ scheme: "token", credential: await issuer.token(token) }],
    });
  const operator = await client({ sub: "root", claims: { roles: ["operator"] } });
  const rules = readFileSync(join(root, "apps/docs/snippets/rules.json"), "utf8");
  await operator.create("/copse/rules", rules);
  await operator.create("/presence/t1", null, { parents: true });
  const [ann, ben] = await Promise.all(
    ["ann", "ben"].map((sub) => client({ sub, claims: { tenant: "t1" } })),
  );
  let state: "online" | "hidden" = "online";
  let look = (): void => {};
  const attention: Attention = {
    state: () => state,
    onChange: (run) => {
      look = run;
      return () => {};
    },
  };
  const room = await presence(ann!, "/presence/t1", { user: "Ann", id: "ann", attention });
  const other = await presence(ben!, "/presence/t1", { user: "Ben" });
  const seen = (): unknown[] => other.others.get().map((one) => [one.user, one.state]);
  const stop = other.others.subscribe(() => {});
  await expect.poll(seen).toEqual([["Ann", "online"]]);
  await room.update("Ann II");
  state = "hidden";
  look();
  await expect.poll(seen).toEqual([["Ann II", "hidden"]]);
  stop();
  for (const one of [operator, ann!, ben!]) await one.close();
  await hub.destroy();
  await issuer.stop();
});

it("a worker of copse init needs the guide's rule to enter a room", async () => {
  onTestFinished(killAll);
  const [folder, port] = [join(temporaryFolder("presence"), "hub"), await freePort()];
  const [url, config] = [`ws://127.0.0.1:${port}`, join(folder, "copse.json")];
  await command(url, "init", folder, "--advertise", url);
  await new Process(process.execPath, [program, "serve", "--config", config]).printed(/serves/);
  const run = (...words: string[]) => command(url, ...words, "--config", config);
  const token = (await run("token", "create", "ada", "--role", "worker")).out.trim();
  const worker = await connect(url, { token });
  onTestFinished(() => worker.close());
  const enter = () => presence(worker, "/presence/doc-42", { user: "Ada" });
  await expect(enter()).rejects.toMatchObject({ code: "NO_AUTH" });
  const document = JSON.parse((await run("rules", "get")).out);
  document.rules.push(
    JSON.parse(readFileSync(join(root, "apps/docs/snippets/presence-rule.json"), "utf8")),
  );
  writeFileSync(join(folder, "wider.json"), JSON.stringify(document));
  await run("rules", "set", join(folder, "wider.json"), "--create-roots");
  await enter();
  expect((await worker.children("/presence/doc-42")).children).toHaveLength(1);
});
