/** The calls for operators (SPEC I, O21, T). All but `quotas` and `ensemble` need admin on `/`. */
import type {
  EngineName,
  MemberStats,
  Results,
  Revocation,
  ShownEnsemble,
  ShownQueue,
  ShownQuota,
  ShownReader,
  ShownSession,
  ShownWatcher,
} from "@copse/protocol";
import { decodeBase64 } from "./base64.ts";
import {
  type CallOptions,
  type Calls,
  checkedCalls,
  type PageOptions,
  resultOf,
  type WriteOptions,
} from "./call.ts";
import type { MemberWanted, Page, SearchPage } from "./inspection.ts";

/** The client's calls for operators. Most need the admin permission on the root. */
export class OperatorCalls extends EventTarget {
  /** Raw requests of the protocol, for recipes. */
  declare readonly calls: Calls;
  /** For subclasses: `calls`, which first refuse unknown options. */
  declare protected readonly checked: Pick<Calls, "read" | "write">;

  constructor(calls: Calls) {
    super();
    this.calls = calls;
    this.checked = checkedCalls(calls);
  }

  /**
   * Returns the readable quotas and their usage.
   * @example const quotas = await copse.quotas();
   */
  async quotas(options: CallOptions = {}): Promise<readonly ShownQuota[]> {
    return (await this.checked.read({ op: "quotas" }, options)).quotas;
  }

  /**
   * Returns the members.
   * @param options.compare adds each tree's hash (can take minutes); for admins
   * @param options.stats adds each member's figures, and how its identity file differs; for admins
   * @example const { leader } = await copse.ensemble();
   */
  async ensemble({
    compare,
    stats,
    ...options
  }: CallOptions & { compare?: boolean; stats?: boolean } = {}): Promise<ShownEnsemble> {
    return resultOf(await this.checked.read({ op: "ensemble", compare, stats }, options));
  }

  /**
   * Returns all sessions, in pages. `readers` have no session.
   * @example const { sessions } = await copse.sessions({ limit: 100 });
   */
  async sessions({ after, limit, ...options }: PageOptions = {}): Promise<
    Page & {
      /** The sessions of this page. */
      sessions: readonly ShownSession[];
      /** The connections without a session. */
      readers: readonly ShownReader[];
      /** The members and edges that did not answer; absent if all did. */
      missing?: readonly string[];
    }
  > {
    const reply = await this.checked.read({ op: "sessions", after, limit }, options);
    return { readers: [], more: false, ...resultOf(reply) };
  }

  /**
   * Returns the queues of locks and elections, in pages.
   * @example const { queues } = await copse.queues();
   */
  async queues({ after, limit, ...options }: PageOptions = {}): Promise<
    Page & {
      /** The queues of this page. */
      queues: readonly ShownQueue[];
    }
  > {
    const reply = await this.checked.read({ op: "queues", after, limit }, options);
    return { more: false, ...resultOf(reply) };
  }

  /**
   * Returns the watchers of exactly this path, on all members and edges that answer.
   * @example const watchers = await copse.watchers("/config/title");
   */
  async watchers(path: string, options: CallOptions = {}): Promise<readonly ShownWatcher[]> {
    return (await this.checked.read({ op: "watchers", path }, options)).watchers;
  }

  /**
   * Searches names below `path`, ignoring case. A page may be empty although there are more.
   * @example const { paths } = await copse.search("/", "title");
   */
  async search(
    path: string,
    contains: string,
    { after, limit, ...options }: PageOptions = {},
  ): Promise<SearchPage> {
    const message = { op: "search", path, contains, after, limit } as const;
    return { after: null, ...resultOf(await this.checked.read(message, options)) };
  }

  /**
   * Returns the answering member's figures (SPEC I5).
   * @example const { role } = await copse.stats();
   */
  async stats(options: CallOptions = {}): Promise<MemberStats> {
    return (await this.recent({}, options)).stats;
  }

  /**
   * Returns `stats`, with the samples after the time `history` (ms since the epoch) and the changes
   * after the zxid `changes`.
   * @example const { changes } = await copse.recent({});
   */
  async recent(
    wanted: { history?: number; changes?: number; persistent?: boolean },
    options: CallOptions = {},
  ): Promise<Results["stats"]> {
    return this.checked.read({ op: "stats", ...wanted }, options);
  }

  /**
   * Returns a chunk of a snapshot for `copse snapshot restore`. Offset 0 creates a new one.
   * @throws CopseError THROTTLED; BAD_ARGUMENTS to restart
   * @example const { data } = await copse.snapshot(0);
   */
  async snapshot(
    offset: number,
    options: CallOptions = {},
  ): Promise<{
    /** The bytes of this chunk. */
    readonly data: Uint8Array;
    /** True if another chunk follows. */
    readonly more: boolean;
  }> {
    const { data64, more = false } = await this.checked.read({ op: "snapshot", offset }, options);
    return { data: decodeBase64(data64), more };
  }

  /**
   * Revokes an identity. The hub keeps the later `before`, but 0 removes the revocation.
   * @param options.before spares credentials issued later, in milliseconds since the epoch
   * @example await copse.revoke("token acme:mallory");
   */
  async revoke(
    identity: string,
    {
      before,
      keepSessions,
      ...options
    }: WriteOptions & { before?: number; keepSessions?: boolean } = {},
  ): Promise<void> {
    const sessions = keepSessions === true ? "keep" : undefined;
    await this.checked.write({ op: "revoke", identity, before, sessions }, options);
  }

  /**
   * Returns the revocations in force.
   * @example const identities = (await copse.revoked()).map(({ identity }) => identity);
   */
  async revoked(options: CallOptions = {}): Promise<readonly Revocation[]> {
    return (await this.checked.read({ op: "revoked" }, options)).list;
  }

  /**
   * Ends a session as if its timeout had passed.
   * @throws CopseError SESSION_EXPIRED
   * @example
   * for (const { id } of (await copse.sessions()).sessions)
   *   if (id !== copse.sessionId) await copse.endSession(id);
   */
  async endSession(session: string, options: WriteOptions = {}): Promise<void> {
    await this.checked.write({ op: "endSession", session }, options);
  }

  /**
   * Changes the members. `force` (for super) needs no quorum of the remaining voters. Members in
   * `drain` accept no clients and do not lead.
   * @throws CopseError BAD_VERSION, RECONFIG_IN_PROGRESS, NO_QUORUM_IN_NEW_CONFIG, BAD_ARGUMENTS
   * @example
   * const { version } = await copse.ensemble();
   * await copse.reconfig({ add: [{ id: "1", role: "voter" }], version });
   */
  async reconfig(
    change: {
      add?: readonly MemberWanted[];
      remove?: readonly string[];
      drain?: readonly string[];
      undrain?: readonly string[];
      lead?: string;
      order?: EngineName;
      version?: number;
      force?: boolean;
    },
    options: WriteOptions = {},
  ): Promise<ShownEnsemble> {
    return resultOf(await this.checked.write({ op: "reconfig", ...change }, options));
  }

  /**
   * Moves the state's time forward to the member's clock immediately.
   * @returns milliseconds since the epoch
   * @example const now = await copse.stepTime();
   */
  async stepTime(options: WriteOptions = {}): Promise<number> {
    return (await this.checked.write({ op: "stepTime" }, options)).time;
  }
}
