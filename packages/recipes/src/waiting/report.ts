/** Errors of work that runs in the background, where no caller can catch them. */

/** Ends a process of Node, and reaches the console of a page. */
export function throwToHost(error: unknown): void {
  queueMicrotask(() => {
    throw error;
  });
}

/** Logs the error if there is no `onError`. An `onError` that throws does not end the work. */
export function report<Subject>(
  onError: ((error: unknown, subject: Subject) => void) | undefined,
  error: unknown,
  subject: Subject,
): void {
  try {
    if (onError === undefined) console.error(error);
    else onError(error, subject);
  } catch (thrown) {
    throwToHost(thrown);
  }
}

/** For operators. It is short and well-formed, whatever was thrown. */
export function messageOf(error: unknown): string {
  try {
    const text = String(error instanceof Error ? error.message || error.name : error);
    return text.slice(0, messageLengthMax).replace(/\p{Cs}/gu, "\ufffd");
  } catch {
    return "an error that has no text";
  }
}

/** UTF-16 units. */
const messageLengthMax = 1_000;

/** The pause after this many failures in a row: it doubles, up to `longestMs`. */
export function backoffMs(firstMs: number, failures: number, longestMs: number): number {
  return Math.min(firstMs * 2 ** Math.min(failures - 1, 32), Math.max(firstMs, longestMs));
}
