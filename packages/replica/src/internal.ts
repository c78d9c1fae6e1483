/** Exports for copse's own packages. These names may change in any release. */
export { heldFormatMin } from "@copse/tree/internal";
export { FairQueue } from "./fair-queue.ts";
export { type ForeignTree, foreignState } from "./snapshots/foreign-state.ts";
export {
  applyEntry,
  type StoredState,
  treeOfPieces,
  zxidStepAt,
} from "./snapshots/stored-state.ts";
