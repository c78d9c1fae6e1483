/**
 * Which addresses of a service get its traffic: one rule for callers and for the files of proxies.
 *
 * Invariant: an address is dropped at once only if somebody wanted that. One that merely vanishes
 * stays as a *fallback*, because its instance may have lost the hub and nothing else.
 */
import type { RegisteredInstance } from "./services.ts";

export const fallbackKeepMs = 600_000;
const fallbacksMax = 1_000;

/** Those of the known addresses that have vanished without draining. */
export function fallbacksAmong<Known extends RegisteredInstance>(
  known: readonly Known[],
  entries: readonly RegisteredInstance[],
  drained: ReadonlySet<string>,
): Known[] {
  const identityOf = ({ stat, instance }: RegisteredInstance): string =>
    `${stat.czxid} ${instance.id}`;
  const listed = new Set(entries.map(({ address }) => address));
  // A registration that is still there has moved to another address.
  const registrations = new Set(entries.map(identityOf));
  return known
    .filter(
      (one) =>
        !listed.has(one.address) &&
        !drained.has(one.address) &&
        !registrations.has(identityOf(one)),
    )
    .slice(0, fallbacksMax);
}

/**
 * Fallbacks join the running instances if there are none, or if most addresses have vanished.
 * @param listed the number of addresses that the hub lists, also draining ones
 */
export function withFallbacks<Known>(
  running: readonly Known[],
  listed: number,
  fallbacks: readonly Known[],
): readonly Known[] {
  return running.length === 0 || listed < fallbacks.length ? [...running, ...fallbacks] : running;
}

/** If every check fails, the checks may be what is broken. */
export function healthyOrAll<Known extends RegisteredInstance>(
  all: readonly Known[],
): readonly Known[] {
  const healthy = all.filter(({ instance }) => !instance.isDraining);
  return healthy.length > 0 ? healthy : all;
}
