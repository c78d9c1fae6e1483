/**
 * The whole replicated state, and the methods that change it. Whether a change is allowed is
 * decided in `operations`.
 *
 * Invariants:
 * - `zxid` counts the txns that have succeeded, and `time` never goes back.
 * - `index` is part of the state, so a snapshot and its place in the log always match.
 * - Before a znode or session changes, open readers can copy it.
 * - Within `atomically`, each change adds its inverse to a journal.
 */

import {
  isWithin,
  nameOf,
  parentOf,
  quotaRoot,
  rulesPath,
  type TextKeeper,
  type Value,
} from "@copse/protocol";
import { assert, besideHeap, heapTexts, rolloutRoot } from "@copse/protocol/internal";
import { type Acl, open } from "./access/acl.ts";
import { AclTable } from "./access/acl-table.ts";
import type { Identities } from "./access/identities.ts";
import { Revocations } from "./access/revocations.ts";
import { Rules } from "./access/rules.ts";
import { documentOf } from "./access/rules-document.ts";
import { Creators } from "./creators.ts";
import { type EnsembleTable, noEnsemble } from "./ensemble.ts";
import { type TxnFormat, txnFormat } from "./formats.ts";
import { HistoryStore } from "./history/history-store.ts";
import { JobIndex } from "./job-index.ts";
import { QuotaTable } from "./operations/quota.ts";
import { Queues } from "./queues.ts";
import { AsideBudget, copier, MomentView, TreeReader } from "./reader.ts";
import type { RecentSet } from "./recent-set.ts";
import { type Session, type SessionTable, sessionTable } from "./session-table.ts";
import { BrokenLocks } from "./transient.ts";
import { TtlIndex } from "./ttl-index.ts";
import {
  addBytes,
  bareZnode,
  countAbove,
  nextVersion,
  type ParentState,
  pathOf,
  persistent,
  room,
  takeApart,
  transient,
  type Znode,
} from "./znode.ts";

/** Replicated, because they affect results. */
export interface TreeLimits {
  readonly ephemerals: number;
  readonly recursiveDeletes: number;
  readonly identities?: number;
}

const [reservedName, rulesName] = rulesPath.slice(1).split("/") as [string, string];
const rolloutName = nameOf(rolloutRoot);

/** The bit of the permission to read in `Acl.world`. */
const readBit = 1;

const asideBytesMax = 67_108_864;

const replaced = [
  "root",
  "zxid",
  "index",
  "time",
  "limits",
  "ensemble",
  "sessions",
  "restricted",
  "reapable",
  "ttls",
  "transientFolders",
  "rooms",
  "brokenLocks",
  "sweptFolders",
  "appliedTxns",
  "queues",
  "jobs",
  "rollouts",
  "acls",
  "revocations",
  "creators",
  "history",
] as const;

export class Tree {
  root: Znode;
  zxid = 0;
  /** Of the last applied log entry. */
  index = 0;
  /** Of the last txn, in ms since the epoch. */
  time = 0;
  limits: TreeLimits = { ephemerals: 100_000, recursiveDeletes: 100_000 };
  ensemble: EnsembleTable = noEnsemble;
  sessions: SessionTable = sessionTable();
  /** The number of znodes that not all callers may read. */
  restricted = 0;
  /** The containers and rooms. */
  reapable: Set<Znode> = new Set();
  ttls: TtlIndex = new TtlIndex();
  transientFolders = 0;
  rooms = 0;
  brokenLocks: BrokenLocks = new BrokenLocks();
  /**
   * Null until the first lock in the format `recentSets`. From then on, every reader of the log
   * knows that format, so txns of any format may use it.
   */
  sweptFolders: RecentSet<string> | null = null;
  appliedTxns: RecentSet<number> | null = null;
  queues: Queues = new Queues();
  jobs: JobIndex = new JobIndex();
  /** The znode at `rolloutRoot`, which every txn needs. */
  rollouts: Znode | null = null;
  acls: AclTable = new AclTable();
  readonly quotas: QuotaTable = new QuotaTable(this);
  revocations: Revocations = new Revocations();
  creators: Creators = new Creators();
  history: HistoryStore = new HistoryStore();
  #rules: Rules | null = null;
  #subjects: Map<string, number> = new Map();
  #journal: (() => void)[] | null = null;
  #views: Set<MomentView> = new Set();
  #asides: AsideBudget = new AsideBudget(asideBytesMax);
  readonly #sessionReaders: Set<(session: Session) => void> = new Set();

  /** Not part of the state: it decides only where long values are in memory. */
  readonly texts: TextKeeper;

  constructor(texts: TextKeeper = heapTexts) {
    this.texts = texts;
    this.root = bareZnode("", null);
    const reserved = bareZnode("copse", this.root);
    for (const znode of [reserved, bareZnode("config", reserved)]) this.place(znode);
  }

  /** `other` must not be used after this. Open readers keep the old state. */
  adopt(other: Tree): void {
    for (const field of replaced) Object.assign(this, { [field]: other[field] });
    this.#rules = other.rules;
    this.#subjects = other.#subjects;
    this.quotas.forget();
    this.#views = new Set();
    this.#asides = new AsideBudget(asideBytesMax);
    this.#sessionReaders.clear();
  }

  /**
   * Drops the state to free its memory, although caches may still have some of its znodes. Open
   * readers keep it whole.
   */
  clear(): void {
    if (this.#views.size === 0) takeApart(this.root);
    this.adopt(new Tree(this.texts));
  }

  get rules(): Rules | null {
    return this.#rules;
  }

  /** Of the newest change of the rules, or later. */
  get rulesZxid(): number {
    return this.find(rulesPath)?.mzxid ?? this.find(parentOf(rulesPath))!.pzxid;
  }

  get hides(): boolean {
    return this.restricted > 0 || this.#rules !== null;
  }

  find(path: string): Znode | undefined {
    let znode: Znode | undefined = this.root;
    if (path.length === 1) return znode;
    for (let from = 1; znode !== undefined;) {
      const slash = path.indexOf("/", from);
      if (slash < 0) return znode.child(path.slice(from));
      znode = znode.child(path.slice(from, slash));
      from = slash + 1;
    }
    return undefined;
  }

  findNearest(path: string): { readonly znode: Znode; readonly missing: readonly string[] } {
    const found = this.find(path);
    if (found !== undefined) return { znode: found, missing: [] };
    let znode = this.root;
    const names = path.slice(1).split("/");
    for (let depth = 0; ; depth++) {
      const child = znode.child(names[depth]!);
      if (child === undefined) return { znode, missing: names.slice(depth) };
      znode = child;
    }
  }

  /**
   * True if all members that have ever connected read this format. Builds that announce none read
   * the one with quotas.
   */
  isReadBy(format: TxnFormat): boolean {
    return this.ensemble.members.every(
      ({ directory, reads = txnFormat.quotas }) => directory === null || reads >= format,
    );
  }

  plant(root: Znode): void {
    this.root = root;
    this.quotas.forget();
    this.restricted = 0;
    this.#rules = null;
    this.rollouts = null;
    this.acls = new AclTable();
    this.creators = new Creators();
    this.reapable.clear();
    this.ttls = new TtlIndex();
    this.transientFolders = 0;
    this.rooms = 0;
    this.queues = new Queues();
    this.#count(root, 1);
  }

  /** Does not change stats. */
  place(znode: Znode): void {
    const parent = znode.parent!;
    const { children } = parent.becomeParent();
    children.insert(znode.name, znode);
    countAbove(znode, 1);
    this.#count(znode, 1);
    if (parent.parent !== this.root || parent.name !== reservedName) return;
    if (znode.name === rulesName) this.#noteRules(znode.value);
    else if (znode.name === rolloutName) this.rollouts = znode;
  }

  attach(znode: Znode, path: string, zxid: number): void {
    const parent = znode.parent!;
    assert(parent.kind.owner === null, "an ephemeral has no children");
    if (this.#views.size > 0) for (const view of this.#views) view.noteCreation(path);
    this.#touchChildren(parent, path, zxid, 1);
    const parentState = parent.becomeParent();
    parentState.creations++;
    this.#link(znode, path);
    this.#journal?.push(this.#undoOfLink(znode, path));
    this.#noteQuota(path, znode.value);
  }

  #undoOfLink(znode: Znode, path: string): () => void {
    return () => this.#unlink(znode, path);
  }

  #noteRules(value: Value | null): void {
    const document = documentOf(value);
    this.#rules = document === null || typeof document === "string" ? null : new Rules(document);
  }

  detach(znode: Znode, path: string, zxid: number): void {
    assert(znode.numChildren === 0, "a znode is deleted after its children");
    this.#keep(path, znode);
    this.#touchChildren(znode.parent!, path, zxid, -1);
    this.#unlink(znode, path);
    this.#journal?.push(() => this.#link(znode, path));
    this.#noteQuota(path, null);
  }

  setValue(znode: Znode, path: string, value: Value | null, zxid: number): void {
    this.#keep(path, znode);
    if (this.#journal !== null) this.#journal.push(undoOfValue(znode, this));
    addBytes(znode, (value?.bytes ?? 0) - znode.dataLength);
    znode.value = besideHeap(value, this.texts);
    znode.mzxid = zxid;
    znode.mtime = this.time;
    znode.version = nextVersion(znode.version);
    this.ttls.update(znode);
    this.jobs.update(znode);
    this.#noteQuota(path, value);
    if (path === rulesPath) this.#noteRules(value);
  }

  setAcl(znode: Znode, path: string, acl: Acl): void {
    this.#keep(path, znode);
    const { acl: old, aversion } = znode;
    this.#journal?.push(() => {
      this.#countAcl(znode, -1);
      Object.assign(znode, { acl: old, aversion });
      this.#countAcl(znode, 1);
      this.jobs.update(znode);
    });
    this.#countAcl(znode, -1);
    znode.acl = acl;
    this.#countAcl(znode, 1);
    znode.aversion = nextVersion(aversion);
    this.jobs.update(znode);
  }

  /** Makes a transient folder persistent, with its transient ancestors. */
  persist(folder: Znode): void {
    for (let znode = folder; znode.kind === transient; znode = znode.parent!) {
      const changed = znode;
      this.#keep(pathOf(changed), changed);
      changed.kind = persistent;
      this.transientFolders--;
      this.#journal?.push(() => {
        changed.kind = transient;
        this.transientFolders++;
      });
    }
  }

  /** Lets the next sequential child of `parent` have this number. */
  raiseCounter(parent: Znode, number: number): void {
    this.#keep(pathOf(parent), parent);
    const parentState = parent.becomeParent();
    this.#journal?.push(undoOfCounts(parentState));
    parentState.creations = number;
  }

  get isAtomic(): boolean {
    return this.#journal !== null;
  }

  /** If `work` returns false, undoes its changes. */
  atomically(work: () => boolean): void {
    assert(this.#journal === null, "a txn has one journal");
    const journal: (() => void)[] = [];
    this.#journal = journal;
    const isDone = work();
    this.#journal = null;
    if (!isDone) for (const undo of journal.reverse()) undo();
  }

  /**
   * The caller must close the reader.
   * @param levels 0 for only the znode, 1 with its children
   * @param asideMax maximum number of copies
   */
  read(path: string, levels: number, asideMax: number): TreeReader {
    // A snapshot must be exact, and a refused create can persist a folder without a new zxid.
    const isExact = asideMax === Number.POSITIVE_INFINITY;
    let view = [...this.#views].find((one) => {
      const isSame =
        one.zxid === this.zxid &&
        (!isExact || one.index === this.index) &&
        one.path === path &&
        one.levels === levels &&
        one.asideMax === asideMax;
      return isSame && !one.isOverrun;
    });
    if (view === undefined) {
      view = new MomentView(
        this,
        path,
        levels,
        asideMax,
        asideMax === Number.POSITIVE_INFINITY ? null : this.#asides,
      );
      this.#views.add(view);
    }
    const opened = view;
    const views = this.#views;
    return new TreeReader(opened, () => views.delete(opened));
  }

  get views(): number {
    return this.#views.size;
  }

  get asideBytes(): number {
    return this.#asides.bytes;
  }

  /** Calls `keep` before a session changes or is removed. */
  watchSessions(keep: (session: Session) => void): () => void {
    this.#sessionReaders.add(keep);
    return () => this.#sessionReaders.delete(keep);
  }

  addSession(session: Session): void {
    this.sessions.set(session.id, session);
    this.#countSubject(session.subject, 1);
  }

  deleteSession(session: Session): void {
    this.keepSession(session);
    this.sessions.delete(session.id);
    this.#countSubject(session.subject, -1);
  }

  identify(session: Session, held: Identities, zxid: number): void {
    const { subject } = session;
    session.identify(held, zxid);
    if (session.subject !== subject) this.#countSubject(session.subject, 1);
  }

  sessionsOf(subject: string): number {
    return this.#subjects.get(subject) ?? 0;
  }

  #countSubject(subject: string | null, delta: 1 | -1): void {
    if (subject === null) return;
    const count = this.sessionsOf(subject) + delta;
    if (count === 0) this.#subjects.delete(subject);
    else this.#subjects.set(subject, count);
  }

  keepSession(session: Session): void {
    if (this.#sessionReaders.size > 0) for (const keep of this.#sessionReaders) keep(session);
  }

  #noteQuota(path: string, value: Value | null): void {
    if (!isWithin(path, quotaRoot)) return;
    const undo = this.quotas.note(path, value);
    this.#journal?.push(undo);
  }

  #keep(path: string, znode: Znode): void {
    if (this.#views.size === 0) return;
    const copy = copier(znode);
    for (const view of this.#views) view.keep(path, znode, copy);
  }

  #touchChildren(parent: Znode, childPath: string, zxid: number, delta: 1 | -1): void {
    if (this.#views.size > 0) this.#keep(parentOf(childPath), parent);
    const parentState = parent.becomeParent();
    this.#journal?.push(undoOfCounts(parentState));
    parentState.pzxid = zxid;
    parentState.cversion = nextVersion(parentState.cversion);
    parentState.size += delta;
  }

  #link(znode: Znode, path: string): void {
    this.place(znode);
    if (znode.kind.owner !== null) this.noteEphemeral(znode, path, this.time);
  }

  /** @param time null while a snapshot is loaded */
  noteEphemeral(znode: Znode, path: string, time: number | null): void {
    this.sessions.get(znode.kind.owner!)?.ephemerals.insert(path, path);
    this.queues.add(path, znode, time);
  }

  #unlink(znode: Znode, path: string): void {
    znode.parent!.parentState!.children.delete(nameOf(path));
    countAbove(znode, -1);
    this.#count(znode, -1);
    if (path === rulesPath) this.#noteRules(null);
    if (znode === this.rollouts) this.rollouts = null;
    const { owner } = znode.kind;
    if (owner === null) return;
    this.sessions.get(owner)?.ephemerals.delete(path);
    this.queues.remove(znode, this.time);
  }

  #count(znode: Znode, delta: 1 | -1): void {
    this.#countAcl(znode, delta);
    this.queues.count(znode, delta);
    this.jobs.update(znode);
    const { creator, kind } = znode;
    if (creator !== null)
      this.creators.count(creator, delta, znode.dataLength, kind.owner !== null);
    this.ttls.update(znode);
    if (znode.parent !== null) this.ttls.update(znode.parent);
    if (kind === room) this.rooms += delta;
    else if (!kind.isContainer) return;
    if (kind === transient) this.transientFolders += delta;
    else if (delta > 0) this.reapable.add(znode);
    else this.reapable.delete(znode);
  }

  #countAcl({ acl }: Znode, delta: 1 | -1): void {
    if (acl === open) return;
    this.acls.count(acl, delta);
    if ((acl.world & readBit) === 0) this.restricted += delta;
  }
}

/** A closure inside a method would allocate on every call. */
function undoOfCounts(parentState: ParentState): () => void {
  const { pzxid, cversion, size, creations } = parentState;
  return () => Object.assign(parentState, { pzxid, cversion, size, creations });
}

function undoOfValue(znode: Znode, { jobs, ttls }: Tree): () => void {
  const { value, mzxid, mtime, version } = znode;
  return () => {
    addBytes(znode, (value?.bytes ?? 0) - znode.dataLength);
    Object.assign(znode, { value, mzxid, mtime, version });
    jobs.update(znode);
    ttls.update(znode);
  };
}
