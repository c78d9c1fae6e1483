/** What the thread and the watchdog need to ping or resume a session. No page loads it. */
import type { ClientSession } from "../session/session.ts";
import type { ThreadTerms } from "./thread.ts";

export function resumptionOf({
  facts,
  urls,
}: ClientSession): Pick<ThreadTerms, "urls" | "ping" | "greeting"> {
  const ping = JSON.stringify({ id: 1, op: "ping", session: facts.credentials });
  return { urls, ping, greeting: JSON.stringify(facts.greeting(1, [])) };
}
