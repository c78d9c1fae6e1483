/**
 * Settings that have become wrong with time. A start only logs them as warnings, because a member
 * must be able to restart. `copse check-config` refuses them.
 */
import { X509Certificate } from "node:crypto";
import type { ServerConfig } from "./config.ts";

export function* doubtsOf({ tls, peerTls }: ServerConfig): Generator<string> {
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
