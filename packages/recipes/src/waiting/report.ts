/** Errors of work that runs in the background, where no caller can catch them. */

/** Ends a process of Node, and reaches the console of a page. */
export function throwToHost(error: unknown): void {
  queueMicrotask(() => {
    throw error;
  });
}

/** Logs the error if there is no `onError`. An `onError` that throws or rejects is logged too. */
export function report<Subject>(
  onError: ((error: unknown, subject: Subject) => void) | undefined,
  error: unknown,
  subject: Subject,
): void {
  if (onError === undefined) console.error(error);
  else (async () => onError(error, subject))().catch((thrown: unknown) => console.error(thrown));
}

/** For a problem that does not stop the recipe. Without `onError` it takes one line. */
export function warn(onError: ((error: unknown) => void) | undefined, error: unknown): void {
  const log = (): void => console.error(`copse: ${messageOf(error)}`.replace(/\p{Cc}/gu, " "));
  report(onError ?? log, error, undefined);
}

/** For operators. It is short and well-formed, whatever was thrown. */
export function messageOf(error: unknown): string {
  try {
    return textOf(error, causesMax)
      .slice(0, messageLengthMax)
      .replace(/\p{Cs}/gu, "\ufffd");
  } catch {
    return "an error that has no text";
  }
}

/** With its causes, because Node's `fetch`, for one, says only "fetch failed". */
function textOf(error: unknown, causes: number): string {
  if (typeof error !== "object" || error === null) return String(error);
  const { message, name, errors, cause = errors?.[0] } = error as Partial<AggregateError>;
  const own = typeof message === "string" ? message : JSON.stringify(error);
  const because = cause == null || causes === 0 ? "" : textOf(cause, causes - 1);
  return [own, own.includes(because) ? "" : because].filter(Boolean).join(": ") || String(name);
}

const causesMax = 3;
/** UTF-16 units. */
const messageLengthMax = 1_000;

const warningsMax = 100;
const warned: Set<string> = new Set();

/** For a mistake in a program that keeps working. Each text is logged once in a process. */
export function warnOnce(text: string): void {
  if (warned.has(text) || warned.size >= warningsMax) return;
  warned.add(text);
  console.warn(`copse: ${text}`);
}
