/** The names of clients that change what the hub does (SPEC.md, S1). */

/** The hub remembers its txns, so that its changes can be told from changes by hand. */
export const applierName = "copse apply";

/** Its tokens are the logins of people, so the hub doesn't warn before they expire. */
export const inspectorName = "inspector";

/** The issuer in the identity file with whose key `copse token create` signs. */
export const ownIssuer = "hub";

/** A deployer's token also has the role editor, because the rules name only that role. */
export function withImpliedRoles(roles: readonly string[]): readonly string[] {
  return [...new Set([...roles, ...(roles.includes("deployer") ? ["editor"] : [])])];
}

/** An identity as text, and the others that every token with it proves: its issuer and roles. */
export function provedWith(identity: string): readonly string[] {
  const issuer = /^(?:token|claim) ([^:]+):/.exec(identity)?.[1];
  if (issuer === undefined) return [identity];
  const role = `claim ${ownIssuer}:role=`;
  const own = identity.startsWith(role)
    ? withImpliedRoles([identity.slice(role.length)]).map((name) => role + name)
    : [identity];
  return [...own, `issuer ${issuer}`];
}

/** In the query of a URL, it asks a full member for one of its brief spare connections. */
export const spareParameter = "spare";

interface TimedSession {
  readonly timeout: number;
  readonly endsInMs?: number;
  readonly connection: { readonly silentMs: number } | null;
}

export function silentMsOf({ timeout, endsInMs, connection }: TimedSession): number | null {
  return connection?.silentMs ?? (endsInMs === undefined ? null : timeout - endsInMs);
}

/** A connected client sends something in each third of its timeout. */
export function isSilentSession(session: TimedSession): boolean {
  return (silentMsOf(session) ?? 0) > session.timeout / 2;
}

/** The subject of the alert about ZooKeeper clients that the rules deny everything. */
export const lockoutSubject = "ZooKeeper clients have no rule";
