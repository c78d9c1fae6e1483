/**
 * Lets a proxy without health checks find a member that is ready (SPEC.md, C20).
 *
 * With this header, the proxy says that it will try the other members after a 502, and then repeat
 * the request without the header. So a hub without any ready member still serves its readers.
 *
 * Invariant: a request that is passed on has had no effect, so any method can be repeated.
 */
import type { HttpAnswer } from "./http/http-exchange.ts";

export const failoverHeader = "copse-failover";

/** Not 503, which also answers a write whose outcome is unknown. */
export const passedOn: HttpAnswer = {
  status: 502,
  headers: { "Content-Type": "text/plain", "Cache-Control": "no-store" },
  body: "Try another member.\n",
};
