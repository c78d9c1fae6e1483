/** The event that an idle reader gets in place of the reply to a ping (SPEC.md, S17). */
const start = '{"event":"alive"';

export function encodeAliveEvent(zxid: number): string {
  return `${start},"zxid":${zxid}}`;
}

export function isAliveEvent(text: unknown): boolean {
  return typeof text === "string" && text.startsWith(start);
}
