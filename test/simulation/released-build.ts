/** Bundles the last release for the simulations with mixed builds, which run in another bundle. */
import { bundleCode, previousCommit } from "../support/older-build.ts";
import { bundlePreviousClient } from "../support/previous-client.ts";

const code = `
export { bufferKeeper, bytesOfLines, frameOf, linesOf } from "@copse/buffers";
export { CorruptLogError } from "@copse/log";
export { decodePeerLines, encodePeerLines } from "@copse/replica";
export { digestOf } from "@copse/tree";
export { Member } from "@copse/replica";
`;

export async function provideReleasedBuild(): Promise<void> {
  process.env["COPSE_RELEASED_MEMBER"] = await bundleCode(previousCommit(), code);
}

export async function provideReleasedClient(): Promise<void> {
  process.env["COPSE_RELEASED_CLIENT"] = await bundlePreviousClient();
}
