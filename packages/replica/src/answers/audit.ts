/**
 * The records of the audit log: who changed what, with which outcome.
 *
 * Invariant: a record never contains data, secrets, hashes or the id of a session.
 */

import type { ErrorCode, Permission, Write } from "@copse/protocol";
import {
  type Authenticate,
  authorOf,
  type Person,
  personOf,
  type Rules,
  type Tree,
  type TxnResult,
  type WriteTxn,
} from "@copse/tree";
import { opOf } from "@copse/tree/internal";
import type { Connection } from "../connections/connection.ts";

export interface AuditRecord extends Person {
  readonly op: string;
  /** The op that the client sent, if `op` is the basic write that it amounts to. */
  readonly request?: string;
  readonly paths: readonly string[];
  readonly outcome: "done" | ErrorCode;
  /** The state's zxid after the request: a successful write's own. */
  readonly zxid: number;
  readonly address: string;
  readonly why?: string;
  /** The client's own name for itself. */
  readonly name?: string;
}

export type Audit = (record: AuditRecord) => void;

/** A request that lacked a permission, with its path's rules. */
export interface Denial extends AuditRecord {
  /** The audit log has reads only if configured. */
  readonly isWrite: boolean;
  readonly rules: ReturnType<Rules["explain"]>;
}

export type DenialSink = (denial: () => Denial) => void;

/** @param tree the state after the request */
export function denialOf(
  connection: Connection,
  op: string,
  path: string,
  permission: Permission,
  isWrite: boolean,
  tree: Tree,
): Denial {
  const { caller, address } = connection;
  const identities = personOf(caller).identities;
  const rules = tree.rules?.explain(path, permission, caller) ?? [];
  return {
    op,
    paths: [path],
    outcome: "NO_AUTH",
    zxid: tree.zxid,
    identities,
    address,
    ...nameField(connection),
    isWrite,
    rules,
  };
}

export function writeDenialOf(
  connection: Connection,
  write: Write | Authenticate,
  tree: Tree,
): Denial {
  const path = "path" in write ? write.path : "/";
  return denialOf(connection, write.op, path, opOf(write).permission, true, tree);
}

const pathsMax = 100;

/** Readers of the log see the same op for a lock or a job, whichever release the client has. */
const basicOps: Partial<Record<WriteTxn["write"]["op"], string>> = {
  acquire: "create",
  putJob: "create",
  putDelayedJob: "create",
  putUniqueJob: "create",
  addJob: "create",
  takeJob: "multi",
  retryJob: "multi",
};

/** @param tree the state after the write */
export function auditOf(
  connection: Connection,
  { write, why }: Pick<WriteTxn, "write" | "why">,
  { code, zxid }: Pick<TxnResult, "code" | "zxid">,
  tree: Tree,
): AuditRecord {
  const { caller, address } = connection;
  const person = code === null ? authorOf(write, caller, tree) : personOf(caller);
  const basic = basicOps[write.op];
  return {
    ...(basic === undefined ? { op: write.op } : { op: basic, request: write.op }),
    paths: pathsOf(write),
    outcome: code ?? "done",
    zxid,
    ...person,
    ...(why === undefined ? {} : { why }),
    address,
    ...nameField(connection),
  };
}

export function readerEnded(
  connection: Connection,
  outcome: AuditRecord["outcome"],
  zxid: number,
): AuditRecord {
  const { caller, address } = connection;
  const identities = personOf(caller).identities;
  const who = { identities, address, ...nameField(connection) };
  return { op: "endSession", paths: [], outcome, zxid, ...who };
}

export function authFailure(connection: Connection, zxid: number): AuditRecord {
  const { caller, address } = connection;
  return {
    op: "auth",
    paths: [],
    outcome: "AUTH_FAILED",
    zxid,
    identities: personOf(caller).identities,
    address,
    ...nameField(connection),
  };
}

function nameField({ name }: Connection): Pick<AuditRecord, "name"> {
  return name === "" ? {} : { name };
}

/** The paths that the request names. For a new job, that is its path without the number. */
function pathsOf(write: Write | Authenticate): readonly string[] {
  if ("path" in write && write.op !== "putJob") return [write.path];
  const named = opOf(write).named(write);
  return named.slice(0, pathsMax).map(({ path }) => path);
}
