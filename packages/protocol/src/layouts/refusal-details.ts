/**
 * Turns the wording of a hub's refusals into fields. Released hubs send only a code and a message,
 * and the tree stores its messages with the replies, so these words are as stable as the codes.
 *
 * Invariants: only this module and `limit-settings.ts` decide by these words. Each pattern is
 * anchored at the start of the message, because a path later in it can contain anything.
 */

type RefusalKind =
  | "needs-admin"
  | "needs-permission"
  | "hidden-change"
  | "needs-credential"
  | "only-ephemerals"
  | "needs-pages"
  | "path-limit"
  | "jobs-max"
  | "quota"
  | "quota-for-jobs"
  | "session-budget"
  | "caller-budget"
  | "creator-budget"
  | "budget-for-jobs"
  | "nearly-full"
  | "other-rollout"
  | "no-quorum"
  | "data-lost";

const wordings: Readonly<Record<RefusalKind, RegExp>> = {
  "needs-admin": /^needs the permission to administer the root/,
  "needs-permission":
    /^(?:a guard )?needs the permissions? to (?:read and to )?(?<permission>read|write|create|delete|admin)\b/,
  "hidden-change": /^may not see a change/,
  "needs-credential": /^(?:nobody is let in )?without a credential/,
  "only-ephemerals": /^a rule grants it only for ephemerals/,
  "needs-pages": /^(?:too many children|\w+: too much) for one reply; ask for pages/,
  "path-limit": /^(?:[\w.[\] ]+: )*a path has at most \d+ (?<unit>\w+)/,
  "jobs-max": /^the queue is full: \d+ jobs are waiting/,
  quota: /^the quota of (?<quota>\/.*) is used up/s,
  "quota-for-jobs":
    /^the queue is full: [^/]* the quota of (?<quota>\/.*?)(?:; to discard the failed jobs|$)/s,
  "session-budget": /^a session has at most \d+ (?<unit>ephemerals)/,
  "caller-budget": /^the creator has at most \d+ (?<unit>\w+)/,
  "creator-budget": /^its creator has at most \d+ (?<unit>\w+)/,
  "budget-for-jobs": /^the queue is full: [^/]* the creator's budget of at most \d+ (?<unit>\w+)/,
  "nearly-full": /^[^/]* is nearly full/,
  "other-rollout": /^another rollout runs/,
  // The status of a client puts its own words before these.
  "no-quorum": /^(?:.*[:(] ?)?no quorum/,
  "data-lost": /^(?:.*[:(] ?)?the data directory was deleted/,
};

export interface RefusalDetails {
  /** Absent if the code says it all. */
  readonly kind?: RefusalKind;
  readonly permission?: string;
  /** What the limit counts, such as `bytes`. */
  readonly unit?: string;
  /** The path that has the full quota. */
  readonly quota?: string;
}

/** @param message of a refusal, or of the CopseError that a client has made of it */
export function refusalDetails(message: string | null): RefusalDetails {
  const words = (message ?? "").replace(/^[A-Z_]+: /, "");
  for (const [kind, pattern] of Object.entries(wordings)) {
    const found = pattern.exec(words);
    if (found !== null) return { kind: kind as RefusalKind, ...found.groups };
  }
  return {};
}

/** The message without the counts that differ between refusals of one cause. */
export function withoutCounts(message: string): string {
  return message.replace(/\d+ unfinished and \d+ failed |; this one would.*/, "");
}
