/**
 * Everything that differs between the ops that write: one row for each, and no field has a default.
 *
 * A row lists the single writes of its op. Cost, growth, schemas and budgets follow from that list,
 * so an op that changes znodes can't escape them.
 */

import {
  type AclItem,
  type Delete,
  demanded,
  isMasked,
  nameOf,
  type Permission,
  type Refusal,
  type SingleWrite,
  sequenceSuffix,
  type Write,
  type WriteResult,
} from "@copse/protocol";
import { type Caller, needsIdentitiesFormat } from "./access/acl.ts";
import { newerFormat, type TxnFormat, txnFormat } from "./formats.ts";
import { acquire, placeCreateOf } from "./operations/acquire.ts";
import { acquirePermit, acquiresOf } from "./operations/acquire-permit.ts";
import { setOf, startCanary, stepCanary, withdraw } from "./operations/canary.ts";
import { forget, forgetRuleRefusal } from "./operations/forget.ts";
import {
  delayJob,
  failJob,
  retryCreatesOf,
  retryJob,
  returnJob,
  startJob,
} from "./operations/job-failures.ts";
import {
  foreignLeaseRefusal,
  isLeasePath,
  jobCreateOf,
  jobsCheckOf,
  putJob,
  takeJob,
} from "./operations/jobs.ts";
import { operateAll } from "./operations/multi.ts";
import { operate } from "./operations/operation.ts";
import { raiseCounter } from "./operations/raise-counter.ts";
import { reconfigure } from "./operations/reconfigure.ts";
import { stepTime } from "./operations/step-time.ts";
import { tryUndo, undo, undoingWrites, undoRuleRefusal } from "./operations/undo.ts";
import type { Work } from "./operations/work.ts";
import { authenticate, endAnySession, logOut, revoke } from "./operations/write-identities.ts";
import { isRulesWrite, writeRules } from "./operations/write-rules.ts";
import { laneOfPlace } from "./queues.ts";
import { reservedKindAt } from "./reserved.ts";
import type { Session } from "./session-table.ts";
import type { Tree } from "./tree.ts";
import type { Authenticate, WriteTxn } from "./txn.ts";
import { transient } from "./znode.ts";

export type AnyWrite = Write | Authenticate | SingleWrite;

/** The author and the time of a write. */
export interface WriteOrigin {
  readonly txn: WriteTxn;
  readonly caller: Caller;
  readonly session: Session;
  /** The time by which identities are judged, in ms since the epoch. */
  readonly at: number;
}

export interface WriteOp<Of extends AnyWrite = AnyWrite> {
  /** Changes the state, or refuses and changes nothing. */
  apply(work: Work, write: Of, origin: WriteOrigin): WriteResult | Refusal;
  /** The single writes that the request spells out. */
  named(write: Of): readonly SingleWrite[];
  /** For an op that finds its single writes in the state, in place of naming them. */
  readonly found: WriteSearch<Of> | null;
  /** True if the znodes that it creates count for the budget of their creator. */
  readonly isBudgeted: boolean;
  /** All members must read this format before the write is proposed. */
  formatNeeded(write: Of): TxnFormat;
  /** The newest format that changed its checks. It is declared if all members read it. */
  formatWanted(write: Of): TxnFormat;
  /** True if the result depends on whether the caller is an admin. */
  asksForAdmin(write: Of): boolean;
  /** For the audit log: the permission that a refusal lacked. */
  readonly permission: Permission;
  /** For the audit log and the history: where the identity is found that was granted the write. */
  readonly grantedBy: "znodes" | "root" | "credential" | "nothing";
}

export interface WriteSearch<Of extends AnyWrite> {
  /** The answer of the rules, which is known without a search. */
  ruleRefusal(tree: Tree, write: Of, caller: Caller): Refusal | null;
  /** Returns none if the op would be refused. */
  writes(tree: Tree, write: Of, caller: Caller): readonly SingleWrite[];
}

const none: readonly never[] = [];
const noWrites = (): readonly never[] => none;

/** @param own what the op asks of every znode; a reserved one may ask for more */
function singleOp<Of extends SingleWrite>(
  own: Pick<
    WriteOp<Of>,
    "isBudgeted" | "formatNeeded" | "formatWanted" | "asksForAdmin" | "permission"
  >,
): WriteOp<Of> {
  return {
    ...own,
    apply: (work, write: SingleWrite, { caller, session }) =>
      work.format >= txnFormat.identities && write.op !== "check" && isRulesWrite(write)
        ? writeRules(work, write, caller, work.isWorldAdmin)
        : operate(work, write, caller, session.id),
    named: (write) => [write],
    found: null,
    formatNeeded: (write) =>
      newerFormat(
        own.formatNeeded(write),
        reservedKindAt(write.path)?.formatNeeded(write) ?? txnFormat.first,
      ),
    asksForAdmin: (write) =>
      own.asksForAdmin(write) || reservedKindAt(write.path)?.asksForAdmin(write) === true,
    grantedBy: "znodes",
  };
}

/** An op that changes no znode of a client. */
function stateOp<Of extends AnyWrite>(
  own: Pick<WriteOp<Of>, "apply" | "formatNeeded" | "grantedBy">,
): WriteOp<Of> {
  return {
    ...own,
    named: noWrites,
    found: null,
    isBudgeted: false,
    formatWanted: () => txnFormat.stricterChecks,
    asksForAdmin: () => own.grantedBy === "root",
    permission: "admin",
  };
}

function canaryOp<Of extends AnyWrite>(
  own: Pick<WriteOp<Of>, "apply" | "named" | "isBudgeted">,
): WriteOp<Of> {
  return {
    ...own,
    found: null,
    formatNeeded: () => txnFormat.canaries,
    formatWanted: () => txnFormat.canaries,
    asksForAdmin: () => false,
    permission: "write",
    grantedBy: "znodes",
  };
}

function queueOp<Of extends AnyWrite>(own: Pick<WriteOp<Of>, "apply" | "named">): WriteOp<Of> {
  return {
    ...own,
    found: null,
    isBudgeted: true,
    formatNeeded: () => txnFormat.queues,
    formatWanted: () => txnFormat.recentSets,
    asksForAdmin: () => false,
    permission: "create",
    grantedBy: "znodes",
  };
}

function jobOp<Of extends AnyWrite>(
  needed: TxnFormat,
  own: Pick<WriteOp<Of>, "apply" | "named">,
): WriteOp<Of> {
  return { ...queueOp(own), formatNeeded: () => needed, formatWanted: () => txnFormat.delays };
}

function stricterIf(isStricter: boolean): TxnFormat {
  return isStricter ? txnFormat.stricterChecks : txnFormat.first;
}

function formatOfAcl(acl: readonly AclItem[] | null | undefined): TxnFormat {
  return acl?.some(needsIdentitiesFormat) === true ? txnFormat.identities : txnFormat.first;
}

function hasMask(acl: readonly AclItem[] | null): boolean {
  return acl?.some((item) => demanded(item).some(isMasked)) === true;
}

function newestOf(ops: readonly SingleWrite[], fact: "formatNeeded" | "formatWanted"): TxnFormat {
  let newest: TxnFormat = txnFormat.first;
  for (const op of ops) newest = newerFormat(newest, opOf(op)[fact](op));
  return newest;
}

const plainDelete: WriteOp<Delete> = singleOp({
  isBudgeted: false,
  formatNeeded: () => txnFormat.first,
  formatWanted: ({ path, isRecursive }) =>
    !isRecursive && isLeasePath(path) ? txnFormat.queues : stricterIf(isRecursive),
  asksForAdmin: () => false,
  permission: "delete",
});

const writeOps: { readonly [Op in AnyWrite["op"]]: WriteOp<Extract<AnyWrite, { op: Op }>> } = {
  create: singleOp({
    isBudgeted: true,
    formatNeeded: ({ counter, acl, isRoom }) =>
      isRoom ? txnFormat.rooms : counter === undefined ? formatOfAcl(acl) : txnFormat.counters,
    formatWanted: ({ acl }) => stricterIf(hasMask(acl)),
    asksForAdmin: ({ counter }) => counter !== undefined,
    permission: "create",
  }),
  set: singleOp({
    isBudgeted: true,
    formatNeeded: () => txnFormat.first,
    formatWanted: () => txnFormat.first,
    asksForAdmin: () => false,
    permission: "write",
  }),
  delete: {
    ...plainDelete,
    apply: (work, write, origin) =>
      (work.format >= txnFormat.queues
        ? foreignLeaseRefusal(work.tree, write.path, origin.txn.guards, origin.session.id)
        : null) ?? plainDelete.apply(work, write, origin),
  },
  setAcl: singleOp({
    isBudgeted: false,
    formatNeeded: ({ acl, defaultAcl }) =>
      newerFormat(
        newerFormat(formatOfAcl(acl), formatOfAcl(defaultAcl)),
        stricterIf(defaultAcl != null),
      ),
    formatWanted: ({ path, acl, defaultAcl }) =>
      stricterIf(path === "/" || defaultAcl != null || hasMask(acl)),
    asksForAdmin: () => false,
    permission: "admin",
  }),
  check: singleOp({
    isBudgeted: false,
    formatNeeded: () => txnFormat.first,
    formatWanted: () => txnFormat.first,
    asksForAdmin: () => false,
    permission: "read",
  }),
  multi: {
    apply: (work, write, { caller, session }) => operateAll(work, write, caller, session.id),
    named: ({ ops }) => ops,
    found: null,
    isBudgeted: true,
    formatNeeded: ({ ops }) => newestOf(ops, "formatNeeded"),
    formatWanted: ({ ops }) => newestOf(ops, "formatWanted"),
    asksForAdmin: ({ ops }) => ops.some((op) => opOf(op).asksForAdmin(op)),
    permission: "admin",
    grantedBy: "znodes",
  },
  undo: {
    apply: (work, write, { caller, session }) => undo(work, write, caller, session.id),
    named: noWrites,
    found: { ruleRefusal: undoRuleRefusal, writes: undoingWrites },
    isBudgeted: true,
    formatNeeded: () => txnFormat.history,
    formatWanted: () => txnFormat.guardedHistory,
    asksForAdmin: () => false,
    permission: "admin",
    grantedBy: "nothing",
  },
  tryUndo: {
    apply: (work, write, { caller, session }) => tryUndo(work, write, caller, session.id),
    named: noWrites,
    found: { ruleRefusal: undoRuleRefusal, writes: undoingWrites },
    isBudgeted: true,
    formatNeeded: () => txnFormat.trials,
    formatWanted: () => txnFormat.trials,
    asksForAdmin: () => false,
    permission: "admin",
    grantedBy: "nothing",
  },
  forget: {
    apply: (work, write, { caller }) => forget(work, write, caller),
    named: noWrites,
    found: { ruleRefusal: forgetRuleRefusal, writes: noWrites },
    isBudgeted: false,
    formatNeeded: () => txnFormat.history,
    formatWanted: () => txnFormat.guardedHistory,
    asksForAdmin: () => false,
    permission: "admin",
    grantedBy: "nothing",
  },
  rollout: canaryOp({
    apply: (work, write, { caller, session }) => startCanary(work, write, caller, session.id),
    named: (write) => [setOf(write)],
    isBudgeted: true,
  }),
  rolloutStep: canaryOp({
    apply: (work, write, { caller, session }) => stepCanary(work, write, caller, session.id),
    named: noWrites,
    isBudgeted: false,
  }),
  withdraw: canaryOp({
    apply: (work, write, { caller }) => withdraw(work, write, caller),
    named: noWrites,
    isBudgeted: false,
  }),
  acquire: {
    ...queueOp({
      apply: (work, write, { txn, caller, session }) =>
        write.waits
          ? acquirePermit(work, write, txn.guards, caller, session.id)
          : acquire(work, write, caller, session.id),
      named: (write) =>
        write.waits ? acquiresOf(write).map(placeCreateOf) : [placeCreateOf(write)],
    }),
    formatNeeded: ({ waits }) => (waits ? txnFormat.permits : txnFormat.queues),
  },
  putJob: jobOp(txnFormat.queues, {
    apply: (work, write, { caller, session }) => putJob(work, write, caller, session.id),
    named: (write) => [jobCreateOf(write)],
  }),
  takeJob: jobOp(txnFormat.queues, {
    apply: (work, write, { caller, session }) => takeJob(work, write, caller, session.id),
    named: (write) => [jobsCheckOf(write)],
  }),
  failJob: jobOp(txnFormat.queues, {
    apply: (work, write, { caller, session }) => failJob(work, write, caller, session.id),
    named: (write) => [jobsCheckOf(write)],
  }),
  putDelayedJob: jobOp(txnFormat.delays, {
    apply: (work, write, { caller, session }) => putJob(work, write, caller, session.id),
    named: (write) => [jobCreateOf(write)],
  }),
  delayJob: jobOp(txnFormat.delays, {
    apply: (work, write, { caller, session }) => delayJob(work, write, caller, session.id),
    named: (write) => [jobsCheckOf(write)],
  }),
  retryJob: {
    ...jobOp(txnFormat.delays, {
      apply: (work, write, { caller, session }) => retryJob(work, write, caller, session.id),
      named: (write) => [jobsCheckOf(write)],
    }),
    found: { ruleRefusal: () => null, writes: retryCreatesOf },
  },
  putUniqueJob: jobOp(txnFormat.jobNotes, {
    apply: (work, write, { caller, session }) => putJob(work, write, caller, session.id),
    named: (write) => [jobCreateOf(write)],
  }),
  returnJob: jobOp(txnFormat.jobNotes, {
    apply: (work, write, { caller, session }) => returnJob(work, write, caller, session.id),
    named: (write) => [jobsCheckOf(write)],
  }),
  startJob: jobOp(txnFormat.jobNotes, {
    apply: (work, write, { caller, session }) => startJob(work, write, caller, session.id),
    named: (write) => [jobsCheckOf(write)],
  }),
  auth: stateOp({
    apply: (work, write, { session, at, txn }) =>
      authenticate(work, write, session, at, txn.sessionsMax),
    formatNeeded: ({ proofs }) => (proofs === undefined ? txnFormat.first : txnFormat.identities),
    grantedBy: "credential",
  }),
  logout: stateOp({
    apply: (work, _write, { session }) => logOut(work, session),
    formatNeeded: () => txnFormat.identities,
    grantedBy: "nothing",
  }),
  revoke: stateOp({
    apply: (work, write, { caller, txn, at }) => revoke(work, write, caller, txn, at),
    formatNeeded: () => txnFormat.identities,
    grantedBy: "root",
  }),
  endSession: stateOp({
    apply: (work, write, { caller }) => endAnySession(work, write, caller, work.isWorldAdmin),
    formatNeeded: () => txnFormat.identities,
    grantedBy: "root",
  }),
  raiseCounter: stateOp({
    apply: (work, write, { caller }) => raiseCounter(work, write, caller),
    formatNeeded: () => txnFormat.raisedCounters,
    grantedBy: "root",
  }),
  stepTime: stateOp({
    apply: (work, write, { caller }) => stepTime(work, write, caller, work.isWorldAdmin),
    formatNeeded: () => txnFormat.timeSteps,
    grantedBy: "root",
  }),
  reconfig: stateOp({
    apply: (work, write, { caller }) => reconfigure(work, write, caller, work.isWorldAdmin),
    formatNeeded: ({ add, order, drain, undrain, lead }) => {
      if (add.some(({ zookeeper }) => zookeeper !== undefined)) return txnFormat.trials;
      if (order !== null) return txnFormat.migrations;
      const isDraining = drain.length + undrain.length > 0 || lead !== null;
      return isDraining ? txnFormat.draining : txnFormat.first;
    },
    grantedBy: "root",
  }),
};

/** The row accepts only writes of this write's op. */
export function opOf({ op }: AnyWrite): WriteOp {
  return writeOps[op] as WriteOp;
}

export function hasTtl(write: SingleWrite): boolean {
  return write.op === "create" && write.ttl !== null;
}

/** True if the format after `heldFormatMin` may change the write's result in this state. */
export function isRevisedLately(write: AnyWrite, tree: Tree): boolean {
  switch (write.op) {
    case "multi":
      return write.ops.some((op) => isRevisedLately(op, tree));
    case "returnJob":
      return write.isUnstarted === true;
    case "revoke":
      return write.before !== 0 && (write.before ?? tree.revocations.of(write.identity)) != null;
    case "create": {
      if (!write.isEphemeral) return hasTtl(write) && tree.find(write.path)?.kind === transient;
      const name = nameOf(write.isSequential ? write.path + sequenceSuffix(0) : write.path);
      return laneOfPlace(name, "") !== null;
    }
    default:
      return write.op === "acquire" || write.op === "putUniqueJob";
  }
}

/** The single writes that any op would make in this state. */
export function singleWritesOf(
  write: AnyWrite,
  tree: Tree,
  caller: Caller,
): readonly SingleWrite[] {
  const op = opOf(write);
  return op.found === null ? op.named(write) : op.found.writes(tree, write, caller);
}
