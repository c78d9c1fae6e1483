/** The first reservations. A large tree is not searched to its end, so `/locks` comes first. */

import { type ReservationRow, reservationPages } from "@copse/analysis/diagnosis";
import type { Copse } from "@copse/client";
import { locksRoot } from "@copse/protocol/layouts";

const rowsMax = 20;
const requestsMax = 3;

export interface FoundReservations {
  readonly rows: readonly ReservationRow[];
  readonly isWhole: boolean;
}

/** @param contains a part of the znode's name */
export async function findReservations(copse: Copse, contains: string): Promise<FoundReservations> {
  const found = new Map<string, ReservationRow>();
  let isWhole = true;
  for (const top of [locksRoot, "/"]) {
    let requests = 0;
    for await (const page of reservationPages(copse, top, contains)) {
      for (const row of page) found.set(row.path, row);
      if (found.size > rowsMax)
        return { rows: [...found.values()].slice(0, rowsMax), isWhole: false };
      if (++requests < requestsMax) continue;
      isWhole = false;
      break;
    }
  }
  return { rows: [...found.values()], isWhole };
}
