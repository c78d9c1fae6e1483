/** The licence texts that an artefact must carry, as paths from the root. */

/** Our licence, and the notices for the code that we have adapted. */
export const notices = ["LICENSE", "THIRD-PARTY-NOTICES.md"];
