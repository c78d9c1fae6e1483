/** One candidacy in an election. The workers of a cron job are candidates too. */
import type { Copse } from "@copse/client";
import { acquire } from "./acquire.ts";
import { exclusive, type Naming } from "./naming.ts";
import type { HeldPlace, PlaceKind, PlaceOptions } from "./place.ts";

export const candidateKind: (copse: Copse, naming?: Naming) => PlaceKind = exclusive(
  "candidate",
  "latch",
);

/** Resolves when this client leads. */
export function campaign(
  copse: Copse,
  path: string,
  { acl, data, naming, policy, signal }: PlaceOptions & { readonly naming?: Naming | undefined },
): Promise<HeldPlace> {
  return acquire(copse, path, candidateKind(copse, naming), { acl, data, policy, signal });
}
