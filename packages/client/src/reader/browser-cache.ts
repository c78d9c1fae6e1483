/**
 * Keeps the browser's own HTTP cache from answering for the hub. After Back, or behind a CDN that
 * raises `max-age`, it would replay all the answers of an earlier visit as if they were news.
 *
 * Only requests that don't wait avoid that cache. The URL of a waiting request names a version that
 * was just confirmed, so each answer to it is at least as new. It must stay a plain request,
 * because a strict shared cache would not merge requests that forbid caching.
 */

/** A preload that nobody has used for this long may be outdated. */
const preloadMsMax = 10_000;

/** A preload answers only one request. The page's HTML bounds the number of these URLs. */
const claimedPreloads: Set<string> = new Set();

/**
 * Returns true for the first request to a URL that the page preloads, by a tag or a header. That
 * request can't avoid the cache, because Firefox would not use the preload for it.
 */
export function claimPreload(url: string): boolean {
  if (claimedPreloads.has(url)) return false;
  const links = globalThis.document?.querySelectorAll?.<HTMLLinkElement>("link[rel=preload]") ?? [];
  const isPreloaded =
    timingOf(url)?.initiatorType === "link" || [...links].some(({ href }) => href === url);
  if (isPreloaded) claimedPreloads.add(url);
  return isPreloaded;
}

/** True if the preload came from the browser's cache, or arrived long ago. */
export function isPreloadOutdated(url: string): boolean {
  const timing = timingOf(url);
  // Without `Timing-Allow-Origin`, all sizes are 0. Such answers may not be cached.
  if (!timing?.requestStart) return false;
  // Safari before 16.4 reports no size, so it asks again.
  return !timing.transferSize || performance.now() - timing.responseEnd > preloadMsMax;
}

/** Options of `fetch`. Only browsers need them, and React Native would add the time to the URL. */
export function withoutCache(): { readonly cache?: "no-store" } {
  return "isSecureContext" in globalThis ? { cache: "no-store" } : {};
}

export function timingOf(url: string): PerformanceResourceTiming | undefined {
  return performance.getEntriesByName?.(url)[0] as PerformanceResourceTiming | undefined;
}
