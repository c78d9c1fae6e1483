/** What a JWT says about itself. Only a hub verifies it. */

/**
 * Returns the JSON of the claims with one character for each byte. That tells users apart, needs no
 * TextDecoder, which React Native lacks, and is part of stored cache keys.
 * @throws Error if the token is no JWT
 */
export function rawClaimsOf(token: string): string {
  return atob(token.split(".")[1]!.replace(/-/g, "+").replace(/_/g, "/"));
}

/** Returns null if the token is no JWT. */
export function claimsOf(token: unknown): Record<string, unknown> | null {
  try {
    const bytes = Uint8Array.from(rawClaimsOf(String(token)), (unit) => unit.charCodeAt(0));
    return JSON.parse(new TextDecoder().decode(bytes)) as Record<string, unknown> | null;
  } catch {
    return null;
  }
}
