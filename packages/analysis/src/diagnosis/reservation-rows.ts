/** The reservations of a hub, as an admin sees them. An owner is a client's text, so untrusted. */
import type { Copse } from "@copse/client";
import { endlessTtlMs, isReservation } from "@copse/protocol/layouts";

export interface ReservationRow {
  readonly path: string;
  readonly owner: string;
  readonly token: number;
  /** On the hub's clock; null if it never ends. */
  readonly expiresAt: number | null;
}

const pageSize = 100;
/** Longer data is not read, because a page of it could have 100 MiB. */
const ownerBytesMax = 4_096;

/** Yields the rows of each request, which may be none, in the order of their paths. */
export async function* reservationPages(
  copse: Copse,
  path: string,
  contains = "",
): AsyncGenerator<readonly ReservationRow[], void> {
  if ((await copse.exists(path)) === null) return;
  let after: string | undefined;
  do {
    const found = await copse.calls.read(
      { op: "search", path, contains, after, limit: pageSize, reservations: true },
      {},
    );
    after = found.after;
    yield await reservationsAt(copse, found.paths);
  } while (after !== undefined);
}

/** Leaves out the paths that have no reservation. */
export async function reservationsAt(
  copse: Copse,
  paths: readonly string[],
): Promise<ReservationRow[]> {
  if (paths.length === 0) return [];
  const stats = await copse.read(paths.map((path) => ({ op: "exists", path }) as const));
  const rows = paths.map(async (path, at): Promise<ReservationRow[]> => {
    const found = stats[at]!;
    const seen = found instanceof Error ? null : found.stat;
    if (seen === null || !isReservation(path, seen)) return [];
    const [znode] =
      seen.dataLength > ownerBytesMax
        ? [{ data: null, stat: seen }]
        : await copse.read([{ op: "get", path }]);
    if (znode instanceof Error) return [];
    const { czxid: token, mtime, ttl, dataLength } = znode.stat;
    return [
      {
        path,
        owner: znode.data ?? `(${dataLength} bytes)`,
        token,
        expiresAt: ttl && ttl < endlessTtlMs ? mtime + ttl : null,
      },
    ];
  });
  return (await Promise.all(rows)).flat();
}
