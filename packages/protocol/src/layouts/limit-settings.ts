/**
 * Finds the setting that raises the limit of a refusal. The messages can't name it themselves,
 * because the tree stores them, and released hubs send them too.
 *
 * Invariant: as in `refusal-details.ts`, each pattern is anchored at the start of the message.
 */

/** `CLASS` stands for the class of the refused client, and `$1` for what the limit counts. */
const settings: readonly (readonly [RegExp, string])[] = [
  [/^(?:the|its) creator has at most \d+ bytes/, "classes.CLASS.createdBytes"],
  [/^the creator has at most \d+ (znodes|ephemerals)/, "classes.CLASS.$1"],
  [/^the queue is full: [^/]* budget of at most \d+ bytes/, "classes.CLASS.createdBytes"],
  [/^the queue is full: [^/]* budget of at most \d+ znodes/, "classes.CLASS.znodes"],
  [/^an (?:identity|address) has at most \d+ (\w+)/, "classes.CLASS.$1"],
  [/^the identity has too many sessions/, "classes.CLASS.sessions"],
  [/^this identity may change at most/, "classes.CLASS.changesPerTxn"],
  [/^a session has at most \d+ (ephemerals|identities)/, "limits.$1"],
  [/^a connection may have at most \d+ (watches|identities)/, "limits.$1"],
  [/^the connection may have at most \d+ subscriptions/, "limits.subscriptions"],
  [/^(?:a recursive delete removes|an undo reverts) at most/, "limits.recursiveDeletes"],
  [/^(?:ops has more than|restoreWatches accepts at most)/, "limits.multiOps"],
  [/^(?:[\w.[\] ]+: )*data is over \d+ bytes/, "limits.dataBytes"],
  [/^(?:[\w.[\] ]+: )*a path has at most \d+ bytes/, "limits.pathBytes"],
  [/^(?:[\w.[\] ]+: )*a path has at most/, "limits.pathDepth"],
  [/^the request is over \d+ bytes/, "limits.frameBytes"],
  [/^too many bytes of unanswered requests/, "limits.receivedBytes"],
  [/^too many unanswered requests/, "limits.requests"],
  [/^too slow$/, "limits.unsentBytes"],
  [/^too slow: /, "budgets.stallMs"],
  [/^an address may have at most \d+ sessions/, "budgets.sessionsPerAddress"],
  [/^an address may hold at most/, "budgets.followedBytesPerAddress"],
  [/^this member may hold at most/, "budgets.followedBytes"],
  [/^the sessions of an address may keep/, "budgets.replyBytesPerAddress"],
  [/^the limit (connections|connectionsPerAddress) is reached/, "budgets.$1"],
];

/** Returns the setting's path in `copse.json`, or undefined if no setting decides. */
export function settingOfLimit(
  message: string,
  clientClass: "anonymous" | "authenticated" | "admin",
): string | undefined {
  const words = message.replace(/^[A-Z_]+: /, "");
  for (const [pattern, setting] of settings) {
    const found = pattern.exec(words);
    if (found === null) continue;
    if (setting === "limits.subscriptions" && clientClass === "anonymous")
      return `budgets.subscriptionsAnonymous or ${setting}`;
    return setting.replace("CLASS", clientClass).replace("$1", found[1] ?? "");
  }
  return undefined;
}
