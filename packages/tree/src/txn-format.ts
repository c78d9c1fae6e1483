/**
 * The format of a txn selects its checks, so that members with different builds have the same
 * results.
 */
import {
  type AclItem,
  demanded,
  isMasked,
  rulesPath,
  type SingleWrite,
  type Write,
} from "@copse/protocol";
import { isOfFormat5 } from "./access/acl.ts";
import { hasSchema, isPolicyPath } from "./history/policy.ts";
import { isQuotaPath } from "./operations/quota.ts";
import type { Authenticate, Txn } from "./txn.ts";

export function formatOf(txn: Txn): number {
  const declared = "format" in txn ? (txn.format ?? 1) : 1;
  if (txn.kind === "write" && txn.print < 0) return Math.max(8, declared);
  if (txn.kind === "write" && txn.write.op === "stepTime") return Math.max(4, declared);
  if (declared > 1) return declared;
  return txn.kind === "write" && touchesQuota(txn.write) ? 2 : 1;
}

/** True for writes with different checks since format 3. */
export function isJudgedAnew(write: Write | Authenticate | SingleWrite): boolean {
  switch (write.op) {
    case "auth":
    case "reconfig":
    case "stepTime":
    case "logout":
    case "revoke":
    case "endSession":
    case "undo":
    case "forget":
      return true;
    case "multi":
      return write.ops.some(isJudgedAnew);
    case "delete":
      return write.isRecursive;
    case "create":
      return write.acl?.some(hasMask) === true;
    case "setAcl":
      return write.path === "/" || write.defaultAcl != null || write.acl?.some(hasMask) === true;
    case "set":
    case "check":
      return false;
  }
}

/** The format that a txn declares, by the one that its write needs. */
export const writtenFormats = { 1: 5, 3: 5, 4: 5, 5: 5, 6: 6, 7: 7, 9: 5, 10: 10, 11: 11 } as const;

type NeededFormat = keyof typeof writtenFormats;

/** All members must read this format before the write is proposed. */
export function formatNeeded(write: Write | Authenticate | SingleWrite): NeededFormat {
  switch (write.op) {
    case "multi":
      return write.ops.reduce<number>(
        (most, op) => Math.max(most, formatNeeded(op)),
        1,
      ) as NeededFormat;
    case "undo":
    case "forget":
      return 10;
    case "create":
      if (isPolicyPath(write.path)) return hasSchema(write.value) ? 11 : 10;
      if (write.counter !== undefined) return 6;
      return write.path === rulesPath || write.acl?.some(isOfFormat5) ? 5 : 1;
    case "set":
      if (isPolicyPath(write.path)) return hasSchema(write.value) ? 11 : 10;
      return write.path === rulesPath ? 5 : 1;
    case "delete":
      if (isPolicyPath(write.path)) return 10;
      return write.path === rulesPath ? 5 : 1;
    case "setAcl":
      if (isPolicyPath(write.path)) return 10;
      if (write.acl?.some(isOfFormat5) || write.defaultAcl?.some(isOfFormat5)) return 5;
      return write.defaultAcl != null ? 3 : 1;
    case "auth":
      return write.proofs === undefined ? 1 : 5;
    case "logout":
    case "revoke":
    case "endSession":
      return 5;
    case "stepTime":
      return 4;
    case "reconfig":
      if (write.order !== null) return 9;
      return write.drain.length + write.undrain.length > 0 || write.lead !== null ? 7 : 1;
    case "check":
      return 1;
  }
}

export function asksForAdmin(write: Write | Authenticate | SingleWrite): boolean {
  switch (write.op) {
    case "reconfig":
    case "stepTime":
    case "revoke":
    case "endSession":
      return true;
    case "multi":
      return write.ops.some(asksForAdmin);
    case "create":
      return (
        write.counter !== undefined ||
        (write.path === rulesPath && !write.isSequential) ||
        isPolicyPath(write.path)
      );
    case "set":
    case "delete":
      return write.path === rulesPath || isPolicyPath(write.path);
    case "setAcl":
    case "check":
    case "auth":
    case "logout":
    case "undo":
    case "forget":
      return false;
  }
}

export function hasMask(item: AclItem): boolean {
  return demanded(item).some(isMasked);
}

export function touchesQuota(write: Write | Authenticate | SingleWrite): boolean {
  if (write.op === "multi") return write.ops.some(touchesQuota);
  return "path" in write && isQuotaPath(write.path);
}
