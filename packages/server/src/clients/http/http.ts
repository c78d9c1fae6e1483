/**
 * Health, readiness, metrics and the inspector's files. No path of a request reaches the file
 * system.
 */

import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { Check } from "@copse/replica";
import { invitationHeader, type LoginOutcome } from "../../credentials/invitations.ts";
import type { PageLogins } from "../../credentials/page-login.ts";
import { passedOn } from "../failover.ts";
import { acceptsGzip, type HttpAnswer, type HttpExchange } from "./http-exchange.ts";
import { openapi } from "./openapi.ts";
import { paced } from "./paced.ts";
import { pagePolicy } from "./page-policy.ts";
import { partsOfTarget, Query } from "./query.ts";

export const endpoint = "/v1";
/** The root is the address that a hub prints, which people paste into tools such as wscat. */
export const upgradePaths: readonly string[] = [endpoint, "/"];

export interface StaticFile {
  readonly body: Buffer;
  readonly contentType: string;
}

export interface ServerMetrics {
  metrics(): Promise<string>;
  readonly contentType: string;
}

export interface HttpOptions {
  readonly files: ReadonlyMap<string, StaticFile>;
  readonly metrics: () => ServerMetrics | null;
  readonly checks: () => readonly Check[];
  readonly logins: PageLogins;
  /** The URLs that the members and edges advertise. */
  readonly urls: () => readonly string[];
  readonly acceptInvitation: (invitation: string, address: string) => Promise<LoginOutcome>;
  /** True if an issuer has a key with this fingerprint. */
  readonly hasKey: (fingerprint: string) => boolean;
  /** Warnings, which do not affect readiness. */
  readonly pressures: () => readonly Check[];
}

export interface HttpParts {
  readonly hasHealth: boolean;
  /** Only `/healthz`, which reveals nothing. */
  readonly hasLiveness?: boolean;
  readonly hasPage: boolean;
}

export type Http = (
  method: string,
  path: string,
  request: Pick<HttpExchange, "address" | "header">,
) => HttpAnswer | Promise<HttpAnswer>;

const always = { "X-Content-Type-Options": "nosniff", "Referrer-Policy": "no-referrer" } as const;

const uncached = { "Cache-Control": "no-store" } as const;

const zippedBytesMin = 1_024;
const gzipped = promisify(gzip);

export function createHttp(
  { files, metrics, checks, pressures, logins, urls, acceptInvitation, hasKey }: HttpOptions,
  parts: HttpParts,
): Http {
  const scrape = paced(() => metricsOf(metrics()));
  const zipped = new Map<StaticFile, Promise<Buffer>>();
  const zip = (found: StaticFile): Promise<Buffer> => {
    const body = zipped.get(found) ?? gzipped(found.body);
    zipped.set(found, body);
    return body;
  };
  return (method, url, request) => {
    const { path, query } = partsOfTarget(url);
    // The health check of a proxy, which may not reach the operators' port.
    if (path === endpoint && query === "ready" && checks().some(({ why }) => why !== null))
      return passedOn;
    // A command asks this before it sends a token (C21).
    if (path === endpoint && query.startsWith("key="))
      return hasKey(query.slice("key=".length))
        ? text(200, "This hub has that key.\n", uncached)
        : text(421, "This hub lacks that key.\n", uncached);
    if (path === endpoint)
      return text(426, "This is a WebSocket endpoint.\n", {
        Upgrade: "websocket",
        Connection: "Upgrade",
      });
    if (parts.hasPage && path === "/login.json" && method === "POST")
      return acceptInvitation(request.header(invitationHeader) ?? "", request.address).then(
        loginAnswer,
      );
    if (method !== "GET" && method !== "HEAD")
      return text(405, `Only GET and HEAD here.\n${adviceFor(path, parts)}`, {
        Allow: "GET, HEAD",
      });
    if (parts.hasPage && path === "/login.json") return login(logins);
    if (path === `${endpoint}/openapi.json`)
      return text(200, openapi, { "Content-Type": "application/json" });
    switch (parts.hasHealth || (parts.hasLiveness && path === "/healthz") ? path : "") {
      case "/healthz":
        return text(200, "ok\n");
      case "/readyz":
        return readiness(checks(), pressures(), new Query(query).isOn("verbose"));
      case "/metrics":
        return scrape() ?? text(429, "Too many scrapes are waiting.\n", { "Retry-After": "1" });
    }
    const found = parts.hasPage ? files.get(path) : undefined;
    if (found === undefined) return text(404, `Not found.\n${adviceFor(path, parts)}`);
    const mayZip = acceptsGzip.test(request.header("accept-encoding") ?? "");
    const policy = pagePolicy(logins.origins, path === "/" ? urls() : []);
    return file(found, path, policy, mayZip ? zip : null);
  };
}

/** The route that was probably meant. It doesn't ask the tree, so it reveals no znode. */
function adviceFor(path: string, { hasHealth }: HttpParts): string {
  if (/^(\/v1)?\/(health|healthcheck|live|ready|status|ping|metrics)z?\/?$/.test(path))
    return `Monitors use /healthz, /readyz and /metrics${hasHealth ? "" : " on the admin port"}.\n`;
  const [, znode = "/PATH"] = /^(?:\/v1)?(?:\/znodes)?(\/[\w./-]{1,200})$/.exec(path) ?? [];
  return `A znode is at ${endpoint}/znodes${znode} on the clients' port. ${endpoint}/openapi.json lists the routes.\n`;
}

function readiness(
  checks: readonly Check[],
  pressures: readonly Check[],
  isVerbose: boolean,
): HttpAnswer {
  const failed = checks.find(({ why }) => why !== null);
  const status = failed === undefined ? 200 : 503;
  const head = failed === undefined ? "ready" : `not ready: ${failed.why}`;
  if (!isVerbose) {
    const warnings =
      failed === undefined
        ? pressures.filter(({ why }) => why !== null).map(({ name, why }) => `${name}: ${why}`)
        : [];
    return text(status, [head, ...warnings, ""].join("\n"));
  }
  const line = ({ name, why }: Check, sign: string): string =>
    why === null ? `[+] ${name}` : `[${sign}] ${name}: ${why}`;
  const lines = [
    ...checks.map((check) => line(check, "-")),
    ...pressures.map((check) => line(check, "!")),
  ];
  return text(status, [...lines, head, ""].join("\n"));
}

async function metricsOf(registry: ServerMetrics | null): Promise<HttpAnswer> {
  if (registry === null) return text(503, "not ready\n");
  try {
    return text(200, await registry.metrics(), { "Content-Type": registry.contentType });
  } catch {
    return text(500, "metrics failed\n");
  }
}

async function login(logins: PageLogins): Promise<HttpAnswer> {
  const provider = await logins.provider();
  if (provider === "unknown")
    return text(503, "The identity provider does not answer; try again.\n");
  return uncachedJson(provider);
}

function loginAnswer(outcome: LoginOutcome): HttpAnswer {
  if (outcome === "refused") return text(403, "This is not an invitation, or it has expired.\n");
  if (outcome === "throttled") return text(429, "Try again later.\n", { "Retry-After": "60" });
  return uncachedJson(outcome);
}

function uncachedJson(value: unknown): HttpAnswer {
  return text(200, JSON.stringify(value), {
    "Content-Type": "application/json",
    "Cache-Control": "no-store",
  });
}

function file(
  found: StaticFile,
  path: string,
  policy: string,
  zip: ((found: StaticFile) => Promise<Buffer>) | null,
): HttpAnswer | Promise<HttpAnswer> {
  const headers = {
    ...always,
    "Content-Type": found.contentType,
    "Content-Security-Policy": policy,
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cache-Control": path.startsWith("/assets/")
      ? "public, max-age=31536000, immutable"
      : "no-cache",
    Vary: "Accept-Encoding",
  };
  if (zip === null || found.body.length < zippedBytesMin)
    return { status: 200, headers, body: found.body };
  return zip(found).then((body) => ({
    status: 200,
    headers: { ...headers, "Content-Encoding": "gzip" },
    body,
  }));
}

function text(
  status: number,
  body: string,
  headers: Readonly<Record<string, string>> = {},
): HttpAnswer {
  return {
    status,
    headers: { ...always, "Content-Type": "text/plain; charset=utf-8", ...headers },
    body,
  };
}
