/** The version of this build. The library and the pages keep only this field of the manifest. */
import manifest from "../../../package.json" with { type: "json" };

export const version: string = manifest.version;
