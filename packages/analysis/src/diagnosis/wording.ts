/** Figures as text. */

export function spanOf(ms: number): string {
  const seconds = Math.max(0, ms) / 1_000;
  if (seconds < 10) return `${seconds.toFixed(1)} s`;
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 7_200) return `${Math.round(seconds / 60)} min`;
  if (seconds < 172_800) return `${Math.round(seconds / 3_600)} h`;
  return `${Math.round(seconds / 86_400)} d`;
}

export function countOf(count: number, noun: string): string {
  return `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;
}

export function shortId(id: string): string {
  return id.length > 10 ? `${id.slice(0, 8)}…` : id;
}

/** A command that is safe to paste, whatever a client has named its znode. */
export function commandOf(...words: readonly (string | number)[]): string {
  const safe = words
    .map(String)
    .map((word) => (/[^\w./-]/.test(word) ? `'${word.replace(/['\\]/g, "'\\$&'")}'` : word));
  return ["copse", ...safe].join(" ");
}

/** Marks text that an outsider may have chosen. It can't reverse the text after it. */
export function quoted(text: string): string {
  const escaped = text.replace(
    /[\u202a-\u202e\u2066-\u2069]/g,
    (control) => `\\u${control.charCodeAt(0).toString(16)}`,
  );
  return `“${escaped.replace(/[“”]/g, '"')}”`;
}

/** The words of a problem whose line is its subject and then its cause. */
export function told(
  subject: string,
  cause: string,
  joint = ": ",
): { readonly text: string; readonly subject: string; readonly cause: string } {
  return { text: subject + joint + cause, subject, cause };
}
