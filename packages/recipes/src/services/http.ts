/**
 * `fetch` over the instances of a service.
 *
 * Invariants:
 * - A request that is not idempotent reaches at most one instance.
 * - The path is appended to the instance's URL and never resolved against it, so it can't select
 *   another origin or leave the base path.
 */

import { type DialWatch, watchDialling } from "./dialling.ts";
import type { ServiceDirectory } from "./directory.ts";
import {
  causesOf,
  isConnectError,
  type ServiceCallOptions,
  type TryPlan,
  withTries,
} from "./tries.ts";

/** The options of the standard `fetch`, with those of `call`. */
export type ServiceFetchOptions = Omit<RequestInit, "signal"> & ServiceCallOptions;

const idempotent = /^(?:GET|HEAD|OPTIONS|TRACE|PUT|DELETE)$/i;
const unavailableStatuses = [502, 503, 504];
const redirectStatuses = [301, 302, 303, 307, 308];
/** Node accepts some headers in a `Request`, and refuses them only when it sends that. */
const mistakeCodes: readonly unknown[] = [
  "UND_ERR_INVALID_ARG",
  "UND_ERR_NOT_SUPPORTED",
  "UND_ERR_REQ_CONTENT_LENGTH_MISMATCH",
];
/** Browsers hide the reason of a network error, and the target of a redirect. */
const isServer =
  (globalThis as { process?: { versions?: { node?: string } } }).process?.versions?.node !==
  undefined;

/** `AbortSignal.any` holds its sources weakly, and a timeout that is collected never aborts. */
const signalsOfBodies: WeakMap<object, readonly unknown[]> = new WeakMap();

export async function fetchFrom(
  directory: ServiceDirectory,
  path: string,
  given: ServiceFetchOptions,
): Promise<Response> {
  const options = plainOptions(given);
  const { zone: _zone, triesMax: _triesMax, tryMs: _tryMs, signal, isRetryable, ...init } = options;
  const suffix = suffixOf(path);
  const isStream = [Symbol.asyncIterator, "getReader"].some((key) => key in Object(init.body));
  const isRepeatable = !isStream && idempotent.test(init.method ?? "GET");
  // A refused connection after a redirect would look as if the request had never been sent.
  const followsItself =
    isServer && !isRepeatable && !isStream && (init.redirect ?? "follow") === "follow";
  let last: Response | undefined;
  let isAnswered = false;
  let dialling: DialWatch | undefined;
  const plan: TryPlan<Response> = {
    needsHttp: true,
    isRepeatable,
    run: async ({ httpBase }, { signal: limit }) => {
      // The caller's signal must also abort the body, which outlives the try.
      const own = { ...init, signal: signal ? AbortSignal.any([signal, limit]) : limit };
      dialling?.close();
      dialling = !isRepeatable && !isStream ? watchDialling(httpBase!) : undefined;
      let response = await fetch(
        httpBase + suffix,
        followsItself ? { ...own, redirect: "manual" } : own,
      );
      isAnswered = true;
      if (followsItself) response = await followed(response, own);
      if (limit.aborted) {
        discard(response);
        throw limit.reason;
      }
      discard(last);
      last = response;
      if (signal && response.body) signalsOfBodies.set(response.body, [given, signal, own.signal]);
      const { status } = response;
      if (!unavailableStatuses.includes(status)) return response;
      throw Object.assign(new Error(`status ${status}`), { status });
    },
    isAnswer: (error) => "status" in Object(error),
    judge: (error) => {
      if (causesOf(error).some(({ code }) => mistakeCodes.includes(code))) return "rethrow";
      // The try may have used up the caller's stream.
      const unused = isStream ? { ...init, body: new ReadableStream() } : init;
      if (!isAnswered && !isValid(unused)) return "rethrow";
      const isUnsent = isConnectError(error) || dialling?.isUnsent() === true;
      const isSafe = isRepeatable || (!isStream && !isAnswered && isUnsent);
      return isSafe && (isRetryable?.(error) ?? true) ? "retry" : "stop";
    },
  };
  try {
    return await withTries(directory, plan, options);
  } catch (error) {
    if (last !== undefined && signal?.aborted !== true) return last;
    discard(last);
    throw error;
  } finally {
    dialling?.close();
  }
}

function suffixOf(path: string): string {
  if (typeof path !== "string") throw new TypeError("path must be a string such as /prices/42");
  if (path === "" || path.startsWith("?")) return path;
  const rooted = path.startsWith("/") ? path : `/${path}`;
  if (!/[.%]/.test(rooted)) return rooted;
  // Resolves `..` in all its spellings before the base path is put in front.
  const { pathname, search } = new URL(`http://service${rooted}`);
  return pathname + search;
}

/** A `Request` has its fields on its prototype, where a spread would not find them. */
function plainOptions(given: ServiceFetchOptions): ServiceFetchOptions {
  const plain: Record<string, unknown> = {};
  for (const name in given) plain[name] = given[name as keyof ServiceFetchOptions];
  return plain;
}

/** An invalid header or body is the caller's mistake, and must not give every address a rest. */
function isValid(init: RequestInit): boolean {
  try {
    return Boolean(new Request("http://service", init));
  } catch {
    return false;
  }
}

/** Follows the first redirect by the rules of `fetch`, which follows the others. */
async function followed(response: Response, init: RequestInit): Promise<Response> {
  const { status, url } = response;
  const location = redirectStatuses.includes(status) ? response.headers.get("location") : null;
  if (location === null) return response;
  discard(response);
  // A header has one character for each byte, which `URL` would encode as UTF-8 once more.
  const escaped = location.replace(
    /[\x80-\xff]/g,
    (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  const target = new URL(escaped, url);
  if (!/^https?:$/.test(target.protocol)) throw new TypeError("a redirect must lead to HTTP");
  const isGet = status === 303 || (status < 303 && init.method?.toUpperCase() === "POST");
  const isForeign = target.origin !== new URL(url).origin;
  const headers = new Headers();
  new Headers(init.headers).forEach((value, name) => {
    const isSecret = /^(?:(?:proxy-)?authorization|cookie|host)$/.test(name);
    if (!(isForeign && isSecret) && !(isGet && name.startsWith("content-")))
      headers.append(name, value);
  });
  const next = await fetch(target, {
    ...init,
    headers,
    ...(isGet && { method: "GET", body: null }),
  });
  return Object.defineProperty(next, "redirected", { value: true });
}

/** An unread body keeps its connection. One that has failed needs no cancel. */
function discard(response: Response | undefined): void {
  response?.body?.cancel().catch(() => {});
}
