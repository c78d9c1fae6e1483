/**
 * Reads `survivors.txt`. A line that begins with `packages/` names a file, a reason begins with its
 * kind, and each indented line below a reason is the name of a mutant.
 *
 * Invariant: every listed mutant has a file and a reason.
 */

/**
 * Returns the entries as "FILE NAME".
 * @type {(text: string) => Set<string>}
 */
export function listedIn(text) {
  /** @type {Set<string>} */
  const listed = new Set();
  let [file, hasReason] = ["", false];
  for (const line of text.split("\n")) {
    if (line.startsWith("packages/")) [file, hasReason] = [line, false];
    else if (/^(equivalent|speed|message): \S/.test(line)) hasReason = file !== "";
    else if (line.startsWith("  ") && hasReason) listed.add(`${file} ${line.trim()}`);
    else if (line !== "" && !line.startsWith("#"))
      throw new Error(`survivors.txt: this is no file, reason or mutant with a reason: ${line}`);
  }
  return listed;
}
