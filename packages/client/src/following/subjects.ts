/**
 * Whom credentials claim to belong to. Only a hub can check that claim, so it may keep users apart,
 * but it proves nothing.
 */
import type { Credential } from "@copse/protocol";
import type { ConnectOptions } from "../session/connect-options.ts";

/** A renewed token or a new password has the same subject. Null if the credentials name nobody. */
export function claimedSubject(credentials: readonly Credential[]): string | null {
  try {
    const names = credentials.map(({ scheme, credential }) => {
      if (scheme !== "token") return scheme === "digest" ? credential.split(":")[0] : scheme;
      const { iss, sub } = JSON.parse(claimsOf(credential));
      return [iss, sub];
    });
    return names.length === 0 ? null : JSON.stringify(names);
  } catch {
    return null;
  }
}

/** A hub takes JWTs, and `@copse/testing` takes the claims alone. */
function claimsOf(token: string): string {
  return token[0] === "{"
    ? token
    : atob(token.split(".")[1]!.replace(/-/g, "+").replace(/_/g, "/"));
}

/**
 * Passes each credential to `listener` before a client gets it: a `token` at once, and the result
 * of a synchronous `auth` in the same tick. Returns the `auth` that the client must call.
 */
export function watchCredentials(
  { auth, token }: ConnectOptions,
  listener: (credentials: readonly Credential[]) => void,
): ConnectOptions["auth"] {
  if (!auth && token) listener([{ scheme: "token", credential: `${token}`.trim() }]);
  if (typeof auth !== "function") return auth;
  const pass = (credentials: readonly Credential[]): readonly Credential[] => {
    // The session reports a malformed result.
    listener(Array.isArray(credentials) ? credentials.filter(Boolean) : []);
    return credentials;
  };
  return (ask) => {
    const given = auth(ask);
    return Array.isArray(given) ? pass(given) : Promise.resolve(given).then(pass);
  };
}
