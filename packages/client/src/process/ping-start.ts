/** Decides when a client gets the thread that pings during a block, without `bindToProcess`. */
import type { QueueListeners } from "../following/queue-notices.ts";
import { hostClock } from "../transport/host-clock.ts";
import type { ClientPorts } from "../transport/transport.ts";
import { pingThread } from "./ping-thread.ts";
import type { PingedSession } from "./pinged-session.ts";

/** The options of `connect` that concern the thread. */
interface PingOptions {
  readonly ports?: ClientPorts | undefined;
  readonly pingThread?: boolean | undefined;
}

/** Call it after each request. A first lock or job starts the thread. */
export function noteRequest(
  session: PingedSession,
  { op }: Record<string, unknown>,
  { ports, pingThread: isWanted = true }: PingOptions,
  { queues }: { readonly queues: QueueListeners },
): void {
  if (session.standIn !== undefined || (op !== "acquire" && op !== "takeJob")) return;
  // The thread dials by itself, so it would take the session's secret past a tunnel.
  const isPlain = ports === undefined || (ports.now === hostClock.now && ports.transport.isDirect);
  if (isWanted && isPlain) pingThread().offer(session, queues);
}
