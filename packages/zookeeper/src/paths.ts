/** Hides paths with characters that break Java clients. */

const forbidden = /[\p{Cc}\u{d800}-\u{f8ff}\u{fff0}-\u{10ffff}]/u;

export function isPossible(path: string): boolean {
  return !forbidden.test(path);
}
