/** A connection's access to data outside of the tree. */

import type { Refusal, ReplyWriter, Results } from "@copse/protocol";
import { type Caller, isRootOpen, type Tree } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import type { Ensemble } from "../ensemble/ensemble.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import type { WatchTable } from "../following/watch-table.ts";
import type { AccessPolicy } from "../sessions/policy.ts";
import { isPublicZnode } from "./anonymous-read.ts";
import type { InspectionSources } from "./inspection.ts";
import type { Reader, WatchRequest } from "./reader.ts";
import type { StatTexts } from "./stat-texts.ts";

export interface ReadsState {
  readonly tree: Tree;
  readonly watches: WatchTable;
  readonly inspected: InspectionSources;
  readonly policy: AccessPolicy;
  readonly visibility: VisibilityCheck;
  readonly ensemble: Pick<Ensemble, "shown" | "edgeUrls">;
}

export class ConnectionReader implements Reader {
  readonly stats: StatTexts;
  readonly #connection: Connection;
  readonly #state: ReadsState;
  #left: readonly WatchRequest[] = [];

  constructor(connection: Connection, stats: StatTexts, state: ReadsState) {
    this.stats = stats;
    this.#connection = connection;
    this.#state = state;
  }

  get replies(): ReplyWriter {
    return this.#connection.replies;
  }

  get caller(): Caller {
    return this.#connection.caller;
  }

  get session(): string | null {
    return this.#connection.session?.id ?? null;
  }

  get inspected(): InspectionSources {
    return this.#state.inspected;
  }

  get isRootExposed(): boolean {
    return !this.#state.policy.isWorldAdmin && isRootOpen(this.#state.tree);
  }

  get isAdmin(): boolean {
    return this.visibility.isAdmin(this.caller);
  }

  get visibility(): VisibilityCheck {
    return this.#state.visibility;
  }

  get policy(): AccessPolicy {
    return this.#state.policy;
  }

  get expiresAt(): number | null {
    const { endsAt } = this.#connection.identities;
    return endsAt === Number.POSITIVE_INFINITY ? null : endsAt;
  }

  isPublic(path: string): boolean {
    return isPublicZnode(this.#state.tree, this.#state.policy, path);
  }

  watch(wanted: readonly WatchRequest[]): Refusal | null {
    const { watches } = this.#state;
    const refusal = watches.refusal(this.#connection, wanted);
    if (refusal === null)
      this.#left = wanted.filter(([path, kind]) => watches.add(this.#connection, path, kind));
    return refusal;
  }

  unwatch(): void {
    for (const [path, kind] of this.#left) this.#state.watches.remove(this.#connection, path, kind);
  }

  get edgeUrls(): readonly string[] {
    return this.#state.ensemble.edgeUrls;
  }

  ensemble(): Results["ensemble"] {
    return this.#state.ensemble.shown(this.isAdmin);
  }
}
