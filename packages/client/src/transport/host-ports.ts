/** The host's functions. */
import { version } from "@copse/protocol/version";
import { hostName, WebSocket } from "#web-socket";
import { hostClock } from "./host-clock.ts";
import type { ClientPorts, Transport } from "./transport.ts";
import { transportBy } from "./web-socket-transport.ts";

/** Each client probes WebSockets separately. */
export const hostTransport = (
  host: typeof globalThis.WebSocket = WebSocket,
  isShared?: boolean,
): Transport =>
  Object.assign(
    transportBy(host, () => import("./http-transport.ts"), isShared),
    { isDirect: true },
  );

/** The platform's own network, clock and randomness: the default of the option `ports`. */
export const hostPorts: ClientPorts = {
  ...hostClock,
  transport: hostTransport(WebSocket, true),
  // Control characters could affect a terminal.
  name: () =>
    `${String(hostName() ?? "")
      .slice(0, 100)
      .replace(/[\p{Cc}\p{Cs}]/gu, " ")} copse/${version}`.trim(),
};
