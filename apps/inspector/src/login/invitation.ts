/** Exchanges the short-lived token of a link for a login (SPEC.md, A19). */
import { claimsOf } from "@copse/client/internal";

const exchangeMsMax = 10_000;

/**
 * Null if the token is no invitation, or the hub gives no login for it. Undefined if the page's
 * member is unreachable.
 */
export async function loginFor(
  page: string,
  invitation: string,
): Promise<string | null | undefined> {
  if (claimsOf(invitation)?.["copse_login_exp"] === undefined) return null;
  try {
    const answer = await fetch(new URL("login.json", page), {
      method: "POST",
      headers: { "Copse-Invitation": invitation },
      signal: AbortSignal.timeout(exchangeMsMax),
    });
    return answer.ok ? ((await answer.json()) as { token: string }).token : null;
  } catch {
    return undefined;
  }
}

/** True if `login` is the link's token, or was given in exchange for it. */
export function isLoginOf(link: string, login: string | null): boolean {
  const { copse_login_exp: exp, ...claims } = claimsOf(link) ?? {};
  return link === login || JSON.stringify({ ...claims, exp }) === JSON.stringify(claimsOf(login));
}
