/**
 * The refusals that an operator has to resolve (SPEC I9). Refused clients reconnect and restart, so
 * a count belongs to an identity and a reason, and not to a connection.
 *
 * Invariants: clients without a proved identity have a table of their own, so they never displace
 * known clients. Answers that programs expect are not counted.
 */
import type { MemberStats, Refusal, ShownFlood, ShownRefusals } from "@copse/protocol";
import { applierName, inspectorName } from "@copse/protocol/layouts";
import type { Tree } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import type { HolderKey } from "../connections/holders.ts";
import type { Steps } from "../steps.ts";
import type { Trace, Who } from "../trace.ts";
import { fullestFolder } from "./fullest-folder.ts";

/** As in the alert CopseOverBudget. */
const floodMin = 100;
const shownMs = 60_000;
/** A client that backs off and tries each member in turn comes back after more than a minute. */
const rememberedMs = 120_000;
const rowsMax = 32;
const clientsMax = 5;
const reasonUnitsMax = 300;
/** They find out what their user may see by asking for it, and show real refusals to that user. */
const probingClients: readonly string[] = [inspectorName, applierName];

type RefusalCause = "rate" | "limit" | "quota" | "rights" | "login" | "origin";

interface NotedRefusal extends Who {
  readonly cause: RefusalCause;
  readonly reason: string;
  readonly identity: string;
  readonly isProved: boolean;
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
        ({ newest: { cause, reason, identity, isProved, path }, clients, refusals, folder }) => ({
          cause,
          reason: reason.slice(0, reasonUnitsMax),
          identity,
          clients,
          refusals,
          ...(!isProved && { unproved: true }),
          ...(path && { path }),
          ...(folder && { folder }),
        }),
      );
  }

  request(connection: Connection, refusal: Refusal, trace: Trace | null): void {
    const cause = causeOf(refusal);
    if (cause === null || (cause === "rights" && probingClients.includes(connection.name))) return;
    const client = clientOf(connection, connection.holder);
    // Counts that change would give each refusal a row of its own.
    const reason = refusal.message.replace(/\d+ unfinished and \d+ failed |; this one would.*/, "");
    const count = this.#note({ ...client, cause, reason, path: refusal.path });
    if (cause === "rate" && count % floodMin === 0)
      trace?.tell({ kind: "flooding", ...connection.who, identity: client.identity });
  }

  /** A connection that is closed, or not admitted, because of a limit. */
  overLimit(
    connection: Connection,
    reason: string,
    holder: HolderKey | null = connection.holder,
  ): void {
    this.#note({ ...clientOf(connection, holder), cause: "limit", reason });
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
      this.#search = { row, steps: fullestFolder(tree, row.newest) };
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
    const key = `${cause}\n${identity}\n${cause === "rate" ? client : reason}`;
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
}

/** Messages are stored with replies, so their words are as stable as their codes. */
export function causeOf({ code, message }: Refusal): RefusalCause | null {
  switch (code) {
    case "THROTTLED":
      return "rate";
    case "NO_AUTH":
      return "rights";
    case "AUTH_FAILED":
      return "login";
    case "TOO_LARGE":
      // The client then asks for pages by itself.
      return message.endsWith("ask for pages") ? null : "limit";
    case "BAD_ARGUMENTS":
      return message.includes("a path has at most") ? "limit" : null;
    case "QUOTA_EXCEEDED":
      // The program has set `jobsMax` itself, to be slowed down.
      if (/^the queue is full: \d+ jobs are waiting/.test(message)) return null;
      return /creator|quota of|ephemerals/.test(message) ? "quota" : "limit";
    default:
      return null;
  }
}

function clientOf(
  { who, caller }: Connection,
  holder: HolderKey | null,
): Omit<NotedRefusal, "cause" | "reason"> {
  const proved = caller.identities.find(({ scheme }) => scheme === "token" || scheme === "x509");
  const subject = holder?.key.startsWith("token ") ? holder.key : "";
  return {
    ...who,
    identity: proved === undefined ? subject : `${proved.scheme} ${proved.id}`,
    isProved: holder !== null && holder.kind !== "anonymous",
    creator: holder?.key,
  };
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
  const follows = stats.follows && withoutHiddenPaths(stats.follows, isShown);
  return { ...stats, ...(refused && { refused }), ...(follows && { follows }) };
}
