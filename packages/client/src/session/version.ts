/** Written by `version.js` at each release. */
export const version = "0.9.0";
