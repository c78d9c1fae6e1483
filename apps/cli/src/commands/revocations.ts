/**
 * revoke and revoked.
 *
 * The hub revokes any name, because a token may never have been used. So a typo would succeed and
 * end nothing, and the command fails after it has revoked a name that the hub has not seen.
 */

import { type Copse, isCopseError } from "@copse/client";
import { history } from "@copse/client/history";
import { UsageError } from "../exit-code.ts";
import { withCurrentReader } from "../reading/current-reads.ts";
import { ownIssuer } from "../setup/roles.ts";
import { note, print, printTable, type SharedFlags, withClient } from "../terminal/terminal.ts";

export interface RevokeFlags {
  readonly before?: string;
  readonly keepSessions?: boolean;
  readonly lift?: boolean;
  readonly config?: string;
}

/** The newest changes with a name in their text, among which its author is sought. */
const changesMax = 1_000;
/** Without a time, the hub also refuses the credentials of this long after a revocation. */
const marginMs = 60_000;

export async function revoke(
  given: string,
  { before, keepSessions, lift = false, config }: RevokeFlags,
  shared: SharedFlags,
): Promise<void> {
  if (given.startsWith("x509 ") && !lift)
    throw new UsageError(
      "a certificate can't be revoked: it works until it expires or its CA is removed. Remove its grants from the rules instead",
    );
  if (lift && before !== undefined)
    throw new UsageError(
      "--lift ends the revocation for all times: leave out --before, and then revoke again with it",
    );
  const created = await createdIn(config).catch((error: unknown) => {
    if (!(error instanceof UsageError)) throw error;
    // The list only helps with names, so it must not keep a revocation back.
    note(`warning: ${error.message}`);
    return [];
  });
  const time = before === undefined ? undefined : Date.parse(before);
  // JavaScript reads "Dec 31 12:00", and even "1", as a time in 2001.
  const lacksYear = new Date(time ?? 0).getFullYear() === 2001 && !/200\d/.test(before!);
  if (Number.isNaN(time) || lacksYear)
    throw new UsageError(`${before} is not a time such as 2026-01-31T12:00:00Z`);
  await withClient(shared, {}, async (copse) => {
    const known = new Set([
      ...(lift ? [] : created),
      ...(await knownIdentities(copse, given, lift)),
    ]);
    const identity = given.includes(" ") ? given : await tokenNamed(copse, given, known);
    const until = lift ? 0 : await notEarlier(copse, identity, time);
    const when = until === undefined ? {} : { before: until };
    await copse.revoke(identity, {
      ...when,
      ...(keepSessions === undefined ? {} : { keepSessions }),
    });
    // Most users of another issuer have never been here.
    const isName = identity !== given || identity.startsWith(`token ${ownIssuer}:`);
    if (isName && !lift && !known.has(identity))
      throw new Error(
        `${identity} is revoked, but this name is unknown: it has no session, and no change in the history. If it is a typo, the token that you meant still works. With --config, the names of copse token list are known`,
      );
    if (shared.output === "text") print(`${identity} is ${lift ? "no longer revoked" : "revoked"}`);
    if (lift && !known.has(identity))
      note(`warning: ${identity} was not revoked; copse revoked lists what is`);
    if (identity !== given && !lift && time === undefined)
      note("so are its tokens of the next 60 s, because clocks differ: wait, or take a new name");
  });
}

/** A revocation replaces the former one, so an earlier time would bring revoked tokens back. */
async function notEarlier(
  copse: Copse,
  identity: string,
  time: number | undefined,
): Promise<number | undefined> {
  await copse.sync();
  const former = (await copse.revoked()).find((one) => one.identity === identity);
  if (former === undefined) return time;
  // A time after that revocation only shortens its margin for clocks.
  const isLater =
    time === undefined
      ? former.before <= Math.max(former.at, Date.now()) + marginMs
      : time >= Math.min(former.before, former.at);
  if (isLater) return time;
  const until = new Date(former.before).toISOString();
  note(`its credentials from before ${until} stay revoked; --lift ends that revocation`);
  return former.before;
}

/** The identities of the tokens that were created from the folder. */
async function createdIn(config: string | undefined): Promise<readonly string[]> {
  if (config === undefined) return [];
  // Lazy: they load the code of a server.
  const hub = new (await import("../setup/written-hub.ts")).WrittenHub(config);
  const tokens = (await import("../setup/token-record.ts")).recordedTokens(hub);
  return tokens.map(({ name }) => `token ${ownIssuer}:${name}`);
}

/** To lift: those that are revoked. Else those of all clients, and the authors with this name. */
async function knownIdentities(copse: Copse, given: string, lift: boolean): Promise<string[]> {
  const seen: string[] = [];
  try {
    if (lift) return (await copse.revoked()).map(({ identity }) => identity);
    let after: string | undefined;
    do {
      const page = await copse.sessions(after === undefined ? {} : { after });
      for (const { identities } of [...page.sessions, ...page.readers])
        seen.push(...identities.map(({ scheme, id }) => `${scheme} ${id}`));
      after = page.more ? page.sessions.at(-1)?.id : undefined;
    } while (after !== undefined);
    const wanted = { scope: "tree", contains: given, data: false, limit: changesMax } as const;
    for (const { by } of (await history(copse, "/", wanted)).changes) seen.push(...by.identities);
  } catch (error) {
    // Nothing may keep a revocation back. The hub reports a missing permission for that, too.
    if (!isCopseError(error)) throw error;
  }
  return seen;
}

/** Accepts NAME, for a token of `copse token create`, and ISSUER:NAME, as the history prints it. */
async function tokenNamed(copse: Copse, name: string, known: ReadonlySet<string>): Promise<string> {
  const [own, full] = [`token ${ownIssuer}:${name}`, `token ${name}`];
  const found = [own, full].find((identity) => known.has(identity));
  if (found !== undefined) return found;
  const issuers = (await copse.whoami()).flatMap(({ scheme, id }) =>
    scheme === "issuer" ? id : [],
  );
  if ([ownIssuer, ...issuers].some((issuer) => name.startsWith(`${issuer}:`))) return full;
  // On a hub without that issuer, the revocation would succeed and end nothing.
  if (name !== "" && issuers.includes(ownIssuer)) return own;
  const example = name.includes(":") ? full : `token ${ownIssuer}:${name || "deploy"}`;
  throw new UsageError(`name an identity, such as "${example}"`);
}

export async function listRevoked(shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    const list = await copse.revoked();
    if (shared.output === "json") return print(JSON.stringify(list));
    if (list.length === 0) return print("nothing is revoked");
    const time = (ms: number): string => new Date(ms).toISOString();
    printTable([
      ["identity", "issued before", "revoked at"],
      ...list.map(({ identity, before, at }) => [identity, time(before), time(at)]),
    ]);
  });
}
