/**
 * The URLs of a hub, handled as strings: React Native's `URL` has little more than `href`, and
 * older browsers have no `URL.canParse`.
 */

export function urlList(urls: string | readonly string[]): readonly string[] {
  return typeof urls === "string" ? urls.split(/\s*,\s*(?=\w+:\/\/)/) : urls;
}

/** The WebSocket URL of the protocol, or null if `url` can't be a hub's. */
export function endpointUrl(url: string): string | null {
  try {
    const [, base, query] = /^([^?#]*)([^#]*)#?$/.exec(url.trim())!;
    const [, rest, path] = /^(?:ws|http)(s?:\/\/[^/]+)(.*)/.exec(new URL(base!).href)!;
    return `ws${rest}${path!.replace(/(\/v1)?\/*$/, "/v1")}${query}`;
  } catch {
    return null;
  }
}

/** @throws TypeError */
export function givenUrls(urls: readonly string[]): string[] {
  const misfit = (given: unknown): never => {
    // A password with a slash makes a URL invalid, and has no clear end.
    const shown = `${given}`.replace(/:(?!\/\/).*@/, ":***@");
    throw new TypeError(`connect needs URLs such as "ws://127.0.0.1:7181", but got ${shown}`);
  };
  if (!Array.isArray(urls)) misfit(urls);
  if (urls.length === 0) misfit("an empty list");
  return urls.map(
    (url) => endpointUrl(url) ?? misfit(typeof url === "string" ? JSON.stringify(url) : url),
  );
}

/** Each client has its own order, so that those of a lost member spread over all others. */
export function shuffled<Item>(items: readonly Item[], random: () => number): Item[] {
  return items
    .map((item) => [random(), item] as const)
    .sort(([one], [other]) => one - other)
    .map(([, item]) => item);
}

export function withQuery(url: string, query: string): string {
  return query ? `${url}${url.includes("?") ? "&" : "?"}${query}` : url;
}

/** The HTTP URL of an encoded path below an endpoint. */
export function httpUrl(endpoint: string, path: string): string {
  return `http${endpoint.slice(2).replace(/\?|$/, (end) => path + end)}`;
}
