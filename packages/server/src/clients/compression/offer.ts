/**
 * The negotiation of permessage-deflate (RFC 7692, section 7.1). Neither side keeps a context
 * between messages, so the hub needs no state for a connection, and all get the same bytes.
 *
 * Libraries such as `ws` offer the extension by default, and would then compress each long write,
 * with a compressor that they keep. So a program must ask for `server_no_context_takeover`. A page
 * can't choose its offer, and is recognised by its Origin.
 */
import type { IncomingHttpHeaders } from "node:http";

export const extensionName = "permessage-deflate";
const withoutContext = "server_no_context_takeover";
export const acceptance: string = `Sec-WebSocket-Extensions: ${extensionName}; ${withoutContext}; client_no_context_takeover`;

/** Lacks `server_max_window_bits`, because a value is compressed once, with the largest window. */
const acceptable =
  /^(?:(?:server|client)_no_context_takeover|client_max_window_bits(?:\s*=\s*("?)(?:[89]|1[0-5])\1)?)$/;

/** An offer that is invalid or unacceptable is declined, and the connection opens without it. */
export function offersDeflate(headers: IncomingHttpHeaders): boolean {
  if (isWebKit(headers["user-agent"] ?? "")) return false;
  const offers = headers["sec-websocket-extensions"]?.split(",") ?? [];
  return offers.some((offer) => {
    const [name, ...parameters] = offer.split(";").map((part) => part.trim());
    if (name !== extensionName || !parameters.every((one) => acceptable.test(one))) return false;
    const names = new Set(parameters.map((one) => one.split(/[\s=]/)[0]));
    const isWanted = headers.origin !== undefined || names.has(withoutContext);
    return isWanted && names.size === parameters.length;
  });
}

/**
 * Safari, and every browser on iOS. By the reports of other servers, versions 15 to 18 may end a
 * connection with the extension: uWebSockets issue 1347, libwebsockets 3065, Bun 25673.
 */
function isWebKit(agent: string): boolean {
  return agent.includes("AppleWebKit/") && !agent.includes("Chrome/");
}
