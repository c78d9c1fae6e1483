/** Which part of the server answers a plain HTTP request. */
import { flagRouteOf } from "../ofrep/flag-call.ts";
import type { FlagRequests } from "../ofrep/flag-requests.ts";
import { type HttpConnections, httpEndpoint } from "./http-connections.ts";
import { znodesEndpoint } from "./znode-call.ts";
import type { ZnodeRequests } from "./znode-requests.ts";

/** Null for pages, health and metrics. */
export function requestsFor(
  path: string,
  connections: HttpConnections,
  znodes: ZnodeRequests,
  flags: FlagRequests,
): HttpConnections | ZnodeRequests | FlagRequests | null {
  if (path === httpEndpoint) return connections;
  if (`${path}/`.startsWith(`${znodesEndpoint}/`)) return znodes;
  return flagRouteOf(path) === null ? null : flags;
}
