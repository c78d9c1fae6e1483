/**
 * The credentials of a simulation: every password proves super, users' passwords prove what they
 * prove to a server, and a `token` is `{"sub","iat","exp"}` with times in milliseconds since the
 * epoch.
 */
import { createHash, scryptSync } from "node:crypto";
import type { Credential, Identity } from "@copse/protocol";
import type { AuthOutcome, Proof } from "@copse/replica";

const scryptCost = { N: 16_384, r: 8, p: 1 } as const;

/** Null if it has no user. */
function passwordIdentities(
  { scheme, credential }: Credential,
  salt: string,
): readonly Identity[] | null {
  const colon = credential.indexOf(":");
  if (colon < 1) return null;
  const [user, password] = [credential.slice(0, colon), credential.slice(colon + 1)];
  const hash = scryptSync(password, salt + user, 32, scryptCost).toString("base64");
  const derived = { scheme: "scrypt", id: `${user}:${hash}` };
  if (scheme === "scrypt") return [derived];
  const sha1 = createHash("sha1").update(credential).digest("base64");
  return [{ scheme: "digest", id: `${user}:${sha1}` }, derived];
}

/**
 * @param wall the clock of the member that checks them
 * @param salt the ensemble's
 */
export function outcomeOf(
  credentials: readonly Credential[],
  wall: number,
  salt: string,
): AuthOutcome {
  const proofs: Proof[] = [];
  for (const given of credentials) {
    const { scheme, credential } = given;
    if (scheme === "super") {
      proofs.push({ identities: [{ scheme: "super", id: "super" }] });
      continue;
    }
    if (scheme === "digest" || scheme === "scrypt") {
      const identities = passwordIdentities(given, salt);
      if (identities === null) return { wrong: "refused" };
      proofs.push({ identities });
      continue;
    }
    if (scheme !== "token" || !credential.startsWith("{")) return { wrong: "refused" };
    const { sub, iat, exp } = JSON.parse(credential) as {
      readonly sub: string;
      readonly iat: number;
      readonly exp: number;
    };
    if (exp <= wall) return { wrong: "expired" };
    const identities = [
      { scheme: "token", id: `sim:${sub}` },
      { scheme: "issuer", id: "sim" },
    ];
    proofs.push({
      identities,
      subject: `sim:${sub}`,
      issuedAt: Math.floor(iat),
      expiresAt: Math.floor(exp),
    });
  }
  return { proofs };
}
