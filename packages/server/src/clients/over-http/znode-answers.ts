/** The answers of `/v1/znodes`. Every error has the form of SPEC.md, N5. */
import { type ErrorCode, type Refusal, refuse } from "@copse/protocol";
import { type HttpAnswer, type HttpExchange, hasContent } from "../http/http-exchange.ts";
import type { Validator } from "./conditions.ts";

type HeaderFields = HttpAnswer["headers"];

export const statuses: Readonly<Record<ErrorCode, number>> = {
  BAD_ARGUMENTS: 400,
  INVALID_ACL: 400,
  AUTH_FAILED: 401,
  NO_AUTH: 403,
  READ_ONLY: 403,
  NO_NODE: 404,
  NO_HISTORY: 404,
  NO_WATCHER: 404,
  NOT_EMPTY: 409,
  NO_CHILDREN_FOR_EPHEMERALS: 409,
  RECONFIG_IN_PROGRESS: 409,
  NO_QUORUM_IN_NEW_CONFIG: 409,
  BAD_VERSION: 412,
  GUARD_FAILED: 412,
  NODE_EXISTS: 412,
  TOO_LARGE: 413,
  SCHEMA: 422,
  THROTTLED: 429,
  INTERNAL: 500,
  UNIMPLEMENTED: 501,
  UNAVAILABLE: 503,
  OUTCOME_UNKNOWN: 503,
  SESSION_EXPIRED: 503,
  SESSION_MOVED: 503,
  QUOTA_EXCEEDED: 507,
};

const headersByStatus: Readonly<Record<number, HeaderFields>> = {
  401: { "WWW-Authenticate": 'Bearer realm="copse", Basic realm="copse", charset="UTF-8"' },
  415: { "Accept-Encoding": "identity" },
  429: { "Retry-After": "1" },
  503: { "Retry-After": "1" },
};

export function isAnonymous(exchange: HttpExchange): boolean {
  return exchange.header("authorization") === undefined && exchange.certificate() === null;
}

export function validatorHeaders({ tag, mtime }: Validator): HeaderFields {
  const modified = mtime === undefined ? {} : { "Last-Modified": new Date(mtime).toUTCString() };
  return { ETag: `"${tag}"`, ...modified };
}

export class ZnodeAnswers {
  /** For every answer, also for a stream. */
  readonly headers: HeaderFields;

  /** @param isOriginAllowed false keeps a foreign page from reading the answer */
  constructor(exchange: Pick<HttpExchange, "header">, isOriginAllowed: boolean) {
    const origin = isOriginAllowed ? exchange.header("origin") : undefined;
    this.headers = {
      "X-Content-Type-Options": "nosniff",
      "Cache-Control": "private, no-cache",
      Vary: "Origin, Authorization",
      ...(origin === undefined
        ? {}
        : {
            "Access-Control-Allow-Origin": origin,
            "Access-Control-Expose-Headers": "ETag, Retry-After",
          }),
    };
  }

  /** A 304 has no type, because a cache would replace the type that it has stored. */
  of(
    status: number,
    validator: Validator | null,
    [type, body]: readonly [type: string, body: string | Buffer] = ["application/json", ""],
  ): HttpAnswer {
    const headers: Record<string, string> = { ...this.headers };
    if (hasContent(status)) headers["Content-Type"] = type;
    if (validator !== null) Object.assign(headers, validatorHeaders(validator));
    return { status, headers, body: hasContent(status) ? body : "" };
  }

  /** Programs of released builds read `status` in the body. */
  refusal(error: Refusal, status: number = statuses[error.code]): HttpAnswer {
    const type = { "Content-Type": "application/json" };
    const headers = { ...this.headers, ...type, ...headersByStatus[status] };
    return { status, headers, body: JSON.stringify({ error, status }) };
  }

  /** Without the challenge `Basic`, for which a browser would ask the visitor for a password. */
  refusalToPage(error: Refusal): HttpAnswer {
    const answer = this.refusal(error, 401);
    return {
      ...answer,
      headers: { ...answer.headers, "WWW-Authenticate": 'Bearer realm="copse"' },
    };
  }

  wrongMethod(allowed: readonly string[]): HttpAnswer {
    const methods = allowed.join(", ");
    const answer = this.refusal(
      refuse("BAD_ARGUMENTS", `the method must be one of ${methods}`),
      405,
    );
    return { ...answer, headers: { ...answer.headers, Allow: methods } };
  }

  preflight(allowed: readonly string[]): HttpAnswer {
    const methods = allowed.join(", ");
    const headers = {
      ...this.headers,
      Allow: methods,
      "Access-Control-Allow-Methods": methods,
      "Access-Control-Allow-Headers":
        "Authorization, Cache-Control, Content-Type, If-Match, If-Modified-Since, If-None-Match, If-Unmodified-Since, Last-Event-ID, Pragma",
      "Access-Control-Max-Age": "7200",
    };
    return { status: 204, headers, body: "" };
  }
}
