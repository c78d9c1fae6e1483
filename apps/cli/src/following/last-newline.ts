/**
 * `copse apply` drops a file's last newline, without which HAProxy and cron refuse the file.
 *
 * Invariant: a value is written exactly, unless the hub says that `apply` wrote it, or the check
 * refuses it. JSON and a single line, such as a password, are always exact.
 */
import type { Copse } from "@copse/client";
import { history } from "@copse/client/history";
import { applierName, jsonIn } from "@copse/protocol/layouts";

const answerMsMax = 5_000;

/** The contents to offer to the check, in this order. */
export async function contentsOf(copse: Copse, path: string, text: string): Promise<string[]> {
  const newline = /\r?\n/.exec(text)?.[0];
  if (newline === undefined || text.endsWith("\n") || jsonIn(text) !== undefined) return [text];
  return (await isApplied(copse, path)) ? [text + newline, text] : [text, text + newline];
}

function isApplied(copse: Copse, path: string): Promise<boolean> {
  const signal = AbortSignal.timeout(answerMsMax);
  return history(copse, path, { limit: 1, data: false, signal }).then(
    ({ applied, changes }) => applied === true || changes[0]?.by.name === applierName,
    // The hub is too old or unreachable, or hides its history.
    () => false,
  );
}
