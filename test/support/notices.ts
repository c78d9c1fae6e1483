/** The licence texts that each artefact must carry. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { root } from "./processes.ts";

/**
 * @param read returns the text of a file in the artefact
 * @param command the folder of the command's bundle, if the artefact has the command
 */
export function expectNotices(read: (file: string) => string, command?: string): void {
  const expectCopy = (file: string, source: string): void => {
    const text = readFileSync(join(root, source), "utf8").trim();
    expect(read(file).includes(text), `the artefact has ${source}`).toBe(true);
  };
  for (const file of ["LICENSE", "THIRD-PARTY-NOTICES.md"]) expectCopy(file, file);
  if (command === undefined) return;
  for (const file of ["licenses.md", "inspector/licenses.md"])
    expectCopy(`${command}/${file}`, `apps/cli/dist/${file}`);
}
