/**
 * PUT and DELETE (SPEC.md, N4).
 *
 * Conditions are judged on a stat, and the write is bound to that stat by a guard and a version. If
 * another client is faster, the conditions are judged again.
 */
import { type ErrorCode, type Refusal, refuse, type ShownData } from "@copse/protocol";
import {
  halvedFlags,
  hasFlags,
  isFields,
  jsonIn,
  newFlagFaults,
  replacementMistakes,
} from "@copse/protocol/layouts";
import type { HttpAnswer } from "../http/http-exchange.ts";
import { validatorOf } from "./conditions.ts";
import type { InnerClient } from "./inner-client.ts";
import type { ZnodeAnswers } from "./znode-answers.ts";
import type { ZnodeCall } from "./znode-call.ts";
import { conditionFailed } from "./znode-reads.ts";

type WriteAnswer = HttpAnswer | Refusal;

/** The fields that bind a write to the znode that was judged. */
type Binding = Readonly<Record<string, unknown>>;

const attemptsMax = 100;
/** A flag's name may be as long as the body. */
const mistakeUnitsMax = 500;
const overtaken: ReadonlySet<ErrorCode> = new Set(["BAD_VERSION", "GUARD_FAILED", "NODE_EXISTS"]);

export async function putZnode(
  call: ZnodeCall,
  body: Buffer,
  client: InnerClient,
  answers: ZnodeAnswers,
): Promise<WriteAnswer> {
  const { path, why, conditions, version } = call;
  const data = dataOf(body);
  const mistake = call.isForced ? null : await mistakeIn(call, data.data ?? null, client);
  const write = async (op: "create" | "set", fields: Binding): Promise<WriteAnswer> => {
    const reply = await client.ask(op, { path, why, ...data, ...fields });
    return reply.error ?? answers.of(op === "create" ? 201 : 200, validatorOf(reply.stat));
  };
  const create = (): Promise<WriteAnswer> => write("create", { parents: true, ttl: call.ttlMs });
  if (conditions.onlyCreates && version === null) return mistake ?? create();
  return conditionally(call, client, async (binding) => {
    if (mistake !== null) return mistake;
    const set = binding === null ? null : await write("set", binding);
    if (set !== null && !("code" in set && set.code === "NO_NODE")) return set;
    return version === null ? create() : conditionFailed(path);
  });
}

/**
 * Finds what `copse set` refuses, except that a string may be emptied, as a program does to hide a
 * banner. It reads the present value only if the body is suspect.
 * @param text null for bytes that are no text
 */
async function mistakeIn(
  { path, conditions }: ZnodeCall,
  text: string | null,
  client: InnerClient,
): Promise<Refusal | null> {
  const value = valueIn(text);
  const flags = hasFlags(path, value) ? value : undefined;
  const isNoObject = !isFields(value);
  const mayLoseJson = isNoObject && !conditions.onlyCreates;
  if (!mayLoseJson && newFlagFaults(flags).length + halvedFlags(value).length === 0) return null;
  // The write reports a missing znode and a lack of rights. A client may write without reading.
  const read = await client.ask("get", { path });
  const before = read.error === undefined ? valueIn(read.data) : undefined;
  const isJsonLost = read.error === undefined && before !== undefined && isNoObject;
  const [mistake] = isJsonLost
    ? replacementMistakes(path, read, text)
    : [...newFlagFaults(flags, before), ...halvedFlags(value, before ?? null)];
  if (mistake === undefined) return null;
  const words = mistake.slice(0, mistakeUnitsMax);
  return refuse("SCHEMA", `nothing was written: ${words}; ?force stores it`, path);
}

/** Undefined unless the text is JSON. */
function valueIn(text: string | null | undefined): unknown {
  return jsonIn(text?.replace(/^\ufeff/, "") ?? null);
}

export function deleteZnode(
  call: ZnodeCall,
  client: InnerClient,
  answers: ZnodeAnswers,
): Promise<WriteAnswer> {
  const { path, why, isRecursive: recursive } = call;
  return conditionally(call, client, async (binding) => {
    if (binding === null) return refuse("NO_NODE", "the znode does not exist", path);
    const reply = await client.ask("delete", { path, why, recursive, ...binding });
    if (reply.error?.code === "NOT_EMPTY" && !recursive)
      return { ...reply.error, message: `${reply.error.message}; ?recursive deletes them too` };
    return reply.error ?? answers.of(204, null);
  });
}

/** @param write gets null if the znode is known to be missing */
async function conditionally(
  { path, conditions, ttlMs, version }: ZnodeCall,
  client: InnerClient,
  write: (binding: Binding | null) => Promise<WriteAnswer>,
): Promise<WriteAnswer> {
  // The write itself checks a version, which needs no permission to read.
  if (version !== null && conditions.isEmpty && ttlMs === null) return write({ version });
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    let binding: Binding | null = {};
    if (!conditions.isEmpty || ttlMs !== null) {
      // The client may have its tag from a member that is ahead of this one.
      const reply = await client.ask("exists", { path, linearizable: true });
      if (reply.error !== undefined) return reply.error;
      const { stat } = reply;
      const present = stat === null ? null : validatorOf(stat);
      if (!conditions.allow(present) || conditions.isKnown(present)) return conditionFailed(path);
      if (version !== null && stat?.version !== version) return conditionFailed(path);
      if (ttlMs !== null && stat !== null && stat.ttl !== ttlMs) {
        const has = stat.ttl ? `a ttl of ${stat.ttl}ms` : "no ttl";
        return refuse(
          "BAD_ARGUMENTS",
          `the znode has ${has}, which can't change: delete it first`,
          path,
        );
      }
      binding = stat && {
        guard: { path, czxid: stat.czxid },
        version: version ?? (conditions.isEmpty || conditions.onlyChanges ? -1 : stat.version),
      };
    }
    const written = await write(binding);
    if (!("code" in written) || !overtaken.has(written.code)) return written;
  }
  return refuse("UNAVAILABLE", "other clients change the znode too often; nothing was done", path);
}

function dataOf(body: Buffer): ShownData {
  const text = body.toString("utf8");
  return Buffer.from(text).equals(body) ? { data: text } : { data64: body.toString("base64") };
}
