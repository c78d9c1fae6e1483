/**
 * Settings without their intended effect, with which released builds started. A start logs them as
 * warnings, `copse check-config` refuses them.
 */
import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { completedOrigin, hasStrayWildcard } from "../clients/origin.ts";
import { decodeText } from "../text-file.ts";
import { faultOfAddress } from "./address.ts";
import type { ServerConfig } from "./config.ts";

export function* doubtsOf(config: ServerConfig): Generator<string> {
  const { member, origins, advertise, peers, tls, peerTls, identityFile } = config;
  for (const origin of origins) {
    const why = faultOfOrigin(origin);
    const completed = completedOrigin(origin);
    const effect = completed === null ? "it matches no page" : `a start takes it as ${completed}`;
    if (why !== null) yield `origin: ${JSON.stringify(origin)} ${why}, so ${effect}`;
  }
  if (advertise !== null && !/^wss?:\/\/[^/]/i.test(advertise))
    yield `advertise: ${advertise} does not begin with ws:// or wss://, so no client can use it`;
  for (const { id, address } of peers) {
    const why = id === member ? faultOfAddress(address) : null;
    if (why !== null) yield `peers: ${id}=${address} ${why}`;
  }
  if (identityFile !== null && existsSync(identityFile)) {
    const text = decodeText(readFileSync(identityFile));
    if (text.includes("\ufffd"))
      yield `identity: ${identityFile} is not UTF-8 text, so names with letters such as é match no client: save it as UTF-8`;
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

/** Returns why no page has this origin, or null. */
function faultOfOrigin(text: string): string | null {
  if (!/^[a-z][a-z0-9+.-]*:\/\/./i.test(text))
    return "is not an origin such as https://app.example.com";
  if (hasStrayWildcard(text)) return "has a wildcard that is not like https://*.example.com";
  if (/^wss?:/i.test(text)) return "is the address of a WebSocket, not of a page";
  const { pathname, search, hash } = URL.canParse(text) ? new URL(text) : new URL("http://a");
  return /^\/?$/.test(pathname) && search === "" && hash === ""
    ? null
    : "has more than scheme, host and port";
}

function endOf(cert: Buffer): string | null {
  try {
    return new X509Certificate(cert).validTo;
  } catch {
    return null;
  }
}
