/** What the thread and the watchdog need to ping or resume a session. No page loads it. */
import type { PingedSession } from "./pinged-session.ts";

export interface Resumption {
  /** The client's own member first. */
  readonly urls: readonly string[];
  /** The side ping, and the connect that resumes the session. Both have the id 1. */
  readonly ping: string;
  readonly greeting: string;
}

export function resumptionOf({ facts, urls }: PingedSession): Resumption {
  const ping = JSON.stringify({ id: 1, op: "ping", session: facts.credentials, lists: true });
  return { urls, ping, greeting: JSON.stringify(facts.greeting(1, [])) };
}
