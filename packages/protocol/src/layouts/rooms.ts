/** The rooms of presence (SPEC.md, O6). */

/** The TTL that marks a room. It is no round number, so programs don't choose it by chance. */
export const roomTtlMs = 997;
