/**
 * The code that a simulated process runs. Only bytes and plain data cross between processes, so
 * each may run another release.
 */
import { bufferKeeper, bytesOfLines, frameOf, linesOf } from "@copse/buffers";
import { CorruptLogError } from "@copse/log";
import { decodePeerLines, encodePeerLines, Member } from "@copse/replica";

export interface MemberBuild {
  readonly Member: typeof Member;
  readonly CorruptLogError: typeof CorruptLogError;
  readonly bufferKeeper: typeof bufferKeeper;
  readonly frameOf: typeof frameOf;
  readonly encodePeerLines: typeof encodePeerLines;
  readonly bytesOfLines: typeof bytesOfLines;
  readonly linesOf: typeof linesOf;
  readonly decodePeerLines: typeof decodePeerLines;
}

export const presentBuild: MemberBuild = {
  Member,
  CorruptLogError,
  bufferKeeper,
  frameOf,
  encodePeerLines,
  bytesOfLines,
  linesOf,
  decodePeerLines,
};
