/**
 * The inspector's Content-Security-Policy.
 *
 * Invariant: the page may connect only to a closed list: its own origin, the identity provider,
 * and the URLs that the hub's servers advertise, where it goes on if its member is lost.
 */

/** A proxy takes a long header for a fault of the member. Members come before edges. */
const originsUnitsMax = 1_500;
/** A policy has no syntax for an IPv6 address, and no other text may reach the header. */
const serverOrigin = /^(?:ws|http)(s?:\/\/[a-z\d.-]+(?::(?:\d+|\*))?)(?=[/?]|$)/i;

export function pagePolicy(tokenOrigins: readonly string[], serverUrls: readonly string[]): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self' data:",
    "font-src 'self'",
    ["connect-src 'self'", ...tokenOrigins, ...serverOrigins(serverUrls)].join(" "),
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types lit-html",
  ].join("; ");
}

/**
 * Stands in for the members' URLs until the hub is founded, because a page keeps its first policy.
 * If this member advertises the host at which peers reach it, the others probably do too.
 */
export function expectedUrls(advertised: string, peers: readonly string[]): readonly string[] {
  const [, scheme, own] = /^(wss?):\/\/([^:/]+)/.exec(advertised) ?? [];
  const hosts = peers.map((peer) => peer.replace(/:\d+$/, ""));
  if (own === undefined || hosts.length < 2 || !hosts.includes(own)) return [];
  return [advertised, ...hosts.map((host) => `${scheme}://${host}:*`)];
}

/** Each server has two, for WebSockets and for the way over HTTP. */
function serverOrigins(urls: readonly string[]): readonly string[] {
  const places = new Set(urls.flatMap((url) => serverOrigin.exec(url)?.[1] ?? []));
  if (places.size < 2) return [];
  let units = 0;
  return [...places]
    .map((place) => `ws${place} http${place}`)
    .filter((pair) => {
      units += pair.length;
      return units <= originsUnitsMax;
    });
}
