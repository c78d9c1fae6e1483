/**
 * The files that users pass to commands.
 *
 * Invariant: no more than the limit is ever read, also from a pipe or a device, and JSON is parsed
 * only if its nesting is within the limit.
 */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { decodeText, jsonFaultAt, placeIn } from "@copse/client/subtree-text";
import { UsageError } from "../exit-code.ts";

/** The largest reply of a hub, which also limits the size of a value. */
export const fileBytesMax = 16_777_216;
/** The deepest nesting of JSON and YAML, because most parsers and validators are recursive. */
export const levelsMax = 500;
const chunkBytes = 65_536;

/** Its message continues a sentence about the file. */
class SizeError extends Error {
  constructor(bytesMax: number) {
    super(`is too large: the limit is ${bytesMax} bytes`);
  }
}

/** For callers with their own messages. @throws Error for `whyUnread` */
export function readLimited(file: string, bytesMax: number = fileBytesMax): Buffer {
  const descriptor = openSync(file, "r");
  try {
    const { size } = fstatSync(descriptor);
    const chunks: Buffer[] = [];
    for (let total = 0; Math.max(size, total) <= bytesMax;) {
      const chunk = Buffer.allocUnsafe(total < size ? size - total : chunkBytes);
      const count = readSync(descriptor, chunk);
      if (count === 0) return Buffer.concat(chunks);
      chunks.push(Buffer.from(chunk.subarray(0, count)));
      total += count;
    }
    throw new SizeError(bytesMax);
  } finally {
    closeSync(descriptor);
  }
}

/** @throws UsageError */
export function bytesOf(file: string, bytesMax: number = fileBytesMax): Buffer {
  try {
    return readLimited(file, bytesMax);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UsageError(`${file} ${whyUnread(error)}${code === undefined ? "" : `: ${code}`}`);
  }
}

/** @param file "-" is standard input @throws UsageError */
export async function inputOf(file: string, bytesMax: number = fileBytesMax): Promise<Buffer> {
  if (file !== "-") return bytesOf(file, bytesMax);
  // Node gives a folder as an empty stream, which would be stored as empty data.
  if (fstatSync(0).isDirectory()) throw new UsageError("standard input is a folder");
  const chunks: Buffer[] = [];
  let total = 0;
  for await (const chunk of process.stdin as AsyncIterable<Buffer>) {
    total += chunk.length;
    if (total > bytesMax) throw new UsageError(`standard input ${new SizeError(bytesMax).message}`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** @param file "-" is standard input @throws UsageError */
export async function inputTextOf(file: string, bytesMax: number = fileBytesMax): Promise<string> {
  return decodeFile(await inputOf(file, bytesMax), file);
}

/** @throws UsageError */
export function textOf(file: string): string {
  return decodeFile(bytesOf(file), file);
}

/** The offset at which JSON, valid or not, has more levels than `most`, or else -1. */
export function tooDeepAt(text: string, most: number): number {
  let isInString = false;
  for (let at = 0, depth = 0; at < text.length; at++) {
    const letter = text[at];
    if (letter === '"') isInString = !isInString;
    else if (isInString) at += letter === "\\" ? 1 : 0;
    else if (letter === "]" || letter === "}") depth = Math.max(0, depth - 1);
    else if ((letter === "[" || letter === "{") && ++depth > most) return at;
  }
  return -1;
}

/** @throws UsageError with the line and column */
export function checkNesting(json: string, file: string): void {
  const at = tooDeepAt(json, levelsMax);
  if (at >= 0)
    throw new UsageError(
      `${inWords(file)}: ${placeIn(json, at)}: the limit for nesting is ${levelsMax} levels`,
    );
}

/** @throws UsageError with the line and column */
export function decodeFile(bytes: Uint8Array, file: string): string {
  try {
    return decodeText(bytes);
  } catch (error) {
    throw new UsageError(`${inWords(file)} ${(error as Error).message}`);
  }
}

/** @throws UsageError with the line and column */
export function jsonIn(text: string, file: string): unknown {
  checkNesting(text, file);
  try {
    return JSON.parse(text);
  } catch {
    throw new UsageError(`${inWords(file)} is not JSON: ${placeIn(text, jsonFaultAt(text))}`);
  }
}

/** Continues a sentence about a file, for an error of `readLimited` or `decodeText`. */
export function whyUnread(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return code === undefined ? message : "can't be read";
}

export function inWords(file: string): string {
  return file === "-" ? "standard input" : file;
}
