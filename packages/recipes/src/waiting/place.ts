/** A place in a queue. It watches only its predecessor, so a release wakes exactly one client. */
import { type Copse, CopseError, compareSequences, type Guard, isCopseError } from "@copse/client";
import { type Handle, heldBy } from "./handle.ts";
import { joined, unlessAborted, whileNone } from "./joined.ts";
import { createOwned, type OwnedOptions } from "./owned.ts";
import { pause, steadily } from "./steadily.ts";
import { wholeList } from "./whole-list.ts";

const goneCodes = ["NO_NODE", "GUARD_FAILED", "SESSION_EXPIRED", "CLOSED"] as const;
const removeRetryMs = 100;

/**
 * When a holder's signal aborts: at the session's deadline, or as soon as the connection is lost.
 */
export type LossPolicy = "session" | "connection";

export interface PlaceOptions extends OwnedOptions {
  readonly data?: string | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly policy?: LossPolicy | undefined;
}

export interface PlaceKind {
  /** Must not end in a digit, because the sequence number follows. */
  readonly prefix: string;
  /** True for names that block this kind if they are before it. */
  readonly waitsFor: (name: string) => boolean;
}

export interface HeldPlace extends Handle {
  readonly path: string;
  /** Increases with each holder. The protected resource must refuse smaller tokens. */
  readonly token: number;
  /** Writes succeed only while the place is held. */
  readonly guard: Guard;
}

export async function joinQueue(
  copse: Copse,
  path: string,
  kind: PlaceKind,
  options: PlaceOptions & { readonly guard?: Guard },
): Promise<Place> {
  const { data = null, signal, policy, guard, acl } = options;
  signal?.throwIfAborted();
  const created = steadily(copse, signal, () =>
    createOwned(copse, `${path}/${kind.prefix}`, data, {
      ephemeral: true,
      sequential: true,
      guard,
      acl,
    }),
  );
  const taking = created.then(
    ({ path: own, stat }) =>
      new Place(
        copse,
        path,
        kind,
        { path: own, czxid: stat.czxid, data, acl },
        policy ?? "session",
      ),
  );
  try {
    return await unlessAborted(signal, taking);
  } catch (error) {
    // A znode created after the abort must not block others.
    taking.then((place) => place.leave()).catch(ignoreFailure);
    throw error;
  }
}

interface PlaceZnode extends OwnedOptions {
  readonly path: string;
  readonly czxid: number;
  readonly data: string | null;
}

export class Place {
  readonly path: string;
  readonly guard: Guard;
  /** The czxid of this place's first znode. */
  readonly token: number;
  readonly #copse: Copse;
  readonly #queue: string;
  readonly #kind: PlaceKind;
  readonly #policy: LossPolicy;
  readonly #session: AbortSignal;
  readonly #lost: AbortSignal;
  readonly #closed: AbortController = new AbortController();
  readonly #znode: PlaceZnode;
  #removed: Promise<void> | undefined;

  /** @param formerPlace the place that this one replaces */
  constructor(
    copse: Copse,
    queue: string,
    kind: PlaceKind,
    znode: PlaceZnode,
    policy: LossPolicy,
    formerPlace?: Place,
  ) {
    this.#copse = copse;
    this.#queue = queue;
    this.#kind = kind;
    this.#policy = policy;
    this.#znode = znode;
    const { path, czxid } = znode;
    this.path = path;
    this.guard = { path, czxid };
    this.token = formerPlace?.token ?? czxid;
    this.#session = formerPlace === undefined ? copse.sessionSignal : formerPlace.#session;
    this.#lost = joined(
      this.#session,
      this.#closed.signal,
      policy === "connection" ? copse.connectionSignal : undefined,
    ).signal;
  }

  async before(signal: AbortSignal | undefined): Promise<readonly string[]> {
    const children = await steadily(this.#copse, signal, () =>
      wholeList(this.#copse, this.#queue, { signal }),
    );
    const own = this.path.slice(this.#queue.length + 1);
    if (!children.includes(own))
      throw new CopseError("SESSION_EXPIRED", "this client's znode in the queue is gone", {
        path: this.path,
      });
    const isBefore = (name: string): boolean =>
      this.#kind.waitsFor(name) && compareSequences(name, own) < 0;
    return children.filter(isBefore).sort(compareSequences);
  }

  reachHead(signal: AbortSignal | undefined): Promise<void> {
    return whileNone([signal, this.#lost], async (ended) => {
      for (;;) {
        ended.throwIfAborted();
        const before = await this.before(ended);
        const nearest = before[before.length - 1];
        if (nearest === undefined) return;
        await vanished(this.#copse, `${this.#queue}/${nearest}`, ended);
      }
    });
  }

  hold(): HeldPlace {
    vanished(this.#copse, this.path, this.#lost).then(() => {
      const why = new CopseError("SESSION_EXPIRED", "this client's znode was deleted", {
        path: this.path,
      });
      this.#closed.abort(why);
    }, ignoreFailure);
    return heldBy(
      { path: this.path, token: this.token, guard: this.guard, signal: this.#lost },
      () => this.leave(),
    );
  }

  /** Also resolves when the session ends. */
  leave(): Promise<void> {
    this.#closed.abort(new CopseError("CLOSED", "this client left the queue", { path: this.path }));
    this.#removed ??= removeOwn(this.#copse, this.guard, this.#session);
    return this.#removed;
  }

  /**
   * Replaces this place with another kind in one txn, so that no other can get ahead. Its signal
   * aborts first, because other clients may be admitted before the reply arrives.
   */
  async turnInto(kind: PlaceKind): Promise<Place> {
    this.#lost.throwIfAborted();
    const sequence = this.path.slice(this.#queue.length + 1 + this.#kind.prefix.length);
    const path = `${this.#queue}/${kind.prefix}${sequence}`;
    const { data, acl } = this.#znode;
    // Deleting first works with a full quota.
    const ops = [
      { op: "delete", path: this.path },
      { op: "create", path, data, ephemeral: true, ...(acl && { acl }) },
    ] as const;
    this.#closed.abort(
      new CopseError("CLOSED", "this client's znode was replaced", { path: this.path }),
    );
    try {
      const [, created] = await steadily(this.#copse, this.#session, () =>
        this.#copse.multi(ops, { guard: this.guard }),
      );
      return new Place(
        this.#copse,
        this.#queue,
        kind,
        { path, czxid: created.stat.czxid, data, acl },
        this.#policy,
        this,
      );
    } catch (error) {
      this.leave().catch(ignoreFailure);
      throw error;
    }
  }
}

/** @throws the signal's reason; CopseError CLOSED */
export function vanished(copse: Copse, path: string, signal: AbortSignal): Promise<void> {
  return steadily(copse, signal, async () => {
    const events = copse.watch(path, { signal });
    try {
      const stat = await copse.exists(path, { signal });
      if (stat === null) return;
      for await (const { event, zxid } of events) {
        // A repeated event may belong to an earlier znode.
        if (event === "deleted" && zxid > stat.czxid) return;
        if (event === "resync" && (await copse.exists(path, { signal }))?.czxid !== stat.czxid)
          return;
      }
    } finally {
      await events.return?.();
    }
    signal.throwIfAborted();
    throw new CopseError("CLOSED", "the client is closed", { path });
  });
}

export async function firstOf(
  copse: Copse,
  path: string,
  kind: PlaceKind,
  signal: AbortSignal,
): Promise<string | null> {
  try {
    const children = await steadily(copse, signal, () => wholeList(copse, path, { signal }));
    const [first] = children.filter(kind.waitsFor).sort(compareSequences);
    return first === undefined ? null : `${path}/${first}`;
  } catch (error) {
    if (isCopseError(error, "NO_NODE")) return null;
    throw error;
  }
}

export async function removeOwn(copse: Copse, guard: Guard, session: AbortSignal): Promise<void> {
  const { path } = guard;
  let condition: Guard | undefined = guard;
  while (!session.aborted) {
    try {
      if (condition === undefined && !(await copse.ephemerals(path)).includes(path)) return;
      await copse.delete(path, { guard: condition });
      return;
    } catch (error) {
      if (goneCodes.some((code) => isCopseError(error, code))) return;
      // A guard needs the permission to read. Without it, the znode must not block others either.
      if (condition && isCopseError(error, "NO_AUTH")) condition = undefined;
      else if (!isCopseError(error) || !error.retryable) throw error;
      await pause(copse, removeRetryMs);
    }
  }
}

/** The place is then deleted with its session. */
export function ignoreFailure(): void {}
