/**
 * OpenTelemetry spans for requests, if the process has an SDK (`node --import …`). A span continues
 * the request's trace, or begins one.
 */
import { version } from "@copse/protocol/version";
import type { Tally } from "@copse/replica";
import {
  type Context,
  isSpanContextValid,
  ROOT_CONTEXT,
  SpanKind,
  trace,
} from "@opentelemetry/api";

export function spanRequests(tally: Tally, member: string): void {
  const tracer = trace.getTracer("@copse/server", version);
  const serving = tracer.startSpan("copse serving", { attributes: { "copse.member": member } });
  serving.end();
  if (!isSpanContextValid(serving.spanContext())) return;
  tally.listener = (op, ms, traceparent) => {
    const end = Date.now();
    const attributes = {
      "copse.member": member,
      "db.system.name": "copse",
      "db.operation.name": op,
    };
    const options = { kind: SpanKind.SERVER, startTime: end - ms, attributes };
    tracer.startSpan(`copse ${op}`, options, contextOf(traceparent)).end(end);
  };
}

/** @param traceparent `00-TRACE-SPAN-FLAGS`, or "" */
function contextOf(traceparent: string): Context {
  if (traceparent === "") return ROOT_CONTEXT;
  const [, traceId = "", spanId = "", flags = ""] = traceparent.split("-");
  const parent = { traceId, spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true };
  return trace.setSpanContext(ROOT_CONTEXT, parent);
}
