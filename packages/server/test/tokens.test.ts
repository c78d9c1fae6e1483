/** Tokens of an issuer that changes its keys, with a real HTTP server. */
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SignJWT } from "jose";
import { afterAll, beforeAll, expect, it } from "vitest";
import { Issuer } from "../../../test/support/issuer.ts";
import { parseIdentityFile } from "../src/credentials/identity-file.ts";
import { checkIdentityFile } from "../src/credentials/identity-source.ts";
import { cooldownMs } from "../src/credentials/key-set.ts";
import { TokenIssuer, type TokenOutcome } from "../src/credentials/tokens.ts";

let issuer: Issuer;
beforeAll(async () => {
  issuer = await Issuer.start();
});
afterAll(() => issuer.stop());

let now = 0;
function proverOf(): (token: string) => Promise<string> {
  const { issuers } = parseIdentityFile(JSON.stringify({ issuers: [issuer.settings()] }));
  const prover = new TokenIssuer(issuers[0]!, () => now);
  return async (token) => wordOf(await prover.prove(token, Date.now()));
}

function wordOf(outcome: TokenOutcome): string {
  if ("proof" in outcome) return outcome.proof.identities.map(({ id }) => id).join(" ");
  return "wrong" in outcome ? outcome.wrong : outcome.unavailable;
}

it("[A11] tokens are accepted again when an issuer has a new key under the same id, or answers again", async () => {
  const prove = proverOf();
  expect(await prove(await issuer.token())).toBe("acme:ada acme");
  const former = await issuer.token();
  await issuer.rotate("first");
  // Strangers can't cause more requests.
  expect(await prove(await issuer.token())).toBe("refused");
  now += cooldownMs;
  issuer.isUp = false;
  expect(await prove(await issuer.token())).toBe("the keys of acme: the issuer answered 503");
  issuer.isUp = true;
  now += 1_000;
  expect(await prove(await issuer.token())).toBe("acme:ada acme");
  expect(await prove(former)).toBe("refused");
});

it("tokens are checked with the known keys while an issuer publishes none", async () => {
  const prove = proverOf();
  const token = await issuer.token();
  expect(await prove(token)).toBe("acme:ada acme");
  issuer.isEmpty = true;
  now += 3_600_000;
  for (let count = 0; count < 2; count++) expect(await prove(token)).toBe("acme:ada acme");
  issuer.isEmpty = false;
});

it("[A11] tokens have no value for a claim that is null", async () => {
  const claims = { roles: null, tenant: ["t1", null], nbf: null } as unknown as Record<
    string,
    string
  >;
  expect(await proverOf()(await issuer.token({ claims }))).toBe("acme:ada acme acme:tenant=t1");
});

it("tokens are verified with secrets in files beside the identity file", async () => {
  const folder = mkdtempSync(join(tmpdir(), "copse-secrets-"));
  const secret = "0123456789abcdef0123456789abcdef";
  writeFileSync(join(folder, "secret"), `${secret}\n`);
  const file = join(folder, "identity.json");
  const settings = { name: "own", issuer: "own", audience: "copse" };
  const write = (name: string): void =>
    writeFileSync(
      file,
      JSON.stringify({ issuers: [{ ...settings, keys: { secretFiles: [name] } }] }),
    );
  write("secret");
  checkIdentityFile(file);
  write("missing");
  expect(() => checkIdentityFile(file)).toThrow("missing");
  const { issuers } = parseIdentityFile(
    JSON.stringify({ issuers: [{ ...settings, keys: { secretFiles: [join(folder, "secret")] } }] }),
  );
  const signed = (key: string): Promise<string> =>
    new SignJWT({})
      .setProtectedHeader({ alg: "HS256" })
      .setIssuer("own")
      .setAudience("copse")
      .setSubject("ada")
      .setIssuedAt()
      .setExpirationTime("1h")
      .sign(new TextEncoder().encode(key));
  const prover = new TokenIssuer(issuers[0]!);
  expect(wordOf(await prover.prove(await signed(secret), Date.now()))).toBe("own:ada own");
  expect(await prover.prove(await signed(`${secret}\n`), Date.now())).toMatchObject({
    why: expect.stringContaining("trailing newline"),
  });
});

it.each<[string, Parameters<Issuer["token"]>[0]]>([
  ["sub", { without: ["sub"] }],
  ["identities", { claims: { roles: Array.from({ length: 200 }, (_, at) => `r${at}`) } }],
  ["an id is over", { claims: { tenant: "t".repeat(2_000) } }],
])(
  "a signed token without usable identities is refused, and names nobody: %s",
  async (why, how) => {
    const file = JSON.stringify({ issuers: [issuer.settings({ name: "hub" })] });
    const prover = new TokenIssuer(parseIdentityFile(file).issuers[0]!);
    expect(await prover.prove(await issuer.token(how), Date.now())).toEqual({
      wrong: "refused",
      why: expect.stringContaining(why),
    });
  },
);

it("an issuer is a fault only while its keys are unavailable", async () => {
  const { issuers } = parseIdentityFile(JSON.stringify({ issuers: [issuer.settings()] }));
  const counts: number[] = [];
  for (const isUp of [false, true]) {
    issuer.isUp = isUp;
    const prover = new TokenIssuer(issuers[0]!, () => now);
    await prover.prove(await issuer.token(), Date.now());
    counts.push(prover.faults.length);
  }
  expect(counts).toEqual([1, 0]);
});
