/** The rooms of presence (SPEC.md, O6). */

/**
 * The TTL that marks a room. It is no round number, so that programs don't choose it by chance. It
 * also refuses a removal that was proposed just before the room got its data.
 */
export const roomTtlMs = 997;
