/**
 * For tests of the reason that a timeout reports. They wait for the whole timeout, so it should be
 * short, but on a busy machine a short one can expire before the reason arrives.
 *
 * Invariant: an attempt is repeated only if its words can mean that no answer came. The command
 * also says "Is a hub running" for errors that it doesn't know, so that mistake fails a test only
 * if it lasts. Other wrong reasons fail at once.
 */
import { type ConnectOptions, connect } from "@copse/client";

type Outcome = string | Error | { readonly err: string };

const timeoutsMs = [500, 2_000, 6_000, 18_000];
/** The words of the client, and of the command if its probe got no answer in a second. */
const unansweredDefault = /no answer yet|Is a hub running/;

/** Repeats `attempt` with longer timeouts until the server has answered, and returns the last. */
export async function withEnoughTime<T extends Outcome>(
  attempt: (timeoutMs: number) => Promise<T>,
  unanswered: RegExp = unansweredDefault,
): Promise<T> {
  for (const timeoutMs of timeoutsMs.slice(0, -1)) {
    const outcome = await attempt(timeoutMs);
    if (!unanswered.test(textOf(outcome))) return outcome;
  }
  return attempt(timeoutsMs.at(-1)!);
}

function textOf(outcome: Outcome): string {
  if (typeof outcome === "string") return outcome;
  return outcome instanceof Error ? outcome.message : outcome.err;
}

/** Returns the error of a connect that must fail. */
export function connectError(url: string, options: ConnectOptions = {}): Promise<Error> {
  return withEnoughTime((connectTimeoutMs) =>
    // The client gives up a socket after a third of the session's timeout.
    connect(url, { sessionTimeoutMs: 30_000, ...options, connectTimeoutMs }).then(
      async (client) => {
        await client.close();
        throw new Error(`${url} has accepted the connection`);
      },
      (error: Error) => error,
    ),
  );
}
