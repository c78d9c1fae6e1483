/** Text files that users pass to commands. */
import { readFileSync } from "node:fs";
import { decodeText, jsonFaultAt, placeIn } from "@copse/client/subtree-text";
import { UsageError } from "./exit-code.ts";

/** @param file "-" is standard input @throws UsageError */
export function textOf(file: string): string {
  let bytes: Buffer;
  try {
    bytes = readFileSync(file === "-" ? 0 : file);
  } catch {
    throw new UsageError(`${file} can't be read`);
  }
  return decodeFile(bytes, file);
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

export function inWords(file: string): string {
  return file === "-" ? "standard input" : file;
}
