/**
 * The state machine: (state, txn, time) → (result, changes).
 *
 * Invariants:
 * - It is deterministic and total. The same txns in the same order give the same state, replies and
 *   errors on every member, and no txn that decodes throws.
 * - Zxids have no gap: a txn that succeeds gets the next one; one that fails, is repeated or is
 *   fenced gets none.
 * - A session's writes are applied at most once, and in their order: each names its predecessor,
 *   and a second copy gets the kept reply.
 */

import {
  type ErrorCode,
  isRefusal,
  madeValue,
  type Refusal,
  refuse,
  type WriteReply,
  type WriteResult,
  writeDone,
  writeRefused,
} from "@copse/protocol";
import { assert } from "@copse/protocol/internal";
import { type Caller, mayDo } from "./access/acl.ts";
import { Identities, noIdentities } from "./access/identities.ts";
import { isShown } from "./access/permission.ts";
import { configPath, type EnsembleTable } from "./ensemble.ts";
import { txnFormat } from "./formats.ts";
import { isSameRequest } from "./large-value.ts";
import type { Change } from "./operations/change.ts";
import { removeFormerPlaces } from "./operations/former-places.ts";
import { showConfig } from "./operations/reconfigure.ts";
import { recordHistory } from "./operations/record-history.ts";
import { Work } from "./operations/work.ts";
import { identified, removeSession, sessionsRefusal } from "./operations/write-identities.ts";
import type { QueuedZnode } from "./queues.ts";
import { isKeptRoom } from "./rooms.ts";
import { Session } from "./session-table.ts";
import type { Tree } from "./tree.ts";
import type {
  ConfigureTxn,
  EndTxn,
  EvictTxn,
  ExpireTxn,
  LapseTxn,
  OpenTxn,
  ReapTxn,
  SkipTxn,
  Txn,
  WriteTxn,
} from "./txn.ts";
import { hasTtl, opOf } from "./write-ops.ts";
import { room, type Znode } from "./znode.ts";

export interface TxnResult {
  /**
   * Repeated: returns the first reply again. Overtaken: not applied, because its predecessor is
   * missing, a migration runs, or other schemas checked its data; it is proposed again.
   */
  readonly outcome: "done" | "refused" | "repeated" | "overtaken";
  readonly code: ErrorCode | null;
  readonly zxid: number;
  /** Null if overtaken. */
  readonly reply: WriteReply | null;
  readonly changes: readonly Change[];
  /** The places in queues that it has deleted. */
  readonly left?: readonly QueuedZnode[] | undefined;
  /** True if its author may not know that one of its own places is among them. */
  readonly hasEvicted?: boolean;
  /** Null for txns without a client. */
  author: Session | null;
}

/**
 * Applies one txn, and returns its reply and its changes.
 * @param time of its entry, in ms since the epoch
 * @param term of its entry: an expiry counts only in the term in which it was decided
 */
export function apply(tree: Tree, txn: Txn, time: number, term: number): TxnResult {
  tree.time = Math.max(tree.time, time);
  if (tree.ensemble.migration !== undefined && !isStep(tree.ensemble, txn)) return overtaken(tree);
  const session = "session" in txn ? tree.sessions.get(txn.session) : undefined;
  const applied = applyTo(tree, session, txn, time, term);
  applied.author = session ?? null;
  return applied;
}

function applyTo(
  tree: Tree,
  session: Session | undefined,
  txn: Txn,
  time: number,
  term: number,
): TxnResult {
  switch (txn.kind) {
    case "write":
      return applyWrite(tree, session, txn, time);
    case "open":
      return openSession(tree, txn, time);
    case "move":
      return moveSession(tree, txn, time);
    case "close":
      return endSession(tree, session, txn);
    case "expire":
      return expire(tree, session, txn, term);
    case "lapse":
      return lapse(tree, session, txn, time);
    case "evict":
      return evict(tree, session, txn);
    case "skip":
      return skip(tree, session, txn);
    case "reap":
      return reap(tree, txn);
    case "configure":
      return configure(tree, txn);
    case "hash":
      return repeated(tree);
    case "shed":
      tree.history.shed(txn.until);
      return repeated(tree);
  }
}

const none: readonly never[] = [];

function done(work: Work, result: WriteResult): TxnResult {
  assert(work.zxid === work.tree.zxid + 1, "zxids have no gap");
  const changes = work.finish();
  work.tree.zxid = work.zxid;
  return {
    outcome: "done",
    code: null,
    zxid: work.zxid,
    reply: writeDone(work.zxid, result),
    changes,
    left: work.left,
    hasEvicted: work.hasEvicted,
    author: null,
  };
}

function refused(tree: Tree, refusal: Refusal): TxnResult {
  return {
    outcome: "refused",
    code: refusal.code,
    zxid: tree.zxid,
    reply: writeRefused(tree.zxid, refusal),
    changes: none,
    author: null,
  };
}

function overtaken({ zxid }: Tree): TxnResult {
  return { outcome: "overtaken", code: null, zxid, reply: null, changes: none, author: null };
}

function isStep({ migration }: EnsembleTable, txn: Txn): boolean {
  return (
    txn.kind === "configure" &&
    txn.config === undefined &&
    (txn.table.migration?.to !== migration?.to || txn.table.migration?.ticket !== migration?.ticket)
  );
}

function expired(tree: Tree): TxnResult {
  return refused(tree, refuse("SESSION_EXPIRED", "the session is expired or unknown"));
}

/** The state's time can't decide the validity of identities, because it may be ahead. */
function judgedAt(txn: { readonly wall?: number }, stamp: number): number {
  return Math.max(txn.wall ?? 0, stamp);
}

function applyWrite(
  tree: Tree,
  session: Session | undefined,
  txn: WriteTxn,
  time: number,
): TxnResult {
  if (session === undefined || session.isRevoked) return expired(tree);
  if (session.generation !== txn.generation)
    return refused(tree, refuse("SESSION_MOVED", "the session has a newer connection"));
  const kept = session.reply(txn.id);
  if (kept !== undefined) {
    if (!isSameRequest(kept.print, txn))
      return refused(tree, refuse("BAD_ARGUMENTS", "the id belongs to another request"));
    return {
      outcome: "repeated",
      code: null,
      zxid: tree.zxid,
      reply: kept.reply,
      changes: none,
      author: null,
    };
  }
  if (txn.id <= session.lastId) {
    return refused(
      tree,
      refuse(
        "OUTCOME_UNKNOWN",
        "the reply to this id is no longer kept; the request is not executed",
      ),
    );
  }
  if (txn.after !== session.lastId) return overtaken(tree);
  tree.keepSession(session);
  session.acknowledge(txn.ack);
  const applied = execute(tree, txn, session, judgedAt(txn, time));
  if (applied.reply === null) return applied;
  session.remember({ id: txn.id, print: txn.print, reply: applied.reply });
  return applied;
}

function execute(tree: Tree, txn: WriteTxn, session: Session, at: number): TxnResult {
  const { write } = txn;
  const caller: Caller = { identities: identitiesIn(txn, session, at), address: txn.address };
  for (const guard of txn.guards) {
    const znode = tree.find(guard.path);
    const isHidden = !isShown(tree, guard.path, caller, txn.isWorldAdmin === true);
    if (isHidden || (znode !== undefined && !mayDo(znode.acl, "read", caller))) {
      return refused(tree, refuse("NO_AUTH", "a guard needs the permission to read", guard.path));
    }
    if (znode?.czxid !== guard.czxid)
      return refused(tree, refuse("GUARD_FAILED", "the guarding znode is gone", guard.path));
  }
  const work = new Work(tree, txn.format, txn.budget ?? null, txn.isWorldAdmin === true);
  work.schemas = txn.schemas ?? null;
  work.guards = txn.guards;
  const result = opOf(write).apply(work, write, { txn, caller, session, at });
  if (isRefusal(result)) {
    if (work.isUnchecked) return overtaken(tree);
    if (result.code === "NODE_EXISTS" && !isOfReservation(txn)) keepFolder(tree, result);
    return refused(tree, result);
  }
  const applied = done(work, result);
  recordHistory(work, txn, caller);
  if (work.left !== undefined)
    for (const place of work.left)
      if (place.znode.kind.owner !== session.id) tree.brokenLocks.note(place);
  return applied;
}

/** Its client wants the path for itself, so a kept folder would look taken for ever. */
function isOfReservation({ write, format }: WriteTxn): boolean {
  return (
    (format ?? txnFormat.first) >= txnFormat.lockKinds && opOf(write).named(write).some(hasTtl)
  );
}

/** A client whose create has found a transient folder relies on it, as if it had created it. */
function keepFolder(tree: Tree, { path }: Refusal): void {
  const found = tree.sweptFolders === null || path === undefined ? undefined : tree.find(path);
  if (found !== undefined) tree.persist(found);
}

function identitiesIn(
  { certificate }: WriteTxn,
  session: Session,
  at: number,
): Caller["identities"] {
  const held = session.held.at(at);
  return certificate === undefined ? held.all : held.renewedBy([], [certificate]).at(at).all;
}

/** Success without a new zxid. */
function repeated(tree: Tree): TxnResult {
  return {
    outcome: "repeated",
    code: null,
    zxid: tree.zxid,
    reply: writeDone(tree.zxid, {}),
    changes: none,
    author: null,
  };
}

function openSession(tree: Tree, txn: OpenTxn, time: number): TxnResult {
  const {
    session: id,
    secretHash,
    timeoutMs,
    identities,
    connection,
    format = txnFormat.first,
  } = txn;
  const known = tree.sessions.get(id);
  if (known !== undefined) return known.connection === connection ? repeated(tree) : expired(tree);
  const nothing = { held: noIdentities, subject: null };
  const held =
    format < txnFormat.stricterChecks
      ? new Identities(identities)
      : identified(tree, nothing, txn, format, judgedAt(txn, time));
  if ("code" in held) return refused(tree, held);
  const full = sessionsRefusal(tree, null, held, txn.sessionsMax);
  if (full !== null) return refused(tree, full);
  const work = new Work(tree);
  const born = { id, secretHash, timeoutMs, held };
  tree.addSession(new Session({ ...born, identitiesZxid: work.zxid, connection }));
  return done(work, {});
}

function moveSession(tree: Tree, txn: OpenTxn, time: number): TxnResult {
  const session = tree.sessions.get(txn.session);
  if (session === undefined || session.secretHash !== txn.secretHash || session.isRevoked)
    return expired(tree);
  if (txn.connection !== "" && session.connection === txn.connection) return repeated(tree);
  const at = judgedAt(txn, time);
  const kept = { held: session.held.at(at), subject: session.subject };
  const held = identified(tree, kept, txn, txn.format ?? txnFormat.first, at);
  if ("code" in held) return refused(tree, held);
  const full = sessionsRefusal(tree, session.subject, held, txn.sessionsMax);
  if (full !== null) return refused(tree, full);
  const work = new Work(tree);
  tree.keepSession(session);
  session.generation++;
  session.connection = txn.connection;
  session.timeoutMs = txn.timeoutMs;
  tree.identify(session, held, work.zxid);
  if (txn.format === txnFormat.reloads) removeFormerPlaces(work, session);
  return done(work, {});
}

function endSession(tree: Tree, session: Session | undefined, txn: EndTxn | ExpireTxn): TxnResult {
  if (session === undefined) return expired(tree);
  if (session.generation !== txn.generation)
    return refused(tree, refuse("SESSION_MOVED", "the session has a newer connection"));
  const work = new Work(tree);
  removeSession(work, session, txn.format ?? txnFormat.first);
  return done(work, {});
}

function lapse(tree: Tree, session: Session | undefined, txn: LapseTxn, time: number): TxnResult {
  if (session === undefined) return expired(tree);
  const held = session.held.at(judgedAt(txn, time));
  if (held === session.held)
    return refused(tree, refuse("BAD_VERSION", "no identity of this session has expired"));
  const work = new Work(tree);
  tree.keepSession(session);
  tree.identify(session, held, work.zxid);
  return done(work, {});
}

function evict(tree: Tree, session: Session | undefined, txn: EvictTxn): TxnResult {
  if (session?.isRevoked !== true) return expired(tree);
  const work = new Work(tree);
  removeSession(work, session, txn.format);
  return done(work, {});
}

/** A write after the coordinator's decision proves that the client is alive. */
function expire(tree: Tree, session: Session | undefined, txn: ExpireTxn, term: number): TxnResult {
  const isDated = txn.term !== undefined;
  const isOutdated =
    isDated && session !== undefined && (session.lastId !== txn.lastId || term !== txn.term);
  return isOutdated
    ? refused(
        tree,
        refuse("SESSION_MOVED", "the session has been active since the expiry was decided"),
      )
    : endSession(tree, session, txn);
}

function skip(tree: Tree, session: Session | undefined, txn: SkipTxn): TxnResult {
  if (session === undefined) return expired(tree);
  if (session.generation !== txn.generation)
    return refused(tree, refuse("SESSION_MOVED", "the session has a newer connection"));
  const znode = tree.find(txn.path);
  if (znode?.czxid !== txn.czxid || znode.kind.owner !== session.id)
    return refused(tree, refuse("NO_NODE", "there is nothing to skip", txn.path));
  const work = new Work(tree);
  work.remove(txn.path, znode);
  return done(work, {});
}

/** Milliseconds for which a container that never had a child is kept. */
export const unusedContainerMs = 300_000;

export function isReapable(
  znode: Pick<Znode, "numChildren" | "creations" | "kind" | "ctime" | "mtime">,
  time: number,
): boolean {
  if (znode.numChildren > 0) return false;
  const { isContainer, ttl } = znode.kind;
  if (isContainer || znode.kind === room)
    return znode.creations > 0 || time - znode.ctime > unusedContainerMs;
  return ttl > 0 && time - znode.mtime > ttl;
}

function reap(tree: Tree, txn: ReapTxn): TxnResult {
  const znode = tree.find(txn.path);
  if (
    znode?.czxid !== txn.czxid ||
    !isReapable(znode, tree.time) ||
    isKeptRoom(tree, znode, txn.format ?? txnFormat.first)
  ) {
    return refused(tree, refuse("NO_NODE", "there is nothing to reap", txn.path));
  }
  const work = new Work(tree);
  work.remove(txn.path, znode);
  return done(work, {});
}

function configure(tree: Tree, txn: ConfigureTxn): TxnResult {
  if (txn.config !== undefined) return configureAlone(tree, txn.config, txn.limits);
  const { table, limits } = txn;
  const isSame = JSON.stringify([table, limits]) === JSON.stringify([tree.ensemble, tree.limits]);
  const raise = txn.format === txnFormat.replacements ? 1 : 0;
  if (isSame || table.version !== Math.max(1, tree.ensemble.version) + raise)
    return refused(tree, refuse("BAD_VERSION", "the configuration has changed"));
  if (txn.format === txnFormat.migrations) {
    tree.ensemble = table;
    return repeated(tree);
  }
  const work = new Work(tree);
  if (txn.rootAcl !== undefined && tree.ensemble.version === 0)
    work.setAcl("/", tree.root, tree.acls.of(txn.rootAcl, null));
  tree.limits = limits;
  tree.ensemble = table;
  showConfig(work);
  return done(work, {});
}

/** For the logs of builds that had no table of members. */
function configureAlone(tree: Tree, config: string, limits: ConfigureTxn["limits"]): TxnResult {
  const work = new Work(tree);
  tree.limits = limits;
  work.setValue(configPath, tree.find(configPath)!, madeValue(config, config.length, false));
  return done(work, {});
}
