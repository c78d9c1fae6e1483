/** The names of clients that change what the hub does (SPEC.md, S1). */

/** The hub remembers its txns, so that its changes can be told from changes by hand. */
export const applierName = "copse apply";

/** Its tokens are the logins of people, so the hub doesn't warn before they expire. */
export const inspectorName = "inspector";
