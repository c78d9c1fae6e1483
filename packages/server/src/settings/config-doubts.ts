/**
 * Settings that a start only warns about, and that `copse check-config` refuses: an origin without
 * a scheme (SPEC.md, C2), and an expired certificate, with which a member must be able to restart.
 */

import { X509Certificate } from "node:crypto";
import { completedOrigin } from "../clients/origin.ts";
import type { ServerConfig } from "./config.ts";

export function* doubtsOf({ origins, tls, peerTls }: ServerConfig): Generator<string> {
  for (const origin of origins) {
    const completed = completedOrigin(origin);
    if (completed !== null)
      yield `origin: ${JSON.stringify(origin)} is not an origin such as https://app.example.com, so a start takes it as ${completed}`;
  }
  for (const [setting, pair] of [
    ["tls-cert", tls],
    ["peer-tls-cert", peerTls],
  ] as const) {
    const endedAt = pair === null ? null : endOf(pair.cert);
    if (endedAt !== null && Date.parse(endedAt) < Date.now())
      yield `${setting}: the certificate expired at ${endedAt}`;
  }
}

function endOf(cert: Buffer): string | null {
  try {
    return new X509Certificate(cert).validTo;
  } catch {
    return null;
  }
}
