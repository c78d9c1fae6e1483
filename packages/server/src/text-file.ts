/** The text files that settings name. */
import { readFileSync } from "node:fs";
import { decodeText } from "@copse/client/subtree-text";

/** @throws Error that begins with the file's name */
export function readTextFile(file: string): string {
  try {
    return decodeText(readFileSync(file));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new Error(`${file} ${code === undefined ? message : `can't be read (${code})`}`);
  }
}
