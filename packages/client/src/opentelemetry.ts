/** OpenTelemetry spans for calls. */
import { SpanKind, SpanStatusCode, type Tracer, trace } from "@opentelemetry/api";
import type { Calls } from "./calls/call.ts";
import type { Copse } from "./client.ts";
import { isCopseError } from "./errors.ts";

/** The calls, by the index of their options. */
const calls: readonly (readonly PropertyKey[])[] = [
  "sync logout whoami standing quotas ensemble sessions queues stats revoked stepTime",
  "get exists children childrenWithStats read delete multi getAcl count ephemerals auth watchers " +
    "recent snapshot revoke endSession reconfig",
  "create set update setAcl explain search",
].map((names) => names.split(" "));

/**
 * Wraps a client so that each call makes a span.
 * @example
 * await traced(copse).create("/config/traced", "a span named copse create");
 */
export function traced(copse: Copse, tracer: Tracer = trace.getTracer("@copse/client")): Copse {
  return new Proxy(copse, {
    get: (target, name) => {
      const value: unknown = Reflect.get(target, name, target);
      if (name === "calls") return tracedCalls(target.calls, tracer);
      if (typeof value !== "function") return value;
      const place = calls.findIndex((names) => names.includes(name));
      if (place < 0) return value.bind(target) as unknown;
      return (...args: readonly unknown[]) =>
        runInSpan(tracer, String(name), args, (traceparent) => {
          const all = [...args];
          all[place] = { ...(args[place] as object | undefined), traceparent };
          return value.apply(target, all) as Promise<unknown>;
        });
    },
  });
}

/** Recipes send the ops of locks and queues through these. */
function tracedCalls({ read, write, ...others }: Calls, tracer: Tracer): Calls {
  const inSpan =
    (call: Calls["read"] & Calls["write"]): typeof call =>
    (message, options) =>
      runInSpan(tracer, message.op, [message], (traceparent) =>
        call(message, { ...options, traceparent }),
      ) as Promise<never>;
  return { ...others, read: inSpan(read), write: inSpan(write) };
}

async function runInSpan(
  tracer: Tracer,
  op: string,
  [first]: readonly unknown[],
  call: (traceparent: string) => Promise<unknown>,
): Promise<unknown> {
  const { path: named = first } = Object(first) as { readonly path?: unknown };
  // Other text may be an identity or the id of a session.
  const path = String(named).startsWith("/") ? { "copse.path": String(named) } : {};
  const attributes = { "db.system.name": "copse", "db.operation.name": op, ...path };
  return tracer.startActiveSpan(
    `copse ${op}`,
    { kind: SpanKind.CLIENT, attributes },
    async (span) => {
      try {
        const { traceId, spanId, traceFlags } = span.spanContext();
        const flags = traceFlags.toString(16).padStart(2, "0");
        return await call(`00-${traceId}-${spanId}-${flags}`);
      } catch (error) {
        span.recordException(error as Error);
        span.setStatus({
          code: SpanStatusCode.ERROR,
          message: isCopseError(error) ? error.code : String(error),
        });
        throw error;
      } finally {
        span.end();
      }
    },
  );
}
