/** locks --reservations, and unlock for a reservation. */

import {
  type ReservationRow,
  reservationPages,
  reservationsAt,
  spanOf,
} from "@copse/analysis/diagnosis";
import { type Copse, CopseError } from "@copse/client";
import { withCurrentReader } from "../reading/current-reads.ts";
import { print, printTable, type SharedFlags, shellWord } from "../terminal/terminal.ts";

const ownerCharactersMax = 60;

export async function listReservations(path: string, shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    const rows = await reservationsAt(copse, [path]);
    for await (const page of reservationPages(copse, path)) rows.push(...page);
    if (shared.output === "json") return print(JSON.stringify(rows));
    const { time } = await copse.stats();
    printTable([
      ["path", "token", "time left", "owner"],
      ...rows.map(({ path: at, token, expiresAt, owner }) => [
        at,
        String(token),
        expiresAt === null ? "no limit" : spanOf(expiresAt - time),
        owner.slice(0, ownerCharactersMax),
      ]),
    ]);
  });
}

/**
 * Returns null if nothing at or below the path is reserved.
 * @throws CopseError GUARD_FAILED for another token, and for a folder of reservations
 */
export async function breakReservation(
  copse: Copse,
  path: string,
  token: number,
): Promise<ReservationRow | null> {
  const refusal = (why: string): CopseError => new CopseError("GUARD_FAILED", why, { path });
  const [own] = await reservationsAt(copse, [path]);
  if (own?.token === token)
    return copse.delete(path, { guard: { path, czxid: token } }).then(() => own);
  if (own !== undefined)
    throw refusal(
      `it is reserved for ${own.owner.slice(0, ownerCharactersMax)} with token ${own.token}, not ${token}`,
    );
  for await (const page of reservationPages(copse, path))
    if (page.length > 0)
      throw refusal(
        `it is a folder of reservations. Give a path from copse locks ${shellWord(path)} --reservations`,
      );
  // Its data may be configuration, so the user has to decide.
  const stat = await copse.exists(path);
  if (stat?.cversion === 0 && stat.dataLength > 0)
    throw refusal("it is no lock, but has data. If it is a reservation, copse rm frees it");
  return null;
}
