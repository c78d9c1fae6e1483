/** What only copse's own packages need. These names may change in any release. */
export { assert } from "./assert.ts";
export { folderName, jobErrorName, jobPrefix } from "./layouts.ts";
export * from "./replies/alive.ts";
export * from "./replies/chunk-kind.ts";
export * from "./replies/queue.ts";
export type * from "./replies/shown-work.ts";
export type { ExactRequest, WireRequest } from "./requests/bodies.ts";
export * from "./requests/canary.ts";
export type { AwaitTurn } from "./requests/follow.ts";
export * from "./requests/queue.ts";
export * from "./requests/report.ts";
export { base64Decode } from "./text/base64.ts";
export { keptUnitsMin, longFrameUnits } from "./text/thresholds.ts";
export { besideHeap, heapTexts } from "./text/value.ts";
