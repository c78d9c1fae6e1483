/**
 * The refusals that an operator has to resolve (SPEC I9). Refused clients reconnect and restart, so
 * a count belongs to an identity and a reason, and not to a connection.
 *
 * Invariants: all but the hub's own programs have a table of their own, so they never displace
 * those programs. Answers that programs expect are not counted.
 */
import type {
  ErrorCode,
  Identity,
  MemberStats,
  Refusal,
  ShownFlood,
  ShownRefusals,
} from "@copse/protocol";
import { applierName, inspectorName, settingOfLimit, withoutCounts } from "@copse/protocol/layouts";
import type { Tree } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import type { HolderKey } from "../connections/holders.ts";
import type { SignedToken } from "../connections/proof.ts";
import type { AccessPolicy } from "../sessions/policy.ts";
import type { Steps } from "../steps.ts";
import type { Trace, Who } from "../trace.ts";
import { countedBy, fullestFolder } from "./fullest-folder.ts";
import { causeOf, type RefusalCause } from "./refusal-causes.ts";

/** As in the alert CopseOverBudget. */
const floodMin = 100;
const shownMs = 60_000;
/** A client that backs off and tries each member in turn comes back after more than a minute. */
const rememberedMs = 120_000;
const rowsMax = 32;
const clientsMax = 5;
const reasonUnitsMax = 300;
/** They find out what their user may do by asking for it, and show real refusals to that user. */
const probingClients: readonly string[] = [inspectorName, applierName];
const probedCauses: readonly RefusalCause[] = ["rights", "schema", "request"];
/** The other schemes have the hashes of passwords in their ids. */
const shownSchemes: readonly string[] = ["token", "issuer", "claim", "x509", "sasl"];

interface RefusalSources {
  readonly trace?: Trace | null;
  readonly policy: Pick<AccessPolicy, "isOutsider">;
  readonly tree: Pick<Tree, "revocations">;
}

interface NotedRefusal extends Who {
  readonly cause: RefusalCause;
  readonly reason: string;
  readonly identity: string;
  /** True if the client is proved to be one of the hub's own programs. */
  readonly isProved: boolean;
  readonly isZookeeper?: boolean;
  readonly identities?: readonly Identity[];
  readonly code?: ErrorCode;
  readonly path?: string | undefined;
  /** The key of the client's budget. */
  readonly creator?: string | undefined;
}

interface RefusalRow {
  newest: NotedRefusal;
  readonly clients: string[];
  refusals: number;
  /** For a rate, only each full hundred renews it, so that short bursts never add up. */
  lastAt: number;
  folder?: string | null;
}

export class RefusedClients {
  /** Since the start. */
  logins = 0;
  readonly #proved: Map<string, RefusalRow> = new Map();
  readonly #unproved: Map<string, RefusalRow> = new Map();
  #search: { readonly row: RefusalRow; readonly steps: Steps<string | null> } | null = null;
  #now = 0;
  #sources: RefusalSources | null = null;

  connect(sources: RefusalSources): void {
    this.#sources = sources;
  }

  get floods(): readonly ShownFlood[] {
    return this.#current
      .filter(({ newest, refusals }) => newest.cause === "rate" && refusals >= floodMin)
      .map(({ newest: { session, name, address, identity, isProved }, refusals }) => ({
        session,
        name,
        address,
        identity,
        refusals,
        ...(!isProved && { unproved: true }),
      }));
  }

  get shown(): readonly ShownRefusals[] {
    return this.#current
      .filter(({ newest }) => newest.cause !== "rate")
      .map(
        ({
          newest: { cause, reason, identity, isProved, isZookeeper, path, code, identities = [] },
          clients,
          refusals,
          folder,
        }) => ({
          cause,
          reason: reason.slice(0, reasonUnitsMax),
          identity,
          clients,
          refusals,
          ...(!isProved && { unproved: true }),
          ...(isZookeeper && (cause === "limit" || cause === "quota") && { silent: true }),
          ...(path && { path }),
          ...(code && { code }),
          ...(cause === "rights" &&
            isProved && {
              identities: identities
                .filter(({ scheme }) => shownSchemes.includes(scheme))
                .map(({ scheme, id }) => `${scheme} ${id}`),
            }),
          ...(folder && { folder }),
        }),
      );
  }

  request(connection: Connection, refusal: Refusal, trace: Trace | null): void {
    // A ZooKeeper client can't ask for a long list in pages.
    const cause =
      connection.isZookeeper && refusal.code === "TOO_LARGE" ? "limit" : causeOf(refusal);
    if (cause === "limit" || cause === "quota")
      this.#log(connection, refusal.message, connection.holder);
    if (
      cause === null ||
      (probedCauses.includes(cause) && probingClients.includes(connection.name))
    )
      return;
    const client = this.#clientOf(connection, connection.holder);
    const { message, path, code } = refusal;
    // These messages describe the request, so the code tells their rows apart.
    const isOfRequest = cause === "schema" || cause === "request";
    if (isOfRequest && !client.isProved) return;
    const count = this.#note({
      ...client,
      cause,
      reason: withoutCounts(message),
      path,
      ...(isOfRequest && { code }),
    });
    if (cause === "rate" && count % floodMin === 0)
      trace?.tell({ kind: "flooding", ...connection.who, identity: client.identity });
  }

  /** A connection that is closed, or not admitted, because of a limit. */
  overLimit(
    connection: Connection,
    reason: string,
    holder: HolderKey | null = connection.holder,
  ): void {
    this.#note({ ...this.#clientOf(connection, holder), cause: "limit", reason });
    this.#log(connection, reason, holder);
  }

  /** A ZooKeeper client gets only the number of an error, so the log must have the rest. */
  #log({ isZookeeper, who }: Connection, reason: string, holder: HolderKey | null): void {
    if (!isZookeeper) return;
    const setting = settingOfLimit(reason, holder?.kind ?? "anonymous") ?? null;
    this.#sources?.trace?.tell({ kind: "over-limit", setting, reason, ...who });
  }

  /** A token that is refused although its signature is good, usually because it has expired. */
  token({ who, hasOrigin }: Connection, token: SignedToken, reason: string): void {
    // A person logs in again, but nobody gives a program a new token unless we report it.
    const isLogin = token.isInvitation || hasOrigin || who.name === inspectorName;
    const isProved = !isLogin && !this.#isOutsider(token.subject) && !this.#isRevoked(token);
    this.#note({ ...who, identity: `token ${token.subject}`, isProved, cause: "login", reason });
  }

  /** A refusal before any identity is accepted. */
  stranger(who: Who, cause: RefusalCause, reason: string): void {
    this.#note({ ...who, identity: "", isProved: false, cause, reason });
  }

  tick(now: number): void {
    this.#now = now;
    for (const rows of [this.#proved, this.#unproved])
      for (const [key, { newest, lastAt }] of rows)
        if (now - lastAt >= (newest.cause === "rate" ? shownMs : rememberedMs)) rows.delete(key);
  }

  /** Takes one step towards the folder of one full budget or quota. */
  findFolder(tree: Tree): void {
    if (this.#search === null) {
      const row = this.#current.find((one) => one.newest.cause === "quota" && !("folder" in one));
      if (row === undefined) return;
      this.#search = { row, steps: fullestFolder(tree, countedBy(tree, row.newest)) };
    }
    const step = this.#search.steps.next();
    if (step.done !== true) return;
    this.#search.row.folder = step.value;
    this.#search = null;
  }

  get #current(): RefusalRow[] {
    const rows = [...this.#proved.values(), ...this.#unproved.values()];
    return rows.filter(({ lastAt }) => this.#now - lastAt < shownMs);
  }

  #note(newest: NotedRefusal): number {
    const { cause, reason, identity, name, address, isProved } = newest;
    if (cause === "login") this.logins++;
    const client = name === "" ? address : `${name} at ${address}`;
    const rows = isProved ? this.#proved : this.#unproved;
    const key = `${cause}\n${identity}\n${cause === "rate" ? client : (newest.code ?? reason)}`;
    let row = rows.get(key);
    if (row === undefined) {
      if (rows.size === rowsMax)
        rows.delete([...rows].reduce((a, b) => (b[1].refusals < a[1].refusals ? b : a))[0]);
      row = { newest, clients: [], refusals: 0, lastAt: this.#now };
      rows.set(key, row);
    }
    row.newest = newest;
    if (!row.clients.includes(client) && row.clients.push(client) > clientsMax) row.clients.shift();
    if (++row.refusals % floodMin === 0 || cause !== "rate") row.lastAt = this.#now;
    return row.refusals;
  }

  #clientOf(
    { who, isZookeeper, caller: { identities } }: Connection,
    holder: HolderKey | null,
  ): Omit<NotedRefusal, "cause" | "reason"> {
    const proved = identities.find(
      ({ scheme }) => scheme === "token" || scheme === "x509" || scheme === "sasl",
    );
    const subject = holder?.key.startsWith("token ") ? holder.key.slice("token ".length) : null;
    const isOutsider = subject !== null && this.#isOutsider(subject);
    return {
      ...who,
      identity: proved ? `${proved.scheme} ${proved.id}` : subject ? `token ${subject}` : "",
      identities,
      isZookeeper,
      isProved: holder?.kind === "admin" || (holder?.kind === "authenticated" && !isOutsider),
      creator: holder?.key,
    };
  }

  #isOutsider(subject: string): boolean {
    return this.#sources?.policy.isOutsider(subject) === true;
  }

  #isRevoked(token: SignedToken): boolean {
    return this.#sources?.tree.revocations.refuses(token) === true;
  }
}

/** Rules may hide names from an admin, too. The reason of a quota contains its path. */
export function withoutHiddenPaths(
  stats: MemberStats,
  isShown: (path: string) => boolean,
): MemberStats {
  const refused = stats.refused?.map((row) => {
    const { path, folder, ...rest } = row;
    if ([path, folder].every((one) => one === undefined || isShown(one))) return row;
    return { ...rest, reason: `${row.cause} at a path that you may not see` };
  });
  const nearlyFull = stats.nearlyFull?.map(({ folder, ...row }) => ({
    ...row,
    ...(row.of.startsWith("/") && !isShown(row.of) && { of: "a path that you may not see" }),
    ...(folder !== undefined && isShown(folder) && { folder }),
  }));
  const follows = stats.follows && withoutHiddenPaths(stats.follows, isShown);
  return {
    ...stats,
    ...(refused && { refused }),
    ...(nearlyFull && { nearlyFull }),
    ...(follows && { follows }),
  };
}
