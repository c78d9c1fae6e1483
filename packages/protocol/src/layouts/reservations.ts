/** Tells reservations from other znodes. They carry no mark, so this goes by their shape (E8). */

/** Where the guide puts locks and reservations. */
export const locksRoot = "/locks";

/** The longest TTL that the hub stores: 34 years. A reservation with it has no end. */
export const endlessTtlMs: number = 2 ** 40 - 1;

/** The TTL znodes of other recipes: the delay of a job, and the crashes of an owned key. */
const ofOtherRecipe = /^\/copse\/|\/leases\/job-[^/]*$|\/crashes\/[^/]*$/;

interface ZnodeShape {
  readonly ttl?: number | undefined;
  readonly dataLength: number;
  readonly cversion: number;
  readonly ephemeralOwner: string | null;
}

/** Releases up to 0.16 gave endless reservations no TTL. Those count only below `/locks`. */
export function isReservation(
  path: string,
  { ttl, dataLength, cversion, ephemeralOwner }: ZnodeShape,
): boolean {
  if (dataLength === 0 || cversion > 0 || ephemeralOwner !== null) return false;
  return ttl ? !ofOtherRecipe.test(path) : path.startsWith(`${locksRoot}/`);
}
