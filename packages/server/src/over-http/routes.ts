/** Which part of the server answers a plain HTTP request. */
import { type HttpConnections, httpEndpoint } from "./http-connections.ts";
import { znodesEndpoint } from "./znode-call.ts";
import type { ZnodeRequests } from "./znode-requests.ts";

/** Null for pages, health and metrics. */
export function requestsFor(
  path: string,
  connections: HttpConnections,
  znodes: ZnodeRequests,
): HttpConnections | ZnodeRequests | null {
  if (path === httpEndpoint) return connections;
  return `${path}/`.startsWith(`${znodesEndpoint}/`) ? znodes : null;
}
