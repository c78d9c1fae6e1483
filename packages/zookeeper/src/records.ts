/** Parts that many requests and replies share. */

import { isAscii, isUtf8 } from "node:buffer";
import { bufferKeeper } from "@copse/buffers";
import {
  type AclItem,
  literalIn,
  type Stat,
  textOf,
  unescapeInto,
  type Value,
  valueOfBytes,
} from "@copse/protocol";
import type { JuteReader, JuteWriter } from "./jute.ts";
import type { Result } from "./messages.ts";
import { isPossible } from "./paths.ts";
import { ownerOf } from "./sessions.ts";

/** For znodes that exist on this wire only. */
export const fixedStat: Stat = {
  czxid: 0,
  mzxid: 0,
  pzxid: 0,
  ctime: 0,
  mtime: 0,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: null,
  dataLength: 0,
  numChildren: 0,
};
export const fixedAcl: readonly AclItem[] = [{ perms: ["read"], scheme: "world", id: "anyone" }];

export class RefusedError extends Error {
  readonly number: number;

  constructor(number: number) {
    super(`refused with ${number}`);
    this.number = number;
  }
}

const badArguments = -8;

/** @throws RefusedError for a path that ZooKeeper does not allow */
export function readPath(input: JuteReader): string {
  const bytes = input.buffer();
  const path = bytes === null || !isUtf8(bytes) ? "" : bytes.toString("utf8");
  if (path === "" || !isPossible(path)) throw new RefusedError(badArguments);
  return path;
}

export function readData(input: JuteReader): {
  readonly data?: string | Value;
  readonly data64?: string;
} {
  const bytes = input.buffer();
  if (bytes === null) return {};
  const value = valueOfBytes(bytes, bufferKeeper);
  if (value !== null) return { data: value };
  if (isAscii(bytes)) return { data: bytes.toString("latin1") };
  return isUtf8(bytes) ? { data: bytes.toString("utf8") } : { data64: bytes.toString("base64") };
}

export function writeData({ value = null, data }: Result, output: JuteWriter): void {
  if (data !== undefined) return output.text(data);
  if (value === null) return output.buffer(null);
  const literal = literalIn(value);
  if (typeof literal !== "string" && !value.isBase64) {
    const text = literal.bytes.subarray(1, -1);
    const data = output.emptyBuffer(value.bytes);
    if (text.length === data.length) data.set(text);
    else if (!unescapeInto(text, data)) data.write(textOf(value)!);
    return;
  }
  const { json, isBase64, bytes } = value;
  if (isBase64) output.buffer(Buffer.from(json.slice(1, -1), "base64"));
  else if (json.includes("\\")) output.text(textOf(value)!);
  else output.text(json.slice(1, -1), bytes);
}

export function writeStat(stat: Stat, output: JuteWriter): void {
  output.long(stat.czxid);
  output.long(stat.mzxid);
  output.long(stat.ctime);
  output.long(stat.mtime);
  output.int(stat.version);
  output.int(stat.cversion);
  output.int(stat.aversion);
  output.long(ownerOf(stat.ephemeralOwner));
  output.int(stat.dataLength);
  output.int(stat.numChildren);
  output.long(stat.pzxid);
}

export function writeNames(names: readonly string[], output: JuteWriter): void {
  const shown = names.filter(isPossible);
  output.hidden += names.length - shown.length;
  output.list(shown, (name) => output.text(name));
}
