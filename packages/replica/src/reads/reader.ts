/** The caller of a read, and its access to data outside of the tree. */
import type { Refusal, ReplyWriter, Results } from "@copse/protocol";
import { type Caller, permits, type Tree, type Znode } from "@copse/tree";
import type { VisibilityCheck } from "../following/visibility.ts";
import type { AccessPolicy } from "../sessions/policy.ts";
import type { InspectionSources } from "./inspection.ts";
import type { StatTexts } from "./stat-texts.ts";

export interface Reader {
  readonly caller: Caller;
  readonly replies: ReplyWriter;
  readonly stats: StatTexts;
  readonly session: string | null;
  readonly isAdmin: boolean;
  readonly visibility: VisibilityCheck;
  readonly policy: AccessPolicy;
  /** The first expiry of an identity, in ms since the epoch. */
  readonly expiresAt: number | null;
  /** True if the server is exposed, and everyone may change znodes below the root. */
  readonly isRootExposed: boolean;
  /** True if a client without credentials may read this znode from any address. */
  isPublic(path: string): boolean;
  /** Sets all of these one-shot watches, or none. */
  watch(wanted: readonly WatchRequest[]): Refusal | null;
  /** Removes the new watches of this reader. */
  unwatch(): void;
  ensemble(): Results["ensemble"];
  readonly edgeUrls: readonly string[];
  readonly inspected: InspectionSources;
}

export type WatchRequest = readonly [path: string, kind: "data" | "child"];

export function mayReadAcl(
  tree: Tree,
  { acl }: Znode,
  path: string,
  { caller }: Pick<Reader, "caller">,
): boolean {
  return permits(tree, "read", path, acl, caller) || permits(tree, "admin", path, acl, caller);
}
