/** Access that an operator ends is over: by a name, a key, an issuer or a line of `admins`. */
// @module-tag ci

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { decodeJwt, decodeProtectedHeader, SignJWT } from "jose";
import { afterAll, expect, it } from "vitest";
import { restoreInitSamples } from "../../released/record/init.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

afterAll(killAll);

/** A hub from the folder that `copse init` of fb1369bf wrote. */
async function startFolder() {
  const { top, token: recorded } = restoreInitSamples("fb1369bf");
  const [folder, port] = [join(top, "single"), await freePort()];
  const config = ["--config", join(folder, "copse.json")];
  const places = ["--listen", `127.0.0.1:${port}`, "--admin-listen", "127.0.0.1:0"];
  const url = `ws://127.0.0.1:${port}/v1`;
  const hub = new Process(process.execPath, [
    command,
    "serve",
    ...config,
    ...places,
    "--advertise",
    url,
  ]);
  await hub.printed(/set up a new hub/);
  const tokenOf = async (name: string, role: string): Promise<string> =>
    (await copse(url, "token", "create", name, "--role", role, ...config)).out.trim();
  const file = join(folder, "identity.json");
  const edit = (change: (identity: ReturnType<typeof JSON.parse>) => unknown): void => {
    const identity = JSON.parse(readFileSync(file, "utf8"));
    change(identity);
    writeFileSync(file, JSON.stringify(identity));
  };
  return { folder, url, hub, recorded, tokenOf, edit };
}

const withToken = (credential: string) => ({ auth: [{ scheme: "token" as const, credential }] });

it.concurrent("[A15] revoke accepts the name that the history prints, and warns of an unknown one", async () => {
  const { url, tokenOf, recorded, folder } = await startFolder();
  const [admin, billing] = await Promise.all([
    tokenOf("ada", "admin"),
    tokenOf("billing", "editor"),
  ]);
  const asAdmin = (...args: string[]) => copse(url, "--token", admin, ...args);
  // The recorded token with fresh times: it would expire one day.
  const deploy = await new SignJWT(decodeJwt(recorded))
    .setProtectedHeader(decodeProtectedHeader(recorded) as { alg: string })
    .setIssuedAt()
    .setExpirationTime("1h")
    .sign(Buffer.from(readFileSync(join(folder, "token-secret"), "utf8").trim()));
  expect((await copse(url, "--token", deploy, "create", "/config/a")).code).toBe(0);
  expect((await copse(url, "--token", billing, "set", "/config/a", "1")).code).toBe(0);
  const snapshot = join(folder, "snapshot");
  expect((await asAdmin("snapshot", "save", snapshot)).code).toBe(0);

  const [typo, named, lifted, restored] = await Promise.all([
    asAdmin("revoke", "biling"),
    asAdmin("revoke", "hub:billing"),
    asAdmin("revoke", "nobody", "--lift"),
    copse(url, "snapshot", "restore", snapshot, "--data", temporaryFolder("restored")),
  ]);
  expect(typo).toMatchObject({ code: 1, err: expect.stringContaining("this name is unknown") });
  expect([named.out, named.err.includes("warning")]).toEqual([
    "token hub:billing is revoked\n",
    false,
  ]);
  expect(lifted.err).toContain("was not revoked");
  expect(restored.err).toMatch(/Stop the workers first, or .* longest session timeout/);
  expect((await copse(url, "--token", billing, "set", "/config/a", "2")).code).toBe(6);
});

it.concurrent("[A13] removing a key locks out the sessions that rely on it, which then expire", async () => {
  const { url, hub, folder, tokenOf, edit } = await startFolder();
  const old = await tokenOf("worker", "worker");
  let token = old;
  const renewing = await connect(url, { auth: () => withToken(token).auth });
  await renewing.create("/locks/renewed", null, { ephemeral: true });
  // The thief resumes its session without the token, so that no connection has shown it.
  const { session } = (await RawClient.connect(url, withToken(old))).session;
  const thief = await RawClient.connect(url, { session, id: 10, timeout: 10_000 });
  thief.answering();
  const forgotten = await connect(url, { token: old, sessionTimeoutMs: 15_000 });
  const held = await lock(forgotten, "/locks/forgotten");
  await thief.ask({ op: "create", path: "/locks/stolen", ephemeral: true });
  for (const op of ["putJob", "takeJob"]) await thief.ask({ op, path: "/jobs/mail" });
  const reader = await RawClient.connect(url, { readOnly: true, ...withToken(old) });

  // The identity file arrives before its new key.
  edit(({ issuers }) => issuers[0].keys.secretFiles.unshift("new-secret"));
  await hub.printed(/can't be used/);
  writeFileSync(join(folder, "new-secret"), "n".repeat(40));
  await hub.printed(/read the identity file/);
  token = await tokenOf("worker", "worker");
  const fresh = await RawClient.connect(url, withToken(token));
  expect(await thief.ask({ op: "set", path: "/locks/stolen", data: "1" })).toHaveProperty("stat");

  edit(({ issuers }) => issuers[0].keys.secretFiles.pop());
  expect([(await thief.closed).code, (await reader.closed).code]).toEqual([4401, 4401]);
  expect((await RawClient.connect(url, { session, id: 20 })).session).toMatchObject({
    error: { code: "AUTH_FAILED" },
  });
  fresh.answering();
  await lock(renewing, "/locks/forgotten");
  expect(held.isHeld).toBe(false);
  await forgotten.close();
  await until(
    async () => (await fresh.ask({ op: "exists", path: "/locks/stolen" }))["stat"] === null,
  );
  const take = { op: "takeJob", path: "/jobs/mail", interruptionsMax: 2 };
  expect(await fresh.ask(take)).toMatchObject({ interruptions: 1 });
  expect((await renewing.exists("/locks/renewed"))?.ephemeralOwner).toBe(renewing.sessionId);
  await renewing.close();
});

it.concurrent("[A13] so does removing an admin, or an issuer", async () => {
  const { url, tokenOf, edit } = await startFolder();
  const tokens = await Promise.all([tokenOf("ada", "admin"), tokenOf("bob", "editor")]);
  const [ada, bob] = await Promise.all(tokens.map((one) => RawClient.connect(url, withToken(one))));
  edit((identity) => identity.admins.pop());
  expect((await ada!.closed).code).toBe(4401);
  expect(await bob!.ask({ op: "create", path: "/config/a" })).toHaveProperty("stat");
  edit((identity) => identity.issuers.pop());
  expect((await bob!.closed).code).toBe(4401);
});

it.concurrent("a command ends if its key is removed, unless it can get a new token from a file", {
  tags: "full",
  timeout: 180_000,
}, async () => {
  const { url, hub, folder, tokenOf, edit } = await startFolder();
  const token = await tokenOf("ada", "admin");
  const file = join(folder, "ada.token");
  writeFileSync(file, token);
  const run = (...args: string[]) =>
    new Process(process.execPath, [command, "--url", url, ...args]);
  const watching = run("--token", token, "watch", "/config/a");
  const renewing = run("--token-file", file, "watch", "/config/a", "--count", "1000");
  const holding = run("--token", token, "lock", "/locks/a");
  await holding.printed(/locked/);
  await copse(url, "--token", token, "create", "/config/a", "0");
  await until(async () => {
    await copse(url, "--token", token, "set", "/config/a", "old");
    return [watching, renewing].every(({ out }) => out.includes("old"));
  });

  writeFileSync(join(folder, "new-secret"), "n".repeat(40));
  edit(({ issuers }) => (issuers[0].keys.secretFiles = ["new-secret"]));
  await hub.printed(/read the identity file/);
  expect([await watching.exited, await holding.exited]).toEqual([6, 5]);
  expect(watching.err).toContain("AUTH_FAILED");
  writeFileSync(file, await tokenOf("ada", "admin"));
  await until(async () => {
    await copse(url, "--token-file", file, "set", "/config/a", "new");
    return renewing.out.includes("new");
  });
});

it.concurrent("a revocation works with a list that lacks its newline, and a weaker one keeps it", async () => {
  const { folder, url, tokenOf } = await startFolder();
  const [list, admin] = [join(folder, "tokens.ndjson"), join(folder, "admin-token")];
  writeFileSync(admin, await tokenOf("ada", "admin"));
  writeFileSync(list, readFileSync(list, "utf8").trimEnd());
  const token = await tokenOf("w", "worker");
  const env = { ...process.env, COPSE_TOKEN_FILE: admin };
  const typed = new Process(process.execPath, [command, "whoami", "--url", url, "--token", token], {
    env,
  });
  await typed.printed(/hub:w\b/);
  for (const flags of [[], ["--before", "2020-01-01"]]) {
    const revoked = await copse(
      url,
      "revoke",
      "w",
      ...flags,
      "--config",
      join(folder, "copse.json"),
    );
    expect(revoked).toMatchObject({ code: 0, err: expect.not.stringContaining("warning") });
    await expect(connect(url, { token })).rejects.toMatchObject({ code: "AUTH_FAILED" });
  }
});
