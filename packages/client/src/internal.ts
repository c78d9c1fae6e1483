/** Exports for copse's own packages. These names may change in any release. */

export { checkDuration, isBlankId } from "./calls/arguments.ts";
export { contentsOf } from "./calls/carried.ts";
export { inBatches, patiently } from "./calls/in-batches.ts";
export { withoutByteOrderMark } from "./calls/text-file.ts";
export { claimsOf } from "./calls/token-claims.ts";
export { delayedJobOf, inWritingOrder } from "./subtree-jobs.ts";
export { withLivingTtl } from "./subtree-lines.ts";
