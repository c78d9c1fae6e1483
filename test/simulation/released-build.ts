/** Bundles the members of the last release for `mixed.ts`, which runs in another bundle. */
import { bundleCode, previousCommit } from "../support/older-build.ts";

const code = `
export { bufferKeeper, bytesOfLines, frameOf, linesOf } from "@copse/buffers";
export { CorruptLogError } from "@copse/log";
export { decodePeerLines, encodePeerLines } from "@copse/replica";
export { digestOf } from "@copse/tree";
import { Member } from "@copse/replica";
// 0.13 draws no conclusions from a peer's facts.
Member.prototype.hear ??= () => {};
// Up to 0.14, no member is replaced.
Member.prototype.isReplaced ??= () => false;
export { Member };
`;

export async function provideReleasedBuild(): Promise<void> {
  process.env["COPSE_RELEASED_MEMBER"] = await bundleCode(previousCommit(), code);
}
