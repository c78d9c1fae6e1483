/** The event that an idle reader gets in place of the reply to a ping (SPEC.md, S17). */
export function encodeAliveEvent(zxid: number): string {
  return `{"event":"alive","zxid":${zxid}}`;
}
