/** Written by `version.js` at each release. */
export const version = "0.17.0";
