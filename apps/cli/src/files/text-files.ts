/** Text files that users pass to commands. */
import { fstatSync, readFileSync } from "node:fs";
import { buffer } from "node:stream/consumers";
import { decodeText, jsonFaultAt, placeIn } from "@copse/client/subtree-text";
import { UsageError } from "../exit-code.ts";

/** @throws UsageError */
export async function standardInput(): Promise<Buffer> {
  // Node gives a folder as an empty stream, which would be stored as empty data.
  if (fstatSync(0).isDirectory()) throw new UsageError("standard input is a folder");
  return buffer(process.stdin);
}

/** @param file "-" is standard input @throws UsageError */
export async function inputTextOf(file: string): Promise<string> {
  return file === "-" ? decodeFile(await standardInput(), file) : textOf(file);
}

/** @throws UsageError */
export function textOf(file: string): string {
  return decodeFile(bytesOf(file), file);
}

/** @throws UsageError */
export function bytesOf(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch {
    throw new UsageError(`${file} can't be read`);
  }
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
  try {
    return JSON.parse(text);
  } catch {
    throw new UsageError(`${inWords(file)} is not JSON: ${placeIn(text, jsonFaultAt(text))}`);
  }
}

/** Continues a sentence about a file, for an error of `readFileSync` or `decodeText`. */
export function whyUnread(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return code === undefined ? message : "can't be read";
}

export function inWords(file: string): string {
  return file === "-" ? "standard input" : file;
}
