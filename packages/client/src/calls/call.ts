/** Types of calls. Times are in milliseconds. */
import type { Op, ReplyOf, Stat } from "@copse/protocol";
import { type CopseError, isCopseError } from "../errors.ts";
import { QueueListeners } from "../following/queue-notices.ts";
import type { AclItem } from "./acl.ts";
import { checkPath } from "./arguments.ts";
import { type Data, decodeData, encodeData } from "./data.ts";

export type { Data };

export interface CallOptions {
  /** A write that was sent may still happen. */
  readonly signal?: AbortSignal | undefined;
  /** A write that was sent may still happen. */
  readonly timeoutMs?: number | undefined;
  readonly traceparent?: string | undefined;
}

/** A write succeeds only while this znode exists with this czxid. */
export interface Guard {
  readonly path: string;
  readonly czxid: number;
}

export interface WriteOptions extends CallOptions {
  readonly guard?: Guard | readonly Guard[] | undefined;
  /** For the history and the audit log. */
  readonly why?: string | undefined;
}

export interface ReadOptions extends CallOptions {
  /** Includes every write that was acknowledged anywhere before this call. */
  readonly linearizable?: boolean;
  /** Waits until the server has applied this zxid. */
  readonly atLeast?: number;
}

export interface Znode {
  /** Null also for bytes that are not UTF-8. */
  readonly data: string | null;
  readonly bytes: Uint8Array | null;
  readonly stat: Stat;
}

export interface CreateKind {
  readonly ephemeral?: boolean;
  readonly sequential?: boolean;
  readonly container?: boolean;
  /** Milliseconds from the last change until a childless znode is removed. */
  readonly ttl?: number;
  /** Default: the client's `acl`, or the default ACL of the parent. */
  readonly acl?: readonly AclItem[] | undefined;
  readonly parents?: boolean;
  /** Of its children's sequence; for admins. */
  readonly counter?: number;
}

export interface PageOptions extends CallOptions {
  /** An id or path. */
  readonly after?: string;
  readonly limit?: number;
}

export interface CreateOptions extends CreateKind, WriteOptions {}

export type MultiOp =
  | (CreateKind & { readonly op: "create"; readonly path: string; readonly data?: Data })
  | { readonly op: "set"; readonly path: string; readonly data?: Data; readonly version?: number }
  | {
      readonly op: "setAcl";
      readonly path: string;
      readonly acl?: readonly AclItem[];
      readonly default?: readonly AclItem[];
      readonly version?: number;
    }
  | {
      readonly op: "delete";
      readonly path: string;
      readonly version?: number;
      readonly recursive?: boolean;
    }
  | { readonly op: "check"; readonly path: string; readonly version?: number };

export type MultiResult<Op extends MultiOp> = Op["op"] extends "create"
  ? { readonly path: string; readonly stat: Stat }
  : Op["op"] extends "set" | "setAcl"
    ? { readonly stat: Stat }
    : Op["op"] extends "delete"
      ? { readonly deleted?: number }
      : Record<never, never>;

export type ReadOp =
  | { readonly op: "get"; readonly path: string }
  | { readonly op: "exists"; readonly path: string }
  | {
      readonly op: "children";
      readonly path: string;
      readonly after?: string;
      readonly limit?: number;
    };

interface ReadResults {
  readonly get: Znode;
  readonly exists: { readonly stat: Stat | null };
  readonly children: {
    readonly children: readonly string[];
    readonly stat: Stat;
    readonly more: boolean;
  };
}

export type ReadResult<Op extends ReadOp> = CopseError | ReadResults[Op["op"]];

export interface UpdateResult<T> {
  readonly value: T;
  readonly stat: Stat;
}

export type RequestBody<O extends Op> = { readonly op: O } & Readonly<Record<string, unknown>>;

export type Call = <O extends Op>(
  message: RequestBody<O>,
  options: CallOptions,
  isWrite: boolean,
) => Promise<ReplyOf<O>>;

/** What the recipes need for the ops that have no method. */
export interface Calls {
  readonly queues: QueueListeners;
  readonly encodeData: typeof encodeData;
  readonly decodeData: typeof decodeData;
  read<O extends Op>(message: RequestBody<O>, options: ReadOptions): Promise<ReplyOf<O>>;
  write<O extends Op>(message: RequestBody<O>, options: WriteOptions): Promise<ReplyOf<O>>;
}

const pathOps: ReadonlySet<Op> = new Set(["create", "set", "delete", "get", "exists", "children"]);

/**
 * An error's stack is that of the call, not of the reply. `Object.assign` is several times faster
 * than a spread that adds fields.
 */
export function callsOf(call: Call, whyDefault: string | undefined): Calls {
  const traced: Call = async (message, options, isWrite) => {
    if (pathOps.has(message.op)) checkPath(message.op, message["path"]);
    try {
      return await call(message, options, isWrite);
    } catch (error) {
      if (isCopseError(error)) Error.captureStackTrace?.(error);
      throw error;
    }
  };
  return {
    queues: new QueueListeners(),
    encodeData,
    decodeData,
    read: (message, options) => {
      const { linearizable, atLeast, traceparent } = options;
      return traced(
        Object.assign({}, message, { linearizable, atLeast, traceparent }),
        options,
        false,
      );
    },
    write: (message, options) => {
      const { guard, why = whyDefault, traceparent } = options;
      return traced(Object.assign({}, message, { guard, why, traceparent }), options, true);
    },
  };
}

export function resultOf<R extends object>(reply: R): Omit<R, "id" | "zxid" | "error"> {
  const { id: _id, zxid: _zxid, error: _, ...result } = reply as R & Record<string, unknown>;
  return result as unknown as Omit<R, "id" | "zxid" | "error">;
}

/** @deprecated Use `UpdateResult`. */
export type Updated<T> = UpdateResult<T>;
