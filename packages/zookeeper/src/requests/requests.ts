/**
 * Translates ZooKeeper's operations. Only invalid jute ends the connection; other faults refuse one
 * request.
 */
import { isWithin } from "@copse/protocol";
import { readAcl, writeAcl } from "../acl.ts";
import { errorNumber, opcode } from "../codes.ts";
import type { JuteReader, JuteWriter } from "../jute.ts";
import type { HubRequest, Result, TranslatedMessage } from "../messages.ts";
import { RefusedError, readData, readPath, writeData, writeNames, writeStat } from "../records.ts";
import { readCreate } from "./creates.ts";
import { type ListedEnsemble, readReconfig } from "./ensemble.ts";
import { readMulti, readMultiRead } from "./multi.ts";
import { configPath, copseConfigPath, isOwn, withOwnZnodes } from "./own-znodes.ts";

type Translate = (input: JuteReader) => TranslatedMessage;

const nothing = (): undefined => undefined;
const stat = ({ stat: written }: Result, output: JuteWriter): undefined =>
  void writeStat(written!, output);
const path = ({ path: created }: Result, output: JuteWriter): undefined =>
  void output.text(created!);
const pathAndStat = (result: Result, output: JuteWriter): undefined => {
  path(result, output);
  stat(result, output);
};

const watchModes = ["persistent", "recursive"] as const;
/** Null for all kinds. */
const watchTypes: Readonly<Record<number, string | null>> = {
  1: "child",
  2: "data",
  3: null,
  4: "persistent",
  5: "recursive",
};

function readWatch(input: JuteReader, isCheck: boolean): HubRequest {
  const [at, type] = [readPath(input), input.int()];
  const mode = watchTypes[type];
  if (mode === undefined) throw new RefusedError(errorNumber.badArguments);
  return { op: "removeWatch", path: at, mode, ...(isCheck ? { check: true } : {}) };
}

/** In one message: the hub accepts no more than this of its operations. */
const pathsMax = 5_000;

/** Persistent watches get no missed events, as in ZooKeeper: their clients read again. */
function restoring(input: JuteReader, kinds: readonly string[]): TranslatedMessage {
  // Zero and less are older than everything.
  const since = Math.max(0, Number(input.long()));
  const messages: HubRequest[] = [{ op: "restoreWatches", since }];
  let seesConfig = false;
  let coversCopseConfig = false;
  for (const kind of kinds) {
    const missed = oneShot.includes(kind) ? { since } : {};
    const given = input.list(() => readPath(input));
    const isSeen = kind !== "child" && given.includes(configPath);
    coversCopseConfig ||= given.some((path) =>
      kind === "recursive" ? isWithin(copseConfigPath, path) : path === copseConfigPath,
    );
    seesConfig ||= isSeen;
    const paths = given.filter((path) => !isOwn(path)).concat(isSeen ? copseConfigPath : []);
    for (let at = 0; at < paths.length; at += pathsMax)
      messages.push({ op: "restoreWatches", ...missed, [kind]: paths.slice(at, at + pathsMax) });
  }
  return {
    message: messages.pop()!,
    before: messages,
    write: nothing,
    isVital: true,
    coversCopseConfig,
    ...(seesConfig ? { configSince: since } : {}),
  };
}

const oneShot = ["data", "exist", "child"];

const translations: ReadonlyMap<number, Translate> = new Map<number, Translate>([
  [opcode.create, (input) => ({ message: readCreate(input, false), write: path })],
  [opcode.create2, (input) => ({ message: readCreate(input, false), write: pathAndStat })],
  [opcode.createContainer, (input) => ({ message: readCreate(input, false), write: pathAndStat })],
  [opcode.createTtl, (input) => ({ message: readCreate(input, true), write: pathAndStat })],
  [
    opcode.delete,
    (input) => ({
      message: { op: "delete", path: readPath(input), version: input.int() },
      write: nothing,
    }),
  ],
  [
    opcode.exists,
    (input) => ({
      message: { op: "exists", path: readPath(input), watch: input.boolean() },
      write: (result, output) => {
        if (result.stat === null) return errorNumber.noNode;
        return stat(result, output);
      },
    }),
  ],
  [
    opcode.getData,
    (input) => ({
      message: { op: "get", path: readPath(input), watch: input.boolean() },
      write: (result, output) => {
        writeData(result, output);
        return stat(result, output);
      },
    }),
  ],
  [
    opcode.setData,
    (input) => ({
      message: { op: "set", path: readPath(input), ...readData(input), version: input.int() },
      write: stat,
    }),
  ],
  [
    opcode.getAcl,
    (input) => ({
      message: { op: "getAcl", path: readPath(input) },
      write: (result, output) => {
        writeAcl(result.acl!, output);
        return stat(result, output);
      },
    }),
  ],
  [
    opcode.setAcl,
    (input) => ({
      message: { op: "setAcl", path: readPath(input), acl: readAcl(input), version: input.int() },
      write: stat,
    }),
  ],
  [
    opcode.getChildren,
    (input) => ({
      message: { op: "children", path: readPath(input), watch: input.boolean() },
      write: (result, output) => void writeNames(result.children!, output),
    }),
  ],
  [
    opcode.getChildren2,
    (input) => ({
      message: { op: "children", path: readPath(input), watch: input.boolean() },
      write: (result, output) => {
        writeNames(result.children!, output);
        return stat(result, output);
      },
    }),
  ],
  [
    opcode.sync,
    (input) => {
      const synced = readPath(input);
      return { message: { op: "sync" }, write: (_, output) => void output.text(synced) };
    },
  ],
  [opcode.multi, readMulti],
  [opcode.multiRead, readMultiRead],
  [opcode.checkWatches, (input) => ({ message: readWatch(input, true), write: nothing })],
  [opcode.removeWatches, (input) => ({ message: readWatch(input, false), write: nothing })],
  [opcode.setWatches, (input) => restoring(input, oneShot)],
  [opcode.setWatches2, (input) => restoring(input, [...oneShot, "persistent", "recursive"])],
  [
    opcode.addWatch,
    (input) => {
      const [at, mode] = [readPath(input), watchModes[input.int()]];
      if (mode === undefined) throw new RefusedError(errorNumber.badArguments);
      const write = (_: Result, output: JuteWriter): undefined => void output.int(0);
      return { message: { op: "addWatch", path: at, mode }, write };
    },
  ],
  [
    opcode.getEphemerals,
    (input) => ({
      message: { op: "ephemerals", prefix: input.text() ?? "/" },
      write: (result, output) => void writeNames(result.paths!, output),
    }),
  ],
  [
    opcode.getAllChildrenNumber,
    (input) => ({
      message: { op: "count", path: readPath(input) },
      write: (result, output) => void output.int(result.count!),
    }),
  ],
  [
    opcode.whoAmI,
    () => ({
      message: { op: "whoami" },
      write: ({ identities = [] }, output) =>
        void output.list(identities, ({ scheme, id }) => {
          output.text(scheme);
          // Without the hash of the password.
          output.text(scheme === "digest" ? id.slice(0, id.indexOf(":")) : id);
        }),
    }),
  ],
  [opcode.closeSession, () => ({ message: { op: "close", orderly: true }, write: nothing })],
]);

/** @throws RefusedError, or JuteError for a message that is no jute */
export function translate(
  operation: number,
  input: JuteReader,
  ensemble: () => ListedEnsemble,
): TranslatedMessage {
  if (operation === opcode.reconfig) return readReconfig(input, ensemble);
  const read = translations.get(operation);
  if (read === undefined) throw new RefusedError(errorNumber.unimplemented);
  return withOwnZnodes(read(input), ensemble);
}
