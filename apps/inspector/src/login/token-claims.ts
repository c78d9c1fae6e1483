/** What a token says about itself. Only the hub verifies it. */
export function payloadOf(token: unknown): Record<string, unknown> | null {
  try {
    const [, payload = ""] = String(token).split(".");
    const bytes = Uint8Array.from(atob(payload.replaceAll("-", "+").replaceAll("_", "/")), (unit) =>
      unit.charCodeAt(0),
    );
    return JSON.parse(new TextDecoder().decode(bytes)) as Record<string, unknown>;
  } catch {
    return null;
  }
}
