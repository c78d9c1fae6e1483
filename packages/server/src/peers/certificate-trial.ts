/**
 * Tries a renewed certificate for peers before it replaces the one in use. Open links outlast a
 * renewal, so a bad certificate would show only when they break, maybe on all members at once.
 *
 * The member shakes hands with itself, because peers usually trust the same CAs. It can't know
 * that, so only a trial that the certificate in use passes can refuse the new one.
 */
import { X509Certificate } from "node:crypto";
import { duplexPair } from "node:stream";
import { connect, createServer, type TLSSocket } from "node:tls";
import type { PeerTls } from "../endpoint.ts";

/** As the end of a link that dials, and as the end that is dialled. */
export type CertificateUse = "clientAuth" | "serverAuth";

/** OpenSSL's code for each use in which the certificate is refused. */
type CertificateRefusals = Readonly<Record<CertificateUse, string | null>>;

/**
 * @param name the common name that peers expect
 * @throws if peers would refuse `next`, and accept `present`
 */
export async function proveRenewal(
  present: PeerTls,
  next: PeerTls,
  name: string,
  uses: readonly CertificateUse[],
): Promise<void> {
  if (uses.length > 0 && isNamed(present, name) && !isNamed(next, name))
    throw new Error(`peers would refuse it, because its common name is not ${name}`);
  const [before, after] = await Promise.all([refusalsOf(present), refusalsOf(next)]);
  for (const use of uses) {
    const code = after[use];
    if (code === null || before[use] !== null) continue;
    const reasons: Readonly<Record<string, string>> = {
      INVALID_PURPOSE: `its extended key usage lacks ${use}`,
      CERT_NOT_YET_VALID: "it is not valid yet, so it is read again later",
      CERT_HAS_EXPIRED: "it has expired",
    };
    const why = reasons[code] ?? "it can't be verified with the CAs of peer-tls-ca";
    throw new Error(`peers would refuse it, because ${why} (${code})`);
  }
}

/** The time until the next certificate of the chain or of the CAs begins. Null if all have. */
export function untilValidMs({ cert, ca }: PeerTls): number | null {
  const blocks = `${cert}\n${ca}`.match(
    /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g,
  );
  const waits = (blocks ?? []).map(untilBeginMs).filter((ms) => ms > 0);
  return waits.length === 0 ? null : Math.min(...waits);
}

function untilBeginMs(pem: string): number {
  try {
    return Date.parse(new X509Certificate(pem).validFrom) - Date.now();
  } catch {
    // TLS accepts a file of CAs with an unreadable one after those that it needs.
    return 0;
  }
}

function isNamed({ cert }: PeerTls, name: string): boolean {
  return new X509Certificate(cert).subject.split("\n").includes(`CN=${name}`);
}

async function refusalsOf(pair: PeerTls): Promise<CertificateRefusals> {
  const [near, far] = duplexPair();
  const lenient = { ...pair, rejectUnauthorized: false };
  const server = createServer({ ...lenient, requestCert: true });
  server.emit("connection", far);
  const client = connect({ ...lenient, socket: near, checkServerIdentity: () => undefined });
  const refusalAt = (end: TLSSocket): string | null =>
    end.authorized ? null : String(end.authorizationError);
  try {
    const accepted = await new Promise<TLSSocket>((resolve, reject) => {
      server.on("secureConnection", resolve).on("tlsClientError", reject);
      client.on("error", reject);
    });
    return { clientAuth: refusalAt(accepted), serverAuth: refusalAt(client) };
  } finally {
    near.destroy();
    far.destroy();
  }
}
