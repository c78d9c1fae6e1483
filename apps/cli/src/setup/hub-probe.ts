/**
 * Finds out who listens at an address, before a command sends a credential there.
 *
 * Invariant: a probe sends no credential. It tells hubs apart, but it can't expose a program that
 * pretends to be a hub. Only TLS does that.
 */

/** `some-hub` is the answer of any hub to a probe without a key. */
export type ProbeResult = "own-hub" | "some-hub" | "other-hub" | "other-program" | "nobody";

/** By the first line of the answer, because other programs use the same statuses. */
const hubAnswers: ReadonlyMap<string, ProbeResult> = new Map([
  ["This hub has that key.", "own-hub"],
  ["This hub lacks that key.", "other-hub"],
  ["This is a WebSocket endpoint.", "some-hub"],
]);
const tooManyRequests = 429;

/** @param key the fingerprint of a key that the hub must have (SPEC C21) */
export async function answererAt(
  url: string,
  key: string | null,
  signal: AbortSignal,
): Promise<ProbeResult> {
  try {
    const query = key === null ? "" : `?key=${key}`;
    const answer = await fetch(endpointOf(url) + query, { signal, redirect: "manual" });
    // A hub's answer is one short chunk, and another program's may have no end.
    const reader = answer.body?.getReader();
    const chunk = (await reader?.read())?.value ?? [];
    await reader?.cancel();
    // A hub that is full answers like this, and so does a proxy without members.
    if (answer.status >= 500 || answer.status === tooManyRequests) return "nobody";
    return hubAnswers.get(Buffer.from(chunk).toString().trimEnd()) ?? "other-program";
  } catch {
    return "nobody";
  }
}

/** True also for a member that isn't ready. */
export async function isDown(url: string, signal: AbortSignal): Promise<boolean> {
  try {
    const answer = await fetch(`${endpointOf(url)}?ready`, { signal });
    await answer.body?.cancel();
    return answer.status >= 500;
  } catch (error) {
    // A certificate that isn't trusted is no reason to send the token without TLS.
    const { cause } = error as { cause?: NodeJS.ErrnoException };
    return !/CERT|SELF_SIGNED|UNABLE_TO_/.test(cause?.code ?? "");
  }
}

function endpointOf(url: string): string {
  return url.replace(/^ws/, "http").replace(/(\/v1)?\/?$/, "/v1");
}
