/**
 * The ways in which the thread dials each URL. With a forward proxy there are two, because the
 * client may have used either: its WebSocket ignores the proxy, and its HTTP fallback uses it.
 *
 * Invariant: `dialWays` runs in the thread as text, with the restrictions that `thread.ts` lists.
 */

/** The second argument of `new WebSocket`. Node also accepts options there. */
export type DialWay = string;

/** Node loads its WebSocket at the first use, which costs most of a thread's time and memory. */
export function dialWays(host: typeof globalThis): () => readonly DialWay[] {
  const protocols = "copse.v1";
  const ways: DialWay[] = [];
  return () => {
    if (ways.length > 0 || !host.WebSocket) return ways;
    ways.push(protocols);
    // Node doesn't export its dispatchers. It shares the global one under a symbol with a version.
    const proxied = Object.getOwnPropertySymbols(host)
      .filter((symbol) => String(symbol).includes("undici.globalDispatcher"))
      .map((symbol) => Object(Reflect.get(host, symbol)).constructor)
      .find((kind) => kind.name === "EnvHttpProxyAgent");
    if (proxied === undefined) return ways;
    const direct: unknown = { protocols, dispatcher: new proxied({ noProxy: "*" }) };
    ways.push(direct as DialWay);
    return ways;
  };
}
