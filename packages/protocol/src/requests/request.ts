/** Decodes all requests after connect, with all checks that need no tree. Faults are refusals. */

import { type Limits, noLimits } from "../limits.ts";
import { isRefusal, type Refusal, refuse } from "../replies/error-code.ts";
import { type Credential, decodeCredential } from "./connect.ts";
import { FieldReader } from "./field-reader.ts";
import { decodeFollow, type Follow } from "./follow.ts";
import { adviceForOp } from "./op-advice.ts";
import { kindOf, type OpKind } from "./ops.ts";
import { type Read, readDecoders } from "./read.ts";
import { decodeGuards, decodeWrite, type Guard, type SingleWrite, type Write } from "./write.ts";

interface RequestNumber {
  readonly id: number;
  /** The client has all replies up to this id. */
  readonly ack: number;
}

export type Request = RequestNumber &
  (
    | {
        readonly kind: "write";
        readonly write: Write;
        readonly guards: readonly Guard[];
        readonly why?: string;
        /** The place that it creates may be skipped (SPEC.md, L23). Only this member needs that. */
        readonly requeues?: true;
      }
    | {
        readonly kind: "auth";
        readonly credential: Credential;
        readonly guards: readonly Guard[];
        /** A revoked token leaves a session's connection open (SPEC.md, A20). */
        readonly isTry?: true;
      }
    | {
        readonly kind: "read";
        readonly read: Read;
        readonly atLeast: number;
        readonly isLinearizable: boolean;
      }
    | { readonly kind: "follow"; readonly follow: Follow; readonly atLeast: number }
    | { readonly kind: "ping" | "recall" }
    | { readonly kind: "close"; readonly isOrderly: boolean }
    | { readonly kind: "refused"; readonly refusal: Refusal }
  );

type OpDecoder = (reader: FieldReader, id: number, ack: number) => Request | Refusal;

/** `connect` has its own decoder. */
const decoders: Readonly<Record<OpKind, OpDecoder | null>> = {
  connect: null,
  part: null,
  write: writeRequest,
  auth: authRequest,
  read: readRequest,
  follow: followRequest,
  ping: (_reader, id, ack) => ({ kind: "ping", id, ack }),
  recall: (_reader, id, ack) => ({ kind: "recall", id, ack }),
  close: (reader, id, ack) => ({
    kind: "close",
    id,
    ack,
    isOrderly: reader.message["orderly"] === true,
  }),
};

/** Never throws. */
export function decodeRequest(
  message: Record<string, unknown>,
  id: number,
  limits: Limits,
): Request {
  const reader = new FieldReader(message, limits);
  const ack = reader.integer("ack", 0, 0);
  const request = reader.fault ?? decodeOp(reader, id, ack);
  return isRefusal(request)
    ? { kind: "refused", id, ack, refusal: withPath(request, message) }
    : request;
}

const whyLengthMax = 1_000;
const refusedPathLengthMax = 4_096;
/** A greater port would end the member that dials it. Those in the log stay readable. */
const portMax = 65_535;

function withPath(refusal: Refusal, message: Record<string, unknown>): Refusal {
  const path = message["path"];
  return typeof path === "string" && path.length <= refusedPathLengthMax && path.isWellFormed()
    ? { ...refusal, path }
    : refusal;
}

function decodeOp(reader: FieldReader, id: number, ack: number): Request | Refusal {
  const op = reader.message["op"];
  const kind = kindOf(op);
  const decode = kind === undefined ? null : decoders[kind];
  if (decode !== null) return decode(reader, id, ack);
  if (typeof op !== "string") return refuse("BAD_ARGUMENTS", "op must be a string");
  return refuse("UNIMPLEMENTED", `this server does not know the op${adviceForOp(op)}`);
}

function writeRequest(reader: FieldReader, id: number, ack: number): Request | Refusal {
  const { message, limits } = reader;
  const write = decodeWrite(message, limits);
  if (isRefusal(write)) return write;
  // A repeated write is decoded without limits, because an older build may have applied it.
  const misnamed = limits === noLimits ? null : misnamedData(write, message);
  if (misnamed !== null) return misnamed;
  if (
    write.op === "reconfig" &&
    write.add.some(({ peer }) => Number(peer?.match(/\d+$/)?.[0]) > portMax)
  )
    return refuse("BAD_ARGUMENTS", `add: peer must be HOST:PORT, with a port up to ${portMax}`);
  const guards = decodeGuards(message, limits);
  if (isRefusal(guards)) return guards;
  const why = reader.optionalText("why");
  const request: Request =
    message["requeue"] === true
      ? { kind: "write", id, ack, write, guards, requeues: true }
      : { kind: "write", id, ack, write, guards };
  if (why === null && reader.fault === null) return request;
  if (why !== null && (why.length > whyLengthMax || /\p{Cc}/u.test(why)))
    reader.blame("why", `has at most ${whyLengthMax} characters and no control characters`);
  return reader.fault ?? { ...request, why: why ?? "" };
}

/** A `set` without data erases the data, which a sender of `value` doesn't mean (M6). */
function misnamedData(
  write: Write | SingleWrite,
  message: Record<string, unknown>,
): Refusal | null {
  if (write.op === "set" && write.value === null && (message["value"] ?? null) !== null)
    return refuse("BAD_ARGUMENTS", "set has no field value: send the value as a string in data");
  if (write.op !== "multi") return null;
  const members = message["ops"] as readonly Record<string, unknown>[];
  for (const [index, op] of write.ops.entries()) {
    const refusal = misnamedData(op, members[index]!);
    if (refusal !== null) return { ...refusal, index };
  }
  return null;
}

function authRequest(reader: FieldReader, id: number, ack: number): Request | Refusal {
  const credential = decodeCredential(reader.message);
  if (credential === null) return refuse("BAD_ARGUMENTS", "scheme and credential must be strings");
  const guards = decodeGuards(reader.message, reader.limits);
  return isRefusal(guards)
    ? guards
    : {
        kind: "auth",
        id,
        ack,
        credential,
        guards,
        ...(reader.message["try"] === true && { isTry: true }),
      };
}

function readRequest(reader: FieldReader, id: number, ack: number): Request | Refusal {
  const read = readDecoders[reader.message["op"] as Read["op"]](reader);
  if (isRefusal(read)) return read;
  const atLeast = reader.integer("atLeast", 0, 0);
  const isLinearizable = reader.flag("linearizable");
  return reader.fault ?? { kind: "read", id, ack, read, atLeast, isLinearizable };
}

function followRequest(reader: FieldReader, id: number, ack: number): Request | Refusal {
  const follow = decodeFollow(reader);
  const atLeast = reader.integer("atLeast", 0, 0);
  return reader.fault ?? { kind: "follow", id, ack, follow, atLeast };
}
