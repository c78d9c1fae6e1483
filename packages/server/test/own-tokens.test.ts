/** The hub's own tokens and invitations are refused if they could not work. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryFolder } from "../../../test/support/hub.ts";
import { loginFor } from "../src/credentials/invitations.ts";
import { signToken } from "../src/credentials/own-tokens.ts";

const secret = "s".repeat(32);

function sign(terms: object, settings: object = {}, key = secret): Promise<string> {
  const folder = temporaryFolder("tokens");
  const issuer = {
    name: "own",
    issuer: "hub",
    audience: "hub",
    keys: { secretFiles: ["key"] },
    claims: { role: { pointer: "/role", values: ["reader"] } },
    ...settings,
  };
  writeFileSync(join(folder, "key"), key);
  writeFileSync(join(folder, "identity.json"), JSON.stringify({ issuers: [issuer] }));
  const usual = { issuer: "own", subject: "ann", roles: ["reader"], lifetimeMs: 60_000 };
  return signToken(join(folder, "identity.json"), { ...usual, ...terms });
}

it.each([
  ["has no issuer other", () => sign({ issuer: "other" })],
  ["the name must have", () => sign({ subject: "" })],
  ["days at most", () => sign({ lifetimeMs: 1e12 })],
  ["there is no role admin", () => sign({ roles: ["admin"] })],
  ["maps no claim role", () => sign({}, { claims: {} })],
  ["at least 32 bytes", () => sign({}, {}, "short")],
])("refuses to sign: %s", (message, signing) => expect(signing()).rejects.toThrow(message));

it("[A19] only an invitation with one of the hub's keys gives a login, which gives no other", async () => {
  const keys = [Buffer.from(secret)];
  const invitation = await sign({ loginMs: 120_000 });
  const { token } = (await loginFor(invitation, keys)) as { token: string };
  expect(await loginFor(token, keys)).toBe("refused");
  expect(await loginFor(await sign({}), keys)).toBe("refused");
  expect(await loginFor(invitation, [Buffer.from("x".repeat(32))])).toBe("refused");
});
