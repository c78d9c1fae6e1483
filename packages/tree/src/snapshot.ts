/**
 * Writes the state as lines of JSON in pieces, and loads it: a head, sessions, znodes with parents
 * first, then the history.
 *
 * Invariants:
 * - The writer shows the state at the time it was opened, even if it changes between the pieces.
 * - Equal states give equal lines on every member, because the digest is computed from them.
 * - A snapshot has the oldest format that can hold its state. The loader throws on any other.
 */

import {
  type AclItem,
  type ByteWriter,
  type Identity,
  keptReply,
  madeValue,
  nameOf,
  type Piece,
  quotaRoot,
  rulesPath,
  type TextKeeper,
} from "@copse/protocol";
import { besideHeap, heapTexts } from "@copse/protocol/internal";
import { type Acl, open } from "./access/acl.ts";
import { Identities, type Proof } from "./access/identities.ts";
import type { KeptRevocation } from "./access/revocations.ts";
import { hasSaslRules } from "./access/rules-document.ts";
import type { Creator } from "./creators.ts";
import { type EnsembleTable, noEnsemble } from "./ensemble.ts";
import { txnFormat } from "./formats.ts";
import { appliedTxnsOf } from "./history/applied.ts";
import { HistoryLoader, HistoryWriter } from "./history/history-lines.ts";
import { notesRoot } from "./note-znodes.ts";
import type { TreeReader } from "./reader.ts";
import type { StoredRecentSet } from "./recent-set.ts";
import { type KeptReply, Session } from "./session-table.ts";
import { type BrokenLock, BrokenLocks, sweptFoldersOf } from "./transient.ts";
import { Tree, type TreeLimits } from "./tree.ts";
import { kindOf, room, transient, Znode } from "./znode.ts";
import { column, type ZnodeLine, ZnodeLines } from "./znode-line.ts";

/** The formats of snapshots, by what each one added. */
const snapshotFormat = {
  first: 1,
  quotas: 2,
  /** Each ACL is written once. */
  sharedAcls: 3,
  /** Identities that expire, revocations, rules. */
  identities: 4,
  largePrints: 5,
  history: 6,
  schemas: 7,
  transientFolders: 8,
  /** Swept folders, and the txns of `apply`. */
  recentSets: 9,
  /** Notes are ordinary lines, which a build without them would load and then never delete. */
  jobNotes: 10,
  /** A build without the scheme `sasl` can't compile rules that name it. */
  saslRules: 11,
  /** Of the same release: a build without rooms would refuse their reaps. */
  rooms: 11,
  /** Jobs wait for their groups, which a build without groups would run side by side. */
  jobGroups: 12,
  /** Groups take turns, so a build without turns would choose other jobs. */
  turns: 13,
} as const;

const snapshotFormats = [snapshotFormat.first, Math.max(...Object.values(snapshotFormat))] as const;

export function snapshotFormatOf(tree: Tree): number {
  const { history, ensemble, acls } = tree;
  if (tree.jobs.usesTurns) return snapshotFormat.turns;
  if (tree.jobs.usesGroups) return snapshotFormat.jobGroups;
  if (tree.rooms > 0) return snapshotFormat.rooms;
  if (hasSaslRules(tree.find(rulesPath)?.value ?? null)) return snapshotFormat.saslRules;
  if (declaresJobNotes(tree)) return snapshotFormat.jobNotes;
  if (tree.sweptFolders !== null || tree.appliedTxns !== null) return snapshotFormat.recentSets;
  if (tree.transientFolders + tree.brokenLocks.size > 0) return snapshotFormat.transientFolders;
  if (history.isOn) return history.hasSchemas ? snapshotFormat.schemas : snapshotFormat.history;
  if (hasLargePrints(tree)) return snapshotFormat.largePrints;
  const isFounded = ensemble.members.length > 0;
  if (isFounded && tree.isReadBy(txnFormat.identities)) return snapshotFormat.identities;
  if (acls.hasDefaults || (isFounded && tree.isReadBy(txnFormat.stricterChecks)))
    return snapshotFormat.sharedAcls;
  return tree.find(quotaRoot) === undefined ? snapshotFormat.first : snapshotFormat.quotas;
}

/**
 * 0.7 has notes, but not their snapshot format. While a member may run it, that member must be able
 * to load this snapshot, and to compute the same digest.
 */
function declaresJobNotes(tree: Tree): boolean {
  const hasNotes = (tree.find(notesRoot)?.numChildren ?? 0) > 0;
  return hasNotes && tree.isReadBy(txnFormat.notesInSnapshots);
}

function hasLargePrints(tree: Tree): boolean {
  for (const { replies } of tree.sessions.values())
    if (replies.some(({ print }) => print < 0)) return true;
  return false;
}

interface StateHead {
  readonly format: number;
  readonly zxid: number;
  readonly index: number;
  readonly time: number;
  readonly limits: TreeLimits;
  readonly ensemble?: EnsembleTable;
  readonly revocations?: readonly KeptRevocation[];
  readonly forgottenIndex?: number;
  readonly brokenLocks?: readonly BrokenLock[];
  readonly sweptFolders?: StoredRecentSet<string>;
  readonly appliedTxns?: StoredRecentSet<number>;
}

export class SnapshotWriter {
  readonly #head: string;
  readonly #reader: TreeReader;
  readonly #sessions: Session[];
  readonly #aside: Map<string, string> = new Map();
  readonly #stopWatching: () => void;
  readonly #acls: AclLines;
  readonly #writer: ByteWriter;
  readonly #znodes: ZnodeLines;
  readonly #creators: Map<Creator, number> = new Map();
  readonly #history: HistoryWriter | null;
  readonly #historyAcls: string[] = [];
  #isHeadWritten = false;

  /** @param asideMax number of znodes that may change before they are written */
  constructor(tree: Tree, asideMax: number = Number.POSITIVE_INFINITY) {
    const { zxid, index, time, limits, ensemble } = tree;
    this.#writer = tree.texts.writer();
    this.#znodes = new ZnodeLines(this.#writer);
    const revocations = tree.revocations.all();
    const common = { format: snapshotFormatOf(tree), zxid, index, time, limits, ensemble };
    const { forgottenIndex } = tree.history;
    const head: StateHead = {
      ...common,
      ...(revocations.length === 0 ? {} : { revocations }),
      ...(forgottenIndex === 0 ? {} : { forgottenIndex }),
      ...(tree.brokenLocks.size === 0 ? {} : { brokenLocks: tree.brokenLocks.all() }),
      ...(tree.sweptFolders && { sweptFolders: tree.sweptFolders.stored }),
      ...(tree.appliedTxns && { appliedTxns: tree.appliedTxns.stored }),
    };
    this.#acls = new AclLines(head.format, tree.isReadBy(txnFormat.equalAcls));
    this.#head = JSON.stringify(head);
    const refer = (acl: Acl): string | number =>
      this.#acls.refer(acl, (line) => this.#historyAcls.push(line));
    this.#history = tree.history.isOn ? new HistoryWriter(tree.history, refer) : null;
    this.#reader = tree.read("/", Number.POSITIVE_INFINITY, asideMax);
    this.#sessions = [...tree.sessions.values()].sort((a, b) => (a.id < b.id ? 1 : -1));
    const ahead = new Set(this.#sessions.map(({ id }) => id));
    this.#stopWatching = tree.watchSessions((session) => {
      if (ahead.has(session.id) && !this.#aside.has(session.id))
        this.#aside.set(session.id, encodeSession(session));
    });
  }

  piece(bytesMax: number): string | null {
    return this.keptPiece(bytesMax)?.toString() ?? null;
  }

  /** Returns about `bytesMax` after `head`, or null at the end. */
  keptPiece(bytesMax: number, head = ""): Piece | null {
    return this.writePiece(bytesMax, head)?.end() ?? null;
  }

  /** Like `keptPiece`, but returns the writer that holds the piece. The caller empties it. */
  writePiece(bytesMax: number, head: string): ByteWriter | null {
    const writer = this.#writer;
    const begin = (): ByteWriter => writer.text(writer.length === 0 ? head : "\n");
    const add = (line: Piece): void => void begin().piece(line);
    if (!this.#isHeadWritten) {
      this.#isHeadWritten = true;
      add(this.#head);
    }
    while (writer.length < bytesMax && this.#sessions.length > 0) {
      const session = this.#sessions.pop()!;
      add(this.#aside.get(session.id) ?? encodeSession(session));
      this.#aside.delete(session.id);
    }
    if (writer.length < bytesMax) {
      for (const { path, znode } of this.#reader.rest()) {
        const acl = this.#acls.refer(znode.acl, add);
        const creator = this.#creatorOf(znode, add);
        begin();
        this.#znodes.write(path, znode, acl, creator);
        if (writer.length >= bytesMax) break;
      }
    }
    while (writer.length < bytesMax && this.#history !== null) {
      const next = this.#history.next();
      for (const line of this.#historyAcls.splice(0)) add(line);
      if (next === null) break;
      add(next);
    }
    return writer.length === 0 ? null : writer;
  }

  #creatorOf({ creator }: Znode, add: (line: string) => void): number {
    if (creator === null) return 0;
    const known = this.#creators.get(creator);
    if (known !== undefined) return known;
    const number = this.#creators.size + 1;
    this.#creators.set(creator, number);
    add(JSON.stringify({ creator: number, key: creator.key }));
    return number;
  }

  close(): void {
    this.#stopWatching();
    this.#reader.close();
    this.#history?.close();
  }
}

function encodeSession(session: Session): string {
  const {
    id,
    secretHash,
    timeoutMs,
    generation,
    held,
    identitiesZxid,
    connection,
    lastId,
    subject,
    isRevoked,
  } = session;
  const proved = {
    ...(held.proofs.length === 0 ? {} : { proofs: held.proofs }),
    ...(subject === null ? {} : { subject }),
    ...(isRevoked ? { isRevoked } : {}),
  };
  const identities = held.plain;
  const replies: HeldReply[] = session.replies.map(({ reply, ...rest }) => ({
    ...rest,
    body: reply.text,
  }));
  return JSON.stringify({
    session: id,
    secretHash,
    timeoutMs,
    generation,
    identities,
    ...proved,
    identitiesZxid,
    connection,
    lastId,
    replies,
  });
}

/**
 * Writes each ACL before its first reference; 0 is the open one. Formats before `sharedAcls` have
 * the items instead.
 */
export class AclLines {
  readonly #isShared: boolean;
  readonly #joinsEqual: boolean;
  readonly #numbers: Map<Acl | string, number> = new Map();

  /** @param joinsEqual false for the digest of older builds, which number each object */
  constructor(format: number, joinsEqual = false) {
    this.#joinsEqual = joinsEqual;
    this.#isShared = format >= snapshotFormat.sharedAcls;
  }

  refer(acl: Acl, add: (line: string) => void): string | number {
    if (acl === open) return 0;
    if (!this.#isShared) return JSON.stringify(acl.items);
    const key = this.#joinsEqual ? acl.key : acl;
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    const number = this.#numbers.size + 1;
    this.#numbers.set(key, number);
    add(
      JSON.stringify({
        acl: number,
        items: acl.items,
        ...(acl.defaultItems === null ? {} : { default: acl.defaultItems }),
      }),
    );
    return number;
  }
}

export interface AclLine {
  readonly acl: number;
  readonly items: readonly AclItem[];
  readonly default?: readonly AclItem[];
}

export class SnapshotLoader {
  readonly #tree: Tree;
  readonly #acls: Acl[] = [];
  readonly #creators: Creator[] = [];
  readonly #history: HistoryLoader;
  #isHeadRead = false;
  /** The znodes from the root to the last loaded one. */
  #spine: { readonly path: string; readonly znode: Znode }[] = [];

  constructor(texts: TextKeeper = heapTexts) {
    this.#tree = new Tree(texts);
    this.#history = new HistoryLoader(this.#tree, (acl) => this.#aclOf(acl));
  }

  get texts(): TextKeeper {
    return this.#tree.texts;
  }

  add(piece: string): void {
    for (const line of piece.split("\n")) {
      const parsed = JSON.parse(line) as unknown;
      if (!this.#isHeadRead) this.#readHead(parsed as StateHead);
      else if (Array.isArray(parsed)) this.#readZnode(parsed as ZnodeLine);
      else if (HistoryLoader.isLine(parsed as object)) this.#history.add(parsed as never);
      else if ("acl" in (parsed as object)) this.#readAcl(parsed as AclLine);
      else if ("creator" in (parsed as object))
        this.#readCreator(parsed as { creator: number; key: string });
      else this.#readSession(parsed as HeldSession);
    }
  }

  find(path: string): Znode | undefined {
    return this.#tree.find(path);
  }

  finish(): Tree {
    if (this.#spine.length === 0) throw new Error("a snapshot holds no root");
    this.#history.finish();
    return this.#tree;
  }

  #readHead(head: StateHead): void {
    const [oldest, newest] = snapshotFormats;
    if (head.format < oldest || head.format > newest) {
      const why = `a snapshot has format ${head.format}; this build reads formats ${oldest} to ${newest}`;
      // By this name, the log's recovery tells it from damage, and keeps the file.
      throw Object.assign(new Error(why), { name: "UnknownFormatError" });
    }
    this.#isHeadRead = true;
    this.#tree.jobs.usesGroups = head.format >= snapshotFormat.jobGroups;
    this.#tree.jobs.usesTurns = head.format >= snapshotFormat.turns;
    this.#tree.zxid = head.zxid;
    this.#tree.index = head.index;
    this.#tree.time = head.time;
    this.#tree.limits = head.limits;
    this.#tree.ensemble = head.ensemble ?? noEnsemble;
    this.#tree.history.forgottenIndex = head.forgottenIndex ?? 0;
    this.#tree.brokenLocks = new BrokenLocks(head.brokenLocks);
    if (head.sweptFolders) this.#tree.sweptFolders = sweptFoldersOf(head.sweptFolders);
    if (head.appliedTxns) this.#tree.appliedTxns = appliedTxnsOf(head.appliedTxns);
    for (const revocation of head.revocations ?? []) this.#tree.revocations.add(revocation);
  }

  #readAcl({ acl, items, default: defaultItems }: AclLine): void {
    this.#acls[acl] = this.#tree.acls.of(items, defaultItems ?? null);
  }

  #readCreator({ creator, key }: { creator: number; key: string }): void {
    this.#creators[creator] = this.#tree.creators.of(key);
  }

  #aclOf(held: AclItem[] | number): Acl {
    if (held === 0) return open;
    if (typeof held !== "number") return this.#tree.acls.of(held, null);
    const acl = this.#acls[held];
    if (acl === undefined) throw new Error("a snapshot holds a znode before its ACL");
    return acl;
  }

  #readSession(held: HeldSession): void {
    const proved = new Identities(held.identities, held.proofs);
    const session = new Session({
      ...held,
      id: held.session,
      held: proved,
      connection: held.connection ?? "",
    });
    session.restore({
      ...held,
      replies: held.replies.map(({ body, ...rest }) => ({ ...rest, reply: keptReply(body) })),
    });
    this.#tree.addSession(session);
  }

  /** Must not allocate temporary objects: it runs for each znode. */
  #readZnode(line: ZnodeLine): void {
    const path = line[column.path];
    const text = line[column.text];
    const owner = line[column.owner];
    const creator = line[column.creator];
    const container = line[column.isContainer];
    while (this.#spine.length > 0 && !isParent(this.#spine[this.#spine.length - 1]!.path, path))
      this.#spine.pop();
    const parent = this.#spine[this.#spine.length - 1]?.znode ?? null;
    if (parent === null && path !== "/")
      throw new Error("a snapshot holds a znode before its parent");
    const znode = new Znode({
      name: nameOf(path),
      parent,
      value: besideHeap(
        text === null ? null : madeValue(text, line[column.bytes], line[column.isBase64] === 1),
        this.#tree.texts,
      ),
      acl: this.#aclOf(line[column.acl]),
      zxid: line[column.czxid],
      time: line[column.ctime],
      kind:
        container === 2
          ? transient
          : container === 3
            ? room
            : kindOf(owner === 0 ? null : owner, line[column.ttl], container === 1),
      creator: creator === undefined ? null : (this.#creators[creator] ?? null),
    });
    znode.mzxid = line[column.mzxid];
    znode.mtime = line[column.mtime];
    znode.version = line[column.version];
    znode.aversion = line[column.aversion];
    // Only these fields show that there were children.
    if (
      line[column.pzxid] !== line[column.czxid] ||
      line[column.cversion] !== 0 ||
      line[column.creations] !== 0
    ) {
      const parentState = znode.becomeParent();
      parentState.pzxid = line[column.pzxid];
      parentState.cversion = line[column.cversion];
      parentState.creations = line[column.creations];
    }
    if (parent === null) this.#tree.plant(znode);
    else {
      parent.becomeParent().size++;
      this.#tree.place(znode);
      if (owner !== 0) this.#tree.noteEphemeral(znode, path, null);
    }
    this.#spine.push({ path, znode });
  }
}

interface HeldSession {
  readonly session: string;
  readonly secretHash: string;
  readonly timeoutMs: number;
  readonly generation: number;
  readonly identities: readonly Identity[];
  readonly proofs?: readonly Proof[];
  readonly subject?: string;
  readonly isRevoked?: boolean;
  readonly identitiesZxid: number;
  readonly connection?: string;
  readonly lastId: number;
  readonly replies: readonly HeldReply[];
}

type HeldReply = Omit<KeptReply, "reply"> & { readonly body: string };

function isParent(parent: string, path: string): boolean {
  return (
    path.lastIndexOf("/") === (parent === "/" ? 0 : parent.length) &&
    path.startsWith(parent) &&
    path !== parent
  );
}
