/**
 * A write's fingerprints in older builds: a client may repeat it after an upgrade, and must get the
 * stored reply.
 */
import { type Guard, type SingleWrite, textOf, type Value, type Write } from "@copse/protocol";
import { type Authenticate, encodeOperation, printOf } from "@copse/tree";

/** @param write for an auth, with the credential's identities */
export function olderPrints(
  write: Write | Authenticate,
  guards: readonly Guard[],
): readonly number[] {
  if (write.op === "auth") return [printOf(encodeOperation(write), guards)];
  if (write.op === "create" && write.isRoom !== undefined)
    return [true, false].map((isRoom) => printOf(encodeOperation({ ...write, isRoom }), guards));
  if (write.op === "acquire")
    return [true, false].map((waits) => printOf(encodeOperation({ ...write, waits }), guards));
  if (write.op === "returnJob")
    return [printOf(encodeOperation({ ...write, isCrash: false }), guards)];
  const older =
    write.op === "takeJob"
      ? [
          { ...write, trialAt: null },
          { ...write, trialAt: null, interruptionsMax: null },
        ]
      : [withLiterals(write)];
  return [write, ...older].map((form) => printOf(encodeOperation(form), guards));
}

/** Changes text that is stored as base64 too. */
function withLiterals<W extends Write | SingleWrite>(write: W): W {
  if (write.op === "multi") return { ...write, ops: write.ops.map(withLiterals) };
  return write.op === "create" || write.op === "set"
    ? { ...write, value: write.value && literalValue(write.value) }
    : write;
}

function literalValue(value: Value): Value {
  const text = value.isBase64 ? textOf(value) : null;
  return text === null
    ? value
    : { json: JSON.stringify(text), bytes: value.bytes, isBase64: false };
}
