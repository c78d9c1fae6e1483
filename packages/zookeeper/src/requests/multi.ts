/** Heads have a type, the end of the list, and an error. */
import { errorNumber, errorOf, opcode, type ReplyError } from "../codes.ts";
import type { JuteReader, JuteWriter } from "../jute.ts";
import type { HubRequest, Result, TranslatedMessage } from "../messages.ts";
import { RefusedError, readData, readPath, writeData, writeNames, writeStat } from "../records.ts";
import { readCreate } from "./creates.ts";
import { isOwn } from "./own-znodes.ts";

const none = -1;

interface MultiPart {
  readonly type: number;
  readonly message: HubRequest;
}

function readParts(input: JuteReader, read: (type: number) => HubRequest): readonly MultiPart[] {
  const parts: MultiPart[] = [];
  for (;;) {
    const [type, isEnd] = [input.int(), input.boolean()];
    input.int();
    if (isEnd) return parts;
    const message = read(type);
    // These znodes exist on this wire only, and the hub refuses an empty path.
    const isForeign = isOwn(String(message["path"]));
    parts.push({ type, message: isForeign ? { ...message, path: "" } : message });
  }
}

function writeHead(type: number, isEnd: boolean, error: number, output: JuteWriter): void {
  output.int(type);
  output.boolean(isEnd);
  output.int(error);
}

function writeFailure(error: number, output: JuteWriter): void {
  writeHead(none, false, error, output);
  output.int(error);
}

export function readMulti(input: JuteReader): TranslatedMessage {
  const parts = readParts(input, (type) => {
    switch (type) {
      case opcode.create:
      case opcode.create2:
      case opcode.createContainer:
        return readCreate(input, false);
      case opcode.createTtl:
        return readCreate(input, true);
      case opcode.delete:
        return { op: "delete", path: readPath(input), version: input.int() };
      case opcode.setData:
        return { op: "set", path: readPath(input), ...readData(input), version: input.int() };
      case opcode.check:
        return { op: "check", path: readPath(input), version: input.int() };
      default:
        throw new RefusedError(errorNumber.unimplemented);
    }
  });
  return {
    message: { op: "multi", ops: parts.map(({ message }) => message) },
    write: ({ results = [] }, output) => {
      for (const [at, part] of parts.entries()) writeResult(part, results[at]!, output);
      writeHead(none, true, none, output);
    },
    writeError: (error, output) => {
      const failed = error.index ?? 0;
      for (const at of parts.keys()) writeFailure(errorIn(at, failed, error), output);
      writeHead(none, true, none, output);
      return undefined;
    },
  };
}

/** Operations after the one that failed were not tried. */
function errorIn(at: number, failed: number, error: ReplyError): number {
  if (at < failed) return errorNumber.ok;
  return at > failed
    ? errorNumber.runtimeInconsistency
    : (errorOf(error) ?? errorNumber.systemError);
}

function writeResult({ type, message }: MultiPart, result: Result, output: JuteWriter): void {
  if (message.op !== "create") {
    writeHead(type, false, errorNumber.ok, output);
    if (type === opcode.setData) writeStat(result.stat!, output);
    return;
  }
  const hasStat = type === opcode.create2 || "container" in message || "ttl" in message;
  writeHead(hasStat ? opcode.create2 : opcode.create, false, errorNumber.ok, output);
  output.text(result.path!);
  if (hasStat) writeStat(result.stat!, output);
}

export function readMultiRead(input: JuteReader): TranslatedMessage {
  const parts = readParts(input, (type) => {
    if (type !== opcode.getData && type !== opcode.getChildren)
      throw new RefusedError(errorNumber.unimplemented);
    const op = type === opcode.getData ? "get" : "children";
    return { op, path: readPath(input), watch: input.boolean() };
  });
  return {
    message: { op: "read", ops: parts.map(({ message }) => message) },
    write: ({ results = [] }, output) => {
      for (const [at, { type }] of parts.entries()) {
        const result = results[at]!;
        if (result.error !== undefined) {
          writeFailure(errorOf(result.error) ?? errorNumber.systemError, output);
          continue;
        }
        writeHead(type, false, errorNumber.ok, output);
        if (type === opcode.getChildren) writeNames(result.children!, output);
        else {
          writeData(result, output);
          writeStat(result.stat!, output);
        }
      }
      writeHead(none, true, none, output);
    },
  };
}
