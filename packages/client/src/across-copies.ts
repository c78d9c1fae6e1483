/**
 * State that all copies of this package share. A bundler may load one copy for each part of an app,
 * as Next.js does, and the app then passes a client or a definition from one copy to another.
 *
 * Invariant: only copies of one version share it, because it exposes their internals.
 */
import { version } from "@copse/protocol/version";

/** Returns the value of the first copy that has used this name. */
export function acrossCopies<T>(name: string, own: T): T {
  const host = globalThis as Record<symbol, T>;
  const key = Symbol.for(`copse ${version} ${name}`);
  // Unlike an assignment, this doesn't throw in a host that has frozen its globals, and never
  // replaces an earlier value.
  Reflect.defineProperty(host, key, { value: own });
  return host[key] ?? own;
}
