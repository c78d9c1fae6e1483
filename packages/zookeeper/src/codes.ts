/** Numbers of operations, errors and events. */
import type { ErrorCode } from "@copse/protocol";
import { refusalDetails } from "@copse/protocol/layouts";

export const opcode = {
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getAcl: 6,
  setAcl: 7,
  getChildren: 8,
  sync: 9,
  ping: 11,
  getChildren2: 12,
  check: 13,
  multi: 14,
  create2: 15,
  reconfig: 16,
  checkWatches: 17,
  removeWatches: 18,
  createContainer: 19,
  createTtl: 21,
  multiRead: 22,
  auth: 100,
  setWatches: 101,
  sasl: 102,
  getEphemerals: 103,
  getAllChildrenNumber: 104,
  setWatches2: 105,
  addWatch: 106,
  whoAmI: 107,
  closeSession: -11,
} as const;

const shortNames: Readonly<Record<keyof typeof opcode, string>> = {
  create: "CREA",
  create2: "CREA",
  createContainer: "CREA",
  createTtl: "CREA",
  delete: "DELE",
  exists: "EXIS",
  getData: "GETD",
  setData: "SETD",
  getAcl: "GETA",
  setAcl: "SETA",
  getChildren: "GETC",
  getChildren2: "GETC",
  sync: "SYNC",
  ping: "PING",
  check: "CHEC",
  multi: "MULT",
  multiRead: "MLTR",
  reconfig: "RECO",
  closeSession: "CLOS",
  checkWatches: "CHKW",
  removeWatches: "REMW",
  addWatch: "ADDW",
  whoAmI: "HOMI",
  setWatches: "SETW",
  setWatches2: "STW2",
  getEphemerals: "GETE",
  auth: "NA",
  sasl: "NA",
  getAllChildrenNumber: "GETACN",
};

/** The name of an operation in the word `cons`; null is the connect. */
export function shortNameOf(operation: number | null): string {
  const [name] = Object.entries(opcode).find(([, number]) => number === operation) ?? [];
  return operation === null ? "SESS" : (shortNames[name as keyof typeof opcode] ?? "NA");
}

/** Not answers to numbered requests. */
export const reservedXid = { event: -1, ping: -2, auth: -4, setWatches: -8 } as const;

export const errorNumber = {
  ok: 0,
  systemError: -1,
  runtimeInconsistency: -2,
  unimplemented: -6,
  operationTimeout: -7,
  badArguments: -8,
  noNode: -101,
  noAuth: -102,
  badVersion: -103,
  authFailed: -115,
  noWatcher: -121,
  quotaExceeded: -125,
} as const;

const numbers: Partial<Record<ErrorCode, number>> = {
  NO_NODE: errorNumber.noNode,
  NO_AUTH: errorNumber.noAuth,
  BAD_VERSION: errorNumber.badVersion,
  NO_CHILDREN_FOR_EPHEMERALS: -108,
  NODE_EXISTS: -110,
  NOT_EMPTY: -111,
  INVALID_ACL: -114,
  AUTH_FAILED: errorNumber.authFailed,
  READ_ONLY: -119,
  NO_WATCHER: errorNumber.noWatcher,
  BAD_ARGUMENTS: errorNumber.badArguments,
  TOO_LARGE: errorNumber.badArguments,
  UNIMPLEMENTED: errorNumber.unimplemented,
  RECONFIG_IN_PROGRESS: -14,
  NO_QUORUM_IN_NEW_CONFIG: -13,
};

/** The client must connect again. */
const closing: ReadonlySet<string> = new Set<ErrorCode>([
  "SESSION_EXPIRED",
  "SESSION_MOVED",
  "UNAVAILABLE",
  "OUTCOME_UNKNOWN",
  "THROTTLED",
]);

export interface ReplyError {
  readonly code: string;
  readonly message: string;
  readonly index?: number | undefined;
}

/** Null if the connection must close without a reply. */
export function errorOf({ code, message }: ReplyError): number | null {
  if (closing.has(code)) return null;
  if (code === "QUOTA_EXCEEDED") {
    const { kind } = refusalDetails(message);
    if (kind === "quota") return errorNumber.quotaExceeded;
    // Nothing was done, and clients try again.
    return kind === "nearly-full" ? errorNumber.operationTimeout : errorNumber.systemError;
  }
  return numbers[code as ErrorCode] ?? errorNumber.systemError;
}

export const eventType: Readonly<Record<string, number>> = {
  created: 1,
  deleted: 2,
  changed: 3,
  childrenChanged: 4,
};
