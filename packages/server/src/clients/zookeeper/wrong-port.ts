/**
 * The hint for a ZooKeeper client that dials the WebSocket port. Its wire can't carry a message,
 * so the hint goes to the log.
 *
 * Invariant: it is logged at most once an hour, because such a client retries for ever.
 */
import { TokenBucket } from "../../rates.ts";
import type { ServerConfig } from "../../settings/config.ts";

const lines = { perSecond: 1 / 3_600, burst: 1 };
/** A ConnectRequest with an empty password. */
const connectBytesMin = 32;

export function wrongPortLog({
  logger,
  isForDevelopment,
}: ServerConfig): (bytes: Buffer, address: string) => void {
  const allowed = new TokenBucket(lines);
  return (bytes, address) => {
    if (!isConnectRequest(bytes) || !allowed.acquire()) return;
    // A hub for development shows only errors.
    logger[isForDevelopment === true ? "error" : "warn"](
      { address },
      "a ZooKeeper client has dialed the WebSocket port: it needs the port of copse serve --zookeeper-listen 127.0.0.1:2181",
    );
  };
}

/** It begins with a short length, and the protocol's version 0. */
function isConnectRequest(bytes: Buffer): boolean {
  if (bytes.length < connectBytesMin) return false;
  const length = 4 + bytes.readUInt32BE(0);
  return length >= connectBytesMin && length <= bytes.length && bytes.readUInt32BE(4) === 0;
}
