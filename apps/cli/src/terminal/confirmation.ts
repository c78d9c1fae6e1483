/** Asks a person before a loss. A script is never asked, because it means what it says. */
import { createInterface } from "node:readline/promises";
import { note } from "./terminal.ts";

export function canAsk(): boolean {
  return process.stdin.isTTY === true && process.stderr.isTTY === true;
}

/** @throws Error unless the answer is yes */
export async function confirm(loss: string): Promise<void> {
  note(loss);
  const lines = createInterface({ input: process.stdin, output: process.stderr });
  const closed = new Promise<string>((resolve) => lines.once("close", () => resolve("")));
  const answer = await Promise.race([lines.question("Continue? [y/N] ").catch(() => ""), closed]);
  lines.close();
  if (!/^y(es)?$/i.test(answer.trim())) throw new Error("nothing was changed");
}
