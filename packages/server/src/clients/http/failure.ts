/**
 * An exception while one HTTP request is answered ends that request, and nothing else. Without
 * this, it would be an unhandled rejection, which ends the process.
 */

import type { Refusal } from "@copse/protocol";
import type { Logger } from "pino";
import { TokenBucket } from "../../rates.ts";
import type { HttpExchange } from "./http-exchange.ts";
import { RequestFault } from "./query.ts";

/** Writes the exception to the log. */
export type FailureLog = (error: unknown) => void;

/** A client that has found such a request can repeat it. */
const lines = { perSecond: 1, burst: 10 };

export function failureLog(logger: Logger): FailureLog {
  const allowed = new TokenBucket(lines);
  return (error) => {
    if (!allowed.acquire()) return;
    const cause = error instanceof Error ? error.stack : `a ${typeof error}`;
    logger.error(
      { event: "request-failed", cause },
      "an exception ended a request: please report this line",
    );
  };
}

const failed: Refusal = {
  code: "INTERNAL",
  message: "the request failed on this member; its log has the cause",
};

/** Returns the refusal for an exception, and logs it unless the request was at fault. */
export function refusalFor(error: unknown, log: FailureLog | undefined): Refusal {
  if (error instanceof RequestFault) return { code: "BAD_ARGUMENTS", message: error.message };
  log?.(error);
  return failed;
}

export async function answerSafely(
  exchange: Pick<HttpExchange, "answer" | "cut">,
  log: FailureLog | undefined,
  answer: () => void | Promise<void>,
): Promise<void> {
  try {
    await answer();
  } catch (thrown) {
    const error = refusalFor(thrown, log);
    const status = error === failed ? 500 : 400;
    const headers = { "Content-Type": "application/json" };
    try {
      exchange.answer({ status, headers, body: JSON.stringify({ error }) });
    } catch {
      // The answer has begun, so only the end of the connection can report the failure.
      exchange.cut();
    }
  }
}
