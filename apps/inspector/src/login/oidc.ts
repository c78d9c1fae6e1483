/**
 * The login with an OpenID provider: an authorization code with PKCE (RFC 7636). A response is
 * valid only with the state and nonce that this tab sent.
 */
import { claimsOf } from "@copse/client/internal";

export interface Provider {
  readonly issuer: string;
  readonly clientId: string;
  readonly scopes: readonly string[];
  readonly audience: readonly string[];
  readonly authorizationEndpoint: string;
  readonly tokenEndpoint: string;
}

export interface Tokens {
  readonly token: string;
  readonly refreshToken: string | null;
}

interface LoginRequest {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
  /** Of the page's URL before the redirect. */
  readonly hash: string;
}

const key = "copse.login";

export async function begin(provider: Provider, page: string): Promise<void> {
  const loginRequest: LoginRequest = {
    state: random(),
    nonce: random(),
    verifier: random() + random(),
    hash: location.hash,
  };
  sessionStorage.setItem(key, JSON.stringify(loginRequest));
  const challenge = base64Url(
    new Uint8Array(
      await crypto.subtle.digest("SHA-256", new TextEncoder().encode(loginRequest.verifier)),
    ),
  );
  const to = new URL(provider.authorizationEndpoint);
  const query = {
    response_type: "code",
    client_id: provider.clientId,
    redirect_uri: page,
    scope: provider.scopes.join(" "),
    state: loginRequest.state,
    nonce: loginRequest.nonce,
    code_challenge: challenge,
    code_challenge_method: "S256",
  };
  for (const [name, value] of Object.entries(query)) to.searchParams.set(name, value);
  location.assign(to);
}

/** @throws Error with a message for people */
export async function finish(provider: Provider, page: string, address: URL): Promise<Tokens> {
  const loginRequest = JSON.parse(sessionStorage.getItem(key) ?? "null") as LoginRequest | null;
  sessionStorage.removeItem(key);
  history.replaceState(null, "", page + (loginRequest?.hash ?? ""));
  const { searchParams } = address;
  if (loginRequest === null || searchParams.get("state") !== loginRequest.state)
    throw new Error("This response does not belong to a login that was started in this tab.");
  const refused = searchParams.get("error");
  if (refused !== null)
    throw new Error(
      `The identity provider answered: ${searchParams.get("error_description") ?? refused}`,
    );
  return redeem(provider, loginRequest.nonce, {
    grant_type: "authorization_code",
    code: searchParams.get("code") ?? "",
    redirect_uri: page,
    code_verifier: loginRequest.verifier,
  });
}

export function refresh(provider: Provider, refreshToken: string): Promise<Tokens> {
  return redeem(provider, null, { grant_type: "refresh_token", refresh_token: refreshToken });
}

async function redeem(
  provider: Provider,
  nonce: string | null,
  grant: Record<string, string>,
): Promise<Tokens> {
  const answer = await fetch(provider.tokenEndpoint, {
    method: "POST",
    headers: { "Content-Type": "application/x-www-form-urlencoded" },
    body: new URLSearchParams({ ...grant, client_id: provider.clientId }),
  });
  const tokenReply = (await answer.json()) as Record<string, unknown>;
  if (!answer.ok)
    throw new Error(
      `The identity provider answered: ${String(tokenReply["error_description"] ?? tokenReply["error"] ?? answer.status)}`,
    );
  const { id_token: idToken, access_token: accessToken, refresh_token: refreshToken } = tokenReply;
  if (nonce !== null && claimsOf(idToken)?.["nonce"] !== nonce)
    throw new Error("The identity provider's response belongs to another login.");
  const token = [accessToken, idToken].find((one) => isFor(claimsOf(one), provider.audience));
  if (token === undefined)
    throw new Error(`The identity provider gave no token for ${provider.audience.join(" or ")}.`);
  return {
    token: token as string,
    refreshToken: typeof refreshToken === "string" ? refreshToken : null,
  };
}

function isFor(payload: Record<string, unknown> | null, audience: readonly string[]): boolean {
  const aud = payload?.["aud"];
  return (Array.isArray(aud) ? aud : [aud]).some(
    (one) => typeof one === "string" && audience.includes(one),
  );
}

function random(): string {
  return base64Url(crypto.getRandomValues(new Uint8Array(24)));
}

function base64Url(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
}
