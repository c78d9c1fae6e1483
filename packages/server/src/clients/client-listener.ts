/**
 * The contract of the two transports for clients, `ws` and uWebSockets.js
 * (test/contracts/ports/listener). A connection is `opened` before its first frame, and `closed`
 * once, as its last input. Frames keep their order.
 */

import type { Limits } from "@copse/protocol";
import { subprotocol } from "@copse/protocol";
import type { Gateway, Input, Member } from "@copse/replica";
import type { CredentialProver } from "../credentials/prover.ts";
import type { ClientTls } from "../endpoint.ts";
import type { Rate } from "../rates.ts";
import type { TrustedProxies } from "./client-address.ts";
import type { Carrier } from "./client-socket.ts";
import type { Entrance, UpgradeReason } from "./entrance.ts";
import { passedOn } from "./failover.ts";
import type { FailureLog } from "./http/failure.ts";
import { type Http, upgradePaths } from "./http/http.ts";
import type { OriginList } from "./origin.ts";

export interface ListenerOptions {
  readonly limits: Limits;
  readonly cluster: () => string;
  readonly salt: () => string;
  readonly origins: OriginList;
  readonly advertised?: () => string;
  readonly submit: (input: Input) => void;
  readonly prover: CredentialProver;
  readonly entrance: Entrance;
  readonly proxies: TrustedProxies;
  /** A connection that is silent this long is pinged, and closed after the same time again. */
  readonly silenceMs: number;
  readonly stallMs?: number;
  /** Bytes that the long compressed messages of one address may inflate to. */
  readonly inflation?: Rate;
  readonly http: Http;
  readonly member?: () => Pick<Member, "anonymousRead" | "tally"> | null;
  readonly sharedCacheMs?: number | null;
  readonly isReady?: () => boolean;
  readonly logFailure?: FailureLog;
  /** Receives the first bytes of a connection that doesn't speak HTTP. Only `ws` can tell. */
  readonly onForeignBytes?: (bytes: Buffer, address: string) => void;
  readonly sharesPort?: boolean;
  readonly tls: ClientTls | null;
}

export interface ClientListener extends Gateway {
  /**
   * @param port 0 chooses a free one
   * @returns the port
   * @throws ConfigError if the address can't be used
   */
  listen(host: string, port: number): Promise<number>;
  readonly carried: Readonly<Record<Carrier, number>>;
  renew(tls: ClientTls): void;
  stop(waitMs: number): Promise<void>;
}

export interface Upgrade {
  readonly path: string;
  readonly query: string;
  readonly address: string;
  readonly origin: string | undefined;
  readonly host?: string | undefined;
  readonly isOperators?: boolean;
  readonly offered: string | undefined;
  /** Its proxy would try another member. */
  readonly mayFailOver?: boolean;
  /** The member is full, and the listener will close this connection soon. */
  readonly isSpare?: boolean;
}

/** Refused pages that receive a close reason at once. */
export const leavingMax = 256;

export interface UpgradeRefusal {
  readonly status: number;
  /**
   * For a close with 4429, because browsers hide status and headers from pages. Null if waiting
   * does not help.
   */
  readonly retry: string | null;
}

/** Null accepts the upgrade. Requests for other protocols do not count against the address. */
export function refusalOf(
  upgrade: Upgrade,
  { entrance, origins, cluster, isReady }: ListenerOptions,
): UpgradeRefusal | null {
  const { path, query, origin, isOperators, offered, address } = upgrade;
  const refuseUpgrade = (reason: UpgradeReason, status: number): UpgradeRefusal => ({
    status: entrance.refused(reason, status, address, origin),
    retry: null,
  });
  if (!upgradePaths.includes(path)) return refuseUpgrade("path", 404);
  if (!origins.allows(origin, isOperators, upgrade.host)) return refuseUpgrade("origin", 403);
  if (offered !== undefined && !offered.split(",").some((name) => name.trim() === subprotocol))
    return refuseUpgrade("subprotocol", 400);
  const wanted = query === "" ? null : new URLSearchParams(query).get("cluster");
  if (wanted !== null && cluster() !== "" && wanted !== cluster())
    return refuseUpgrade("cluster", 421);
  if (upgrade.mayFailOver === true && isReady?.() === false)
    return { status: passedOn.status, retry: null };
  const refusal = entrance.refusal(address, upgrade.isSpare);
  if (refusal === null) return null;
  const { status, retryMs } = refusal;
  return {
    status,
    retry: origin === undefined || retryMs === null ? null : `retry-after=${retryMs}`,
  };
}

export async function drained(left: () => number, waitMs: number): Promise<void> {
  const until = performance.now() + waitMs;
  while (left() > 0 && performance.now() < until)
    await new Promise((resolve) => setTimeout(resolve, 10));
}
