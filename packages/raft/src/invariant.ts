/**
 * A member that finds its own state impossible throws, because a crash is safe in Raft and a wrong
 * answer is not. No late, repeated or lost message of a healthy peer may get here.
 */

export function broken(what: string): never {
  throw new Error(what);
}
