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

/** OpenSSL's code for each use in which the certificate is refused. */
interface CertificateRefusals {
  readonly clientAuth: string | null;
  readonly serverAuth: string | null;
}

/** @throws if peers would refuse `next`, and accept `present` */
export async function proveRenewal(
  present: PeerTls,
  next: PeerTls,
  { isDialled, name }: { readonly isDialled: boolean; readonly name: string },
): Promise<void> {
  if (isNamed(present, name) && !isNamed(next, name))
    throw new Error(`peers would refuse it, because its common name is not ${name}`);
  const [before, after] = await Promise.all([refusalsOf(present), refusalsOf(next)]);
  for (const use of isDialled
    ? (["clientAuth", "serverAuth"] as const)
    : (["clientAuth"] as const)) {
    const code = after[use];
    // The CA's clock may be a little ahead, and nothing would read the file again.
    if (code === null || code === "CERT_NOT_YET_VALID" || before[use] !== null) continue;
    const why =
      code === "INVALID_PURPOSE"
        ? `its extended key usage lacks ${use}`
        : "it can't be verified with the CAs of peer-tls-ca";
    throw new Error(`peers would refuse it, because ${why} (${code})`);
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
